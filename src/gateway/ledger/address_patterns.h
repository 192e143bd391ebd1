// The patterns that a network's addresses and memos must match.
//
// A pattern is an ECMAScript regular expression, as in Binance's addressRegex, and must match the
// whole text. Cost: at most the text's length times a bounded number of states.
// Threads: any.
#pragma once

#include <cstddef>
#include <string_view>

#include "gateway/api/parameter_reader.h"
#include "protocol/custody.h"

namespace lockstep {

// Says why an operator cannot use the pattern; empty if the pattern is usable.
[[nodiscard]] std::string_view ProblemOfPattern(std::string_view pattern, std::size_t max_bytes);

// An empty pattern matches every text, and an unusable one matches none.
[[nodiscard]] bool MatchesPattern(std::string_view pattern, std::string_view text);

// Records an error in the reader if the address or its tag does not match. An empty tag matches.
void CheckPatterns(ParameterReader& reader, const NetworkRules::OfAddresses& rules,
                   const PaymentAddress& address);
// The same for an address to withdraw to, which may also need a memo.
void CheckWithdrawalAddress(ParameterReader& reader, const NetworkRules::OfAddresses& rules,
                            const PaymentAddress& address);

[[nodiscard]] ApiError MissingMemoError();

}  // namespace lockstep
