// Lets `lockstep cluster promote` fence the cluster that the standby followed, and fetch its log.
// Threads: not thread-safe. All calls block.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "base/state_machine.h"
#include "base/status.h"
#include "client/credentials.h"
#include "node/promotion/fence.h"
#include "node/standby/standby_log.h"
#include "node/standby/standby_replay.h"
#include "recovery/backup/store/object_store.h"

namespace lockstep {

struct ExchangeConfig;

[[nodiscard]] std::vector<std::string> PeerAddressesOf(const ExchangeConfig& config);

class OldCluster {
 public:
  // Fetched entries go into the standby's log and into `state`, which `progress` describes.
  OldCluster(const ExchangeConfig& config, const FenceChannel& channel, Credentials credentials,
             StateMachine& state, const StandbyProgress& progress);

  // Catches up while the cluster still trades. Succeeds if no member responds. Fails if a member
  // would not understand the fence, or if none that responds can continue the standby's log.
  [[nodiscard]] Status CatchUp();
  // Fences the members that respond, and fetches the rest of their log. Fails if a majority
  // responds but the end of the log could not be fetched.
  [[nodiscard]] Status FenceAndDrain(const Fence& fence);
  // Fences the cluster's off-site store, and fetches what the standby lacks. Fails if the store is
  // unreachable, belongs to another cluster, or does not continue the standby's log to its end.
  [[nodiscard]] Status FenceAndDrainStore(const StoreAccess& access);

  [[nodiscard]] const StandbyProgress& progress() const { return progress_; }
  [[nodiscard]] std::size_t fenced_members() const { return fenced_members_; }
  // Whether the standby has every entry that the cluster has committed.
  [[nodiscard]] bool is_drained() const { return is_drained_; }
  [[nodiscard]] bool MajorityResponds() const { return 2 * responding_.size() > addresses_.size(); }

 private:
  // Returns the position of the cluster's last entry, or -1 if that is not certain yet.
  std::int64_t SendFence(const Fence& fence);
  // Succeeds if the fetch from at least one responding member succeeds.
  [[nodiscard]] Status FetchFromAll();
  [[nodiscard]] Status FetchFrom(const std::string& address);
  // Stores and applies the part of the chunk after the standby's log.
  [[nodiscard]] Status TakeRestOf(const LogChunk& chunk);

  const FenceChannel& channel_;
  const Credentials credentials_;
  const std::vector<std::string> addresses_;
  StateMachine& state_;
  StandbyProgress progress_;
  StandbyLogWriter log_;
  std::vector<std::string> responding_;
  std::size_t fenced_members_ = 0;
  bool is_drained_ = false;
};

}  // namespace lockstep
