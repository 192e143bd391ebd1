#include "admin/revocation_handler.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "admin/api/admin_route.h"
#include "base/status.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"

namespace lockstep {
namespace {

constexpr std::string_view kPath = routes::kRevokeKey.path;
// Part of the request id; unique to this handler.
constexpr std::uint64_t kRevocationEndpoint = 3'000;

}  // namespace

RevocationHandler::RevocationHandler(const Dependencies& deps)
    : loop_(deps.loop),
      revoked_(deps.revoked),
      actions_({.clock = deps.clock,
                .keys = deps.keys,
                .audit = deps.audit,
                .loop = deps.loop,
                .endpoint = kRevocationEndpoint}) {}

void RevocationHandler::Handle(const HttpRequest& request,
                               std::shared_ptr<HttpResponder> responder) {
  if (request.path() != kPath || request.method() != HttpMethod::kPost) {
    return AuditedActions::Reject(*responder,
                                  MakeRouteError(request.path() == kPath ? "POST" : ""));
  }
  actions_.Run("REVOKE_KEY", MovesValue::kNever, request, responder,
               [this](ParameterReader& reader) {
                 std::string key(reader.Mandatory("key"));
                 if (!reader.failed() && !IsApiKeyFormat(key)) {
                   reader.Fail(ErrorKind::kIllegalCharacters, "key", kApiKeyRange);
                 }
                 return [this, key = std::move(key)](const AuditedActions::Finish& finish) {
                   Revoke(key, finish);
                 };
               });
}

void RevocationHandler::Revoke(const std::string& key, const AuditedActions::Finish& finish) {
  // `finish` is moved back to the loop, because only the loop may destroy it.
  const bool queued = disk_.TryPost([this, key, callback = finish]() mutable {
    loop_.Post([callback = std::move(callback), done = revoked_.Revoke(key)] {
      callback(done.ok() ? Result<std::string>() : std::unexpected(done));
    });
  });
  if (!queued) {
    finish(Error(StatusCode::kUnavailable, "Too many keys are being revoked; try again."));
  }
}

}  // namespace lockstep
