// The kinds of a Query, as its field `kind` has them. docs/matching.md says what each one answers.
#pragma once

#include <cstdint>

namespace lockstep {

enum class QueryKind : std::uint8_t {
  kOrder = 1,
  kOpenOrders = 2,
  kBalances = 3,
  kReference = 4,
  kAccount = 5,
  kTransfers = 6,
  kSymbolParts = 7,     // of a frozen symbol
  kSymbolRequests = 8,  // first results of requests that may concern a symbol
  kSymbolRest = 9,      // what the target of a move does not know from history
  kPositions = 10,      // of perpetual contracts
};

}  // namespace lockstep
