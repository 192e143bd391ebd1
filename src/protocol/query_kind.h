// The values of Query's `kind` field. docs/reference/matching.md describes the response to each.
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
  kSymbolParts = 7,     // the parts of a frozen symbol
  kSymbolRequests = 8,  // cached results of requests that may concern a symbol
  kSymbolRest = 9,      // what a migration's target cannot get from history
  kPositions = 10,      // positions in perpetual contracts
  // Only a gateway itself sends the others, with account 0.
  kCustodyTerms = 11,
  kAddresses = 12,    // of the account in orderId
  kWithdrawals = 13,  // open ones; afterOrderId counts the rows to skip
  kHouseFunds = 14,
  kRisk = 15,         // afterOrderId is the page, and orderId the min margin ratio in ppm
  kTimeline = 16,     // afterOrderId is the place of the last row
  kReceipt = 17,      // of the withdrawal in orderId, or of the deposit in origClientOrderId
  kAccountList = 18,  // afterOrderId counts the accounts to skip; orderId 1: only disabled ones
  kTestOrder = 19,    // carries the account, and is followed by a NewOrder
  kUncredited = 20,   // held deposits, dust and shortfalls; afterOrderId counts the rows to skip
  kWithdrawing = 21,  // of the account in orderId
  // What an import needs to know. afterOrderId counts the rows to skip.
  kOpeningRoom = 22,
  kOpeningBalances = 23,  // of the import named in origClientOrderId; empty: of all
  kDepositAddresses = 24,
  kShortfalls = 25,  // as kUncredited, with only the shortfalls
  // afterOrderId counts the accounts to skip, orderId is a known revision, and symbol the UTC day.
  kTerms = 30,
  kWallet = 31,  // carries the account: its balances, its locks in frozen symbols and its transfers
};

}  // namespace lockstep
