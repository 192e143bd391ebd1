// Learns an engine's timeline after a snapshot is loaded, and after each change.
//
// Threads: OnState runs on the engine's thread.
#pragma once

namespace lockstep {

struct TimelineView;

class TimelineListener {
 public:
  virtual void OnState(const TimelineView& view) = 0;

 protected:
  ~TimelineListener() = default;
};

}  // namespace lockstep
