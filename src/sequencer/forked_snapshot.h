// Writes a snapshot in a forked child, so that trading continues. The child sees memory as it was
// at the fork and writes it with write(2); the parent pays only for the fork.
//
// The child allocates nothing and takes no lock. It closes every inherited descriptor, so it holds
// neither sockets nor the lock on the data directory. It dies with the thread that forked it.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <string>

#include "base/os/posix_file.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "sequencer/snapshot_file.h"

namespace lockstep {

class ForkedSnapshot {
 public:
  ForkedSnapshot();

  // Call this on the state machine's thread, between two entries. Overwrites `path`. Returns the
  // child's process id, for AwaitChild and ReapChild. kIoError: the fork failed.
  Result<pid_t> Start(const StateMachine& state, const std::string& path, std::int64_t position,
                      std::int64_t written_ns);

 private:
  std::unique_ptr<SnapshotFileWriter> writer_;  // used only in the child
};

// Waits until the child has exited but keeps its process id reserved, so that another thread can
// still kill it safely. Any thread.
Status AwaitChild(pid_t child, const std::string& path);
// Releases the process id of a child that has exited. kIoError says how the child failed.
Status ReapChild(pid_t child, const std::string& path);

}  // namespace lockstep
