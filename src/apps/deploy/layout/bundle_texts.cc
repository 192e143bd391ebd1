#include "apps/deploy/layout/bundle_texts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/x509v3.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "apps/deploy/layout/layout.h"
#include "auth/crypto/base64.h"
#include "base/strings.h"
#include "net/address.h"
#include "net/tls/pem_file.h"

namespace lockstep::setup {
namespace {

constexpr int kWireGuardPort = 9099;
constexpr int kNodeExporterPort = 9100;
// Holds a datagram of 1,408 bytes with its IPv4 and UDP headers, which WireGuard's default of 1,420
// does not. Over IPv4, WireGuard adds 60 bytes, so the packet just fits an Ethernet frame.
constexpr int kTunnelMtu = 1'440;
// The smallest MTU with which a new cluster chooses datagrams of 8,192 bytes.
constexpr int kJumboTunnelMtu = 8'240;

std::string TargetGroup(const std::vector<std::string>& targets, const std::string& cluster = {}) {
  return targets.empty()
             ? ""
             : fmt::format(
                   "      - targets: [\"{}\"]\n{}", fmt::join(targets, "\", \""),
                   cluster.empty() ? "" : "        labels: {cluster: \"" + cluster + "\"}\n");
}

std::string ScrapeJob(std::string_view job, const std::string& groups,
                      std::string_view tls = "ca_file: ca.pem") {
  return groups.empty()
             ? ""
             : fmt::format("  - job_name: {}\n{}    static_configs:\n{}", job,
                           tls.empty()
                               ? ""
                               : fmt::format("    scheme: https\n    tls_config: {{{}}}\n", tls),
                           groups);
}

// The edges' own certificate rarely names their hosts. Returns a name that it is valid for, or an
// empty one, with which Prometheus expects the host.
std::string CertifiedEdgeName(const Layout& plan) {
  const auto chain = ReadCertificates(plan.edge_certificate.path);
  if (!plan.address.empty() || !chain) {
    return plan.address;
  }
  const std::unique_ptr<GENERAL_NAMES, void (*)(GENERAL_NAMES*)> names(
      static_cast<GENERAL_NAMES*>(
          X509_get_ext_d2i(chain->front().get(), NID_subject_alt_name, nullptr, nullptr)),
      GENERAL_NAMES_free);
  for (int i = 0; i < sk_GENERAL_NAME_num(names.get()); ++i) {
    if (const GENERAL_NAME* const name = sk_GENERAL_NAME_value(names.get(), i);
        name->type == GEN_DNS) {
      std::string text(reinterpret_cast<const char*>(ASN1_STRING_get0_data(name->d.dNSName)),
                       static_cast<std::size_t>(ASN1_STRING_length(name->d.dNSName)));
      std::ranges::replace(text, '*', 'a');
      return ParseRemoteHost(text).value_or("");
    }
  }
  return {};
}

}  // namespace

TunnelKeys TunnelKeysOf(std::span<const std::byte> secret) {
  std::array<unsigned char, crypto_scalarmult_BYTES> shown{};
  crypto_scalarmult_base(shown.data(), reinterpret_cast<const unsigned char*>(secret.data()));
  return {.private_key = Base64Encode(secret, Base64Form::kStandard),
          .public_key = Base64Encode(std::as_bytes(std::span(shown)), Base64Form::kStandard)};
}

Result<TunnelKeys> TunnelKeysIn(std::string_view wireguard_text) {
  for (const std::string_view line : SplitAt(wireguard_text, '\n')) {
    const auto secret =
        line.starts_with("PrivateKey")
            ? Base64Decode(Trimmed(line.substr(line.find('=') + 1)), Base64Form::kStandard)
            : std::nullopt;
    if (secret && secret->size() == kTunnelKeyBytes) {
      return TunnelKeysOf(*secret);
    }
  }
  return Error(StatusCode::kInvalidArgument, "wireguard.conf has no valid PrivateKey");
}

std::string WireGuardText(const Layout& plan, const PlannedHost& own,
                          const std::map<std::string, TunnelKeys>& keys) {
  std::string text =
      fmt::format("[Interface]\nPrivateKey = {}\nAddress = {}/28\nListenPort = {}\nMTU = {}\n",
                  keys.at(own.name).private_key, own.tunnel_address, kWireGuardPort,
                  // The standby's MTU limits TCP segments between the sites in both directions.
                  plan.has_jumbo_frames && !own.IsStandby() ? kJumboTunnelMtu : kTunnelMtu);
  text += fmt::format(
      R"(# Without this route, a socket that connects while the tunnel is down keeps a wrong source address.
PreUp = ip route replace unreachable {} metric 4096
)",
      plan.tunnel.Text());
  for (const PlannedHost& peer : plan.NodesOf(own.cluster)) {
    if (peer.member == own.member) {
      continue;
    }
    const bool is_same_site = !own.IsStandby() && !peer.IsStandby();
    // wg refuses the whole file if one name is unknown, so PeerFinderScript sets such an endpoint.
    const std::string& endpoint = is_same_site ? peer.site_address : peer.name;
    text += fmt::format(R"(
# {}
[Peer]
PublicKey = {}
{}Endpoint = {}:{}
AllowedIPs = {}/32
PersistentKeepalive = 25
)",
                        peer.Role(), keys.at(peer.name).public_key,
                        IsIpAddress(endpoint) ? "" : kNamedEndpointMark, InBrackets(endpoint),
                        kWireGuardPort, peer.tunnel_address);
  }
  return text;
}

std::string FormerPeersIn(std::string_view old_text, std::string_view new_text) {
  std::string peers;
  for (std::size_t at = old_text.find("\n# member "); at != std::string_view::npos;
       at = old_text.find("\n# member ", at + 1)) {
    const std::size_t end = old_text.find("\n\n", at);
    const std::string_view peer =
        old_text.substr(at, end == std::string_view::npos ? end : end + 1 - at);
    const std::string_view address = peer.substr(std::min(peer.find("AllowedIPs"), peer.size()));
    if (!new_text.contains(address.substr(0, address.find('\n')))) {
      peers += peer;
    }
  }
  return peers;
}

std::string PeerFinderScript() {
  return R"(#!/bin/sh
# Gives each silent peer of the tunnel the current address of its name. A name may be unknown at any time.
export WG_ENDPOINT_RESOLUTION_RETRIES=0
while :; do
  awk '$1 == "PublicKey" { key = $3 } $1 == "#Named" { print key, $4 }' "$1" | {
    while read -r key endpoint; do
      heard=$(wg show lockstep latest-handshakes | awk -v key="$key" '$1 == key { print $2 }')
      # A live peer shakes hands every two minutes.
      [ -z "$heard" ] || [ $(($(date +%s) - heard)) -lt 135 ] || wg set lockstep peer "$key" endpoint "$endpoint" 2>/dev/null &
    done
    wait
  }
  sleep 2
done
)";
}

std::string PeerFinderUnit() {
  return R"([Unit]
Description=Lockstep: find the tunnel's peers by name
After=wg-quick@lockstep.service
StartLimitIntervalSec=0

[Service]
ExecStart=/bin/sh /etc/lockstep/find-peers.sh /etc/wireguard/lockstep.conf
Restart=always
RestartSec=1
CapabilityBoundingSet=CAP_NET_ADMIN
NoNewPrivileges=yes
ProtectSystem=full

[Install]
WantedBy=multi-user.target
)";
}

std::string FirewallText(const Layout& plan) {
  return "define tunnel = " + plan.tunnel.Text() + R"(

# Keeps the members' traffic inside the tunnel. All other traffic passes, such as ssh or a VPN.
# Loading this file again replaces its rules, and changes no other table.
table inet lockstep
flush table inet lockstep

table inet lockstep {
    # Aeron may bind a random port on all interfaces, so the output chain lists the node's ports.
    set node_ports {
        type inet_service; size 65536; flags dynamic, timeout; timeout 1h;
    }
    chain input {
        type filter hook input priority filter; policy accept;
        iifname { "lo", "lockstep" } accept
        # Linux would accept packets for the tunnel's address on any interface.
        ip daddr $tunnel counter drop
        ip saddr $tunnel counter drop
        udp dport @node_ports counter drop
    }
    chain output {
        type filter hook output priority filter; policy accept;
        # While the tunnel is down, the default route would carry these packets unencrypted.
        ip daddr $tunnel oifname != { "lo", "lockstep" } counter drop
        ip daddr $tunnel meta skuid "lockstep" update @node_ports { udp sport }
    }
}
)";
}

std::string PrometheusText(const Layout& plan) {
  std::string members;
  std::string standbys;
  std::vector<std::string> backups;
  for (const PlannedCluster& cluster : plan.clusters) {
    std::vector<std::string> voting;
    std::vector<std::string> following;
    for (const PlannedHost& host : plan.NodesOf(cluster.name)) {
      (host.IsStandby() ? following : voting).push_back(host.Url("", kRestPort));
    }
    members += TargetGroup(voting, cluster.name);
    standbys += TargetGroup(following, cluster.name);
    if (cluster.backup) {
      backups.push_back(plan.FindHost(cluster.backup->host)->Url("", kBackupPort));
    }
  }
  std::vector<std::string> services;
  std::vector<std::string> public_edges;
  std::vector<std::string> machines;
  for (const PlannedHost& host : plan.hosts) {
    for (const auto& [runs, port] : {std::pair(host.runs_auth, kAuthPort),
                                     {host.runs_coordinator, kCoordinatorPort},
                                     {host.runs_edge, kEdgePort}}) {
      if (runs) {
        const bool is_public = port == kEdgePort && !plan.edge_certificate.path.empty();
        (is_public ? public_edges : services).push_back(host.Url("", port));
      }
    }
    machines.push_back(host.Url("", kNodeExporterPort));
  }
  return R"(# Copy this file to /etc/prometheus, with ca.pem and /usr/share/doc/lockstep/deploy/alerts.yml.
# The nodes and the Auth service serve metrics only to their internal addresses (docs/operate/network.md).
global:
  scrape_interval: 5s
  evaluation_interval: 5s
rule_files:
  - alerts.yml
alerting:
  alertmanagers:
    - static_configs:
        - targets: ["127.0.0.1:9093"]
scrape_configs:
)" + ScrapeJob("lockstep", members) +
         ScrapeJob("lockstep-standby", standbys) +
         ScrapeJob("lockstep-services",
                   TargetGroup(services) + TargetGroup(backups) +
                       (backups.empty() ? "" : "        labels: {__scheme__: http}\n")) +
         ScrapeJob("lockstep-edges", TargetGroup(public_edges),
                   fmt::format("server_name: \"{}\"", CertifiedEdgeName(plan))) +
         ScrapeJob("machines", TargetGroup(machines), "");
}

std::string NodeDropIn() {
  return R"([Unit]
Wants=wg-quick@lockstep.service
After=wg-quick@lockstep.service

[Service]
# Without the tunnel, the start fails and is retried.
ExecStartPre=/usr/bin/test -e /sys/class/net/lockstep
)";
}

std::string TunnelDropIn() {
  return R"([Unit]
After=nftables.service
StartLimitIntervalSec=0

[Service]
ExecStartPre=/usr/sbin/nft -f /etc/lockstep/firewall.nft
# If the kernel has no WireGuard, wg-quick starts wireguard-go. These settings restart that process
# whenever it ends, and keep other work from delaying the members' heartbeats. With the kernel's
# WireGuard, sleep stands in for the process.
Type=forking
RemainAfterExit=no
ExecStart=
ExecStart=/bin/sh -ec 'trap "" HUP USR1 USR2 ALRM; wg-quick up %i; [ -S /run/wireguard/%i.sock ] || { sleep infinity & }'
# After a crash, systemd skips ExecStop.
ExecStopPost=-/bin/ip link delete %i
Restart=always
RestartSec=1
Nice=-10
)";
}

std::string NftablesDropIn() {
  return R"([Service]
# This unit removes all rules whenever it starts, reloads or stops, so restore Lockstep's.
ExecStartPost=-/usr/sbin/nft -f /etc/lockstep/firewall.nft
ExecReload=-/usr/sbin/nft -f /etc/lockstep/firewall.nft
ExecStopPost=-/usr/sbin/nft -f /etc/lockstep/firewall.nft
)";
}

}  // namespace lockstep::setup
