#include "etcd/etcd_client.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <random>
#include <span>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/status.h"
#include "base/time_units.h"
#include "etcd/etcd_json.h"
#include "etcd/etcd_refusal.h"

namespace lockstep {
namespace {

// How long one member may take to answer: more than a commit takes on a slow disk.
constexpr std::int64_t kAttemptMs = 2'000;
// Between two attempts. An election takes a second or two.
constexpr std::chrono::milliseconds kPause{50};
// After a request has failed, the next ones get this fraction of the patience.
constexpr std::int64_t kShortShare = 10;
// A mark must live as long as its transaction may be sent again.
constexpr std::int64_t kLeaseSeconds = 600;

std::string RandomName() {
  std::random_device random;
  return std::to_string((std::uint64_t{random()} << 32U) | random());
}

}  // namespace

EtcdClient::EtcdClient(EtcdOptions options, const Clock& clock)
    : options_(std::move(options)), clock_(clock) {
  LOCKSTEP_ASSERT(!options_.members.empty());
  mark_.key = options_.mark_prefix + RandomName();
  connection_ = std::make_unique<RestClient>(options_.members.front());
}

void EtcdClient::TurnToNext() {
  member_ = (member_ + 1) % options_.members.size();
  connection_ = std::make_unique<RestClient>(options_.members[member_]);
}

// kNotFound: the revision or the lease does not exist.
Result<std::string> EtcdClient::Ask(std::string_view path, const std::string& body) {
  const RestRequest request{
      .method = RestMethod::kPost, .target = std::string(path), .api_key = {}, .body = body};
  const std::int64_t patience_ns = options_.patience_ms * kNsPerMs;
  const std::int64_t now_ns = clock_.MonotonicNs();
  const bool short_of_patience = now_ns < short_until_ns_;
  const std::int64_t deadline_ns =
      now_ns + (short_of_patience ? patience_ns / kShortShare : patience_ns);
  // How many members in a row were not an etcd or had an unknown address.
  std::size_t not_etcd = 0;
  for (;;) {
    const std::int64_t left_ms = (deadline_ns - clock_.MonotonicNs()) / kNsPerMs;
    auto response = connection_->Send(request, std::clamp<std::int64_t>(left_ms, 1, kAttemptMs));
    if (response && response->status == 200) {
      short_until_ns_ = 0;
      return std::move(response->body);
    }
    Status problem;
    if (response) {
      const EtcdRefusal refusal = ParseEtcdRefusal(response->body);
      switch (MeaningOf(refusal, response->status)) {
        case EtcdRefusalMeaning::kNotThere:
          return Error(StatusCode::kNotFound, "etcd: " + refusal.message);
        case EtcdRefusalMeaning::kForGood:
          return Error(StatusCode::kIoError, "etcd refuses: " + refusal.message);
        case EtcdRefusalMeaning::kNotNow:
          problem = {StatusCode::kUnavailable, "etcd: " + refusal.message};
          not_etcd = 0;
      }
    } else if (response.error().code() == StatusCode::kInvalidArgument ||
               response.error().code() == StatusCode::kCorruption) {
      // Try the other members: the name of a stopped container cannot be resolved until it runs
      // again.
      if (++not_etcd >= options_.members.size()) {
        return std::unexpected(response.error());
      }
      problem = response.error();
    } else {
      problem = {StatusCode::kUnavailable, "etcd: " + response.error().message()};
      not_etcd = 0;
    }
    TurnToNext();
    if (clock_.MonotonicNs() + kPause.count() * kNsPerMs >= deadline_ns) {
      if (!short_of_patience) {
        short_until_ns_ = clock_.MonotonicNs() + patience_ns;
      }
      return std::unexpected(problem);
    }
    // Nothing signals that a member is back, so poll.
    std::this_thread::sleep_for(kPause);
  }
}

Result<EtcdRecords> EtcdClient::Read(const EtcdRead& read) {
  const std::lock_guard lock(mutex_);
  const auto response = Ask("/v3/kv/range", RangeJson(read));
  return response ? ParseRange(*response) : std::unexpected(response.error());
}

Status EtcdClient::RenewLease() {
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (lease_ != 0 && now_ns - lease_ns_ < kLeaseSeconds * kNsPerSecond / 2) {
    return Status::Ok();
  }
  const auto response = Ask("/v3/lease/grant", LeaseJson(kLeaseSeconds));
  if (!response) {
    return response.error();
  }
  const auto lease = ParseLease(*response);
  if (!lease) {
    return lease.error();
  }
  lease_ = *lease;
  lease_ns_ = now_ns;
  return Status::Ok();
}

Result<EtcdCommit> EtcdClient::Commit(std::span<const EtcdCondition> conditions,
                                      std::span<const EtcdWrite> writes) {
  const std::lock_guard lock(mutex_);
  const std::string number = std::to_string(++commits_);
  std::vector<EtcdCondition> all(conditions.begin(), conditions.end());
  all.emplace_back();
  for (;;) {
    if (Status renewed = RenewLease(); !renewed.ok()) {
      return std::unexpected(renewed);
    }
    // Require the mark as this client last saw it. Then an attempt that was abandoned and arrives
    // late, after another transaction, has no effect.
    all.back() = mark_;
    const auto response =
        Ask("/v3/kv/txn",
            TransactionJson(all, writes, {.key = mark_.key, .value = number, .lease = lease_}));
    if (!response && response.error().code() == StatusCode::kNotFound) {
      lease_ = 0;
      continue;
    }
    if (!response) {
      return std::unexpected(response.error());
    }
    const auto transaction = ParseTransaction(*response);
    if (!transaction) {
      return std::unexpected(transaction.error());
    }
    if (transaction->commit.done) {
      mark_.modified = transaction->commit.revision;
      return transaction->commit;
    }
    const std::int64_t marked = transaction->mark ? transaction->mark->modified : 0;
    if (marked == mark_.modified) {
      return transaction->commit;
    }
    mark_.modified = marked;
    if (transaction->mark && transaction->mark->value == number) {
      // an attempt whose answer was lost has done it
      return EtcdCommit{.done = true, .revision = marked};
    }
    // An earlier transaction was executed after all, or the lease has expired: try again.
  }
}

Result<std::unique_ptr<EtcdWatch>> EtcdClient::Watch(const EtcdKeys& keys,
                                                     std::int64_t from_revision) {
  std::size_t member = 0;
  {
    const std::lock_guard lock(mutex_);
    member = member_;
  }
  Result<std::unique_ptr<EtcdWatch>> watch = Error(StatusCode::kUnavailable, "");
  for (std::size_t i = 0; i < options_.members.size(); ++i) {
    watch = EtcdWatch::Open(options_.members[(member + i) % options_.members.size()], keys,
                            from_revision, kAttemptMs);
    if (watch || watch.error().code() == StatusCode::kNotFound) {
      break;
    }
  }
  return watch;
}

}  // namespace lockstep
