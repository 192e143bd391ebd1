// Backs up a running node for another machine: creates a copy under the data directory and serves
// it to a client.
//
// There is one copy at a time. A separate low-priority thread creates it, so trading continues. The
// copy shares completed files with the node, so it needs little space at first, but it also pins
// files that the node deletes meanwhile. It is removed after the download, after ten minutes
// without a request, and at startup.
// Threads: any.
#pragma once

#include <cstdint>
#include <functional>
#include <mutex>
#include <string>

#include "base/clock.h"
#include "base/status.h"
#include "base/threads/work_queue.h"
#include "history/history_recorder.h"
#include "recovery/backup/backup_manifest.h"
#include "sequencer/aeron/aeron_sequencer.h"

namespace lockstep {

class NodeBackup {
 public:
  struct Parts {
    const std::string& data_directory;
    std::string origin;  // for the manifest
    const Clock& clock;
    AeronSequencer& sequencer;
    const HistoryRecorder& history;
  };
  explicit NodeBackup(const Parts& parts);
  ~NodeBackup() { Stop(); }
  NodeBackup(const NodeBackup&) = delete;
  NodeBackup& operator=(const NodeBackup&) = delete;

  void Start();
  void Stop();
  // Removes an abandoned copy. Call at most a few times a second.
  void RemoveIfAbandoned();
  // Whether a copy is being made, or was read within this time.
  [[nodiscard]] bool WasUsedWithin(std::int64_t time_ns) const;

  // See ClusterControl.
  [[nodiscard]] Status Begin();
  [[nodiscard]] std::string Json() const;
  void Read(std::string file, std::int64_t offset, std::function<void(Result<std::string>)> done);
  void End();

 private:
  enum class State : std::uint8_t { kNone, kMaking, kReady, kFailed };

  void Make();
  [[nodiscard]] Result<BackupManifest> TryToMake() const;
  [[nodiscard]] Status Clear() const;
  [[nodiscard]] Result<std::string> ReadNow(const std::string& name, std::int64_t offset);

  const Parts parts_;
  const std::string directory_;
  mutable std::mutex mutex_;
  State state_ = State::kNone;
  std::string reason_;  // why the last attempt failed
  BackupManifest manifest_;
  std::int64_t last_request_ns_ = 0;  // time of the last request for the copy
  WorkQueue worker_{"backup", ThreadKind::kBackground, WorkQueue::kUnbounded};
};

}  // namespace lockstep
