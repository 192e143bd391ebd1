// A cluster of nodes on this machine, each a child process, for tests and measurements.
//
// Shape:
// - a directory with the settings, data and shared keys of all nodes
// - free ports of 127.0.0.1, below the range from which the system gives ports to clients; or hosts
//   that the caller has created as network namespaces
// - Aeron's buffers in /dev/shm, which are removed at the end
//
// The nodes' output shows which one leads; all of it is also written to output.log in the
// directory.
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
  // descriptor of its network namespace, which the caller owns
  int network = LocalNode::kOwnNetwork;
};

struct LocalClusterOptions {
  std::string executable{};
  std::string directory{};  // created if missing; not removed
  int members = 3;
  std::string cluster_settings{};      // more lines of the section [cluster]
  std::string more_settings{};         // further sections
  std::vector<LocalHost> hosts{};      // one for each member; empty: all use `loopback`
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
  // Writes the settings but starts no node. kIoError; kUnavailable: no free ports.
  [[nodiscard]] static Result<std::unique_ptr<LocalCluster>> Make(LocalClusterOptions options);
  ~LocalCluster();
  LocalCluster(const LocalCluster&) = delete;
  LocalCluster& operator=(const LocalCluster&) = delete;

  // The node runs this executable from its next start on, instead of options.executable.
  void SetExecutable(int member, std::string executable);
  // Starts a node that is not running, without waiting for it.
  [[nodiscard]] Status Start(int member);
  // Waits for the node's ready line. kUnavailable: the time is up; kIoError: the node ended; the
  // text contains its output.
  [[nodiscard]] Status AwaitReady(int member, std::int64_t timeout_ms = 60'000);
  // Starts all nodes that are not running, and waits until all are ready and agree on a leader.
  [[nodiscard]] Status StartAll(std::int64_t timeout_ms = 60'000);

  // Gives a node that is not running other ports, as if it moved to another machine, and writes
  // them to all settings. The other nodes use them after their next start.
  [[nodiscard]] Status Move(int member);

  void Kill(int member);
  void Pause(int member);
  void Resume(int member);
  void AskToEnd(int member) const;
  // AskToEnd, then waits and returns the exit code.
  [[nodiscard]] Result<int> Terminate(int member, std::int64_t timeout_ms = 60'000);

  // Waits until the node has ended by itself and returns its exit code.
  [[nodiscard]] Result<int> AwaitEnd(int member, std::int64_t timeout_ms = 60'000);

  [[nodiscard]] int size() const { return options_.members; }
  // Whether the node was started and has neither been killed nor ended.
  [[nodiscard]] bool IsRunning(int member) const;
  // Whether the node was started and has ended by itself.
  [[nodiscard]] bool HasEnded(int member) const {
    return At(member).node != nullptr && !IsRunning(member);
  }
  // Requires that the node is running.
  [[nodiscard]] pid_t pid(int member) const { return At(member).node->pid(); }
  // The node whose last report was that it accepts commands, unless that node is paused.
  [[nodiscard]] std::optional<int> Leader() const;
  // Waits for a leader other than `not_this`.
  [[nodiscard]] Result<int> AwaitLeader(std::int64_t timeout_ms = 60'000, int not_this = -1) const;
  // Waits until all running nodes follow the same leader in the same term.
  [[nodiscard]] Status AwaitAgreement(std::int64_t timeout_ms = 60'000) const;
  // Waits until a node prints a line that begins with this text. kIoError: a node has ended.
  [[nodiscard]] Result<std::string> AwaitLine(std::string_view beginning,
                                              std::int64_t timeout_ms = 60'000) const;
  // All printed lines except the first `from`.
  [[nodiscard]] std::vector<NodeLine> Lines(std::size_t from = 0) const;
  [[nodiscard]] std::size_t LineCount() const;
  // The last lines as one text, for error messages.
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
    std::string executable;  // empty: the executable of the options
    std::unique_ptr<LocalNode> node;
    // From the node's output; guarded by mutex_.
    bool is_ready = false;
    bool takes_commands = false;
    std::int64_t term = -1;
    int follows = -1;  // the leader that it last reported
    bool is_paused = false;
  };

  explicit LocalCluster(LocalClusterOptions options) : options_(std::move(options)) {}
  // The first of a range of ports for one member that are all free.
  [[nodiscard]] std::optional<int> FindPorts() const;
  [[nodiscard]] Status ChoosePorts();
  void TakeHosts();
  void SetAddresses(Member& member, const LocalHost& host, int first_port) const;
  [[nodiscard]] Status WriteSettings(int member) const;
  void TakeLine(int member, std::int64_t arrived_ns, std::string_view line);
  void Forget(int member);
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
