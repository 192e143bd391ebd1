// Checks and stores the value of one setting. exchange_config.cc gives each setting its reader.
//
// Lifetime: a reader keeps a reference to its destination.
#pragma once

#include <toml++/toml.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "node/config/exchange_config.h"

namespace lockstep::setting {

// The highest port that can be a member's first.
inline constexpr std::int64_t kLastPort = UINT16_MAX - kAeronPortsPerMember;

// Stores the value and returns an empty string, or describes the allowed values if it is invalid.
using ValueReader = std::function<std::string(const toml::node&)>;

[[nodiscard]] ValueReader Number(std::int64_t low, std::int64_t high,
                                 std::function<void(std::int64_t)> set);
[[nodiscard]] ValueReader RingMebibytes(std::size_t& bytes);
[[nodiscard]] ValueReader Text(std::string& text);
[[nodiscard]] ValueReader Flag(bool& flag);
[[nodiscard]] ValueReader Flag(std::optional<bool>& flag);
[[nodiscard]] ValueReader Sync(SyncPolicy& policy);
[[nodiscard]] ValueReader Registration(bool& is_open);
[[nodiscard]] ValueReader Store(bool& is_in_log);
[[nodiscard]] ValueReader Proxies(TrustedProxies& proxies);
[[nodiscard]] ValueReader Members(std::vector<ClusterMember>& members);
[[nodiscard]] ValueReader Cores(AeronCores& cores);
[[nodiscard]] ValueReader OneCore(int& core);
[[nodiscard]] ValueReader CoreList(std::vector<int>& cores);
[[nodiscard]] ValueReader Threads(bool& dedicated);
[[nodiscard]] ValueReader OwnMember(ExchangeConfig& config);
[[nodiscard]] ValueReader HistoryTime(std::int64_t& seconds);
[[nodiscard]] ValueReader MemberIds(std::vector<std::int32_t>& ids);
[[nodiscard]] ValueReader AccountIds(std::vector<std::uint64_t>& ids);

template <class Value>
[[nodiscard]] ValueReader Parsed(Value& value, Result<Value> (*parse)(std::string_view),
                                 const char* allowed) {
  return [&value, parse, allowed](const toml::node& node) -> std::string {
    const auto text = node.value_exact<std::string>();
    if (!text) {
      return allowed;
    }
    auto parsed = parse(*text);
    if (!parsed) {
      return std::string(allowed) + ": " + parsed.error().message();
    }
    value = std::move(*parsed);
    return {};
  };
}

}  // namespace lockstep::setting
