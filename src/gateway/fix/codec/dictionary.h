// The dictionaries of schema/fix as constant tables, which the build generates.
//
// Threads: any.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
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
  static constexpr std::size_t kMaxRules = 64;  // a set of rules is one word
  static constexpr std::uint8_t kNotListed = kMaxRules;

  constexpr explicit FieldLayout(std::span<const FieldRule> rules) : rules_(rules) {
    LOCKSTEP_ASSERT(rules.size() <= kMaxRules);
    slots_.fill(kNotListed);
    for (std::size_t i = 0; i < rules.size(); ++i) {
      slots_[SlotOf(rules[i].tag)] = static_cast<std::uint8_t>(i);
      required_ |= std::uint64_t{rules[i].required} << i;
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
  std::array<std::uint8_t, 2 * kMaxRules> slots_{};
};

struct FixDictionary {
  const FieldLayout* header;               // without 8, 9 and 35
  const FieldLayout* (*body_of)(MsgType);  // null if the type has no layout
  std::string_view types;                  // valid even without a layout; separated by spaces
};

[[nodiscard]] const FixDictionary& DictionaryOf(Dialect dialect);

}  // namespace lockstep::fix
