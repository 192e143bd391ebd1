// A client of an etcd cluster: reads and transactions.
//
// Shape: blocking. If a member does not answer, stops, or has no leader (etcd_refusal.h), the
// client sends the request to the next member, for at most `patience_ms` altogether. After a
// request has failed, later requests get only a tenth of that time, for `patience_ms` or until one
// succeeds: so callers that wait in a queue do not add up their waiting times.
//
// A transaction is executed at most once, even if it is sent again. Each writes its number into a
// key of this client, the mark. From the mark, the next attempt learns whether the previous one was
// executed. A mark expires within ten minutes after the client's last transaction.
//
// Errors of all methods: kUnavailable: no member answered in time, or the cluster has no majority;
// kIoError: etcd refuses (too large, no space, no permission); kCorruption: the server is not an
// etcd; kInvalidArgument: a member's address is invalid.
// Threads: any; a mutex admits one request at a time.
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
#include "etcd/etcd_records.h"
#include "etcd/etcd_watch.h"

namespace lockstep {

struct EtcdOptions {
  std::vector<std::string> members;  // host:port of each member's client port
  std::string mark_prefix;           // prefix of the keys in which transactions write their numbers
  std::int64_t patience_ms = 5'000;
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

  // Watches all changes of these keys from this revision on; 0: from now on.
  [[nodiscard]] Result<std::unique_ptr<EtcdWatch>> Watch(const EtcdKeys& keys,
                                                         std::int64_t from_revision);

 private:
  [[nodiscard]] Result<std::string> Ask(std::string_view path, const std::string& body);
  [[nodiscard]] Status RenewLease();
  void TurnToNext();

  const EtcdOptions options_;
  const Clock& clock_;
  std::mutex mutex_;  // guards the following members
  std::size_t member_ = 0;
  std::unique_ptr<RestClient> connection_;
  std::int64_t short_until_ns_ = 0;  // monotonic; until then requests get less time
  EtcdCondition mark_;               // as this client last saw it
  std::uint64_t commits_ = 0;
  std::int64_t lease_ = 0;  // 0: none
  std::int64_t lease_ns_ = 0;
};

}  // namespace lockstep
