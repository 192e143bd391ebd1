#include "gateway/fix/codec/extra_tags.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "gateway/fix/codec/dictionary.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "protocol/decimal.h"

namespace lockstep::fix {
namespace {

// docs/reference/fix-tags.md has the names of these tags, and a test compares the two.
// clang-format off
constexpr StandardTags kInformingTags{
    347, 627, 628, 629, 630,                               // the header's encoding and hops
    58, 354, 355,                                          // free text
    1, 660, 581, 453, 448, 447, 452, 802, 523, 803,        // the account and the parties
    526, 583, 70, 376, 229, 75, 140, 513, 494,             // the firm's own references
    377, 528, 529, 582, 635, 203, 480, 481,                // capacity and compliance
    15, 120, 167, 762, 460, 461, 48, 22, 454, 455, 456,    // the instrument
    100, 207, 106, 348, 349, 107, 350, 351, 470, 471, 472, 543,
    854,                                                   // a contract is one unit
    547};                                                  // deletes are always explicit

// With these values, a tag asks for what the exchange does anyway.
constexpr std::pair<Tag, std::string_view> kDefaultValues[] = {
    {63, "0"}, {63, "1"}, {81, "0"}, {110, "0"}, {114, "N"}, {121, "N"}, {228, "1"}, {231, "1"},
    {423, "2"}, {427, "0"}, {546, "1"}, {589, "0"}, {590, "0"}, {775, "0"}, {815, "0"},
    // Empty groups.
    {78, "0"}, {232, "0"}, {386, "0"}, {555, "0"}, {711, "0"}, {864, "0"}, {870, "0"}};
// clang-format on

bool IsDefaultValue(Tag number, std::string_view value) {
  std::int64_t whole = 0;
  const bool is_whole = ParseDecimal(value, 0, whole) == DecimalError::kNone;
  return std::ranges::any_of(kDefaultValues, [&](const auto& known) {
    return known.first == number &&
           (is_whole ? known.second == std::to_string(whole) : known.second == value);
  });
}

// Validation has refused every custom tag that the message does not list.
bool IsExtra(const StandardTags& core, Tag number) {
  return number < StandardTags::kEnd && !core.Has(number);
}

}  // namespace

bool HasExtraTags(const Message& message) {
  const StandardTags* const core = CoreTagsOf(message.type());
  // Each message starts with 8, 9 and 35, and ends with 10.
  const auto inner = message.fields().subspan(3, message.fields().size() - 4);
  return core != nullptr && std::any_of(inner.begin(), inner.end(), [core](const Field& field) {
           return IsExtra(*core, field.tag);
         });
}

std::string WhyUnsupported(const Message& message) {
  const StandardTags* const core = CoreTagsOf(message.type());
  for (const Field& field : message.fields()) {
    if (core != nullptr && IsExtra(*core, field.tag) && !kInformingTags.Has(field.tag) &&
        !IsDefaultValue(field.tag, message.ValueOf(field))) {
      return NameAndTag(field.tag) + " would have no effect";
    }
  }
  return {};
}

}  // namespace lockstep::fix
