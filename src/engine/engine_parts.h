// The parts of an engine that hold state or that several layers share, in dependency order. Only
// the top-level classes see them all; a lower part gets references to what it needs.
#pragma once

#include <cstddef>

#include "base/event_sink.h"
#include "engine/config/engine_limits.h"
#include "engine/dedup/deduplicator.h"
#include "engine/events/event_writer.h"
#include "engine/matching/matcher.h"
#include "engine/memory/arena.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"

namespace lockstep {

struct EngineParts {
  static std::size_t ArenaBytes(const EngineLimits& engine_limits) {
    return EngineState::ArenaBytes(engine_limits) + Deduplicator::ArenaBytes(engine_limits);
  }

  EngineParts(const EngineLimits& engine_limits, EventSink& sink)
      : arena(ArenaBytes(engine_limits), engine_limits.prefault, engine_limits.uses_huge_pages),
        state(arena, engine_limits),
        requests(arena, state),
        events(sink, state.orders),
        matcher(state, current, events),
        perpetuals(state, current, events, matcher) {}

  void Reset() {
    arena.Clear();
    state.Reset();
    requests.Reset();
    perpetuals.Close();
  }

  Arena arena;
  EngineState state;
  Deduplicator requests;
  CurrentCommand current;
  EventWriter events;
  Matcher matcher;
  PerpetualMarkets perpetuals;
};

}  // namespace lockstep
