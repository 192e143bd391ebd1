#include "apps/setup/bundle_texts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "apps/setup/cluster_plan.h"
#include "net/address.h"

namespace lockstep::setup {
namespace {

constexpr int kBinaryPort = 9001;
constexpr int kWireGuardPort = 9099;
constexpr int kFirstMemberPort = 9100;
constexpr int kMemberHttpPort = 9110;
constexpr int kNodeExporterPort = 9100;
// Holds a datagram of 1,408 bytes with its IPv4 and UDP headers, which WireGuard's default of 1,420
// does not. Over IPv4, WireGuard adds 60 bytes, so the packet just fits an Ethernet frame.
constexpr int kTunnelMtu = 1'440;
// The smallest MTU with which a new cluster chooses datagrams of 8,192 bytes.
constexpr int kJumboTunnelMtu = 8'240;

std::string ScrapeJob(std::string_view job, const std::vector<std::string>& targets,
                      const std::string& cluster, bool has_tls) {
  if (targets.empty()) {
    return {};
  }
  return fmt::format(
      "  - job_name: {}\n{}    static_configs:\n      - targets: [\"{}\"]\n{}", job,
      has_tls ? "    scheme: https\n    tls_config: {ca_file: ca.pem}\n" : "",
      fmt::join(targets, "\", \""),
      cluster.empty() ? "" : fmt::format("        labels: {{cluster: \"{}\"}}\n", cluster));
}

std::string InternalAddressesOf(const ClusterPlan& plan) {
  std::string list = "127.0.0.1,::1";
  for (const std::string& address : SplitAddresses(plan.options.internal_addresses)) {
    list += "," + address;
  }
  return list;
}

// The host's own service comes first, so that the loss of another host does not affect its keys.
std::string AuthServicesOf(const ClusterPlan& plan, const PlannedHost& own) {
  std::string list = own.Url("https", kAuthPort);
  for (const PlannedHost& host : plan.hosts) {
    if (host.member != own.member) {
      list += "," + host.Url("https", kAuthPort);
    }
  }
  return list;
}

}  // namespace

std::string NodeSettingsText(const ClusterPlan& plan, const PlannedHost& own) {
  std::string text = fmt::format(
      R"(# Settings of {} of cluster {}. /usr/share/doc/lockstep/deploy/node.toml lists all settings.

[exchange]
listen = ":{}"
sbe = ":{}"
data = "/var/lib/lockstep"
keys = "/var/lib/lockstep/keys"
reject_unfilled_fok = true

[operators]
internal_addresses = "{}"
require_signed_routes = true
finance_collects_alone = false

[customers]
orders_per_10_seconds = 5000
orders_per_day = 5000000
messages_per_second = 1000
overhead_per_second = 500
sessions = 64
unread_mib = 96
disk_reserve_mib = 1024
share_market_streams = true

[timelines]
close_markets = true
detect_copies = true
guard_starts = true

[tls]
certificate = "/etc/lockstep/chain.pem"
key = "/etc/lockstep/key.pem"
ca = "/etc/lockstep/ca.pem"

[auth]
service = "{}"
secret = "/etc/lockstep/feed.secret"

[cluster]
member = {}
file_sync = 1
)",
      own.Role(), plan.options.name, kRestPort, kBinaryPort, InternalAddressesOf(plan),
      AuthServicesOf(plan, own), own.IsStandby() ? "\"standby\"" : std::to_string(own.member));
  if (!plan.options.offsite_store.empty()) {
    text += fmt::format("offsite_store = \"{}\"\n", plan.options.offsite_store);
  }
  for (const PlannedHost& host : plan.hosts) {
    text += fmt::format(
        R"(
{}
host = "{}"
port = {}
peer_port = {}
rest = "{}"
sbe = "{}"
)",
        host.IsStandby() ? "[standby]" : fmt::format("[[cluster.members]]\nid = {}", host.member),
        host.tunnel_address, kFirstMemberPort, kMemberHttpPort, host.Url("https", kRestPort),
        host.Url("tls", kBinaryPort));
  }
  return text;
}

std::string WireGuardText(const ClusterPlan& plan, const PlannedHost& own,
                          const std::map<int, TunnelKeys>& keys) {
  std::string text =
      fmt::format("[Interface]\nPrivateKey = {}\nAddress = {}/28\nListenPort = {}\nMTU = {}\n",
                  keys.at(own.member).private_key, own.tunnel_address, kWireGuardPort,
                  // The standby's MTU limits TCP segments between the sites in both directions.
                  plan.options.has_jumbo_frames && !own.IsStandby() ? kJumboTunnelMtu : kTunnelMtu);
  text += fmt::format(
      R"(# Without this route, a socket that connects while the tunnel is down keeps a wrong source address.
PreUp = ip route replace unreachable {} metric 4096
)",
      plan.tunnel.Text());
  for (const PlannedHost& peer : plan.hosts) {
    if (peer.member == own.member) {
      continue;
    }
    const bool is_same_site = !own.IsStandby() && !peer.IsStandby();
    text += fmt::format(R"(
# {}
[Peer]
PublicKey = {}
Endpoint = {}:{}
AllowedIPs = {}/32
PersistentKeepalive = 25
)",
                        peer.Role(), keys.at(peer.member).public_key,
                        InBrackets(is_same_site ? peer.site_address : peer.name), kWireGuardPort,
                        peer.tunnel_address);
  }
  return text;
}

std::string FirewallText(const ClusterPlan& plan) {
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

std::string PrometheusText(const ClusterPlan& plan) {
  std::vector<std::string> members;
  std::vector<std::string> standbys;
  std::vector<std::string> services;
  std::vector<std::string> machines;
  for (const PlannedHost& host : plan.hosts) {
    (host.IsStandby() ? standbys : members).push_back(host.Url("", kRestPort));
    services.push_back(host.Url("", kAuthPort));
    machines.push_back(host.Url("", kNodeExporterPort));
  }
  return R"(# Copy this file to /etc/prometheus, with ca.pem and /usr/share/doc/lockstep/deploy/alerts.yml.
# The nodes and the Auth service serve metrics only to their internal addresses (docs/network.md).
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
)" + ScrapeJob("lockstep", members, plan.options.name, true) +
         ScrapeJob("lockstep-standby", standbys, plan.options.name, true) +
         ScrapeJob("lockstep-services", services, "", true) +
         ScrapeJob("machines", machines, "", false);
}

std::string AuthHomeText(const ClusterPlan& plan) {
  std::vector<std::string> nodes;
  nodes.reserve(plan.hosts.size());
  for (const PlannedHost& host : plan.hosts) {
    nodes.push_back(fmt::format("{}:{}", host.tunnel_address, kMemberHttpPort));
  }
  return fmt::format(
      "LOCKSTEP_AUTH_HOME={}\nLOCKSTEP_AUTH_HOME_SECRET=/etc/lockstep/auth-feed.secret\n",
      fmt::join(nodes, ","));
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
# after a crash, and keep other work from delaying the members' heartbeats.
Type=forking
Restart=on-failure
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

std::string AuthDropIn(const ClusterPlan& plan) {
  return fmt::format(R"([Service]
LoadCredential=
EnvironmentFile=/etc/lockstep/auth-home.env
ExecStart=
ExecStart=/usr/bin/lockstep auth --data /var/lib/lockstep-auth serve --listen :{}{} \
  --feed-secret /etc/lockstep/auth-feed.secret --require-signed-routes --internal-addresses {} \
  --changes-per-hour 1000 --disk-reserve-mib 1024 \
  --tls-cert /etc/lockstep/chain.pem --tls-key /etc/lockstep/auth-key.pem
)",
                     kAuthPort, plan.options.is_closed ? " --closed" : "",
                     InternalAddressesOf(plan));
}

}  // namespace lockstep::setup
