#include "admin/rows_place_text.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>

#include "base/hex.h"
#include "base/strings.h"

namespace lockstep {
namespace {

// Removes and returns the text up to the next '.'.
std::string_view PopField(std::string_view& text) {
  const std::size_t end = std::min(text.find('.'), text.size());
  const std::string_view field = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return field;
}

}  // namespace

std::string ToText(const ExportCursor& place, std::uint64_t process) {
  return std::to_string(place.position) + "." + static_cast<char>(place.reads) + "." +
         std::to_string(process) + "." + HexEncode(std::as_bytes(std::span(place.last)));
}

ExportCursor ParseRowsPlace(std::string_view text, std::uint64_t process) {
  using Reads = ExportCursor::Reads;
  const auto position = ParseExact<std::int64_t>(PopField(text));
  const std::string_view reads = PopField(text);
  const auto reader = ParseExact<std::uint64_t>(PopField(text));
  if (!position) {
    return {};
  }
  ExportCursor place{.position = *position, .reads = Reads::kChanges, .last = {}};
  if (reads == "o" || reads == "r") {
    place.reads = static_cast<Reads>(reads.front());
  }
  if (place.reads != Reads::kChanges || reader == process) {
    place.last.resize(text.size() / 2);
    if (!HexDecode(text, std::as_writable_bytes(std::span(place.last)))) {
      return {};
    }
  }
  return place;
}

}  // namespace lockstep
