// Authorizes a signed request: the key exists and is enabled, the signature covers the bytes that
// were sent, the key has the permission from this address, and the timestamp is close to the clock.
//
// A signature is an HMAC in hexadecimal digits, or an Ed25519 signature in base64 if the user has
// registered a public key. The checks run in this order:
//
//   -2014         the key is missing or malformed
//   -1102         the signature is missing
//                 (one HMAC is computed here, whether the key is known or not)
//   -2015         the key is unknown or disabled
//   -1022         the signature is wrong
//   -2015         the key lacks the permission, or may not be used from this address
//   -1001         the key is on hold after a start
//   -1102, -1100  timestamp and recvWindow are missing or malformed
//   -1131, -1021  recvWindow is too large, or the timestamp is outside it
//   -1022         an operator's bytes were signed for another route, or must name theirs
//
// So only a client that has the secret learns that its clock is wrong.
//
// An access token (auth/token.h) replaces the key and signature when a request has neither. The
// client sends it in the header `Authorization: Bearer …`, or once per connection. A token does not
// sign the request, so `timestamp` is optional; without it, only a nonce identifies a duplicate.
//
// Requests with the same `nonce` parameter (1 to 64 of [a-zA-Z0-9-_]) are duplicates, whatever
// their signed bytes. So a client may sign a retry with a new timestamp and still get the original
// response.
//
// When the machine's clock is stepped, the process's clock follows slowly (base/clock.h). Until it
// catches up, a request or token is accepted if either clock says that it is current.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "auth/key_store.h"
#include "base/clock.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/signed_text.h"
#include "net/web_handler.h"

namespace lockstep {

[[nodiscard]] std::uint32_t RequiredPermissions(Security security);

// The permissions that a request needs, and its endpoint, which is part of the request id.
struct AccessRequirements {
  std::uint32_t permissions = 0;
  std::uint64_t endpoint = 0;
  // The sender's numeric address. If it is unknown, a key with an address whitelist is rejected.
  std::string_view peer = {};
  std::uint32_t any_of = 0;  // roles; each of them suffices instead of `permissions`
  // For an operator's route: the result of RouteOf. Empty: the trading API.
  std::string_view route = {};
  // Replaces `endpoint` in a request id that comes from the signature. Two routes with the same
  // parameters share a value, so that the same signed bytes count as one request on both.
  std::optional<std::uint64_t> twin_endpoint = {};
  // Takes the id from the signature even if there is a nonce.
  bool prefers_signature = false;

  [[nodiscard]] bool IsMetBy(std::uint32_t granted) const {
    return (granted & permissions) == permissions || (granted & any_of) != 0;
  }
};

// Returns "METHOD /path". A path at a Coordinator becomes the path to which it is forwarded.
[[nodiscard]] std::string RouteOf(std::string_view method_and_path);
[[nodiscard]] std::string RouteOf(const HttpRequest& request);

struct CredentialHeaders {
  std::string_view api_key = {};  // X-MBX-APIKEY
  std::string_view token = {};    // the Authorization header after "Bearer "
  std::string_view pass = {};     // exempts the request from a KeyHold
};
[[nodiscard]] CredentialHeaders ReadCredentialHeaders(const HttpRequest& request);

class Authorization {
 public:
  // `keys` and `clock` must outlive this object.
  Authorization(const KeyStore& keys, const Clock& clock);

  // An API key in the signed text takes precedence over the header. Reads timestamp and recvWindow
  // from `reader`. `wall_ns` is the request's arrival time.
  [[nodiscard]] ApiResult<Identity> Check(const SignedText& text, const CredentialHeaders& headers,
                                          const AccessRequirements& required, std::int64_t wall_ns,
                                          ParameterReader& reader) const;

  // Returns the identity of a key that has READ permission from `peer`, for endpoints that need no
  // signature. Errors: -2014, -2015, -1001.
  [[nodiscard]] ApiResult<Identity> CheckKey(std::string_view key, std::string_view peer,
                                             std::int64_t wall_ns) const;

  // Returns the identity of an access token, without a request_id. Errors: -1002, -1001.
  [[nodiscard]] ApiResult<Identity> FindBearer(std::string_view token, std::int64_t wall_ns) const;

  // Returns the request's API key or session id for logging, even if the request is rejected.
  [[nodiscard]] std::string SenderName(const SignedText& text, const CredentialHeaders& headers,
                                       std::int64_t wall_ns) const;

  // Checks an unsigned request on a logged-on connection. `payload` is the text that a signature
  // would cover, and `id` is the WebSocket request id. Errors: -2015, and the timestamp errors
  // above.
  [[nodiscard]] ApiResult<Identity> CheckLogon(const Identity& logon, std::string_view payload,
                                               std::string_view id,
                                               const AccessRequirements& required,
                                               std::int64_t wall_ns, ParameterReader& reader) const;

  // Whether the key still exists, is enabled, belongs to the same account, and may READ from
  // `peer`.
  [[nodiscard]] bool StillValid(const Identity& identity, std::string_view peer) const;
  [[nodiscard]] std::uint64_t generation() const { return keys_.generation(); }

 private:
  // Returns why a key with a role may not use this signature on this route.
  [[nodiscard]] std::optional<ApiError> CheckRoute(const SignedText& text,
                                                   const RequestId& signature,
                                                   std::string_view route, std::int64_t wall_ns,
                                                   ParameterReader& reader) const;
  // Reports timestamp and recvWindow errors in `reader`.
  void CheckTime(std::int64_t wall_ns, ParameterReader& reader) const;
  [[nodiscard]] std::optional<TokenBearer> FindToken(std::string_view token,
                                                     std::int64_t wall_ns) const;
  // Converts a time on the process's clock to the machine's clock.
  [[nodiscard]] std::int64_t MachineNsAt(std::int64_t wall_ns) const;

  const KeyStore& keys_;
  const Clock& clock_;
  HmacSha256Key dummy_key_;  // stands in for an unknown key
};

}  // namespace lockstep
