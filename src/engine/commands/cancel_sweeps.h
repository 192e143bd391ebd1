// Finishes the CancelAlls that were too large for their entries, and responds to them: "Bounded
// work" in docs/reference/matching.md. Each entry serves one account, in turn.
//
// An account's requests share one sweep over its marked orders. Each ends within two passes.
#pragma once

#include <cstdint>
#include <span>

#include "engine/dedup/deduplicator.h"
#include "engine/events/event_writer.h"
#include "engine/matching/matcher.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/pending_work.h"

namespace lockstep {

// Keeps the response until the account's sweep, which must exist, has cancelled the request's
// orders. Returns false if too many requests wait; the caller then responds at once.
[[nodiscard]] bool DeferResponse(PendingWork& pending, const PendingCancel& request);

class CancelSweeps {
 public:
  // The arguments must outlive this object.
  CancelSweeps(EngineState& state, CurrentCommand& current, EventWriter& events,
               Deduplicator& deduplicator, Matcher& matcher)
      : state_(state),
        current_(current),
        events_(events),
        deduplicator_(deduplicator),
        matcher_(matcher) {}

  // Runs before the commands of an entry. Requires pending work.
  [[gnu::noinline]] void Continue();
  // If the current command repeats a waiting request, sends the later response to the new sender,
  // and returns true.
  [[nodiscard, gnu::noinline]] bool RedirectResponse();

 private:
  // Returns whether the pass has ended.
  bool Sweep(AccountSlot account, CancelSweep& sweep, std::span<PendingCancel> requests);
  // Cancels the order for the first request that names it.
  void Cancel(OrderSlot slot, std::span<PendingCancel> requests);
  void Respond(const PendingCancel& request);
  [[nodiscard]] CommandContext ContextOf(const PendingCancel& request) const;

  EngineState& state_;
  CurrentCommand& current_;
  EventWriter& events_;
  Deduplicator& deduplicator_;
  Matcher& matcher_;
};

}  // namespace lockstep
