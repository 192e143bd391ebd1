// One host per cluster node, and one for an outsider. The hosts are network namespaces, joined by a
// bridge in another namespace, which the creating thread enters. The namespaces are unnamed, so
// they disappear with their last process, however the test ends.
//
// Addresses: as in deploy/node.toml, 10.0.0.1 and so on; the outsider has 10.0.0.99 and the test
// 10.0.0.254. The MTU is 1,500, and each packet travels alone, as in an ordinary network.
// Threads: only the creating thread. Threads that it starts inherit its namespace.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "testing/launch/local_cluster.h"

namespace lockstep {

class PrivateNetwork {
 public:
  // kUnavailable: this machine does not allow the namespaces; the message names the failed step.
  [[nodiscard]] static Result<std::unique_ptr<PrivateNetwork>> Make(int members);
  // Returns the thread to its original namespace.
  ~PrivateNetwork();
  PrivateNetwork(const PrivateNetwork&) = delete;
  PrivateNetwork& operator=(const PrivateNetwork&) = delete;

  [[nodiscard]] std::vector<LocalHost> members() const;
  [[nodiscard]] int outsider() const { return static_cast<int>(hosts_.size()) - 1; }

  // Silently drops all packets between this member and the others, in both directions. The test
  // still reaches all members. Packets to the member are blocked last, so a leader has only just
  // stopped receiving responses when this returns.
  [[nodiscard]] Status CutOff(int member);
  // Drops what the other members send to this member's ports, but not TCP or the responses to its
  // own datagrams. This simulates a firewall that blocks only inbound traffic.
  [[nodiscard]] Status BlockInbound(int member);
  // Drops the entries that a leader sends to this member's live log. The member can still join that
  // log, receives its heartbeats, and can catch up.
  [[nodiscard]] Status DropLogEntries(int member);
  // Drops the packets to this member that match this nftables expression.
  [[nodiscard]] Status Drop(int member, const std::string& match);
  // Undoes CutOff, but leaves the other faults in place.
  [[nodiscard]] Status EndCuts();
  // Removes all faults.
  [[nodiscard]] Status Heal();

  // Runs a shell command on this host. Returns kUnavailable with the output if it fails.
  [[nodiscard]] Status RunOn(int host, const std::string& command) const;

 private:
  struct Host {
    std::string address;
    FileDescriptor network;
  };

  PrivateNetwork() = default;
  [[nodiscard]] Status MakeNamespaces(int members);
  [[nodiscard]] Status Join();
  [[nodiscard]] std::string OthersThan(int member) const;
  [[nodiscard]] Status Drop(int host, const std::string& table, const std::string& what) const;
  [[nodiscard]] Status RemoveEverywhere(const std::string& table) const;

  FileDescriptor before_;
  FileDescriptor own_;
  std::vector<Host> hosts_;  // the members, then the outsider
};

}  // namespace lockstep
