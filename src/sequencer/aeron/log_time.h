// Provides log time to the consensus module (LogTime.java).
#pragma once

#include "base/clock.h"
#include "base/status.h"

namespace lockstep {

// `clock.WallNs()` is log time, and the clock must outlive the JVM. Call JavaMachine::Create first.
// kNotFound: the Java adapter has a different version.
[[nodiscard]] Status BindLogTime(const Clock& clock);

}  // namespace lockstep
