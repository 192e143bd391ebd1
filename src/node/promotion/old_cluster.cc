#include "node/promotion/old_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

#include "node/config/exchange_config.h"
#include "node/config/member_addresses.h"
#include "recovery/backup/log_follower.h"
#include "recovery/backup/store/object_store.h"
#include "recovery/backup/store/store_catalog.h"
#include "recovery/backup/store/store_identity.h"
#include "recovery/backup/store/store_transfer.h"

namespace lockstep {

std::vector<std::string> PeerAddressesOf(const ExchangeConfig& config) {
  std::vector<std::string> addresses(config.members.size());
  std::ranges::transform(config.members, addresses.begin(), PeerAddressOf);
  return addresses;
}

OldCluster::OldCluster(const ExchangeConfig& config, const FenceChannel& channel,
                       Credentials credentials, StateMachine& state,
                       const StandbyProgress& progress)
    : channel_(channel),
      credentials_(std::move(credentials)),
      addresses_(PeerAddressesOf(config)),
      state_(state),
      progress_(progress),
      log_(config.data_directory, progress.cluster_id, progress.log_end) {}

Status OldCluster::CatchUp() {
  const auto responses = channel_.SendToAll(addresses_, {});
  for (std::size_t i = 0; i < responses.size(); ++i) {
    if (responses[i]) {
      responding_.push_back(addresses_[i]);
    } else if (responses[i].error().code() == StatusCode::kInvalidArgument) {
      return {StatusCode::kUnavailable,
              addresses_[i] + " cannot be fenced: " + responses[i].error().message()};
    }
  }
  // A minority may be all that is left of the site, and may still be waiting to start.
  const Status fetched = FetchFromAll();
  return !MajorityResponds() && fetched.code() == StatusCode::kUnavailable ? Status::Ok() : fetched;
}

Status OldCluster::FenceAndDrain(const Fence& fence) {
  // One lost request must not cost the end of the log.
  constexpr std::chrono::seconds kSilenceLimit{2};
  constexpr std::chrono::seconds kElectionLimit{20};
  constexpr std::chrono::milliseconds kRoundPause{250};
  const auto began = std::chrono::steady_clock::now();
  bool has_responded = MajorityResponds();
  for (std::int64_t last_end = -1;; std::this_thread::sleep_for(kRoundPause)) {
    const std::int64_t end = SendFence(fence);
    const Status fetched = FetchFromAll();
    // A leader publishes its last batch just before that batch's position, so ask twice.
    is_drained_ = std::exchange(last_end, end) == end && end >= 0 && progress_.log_end >= end;
    has_responded = has_responded || MajorityResponds();
    const bool is_late =
        std::chrono::steady_clock::now() - began > (has_responded ? kElectionLimit : kSilenceLimit);
    if (is_drained_ || (is_late && !MajorityResponds())) {
      return Status::Ok();
    }
    if (is_late) {
      return {StatusCode::kUnavailable,
              "the old cluster responds, but the end of its log could not be fetched: " +
                  (fetched.ok() ? "no leader has confirmed the fence" : fetched.message())};
    }
  }
}

std::int64_t OldCluster::SendFence(const Fence& fence) {
  const auto responses = channel_.SendToAll(addresses_, {.fence = fence});
  responding_.clear();
  fenced_members_ = 0;
  std::pair<std::int64_t, std::int64_t> newest(-1, -1);  // term and position
  for (std::size_t i = 0; i < responses.size(); ++i) {
    if (const auto& response = responses[i]) {
      responding_.push_back(addresses_[i]);
      fenced_members_ += response->fence ? 1U : 0U;
      newest = std::max(newest, std::pair(response->final_term, response->final_position));
    }
  }
  return 2 * fenced_members_ > addresses_.size() ? newest.second : -1;
}

Status OldCluster::FetchFromAll() {
  Status status;
  bool has_fetched = false;
  for (const std::string& address : responding_) {
    status = FetchFrom(address);
    has_fetched = has_fetched || status.ok();
  }
  return has_fetched ? Status::Ok() : status;
}

Status OldCluster::FetchFrom(const std::string& address) {
  LogFollower follower({address}, credentials_, "standby");
  // Only up to the first end that the member reports, because it may still be trading.
  for (std::int64_t end = INT64_MAX; log_.end() < end;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto chunk, follower.Read(log_.end()));
    if (const auto appended = log_.Append(chunk); !appended) {
      return appended.error();
    }
    LOCKSTEP_RETURN_IF_ERROR(ApplyChunk(chunk, state_, progress_));
    const auto& header = chunk.header();
    end = std::min(end, header.to == header.from ? header.to : header.committed);
  }
  return Status::Ok();
}

Status OldCluster::FenceAndDrainStore(const StoreAccess& access) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto store, OpenObjectStore(access));
  LOCKSTEP_RETURN_IF_ERROR(CheckStoreCluster(*store, fmt::format("{:016x}", progress_.cluster_id)));
  if (const auto readable = IsStoreEncrypted(*store); !readable) {
    return readable.error();
  }
  LOCKSTEP_RETURN_IF_ERROR(FenceStore(*store));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto catalog, ReadStoreCatalog(*store));
  return VisitStoredLog(*store, catalog, log_.end(), catalog.End(),
                        [this](const LogChunk& chunk) { return TakeRestOf(chunk); });
}

Status OldCluster::TakeRestOf(const LogChunk& chunk) {
  LogChunkHeader header = chunk.header();
  if (header.to <= log_.end()) {
    return Status::Ok();
  }
  header.from = std::max(header.from, log_.end());
  if (header.digest_position <= header.from) {
    header.digest_position = 0;
  }
  LogChunkWriter writer;
  LOCKSTEP_RETURN_IF_ERROR(chunk.Visit([&](const LogEntry& entry) {
    if (entry.position > header.from) {
      writer.Add(entry);
    }
  }));
  const LogChunk rest = writer.Finish(header);
  const auto appended = log_.Append(rest);
  return appended ? ApplyChunk(rest, state_, progress_) : appended.error();
}

}  // namespace lockstep
