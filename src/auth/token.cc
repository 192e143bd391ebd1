#include "auth/token.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/crypto/base64.h"
#include "auth/crypto/ed25519.h"
#include "auth/permission_names.h"
#include "protocol/permissions.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr char kIssuer[] = "lockstep";
constexpr char kAudience[] = "lockstep";
// Longer than any token that the Auth service signs.
constexpr std::size_t kMaxTokenBytes = 1'024;

std::string Encoded(std::string_view text) {
  return Base64Encode(std::as_bytes(std::span(text)), Base64Form::kUrl);
}

std::string HeaderOf(std::string_view key_id) {
  return Encoded(JsonObject([&](JsonWriter& json) {
    json.Field("alg", "EdDSA");
    json.Field("typ", "JWT");
    json.Field("kid", key_id);
  }));
}

// Nobody can ask for these, so they are not among the names of permission_names.h.
constexpr std::array<std::pair<std::string_view, std::uint32_t>, 2> kHeldScopes = {
    {{"CANCEL", kPermissionCancel}, {"REDUCE", kPermissionReduce}}};

std::string ScopeOf(std::uint32_t permissions) {
  std::string scope = PermissionText(permissions, ' ');
  for (const auto& [name, bit] : kHeldScopes) {
    if ((permissions & bit) != 0) {
      scope.append(scope.empty() ? "" : " ").append(name);
    }
  }
  return scope;
}

// Ignores permissions that this version does not know.
std::uint32_t PermissionsIn(std::string_view scope) {
  std::uint32_t permissions = 0;
  while (!scope.empty()) {
    const std::size_t end = std::min(scope.find(' '), scope.size());
    permissions |= PermissionNamed(scope.substr(0, end));
    for (const auto& [name, bit] : kHeldScopes) {
      permissions |= name == scope.substr(0, end) ? bit : 0U;
    }
    scope.remove_prefix(std::min(end + 1, scope.size()));
  }
  return permissions;
}

std::optional<TokenClaims> ReadClaims(std::string_view encoded, std::int64_t now_s) {
  const auto plain = Base64Decode(encoded, Base64Form::kUrl);
  rapidjson::Document document;
  if (!plain ||
      !ParseJson({reinterpret_cast<const char*>(plain->data()), plain->size()}, document)) {
    return std::nullopt;
  }
  JsonReader reader(document);
  const rapidjson::Value* const account = reader.Find("account");
  TokenClaims claims;
  claims.user = reader.Text("sub");
  claims.session = reader.Text("sid");
  claims.permissions = PermissionsIn(reader.Text("scope"));
  claims.issued_s = reader.Number("iat");
  claims.expires_s = reader.Number("exp");
  reader.Take("opened", claims.opened_ms);
  if (reader.Text("iss") != kIssuer || reader.Text("aud") != kAudience ||
      now_s + kTokenSkewS < reader.Number("nbf") || now_s >= claims.expires_s ||
      account == nullptr || !account->IsUint64() || !reader.wrong().empty()) {
    return std::nullopt;
  }
  claims.account = AccountId(account->GetUint64());
  return claims;
}

}  // namespace

std::string TokenText(std::string_view key_id, const TokenClaims& claims) {
  const std::string text = JsonObject([&](JsonWriter& json) {
    json.Field("iss", kIssuer);
    json.Field("aud", kAudience);
    json.Field("sub", claims.user);
    json.Field("sid", claims.session);
    json.Field("account", claims.account.value());
    json.Field("scope", ScopeOf(claims.permissions));
    json.Field("iat", claims.issued_s);
    json.Field("nbf", claims.issued_s);
    json.Field("exp", claims.expires_s);
    if (claims.opened_ms != 0) {
      json.Field("opened", claims.opened_ms);
    }
  });
  return HeaderOf(key_id) + "." + Encoded(text);
}

TokenVerifier::TokenVerifier(std::vector<TokenKey> keys) : keys_(std::move(keys)) {
  for (const TokenKey& key : keys_) {
    headers_.push_back(HeaderOf(key.id));
  }
}

std::optional<TokenClaims> TokenVerifier::Verify(std::string_view token, std::int64_t now_s) const {
  const std::size_t first = token.find('.');
  const std::size_t last = token.rfind('.');
  if (token.size() > kMaxTokenBytes || first == std::string_view::npos || first == last) {
    return std::nullopt;
  }
  const auto header = std::ranges::find(headers_, token.substr(0, first));
  if (header == headers_.end()) {
    return std::nullopt;
  }
  // Check the claims before the expensive signature: clients often resend expired tokens.
  auto claims = ReadClaims(token.substr(first + 1, last - first - 1), now_s);
  const Ed25519PublicKey& key = keys_[static_cast<std::size_t>(header - headers_.begin())].key;
  Ed25519Signature signature;
  if (!claims || !Base64DecodeInto(token.substr(last + 1), Base64Form::kUrl, signature) ||
      !VerifyEd25519(key, std::as_bytes(std::span(token.substr(0, last))), signature)) {
    return std::nullopt;
  }
  return claims;
}

std::string TokenVerifier::KeySetJson() const {
  return JsonObject([&](JsonWriter& json) {
    json.ObjectsField("keys", keys_, [&](const TokenKey& key) {
      json.Field("kty", "OKP");
      json.Field("crv", "Ed25519");
      json.Field("use", "sig");
      json.Field("alg", "EdDSA");
      json.Field("kid", key.id);
      json.Field("x", Base64Encode(key.key, Base64Form::kUrl));
    });
  });
}

}  // namespace lockstep
