#include "coordinator/operator_calls.h"

#include <cstdint>
#include <memory>
#include <span>

#include "auth/crypto/hmac.h"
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

}  // namespace

void OperatorCalls::Send(const std::string& cluster, HttpMethod method, std::string_view path,
                         RestParameters parameters, Text done, Text failed) {
  const auto key = key_();
  if (!key) {
    return failed("no operator key is available");
  }
  parameters.Add("recvWindow", std::uint64_t{kRecvWindowMs});
  parameters.Add("timestamp", static_cast<std::uint64_t>(clock_.WallNs() / kNsPerUs));
  std::string text = parameters.text();
  const Mac mac = key->record->hmac.Sign({std::as_bytes(std::span(text))});
  text += "&signature=" + HexEncode(mac);
  auto request =
      std::make_shared<RelayedRequest>(RelayedRequest{.method = method,
                                                      .target = std::string(path),
                                                      .headers = {{"X-MBX-APIKEY", key->api_key}},
                                                      .body = {}});
  if (method == HttpMethod::kGet) {
    request->target.append("?").append(text);
  } else {
    request->headers.emplace_back("Content-Type", "application/x-www-form-urlencoded");
    request->body = std::move(text);
  }
  calls_.Send(
      cluster, ClusterCalls::Recipient::kLeader, std::move(request),
      [cluster, done = std::move(done), failed = std::move(failed)](const HttpResult& response) {
        response.status == kHttpOk
            ? done(response.body)
            : failed("cluster " + cluster + ": " + ErrorMessage(response.body));
      });
}

}  // namespace lockstep
