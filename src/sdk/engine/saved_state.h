// What Engine::Save returns: the engine's part of a snapshot (docs/reference/formats/snapshot.md),
// followed by the state's digest as uint64 and the CRC32C of all bytes before it as uint32, both
// little-endian. With `shares_balances` (Wallets::kOutside), the checksum's bits are inverted, so
// that an engine with its own balances cannot load the state.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "base/state_machine.h"
#include "base/status.h"

namespace lockstep {

[[nodiscard]] std::vector<std::byte> SaveState(const StateMachine& state, bool shares_balances);
// After an error the state is undefined. kCorruption. kUnimplemented: a newer version has saved it.
// kInvalidArgument: it was saved with the other value of `shares_balances`.
[[nodiscard]] Status LoadSavedState(std::span<const std::byte> bytes, StateMachine& state,
                                    bool shares_balances);

}  // namespace lockstep
