// Decides whether a signed request is accepted: the key exists and is enabled, the signature covers
// the sent bytes, the key may do this from this address, and the timestamp is close to the clock.
//
// A signature is an HMAC in hexadecimal digits, or an Ed25519 signature in base64 if the user has
// registered a public key. The checks run in this order:
//
//   -2014         there is no key, or the text cannot be a key
//   -1102         there is no signature
//                 (one HMAC is computed here, whether the key is known or not)
//   -2015         the key is unknown or disabled
//   -1022         the signature is wrong
//   -2015         the key lacks the permission, or may not be used from this address
//   -1102, -1100  timestamp and recvWindow are missing or malformed
//   -1131, -1021  recvWindow is too large, or the timestamp is outside of it
//
// So only the holder of the secret learns that the clock is wrong.
//
// An access token (auth/token.h) replaces key and signature when the request has neither. It comes
// in the header `Authorization: Bearer …`, or once for a connection. It proves nothing about the
// request, so `timestamp` may be left out; but then no two requests are the same, unless they have
// a nonce.
//
// With the parameter `nonce` (1 to 64 of [a-zA-Z0-9-_]), requests with the same nonce are the same
// request, whatever their signed bytes. So a client may sign its second attempt with a new
// timestamp and still gets the first answer.
//
// After the machine's clock was set, the process's clock follows slowly (base/clock.h). Until then,
// a request or token is accepted if it is in time by either clock.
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

// What a request needs of its key, and the endpoint, which is a part of the request's id.
struct Demand {
  std::uint32_t permissions = 0;
  std::uint64_t endpoint = 0;
  // The sender's numeric address. If it is unknown, a key that is bound to addresses is refused.
  std::string_view peer = {};
};

// What the headers of a request say about its sender.
struct SenderHeaders {
  std::string_view api_key = {};  // X-MBX-APIKEY
  std::string_view token = {};    // of Authorization, after "Bearer "
};
[[nodiscard]] SenderHeaders HeadersOf(const HttpRequest& request);

class Authorization {
 public:
  // Both outlive this.
  Authorization(const KeyStore& keys, const Clock& clock);

  // An API key in the signed text is preferred to that of the headers. Reads timestamp and
  // recvWindow from `reader`. `wall_ns`: when the request came.
  [[nodiscard]] ApiResult<Identity> Check(const SignedText& text, const SenderHeaders& headers,
                                          const Demand& demand, std::int64_t wall_ns,
                                          ParameterReader& reader) const;

  // The identity of a key that may READ from `peer`, for Binance's requests that need no signature. Errors:
  // -2014, -2015.
  [[nodiscard]] ApiResult<Identity> CheckKey(std::string_view key, std::string_view peer,
                                             std::int64_t wall_ns) const;

  // The identity that an access token stands for, without a request_id. Error: -1002.
  [[nodiscard]] ApiResult<Identity> FindBearer(std::string_view token, std::int64_t wall_ns) const;

  // The name of the key or session that the request uses, for logs, even if it is refused.
  [[nodiscard]] std::string NameOfSender(const SignedText& text, const SenderHeaders& headers,
                                         std::int64_t wall_ns) const;

  // Checks an unsigned request on a connection that `logon` has logged on to. `payload` is the text
  // that would be signed, `id` the request's own id. Errors: -2015, and those of the timestamp as
  // above.
  [[nodiscard]] ApiResult<Identity> CheckLogon(const Identity& logon, std::string_view payload,
                                               std::string_view id, const Demand& demand,
                                               std::int64_t wall_ns, ParameterReader& reader) const;

  // Whether the key still exists, is enabled, belongs to the same account, and may READ from
  // `peer`.
  [[nodiscard]] bool StillValid(const Identity& identity, std::string_view peer) const;
  [[nodiscard]] std::uint64_t generation() const { return keys_.generation(); }

 private:
  // Reports errors of timestamp and recvWindow in `reader`.
  void CheckTime(std::int64_t wall_ns, ParameterReader& reader) const;
  [[nodiscard]] std::optional<TokenBearer> FindToken(std::string_view token,
                                                     std::int64_t wall_ns) const;
  // What the machine's clock showed when the process's clock showed `wall_ns`.
  [[nodiscard]] std::int64_t MachineNsAt(std::int64_t wall_ns) const;

  const KeyStore& keys_;
  const Clock& clock_;
  HmacSha256Key nobody_;  // used in place of a key that was not found
};

}  // namespace lockstep
