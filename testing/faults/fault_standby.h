// The standby of a cluster under faults, on its own host.
//
// Threads: the test's thread.
#pragma once

#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "base/status.h"
#include "sequencer/members/node_status.h"
#include "testing/launch/local_cluster.h"
#include "testing/launch/local_node.h"

namespace lockstep::testing_system {

class FaultStandby {
 public:
  // `directory` is the cluster's.
  FaultStandby(LocalHost host, std::string directory);

  // The [standby] section for every node's settings.
  [[nodiscard]] std::string Section() const;
  // Derives the standby's settings from a member's.
  [[nodiscard]] Status WriteSettings(const std::string& member_settings_path) const;

  // Does nothing if the standby is running.
  [[nodiscard]] Status Start();
  void Kill() { node_.reset(); }
  [[nodiscard]] bool HasExited() const { return node_ != nullptr && !node_->is_running(); }
  // Requires HasExited.
  [[nodiscard]] Result<int> AwaitExit() { return node_->AwaitExit(60'000); }

  // Returns nullopt if the standby does not respond.
  [[nodiscard]] std::optional<NodeStatus> FetchStatus() const;
  // Everything that the standby has printed in all its runs.
  [[nodiscard]] std::string Output() const;
  [[nodiscard]] std::string http_address() const { return host_.address + ":9106"; }
  [[nodiscard]] std::string data_directory() const { return directory_ + "/standby"; }

 private:
  const LocalHost host_;
  const std::string directory_;
  mutable std::mutex mutex_;  // guards output_
  std::string output_;
  std::unique_ptr<LocalNode> node_;
};

}  // namespace lockstep::testing_system
