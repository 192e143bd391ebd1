#include "recovery/replay/loss_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <expected>
#include <sstream>

#include "base/os/data_directory.h"
#include "base/os/text_file.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

Result<LossNote> ReadLossNote(const std::string& directory) {
  const std::string path = data_part::kLossNote.In(directory);
  const auto text = ReadWholeTextFile(path);
  if (!text) {
    return text.error().code() == StatusCode::kNotFound ? Result<LossNote>(LossNote())
                                                        : std::unexpected(text.error());
  }
  std::istringstream words(*text);
  std::string name;
  std::int64_t position = 0;
  words >> name >> position;
  const auto* const found = std::ranges::find(kTimelineCauseNames, name);
  if (!words || position < 0 || found == kTimelineCauseNames.end()) {
    return Error(StatusCode::kCorruption, path + " is damaged");
  }
  return LossNote{.cause = static_cast<TimelineCause>(found - kTimelineCauseNames.begin()),
                  .position = position};
}

Status WriteLossNote(const std::string& directory, const LossNote& loss) {
  return ReplaceTextFile(data_part::kLossNote.In(directory),
                         fmt::format("{} {}\n", NameOf(loss.cause), loss.position));
}

}  // namespace lockstep
