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

// 16 random hexadecimal digits.
[[nodiscard]] std::string NewClusterId();
[[nodiscard]] bool IsClusterId(std::string_view text);

class ClusterIdentity {
 public:
  // A damaged file counts as none.
  explicit ClusterIdentity(const std::string& data_directory);

  // Empty: none yet.
  [[nodiscard]] std::string id() const;
  // Returns when the id is durable. kIoError.
  [[nodiscard]] Status Set(const std::string& id);

 private:
  const std::string path_;
  std::mutex writing_;
  mutable std::mutex mutex_;  // guards id_; never held while the disk works
  std::string id_;
};

}  // namespace lockstep
