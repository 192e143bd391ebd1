#include "services/store/etcd/etcd_client.h"

#include <algorithm>
#include <chrono>
#include <random>
#include <thread>
#include <utility>

#include "base/assert.h"
#include "base/time_units.h"
#include "services/store/etcd/etcd_error.h"
#include "services/store/etcd/etcd_json.h"

namespace lockstep {
namespace {

// The timeout for one attempt: longer than a commit takes on a slow disk.
constexpr std::int64_t kAttemptMs = 2'000;
// The pause between attempts. An election takes a second or two.
constexpr std::chrono::milliseconds kPause{50};
// After a request fails, the retry timeout of later requests is divided by this number.
constexpr std::int64_t kFailFastDivisor = 10;
// A marker must outlive any retry of its transaction.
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

void EtcdClient::SwitchToNextMember() {
  member_ = (member_ + 1) % options_.members.size();
  connection_ = std::make_unique<RestClient>(options_.members[member_]);
}

// kNotFound: the revision or the lease does not exist.
Result<std::string> EtcdClient::Post(std::string_view path, const std::string& body) {
  const RestRequest request{
      .method = RestMethod::kPost, .target = std::string(path), .api_key = {}, .body = body};
  const std::int64_t timeout_ns = options_.retry_timeout_ms * kNsPerMs;
  const std::int64_t now_ns = clock_.MonotonicNs();
  const bool fails_fast = now_ns < fail_fast_until_ns_;
  const std::int64_t deadline_ns =
      now_ns + (fails_fast ? timeout_ns / kFailFastDivisor : timeout_ns);
  // The number of consecutive members that were not etcd servers or had an unresolvable address.
  std::size_t not_etcd = 0;
  for (;;) {
    const std::int64_t left_ms = (deadline_ns - clock_.MonotonicNs()) / kNsPerMs;
    auto response = connection_->Send(request, std::clamp<std::int64_t>(left_ms, 1, kAttemptMs));
    if (response && response->status == 200) {
      fail_fast_until_ns_ = 0;
      return std::move(response->body);
    }
    Status problem;
    if (response) {
      const EtcdError error = ParseEtcdError(response->body);
      switch (ClassifyError(error, response->status)) {
        case EtcdErrorKind::kMissing:
          return Error(StatusCode::kNotFound, "etcd: " + error.message);
        case EtcdErrorKind::kPermanent:
          return Error(StatusCode::kIoError, "etcd refuses: " + error.message);
        case EtcdErrorKind::kTransient:
          problem = {StatusCode::kUnavailable, "etcd: " + error.message};
          not_etcd = 0;
      }
    } else if (response.error().code() == StatusCode::kInvalidArgument ||
               response.error().code() == StatusCode::kCorruption) {
      // Try the other members: a stopped container's name does not resolve until it restarts.
      if (++not_etcd >= options_.members.size()) {
        return std::unexpected(response.error());
      }
      problem = response.error();
    } else {
      problem = {StatusCode::kUnavailable, "etcd: " + response.error().message()};
      not_etcd = 0;
    }
    SwitchToNextMember();
    if (clock_.MonotonicNs() + kPause.count() * kNsPerMs >= deadline_ns) {
      if (!fails_fast) {
        fail_fast_until_ns_ = clock_.MonotonicNs() + timeout_ns;
      }
      return std::unexpected(problem);
    }
    // Nothing signals that a member is back, so poll.
    std::this_thread::sleep_for(kPause);
  }
}

Result<EtcdRecords> EtcdClient::Read(const EtcdRead& read) {
  const std::lock_guard lock(mutex_);
  const auto response = Post("/v3/kv/range", RangeJson(read));
  return response ? ParseRange(*response) : std::unexpected(response.error());
}

Status EtcdClient::RenewLease() {
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (lease_ != 0 && now_ns - lease_ns_ < kLeaseSeconds * kNsPerSecond / 2) {
    return Status::Ok();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Post("/v3/lease/grant", LeaseJson(kLeaseSeconds)));
  LOCKSTEP_ASSIGN_OR_RETURN(lease_, ParseLease(response));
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
    LOCKSTEP_RETURN_IF_ERROR(RenewLease());
    // Require the marker to be as this client last saw it. An abandoned attempt that arrives late,
    // after another transaction, then has no effect.
    all.back() = mark_;
    const auto response =
        Post("/v3/kv/txn",
             TransactionJson(all, writes, {.key = mark_.key, .value = number, .lease = lease_}));
    if (!response && response.error().code() == StatusCode::kNotFound) {
      lease_ = 0;
      continue;
    }
    if (!response) {
      return std::unexpected(response.error());
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto transaction, ParseTransaction(*response));
    if (transaction.commit.done) {
      mark_.modified = transaction.commit.revision;
      return transaction.commit;
    }
    const std::int64_t marked = transaction.mark ? transaction.mark->modified : 0;
    if (marked == mark_.modified) {
      return transaction.commit;
    }
    mark_.modified = marked;
    if (transaction.mark && transaction.mark->value == number) {
      // An earlier attempt committed, but its response was lost.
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
