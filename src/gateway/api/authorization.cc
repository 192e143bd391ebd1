#include "gateway/api/authorization.h"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdlib>
#include <cstring>
#include <initializer_list>
#include <memory>
#include <ranges>
#include <span>
#include <utility>

#include "auth/crypto/base64.h"
#include "auth/crypto/ed25519.h"
#include "auth/crypto/hmac.h"
#include "auth/key_hold.h"
#include "base/ascii.h"
#include "base/hex.h"
#include "base/os/smooth_clock.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "gateway/authenticator.h"
#include "protocol/decimal.h"
#include "protocol/timeline/log_point.h"

namespace lockstep {
namespace {

constexpr std::int64_t kDefaultRecvWindowUs = 5'000'000;
constexpr std::int64_t kMaxRecvWindowUs = 60'000'000;
constexpr std::int64_t kMaxAheadNs = 5'000 * kNsPerMs;
constexpr std::string_view kRecvWindowRange = "^[0-9]{1,20}(\\.[0-9]{1,3})?$";

// Decodes an Ed25519 signature from a query string. Clients should percent-encode '+', '/' and '=',
// but unencoded characters are accepted too.
bool DecodeEd25519Signature(std::string_view text, Ed25519Signature& signature) {
  constexpr std::size_t kMaxBytes = std::size_t{3} * 88;  // each character escaped
  std::string plain;
  for (std::size_t i = 0; i < text.size() && text.size() <= kMaxBytes; ++i) {
    std::array<std::byte, 1> escaped{};
    if (text[i] == '%' && HexDecode(text.substr(i + 1, 2), escaped)) {
      plain.push_back(static_cast<char>(escaped[0]));
      i += 2;
    } else {
      plain.push_back(text[i]);
    }
  }
  return Base64DecodeInto(plain, Base64Form::kStandard, signature);
}

bool IsSignedBy(const Ed25519PublicKey& key, const SignedText& text,
                const Ed25519Signature& signature) {
  std::string message;
  for (const std::string_view part : text.parts) {
    message.append(part);
  }
  return VerifyEd25519(key, AsBytes(message), signature);
}

// The signature serves as a hash of the signed bytes. Mixing in the endpoint gives a query and a
// cancel with the same parameters different ids.
RequestId RequestIdOf(std::span<const std::byte> signature, std::uint64_t endpoint) {
  RequestId id;
  std::memcpy(&id, signature.data(), sizeof(id));
  id.low ^= endpoint;
  return id;
}

std::int64_t RecvWindowUs(ParameterReader& reader) {
  const auto text = reader.Optional("recvWindow");
  if (!text) {
    return kDefaultRecvWindowUs;
  }
  std::int64_t window_us = 0;
  switch (ParseDecimal(*text, 3, window_us)) {
    case DecimalError::kNone:
      break;
    case DecimalError::kOutOfRange:
      reader.Fail(ErrorKind::kRecvWindowTooLarge);
      return 0;
    case DecimalError::kMalformed:
    case DecimalError::kTooPrecise:
      window_us = -1;
      break;
  }
  if (window_us < 0) {
    reader.Fail(ErrorKind::kIllegalCharacters, "recvWindow", kRecvWindowRange);
    return 0;
  }
  if (window_us > kMaxRecvWindowUs) {
    reader.Fail(ErrorKind::kRecvWindowTooLarge);
    return 0;
  }
  return window_us;
}

RequestId HashOf(std::initializer_list<std::string_view> parts, std::uint64_t endpoint) {
  crypto_generichash_state state;
  crypto_generichash_init(&state, nullptr, 0, sizeof(RequestId));
  for (const std::string_view part : parts) {
    const std::uint64_t size = part.size();
    crypto_generichash_update(&state, reinterpret_cast<const unsigned char*>(&size), sizeof(size));
    crypto_generichash_update(&state, reinterpret_cast<const unsigned char*>(part.data()),
                              part.size());
  }
  std::array<std::byte, sizeof(RequestId)> hash{};
  crypto_generichash_final(&state, reinterpret_cast<unsigned char*>(hash.data()), hash.size());
  return RequestIdOf(hash, endpoint);
}

// Sets the request's id if there is a nonce.
void ReadNonce(ParameterReader& reader, std::uint64_t endpoint, RequestId& id) {
  constexpr std::string_view kRange = "^[a-zA-Z0-9-_]{1,64}$";
  constexpr std::size_t kMaxBytes = 64;
  const auto nonce = reader.Optional("nonce");
  if (!nonce) {
    return;
  }
  const auto is_allowed = [](char c) { return IsAlphanumeric(c) || c == '-' || c == '_'; };
  if (nonce->empty() || nonce->size() > kMaxBytes || !std::ranges::all_of(*nonce, is_allowed)) {
    reader.Fail(ErrorKind::kIllegalCharacters, "nonce", kRange);
    return;
  }
  id = HashOf({"nonce", *nonce}, endpoint);
}

// Returns an id for a request that can never be a duplicate.
RequestId NewRequestId() {
  RequestId id;
  randombytes_buf(&id, sizeof(id));
  return id;
}

// Whether every signed pair has one of these names.
bool HasOnlyPairs(const SignedText& text, std::initializer_list<std::string_view> names) {
  return std::ranges::all_of(text.parts, [&](std::string_view part) {
    return std::ranges::all_of(part | std::views::split('&'), [&](const auto& range) {
      const std::string_view pair(range.begin(), range.end());
      return pair.empty() || std::ranges::count(names, pair.substr(0, pair.find('='))) != 0;
    });
  });
}

ApiError RouteError(std::string message) {
  ApiError error = MakeError(ErrorKind::kInvalidSignature);
  error.message = std::move(message);
  return error;
}

// A signature or an API key takes precedence over a token.
bool UsesToken(const SignedText& text, const CredentialHeaders& headers) {
  return !headers.token.empty() && headers.api_key.empty() && text.api_key.empty() &&
         text.signature.empty();
}

}  // namespace

std::uint32_t RequiredPermissions(Security security) {
  switch (security) {
    case Security::kRead:
    case Security::kKey:
      return kPermissionRead;
    case Security::kFeed:
      return kPermissionFeed;
    case Security::kTrade:
      return kPermissionTrade;
    case Security::kTransfer:
      return kPermissionTransfer;
    case Security::kWithdraw:
      return kPermissionWithdraw;
    case Security::kPublic:
      break;
  }
  return 0;
}

std::string RouteOf(std::string_view method_and_path) {
  constexpr std::string_view kCoordinator = " /coordinator/";
  std::string route(method_and_path);
  if (const std::size_t at = route.find(kCoordinator); at != std::string::npos) {
    route.replace(at, kCoordinator.size(), route.contains("/v1/customer") ? " /auth/" : " /admin/");
  }
  return route;
}

std::string RouteOf(const HttpRequest& request) {
  return RouteOf(std::string(NameOf(request.method())) + " " + std::string(request.path()));
}

CredentialHeaders ReadCredentialHeaders(const HttpRequest& request) {
  constexpr std::string_view kScheme = "Bearer ";
  CredentialHeaders headers{.api_key = request.Header("X-MBX-APIKEY"),
                            .pass = request.Header(kPassHeader)};
  if (headers.api_key.empty()) {
    const std::string_view authorization = request.Header("Authorization");
    if (authorization.size() > kScheme.size() &&
        EqualsIgnoringCase(authorization.substr(0, kScheme.size()), kScheme)) {
      headers.token = authorization.substr(kScheme.size());
    }
  }
  return headers;
}

Authorization::Authorization(const KeyStore& keys, const Clock& clock)
    : keys_(keys), clock_(clock), dummy_key_(NewChallenge()) {}

std::int64_t Authorization::MachineNsAt(std::int64_t wall_ns) const {
  constexpr std::int64_t kSetNs = 1'000 * kNsPerMs;
  const std::int64_t ahead_ns = MachineNsOf(clock_) - clock_.WallNs();
  return std::abs(ahead_ns) < kSetNs ? wall_ns : wall_ns + ahead_ns;
}

void Authorization::CheckTime(std::int64_t wall_ns, ParameterReader& reader) const {
  const std::int64_t window_ns = RecvWindowUs(reader) * kNsPerUs;
  if (reader.Mandatory("timestamp").empty()) {
    return;
  }
  const auto timestamp_ns = reader.TimeNs("timestamp");
  if (!timestamp_ns || reader.failed()) {
    return;
  }
  const auto is_current = [window_ns](std::int64_t ahead_ns) {
    return ahead_ns <= kMaxAheadNs && -ahead_ns <= window_ns;
  };
  const std::int64_t ahead_ns = *timestamp_ns - wall_ns;  // both are >= 0
  if (is_current(ahead_ns) || is_current(*timestamp_ns - MachineNsAt(wall_ns))) {
    return;
  }
  if (ahead_ns > kMaxAheadNs) {
    reader.Fail(ErrorKind::kTimestampAhead, std::to_string(ahead_ns / kNsPerMs));
  } else {
    reader.Fail(ErrorKind::kOutsideRecvWindow);
  }
}

std::optional<TokenBearer> Authorization::FindToken(std::string_view token,
                                                    std::int64_t wall_ns) const {
  auto bearer = keys_.FindBearer(token, wall_ns);
  const std::int64_t machine_ns = MachineNsAt(wall_ns);
  return bearer || machine_ns == wall_ns ? bearer : keys_.FindBearer(token, machine_ns);
}

std::optional<ApiError> Authorization::CheckRoute(const SignedText& text,
                                                  const RequestId& signature,
                                                  std::string_view route, std::int64_t wall_ns,
                                                  ParameterReader& reader) const {
  constexpr char kOtherRoute[] = "This signature belongs to another method or path.";
  // The futures API drops unknown parameters before this check, so search the signed bytes.
  if (std::ranges::any_of(text.parts,
                          [](std::string_view part) { return part.contains("signedRoute="); })) {
    const bool is_this_route =
        !route.empty() && RouteOf(reader.Optional("signedRoute").value_or("")) == route;
    return is_this_route ? std::nullopt : std::optional(RouteError(kOtherRoute));
  }
  SignedRoutes& routes = keys_.signed_routes();
  if (routes.is_required()) {
    return route.empty() ? std::nullopt
                         : std::optional(RouteError(
                               "This exchange requires the signed parameter signedRoute='" +
                               std::string(route) + "'."));
  }
  const bool is_plain_read = (route.empty() || route.starts_with("GET ")) &&
                             HasOnlyPairs(text, {"timestamp", "recvWindow", "apiKey"});
  return routes.Bind(signature, {.route = route, .is_plain_read = is_plain_read}, wall_ns)
             ? std::nullopt
             : std::optional(
                   RouteError(std::string(kOtherRoute) + " Sign a new timestamp, or signedRoute."));
}

ApiResult<Identity> Authorization::Check(const SignedText& text, const CredentialHeaders& headers,
                                         const AccessRequirements& required, std::int64_t wall_ns,
                                         ParameterReader& reader) const {
  const auto reject = [](ErrorKind kind, std::string_view name = {}) {
    return std::unexpected(MakeError(kind, name));
  };
  if (UsesToken(text, headers)) {
    if (!required.route.empty()) {
      reader.Ignore("signedRoute");
    }
    const auto bearer = FindBearer(headers.token, wall_ns);
    // The query string and the body together identify the request.
    return bearer ? CheckLogon(*bearer, text.parts[0], text.parts[3], required, wall_ns, reader)
                  : std::unexpected(bearer.error());
  }
  reader.Ignore("signature");
  reader.Ignore("apiKey");
  const std::string_view key = text.api_key.empty() ? headers.api_key : text.api_key;
  if (!IsApiKeyFormat(key)) {
    return reject(ErrorKind::kBadApiKeyFormat);
  }
  if (text.signature.empty()) {
    return reject(ErrorKind::kMandatoryParameter, "signature");
  }
  const std::shared_ptr<const KeyRecord> found = keys_.Find(key);
  const HmacSha256Key& hmac = found == nullptr ? dummy_key_ : found->hmac;
  Ed25519Signature signature{};  // an HMAC fills only the first half
  bool is_signed = false;
  if (found != nullptr && found->ed25519 != nullptr) {
    is_signed = DecodeEd25519Signature(text.signature, signature) &&
                IsSignedBy(*found->ed25519, text, signature);
  } else {
    Mac mac{};
    const bool is_hex = HexDecode(text.signature, mac);
    const auto& parts = text.parts;
    const auto is_by = [&](const HmacSha256Key& signer) {
      return signer.Verify({AsBytes(parts[0]), AsBytes(parts[1]), AsBytes(parts[2]),
                            AsBytes(parts[3]), AsBytes(parts[4]), AsBytes(parts[5])},
                           mac);
    };
    is_signed = (is_by(hmac) || (found != nullptr && found->second_hmac != nullptr &&
                                 is_by(*found->second_hmac))) &&
                is_hex;
    std::ranges::copy(mac, signature.begin());
  }
  if (found == nullptr || !found->IsUsable(wall_ns)) {
    return reject(ErrorKind::kRejectedApiKey);
  }
  if (!is_signed) {
    return reject(ErrorKind::kInvalidSignature);
  }
  if (!required.IsMetBy(found->permissions) || !found->addresses.Admits(required.peer)) {
    return reject(ErrorKind::kRejectedApiKey);
  }
  if (IsOnHold(keys_, key) && !keys_.hold()->pass().Verify(headers.pass, text.signature)) {
    return reject(ErrorKind::kKeyOnHold);
  }
  CheckTime(wall_ns, reader);
  const RequestId of_signature =
      RequestIdOf(signature, required.twin_endpoint.value_or(required.endpoint));
  RequestId id = of_signature;
  ReadNonce(reader, required.endpoint, id);
  if (reader.failed()) {
    return std::unexpected(*reader.error());
  }
  if ((found->permissions & (kAllRoles | kPermissionHalt)) != 0) {
    if (auto error = CheckRoute(text, RequestIdOf(signature, 0), required.route, wall_ns, reader)) {
      return std::unexpected(std::move(*error));
    }
  }
  return Identity{.account = found->account,
                  .permissions = found->permissions,
                  .api_key = std::string(key),
                  .request_id = required.prefers_signature ? of_signature : id,
                  .by_ed25519 = found->ed25519 != nullptr,
                  .has_ip_allowlist = !found->addresses.ranges().empty()};
}

ApiResult<Identity> Authorization::CheckKey(std::string_view key, std::string_view peer,
                                            std::int64_t wall_ns) const {
  // The store also finds token sessions by id, and a session id is not a secret.
  constexpr std::size_t kSessionIdBytes = 16;
  if (!IsApiKeyFormat(key) || key.size() == kSessionIdBytes) {
    return std::unexpected(MakeError(ErrorKind::kBadApiKeyFormat));
  }
  const auto found = keys_.Find(key);
  if (found == nullptr || !found->IsUsable(wall_ns) ||
      (found->permissions & kPermissionRead) == 0 || !found->addresses.Admits(peer)) {
    return std::unexpected(MakeError(ErrorKind::kRejectedApiKey));
  }
  if (IsOnHold(keys_, key)) {
    return std::unexpected(MakeError(ErrorKind::kKeyOnHold));
  }
  return Identity{.account = found->account,
                  .permissions = found->permissions,
                  .api_key = std::string(key),
                  .request_id = {}};
}

ApiResult<Identity> Authorization::FindBearer(std::string_view token, std::int64_t wall_ns) const {
  auto bearer = FindToken(token, wall_ns);
  if (!bearer) {
    return std::unexpected(MakeError(ErrorKind::kRejectedToken));
  }
  if (IsOnHold(keys_, bearer->session)) {
    return std::unexpected(MakeError(ErrorKind::kKeyOnHold));
  }
  return Identity{.account = bearer->record->account,
                  .permissions = bearer->record->permissions,
                  .api_key = std::move(bearer->session),
                  .request_id = {},
                  .by_token = true};
}

std::string Authorization::SenderName(const SignedText& text, const CredentialHeaders& headers,
                                      std::int64_t wall_ns) const {
  if (UsesToken(text, headers)) {
    const auto bearer = FindToken(headers.token, wall_ns);
    return bearer ? bearer->session : std::string();
  }
  return std::string(text.api_key.empty() ? headers.api_key : text.api_key);
}

ApiResult<Identity> Authorization::CheckLogon(const Identity& logon, std::string_view payload,
                                              std::string_view id,
                                              const AccessRequirements& required,
                                              std::int64_t wall_ns, ParameterReader& reader) const {
  const auto found = keys_.Find(logon.api_key);
  if (found == nullptr || !found->IsUsable(wall_ns) || found->account != logon.account ||
      !required.IsMetBy(found->permissions) || !found->addresses.Admits(required.peer)) {
    return std::unexpected(MakeError(ErrorKind::kRejectedApiKey));
  }
  const bool has_time = !logon.by_token || reader.Has("timestamp");
  if (has_time) {
    CheckTime(wall_ns, reader);
  } else {
    reader.Ignore("recvWindow");
  }
  Identity identity = logon;
  identity.permissions = found->permissions;
  identity.has_ip_allowlist = !found->addresses.ranges().empty();
  identity.request_id =
      has_time ? HashOf({"logon", logon.api_key, id, payload}, required.endpoint) : NewRequestId();
  ReadNonce(reader, required.endpoint, identity.request_id);
  if (reader.failed()) {
    return std::unexpected(*reader.error());
  }
  return identity;
}

bool Authorization::StillValid(const Identity& identity, std::string_view peer) const {
  const auto found = keys_.Find(identity.api_key);
  return found != nullptr && found->enabled && found->account == identity.account &&
         (found->permissions & kPermissionRead) != 0 && found->addresses.Admits(peer);
}

}  // namespace lockstep
