// The blocking requests of simulated people.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/status.h"
#include "client/credentials.h"
#include "client/routing/partition_map.h"
#include "net/http_request.h"

namespace lockstep::continuity {

// The operator's key is in every node's own file. Its account also trades, and feeds prices.
inline const Credentials kOperatorKey{.api_key = "operator", .api_secret = "secret"};
inline constexpr std::uint64_t kHouseAccount = 1;
inline constexpr std::int64_t kCoin = 100'000'000;  // in units, for both assets

// The first JSON member or URL parameter with this name, at any depth; empty: there is none.
[[nodiscard]] std::string MemberOf(std::string_view json, std::string_view name);
[[nodiscard]] std::string ParameterOf(std::string_view query, std::string_view name);
[[nodiscard]] std::int64_t NumberOf(std::string_view digits);

struct Reply {
  unsigned status = 0;  // 0: no response
  std::string body;

  [[nodiscard]] bool ok() const { return status == kHttpOk; }
  [[nodiscard]] bool IsRefusal() const { return status / 100 == 4 && status != 429; }
  [[nodiscard]] std::string operator[](std::string_view name) const { return MemberOf(body, name); }
};

// `target` is a path, a question mark and any parameters. Each call is a new request.
Reply Signed(const std::string& host, HttpMethod method, std::string target,
             const Credentials& key = kOperatorKey);
[[nodiscard]] Result<PartitionMap> ReadMap(const std::string& coordinator);
// Goes to the Auth service through the edge.
Reply AskAuth(HttpMethod method, const std::string& target, const std::string& json,
              const std::string& token = {});

// Every order has the price 1 and no fee, so a trade changes no account's worth. Symbols that end in
// ".P" are contracts.
Reply PlaceOrder(const std::string& host, const Credentials& key, std::string_view symbol,
                 bool is_buy, std::int64_t coins);

}  // namespace lockstep::continuity
