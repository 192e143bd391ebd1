#include "gateway/binance/listen_keys/listen_key_endpoints.h"

#include <chrono>
#include <optional>
#include <string>
#include <utility>

#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/listen_keys/listen_key_streams.h"
#include "net/http_request.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kSharedCheckInterval{2};
constexpr int kMaxSharedChecks = 250;

// Rejects the request unless an API key sent it.
bool ComesFromApiKey(const ApiCall& call, ParameterReader& reader) {
  reader.IgnoreOthers();  // some clients sign these requests, or send the listenKey
  if (call.identity.by_token) {
    call.Reject(MakeError(ErrorKind::kBadApiKeyFormat));
  }
  return !call.identity.by_token;
}

}  // namespace

void ListenKeyEndpoints::OpenOrRenew(const ApiCall& call, ParameterReader& reader) {
  if (!ComesFromApiKey(call, reader)) {
    return;
  }
  const std::string& api_key = call.identity.api_key;
  const bool renews = call.endpoint->method == HttpMethod::kPut;
  // While an older node may be a member, only the API key works on every node.
  const bool is_direct = ListenKeys::PredatesTokens(reader.rules()) ||
                         (renews && reader.Optional("listenKey") == api_key);
  if (is_direct) {
    keys_.NoteDirectUse(api_key, clock_.WallNs());
  }
  const std::optional<std::string> listen_key = renews || is_direct
                                                    ? keys_.Renew(api_key, clock_.WallNs())
                                                    : keys_.Open(api_key, clock_.WallNs());
  if (!listen_key) {
    return call.Reject(FuturesError(-1125, kNoSuchListenKey));
  }
  RespondWhenShared(
      call, {.body = JsonObject([&](JsonWriter& json) { json.Field("listenKey", *listen_key); })},
      keys_.last_change(), kMaxSharedChecks);
}

void ListenKeyEndpoints::Close(const ApiCall& call, ParameterReader& reader) {
  if (ComesFromApiKey(call, reader)) {
    keys_.Close(call.identity.api_key, clock_.WallNs());
    RespondWhenShared(call, {.body = "{}"}, keys_.last_change(), kMaxSharedChecks);
  }
}

void ListenKeyEndpoints::RespondWhenShared(const ApiCall& call, ApiResponse response,
                                           std::uint64_t change, int tries) {
  if (tries == 0 || keys_.IsShared(change)) {
    return call.reply->Send(std::move(response));
  }
  trading_.After(kSharedCheckInterval, [this, call, response = std::move(response), change, tries] {
    RespondWhenShared(call, response, change, tries - 1);
  });
}

}  // namespace lockstep
