// The id of a node's cluster, in DATA/cluster/cluster-id (sequencer/members/identity_rule.h). It
// belongs to the log: a restore or a reseed removes it.
//
// Threads: any.
#pragma once

#include <mutex>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

// Returns 16 random hexadecimal digits.
[[nodiscard]] std::string NewClusterId();
[[nodiscard]] bool IsClusterId(std::string_view text);

class ClusterIdentity {
 public:
  // A damaged file is treated as missing.
  explicit ClusterIdentity(const std::string& data_directory);

  // Empty until the node has an id.
  [[nodiscard]] std::string id() const;
  // Blocks until the id is durable. May fail with kIoError.
  [[nodiscard]] Status Set(const std::string& id);

 private:
  const std::string path_;
  std::mutex writing_;
  mutable std::mutex mutex_;  // guards id_; never held during disk I/O
  std::string id_;
};

}  // namespace lockstep
