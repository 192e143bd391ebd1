// A cluster on this machine with one child process per node, for tests and benchmarks.
//
// Shape:
// - a directory with the settings, data and shared keys of all nodes
// - free ports on 127.0.0.1 below the ephemeral range, or hosts that the caller has created as
//   network namespaces
// - Aeron's buffers in /dev/shm, which the destructor removes
//
// The class tracks the leader by parsing the nodes' output, which it also writes to output.log in
// the directory.
// Threads: any thread may call Leader, AwaitLeader and Lines; the other methods need one caller at
// a time.
// Lifetime: the nodes never outlive this object.
#pragma once

#include <sys/types.h>

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "testing/launch/local_node.h"

namespace lockstep {

// The host of a node that is not at 127.0.0.1.
struct LocalHost {
  std::string address;
  // File descriptor of the host's network namespace; the caller owns it.
  int network = LocalNode::kOwnNetwork;
};

struct LocalClusterOptions {
  std::string executable{};
  std::string directory{};  // created if missing; not removed
  int members = 3;
  std::string cluster_settings{};      // extra lines for the [cluster] section
  std::string more_settings{};         // extra sections
  std::vector<LocalHost> hosts{};      // one per member; empty: all use `loopback`
  std::string loopback = "127.0.0.1";  // or "[::1]"
  // The arguments of each process; `--config PATH` is appended.
  std::vector<std::string> command = {"node", "--dev"};
};

struct NodeLine {
  std::int64_t arrived_ns = 0;  // monotonic
  int member = 0;
  std::string text;
};

class LocalCluster {
 public:
  // Writes the settings but starts no node. Errors: kIoError; kUnavailable if no ports are free.
  [[nodiscard]] static Result<std::unique_ptr<LocalCluster>> Make(LocalClusterOptions options);
  ~LocalCluster();
  LocalCluster(const LocalCluster&) = delete;
  LocalCluster& operator=(const LocalCluster&) = delete;

  // Overrides options.executable for this node, from its next start.
  void SetExecutable(int member, std::string executable);
  // Starts a node that is not running, without waiting for it.
  [[nodiscard]] Status Start(int member);
  // Waits for the node's ready line. kUnavailable: timeout. kIoError: the node exited. The error
  // message contains the latest output.
  [[nodiscard]] Status AwaitReady(int member, std::int64_t timeout_ms = 60'000);
  // Starts all nodes that are not running, and waits until all are ready and agree on a leader.
  [[nodiscard]] Status StartAll(std::int64_t timeout_ms = 60'000);

  // Assigns new ports to a stopped node, as if it had moved to another machine, and rewrites all
  // settings files. The other nodes use the new ports after their next start.
  [[nodiscard]] Status Move(int member);

  void Kill(int member);
  void Pause(int member);
  void Resume(int member);
  void RequestStop(int member) const;
  // Calls RequestStop, waits for the node to exit and returns its exit code.
  [[nodiscard]] Result<int> Terminate(int member, std::int64_t timeout_ms = 60'000);

  // Waits for the node to exit on its own and returns its exit code.
  [[nodiscard]] Result<int> AwaitExit(int member, std::int64_t timeout_ms = 60'000);

  [[nodiscard]] int size() const { return options_.members; }
  // Whether the node was started and has not exited or been killed.
  [[nodiscard]] bool IsRunning(int member) const;
  // Whether the node was started and has exited on its own.
  [[nodiscard]] bool HasExited(int member) const {
    return At(member).node != nullptr && !IsRunning(member);
  }
  // The node must be running.
  [[nodiscard]] pid_t pid(int member) const { return At(member).node->pid(); }
  // The node whose last report was that it accepts commands, unless that node is paused.
  [[nodiscard]] std::optional<int> Leader() const;
  // Waits for a leader other than `excluded`.
  [[nodiscard]] Result<int> AwaitLeader(std::int64_t timeout_ms = 60'000, int excluded = -1) const;
  // Waits until all running nodes follow the same leader in the same term.
  [[nodiscard]] Status AwaitAgreement(std::int64_t timeout_ms = 60'000) const;
  // Waits until a node prints a line that starts with `prefix`. kIoError: a node has exited.
  [[nodiscard]] Result<std::string> AwaitLine(std::string_view prefix,
                                              std::int64_t timeout_ms = 60'000) const;
  // All printed lines except the first `from`.
  [[nodiscard]] std::vector<NodeLine> Lines(std::size_t from = 0) const;
  [[nodiscard]] std::size_t LineCount() const;
  // The last lines as one string, for error messages.
  [[nodiscard]] std::string Tail(std::size_t lines = 40) const;

  [[nodiscard]] const std::string& sbe_address(int member) const;
  [[nodiscard]] const std::string& http_address(int member) const;
  [[nodiscard]] std::vector<std::string> sbe_addresses() const;
  [[nodiscard]] std::string data_directory(int member) const;
  [[nodiscard]] std::string settings_path(int member) const;
  [[nodiscard]] std::string keys_path() const { return options_.directory + "/keys/dev-keys.json"; }

 private:
  struct Member {
    std::uint16_t base_port = 0;
    std::string host;
    int network = LocalNode::kOwnNetwork;
    std::string sbe;
    std::string http;
    std::string driver_directory;
    std::string executable;  // empty: use options.executable
    std::unique_ptr<LocalNode> node;
    // From the node's output; guarded by mutex_.
    bool is_ready = false;
    bool takes_commands = false;
    std::int64_t term = -1;
    int follows = -1;  // the leader that it last reported
    bool is_paused = false;
  };

  explicit LocalCluster(LocalClusterOptions options) : options_(std::move(options)) {}
  // Finds a range of free ports for one member and returns the first port.
  [[nodiscard]] std::optional<int> FindPorts() const;
  [[nodiscard]] Status ChoosePorts();
  void AssignHosts();
  void SetAddresses(Member& member, const LocalHost& host, int first_port) const;
  [[nodiscard]] Status WriteSettings(int member) const;
  void HandleLine(int member, std::int64_t arrived_ns, std::string_view line);
  void ResetMember(int member);
  [[nodiscard]] std::optional<int> LeaderLocked() const;
  [[nodiscard]] Member& At(int member) { return members_[static_cast<std::size_t>(member)]; }
  [[nodiscard]] const Member& At(int member) const {
    return members_[static_cast<std::size_t>(member)];
  }

  LocalClusterOptions options_;
  mutable std::mutex mutex_;
  mutable std::condition_variable changed_;
  std::vector<Member> members_;
  std::vector<NodeLine> lines_;
  std::ofstream output_;
};

}  // namespace lockstep
