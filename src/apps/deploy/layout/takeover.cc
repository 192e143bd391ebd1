#include "apps/deploy/layout/takeover.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <sstream>
#include <string_view>
#include <vector>

#include "apps/deploy/layout/layout_file.h"
#include "apps/deploy/layout/node_settings.h"
#include "net/address.h"
#include "node/config/settings_file.h"

namespace lockstep::setup {
namespace {

std::string ListLine(std::string_view name, const std::vector<std::string>& texts) {
  return texts.empty() ? "" : fmt::format("{} = [\"{}\"]\n", name, fmt::join(texts, "\", \""));
}

// The first line is "# Settings of member 0 of cluster A. …".
std::string ClusterNameIn(const std::string& settings) {
  constexpr std::string_view kBefore = " of cluster ";
  const std::size_t at = settings.find(kBefore);
  const std::size_t begin = at + kBefore.size();
  return at == std::string::npos ? "A" : settings.substr(begin, settings.find('.', begin) - begin);
}

std::string ExchangeLines(const HostBundle& first, const toml::table& node) {
  const auto addresses = [&](const char* section, const char* name) {
    return SplitAddresses(node[section][name].value_or(std::string()));
  };
  std::vector<std::string> internal = addresses("operators", "internal_addresses");
  std::erase_if(internal,
                [](const std::string& one) { return one == "127.0.0.1" || one == "::1"; });
  const bool is_strict = node.contains("timelines");
  const auto auth = first.files.find("unit-auth.conf");
  std::string text = fmt::format("tunnel_network = \"{}\"\n", first.tunnel_network);
  text += first.files.at(kBundledTunnel).contains("MTU = 8240") ? "jumbo_frames = true\n" : "";
  text += auth != first.files.end() && auth->second.contains("--closed") ? "closed = true\n" : "";
  text += is_strict ? ListLine("internal_addresses", internal) : "strict = false\n";
  text += is_strict && !node["operators"]["separate_duties"].value_or(false)
              ? "separate_duties = false\n"
              : "";
  text += node["cluster"]["backup_key"] ? "" : "encrypt_backups = false\n";
  return text + ListLine("trusted_proxies", addresses("exchange", "trusted_proxies"));
}

Result<std::string> HostLines(const BundlesByHost& bundles) {
  std::map<std::string, std::string> by_role;
  for (const auto& [name, bundle] : bundles) {
    by_role[bundle.role] = name + (bundle.site_address == name ? "" : "=" + bundle.site_address);
  }
  std::vector<std::string> members;
  while (const auto member = by_role.extract(fmt::format("member {}", members.size()))) {
    members.push_back(member.mapped());
  }
  const auto standby = by_role.extract("the standby");
  if (members.empty() || !by_role.empty() || members.size() + (standby ? 1 : 0) != bundles.size()) {
    return Error(StatusCode::kInvalidArgument, "the bundles are not those of one cluster");
  }
  return ListLine("members", members) +
         (standby ? fmt::format("standby = \"{}\"\n", standby.mapped()) : "");
}

Result<std::string> SettingsLines(const Layout& layout, const BundlesByHost& bundles) {
  std::optional<toml::table> common;
  for (const PlannedHost& host : layout.hosts) {
    const std::string& text = bundles.at(host.name).files.at(kBundledSettings);
    const std::string expected = NodeSettingsText(layout, host);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto edits, EditedSettings(text, expected));
    const toml::table found = toml::parse(WithPlainQuotes(text));
    const toml::table usual = toml::parse(expected);
    const toml::array* const members = found["cluster"]["members"].as_array();
    if (members == nullptr || *members != *usual["cluster"]["members"].as_array() ||
        found["standby"].is_table() != usual["standby"].is_table() || found["coordinator"]) {
      return Error(StatusCode::kInvalidArgument,
                   "the members, the standby or the Coordinators in the node.toml of " + host.name +
                       " were edited: undo that in the bundle, and put it in the layout");
    }
    if (common.value_or(edits) != edits) {
      return Error(
          StatusCode::kInvalidArgument,
          "the node.toml of " + host.name +
              " has other edits than the other bundles, but a cluster has one set of settings");
    }
    common = edits;
  }
  const toml::table edits = common.value_or(toml::table());
  std::ostringstream lines;
  for (const auto& [section, values] : edits) {
    lines << "\n[clusters.settings." << section << "]\n" << *values.as_table() << "\n";
  }
  return lines.str();
}

}  // namespace

Result<std::string> DescribeBundles(const BundlesByHost& bundles) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto hosts, HostLines(bundles));
  const HostBundle& first = std::ranges::find(bundles, "member 0", [](const auto& host) {
                              return host.second.role;
                            })->second;
  try {
    const std::string& settings = first.files.at(kBundledSettings);
    const toml::table node = toml::parse(WithPlainQuotes(settings));
    const std::string store = node["cluster"]["offsite_store"].value_or(std::string());
    const std::string text = fmt::format(
        "{}\n[[clusters]]\nname = \"{}\"\n{}{}", ExchangeLines(first, node),
        ClusterNameIn(settings), hosts, store.empty() ? "" : "offsite_store = \"" + store + "\"\n");
    LOCKSTEP_ASSIGN_OR_RETURN(auto layout, ParseLayout(toml::parse(text)));
    layout.has_limits_of_rules_10 = HasLimitsOfRules10(settings);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto edits, SettingsLines(layout, bundles));
    return text + edits;
  } catch (const toml::parse_error& wrong) {
    return Error(StatusCode::kInvalidArgument,
                 "a bundle's node.toml: " + std::string(wrong.description()));
  }
}

}  // namespace lockstep::setup
