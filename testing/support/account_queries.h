// Queries an account's state over the binary protocol, for comparison with a ledger.
//
// Each function waits for the complete response, and passes any sequenced events that arrive
// meanwhile to the ledger.
// Errors: any SbeClient error; kUnavailable if the node does not serve queries.
#pragma once

#include <cstdint>
#include <map>

#include "base/status.h"
#include "client/command_builder.h"
#include "client/sbe_client.h"
#include "testing/support/account_ledger.h"

namespace lockstep::testing_system {

using OpenOrders = std::map<std::uint64_t, OpenOrder>;  // by order id

[[nodiscard]] Result<OpenOrders> FetchOpenOrders(SbeClient& client, CommandBuilder& commands,
                                                 AccountLedger& ledger);

struct BalancesResponse {
  Balances balances;
  std::uint64_t private_sequence = 0;  // the account's last private event at that moment
  std::int64_t position = 0;           // log position
};
[[nodiscard]] Result<BalancesResponse> FetchBalances(SbeClient& client, CommandBuilder& commands,
                                                     AccountLedger& ledger);

}  // namespace lockstep::testing_system
