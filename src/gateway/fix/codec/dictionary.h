// The dictionaries of schema/fix as constant tables, which the build generates.
//
// Threads: any.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>

#include "base/assert.h"
#include "gateway/fix/codec/tags.h"

namespace lockstep::fix {

enum class FieldFormat : std::uint8_t {
  kText,
  kData,  // any bytes, after a field with their length
  kChar,
  kCharList,  // separated by spaces
  kBoolean,
  kInt,
  kCount,  // an integer without a sign
  kDecimal,
  kTimestamp,
  kDate,
  kTime,
  kMonth,  // YYYYMM, perhaps with a day or a week
};

class FieldLayout;

struct FieldRule {
  Tag tag;
  FieldFormat format;
  bool required;
  std::string_view values;   // separated by spaces; empty if any value is allowed
  const FieldLayout* group;  // if the field counts the entries of a group
};

// The fields that a header, a body or a group entry may have. An entry starts with the first one.
class FieldLayout {
 public:
  static constexpr std::size_t kMaxRules = 255;
  static constexpr std::uint8_t kNotListed = kMaxRules;

  constexpr explicit FieldLayout(std::span<const FieldRule> rules) : rules_(rules) {
    LOCKSTEP_ASSERT(rules.size() <= kMaxRules);
    slots_.fill(kNotListed);
    for (std::size_t i = 0; i < rules.size(); ++i) {
      slots_[SlotOf(rules[i].tag)] = static_cast<std::uint8_t>(i);
      if (rules[i].required) {
        required_ |= std::uint64_t{1} << i;  // does not compile beyond the first 64 rules
      }
    }
  }

  // An index in rules(), or kNotListed.
  [[nodiscard]] constexpr std::size_t IndexOf(Tag wanted) const { return slots_[SlotOf(wanted)]; }
  [[nodiscard]] std::span<const FieldRule> rules() const { return rules_; }
  [[nodiscard]] std::uint64_t required() const { return required_; }

 private:
  [[nodiscard]] constexpr std::size_t SlotOf(Tag wanted) const {
    std::size_t slot = wanted % slots_.size();
    while (slots_[slot] != kNotListed && rules_[slots_[slot]].tag != wanted) {
      slot = (slot + 1) % slots_.size();
    }
    return slot;
  }

  std::span<const FieldRule> rules_;
  std::uint64_t required_ = 0;
  std::array<std::uint8_t, 512> slots_{};
};

struct FixDictionary {
  const FieldLayout* header;               // without 8, 9 and 35
  const FieldLayout* trailer;              // without 10; null if that leaves nothing
  const FieldLayout* (*body_of)(MsgType);  // null if the type has no layout
  std::string_view types;                  // valid even without a layout; separated by spaces
};

[[nodiscard]] const FixDictionary& DictionaryOf(Dialect dialect);

// A set of FIX 4.4's own tags. It never holds a custom tag.
class StandardTags {
 public:
  static constexpr Tag kEnd = 957;

  constexpr StandardTags(std::initializer_list<Tag> tags) {
    for (const Tag number : tags) {
      if (number < kEnd) {
        has_[number] = true;
      }
    }
  }
  [[nodiscard]] constexpr bool Has(Tag number) const { return number < kEnd && has_[number]; }

 private:
  std::array<bool, kEnd> has_{};
};

// The functions below concern only the standard dialect.

// The tags that lockstep-fix44.xml lists for the type, with header and trailer; null without a body.
[[nodiscard]] const StandardTags* CoreTagsOf(MsgType type);
// Whether FIX 4.4 or Lockstep defines the tag, for any message.
[[nodiscard]] bool IsDefinedTag(Tag number);
// For example "MinQty (110)". Requires a tag of a valid message.
[[nodiscard]] std::string NameAndTag(Tag number);

}  // namespace lockstep::fix
