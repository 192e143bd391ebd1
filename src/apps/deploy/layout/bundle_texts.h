// The files for a node's tunnel, firewall and units, and for Prometheus.
// Threads: any.
#pragma once

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>

#include "apps/deploy/layout/layout.h"
#include "base/status.h"

namespace lockstep::setup {

// Both in base64, as `wg` prints them.
struct TunnelKeys {
  std::string private_key;
  std::string public_key;
};

inline constexpr std::size_t kTunnelKeyBytes = 32;
// Starts the line of a peer whose endpoint is a name. It makes that line a comment for wg.
inline constexpr char kNamedEndpointMark[] = "#Named ";

// Requires kTunnelKeyBytes bytes.
[[nodiscard]] TunnelKeys TunnelKeysOf(std::span<const std::byte> secret);
// kInvalidArgument: the text has no key.
[[nodiscard]] Result<TunnelKeys> TunnelKeysIn(std::string_view wireguard_text);
// For wg-quick. `keys` has all hosts by name; only the private key of `own` is written.
[[nodiscard]] std::string WireGuardText(const Layout& plan, const PlannedHost& own,
                                        const std::map<std::string, TunnelKeys>& keys);
// Returns the members' peer sections in `old_text` whose tunnel addresses `new_text` does not use.
[[nodiscard]] std::string FormerPeersIn(std::string_view old_text, std::string_view new_text);
[[nodiscard]] std::string PeerFinderScript();
[[nodiscard]] std::string PeerFinderUnit();
[[nodiscard]] std::string FirewallText(const Layout& plan);
// Reads the certificate file that `plan.edge_certificate` names.
[[nodiscard]] std::string PrometheusText(const Layout& plan);

// Drop-in files for systemd units.
[[nodiscard]] std::string NodeDropIn();
[[nodiscard]] std::string TunnelDropIn();
[[nodiscard]] std::string NftablesDropIn();

}  // namespace lockstep::setup
