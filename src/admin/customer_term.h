// A term is a fee tier or an entry of an account profile. A Coordinator copies it between clusters.
//
// Shape: "FEES,7,1800000000000000000,1,-100,300," has the fields in the order below. Semicolons
// separate the terms of a list.
// Threads: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "lockstep_sbe/TermKind.h"

namespace lockstep {

inline constexpr char kTermsPath[] = "/admin/v1/terms";
inline constexpr std::size_t kMaxTermCopies = 200;  // in one request

// The schema's CopyTerm, but with the asset's name.
struct CustomerTerm {
  sbe::TermKind::Value kind = sbe::TermKind::NONE;
  std::uint64_t subject = 0;
  std::int64_t changed_ns = 0;
  std::int64_t amount = 0;
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
  std::string asset = {};

  friend bool operator==(const CustomerTerm&, const CustomerTerm&) = default;
};

[[nodiscard]] std::string FormatTerms(std::span<const CustomerTerm> terms);
// Returns nullopt if any term is malformed.
[[nodiscard]] std::optional<std::vector<CustomerTerm>> ParseTerms(std::string_view text);

}  // namespace lockstep
