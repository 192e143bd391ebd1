#include "apps/deploy/layout/node_settings.h"

#include <fmt/format.h>
#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <sstream>
#include <string>
#include <string_view>
#include <type_traits>

#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/service_texts.h"
#include "apps/deploy/layout/table_reader.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strings.h"
#include "node/config/exchange_config.h"
#include "node/config/settings_file.h"

namespace lockstep::setup {
namespace {

constexpr int kFirstMemberPort = 9100;

constexpr auto kSettingsOfTheLayout = std::to_array<std::string_view>(
    {"exchange.listen", "exchange.sbe", "exchange.trusted_proxies", "auth.service", "auth.secret",
     "coordinator.service", "coordinator.cluster", "cluster.member", "cluster.members",
     "cluster.offsite_store", "cluster.backup_key", "standby.host", "standby.port",
     "standby.peer_port", "standby.rest", "standby.sbe", "operators.separate_duties"});

bool IsDecidedByLayout(const toml::key& section, const toml::key& name) {
  const std::string full = fmt::format("{}.{}", section.str(), name.str());
  return std::ranges::any_of(kSettingsOfTheLayout,
                             [&](std::string_view own) { return IsSameSetting(full, own); });
}

void ForEachSetting(const toml::table& sections, const auto& visit) {
  for (const auto& [section, values] : sections) {
    if (values.is_table()) {
      for (const auto& [name, value] : *values.as_table()) {
        visit(section, name, value);
      }
    }
  }
}

void PutSetting(toml::table& sections, const toml::key& section, const toml::key& name,
                const toml::node& value) {
  toml::table& values = *sections.emplace<toml::table>(section).first->second.as_table();
  value.visit([&](const auto& typed) { values.insert_or_assign(name, typed); });
}

std::string SettingLine(std::string_view name, const std::string& value) {
  return value.empty() ? "" : fmt::format("{} = \"{}\"\n", name, value);
}

std::string StrictSections(const Layout& layout) {
  return fmt::format(R"([operators]
internal_addresses = "{}"
require_signed_routes = true
finance_collects_alone = false
{}
[customers]
{}orders_per_10_seconds = 5000
orders_per_day = 5000000
messages_per_second = 1000
overhead_per_second = 500
sessions = 64
unread_mib = 96
disk_reserve_mib = 1024
share_market_streams = true
{}
[timelines]
close_markets = true
detect_copies = true
guard_starts = true

[events]
keep_mib = 1024

)",
                     InternalAddressesOf(layout),
                     layout.SeparatesDuties()
                         ? "separate_duties = true\nsecond_operator_above = \"USDT=10000\"\n"
                         : "",
                     layout.SeparatesDuties() ? "trade_moves_funds = false\n" : "",
                     layout.has_limits_of_rules_10
                         ? "free_commands_per_day = 200000\nmax_position_per_cluster = false\n"
                         : "");
}

std::string GeneratedSettings(const Layout& layout, const PlannedHost& own) {
  std::string text = fmt::format(
      R"(# Settings of {} of cluster {}. /usr/share/doc/lockstep/deploy/node.toml lists all settings.

[exchange]
listen = ":{}"
sbe = ":{}"
data = "/var/lib/lockstep"
keys = "/var/lib/lockstep/keys"
reject_unfilled_fok = true
{}
{}[tls]
certificate = "/etc/lockstep/chain.pem"
key = "/etc/lockstep/key.pem"
ca = "/etc/lockstep/ca.pem"
{}{}
[auth]
service = "{}"
secret = "/etc/lockstep/feed.secret"
)",
      own.Role(), own.cluster, kRestPort, kBinaryPort,
      SettingLine("trusted_proxies", TrustedProxiesOf(layout)),
      layout.is_strict ? StrictSections(layout) : "",
      layout.allows_tls12 ? "allow_tls12 = true\n" : "",
      layout.idle_timeout_s == 0
          ? ""
          : fmt::format("\n[limits]\nidle_timeout_seconds = {}\n", layout.idle_timeout_s),
      ServicesOf(layout, own, &PlannedHost::runs_auth, kAuthPort));
  if (layout.HasCoordinators()) {
    text += "\n[coordinator]\n" +
            SettingLine("service",
                        ServicesOf(layout, own, &PlannedHost::runs_coordinator, kCoordinatorPort)) +
            SettingLine("cluster", own.cluster);
  }
  text += fmt::format("\n[cluster]\nmember = {}\nfile_sync = 1\n",
                      own.IsStandby() ? "\"standby\"" : std::to_string(own.member));
  text += SettingLine("offsite_store", layout.FindCluster(own.cluster)->offsite_store);
  text += SettingLine("backup_key", layout.encrypts_backups ? "/etc/lockstep/backup.key" : "");
  for (const PlannedHost& host : layout.NodesOf(own.cluster)) {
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

}  // namespace

std::string NodeSettingsText(const Layout& layout, const PlannedHost& own) {
  std::string text = GeneratedSettings(layout, own);
  const toml::table& settings = layout.FindCluster(own.cluster)->settings;
  if (settings.empty()) {
    return text;
  }
  toml::table merged = toml::parse(text);
  ForEachSetting(settings, [&](const auto&... setting) { PutSetting(merged, setting...); });
  std::ostringstream out;
  out << text.substr(0, text.find('\n')) << "\n\n" << merged << "\n";
  return out.str();
}

Status CheckSettingNames(const toml::node& settings) {
  const toml::table* const sections = settings.as_table();
  if (sections == nullptr || (!sections->empty() && !sections->is_homogeneous<toml::table>())) {
    return {StatusCode::kInvalidArgument,
            WhereIs(settings) + "a setting needs its section, as in [clusters.settings.engine]"};
  }
  Status problem;
  ForEachSetting(*sections, [&](const auto& section, const auto& name, const toml::node& value) {
    if (IsDecidedByLayout(section, name)) {
      problem = {StatusCode::kInvalidArgument,
                 fmt::format("{}{}.{} follows from the rest of this file", WhereIs(value),
                             section.str(), name.str())};
    }
  });
  return problem;
}

Status CheckSettingValues(const Layout& layout, const std::string& cluster,
                          const toml::node& settings) {
  const FileDescriptor file(memfd_create("node.toml", MFD_CLOEXEC));
  if (!file.IsOpen()) {
    return IoError("node.toml", "memfd_create", errno);
  }
  const std::string path = fmt::format("/proc/self/fd/{}", file.get());
  LOCKSTEP_RETURN_IF_ERROR(WriteAt(
      file.get(), path, AsBytes(NodeSettingsText(layout, layout.NodesOf(cluster).front())), 0));
  ExchangeConfig config;
  const Status read = ReadConfigFile(path, config);
  if (read.ok() || !settings.is_table()) {
    return Status::Ok();
  }
  const std::string why = read.message().substr(read.message().find(": ") + 2);
  std::string where = WhereIs(settings);
  ForEachSetting(*settings.as_table(),
                 [&](const auto& section, const auto& name, const auto& value) {
                   if (why.contains(fmt::format("{}.{}", section.str(), name.str())) ||
                       why.contains(fmt::format("section [{}]", section.str()))) {
                     where = WhereIs(value);
                   }
                 });
  return {StatusCode::kInvalidArgument, where + why};
}

bool HasLimitsOfRules10(std::string_view text) {
  return text.contains("\nfree_commands_per_day =") &&
         text.contains("\nmax_position_per_cluster =");
}

std::size_t MembersIn(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count_if(
      SplitAt(text, '\n'),
      [](std::string_view line) { return Trimmed(line) == "[[cluster.members]]"; }));
}

Result<toml::table> EditedSettings(const std::string& text, const std::string& expected) {
  toml::table found;
  try {
    found = toml::parse(WithPlainQuotes(text));
  } catch (const toml::parse_error& wrong) {
    return Error(StatusCode::kInvalidArgument, std::string(wrong.description()));
  }
  const toml::table usual = toml::parse(expected);
  toml::table edited;
  ForEachSetting(found, [&](const auto& section, const auto& name, const toml::node& value) {
    const auto is_usual = [&](const auto& typed) {
      const auto* const other = usual[section][name].node();
      const auto* const same_type =
          other == nullptr ? nullptr : other->template as<std::remove_cvref_t<decltype(typed)>>();
      return same_type != nullptr && *same_type == typed;
    };
    if (!IsDecidedByLayout(section, name) && !value.visit(is_usual)) {
      PutSetting(edited, section, name, value);
    }
  });
  return edited;
}

}  // namespace lockstep::setup
