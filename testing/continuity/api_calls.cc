#include "testing/continuity/api_calls.h"

#include <fmt/format.h>

#include <chrono>
#include <cstddef>
#include <span>
#include <utility>

#include "auth/crypto/hmac.h"
#include "base/hex.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "net/client/http_client.h"
#include "testing/continuity/http_network.h"
#include "testing/continuity/scheduler.h"

namespace lockstep::continuity {
namespace {

std::string TextAfter(std::string_view text, const std::string& prefix, std::string_view ends) {
  const std::size_t at = text.find(prefix);
  if (at == std::string_view::npos) {
    return {};
  }
  text.remove_prefix(at + prefix.size());
  text.remove_prefix(text.starts_with('"') ? 1 : 0);
  return std::string(text.substr(0, text.find_first_of(ends)));
}

Reply ReplyTo(HttpCall call) {
  call.timeout = std::chrono::milliseconds(1'500);
  auto result = Net().SendAndWait(call);
  return result ? Reply{result->status, std::move(result->body)}
                : Reply{0, result.error().message()};
}

}  // namespace

std::string MemberOf(std::string_view json, std::string_view name) {
  return TextAfter(json, fmt::format("\"{}\":", name), "\",}");
}

std::string ParameterOf(std::string_view query, std::string_view name) {
  return TextAfter(query, fmt::format("{}=", name), "&");
}

std::int64_t NumberOf(std::string_view digits) { return LeadingNumber(digits, std::int64_t{0}); }

Reply Signed(const std::string& host, HttpMethod method, std::string target,
             const Credentials& key) {
  target += fmt::format("{}recvWindow=5000&timestamp={}", target.ends_with('?') ? "" : "&",
                        Sim().wall_ns() / kNsPerUs);
  const auto query = std::as_bytes(std::span(target)).subspan(target.find('?') + 1);
  const Mac mac = HmacSha256Key(std::as_bytes(std::span(key.api_secret))).Sign({query});
  return ReplyTo({.address = host,
                  .method = method,
                  .target = target + "&signature=" + HexEncode(mac),
                  .headers = {{"X-MBX-APIKEY", key.api_key}}});
}

Result<PartitionMap> ReadMap(const std::string& coordinator) {
  return ParsePartitionMap(ReplyTo({.address = coordinator, .target = "/coordinator/v1/map"}).body);
}

Reply AskAuth(HttpMethod method, const std::string& target, const std::string& json,
              const std::string& token) {
  return ReplyTo({.address = "edge",
                  .method = method,
                  .target = "/auth/v1/" + target,
                  .headers = {{"Content-Type", "application/json"},
                              {"Authorization", token.empty() ? "" : "Bearer " + token}},
                  .body = json});
}

Reply PlaceOrder(const std::string& host, const Credentials& key, std::string_view symbol,
                 bool is_buy, std::int64_t coins) {
  return Signed(host, HttpMethod::kPost,
                fmt::format("{}/order?symbol={}&side={}&type=LIMIT&timeInForce=GTC&price=1&"
                            "quantity={}&newOrderRespType=ACK",
                            symbol.ends_with(".P") ? "/fapi/v1" : "/api/v3",
                            symbol.substr(0, symbol.find('.')), is_buy ? "BUY" : "SELL", coins),
                key);
}

}  // namespace lockstep::continuity
