// Fuzzes signature verification. Input: query, a zero byte, body. Checks that no request without a
// correct signature is accepted, that the same request with its signature is accepted, and that
// changing one digit of the signature or one byte of the request is detected.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "auth/crypto/hmac.h"
#include "auth/key_store.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/hex.h"
#include "gateway/api/authorization.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/api/signed_text.h"
#include "protocol/reference_data.h"
#include "testing/support/one_key.h"

namespace lockstep {
namespace {

constexpr std::string_view kApiKey = "k";
constexpr std::string_view kSecret = "nobody guesses this";
constexpr std::int64_t kNowNs = 1'700'000'000'000'000'000;
constexpr int kInvalidSignature = -1022;

std::span<const std::byte> Bytes(std::string_view text) { return std::as_bytes(std::span(text)); }

enum class Verdict : std::uint8_t { kMalformed, kUnsigned, kSigned };

// kSigned: the signature is correct, whatever other errors there are.
Verdict Verify(std::string_view query, std::string_view body) {
  static const testing_support::OneKey keys(std::string(kApiKey), AccountId(1), kPermissionRead,
                                            kSecret);
  static const SystemClock clock;
  static const Authorization authorization(keys, clock);
  Parameters parameters;
  if (parameters.AddUrlEncoded(query, body)) {
    return Verdict::kMalformed;
  }
  const ReferenceData reference;
  ParameterReader reader(parameters, reference);
  const auto identity = authorization.Check(FindSignedText(query, body), {.api_key = kApiKey},
                                            {.permissions = kPermissionRead}, kNowNs, reader);
  if (identity) {
    LOCKSTEP_ASSERT(identity->account == AccountId(1) && !identity->request_id.IsNone());
    return Verdict::kSigned;
  }
  // These errors come from the timestamp and nonce checks, which follow the signature check.
  const int code = identity.error().code;
  const bool is_later_check = code == -1021 || code == -1131 || code == -1105 || code == -1130 ||
                              code == -1100 ||
                              (code == -1102 && !identity.error().message.contains("signature"));
  LOCKSTEP_ASSERT(is_later_check || code == kInvalidSignature || code == -1102 || code == -2014 ||
                  code == -2015);
  return is_later_check ? Verdict::kSigned : Verdict::kUnsigned;
}

void RunOne(std::string_view input) {
  const std::size_t middle = std::min(input.find('\0'), input.size());
  const std::string query(input.substr(0, middle));
  const std::string body(input.substr(std::min(middle + 1, input.size())));
  LOCKSTEP_ASSERT(Verify(query, body) != Verdict::kSigned);
  if (query.contains("signature") || body.contains("signature")) {
    return;  // the first signature would be used, not ours
  }
  const std::string separator = query.empty() ? "signature=" : "&signature=";
  std::string signature =
      HexEncode(HmacSha256Key(Bytes(kSecret)).Sign({Bytes(query), Bytes(body)}));
  if (Verify(query + separator + signature, body) == Verdict::kMalformed) {
    return;
  }
  LOCKSTEP_ASSERT(Verify(query + separator + signature, body) == Verdict::kSigned);
  if (!body.empty()) {
    std::string changed = body;
    changed.back() = changed.back() == 'a' ? 'b' : 'a';
    LOCKSTEP_ASSERT(Verify(query + separator + signature, changed) != Verdict::kSigned);
  }
  char& digit = signature[input.size() % signature.size()];
  digit = digit == '0' ? '1' : '0';
  LOCKSTEP_ASSERT(Verify(query + separator + signature, body) == Verdict::kUnsigned);
}

}  // namespace
}  // namespace lockstep

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  lockstep::RunOne({reinterpret_cast<const char*>(data), size});
  return 0;
}
