#include "coordinator/operator_calls.h"

#include <cstdint>
#include <cstdlib>
#include <memory>
#include <span>
#include <utility>

#include "auth/crypto/hmac.h"
#include "auth/key_store.h"
#include "base/hex.h"
#include "base/time_units.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

// The clusters' clocks may differ, and a late request is harmless.
constexpr std::uint32_t kRecvWindowMs = 60'000;

std::string ErrorMessage(const std::string& body_text) {
  return ReadJson<std::string>(body_text, "an error response",
                               [](JsonReader& reader, std::string& text) {
                                 text = reader.Text("msg");
                                 return Status::Ok();
                               })
      .value_or(body_text);
}

OperatorCalls::Key EnvironmentKeyOr(OperatorCalls::Key fallback) {
  const char* const api_key = std::getenv("LOCKSTEP_COORDINATOR_API_KEY");
  const char* const secret = std::getenv("LOCKSTEP_COORDINATOR_API_SECRET");
  if (api_key == nullptr || secret == nullptr) {
    return fallback;
  }
  const NamedKey key{
      .api_key = api_key,
      .record = std::make_shared<const KeyRecord>(AccountId(), kPermissionAdmin, true, secret)};
  return [key] { return std::optional(key); };
}

std::shared_ptr<RelayedRequest> SignedByOperator(const NamedKey& key, HttpMethod method,
                                                 std::string_view path, std::string text) {
  const Mac mac = key.record->hmac.Sign({std::as_bytes(std::span(text))});
  text += "&signature=" + HexEncode(mac);
  auto request =
      std::make_shared<RelayedRequest>(RelayedRequest{.method = method,
                                                      .target = std::string(path),
                                                      .headers = {{"X-MBX-APIKEY", key.api_key}},
                                                      .body = {}});
  if (method == HttpMethod::kGet) {
    request->target.append("?").append(text);
  } else {
    request->headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
    request->body = std::move(text);
  }
  return request;
}

}  // namespace

OperatorCalls::OperatorCalls(const Clock& clock, ClusterCalls& calls, Key key)
    : clock_(clock), calls_(calls), key_(EnvironmentKeyOr(std::move(key))) {}

void OperatorCalls::Send(const std::string& cluster, HttpMethod method, std::string_view path,
                         RestParameters parameters, Text done, const Text& failed) {
  const auto on_response = [cluster, done = std::move(done), failed](const HttpResult& response) {
    response.status == kHttpOk ? done(response.body)
                               : failed("cluster " + cluster + ": " + ErrorMessage(response.body));
  };
  if (!TrySend(cluster, method, path, std::move(parameters), on_response)) {
    failed("no operator key is available");
  }
}

bool OperatorCalls::TrySend(const std::string& cluster, HttpMethod method, std::string_view path,
                            RestParameters parameters, ClusterCalls::Done done) {
  const auto key = key_();
  if (!key) {
    return false;
  }
  parameters.Add("recvWindow", std::uint64_t{kRecvWindowMs});
  parameters.Add("timestamp", static_cast<std::uint64_t>(clock_.WallNs() / kNsPerUs));
  auto without_route = SignedByOperator(*key, method, path, parameters.text());
  AddSignedRoute(parameters, method, path);
  calls_.Send(cluster, ClusterCalls::Recipient::kLeader,
              SignedByOperator(*key, method, path, parameters.text()),
              [this, cluster, without_route = std::move(without_route),
               done = std::move(done)](HttpResult response) {
                if (MayNotKnowSignedRoute(response.status, response.body)) {
                  calls_.Send(cluster, ClusterCalls::Recipient::kLeader, without_route, done);
                } else {
                  done(std::move(response));
                }
              });
  return true;
}

}  // namespace lockstep
