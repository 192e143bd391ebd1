#include "sequencer/aeron/election/canvass_hold.h"

namespace lockstep {

void CanvassHold::OnDutyCycle(const AeronBlock& block, std::int64_t now_ns) {
  if (block.election == kAeronElectionCanvass) {
    if (canvasses_since_ns_ == kNotCanvassing) {
      canvasses_since_ns_ = now_ns;
    }
    must_check_ = led_ || now_ns - canvasses_since_ns_ >= kPatienceNs;
  } else if (block.election != kAeronElectionInit) {
    led_ = block.election == kAeronElectionClosed && block.role == kAeronLeaderRole;
    must_check_ = false;
    canvasses_since_ns_ = kNotCanvassing;
  }
}

void CanvassHold::Release(std::int64_t now_ns) {
  led_ = false;
  must_check_ = false;
  canvasses_since_ns_ = now_ns;
}

}  // namespace lockstep
