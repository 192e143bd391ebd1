// WireGuard tunnels between all members of a PrivateNetwork: the kernel's, or else wireguard-go.
//
// Addresses: host 10.0.0.N has 10.0.1.N in the tunnel. The creating thread has no tunnel.
// Lifetime: the network outlives the mesh. Keys and control sockets are in a private /var/run, so
// the creating thread moves to a new mount namespace and stays there.
// Threads: the network's thread.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/status.h"
#include "testing/launch/local_node.h"
#include "testing/launch/private_network.h"

namespace lockstep {

class WireGuardMesh {
 public:
  // Returns once all handshakes are complete. kNotFound: this machine lacks a program or a
  // privilege. kUnavailable: a command failed.
  [[nodiscard]] static Result<std::unique_ptr<WireGuardMesh>> Make(const PrivateNetwork& network);
  ~WireGuardMesh();
  WireGuardMesh(const WireGuardMesh&) = delete;
  WireGuardMesh& operator=(const WireGuardMesh&) = delete;

  // Rewrites a node's settings: each `host` becomes its tunnel address, and gets a peer port.
  [[nodiscard]] static Status UseIn(const std::string& settings_path);

  [[nodiscard]] bool is_in_kernel() const { return daemons_.empty(); }

 private:
  explicit WireGuardMesh(const PrivateNetwork& network) : network_(network) {}
  [[nodiscard]] Status AddInterface(int host);
  [[nodiscard]] Status AddPeers(int host);
  [[nodiscard]] Status AwaitHandshakes(int host);

  const PrivateNetwork& network_;
  std::vector<std::unique_ptr<LocalNode>> daemons_;
};

}  // namespace lockstep
