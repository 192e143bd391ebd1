// Follows a Coordinator on a dedicated thread and publishes its view of all clusters.
//
// The thread long-polls one Coordinator for changes to the map, roles and symbols. It fails over to
// the next Coordinator if the current one does not respond or cannot reach the map's store. If none
// responds, the last map remains valid, but leader hints expire after kHintTtlNs. The map is also
// saved to a file, so that a process can start while no Coordinator is available.
// Threads: `on_change` runs on the follower's thread, except for its first call, in Start. Any
// thread may call AgeNs. Only the owner calls the other methods.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/logging.h"
#include "base/status.h"
#include "base/threads/condition.h"
#include "client/rest/rest_client.h"
#include "client/routing/partition_state.h"

namespace lockstep {

class PartitionFollower {
 public:
  static constexpr std::int64_t kHintTtlNs = 3'000'000'000;

  struct Options {
    std::vector<std::string> coordinators;  // host:port
    std::string copy_path;                  // empty: no copy is kept
    // Receives log lines for the operator. May be null.
    std::function<void(LogLevel, const std::string&)> log_line;
    std::function<void(std::shared_ptr<const PartitionState>)> on_change;
  };

  // Reads the saved copy, if any, and passes it to on_change before returning. kCorruption: the
  // copy is damaged.
  [[nodiscard]] static Result<std::unique_ptr<PartitionFollower>> Start(Options options,
                                                                        const Clock& clock);
  ~PartitionFollower() { Stop(); }
  PartitionFollower(const PartitionFollower&) = delete;
  PartitionFollower& operator=(const PartitionFollower&) = delete;

  // Idempotent. Blocks until the current poll returns, at most slightly longer than kWaitMs.
  void Stop();

  // Time since a Coordinator last responded.
  [[nodiscard]] std::int64_t AgeNs() const {
    return clock_.MonotonicNs() - last_response_ns_.load();
  }

 private:
  PartitionFollower(Options options, const Clock& clock)
      : options_(std::move(options)), clock_(clock), last_response_ns_(clock.MonotonicNs()) {}

  [[nodiscard]] Status ReadCopy();
  void WriteCopy();
  void Run();
  // Polls the Coordinator, then fetches whatever has changed.
  [[nodiscard]] Status Poll(RestClient& client);
  [[nodiscard]] Status FetchMap(RestClient& client);
  // Returns whether anything changed.
  [[nodiscard]] Result<bool> FetchInfo(RestClient& client);
  void OnFailure(const Status& error);
  void Publish();
  // Returns false if Stop has been called.
  [[nodiscard]] bool Pause(std::chrono::milliseconds time);

  const Options options_;
  const Clock& clock_;
  std::atomic<std::int64_t> last_response_ns_;
  // Follower thread only.
  PartitionState::Parts known_;
  std::uint64_t version_ = 0;
  std::uint64_t info_version_ = 0;
  bool may_be_stale_ = false;  // the last Coordinator polled cannot reach its store
  bool is_disconnected_ = false;

  std::mutex mutex_;
  Condition wake_;
  bool stop_ = false;
  std::thread thread_;
};

}  // namespace lockstep
