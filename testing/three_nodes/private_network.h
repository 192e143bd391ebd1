// A host for each node of a cluster, and one for an outsider. The hosts are network namespaces,
// joined by a bridge in another namespace, which the creating thread enters. The namespaces have no
// names, so they disappear with the last process in them, however the test ends.
//
// Addresses: as in deploy/node.toml, 10.0.0.1 and so on; the outsider has 10.0.0.99 and the test
// 10.0.0.254. The MTU is 1,500, as in an ordinary network.
// Threads: the one that created it. Threads that it starts are in its namespace.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "testing/launch/local_cluster.h"

namespace lockstep::testing_system {

class PrivateNetwork {
 public:
  // kUnavailable: this machine does not allow it; the message says which step failed.
  [[nodiscard]] static Result<std::unique_ptr<PrivateNetwork>> Make(int members);
  // Returns the thread to its former namespace.
  ~PrivateNetwork();
  PrivateNetwork(const PrivateNetwork&) = delete;
  PrivateNetwork& operator=(const PrivateNetwork&) = delete;

  [[nodiscard]] std::vector<LocalHost> members() const;
  [[nodiscard]] int outsider() const { return static_cast<int>(hosts_.size()) - 1; }

  // Drops all packets between this member and the others, in both directions and without an error.
  // The test still reaches all of them. The packets to the member are blocked last, so a leader has
  // just stopped receiving answers when this returns.
  [[nodiscard]] Status CutOff(int member);
  // Drops what the other members send to this member's ports, but not the answers to its own
  // datagrams, nor TCP. This is a firewall that lets the member send but not listen.
  [[nodiscard]] Status Deafen(int member);
  // Drops the entries that a leader sends to this member's live log. The member can still join that
  // log, receives its heartbeats, and can catch up.
  [[nodiscard]] Status DropLogEntries(int member);
  // Drops the packets to this member that match this expression of nftables.
  [[nodiscard]] Status Drop(int member, const std::string& match);
  // Removes the effect of CutOff, but not of the other faults.
  [[nodiscard]] Status EndCuts();
  // Removes all faults.
  [[nodiscard]] Status Heal();

  // Runs a shell command on this host. kUnavailable: it failed; the message contains its output.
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

}  // namespace lockstep::testing_system
