#include "testing/launch/wireguard_mesh.h"

#include <fmt/format.h>
#include <sched.h>
#include <sys/mount.h>

#include <cstddef>
#include <cstdint>
#include <expected>
#include <fstream>
#include <string_view>
#include <utility>

namespace lockstep {
namespace {

// A shell command that repeats `condition` until it succeeds, for up to a minute.
std::string ShellUntil(const std::string& condition) {
  return "timeout 60 sh -c 'until " + condition + "; do sleep 0.05; done 2>/dev/null'";
}

}  // namespace

Result<std::unique_ptr<WireGuardMesh>> WireGuardMesh::Make(const PrivateNetwork& network) {
  if (!network.RunOn(0, "command -v wg").ok()) {
    return Error(StatusCode::kNotFound, "wg (Debian's wireguard-tools) is not in the PATH");
  }
  if (unshare(CLONE_NEWNS) != 0 ||
      mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
      mount("tmpfs", "/var/run", "tmpfs", 0, nullptr) != 0) {
    return Error(StatusCode::kNotFound, "cannot create a mount namespace");
  }
  std::unique_ptr<WireGuardMesh> mesh(new WireGuardMesh(network));
  for (const auto step :
       {&WireGuardMesh::AddInterface, &WireGuardMesh::AddPeers, &WireGuardMesh::AwaitHandshakes}) {
    for (int host = 0; host < network.outsider(); ++host) {
      LOCKSTEP_RETURN_IF_ERROR((*mesh.*step)(host));
    }
  }
  return mesh;
}

WireGuardMesh::~WireGuardMesh() {
  daemons_.clear();
  umount2("/var/run", MNT_DETACH);
}

// The hosts share the folder of control sockets, so each interface has its own name.
Status WireGuardMesh::AddInterface(int host) {
  const std::string name = fmt::format("wg{}", host);
  if (!network_.RunOn(host, "ip link add " + name + " type wireguard").ok()) {
    if (!network_.RunOn(host, "command -v wireguard-go && test -w /dev/net/tun").ok()) {
      return {StatusCode::kNotFound,
              "the kernel has no WireGuard, and wireguard-go or /dev/net/tun is missing"};
    }
    // The same priority as in a bundle, because the heartbeats pass through this process.
    auto daemon = LocalNode::Start(
        "nice", {"-n", "-10", "wireguard-go", "--foreground", name},
        [](std::int64_t, std::string_view) {},
        network_.members()[static_cast<std::size_t>(host)].network);
    if (!daemon) {
      return daemon.error();
    }
    daemons_.push_back(std::move(*daemon));
    LOCKSTEP_RETURN_IF_ERROR(network_.RunOn(
        host, ShellUntil("test -S /var/run/wireguard/" + name + ".sock && wg show " + name)));
  }
  return network_.RunOn(
      host, fmt::format("set -e; umask 077; wg genkey >/var/run/{0}.key; "
                        "wg set {0} listen-port 9099 private-key /var/run/{0}.key; "
                        "ip address add 10.0.1.{1}/24 dev {0}; ip link set {0} mtu 1440 up",
                        name, host + 1));
}

Status WireGuardMesh::AddPeers(int host) {
  std::string command = fmt::format("wg set wg{}", host);
  for (int peer = 0; peer < network_.outsider(); ++peer) {
    // A keepalive starts the handshake. Only one side sends it, because crossing handshakes take 5 s.
    if (peer != host) {
      command += fmt::format(
          " peer $(wg pubkey </var/run/wg{0}.key) endpoint 10.0.0.{1}:9099 "
          "allowed-ips 10.0.1.{1}/32 persistent-keepalive {2}",
          peer, peer + 1, peer < host ? "25" : "off");
    }
  }
  return network_.RunOn(host, command);
}

Status WireGuardMesh::AwaitHandshakes(int host) {
  return network_.RunOn(
      host,
      ShellUntil(fmt::format("! wg show wg{} latest-handshakes | cut -f2 | grep -qx 0", host)));
}

Status WireGuardMesh::UseIn(const std::string& settings_path) {
  constexpr std::string_view kHost = "host = \"10.0.0.";
  std::string text;
  std::ifstream before(settings_path);
  for (std::string line; std::getline(before, line);) {
    if (line.starts_with(kHost)) {
      text += "host = \"10.0.1." + line.substr(kHost.size()) + "\npeer_port = 9110\n";
    } else if (!line.starts_with("peer_port")) {
      text += line + "\n";
    }
  }
  std::ofstream after(settings_path);
  after << text;
  return !text.empty() && after.flush().good()
             ? Status::Ok()
             : Status(StatusCode::kIoError, settings_path + ": not rewritten");
}

}  // namespace lockstep
