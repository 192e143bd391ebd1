// The HTTP endpoints for API keys.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "auth/permission_names.h"
#include "services/auth/http/endpoint_helpers.h"

namespace lockstep::auth_api {
namespace {

std::string KeyResponse(const ApiKey& key) {
  return JsonObject([&](JsonWriter& json) { WriteKey(json, key); });
}

std::string NewKeyResponse(const NewApiKey& created) {
  return JsonObject([&](JsonWriter& json) {
    WriteKey(json, created.key);
    if (!created.secret.empty()) {
      json.Field("secretKey", created.secret);
    }
  });
}

struct KeyFields {
  std::string api_key;  // empty for a key that is to be created
  KeyAttributes attributes;
  std::string public_key;
  std::string code;
  std::optional<std::string> password;
  std::int64_t overlap_s = 0;
};

KeyFields ReadAttributes(JsonBody& body) {
  KeyFields fields;
  fields.attributes.label = body.OptionalText("label");
  fields.attributes.account = ReadAccount(body);
  fields.attributes.permissions = ReadPermissions(body);
  fields.attributes.addresses = body.OptionalTexts("addresses");
  fields.attributes.expires_ms = body.OptionalNumber("expiresAt");
  fields.code = body.OptionalText("code").value_or("");
  fields.password = body.OptionalText("password");
  return fields;
}

Caller CallerOf(const AuthRequest& request, const LoggedIn& who) {
  Caller caller = request.caller;
  caller.only_account = IsForMainAccount(who) ? 0 : who.account;
  caller.login_ms = std::ranges::find(who.user.sessions, who.session, &UserSession::id)->created_ms;
  return caller;
}

// AsUser for the endpoints that take KeyFields. Checks the password, if there is one, and calls
// `action(caller, user, fields)`.
template <class Read, class Action>
Response AsKeyOwner(AuthService& service, const AuthRequest& request, const Read& read,
                    const Action& action) {
  return AsUser(
      service, request, read, [&](const LoggedIn& who, const KeyFields& fields) -> Response {
        Caller caller = CallerOf(request, who);
        if (fields.password) {
          if (const auto right = service.users().CheckPassword(caller, who.user, *fields.password);
              !right) {
            return std::unexpected(right.error());
          }
          caller.has_password = true;
        }
        return action(caller, who.user.name, fields);
      });
}

}  // namespace

void WriteKey(JsonWriter& json, const ApiKey& key) {
  json.Field("apiKey", key.api_key);
  json.Field("label", key.label);
  json.Field("accountId", key.account);
  json.Field("algorithm", key.public_key.empty() ? "HMAC" : "ED25519");
  json.ListField("permissions", PermissionNames(key.permissions));
  json.ListField("addresses", key.addresses);
  json.Field("createdAt", key.created_ms);
  json.Field("expiresAt", key.expires_ms);
}

std::optional<std::uint64_t> ReadAccount(JsonBody& body) {
  const auto account = body.OptionalNumber("accountId");
  return account ? std::optional(static_cast<std::uint64_t>(*account)) : std::nullopt;
}

std::optional<std::uint32_t> ReadPermissions(JsonBody& body) {
  const auto names = body.OptionalTexts("permissions");
  if (!names) {
    return std::nullopt;
  }
  const auto permissions = PermissionsOf(*names);
  if (!permissions) {
    body.Fail(permissions.error());
    return std::nullopt;
  }
  return *permissions;
}

Response ShowKeys(AuthService& service, const AuthRequest& request) {
  return AsUser(service, request, [&](const LoggedIn& who) {
    return Written(service.keys().List(who.user.name), [](const std::vector<ApiKey>& keys) {
      return JsonObject([&](JsonWriter& json) {
        json.ObjectsField("keys", keys, [&](const ApiKey& key) { WriteKey(json, key); });
      });
    });
  });
}

Response CreateKey(AuthService& service, const AuthRequest& request) {
  return AsKeyOwner(
      service, request,
      [](JsonBody& body) {
        KeyFields fields = ReadAttributes(body);
        fields.public_key = body.OptionalText("publicKey").value_or("");
        return fields;
      },
      [&](const Caller& caller, const std::string& user, const KeyFields& fields) {
        return Written(
            service.keys().Create(caller, user, fields.attributes, fields.public_key, fields.code),
            NewKeyResponse);
      });
}

Response ChangeKey(AuthService& service, const AuthRequest& request) {
  return AsKeyOwner(
      service, request,
      [](JsonBody& body) {
        KeyFields fields = ReadAttributes(body);
        fields.api_key = body.Text("apiKey");
        return fields;
      },
      [&](const Caller& caller, const std::string& user, const KeyFields& fields) {
        return Written(
            service.keys().Change(caller, user, fields.api_key, fields.attributes, fields.code),
            KeyResponse);
      });
}

Response RotateKey(AuthService& service, const AuthRequest& request) {
  return AsKeyOwner(
      service, request,
      [](JsonBody& body) {
        KeyFields fields;
        fields.api_key = body.Text("apiKey");
        fields.public_key = body.OptionalText("publicKey").value_or("");
        fields.code = body.OptionalText("code").value_or("");
        fields.password = body.OptionalText("password");
        fields.overlap_s = body.OptionalNumber("overlapSeconds").value_or(0);
        return fields;
      },
      [&](const Caller& caller, const std::string& user, const KeyFields& fields) {
        return Written(service.keys().Rotate(caller, user, fields.api_key, fields.overlap_s,
                                             fields.public_key, fields.code),
                       NewKeyResponse);
      });
}

Response RevokeKey(AuthService& service, const AuthRequest& request) {
  return AsUser(service, request, [&](const LoggedIn& who) -> Response {
    if (!HasDefaultPermissions(who)) {
      return RefuseLimitedSession();
    }
    const auto api_key = Parameter(request, "apiKey");
    return api_key ? Written(service.keys().Revoke(CallerOf(request, who), who.user.name, *api_key),
                             [](const ApiKey&) { return std::string("{}"); })
                   : api_key;
  });
}

}  // namespace lockstep::auth_api
