#include "services/coordinator/operator_calls.h"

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
#include "protocol/timeline/log_point.h"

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

std::shared_ptr<RelayedRequest> SignedByOperator(const NamedKey& key, const KeyHold* hold,
                                                 HttpMethod method, std::string_view path,
                                                 std::string text) {
  const Mac mac = key.record->hmac.Sign({std::as_bytes(std::span(text))});
  text += "&signature=" + HexEncode(mac);
  auto request =
      std::make_shared<RelayedRequest>(RelayedRequest{.method = method,
                                                      .target = std::string(path),
                                                      .headers = {{"X-MBX-APIKEY", key.api_key}},
                                                      .body = {}});
  if (hold != nullptr) {
    request->headers.emplace_back(kPassHeader, hold->pass().For(HexEncode(mac)));
  }
  if (method == HttpMethod::kGet) {
    request->target.append("?").append(text);
  } else {
    request->headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
    request->body = std::move(text);
  }
  return request;
}

}  // namespace

OperatorCalls::OperatorCalls(const Clock& clock, ClusterCalls& calls, ClusterRecords& records,
                             Key key, const KeyHold* hold)
    : clock_(clock),
      calls_(calls),
      records_(records),
      key_(EnvironmentKeyOr(std::move(key))),
      hold_(hold) {}

bool OperatorCalls::HasRelayRole(const KeyStore& keys) const {
  const auto key = MaySend() ? key_() : std::nullopt;
  const auto record = key ? keys.Find(key->api_key) : nullptr;
  return record != nullptr && (record->permissions & kPermissionRelay) != 0;
}

void OperatorCalls::Send(const std::string& cluster, HttpMethod method, std::string_view path,
                         RestParameters parameters, Text done, const Text& failed) {
  const auto fail_if_waiting = [this, cluster, failed] {
    const bool waits = !clearances_[cluster].is_allowed;
    if (waits) {
      failed("cluster " + cluster + " has not been reconciled");
    }
    return waits;
  };
  if (!HasKey()) {
    return failed("no operator key is available");
  }
  if (fail_if_waiting()) {
    return;
  }
  Call(cluster, method, path, std::move(parameters),
       [cluster, done = std::move(done), failed, fail_if_waiting](const HttpResult& response) {
         if (response.status != kHttpOk) {
           failed("cluster " + cluster + ": " + ErrorMessage(response.body));
         } else if (!fail_if_waiting()) {
           done(response.body);
         }
       });
}

void OperatorCalls::Call(const std::string& cluster, HttpMethod method, std::string_view path,
                         RestParameters parameters, const ClusterCalls::Done& done) {
  const auto key = MaySend() ? key_() : std::nullopt;
  if (!key) {
    return done({.status = kHttpUnavailable,
                 .body = R"({"msg":"The Coordinator has no operator key."})",
                 .headers = {}});
  }
  parameters.Add("recvWindow", std::uint64_t{kRecvWindowMs});
  parameters.Add("timestamp", static_cast<std::uint64_t>(clock_.WallNs() / kNsPerUs));
  auto without_route = SignedByOperator(*key, hold_, method, path, parameters.text());
  AddSignedRoute(parameters, method, path);
  const ClusterRecord* const record = records_.Find(cluster);
  const bool has_point = record != nullptr && !record->point.empty();
  calls_.Send(
      cluster, ClusterCalls::Recipient::kLeader,
      SignedByOperator(*key, hold_, method, path, parameters.text()),
      [this, cluster, method, without_route = std::move(without_route), done](HttpResult response) {
        if (MayNotKnowSignedRoute(response.status, response.body)) {
          calls_.Send(cluster, ClusterCalls::Recipient::kLeader, without_route, done);
        } else {
          Witness(cluster, method, response);
          done(std::move(response));
        }
      },
      {.name = kPointHeader, .value = has_point ? record->point : std::string(kNoPoint)});
}

void OperatorCalls::AllowRelay(const std::string& cluster, std::uint64_t timeline,
                               bool is_allowed) {
  clearances_[cluster] = {.timeline = std::to_string(timeline), .is_allowed = is_allowed};
}

void OperatorCalls::Witness(const std::string& cluster, HttpMethod method,
                            const HttpResult& response) {
  const auto point = LogPoint::Parse(response.Header(kPointHeader));
  if (!point || point->run == 0) {
    return;
  }
  if (Clearance& clearance = clearances_[cluster];
      clearance.timeline != response.Header(kTimelineHeader)) {
    clearance.is_allowed = false;
  }
  records_.Add(cluster);
  if (ClusterRecord* const record = records_.Find(cluster)) {
    const LogPoint last = LogPoint::Parse(record->point).value_or(LogPoint());
    if (point->run != last.run || point->position > last.position) {
      record->point = point->ToText();
    }
    // If the store is in this cluster's log, saving every point would itself make new ones.
    if (point->run != last.run || method != HttpMethod::kGet) {
      records_.Save(cluster);
    }
  }
}

}  // namespace lockstep
