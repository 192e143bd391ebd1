// Raises an account's free balance for a debit that must not wait for the customer.
#pragma once

#include <cstdint>

#include "engine/book/slots.h"
#include "engine/events/event_writer.h"
#include "engine/matching/matcher.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"

namespace lockstep {

class FreeFunds {
 public:
  // The arguments must outlive this object.
  FreeFunds(EngineState& state, CurrentCommand& current, EventWriter& events, Matcher& matcher,
            PerpetualMarkets& perpetuals)
      : state_(state),
        current_(current),
        events_(events),
        matcher_(matcher),
        perpetuals_(perpetuals) {}

  // Cancels orders and empties the futures wallet until `wanted` is free. Returns the free part.
  [[gnu::cold]] std::int64_t Raise(AccountSlot account, std::uint32_t asset, std::int64_t wanted);

 private:
  EngineState& state_;
  CurrentCommand& current_;
  EventWriter& events_;
  Matcher& matcher_;
  PerpetualMarkets& perpetuals_;
};

}  // namespace lockstep
