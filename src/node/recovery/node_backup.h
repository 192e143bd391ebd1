// Copies a running node for another machine: creates a copy below the data directory and sends it
// to a client.
//
// There is one copy at a time. It is made on a separate thread with low priority, so the market
// continues. The copy shares complete files with the node, so it needs little space at first; but
// it also keeps files that the node removes meanwhile. It is removed after the download, when no
// request has arrived for ten minutes, and at a start.
// Threads: any.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <string>
#include <thread>

#include "backup/backup_manifest.h"
#include "base/clock.h"
#include "base/status.h"
#include "history/history_recorder.h"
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
  // Call this a few times a second or less.
  void RemoveIfForgotten();

  // See ClusterControl.
  [[nodiscard]] Status Begin();
  [[nodiscard]] std::string Json() const;
  void Read(std::string file, std::int64_t offset, std::function<void(Result<std::string>)> done);
  void End();

 private:
  enum class State : std::uint8_t { kNone, kMaking, kReady, kFailed };

  void Run();
  void Enqueue(std::function<void()> job);
  [[nodiscard]] bool IsStopping() const {
    const std::scoped_lock lock(mutex_);
    return stopping_;
  }
  // Waits for a short time. Returns true if Stop has been called.
  bool PauseOrStop();
  void Make();
  [[nodiscard]] Result<BackupManifest> TryToMake() const;
  [[nodiscard]] Status Clear() const;
  [[nodiscard]] Result<std::string> ReadNow(const std::string& name, std::int64_t offset);

  const Parts parts_;
  const std::string directory_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<std::function<void()>> jobs_;
  bool stopping_ = false;
  State state_ = State::kNone;
  std::string reason_;  // the reason of a failure
  BackupManifest manifest_;
  std::int64_t asked_ns_ = 0;  // time of the last request for the copy
  std::thread thread_;
};

}  // namespace lockstep
