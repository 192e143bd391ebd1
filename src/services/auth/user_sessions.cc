// UserService: sessions, their tokens, and the messages to gateways about ended sessions.
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/crypto/base64.h"
#include "auth/permission_names.h"
#include "auth/token.h"
#include "base/hex.h"
#include "gateway/customer_address.h"
#include "protocol/permissions.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/credentials/attempt_limits.h"
#include "services/auth/credentials/fingerprint.h"
#include "services/auth/customer_reset.h"
#include "services/auth/user_changes.h"
#include "services/auth/user_records.h"
#include "services/auth/user_roles.h"
#include "services/auth/user_service.h"
#include "services/auth/vault.h"

namespace lockstep {
namespace {

using Transaction = Vault::Transaction;

constexpr std::size_t kMaxClientBytes = 100;
constexpr std::size_t kMaxLoginAddresses = 8;

std::string RandomText() {
  std::array<std::byte, 32> bytes{};
  randombytes_buf(bytes.data(), bytes.size());
  return Base64Encode(bytes, Base64Form::kUrl);
}

std::string NewSessionId() {
  std::array<std::byte, 8> bytes{};
  randombytes_buf(bytes.data(), bytes.size());
  return HexEncode(bytes);
}

std::string Printable(std::string_view text) {
  std::string printable(text.substr(0, kMaxClientBytes));
  std::erase_if(printable, [](char c) { return c < ' ' || c > '~'; });
  return printable;
}

// "<user>.<session>.<secret>"; the user is encoded, since a name may contain dots.
struct RefreshToken {
  std::string user;
  std::string session;
};

std::optional<RefreshToken> ReadRefreshToken(std::string_view text) {
  const std::size_t first = text.find('.');
  const std::size_t last = text.rfind('.');
  if (first == std::string_view::npos || first == last) {
    return std::nullopt;
  }
  const auto user = Base64Decode(text.substr(0, first), Base64Form::kUrl);
  if (!user) {
    return std::nullopt;
  }
  const std::string name(reinterpret_cast<const char*>(user->data()), user->size());
  auto checked = UserName(name);
  if (!checked) {
    return std::nullopt;
  }
  return RefreshToken{.user = std::move(*checked),
                      .session = std::string(text.substr(first + 1, last - first - 1))};
}

std::string NewRefreshToken(const std::string& user, const std::string& session) {
  return Base64Encode(std::as_bytes(std::span(user)), Base64Form::kUrl) + "." + session + "." +
         RandomText();
}

auto IsSameCustomerAs(const std::string& address) {
  return
      [key = CustomerKey(address)](const std::string& other) { return CustomerKey(other) == key; };
}

void NoteLoginAddress(User& user, const std::string& address) {
  std::erase_if(user.login_addresses, IsSameCustomerAs(address));
  if (user.login_addresses.size() == kMaxLoginAddresses) {
    user.login_addresses.erase(user.login_addresses.begin());
  }
  user.login_addresses.push_back(address);
}

}  // namespace

AttemptSource UserService::SourceOf(const Caller& caller, const User& user) {
  const auto is_callers = IsSameCustomerAs(caller.peer);
  return {.name = user.name,
          .address = caller.peer,
          .is_familiar = std::ranges::any_of(user.login_addresses, is_callers) ||
                         std::ranges::any_of(user.sessions, is_callers, &UserSession::peer)};
}

AuthResult<Tokens> UserService::BeginSession(const Caller& caller, const User& known,
                                             std::string_view code,
                                             const SessionAttributes& attributes,
                                             const std::string& upgraded_hash) {
  UserSession session{.id = NewSessionId()};
  const std::string refresh_token = NewRefreshToken(known.name, session.id);
  const auto begun = vault_.Transact([&](Transaction& transaction) -> AuthResult<User> {
    const std::string record = UserRecordName(known.name);
    const auto text = transaction.Read(record);
    User user = text ? UserFromJson(*text) : User();
    const auto refuse = [&](const AuthError& error) {
      return LogRefused(transaction, caller, "LOG_IN", known.name, error);
    };
    if (user.password != known.password) {
      // The password was changed in the meantime.
      return refuse(MakeAuthError(AuthErrorKind::kWrongLogin));
    }
    if (user.is_disabled) {
      return refuse(MakeAuthError(AuthErrorKind::kNotAllowed, "This user is disabled."));
    }
    if (const auto good = Apply(attributes, user, session); !good) {
      return refuse(good.error());
    }
    if (const auto good = UseCode(caller, user, code); !good) {
      return refuse(good.error());
    }
    if (!upgraded_hash.empty()) {
      user.password = upgraded_hash;
    }
    std::erase_if(user.sessions,
                  [now_ms = NowMs()](const UserSession& one) { return one.expires_ms <= now_ms; });
    if (user.sessions.size() >= kMaxSessions) {
      const auto idlest = std::ranges::min_element(user.sessions, {}, &UserSession::used_ms);
      EndSessions(transaction, user,
                  [id = idlest->id](const UserSession& one) { return one.id == id; });
    }
    session.refresh_hash = Fingerprint(refresh_token);
    session.created_ms = NowMs();
    session.used_ms = NowMs();
    session.expires_ms = NowMs() + kSessionLifeMs;
    session.peer = caller.peer;
    session.client = Printable(caller.client);
    user.sessions.push_back(session);
    NoteLoginAddress(user, caller.peer);
    ChargeToUser(transaction, user, UserGrowth::kLogin);
    transaction.Write(record, ToJson(user));
    LogDone(transaction, caller, "LOG_IN", user.name,
            {{"session", session.id},
             {"account", std::to_string(session.account)},
             {"permissions", PermissionText(session.permissions, ',')}});
    return user;
  });
  if (!begun) {
    return std::unexpected(begun.error());
  }
  return TokensFor(*begun, session, refresh_token);
}

AuthResult<bool> UserService::Apply(const SessionAttributes& attributes, const User& user,
                                    UserSession& session) const {
  session.account = attributes.account.value_or(user.accounts.at(0).id);
  const auto account = std::ranges::find(user.accounts, session.account, &UserAccount::id);
  if (account == user.accounts.end()) {
    return Refuse(AuthErrorKind::kNotFound, "account of this user");
  }
  session.opened_ms = account->opened_ms;
  session.permissions = attributes.permissions.value_or(kDefaultPermissions);
  if (session.permissions == 0) {
    return Refuse(AuthErrorKind::kBadRequest, "A session needs at least one permission.");
  }
  if ((session.permissions & kPermissionWithdraw) != 0 && user.totp_secret.empty()) {
    return Refuse(AuthErrorKind::kNotAllowed, "A login with WITHDRAW needs an authenticator.");
  }
  const auto allowed = CheckRoles(user, session.account, session.permissions);
  return allowed ? DropProgramPermissions(session) : allowed;
}

AuthResult<bool> UserService::DropProgramPermissions(UserSession& session) const {
  session.permissions &= settings_.separates_duties ? ~kProgramPermissions : UINT32_MAX;
  if (session.permissions == 0) {
    return Refuse(AuthErrorKind::kNotAllowed,
                  "RELAY, CUSTODY and FEED are for the API keys of programs, not for logins.");
  }
  return true;
}

AuthResult<Tokens> UserService::TokensFor(const User& user, UserSession session,
                                          std::string refresh_token) {
  if (IsHeldAfterReset(user, NowMs())) {
    session.permissions = HeldPermissionsOf(session.permissions);
  }
  auto access_token = tokens_.Issue(user.name, session);
  if (!access_token) {
    return std::unexpected(access_token.error());
  }
  return Tokens{.user = user.name,
                .access_token = std::move(*access_token),
                .refresh_token = std::move(refresh_token),
                .expires_in_s = kTokenLifeS};
}

AuthResult<Tokens> UserService::Refresh(const Caller& caller, std::string_view refresh_token) {
  const auto token = ReadRefreshToken(refresh_token);
  if (!token) {
    return Refuse(AuthErrorKind::kNotLoggedIn);
  }
  const std::string hash = Fingerprint(refresh_token);
  const std::string next = NewRefreshToken(token->user, token->session);
  User user;
  UserSession refreshed;  // no id: the session has ended
  const auto renewed = vault_.Transact([&](Transaction& transaction) -> AuthResult<bool> {
    const std::string record = UserRecordName(token->user);
    const auto text = transaction.Read(record);
    user = text ? UserFromJson(*text) : User();
    const auto session = std::ranges::find(user.sessions, token->session, &UserSession::id);
    if (session == user.sessions.end() || session->expires_ms <= NowMs() ||
        session->created_ms < SessionsValidFromMs(transaction)) {
      return Refuse(AuthErrorKind::kNotLoggedIn);
    }
    refreshed = {};
    if (session->spent_hash == hash) {
      EndSessions(transaction, user,
                  [&](const UserSession& one) { return one.id == token->session; });
      transaction.Write(record, ToJson(user));
      LogDone(transaction, caller, "END_SESSION", user.name,
              {{"session", token->session}, {"why", "a refresh token was reused"}});
      return false;
    }
    if (session->refresh_hash != hash) {
      return Refuse(AuthErrorKind::kNotLoggedIn);
    }
    // Each refresh writes to the store. Its own count keeps other changes from ending a session.
    if (const auto wait_s = limits_.CountChange("refresh " + user.name, clock_.WallNs())) {
      return std::unexpected(TooManyAttempts(*wait_s));
    }
    // A refresh needs no code, so it must not prolong the permission to withdraw.
    session->permissions &= ~kPermissionWithdraw;
    if (session->permissions == 0) {
      return Refuse(AuthErrorKind::kNotAllowed, "WITHDRAW cannot be refreshed: log in again.");
    }
    if (auto allowed = DropProgramPermissions(*session); !allowed) {
      return allowed;
    }
    NoteFunds(transaction, user);
    session->spent_hash = std::exchange(session->refresh_hash, Fingerprint(next));
    session->used_ms = NowMs();
    session->expires_ms = NowMs() + kSessionLifeMs;
    if (session->account == 0) {
      session->account = user.accounts.at(0).id;
    }
    refreshed = *session;
    transaction.Write(record, ToJson(user));
    return true;
  });
  if (!renewed) {
    return std::unexpected(renewed.error());
  }
  return *renewed ? TokensFor(user, refreshed, next) : Refuse(AuthErrorKind::kNotLoggedIn);
}

AuthResult<LoggedIn> UserService::Authenticate(std::string_view access_token) {
  const auto claims = tokens_.Verify(access_token);
  if (!claims) {
    return std::unexpected(claims.error());
  }
  if (!*claims) {
    return Refuse(AuthErrorKind::kNotLoggedIn);
  }
  // Check the store too: the token itself stays valid for a few more minutes.
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<LoggedIn> {
    User user = ReadUserRecord(transaction, (*claims)->user).value_or(User());
    const auto session = std::ranges::find(user.sessions, (*claims)->session, &UserSession::id);
    if (user.is_disabled || session == user.sessions.end() ||
        session->created_ms < SessionsValidFromMs(transaction)) {
      return Refuse(AuthErrorKind::kNotLoggedIn);
    }
    const std::uint32_t permissions = session->permissions;
    return LoggedIn{.user = std::move(user),
                    .session = (*claims)->session,
                    .permissions = permissions,
                    .account = (*claims)->account.value()};
  });
}

AuthResult<std::string> UserService::EndSession(const Caller& caller, const std::string& user_name,
                                                const std::string& session) {
  return vault_.Transact([&](Transaction& transaction) -> AuthResult<std::string> {
    const std::string record = UserRecordName(user_name);
    const auto text = transaction.Read(record);
    User user = text ? UserFromJson(*text) : User();
    if (EndSessions(transaction, user, [&](const UserSession& one) { return one.id == session; }) ==
        0) {
      return Refuse(AuthErrorKind::kNotFound, "session");
    }
    transaction.Write(record, ToJson(user));
    LogDone(transaction, caller, "END_SESSION", user.name, {{"session", session}});
    return session;
  });
}

}  // namespace lockstep
