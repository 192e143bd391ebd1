#include "gateway/fix/codec/validation.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string_view>

#include "base/ascii.h"
#include "gateway/fix/codec/dictionary.h"
#include "gateway/fix/codec/field_values.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"

namespace lockstep::fix {
namespace {

constexpr std::size_t kLeadingFields = 3;  // 8, 9 and 35

bool IsListed(std::string_view list, std::string_view value) {
  while (!list.empty()) {
    const std::string_view word = list.substr(0, list.find(' '));
    if (word == value) {
      return true;
    }
    list.remove_prefix(std::min(list.size(), word.size() + 1));
  }
  return false;
}

// `list` has only values of one character.
bool IsListed(std::string_view list, char value) {
  for (std::size_t i = 0; i < list.size(); i += 2) {
    if (list[i] == value) {
      return true;
    }
  }
  return false;
}

bool IsDecimalText(std::string_view text) {
  text.remove_prefix(text[0] == '-' ? 1 : 0);
  std::size_t points = 0;
  for (const char c : text) {
    if (!IsDigit(c) && (c != '.' || ++points > 1)) {
      return false;
    }
  }
  return text.size() > points;
}

bool IsCountText(std::string_view text) {
  for (const char c : text) {
    if (!IsDigit(c)) {
      return false;
    }
  }
  return text.size() <= std::numeric_limits<std::int64_t>::digits10 || ParseInt(text);
}

// Here and in HasListedValue, the value is not empty.
[[gnu::always_inline]] inline bool HasFormat(FieldFormat format, std::string_view value) {
  switch (format) {
    case FieldFormat::kChar:
      return value.size() == 1;
    case FieldFormat::kBoolean:
      return value == "Y" || value == "N";
    case FieldFormat::kInt:
      return ParseInt(value).has_value();
    case FieldFormat::kCount:
      return IsCountText(value);
    case FieldFormat::kDecimal:
      return IsDecimalText(value);
    case FieldFormat::kTimestamp:
      return IsTimestamp(value);
    case FieldFormat::kDate:
      return IsDateOnly(value);
    case FieldFormat::kTime:
      return IsTimeOnly(value);
    case FieldFormat::kMonth:
      return IsMonthYear(value);
    default:
      return true;
  }
}

bool HasListedValue(const FieldRule& rule, std::string_view value, Dialect dialect) {
  if (rule.format == FieldFormat::kChar) {
    return IsListed(rule.values, value[0]);
  }
  if (rule.format == FieldFormat::kInt && dialect == Dialect::kStandard) {
    value.remove_prefix(std::min(value.find_first_not_of('0'), value.size() - 1));
  }
  if (rule.format != FieldFormat::kCharList) {
    return IsListed(rule.values, value);
  }
  for (std::size_t i = 0; i < value.size(); ++i) {
    if (i % 2 == 0 ? !IsListed(rule.values, value[i]) : value[i] != ' ') {
      return false;
    }
  }
  return value.size() % 2 == 1;
}

bool Lists(const FieldLayout& layout, Tag number) {
  return layout.IndexOf(number) != FieldLayout::kNotListed;
}

bool ListsInGroup(const FieldLayout& layout, Tag number) {
  return std::ranges::any_of(layout.rules(), [number](const FieldRule& rule) {
    return rule.group != nullptr &&
           (Lists(*rule.group, number) || ListsInGroup(*rule.group, number));
  });
}

// One pass over a message. Each step returns false once it has found a violation. No layout lists
// the CheckSum, so the last field ends each loop.
class MessageCheck {
 public:
  MessageCheck(const Message& message, Dialect dialect)
      : message_(message), dialect_(dialect), next_(&message.fields()[kLeadingFields]) {}

  bool Passes() {
    const FixDictionary& dictionary = DictionaryOf(dialect_);
    const FieldLayout& header = *dictionary.header;
    const FieldLayout* body = dictionary.body_of(message_.type());
    if (body == nullptr && !IsListed(dictionary.types, message_.Text(tag::kMsgType))) {
      return Fail(kInvalidMsgType, 0);
    }
    RuleSet in_header{};
    RuleSet in_body{};
    if (!ReadFields(header, in_header)) {
      return false;
    }
    if (body == nullptr) {
      return HasRequired(header, in_header);
    }
    if (!ReadFields(*body, in_body)) {
      return false;
    }
    if (next_ != &message_.fields().back() && !ReadTrailer(dictionary, *body)) {
      return false;
    }
    return HasRequired(header, in_header) && HasRequired(*body, in_body);
  }

  [[nodiscard]] Violation violation() const { return violation_; }

 private:
  using enum SessionRejectReason;
  using RuleSet = std::array<std::uint64_t, FieldLayout::kMaxRules / 64 + 1>;

  // Reads up to a field that the layout lacks, or that is in the set `seen` already.
  bool ReadFields(const FieldLayout& layout, RuleSet& seen) {
    for (;;) {
      const std::size_t index = layout.IndexOf(next_->tag);
      if (index == FieldLayout::kNotListed || (seen[index / 64] >> index % 64 & 1) != 0) {
        return true;
      }
      seen[index / 64] |= std::uint64_t{1} << index % 64;
      const FieldRule& rule = layout.rules()[index];
      const std::string_view value = message_.ValueOf(*next_++);
      if (value.empty()) {
        return Fail(kTagWithoutValue, rule.tag);
      }
      if (!HasFormat(rule.format, value)) {
        return Fail(kIncorrectDataFormat, rule.tag);
      }
      if (!rule.values.empty() && !HasListedValue(rule, value, dialect_)) {
        return Fail(kValueIncorrect, rule.tag);
      }
      if ((rule.format == FieldFormat::kData && !HasLength(LengthTagOf(rule.tag), value)) ||
          (rule.group != nullptr && !ReadGroup(rule, value))) {
        return false;
      }
    }
  }

  [[gnu::noinline]] bool ReadGroup(const FieldRule& rule, std::string_view count) {
    const FieldLayout& entry = *rule.group;
    std::int64_t entries = 0;
    for (; Lists(entry, next_->tag); ++entries) {
      if (next_->tag != entry.rules()[0].tag) {
        return Fail(kGroupFieldsOutOfOrder, next_->tag);
      }
      RuleSet seen{};
      if (!ReadFields(entry, seen) || !HasRequired(entry, seen)) {
        return false;
      }
    }
    return ParseInt(count) == entries || Fail(kIncorrectGroupCount, rule.tag);
  }

  [[gnu::cold]] bool ReadTrailer(const FixDictionary& dictionary, const FieldLayout& body) {
    RuleSet seen{};
    if (dictionary.trailer != nullptr && !ReadFields(*dictionary.trailer, seen)) {
      return false;
    }
    return next_ == &message_.fields().back() ||
           Fail(WhyMisplaced(*dictionary.header, body), next_->tag);
  }

  [[gnu::cold]] bool HasLength(Tag length_tag, std::string_view data) {
    return message_.Int(length_tag) == static_cast<std::int64_t>(data.size()) ||
           Fail(message_.Has(length_tag) ? kValueIncorrect : kRequiredTagMissing, length_tag);
  }

  bool HasRequired(const FieldLayout& layout, const RuleSet& seen) {
    const std::uint64_t missing = layout.required() & ~seen[0];
    return missing == 0 ||
           Fail(kRequiredTagMissing,
                layout.rules()[static_cast<std::size_t>(std::countr_zero(missing))].tag);
  }

  [[nodiscard]] SessionRejectReason WhyMisplaced(const FieldLayout& header,
                                                 const FieldLayout& body) const {
    const Tag number = next_->tag;
    if (ListsInGroup(header, number) || ListsInGroup(body, number)) {
      return kGroupFieldsOutOfOrder;
    }
    if (std::ranges::find(message_.fields().data(), next_, number, &Field::tag) != next_) {
      return kTagRepeated;
    }
    if (Lists(header, number) || Lists(body, number) || number == tag::kCheckSum) {
      return kTagOutOfOrder;
    }
    const bool is_tag = dialect_ == Dialect::kStandard ? IsDefinedTag(number)
                                                       : static_cast<std::int32_t>(number) > 0;
    return is_tag ? kTagNotDefinedForMessage : kInvalidTagNumber;
  }

  bool Fail(SessionRejectReason reason, Tag number) {
    violation_ = {reason, number};
    return false;
  }

  const Message& message_;
  const Dialect dialect_;
  const Field* next_;
  Violation violation_;
};

}  // namespace

std::optional<Violation> Validate(const Message& message, Dialect dialect) {
  if (message.fields().empty()) {
    return Violation{};
  }
  MessageCheck check(message, dialect);
  if (check.Passes()) {
    return std::nullopt;
  }
  return check.violation();
}

std::string_view TextOf(SessionRejectReason reason) {
  using enum SessionRejectReason;
  switch (reason) {
    case kInvalidTagNumber:
      return "Invalid tag number";
    case kRequiredTagMissing:
      return "Required tag missing";
    case kTagNotDefinedForMessage:
      return "Tag not defined for this message type";
    case kUndefinedTag:
      return "Undefined tag";
    case kTagWithoutValue:
      return "Tag specified without a value";
    case kValueIncorrect:
      return "Value is incorrect (out of range) for this tag";
    case kIncorrectDataFormat:
      return "Incorrect data format for value";
    case kSignatureProblem:
      return "Signature problem";
    case kCompIdProblem:
      return "CompID problem";
    case kSendingTimeAccuracy:
      return "SendingTime accuracy problem";
    case kInvalidMsgType:
      return "Invalid MsgType";
    case kTagRepeated:
      return "Tag appears more than once";
    case kTagOutOfOrder:
      return "Tag specified out of required order";
    case kGroupFieldsOutOfOrder:
      return "Repeating group fields out of order";
    case kIncorrectGroupCount:
      return "Incorrect NumInGroup count for repeating group";
    case kOther:
      break;
  }
  return "Other";
}

int CodeOf(SessionRejectReason reason, Dialect dialect) {
  using enum SessionRejectReason;
  const bool only_standard =
      reason == kTagWithoutValue || reason == kCompIdProblem || reason == kInvalidMsgType;
  return static_cast<int>(dialect == Dialect::kBinance && only_standard ? kValueIncorrect : reason);
}

}  // namespace lockstep::fix
