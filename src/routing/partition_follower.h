// Follows a Coordinator on a thread of its own and publishes what it knows about all clusters.
//
// The thread waits at one Coordinator for changes of the map, of roles and of symbols. It moves to
// the next one if that Coordinator does not answer or cannot reach the map's store. If none
// answers, the last map remains valid, but the hints about leaders expire after kHintsForNs. The
// map is also saved to a file, so that a process can start while no Coordinator is available.
// Threads: `on_change` runs on the follower's thread, except for its first call, in Start. Any
// thread may call AgeNs. The other methods belong to the owner.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "client/rest/rest_client.h"
#include "routing/partition_state.h"

namespace lockstep {

class PartitionFollower {
 public:
  static constexpr std::int64_t kHintsForNs = 3'000'000'000;

  struct Options {
    std::vector<std::string> coordinators;  // host:port
    std::string copy_path;                  // empty: no copy is kept
    // Receives a line for the operator. May be null.
    std::function<void(const std::string&)> tell;
    std::function<void(std::shared_ptr<const PartitionState>)> on_change;
  };

  // Reads the copy, if it exists, and passes it to on_change before returning. kCorruption: the
  // copy is damaged.
  [[nodiscard]] static Result<std::unique_ptr<PartitionFollower>> Start(Options options,
                                                                        const Clock& clock);
  ~PartitionFollower() { Stop(); }
  PartitionFollower(const PartitionFollower&) = delete;
  PartitionFollower& operator=(const PartitionFollower&) = delete;

  // May be called repeatedly. Waits until the Coordinator answers, at most a little longer than
  // kWaitMs.
  void Stop();

  // Time since a Coordinator last answered.
  [[nodiscard]] std::int64_t AgeNs() const { return clock_.MonotonicNs() - heard_ns_.load(); }

 private:
  PartitionFollower(Options options, const Clock& clock)
      : options_(std::move(options)), clock_(clock), heard_ns_(clock.MonotonicNs()) {}

  [[nodiscard]] Status ReadCopy();
  void WriteCopy();
  void Run();
  // Asks the Coordinator for changes and then reads what has changed.
  [[nodiscard]] Status Ask(RestClient& client);
  [[nodiscard]] Status FetchMap(RestClient& client);
  // Returns whether something has changed.
  [[nodiscard]] Result<bool> FetchInfo(RestClient& client);
  void OnFailure(const Status& why);
  void Publish();
  // Returns false if Stop has been called.
  [[nodiscard]] bool Pause(std::chrono::milliseconds time);

  const Options options_;
  const Clock& clock_;
  std::atomic<std::int64_t> heard_ns_;
  // Used by the thread only.
  PartitionState::Parts known_;
  std::uint64_t version_ = 0;
  std::uint64_t info_version_ = 0;
  bool may_be_old_ = false;  // whether the last Coordinator that was asked cannot reach its store
  bool is_cut_off_ = false;

  std::mutex mutex_;
  std::condition_variable wake_;
  bool stop_ = false;
  std::thread thread_;
};

}  // namespace lockstep
