// The commands of the venue's operators: §§7 and 17 of docs/reference/matching.md.
//
// Each handler takes a command of valid shape. A handler that returns a reason other than NONE has
// changed nothing and written nothing; the caller writes the Reject.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class AdminCommands {
 public:
  // The arguments must outlive this object.
  AdminCommands(EngineState& state, CurrentCommand& current, EventWriter& events, Matcher& matcher,
                PerpetualMarkets& perpetuals)
      : state_(state),
        current_(current),
        reporter_(state, current, events),
        matcher_(matcher),
        perpetuals_(perpetuals) {}

  // ---- assets and symbols ----

  RejectReason CreateAsset(std::span<const std::byte> command);
  RejectReason CreateSymbol(std::span<const std::byte> command);
  // These two require that the caller has looked up the current command's symbol.
  RejectReason SetSymbolStatus(std::span<const std::byte> command);
  RejectReason SetSymbolRules(std::span<const std::byte> command);
  // Requires a status that SetSymbolStatus would accept.
  void ChangeStatus(SymbolSlot slot, std::uint8_t status);

  // ---- accounts ----

  RejectReason CreateAccount(std::span<const std::byte> command);
  RejectReason SetAccountStatus(std::span<const std::byte> command);
  // Applies a Deposit or a Withdraw, at most once for each number of a source.
  template <class Codec>
  RejectReason AdjustBalance(std::span<const std::byte> command);

  // ---- the engine itself; both take effect from the next entry on ----

  RejectReason SetPoolSizes(std::span<const std::byte> command);
  RejectReason ActivateRules(std::span<const std::byte> command);

 private:
  // Requires a new id.
  RejectReason AddAccount(std::uint64_t id, std::uint8_t status);
  RejectReason SetRestriction(std::uint64_t id, bool restricts);

  EngineState& state_;
  CurrentCommand& current_;
  Reporter reporter_;
  Matcher& matcher_;
  PerpetualMarkets& perpetuals_;
};

}  // namespace lockstep
