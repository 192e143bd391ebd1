// The funds that a leader's waiting orders lack. The gateways post them, and a Coordinator takes
// them, fetches them from the other clusters and reports the result.
//
// A wallet (an account and an asset) has one fetch at a time, which all its orders share. Nothing
// here is replicated: a lost fetch ends by its timeout. All times are the node's wall clock.
//
// A fetch can miss funds that are in transit between two clusters. So each leader remembers the
// wallets with outgoing transfers, and a fetch that overlaps such a transfer is repeated.
// Threads: any.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "protocol/text/shortfall_list.h"

namespace lockstep {

class ShortfallBoard {
 public:
  // A Coordinator finds a new leader within this time. If none takes a shortfall in time, the fetch
  // fails, and so does each new one until the next Poll.
  static constexpr std::int64_t kTakeTimeoutNs = kNsPerSecond;
  // Below the SDK's default deadline.
  static constexpr std::int64_t kFetchTimeoutNs = 2 * kNsPerSecond;
  // After a fetch that found nothing, the wallet's next one starts no sooner than this.
  static constexpr std::int64_t kEmptyIntervalNs = kNsPerSecond;
  // A wallet that runs short again within this time fetches extra: see WalletShortfall::splits.
  static constexpr std::int64_t kMemoryNs = 5 * kNsPerSecond;
  // Limits on an account's wallets whose fetch is under way or has found nothing. At the lower
  // limit, a wallet whose fetch found nothing gets no new one until that fetch is forgotten.
  static constexpr std::size_t kMaxPerAccount = 64;
  static constexpr std::size_t kMaxRepeatedPerAccount = 8;
  static constexpr std::size_t kMaxRemembered = 16'384;
  static constexpr std::size_t kMaxTaken = 150;  // at a time: a node accepts bodies of up to 64 KiB

  // After kArrived, an order may have its funds, and is worth another attempt.
  enum class Progress : std::uint8_t { kUnderWay, kArrived, kFailed };
  // kRecent accepts the result of a recent fetch that found nothing; kFresh starts a new fetch.
  enum class Search : std::uint8_t { kRecent, kFresh };

  // Whether the partition map has other clusters.
  [[nodiscard]] bool has_sources() const { return has_sources_.load(std::memory_order_relaxed); }
  void set_has_sources(bool has_sources) { has_sources_ = has_sources; }

  // Calls `changed` after each new and each ended fetch, on any thread, while `owner` exists.
  // `changed` must not use this object.
  void Listen(std::weak_ptr<const void> owner, std::function<void()> changed);

  // ---- for the gateways ----

  // Returns the id of the fetch to wait for. At a limit the id is 0, whose progress is kFailed.
  [[nodiscard]] std::uint64_t Post(std::uint64_t account, std::uint32_t asset, std::int64_t units,
                                   std::int64_t now_ns, Search search = Search::kRecent);
  // A fetch that found nothing counts as kArrived if it was taken before `fresh_after_ns`.
  [[nodiscard]] Progress ProgressOf(std::uint64_t id, std::int64_t now_ns,
                                    std::int64_t fresh_after_ns = 0);
  // This cluster has opened a transfer, or has ended one. Call it from one loop only.
  void OnTransfer(std::uint64_t account, std::uint32_t asset, bool has_opened, std::int64_t now_ns);

  // ---- for a Coordinator's requests ----

  // Returns whether there is anything to take.
  [[nodiscard]] bool Poll(std::int64_t now_ns);
  // Hands each shortfall out once, so two Coordinators do not both fetch it.
  [[nodiscard]] std::vector<WalletShortfall> Take(std::int64_t now_ns);
  void End(std::uint64_t id, bool has_arrived);
  // Whether the wallet has had a transfer open since `since_ns`.
  [[nodiscard]] bool WasInTransit(std::uint64_t account, std::uint32_t asset,
                                  std::int64_t since_ns);

 private:
  using Wallet = std::pair<std::uint64_t, std::uint32_t>;  // account and asset
  enum class Stage : std::uint8_t { kPosted, kTaken, kArrived, kEmpty };
  struct Fetch {
    WalletShortfall shortfall;
    std::int64_t posted_ns = 0;
    std::int64_t taken_ns = INT64_MAX;
    Stage stage = Stage::kPosted;

    // Whether the wallet's next shortfall shares this fetch's result.
    [[nodiscard]] bool IsCurrent(std::int64_t now_ns, Search search) const;
  };
  struct Outflow {
    std::size_t open = 0;
    std::int64_t changed_ns = 0;
  };
  struct Listener {
    std::weak_ptr<const void> owner;
    std::function<void()> changed;
  };

  // These require the lock.
  void Notify() const;
  [[nodiscard]] bool HasOutflow(const Wallet& wallet, std::int64_t since_ns) const;
  void ForgetOldest();
  void Expire(std::int64_t now_ns);
  [[nodiscard]] bool HasRoom(std::uint64_t account, bool is_repeated) const;

  std::atomic<bool> has_sources_{false};
  std::mutex mutex_;
  std::map<std::uint64_t, Fetch> fetches_;  // each wallet's latest, by id, and so by age
  std::map<Wallet, Fetch*> latest_;
  std::map<Wallet, Outflow> outflows_;  // each is kept for at least kMemoryNs after its last change
  std::int64_t swept_ns_ = 0;
  std::vector<Listener> listeners_;
  std::uint64_t last_id_ = 0;
  std::uint64_t last_taken_id_ = 0;  // all later fetches are kPosted
  bool is_attended_ = true;
};

}  // namespace lockstep
