// Queries an account's state over the binary protocol, to compare it with a ledger.
//
// Each function waits for the complete answer. It passes numbered events that arrive meanwhile to
// the ledger.
// Errors: those of SbeClient; kUnavailable if the node does not answer queries.
#pragma once

#include <cstdint>
#include <map>

#include "base/status.h"
#include "client/command_builder.h"
#include "client/sbe_client.h"
#include "testing/support/account_ledger.h"

namespace lockstep::testing_system {

using OpenOrders = std::map<std::uint64_t, OpenOrder>;  // by order id

[[nodiscard]] Result<OpenOrders> AskOpenOrders(SbeClient& client, CommandBuilder& commands,
                                               AccountLedger& ledger);

struct BalancesAnswer {
  Balances balances;
  std::uint64_t private_sequence = 0;  // the account's last private event at that moment
  std::int64_t position = 0;           // in the log
};
[[nodiscard]] Result<BalancesAnswer> AskBalances(SbeClient& client, CommandBuilder& commands,
                                                 AccountLedger& ledger);

}  // namespace lockstep::testing_system
