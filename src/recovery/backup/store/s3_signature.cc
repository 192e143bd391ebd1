#include "recovery/backup/store/s3_signature.h"

#include <openssl/evp.h>

#include <array>
#include <cctype>
#include <ctime>
#include <span>

#include "auth/crypto/hmac.h"
#include "base/hex.h"
#include "base/strings.h"

namespace lockstep {
namespace {

std::string Sha256Digits(std::string_view bytes) {
  std::array<unsigned char, 32> sum{};
  EVP_Digest(bytes.data(), bytes.size(), sum.data(), nullptr, EVP_sha256(), nullptr);
  return HexEncode(std::as_bytes(std::span(sum)));
}

std::string EscapeS3Parameter(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string escaped;
  for (const char letter : text) {
    const auto byte = static_cast<unsigned char>(letter);
    if (std::isalnum(byte) != 0 || std::string_view("-._~").contains(letter)) {
      escaped += letter;
    } else {
      escaped += {'%', kDigits[byte >> 4U], kDigits[byte & 15U]};
    }
  }
  return escaped;
}

std::string AmazonTime(std::time_t seconds) {
  std::tm utc{};
  gmtime_r(&seconds, &utc);
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%Y%m%dT%H%M%SZ", &utc)};
}

}  // namespace

std::string S3QueryText(const S3Fields& parameters) {
  std::string text;
  for (const auto& [name, value] : parameters) {
    text += (text.empty() ? "" : "&") + name + "=" + EscapeS3Parameter(value);
  }
  return text;
}

S3Fields SignedS3Headers(const S3Message& message, const S3Settings& settings,
                         std::int64_t unix_seconds) {
  const std::string time = AmazonTime(unix_seconds);
  const std::string body_hash = Sha256Digits(message.body);
  S3Fields headers = message.headers;
  headers["host"] = settings.origin.substr(settings.origin.find("//") + 2);
  headers["x-amz-content-sha256"] = body_hash;
  headers["x-amz-date"] = time;
  if (!settings.session_token.empty()) {
    headers["x-amz-security-token"] = settings.session_token;
  }
  std::string request = message.method + "\n" + message.path + "\n" + message.query + "\n";
  std::string names;
  for (const auto& [name, value] : headers) {
    request += name + ":" + value + "\n";
    names += (names.empty() ? "" : ";") + name;
  }
  request += "\n" + names + "\n" + body_hash;

  const std::string day = time.substr(0, 8);
  const std::string scope = day + "/" + settings.region + "/s3/aws4_request";
  const std::string summary = "AWS4-HMAC-SHA256\n" + time + "\n" + scope + "\n";
  Mac derived = HmacSha256Key(AsBytes("AWS4" + settings.secret_key)).Sign({AsBytes(day)});
  for (const std::string& part :
       {settings.region, std::string("s3"), std::string("aws4_request")}) {
    derived = HmacSha256Key(derived).Sign({AsBytes(part)});
  }
  const HmacSha256Key key(derived);
  headers["authorization"] =
      "AWS4-HMAC-SHA256 Credential=" + settings.access_key + "/" + scope +
      ",SignedHeaders=" + names +
      ",Signature=" + HexEncode(key.Sign({AsBytes(summary), AsBytes(Sha256Digits(request))}));
  return headers;
}

}  // namespace lockstep
