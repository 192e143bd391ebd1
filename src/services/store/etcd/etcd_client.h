// An etcd client for reads and transactions.
//
// Shape: blocking. If a member does not respond, is stopping or has no leader (etcd_error.h), the
// client retries on the next member, for at most `retry_timeout_ms` in total. After a failed
// request, later requests get a tenth of that time, until one succeeds or `retry_timeout_ms` has
// passed. This keeps the timeouts of queued callers from adding up.
//
// A transaction executes at most once, even if it is retried. Each transaction writes its number to
// a per-client marker key, from which a retry learns whether the previous attempt executed. The
// marker expires within ten minutes of the client's last transaction.
//
// Errors of all methods:
// - kUnavailable: no member responded in time, or the cluster has no quorum.
// - kIoError: etcd rejected the request (too large, no space, no permission).
// - kCorruption: the server is not etcd.
// - kInvalidArgument: a member's address is invalid.
//
// Threads: any; a mutex serializes requests.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "client/rest/rest_client.h"
#include "services/store/etcd/etcd_records.h"
#include "services/store/etcd/etcd_watch.h"

namespace lockstep {

struct EtcdOptions {
  std::vector<std::string> members;  // host:port of each member's client port
  std::string mark_prefix;           // key prefix for the transaction markers
  std::int64_t retry_timeout_ms = 5'000;
};

class EtcdClient {
 public:
  // Does not connect yet. Requires at least one member.
  EtcdClient(EtcdOptions options, const Clock& clock);

  // kNotFound: the revision `at` has been compacted.
  [[nodiscard]] Result<EtcdRecords> Read(const EtcdRead& read);

  // Writes everything or nothing. On success the writes are durable on a majority. By default etcd
  // accepts 128 writes and 1.5 MB; one of the writes is the mark. After an error the transaction
  // may or may not have been executed.
  [[nodiscard]] Result<EtcdCommit> Commit(std::span<const EtcdCondition> conditions,
                                          std::span<const EtcdWrite> writes);

  // Watches all changes to these keys, starting at `from_revision`; 0 starts now.
  [[nodiscard]] Result<std::unique_ptr<EtcdWatch>> Watch(const EtcdKeys& keys,
                                                         std::int64_t from_revision);

 private:
  [[nodiscard]] Result<std::string> Post(std::string_view path, const std::string& body);
  [[nodiscard]] Status RenewLease();
  void SwitchToNextMember();

  const EtcdOptions options_;
  const Clock& clock_;
  std::mutex mutex_;  // guards the following members
  std::size_t member_ = 0;
  std::unique_ptr<RestClient> connection_;
  std::int64_t fail_fast_until_ns_ = 0;  // monotonic; requests time out sooner until then
  EtcdCondition mark_;                   // as this client last saw it
  std::uint64_t commits_ = 0;
  std::int64_t lease_ = 0;  // 0: none
  std::int64_t lease_ns_ = 0;
};

}  // namespace lockstep
