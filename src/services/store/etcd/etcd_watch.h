// Streams the changes to a key range from one etcd member.
//
// Shape: uses a dedicated connection. Events arrive in revision order, without duplicates or gaps.
// When a watch ends, open a new one at the revision after the last event.
// Threads: not thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"
#include "services/store/etcd/etcd_records.h"

namespace lockstep {

class EtcdWatch {
 public:
  // `member` is host:port. A `from_revision` of 0 starts now. Errors: kNotFound if etcd has
  // compacted that revision (read the keys instead); kUnavailable or kIoError if the member does
  // not respond; kInvalidArgument for a bad address; kCorruption if the server is not etcd.
  [[nodiscard]] static Result<std::unique_ptr<EtcdWatch>> Open(const std::string& member,
                                                               const EtcdKeys& keys,
                                                               std::int64_t from_revision,
                                                               std::int64_t timeout_ms);
  ~EtcdWatch();
  EtcdWatch(const EtcdWatch&) = delete;
  EtcdWatch& operator=(const EtcdWatch&) = delete;

  // Returns the events that have arrived, waiting up to `timeout_ms` for the first; empty on
  // timeout. Returns the same errors as Open, and any error ends the watch.
  [[nodiscard]] Result<std::vector<EtcdEvent>> Next(std::int64_t timeout_ms);

 private:
  class Impl;
  explicit EtcdWatch(std::unique_ptr<Impl> impl);

  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
