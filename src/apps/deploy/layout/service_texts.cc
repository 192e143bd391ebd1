#include "apps/deploy/layout/service_texts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>
#include <vector>

namespace lockstep::setup {
namespace {

std::string ProxiesOption(const Layout& layout) {
  const std::string proxies = TrustedProxiesOf(layout);
  return proxies.empty() ? "" : " --trusted-proxies " + proxies;
}

std::string IfStrict(const Layout& layout, const std::string& options) {
  return layout.is_strict ? options + " --internal-addresses " + InternalAddressesOf(layout) : "";
}

std::string PortOptionsOf(const Layout& layout) {
  return (layout.allows_tls12 ? " --allow-tls12" : "") +
         (layout.idle_timeout_s == 0
              ? ""
              : fmt::format(" --idle-timeout-seconds {}", layout.idle_timeout_s));
}

}  // namespace

std::string InternalAddressesOf(const Layout& layout) {
  std::string list = "127.0.0.1,::1";
  for (const std::string& address : layout.internal_addresses) {
    list += "," + address;
  }
  return list;
}

std::string TrustedProxiesOf(const Layout& layout) {
  std::set<std::string> proxies(layout.trusted_proxies.begin(), layout.trusted_proxies.end());
  for (const PlannedHost& host : layout.hosts) {
    for (const std::string& address : {host.name, host.site_address}) {
      if ((host.runs_edge || host.runs_coordinator) && IsIpAddress(address)) {
        proxies.insert(address);
      }
    }
  }
  return fmt::format("{}", fmt::join(proxies, ","));
}

std::string ServicesOf(const Layout& layout, const PlannedHost& own, bool PlannedHost::* service,
                       int port) {
  std::vector<std::string> urls;
  for (const PlannedHost& host : layout.HostsWith(service)) {
    urls.insert(host.name == own.name ? urls.begin() : urls.end(), host.Url("https", port));
  }
  return fmt::format("{}", fmt::join(urls, ","));
}

std::string HomeNodesOf(const Layout& layout, const PlannedHost& own) {
  std::vector<std::string> nodes;
  for (const PlannedHost& host : layout.NodesOf(layout.home())) {
    nodes.push_back(own.cluster == layout.home()
                        ? fmt::format("{}:{}", host.tunnel_address, kMemberHttpPort)
                        : host.Url("https", kRestPort));
  }
  return fmt::format("{}", fmt::join(nodes, ","));
}

std::string AuthDropIn(const Layout& layout, const PlannedHost& own) {
  return fmt::format(
      R"([Service]
LoadCredential=
EnvironmentFile=/etc/lockstep/auth-home.env
ExecStart=
ExecStart=/usr/bin/lockstep {}auth --data /var/lib/lockstep-auth serve --listen :{}{}{} \
  --feed-secret /etc/lockstep/auth-feed.secret{}{} \
  --tls-cert /etc/lockstep/chain.pem --tls-key /etc/lockstep/auth-key.pem
)",
      own.cluster == layout.home() ? "" : "--ca /etc/lockstep/ca.pem ", kAuthPort,
      layout.is_closed ? " --closed" : "", layout.SeparatesDuties() ? " --separate-duties" : "",
      IfStrict(layout, " --require-signed-routes --changes-per-hour 1000 --disk-reserve-mib 1024"),
      ProxiesOption(layout) + PortOptionsOf(layout));
}

std::string CoordinatorDropIn(const Layout& layout, const PlannedHost& own) {
  return fmt::format(R"([Service]
EnvironmentFile=/etc/lockstep/coordinator-key.env
ExecStart=
ExecStart=/usr/bin/lockstep --ca /etc/lockstep/ca.pem coordinator --data /var/lib/lockstep-coordinator --listen :{} \
  --home {} --auth {} \
  --feed-secret /etc/lockstep/coordinator-feed.secret{} \
  --tls-cert /etc/lockstep/chain.pem --tls-key /etc/lockstep/coordinator-key.pem
)",
                     kCoordinatorPort, HomeNodesOf(layout, own),
                     ServicesOf(layout, own, &PlannedHost::runs_auth, kAuthPort),
                     IfStrict(layout, " --require-signed-routes") + PortOptionsOf(layout));
}

std::string EdgeDropIn(const Layout& layout, const PlannedHost& own) {
  return fmt::format(
      R"([Service]
EnvironmentFile=
ExecStart=
ExecStart=/usr/bin/lockstep --ca /etc/lockstep/ca.pem edge --listen :{} --map /var/lib/lockstep-edge/map \
  --coordinator {} \
  --auth {} \
  --tls-cert /etc/lockstep/edge-chain.pem --tls-key /etc/lockstep/edge-key.pem{}{}
)",
      kEdgePort, ServicesOf(layout, own, &PlannedHost::runs_coordinator, kCoordinatorPort),
      ServicesOf(layout, own, &PlannedHost::runs_auth, kAuthPort),
      IfStrict(layout, " --share-market-streams") + PortOptionsOf(layout) +
          (layout.whole_responses.value_or(layout.is_strict) ? " --whole-responses" : ""),
      layout.trusted_proxies.empty()
          ? ""
          : fmt::format(" --trusted-proxies {}", fmt::join(layout.trusted_proxies, ",")));
}

std::string BackupDropIn(const Layout& layout, const PlannedBackup& backup) {
  const bool is_in_s3 = backup.store.starts_with("s3://");
  return fmt::format(R"([Unit]
Wants=wg-quick@lockstep.service
After=wg-quick@lockstep.service lockstep-node.service
{}
[Service]
EnvironmentFile=
Environment=LOCKSTEP_STORE={} LOCKSTEP_BACKUP_LISTEN=:{} "LOCKSTEP_BACKUP_OPTIONS={}{}"
{}
)",
                     is_in_s3 ? "" : "RequiresMountsFor=" + backup.store + "\n", backup.store,
                     kBackupPort, backup.keep.empty() ? "" : "--keep " + backup.keep,
                     IfStrict(layout, ""),
                     is_in_s3 ? "Environment=LOCKSTEP_S3_SETTINGS=/etc/lockstep/s3.env"
                              : "ReadWritePaths=" + backup.store);
}

}  // namespace lockstep::setup
