// The HTTP endpoints with which operators look up, reset and import customers, and grant permissions.
#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/feed/key_change.h"
#include "auth/key_store.h"
#include "auth/permission_names.h"
#include "auth/signed_routes.h"
#include "base/strings.h"
#include "gateway/api/api_error.h"
#include "gateway/api/authorization.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/api/signed_text.h"
#include "protocol/custody.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"
#include "services/auth/account_owners.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/auth_service.h"
#include "services/auth/credentials/password_code.h"
#include "services/auth/credentials/user_name.h"
#include "services/auth/customer_reset.h"
#include "services/auth/feed_service.h"
#include "services/auth/http/auth_endpoint.h"
#include "services/auth/http/endpoint_helpers.h"
#include "services/auth/key_service.h"
#include "services/auth/user_import.h"
#include "services/auth/user_records.h"
#include "services/auth/user_service.h"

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

struct OperatorRoute {
  std::string_view route;
  std::uint32_t roles;  // besides ADMIN
  const char* refusal;
  const char* action = nullptr;  // in the audit log; null: a refusal is not logged
  // A program's key may be in the hands of an operator, who would then count twice.
  bool needs_person = false;
};

struct OperatorCall {
  Caller caller;
  std::uint32_t permissions = 0;
  std::string request_id = {};  // of a signed request
};

// Verifies the request's token or signature.
AuthResult<OperatorCall> IdentifySender(AuthService& service, const AuthRequest& request,
                                        std::string_view route, ParameterReader& reader) {
  OperatorCall call{.caller = request.caller};
  if (request.api_key.empty()) {
    reader.Ignore("signedRoute");
    const auto who = service.users().Authenticate(request.access_token);
    if (!who) {
      return std::unexpected(who.error());
    }
    call.caller.operator_account = who->account;
    call.caller.operator_key = who->session;
    call.permissions = who->permissions;
    return call;
  }
  const StoredKeys stored(service);
  const Authorization authorization(request.keys != nullptr ? *request.keys : stored,
                                    service.clock());
  const auto identity = authorization.Check(
      FindSignedText(request.query, request.body), {.api_key = request.api_key},
      {.peer = request.caller.peer, .route = route}, service.clock().WallNs(), reader);
  if (identity) {
    call.caller.operator_account = identity->account.value();
    call.caller.operator_key = identity->api_key;
    call.permissions = identity->permissions;
    call.request_id = std::to_string(identity->request_id.high ^ identity->request_id.low);
    return call;
  }
  if (!service.vault().Problem().ok()) {
    return Refuse(AuthErrorKind::kStoreFailed);
  }
  AuthError error = MakeAuthError(AuthErrorKind::kNotLoggedIn);
  error.message = identity.error().message;
  return std::unexpected(std::move(error));
}

// Returns the result of `serve(call, reader)`, if the sender has one of the route's roles.
template <class Serve>
Response AsOperator(AuthService& service, const AuthRequest& request, const OperatorRoute& route,
                    const Serve& serve) {
  Parameters parameters;
  if (const auto error = parameters.AddUrlEncoded(request.query, request.body)) {
    return Refuse(AuthErrorKind::kBadRequest, error->message);
  }
  const ReferenceData no_symbols;
  ParameterReader reader(parameters, no_symbols);
  const auto call = IdentifySender(service, request, route.route, reader);
  if (!call) {
    return std::unexpected(call.error());
  }
  const bool is_program = (call->permissions & kProgramPermissions) != 0;
  if ((call->permissions & (kPermissionAdmin | route.roles)) != 0 &&
      !(route.needs_person && is_program)) {
    return serve(*call, reader);
  }
  const AuthError error = MakeAuthError(AuthErrorKind::kNotAllowed, route.refusal);
  if (route.action == nullptr) {
    return std::unexpected(error);
  }
  return service.vault().Transact([&](Vault::Transaction& transaction) -> Response {
    return LogRefused(transaction, call->caller, route.action, "", error);
  });
}

// Returns a name that is the same for all accounts, keys and logins of one operator.
AuthResult<std::string> OperatorNameOf(AuthService& service, const OperatorCall& call) {
  auto name = FindOwner(service.vault(), call.caller.operator_account);
  if (!name && name.error().kind == AuthErrorKind::kNotFound) {  // a key of the exchange itself
    return "account " + std::to_string(call.caller.operator_account);
  }
  return name;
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

// Reads "alice:CODEHASH,bob::PASSWORDHASH:SECRET".
AuthResult<std::vector<UserToImport>> ReadUsersToImport(std::string_view list) {
  constexpr std::size_t kMaxUsers = 1'000;
  std::vector<UserToImport> users;
  std::set<std::string> names;
  for (const std::string_view entry : SplitAt(list, ',')) {
    std::vector<std::string_view> parts = SplitAt(entry, ':');
    const bool has_too_many = parts.size() > 4;
    parts.resize(4);
    const auto name = UserName(PercentDecoded(parts[0]).value_or(""));
    if (!name) {
      return std::unexpected(name.error());
    }
    const ImportedLogin login{PercentDecoded(parts[2]).value_or("?"), std::string(parts[3])};
    if (parts[1].size() != (login.password_hash.empty() ? kPasswordCodeHashDigits : 0) ||
        parts[1].find_first_not_of("0123456789abcdef") != std::string_view::npos || has_too_many ||
        !login.IsValid() || !names.insert(*name).second || names.size() > kMaxUsers) {
      return Refuse(AuthErrorKind::kBadRequest,
                    "'users' lists up to 1000 different names, each with the hash of a code or of "
                    "a password, and perhaps an authenticator's secret.");
    }
    users.push_back({*name, std::string(parts[1]), login});
  }
  return users;
}

// Call it after all other parameters are read.
AuthResult<std::string> ReadNameBeforePage(ParameterReader& reader) {
  std::string after(reader.Optional("after").value_or(""));
  reader.CheckAllRead();
  if (reader.failed() || (!after.empty() && UserName(after) != after)) {
    return Refuse(AuthErrorKind::kBadRequest,
                  reader.failed() ? reader.error()->message : "'after' must be a name.");
  }
  return after;
}

void WriteListedUsers(JsonWriter& json, const std::vector<ListedUser>& users) {
  json.ObjectsField("users", users, [&](const ListedUser& user) {
    json.Field("name", user.name);
    json.Field("accountId", user.account);
    json.Field("import", user.import_name);
    json.Field("awaitsCode", user.awaits_code);
    json.Field("codeId", user.code_id);
    json.Field("codeExpiresAt", user.code_expires_ms);
    json.Field("loginId", user.login_id);
  });
}

}  // namespace

Response ShowCustomer(AuthService& service, const AuthRequest& request) {
  constexpr OperatorRoute kRoute{"GET /auth/v1/customer", kReadingRoles,
                                 "This needs SUPPORT, RISK, FINANCE or ADMIN."};
  return AsOperator(
      service, request, kRoute, [&](const OperatorCall&, ParameterReader& reader) -> Response {
        const auto user = FindCustomer(service, reader);
        if (!user) {
          return std::unexpected(user.error());
        }
        return Written(service.keys().List(user->name), [&](const std::vector<ApiKey>& keys) {
          return JsonObject([&](JsonWriter& json) {
            WriteUser(json, *user);
            json.Field("isDisabled", user->is_disabled);
            json.Field("hasPassword", !user->password.empty());
            json.ObjectsField("keys", keys, [&](const ApiKey& key) { WriteKey(json, key); });
          });
        });
      });
}

Response ResetCustomerLogin(AuthService& service, const AuthRequest& request) {
  constexpr OperatorRoute kRoute{"POST /auth/v1/customer/reset", kPermissionSupport,
                                 "This needs SUPPORT or ADMIN.", "RESET_LOGIN"};
  const auto serve = [&](const OperatorCall& call, ParameterReader& reader) -> Response {
    using Credential = CustomerReset::Credential;
    const std::string_view what = reader.Mandatory("what");
    if (what != "PASSWORD" && what != "AUTHENTICATOR") {
      reader.Fail(ErrorKind::kInvalidParameter, "what");
    }
    const auto user = FindCustomer(service, reader);
    if (!user) {
      return std::unexpected(user.error());
    }
    if (const auto wait_s = service.users().CountReset(call.caller.operator_account)) {
      return std::unexpected(TooManyAttempts(*wait_s));
    }
    const auto operator_name = OperatorNameOf(service, call);
    if (!operator_name) {
      return operator_name;
    }
    const CustomerReset reset{
        .user = user->name,
        .credential = what == "PASSWORD" ? Credential::kPassword : Credential::kAuthenticator,
        .request_id = call.request_id,
        .operator_name = *operator_name,
        .begins_hold = service.users().separates_duties()};
    return Written(ResetCustomer(service.vault(), call.caller, reset), [&](const auto& outcome) {
      return JsonObject([&](JsonWriter& json) {
        json.Field("act", "RESET_" + std::string(what));
        json.Field("name", user->name);
        if (!outcome.code.empty()) {
          json.Field("oneTimeCode", outcome.code);
          json.Field("codeExpiresAt", outcome.code_expires_ms);
        }
        json.Field("withdrawalsHeldUntil", outcome.held_until_ms);
      });
    });
  };
  return AsOperator(service, request, kRoute, serve);
}

Response LiftCustomerHold(AuthService& service, const AuthRequest& request) {
  constexpr OperatorRoute kRoute{"POST /auth/v1/customer/lift-hold", kPermissionSupport,
                                 "This needs SUPPORT or ADMIN, without RELAY, CUSTODY and FEED.",
                                 "LIFT_HOLD", true};
  const auto serve = [&](const OperatorCall& call, ParameterReader& reader) -> Response {
    const auto user = FindCustomer(service, reader);
    const auto operator_name = user ? OperatorNameOf(service, call) : std::unexpected(user.error());
    if (!operator_name) {
      return operator_name;
    }
    const CustomerReset reset{
        .user = user->name, .request_id = call.request_id, .operator_name = *operator_name};
    return Written(LiftResetHold(service.vault(), call.caller, reset), [](const User& lifted) {
      return JsonObject([&](JsonWriter& json) {
        json.Field("act", "LIFT_HOLD");
        json.Field("name", lifted.name);
        json.Field("withdrawalsHeldUntil", lifted.held_until_ms);
      });
    });
  };
  return AsOperator(service, request, kRoute, serve);
}

Response GrantToKey(AuthService& service, const AuthRequest& request) {
  constexpr OperatorRoute kRoute{"POST /auth/v1/customer/grant", 0,
                                 "This needs ADMIN, without RELAY, CUSTODY and FEED.", "GRANT",
                                 true};
  const auto serve = [&](const OperatorCall& call, ParameterReader& reader) -> Response {
    const std::string api_key(reader.Mandatory("key"));
    std::vector<std::string> names;
    for (const std::string_view name : SplitAt(reader.Mandatory("permissions"), ',')) {
      names.emplace_back(name);
    }
    const auto user = FindCustomer(service, reader);
    const auto permissions = user ? PermissionsOf(names) : std::unexpected(user.error());
    const auto operator_name =
        permissions ? OperatorNameOf(service, call) : std::unexpected(permissions.error());
    if (!operator_name) {
      return operator_name;
    }
    return Written(
        service.keys().Grant(call.caller, user->name, api_key, *permissions, *operator_name),
        [](const ApiKey& key) {
          return JsonObject([&](JsonWriter& json) {
            json.Field("act", "GRANT");
            json.Field("name", key.user);
            json.Field("apiKey", key.api_key);
            json.Field("permissions", PermissionText(key.permissions, ','));
          });
        });
  };
  return AsOperator(service, request, kRoute, serve);
}

Response ShowUsersForImport(AuthService& service, const AuthRequest& request) {
  constexpr OperatorRoute kRoute{"GET /auth/v1/import", 0, "This needs ADMIN."};
  return AsOperator(service, request, kRoute,
                    [&](const OperatorCall&, ParameterReader& reader) -> Response {
                      const auto after = ReadNameBeforePage(reader);
                      if (!after) {
                        return after;
                      }
                      return Written(ListUsers(service.vault(), *after), [](const UserPage& page) {
                        return JsonObject([&](JsonWriter& json) {
                          WriteListedUsers(json, page.users);
                          if (page.room) {
                            json.Field("room", *page.room);
                          }
                        });
                      });
                    });
}

Response ImportCustomers(AuthService& service, const AuthRequest& request) {
  constexpr OperatorRoute kRoute{"POST /auth/v1/import", 0, "This needs ADMIN.", "IMPORT_USERS"};
  const auto serve = [&](const OperatorCall& call, ParameterReader& reader) -> Response {
    constexpr std::int64_t kMaxCodeDays = 365;
    constexpr std::int64_t kMsOfDay = 86'400'000;
    UserImport import{.name = std::string(reader.Mandatory("name"))};
    if (!IsPaymentText(import.name, kMaxNetworkBytes)) {
      reader.Fail(ErrorKind::kInvalidParameter, "name");
    }
    const std::int64_t days = reader.MandatoryInteger("codeDays");
    if (days < 1 || days > kMaxCodeDays) {
      reader.Fail(ErrorKind::kInvalidParameter, "codeDays");
    }
    import.renews_codes = reader.Boolean("newCodes").value_or(false);
    const auto users = ReadUsersToImport(reader.Mandatory("users"));
    reader.CheckAllRead();
    if (reader.failed()) {
      return Refuse(AuthErrorKind::kBadRequest, reader.error()->message);
    }
    if (!users) {
      return std::unexpected(users.error());
    }
    import.code_life_ms = days * kMsOfDay;
    if (service.users().separates_duties()) {
      const auto operator_name = OperatorNameOf(service, call);
      if (!operator_name) {
        return operator_name;
      }
      import.resetter = *operator_name;
    }
    return Written(ImportUsers(service.vault(), call.caller, import, *users), [](const auto& all) {
      return JsonObject([&](JsonWriter& json) { WriteListedUsers(json, all); });
    });
  };
  return AsOperator(service, request, kRoute, serve);
}

Response LiftHoldsOfImport(AuthService& service, const AuthRequest& request) {
  constexpr OperatorRoute kRoute{"POST /auth/v1/import/lift-holds", 0,
                                 "This needs ADMIN, without RELAY, CUSTODY and FEED.",
                                 "LIFT_IMPORT_HOLDS", true};
  const auto serve = [&](const OperatorCall& call, ParameterReader& reader) -> Response {
    const std::string name(reader.Mandatory("name"));
    const auto after = ReadNameBeforePage(reader);
    const auto operator_name = after ? OperatorNameOf(service, call) : after;
    if (!operator_name) {
      return operator_name;
    }
    const auto page = LiftImportHolds(service.vault(), call.caller, name, *operator_name, *after);
    return Written(page, [](const LiftedHolds& holds) {
      return JsonObject([&](JsonWriter& json) {
        json.Field("lifted", holds.lifted);
        json.Field("refused", holds.refused);
        json.Field("last", holds.last);
      });
    });
  };
  return AsOperator(service, request, kRoute, serve);
}

}  // namespace lockstep::auth_api
