// The funds that a leader's waiting orders lack. The gateways post them, and a Coordinator takes
// them, fetches them from the other clusters and reports the result.
//
// A wallet (an account and an asset) has one fetch at a time, which all its orders share. Nothing
// here is replicated: a lost fetch ends by its timeout. All times are the node's wall clock.
// Threads: any.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "protocol/text/shortfall_list.h"

namespace lockstep {

class ShortfallBoard {
 public:
  // A Coordinator finds a new leader within this time. After it, nothing waits until the next poll.
  static constexpr std::int64_t kTakeTimeoutNs = kNsPerSecond;
  // Below the SDK's default deadline.
  static constexpr std::int64_t kFetchTimeoutNs = 2 * kNsPerSecond;
  // After a fetch that found nothing, the wallet's next one starts no sooner than this.
  static constexpr std::int64_t kEmptyIntervalNs = kNsPerSecond;
  // A wallet that runs short again within this time splits the source's balance.
  static constexpr std::int64_t kMemoryNs = 5 * kNsPerSecond;
  // Wallets of one account whose fetch is under way or has found nothing. From the lower number on,
  // a wallet that has found nothing must wait until its fetch is forgotten.
  static constexpr std::size_t kMaxPerAccount = 64;
  static constexpr std::size_t kMaxRepeatedPerAccount = 8;
  static constexpr std::size_t kMaxRemembered = 16'384;
  static constexpr std::size_t kMaxTaken = 150;  // at a time: a node accepts bodies of up to 64 KiB

  enum class Progress : std::uint8_t { kUnderWay, kArrived, kFailed };

  // Whether the partition map has other clusters.
  [[nodiscard]] bool has_sources() const { return has_sources_.load(std::memory_order_relaxed); }
  void set_has_sources(bool has_sources) { has_sources_ = has_sources; }

  // ---- for the gateways ----

  // Returns the id of the fetch to wait for. At a limit the id is 0, whose progress is kFailed.
  [[nodiscard]] std::uint64_t Post(std::uint64_t account, std::uint32_t asset, std::int64_t units,
                                   std::int64_t now_ns);
  [[nodiscard]] Progress ProgressOf(std::uint64_t id, std::int64_t now_ns);

  // ---- for a Coordinator's requests ----

  // Returns whether there is anything to take.
  [[nodiscard]] bool Poll(std::int64_t now_ns);
  // Hands each shortfall out once, so two Coordinators do not both fetch it.
  [[nodiscard]] std::vector<WalletShortfall> Take(std::int64_t now_ns);
  void End(std::uint64_t id, bool has_arrived);

 private:
  enum class Stage : std::uint8_t { kPosted, kTaken, kArrived, kEmpty };
  struct Fetch {
    WalletShortfall shortfall;
    std::int64_t posted_ns = 0;
    Stage stage = Stage::kPosted;

    // Whether the wallet's next shortfall shares this fetch's result.
    [[nodiscard]] bool IsCurrent(std::int64_t now_ns) const;
  };

  // Both require the lock.
  void Expire(std::int64_t now_ns);
  [[nodiscard]] bool HasRoom(std::uint64_t account, bool is_repeated) const;

  std::atomic<bool> has_sources_{false};
  std::mutex mutex_;
  std::map<std::uint64_t, Fetch> fetches_;                            // by id, and so by age
  std::map<std::pair<std::uint64_t, std::uint32_t>, Fetch*> latest_;  // by account and asset
  std::uint64_t last_id_ = 0;
  std::uint64_t last_taken_id_ = 0;  // all later fetches are kPosted
  bool is_attended_ = true;
};

}  // namespace lockstep
