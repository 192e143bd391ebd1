#include "node/doctor/link_checks.h"

#include <string>

#include "node/config/network_path.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

// In both checks, `lacking` names the nodes without the protection; empty: all have it.
MachineCheck WireGuardCheck(const std::string& lacking) {
  return {
      .outcome = lacking.empty() ? CheckOutcome::kGood : CheckOutcome::kAdvice,
      .subject = "wireguard",
      .text =
          lacking.empty()
              ? "the routes between the members lead through WireGuard"
              : lacking +
                    ": not all routes to the other members lead through WireGuard, so a host on "
                    "their network can read and forge the log (docs/operate/network.md#wireguard)"};
}

MachineCheck PeerPortCheck(const std::string& lacking) {
  return {.outcome = lacking.empty() ? CheckOutcome::kGood : CheckOutcome::kAdvice,
          .subject = "peer ports",
          .text = lacking.empty() ? "the members' HTTP requests take the same routes as the log"
                                  : lacking +
                                        ": HTTP requests to other members go to their `rest` "
                                        "addresses. Set `peer_port` for every member, so that only "
                                        "members can respond (docs/operate/network.md#wireguard)"};
}

}  // namespace

std::vector<MachineCheck> CheckMemberLinks(const ExchangeConfig& config) {
  const MemberLinks links = InspectMemberLinks(config);
  if (links.are_local) {
    return {};
  }
  std::vector<MachineCheck> checks = {WireGuardCheck(links.use_wireguard ? "" : "this node"),
                                      PeerPortCheck(links.use_peer_ports ? "" : "this node")};
  if (links.use_wireguard && HasNarrowPath(config)) {
    checks.push_back({.outcome = CheckOutcome::kAdvice,
                      .subject = "tunnel MTU",
                      .text = "the tunnel splits each full datagram in two: use IPv4 inside it, "
                              "and set its MTU to 1440 if the network allows"});
  }
  return checks;
}

std::vector<MachineCheck> CheckMemberLinks(const std::vector<SurveyedNode>& nodes) {
  bool are_local = true;
  std::string without_wireguard;
  std::string without_peer_ports;
  for (const SurveyedNode& seen : nodes) {
    if (!seen.status) {
      continue;
    }
    // An earlier version has no peer port, and does not report its routes.
    const MemberLinks links = seen.status->links.value_or(MemberLinks{.are_local = true});
    const auto add_to = [&seen](std::string& list) {
      list += (list.empty() ? "member " : ", member ") + std::to_string(seen.addresses.id);
    };
    are_local = are_local && links.are_local;
    if (seen.status->links && !links.use_wireguard) {
      add_to(without_wireguard);
    }
    if (!links.use_peer_ports) {
      add_to(without_peer_ports);
    }
  }
  if (are_local) {
    return {};
  }
  return {WireGuardCheck(without_wireguard), PeerPortCheck(without_peer_ports)};
}

}  // namespace lockstep
