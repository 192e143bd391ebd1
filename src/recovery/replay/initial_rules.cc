#include "recovery/replay/initial_rules.h"

#include <filesystem>
#include <system_error>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/text_file.h"
#include "base/strings.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

bool HasLog(const std::string& data_directory) {
  std::error_code error;
  return std::filesystem::exists(data_part::kArchive.In(data_directory), error) ||
         std::filesystem::exists(data_part::kLogBase.In(data_directory), error);
}

}  // namespace

std::uint32_t ReadFirstRules(const std::string& data_directory) {
  return LeadingNumber<std::uint32_t>(
      ReadWholeTextFile(data_part::kFirstRules.In(data_directory)).value_or(""));
}

Status WriteFirstRules(const std::string& data_directory, std::uint32_t rules) {
  return ReplaceTextFile(data_part::kFirstRules.In(data_directory), std::to_string(rules) + "\n");
}

std::uint32_t FirstRulesAtStart(const std::string& data_directory) {
  if (!HasLog(data_directory)) {
    // Without the file, an operator must activate the rules.
    if (const Status written = WriteFirstRules(data_directory, kNewestRules); !written.ok()) {
      LogError("cluster", "{}", written.message());
    }
  }
  return ReadFirstRules(data_directory);
}

}  // namespace lockstep
