// A fixture with the parts of a node from the ingress ring to the state machine, built around an
// in-memory sequencer.
#pragma once

#include <gtest/gtest.h>

#include "base/clock.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "sequencer/sequencer_for_test.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class MemorySequencerTest : public testing::Test {
 protected:
  MemorySequencerTest() { driver_.OnLeadership(1, 0); }

  SimulatedClock clock_{1'000};
  EventRing events_{65'536, 1'000'000'000, [] {}};
  CommandRecorder state_;
  StateMachineDriver driver_{state_, events_, clock_, {.node = 3, .boot_id = 77}};
  MemorySequencer sequencer_;
  IngressRing ingress_{65'536};
};

}  // namespace lockstep
