// Renames assets and delists spot symbols: §7 of docs/reference/matching.md.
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
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class ListingCommands {
 public:
  // The arguments must outlive this object.
  ListingCommands(EngineState& state, CurrentCommand& current, EventWriter& events,
                  Matcher& matcher)
      : state_(state), current_(current), reporter_(state, current, events), matcher_(matcher) {}

  RejectReason RenameAsset(std::span<const std::byte> command);
  // Requires that the caller has looked up the current command's symbol.
  RejectReason DelistSymbol(std::span<const std::byte> command);

  // Closes the symbols whose announced time has come. Runs in the first entry of each second.
  void OnSecond();
  // Cancels more orders of one delisted symbol. Requires pending work.
  void ContinueDelisting();

 private:
  void Close(Symbol& symbol);
  // Cancels as many orders as one entry may. The symbol has pending work while orders remain.
  void CancelOrders(const Symbol& symbol);
  void SetPending(const Symbol& symbol, bool is_pending);

  EngineState& state_;
  CurrentCommand& current_;
  Reporter reporter_;
  Matcher& matcher_;
};

}  // namespace lockstep
