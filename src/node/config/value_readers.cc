#include "node/config/value_readers.h"

#include <limits.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <bit>
#include <charconv>
#include <optional>

#include "base/threads/thread_kind.h"
#include "net/address.h"
#include "node/config/settings_file.h"

namespace lockstep::setting {
namespace {

std::string ReadMember(const toml::table& table, ClusterMember& member) {
  constexpr std::array<std::string_view, 6> kNames = {"id",   "host", "port",
                                                      "rest", "sbe",  "peer_port"};
  std::array<const toml::node*, kNames.size()> values{};
  std::string all = "a list of tables with id (0 to 100), host, port (1 to " +
                    std::to_string(kLastPort) + "), rest and sbe (address:port)";
  for (const auto& [name, value] : table) {
    const auto* const known = std::ranges::find_if(
        kNames, [&name](std::string_view one) { return IsSameSetting(name.str(), one); });
    if (known == kNames.end()) {
      return all + "; '" + std::string(name.str()) + "' is unknown" +
             NearestSetting(name.str(), kNames);
    }
    values[static_cast<std::size_t>(known - kNames.begin())] = &value;
  }
  const auto number = [&values](std::size_t at) {
    return values[at] == nullptr ? std::nullopt : values[at]->value_exact<std::int64_t>();
  };
  const auto text = [&values](std::size_t at) {
    return values[at] == nullptr ? std::string()
                                 : values[at]->value_exact<std::string>().value_or("");
  };
  const auto id = number(0);
  const auto port = number(2);
  if (!id || *id < 0 || *id > 100 || !port || *port < 1 || *port > kLastPort || text(1).empty() ||
      text(3).empty() || text(4).empty()) {
    return all;
  }
  const auto host = ParseHost(text(1));
  if (!host) {
    return all + "; of member " + std::to_string(*id) + " host: " + host.error().message();
  }
  const std::int64_t peer_port = number(5).value_or(0);
  if (values[5] != nullptr && (peer_port < 1 || peer_port > UINT16_MAX)) {
    return all + "; peer_port is optional, from 1 to 65535";
  }
  member.peer_port = static_cast<std::uint16_t>(peer_port);
  member.id = static_cast<std::int32_t>(*id);
  member.host = *host;
  member.port = static_cast<std::uint16_t>(*port);
  member.rest = text(3);
  member.sbe = text(4);
  return {};
}

std::string TextOf(const std::vector<int>& cores) {
  std::string text;
  for (const int core : cores) {
    text += (text.empty() ? "" : ", ") + std::to_string(core);
  }
  return text;
}

}  // namespace

ValueReader Number(std::int64_t low, std::int64_t high, std::function<void(std::int64_t)> set) {
  return [low, high, set = std::move(set)](const toml::node& node) -> std::string {
    const auto value = node.value_exact<std::int64_t>();
    if (!value || *value < low || *value > high) {
      return "a whole number from " + std::to_string(low) + " to " + std::to_string(high);
    }
    set(*value);
    return {};
  };
}

// The size of a ring must be a power of two.
ValueReader RingMebibytes(std::size_t& bytes) {
  return [&bytes](const toml::node& node) -> std::string {
    const auto value = node.value_exact<std::int64_t>();
    if (!value || *value < 1 || *value > 4'096 ||
        !std::has_single_bit(static_cast<std::uint64_t>(*value))) {
      return "a power of two from 1 to 4096";
    }
    bytes = static_cast<std::size_t>(*value) << 20U;
    return {};
  };
}

ValueReader Text(std::string& text) {
  return [&text](const toml::node& node) -> std::string {
    const auto value = node.value_exact<std::string>();
    if (!value || value->empty()) {
      return "a string";
    }
    text = *value;
    return {};
  };
}

ValueReader Flag(bool& flag) {
  return [&flag](const toml::node& node) -> std::string {
    const auto value = node.value_exact<bool>();
    flag = value.value_or(flag);
    return value ? "" : "true or false";
  };
}

ValueReader Flag(std::optional<bool>& flag) {
  return [&flag](const toml::node& node) { return Flag(flag.emplace())(node); };
}

ValueReader Sync(SyncPolicy& policy) {
  return [&policy](const toml::node& node) -> std::string {
    const auto value = node.value_exact<std::string>().value_or("");
    if (value == "always") {
      policy = SyncPolicy::kAlways;
    } else if (value == "interval") {
      policy = SyncPolicy::kInterval;
    } else if (value == "none") {
      policy = SyncPolicy::kNone;
    } else {
      return "\"always\", \"interval\" or \"none\"";
    }
    return {};
  };
}

ValueReader Registration(bool& is_open) {
  return [&is_open](const toml::node& node) -> std::string {
    const auto value = node.value_exact<std::string>().value_or("");
    is_open = value == "open";
    return is_open || value == "closed" ? "" : "\"open\" or \"closed\"";
  };
}

ValueReader Store(bool& is_in_log) {
  return [&is_in_log](const toml::node& node) -> std::string {
    const auto value = node.value_exact<std::string>().value_or("");
    is_in_log = value == "log";
    return is_in_log || value == "file" ? "" : "\"file\" or \"log\"";
  };
}

ValueReader Proxies(TrustedProxies& proxies) {
  return [&proxies](const toml::node& node) -> std::string {
    auto parsed = TrustedProxies::Parse(node.value_exact<std::string>().value_or("a list"));
    if (!parsed) {
      return "addresses and networks separated by commas: " + parsed.error().message();
    }
    proxies = std::move(*parsed);
    return {};
  };
}

ValueReader Members(std::vector<ClusterMember>& members) {
  return [&members](const toml::node& node) -> std::string {
    const toml::array* list = node.as_array();
    if (list == nullptr) {
      return "a list of tables";
    }
    for (const toml::node& one : *list) {
      const toml::table* table = one.as_table();
      std::string wrong =
          table == nullptr ? "a list of tables" : ReadMember(*table, members.emplace_back());
      if (!wrong.empty()) {
        return wrong;
      }
    }
    return {};
  };
}

ValueReader Cores(AeronCores& cores) {
  return [&cores](const toml::node& node) -> std::string {
    const std::vector<int> usable = UsableCores();
    std::string allowed =
        "three cores (media driver, consensus module, engine) out of those that this process "
        "may use: " +
        TextOf(usable);
    const toml::array* list = node.as_array();
    if (list == nullptr || list->size() != 3) {
      return allowed;
    }
    for (std::size_t i = 0; i < 3; ++i) {
      const auto core = (*list)[i].value_exact<std::int64_t>().value_or(kNoCore);
      if (std::ranges::find(usable, core) == usable.end()) {
        return allowed;
      }
      (i == 0 ? cores.driver : i == 1 ? cores.consensus : cores.engine) = static_cast<int>(core);
    }
    return {};
  };
}

ValueReader OneCore(int& core) {
  return [&core](const toml::node& node) -> std::string {
    const std::vector<int> usable = UsableCores();
    const auto value = node.value_exact<std::int64_t>().value_or(kNoCore);
    if (std::ranges::find(usable, value) == usable.end()) {
      return "one of the cores that this process may use: " + TextOf(usable);
    }
    core = static_cast<int>(value);
    return {};
  };
}

ValueReader CoreList(std::vector<int>& cores) {
  return [&cores](const toml::node& node) -> std::string {
    const toml::array* list = node.as_array();
    const bool is_valid = list != nullptr && !list->empty() &&
                          std::all_of(list->begin(), list->end(), [&cores](const toml::node& one) {
                            return OneCore(cores.emplace_back())(one).empty();
                          });
    return is_valid ? "" : "a list of cores that this process may use: " + TextOf(UsableCores());
  };
}

ValueReader Threads(bool& dedicated) {
  return [&dedicated](const toml::node& node) -> std::string {
    const auto value = node.value_exact<std::string>().value_or("");
    dedicated = value == "dedicated";
    return dedicated || value == "shared" ? "" : "\"shared\" or \"dedicated\"";
  };
}

// Replicated containers share one settings file. Compose and Kubernetes name them lockstep-0,
// lockstep-1…
ValueReader OwnMember(ExchangeConfig& config) {
  return [&config](const toml::node& node) -> std::string {
    config.is_standby = node.value_exact<std::string>() == "standby";
    if (config.is_standby) {
      return {};
    }
    constexpr std::int64_t kMax = 100;
    auto id = node.value_exact<std::int64_t>().value_or(-1);
    if (node.value_exact<std::string>() == "hostname") {
      std::array<char, HOST_NAME_MAX + 1> name{};
      gethostname(name.data(), name.size() - 1);
      const std::string_view text(name.data());
      const std::string_view digits = text.substr(text.find_last_not_of("0123456789") + 1);
      std::from_chars(digits.data(), digits.data() + digits.size(), id);
    }
    if (id < 0 || id > kMax) {
      return "a whole number from 0 to " + std::to_string(kMax) +
             ", or \"hostname\" on a machine whose name ends with that number, such as lockstep-2, "
             "or \"standby\"";
    }
    config.member = static_cast<std::int32_t>(id);
    return {};
  };
}

ValueReader HistoryTime(std::int64_t& seconds) {
  return [&seconds](const toml::node& node) -> std::string {
    // A repeated request is served from history for two minutes.
    constexpr std::int64_t kMin = 300;
    constexpr std::int64_t kMax = 10'000'000'000;
    const auto value = node.value_exact<std::int64_t>();
    if (!value || (*value != 0 && *value < kMin) || *value > kMax) {
      return "0, or a whole number from " + std::to_string(kMin) + " to " + std::to_string(kMax);
    }
    seconds = *value;
    return {};
  };
}

ValueReader MemberIds(std::vector<std::int32_t>& ids) {
  return [&ids](const toml::node& node) -> std::string {
    constexpr char kAllowed[] = "a list of member ids, such as [2]";
    const toml::array* const list = node.as_array();
    if (list == nullptr) {
      return kAllowed;
    }
    ids.clear();
    for (const toml::node& element : *list) {
      const std::int64_t id = element.value_exact<std::int64_t>().value_or(-1);
      if (id < 0 || id > INT32_MAX) {
        return kAllowed;
      }
      ids.push_back(static_cast<std::int32_t>(id));
    }
    return {};
  };
}

ValueReader AccountIds(std::vector<std::uint64_t>& ids) {
  return [&ids](const toml::node& node) -> std::string {
    const toml::array* list = node.as_array();
    const bool is_valid =
        list != nullptr && std::all_of(list->begin(), list->end(), [&ids](const toml::node& one) {
          const auto id = one.value_exact<std::int64_t>().value_or(0);
          ids.push_back(static_cast<std::uint64_t>(id));
          return id > 0;
        });
    return is_valid ? "" : "a list of the ids of main accounts, such as [10001, 10007]";
  };
}

}  // namespace lockstep::setting
