// The clusters that a command names, each as [NAME=]DIRECTORY or [NAME=]URL of a node.
//
// Lifetime: a remote node's snapshot and log stay in a private temporary directory until the
// destructor runs.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <vector>

#include "apps/inspect/past_state.h"
#include "base/status.h"

namespace lockstep {

struct ClusterSource {
  std::string name{};  // may be empty if there is only one cluster
  std::string location{};
  std::unique_ptr<PastState> state{};

  [[nodiscard]] bool IsRemote() const {
    return location.starts_with("http://") || location.starts_with("https://");
  }
  // Starts each line of output about this cluster.
  [[nodiscard]] std::string Label() const { return name.empty() ? "" : name + ": "; }
};

class ClusterSources {
 public:
  ClusterSources() = default;
  ~ClusterSources();
  ClusterSources(const ClusterSources&) = delete;
  ClusterSources& operator=(const ClusterSources&) = delete;

  // kInvalidArgument: a name is missing or repeated.
  [[nodiscard]] Status Parse(std::span<const std::string> arguments);
  // Downloads the remote clusters with the operator's key, and opens every state.
  [[nodiscard]] Status Open(const std::string& keys_file, const PastStateOptions& options);

  // kInvalidArgument: the partition map in a data directory lists a cluster that is not given.
  [[nodiscard]] Status CheckAgainstMaps() const;

  [[nodiscard]] std::span<const ClusterSource> all() const { return sources_; }

 private:
  [[nodiscard]] Result<std::string> Download(const std::string& url, const std::string& keys_file);

  std::vector<ClusterSource> sources_;
  std::vector<std::string> downloads_;
};

}  // namespace lockstep
