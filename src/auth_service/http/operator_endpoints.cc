// The HTTP endpoint with which operators look up a customer.
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/feed/key_change.h"
#include "auth/key_store.h"
#include "auth_service/account_owners.h"
#include "auth_service/feed_service.h"
#include "auth_service/http/endpoint_helpers.h"
#include "gateway/api/authorization.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/api/signed_text.h"
#include "protocol/reference_data.h"

namespace lockstep::auth_api {
namespace {

// Reads keys directly from the store, so unlike a gateway's Find, this one blocks.
class StoredKeys final : public KeyStore {
 public:
  explicit StoredKeys(AuthService& service) : service_(service) {}

  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const override {
    const auto key = service_.keys().Find(std::string(api_key));
    return key ? ToKeyRecord(ToKeyChange(*key)) : nullptr;
  }
  [[nodiscard]] std::uint64_t generation() const override { return 0; }
  [[nodiscard]] SignedRoutes& signed_routes() const override { return service_.signed_routes(); }

 private:
  AuthService& service_;
};

// Verifies the request's token or signature, and returns its permissions.
AuthResult<std::uint32_t> SenderPermissions(AuthService& service, const AuthRequest& request,
                                            ParameterReader& reader) {
  if (request.api_key.empty()) {
    reader.Ignore("signedRoute");
    const auto who = service.users().Authenticate(request.access_token);
    return who ? AuthResult<std::uint32_t>(who->permissions) : std::unexpected(who.error());
  }
  const StoredKeys stored(service);
  const Authorization authorization(request.keys != nullptr ? *request.keys : stored,
                                    service.clock());
  const auto identity =
      authorization.Check(FindSignedText(request.query, ""), {.api_key = request.api_key},
                          {.peer = request.caller.peer, .route = "GET /auth/v1/customer"},
                          service.clock().WallNs(), reader);
  if (identity) {
    return identity->permissions;
  }
  if (!service.vault().Problem().ok()) {
    return Refuse(AuthErrorKind::kStoreFailed);
  }
  AuthError error = MakeAuthError(AuthErrorKind::kNotLoggedIn);
  error.message = identity.error().message;
  return std::unexpected(std::move(error));
}

AuthResult<User> FindCustomer(AuthService& service, ParameterReader& reader) {
  const auto name = reader.Optional("name");
  const auto account = reader.Integer("accountId");
  reader.CheckAllRead();
  if (reader.failed()) {
    return Refuse(AuthErrorKind::kBadRequest, reader.error()->message);
  }
  if (name.has_value() == account.has_value()) {
    return Refuse(AuthErrorKind::kBadRequest, "Send either 'name' or 'accountId'.");
  }
  const auto owner =
      name ? UserName(*name) : FindOwner(service.vault(), static_cast<std::uint64_t>(*account));
  return owner ? service.users().Find(*owner) : std::unexpected(owner.error());
}

}  // namespace

Response ShowCustomer(AuthService& service, const AuthRequest& request) {
  Parameters parameters;
  if (const auto error = parameters.AddUrlEncoded(request.query)) {
    return Refuse(AuthErrorKind::kBadRequest, error->message);
  }
  const ReferenceData no_symbols;
  ParameterReader reader(parameters, no_symbols);
  const auto permissions = SenderPermissions(service, request, reader);
  if (!permissions) {
    return std::unexpected(permissions.error());
  }
  if ((*permissions & (kPermissionAdmin | kReadingRoles)) == 0) {
    return Refuse(AuthErrorKind::kNotAllowed, "This needs SUPPORT, RISK, FINANCE or ADMIN.");
  }
  const auto user = FindCustomer(service, reader);
  if (!user) {
    return std::unexpected(user.error());
  }
  return Written(service.keys().List(user->name), [&](const std::vector<ApiKey>& keys) {
    return JsonObject([&](JsonWriter& json) {
      WriteUser(json, *user);
      json.Field("isDisabled", user->is_disabled);
      json.ObjectsField("keys", keys, [&](const ApiKey& key) { WriteKey(json, key); });
    });
  });
}

}  // namespace lockstep::auth_api
