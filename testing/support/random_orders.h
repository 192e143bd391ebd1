// Random commands for the --dev symbol BTCUSDT: orders around 60,000.00, about half of which trade
// immediately, plus cancels and amendments of resting orders.
#pragma once

#include <cstddef>
#include <random>
#include <span>

#include "client/command_builder.h"
#include "testing/support/account_ledger.h"

namespace lockstep::testing_system {

// The span is valid until `commands` builds its next command.
[[nodiscard]] std::span<const std::byte> RandomOrderCommand(std::mt19937_64& random,
                                                            CommandBuilder& commands,
                                                            const AccountLedger& ledger);

}  // namespace lockstep::testing_system
