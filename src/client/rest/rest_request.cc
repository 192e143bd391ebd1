#include "client/rest/rest_request.h"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/ascii.h"
#include "base/hex.h"
#include "client/credentials.h"
#include "net/http_request.h"
#include "protocol/decimal.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr int kAmountScale = 8;

bool IsUnreserved(char c) {
  return IsAlphanumeric(c) || c == '-' || c == '.' || c == '_' || c == '~';
}

void AppendEncoded(std::string_view value, std::string& to) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  for (const char c : value) {
    if (IsUnreserved(c)) {
      to.push_back(c);
      continue;
    }
    const auto byte = static_cast<unsigned char>(c);
    to.push_back('%');
    to.push_back(kDigits[byte >> 4U]);
    to.push_back(kDigits[byte & 0xfU]);
  }
}

std::string Target(std::string_view path, std::string_view query) {
  std::string target(path);
  if (!query.empty()) {
    target.append(1, '?').append(query);
  }
  return target;
}

}  // namespace

RestParameters& RestParameters::Add(std::string_view name, std::string_view value) {
  if (!text_.empty()) {
    text_.push_back('&');
  }
  AppendEncoded(name, text_);
  text_.push_back('=');
  AppendEncoded(value, text_);
  return *this;
}

RestParameters& RestParameters::Add(std::string_view name, std::uint64_t value) {
  return Add(name, std::to_string(value));
}

RestParameters& RestParameters::AddAmount(std::string_view name, std::int64_t amount_e8) {
  return Add(name, DecimalText(amount_e8, kAmountScale));
}

RestRequest MakePublicRequest(std::string_view path, const RestParameters& parameters) {
  return {.method = RestMethod::kGet, .target = Target(path, parameters.text()), .api_key = {}};
}

RestRequest MakeSignedRequest(RestMethod method, std::string_view path, RestParameters parameters,
                              const Credentials& credentials, std::int64_t timestamp_us,
                              std::uint32_t recv_window_ms) {
  parameters.Add("recvWindow", std::uint64_t{recv_window_ms});
  parameters.Add("timestamp", static_cast<std::uint64_t>(timestamp_us));
  const auto signed_target = [&](RestParameters all) {
    const std::string signature = SignatureOf(all.text(), credentials.api_secret);
    return Target(path, all.Add("signature", signature).text());
  };
  RestRequest request{
      .method = method, .target = signed_target(parameters), .api_key = credentials.api_key};
  constexpr std::array<std::string_view, 7> kOperatorRoots = {
      "/admin/", "/coordinator/", "/cluster/", "/node/", "/auth/", "/events/", "/metrics"};
  if (std::ranges::any_of(kOperatorRoots, [&](auto root) { return path.starts_with(root); })) {
    AddSignedRoute(parameters, method, path);
    request.target_without_route = std::exchange(request.target, signed_target(parameters));
  }
  return request;
}

void AddSignedRoute(RestParameters& parameters, RestMethod method, std::string_view path) {
  parameters.Add("signedRoute", std::string(NameOf(method)) + " " + std::string(path));
}

bool MayNotKnowSignedRoute(unsigned status, std::string_view body) {
  constexpr std::int64_t kUnreadParameters = -1104;
  // The Auth service has one code for all bad requests, so only its message tells them apart.
  constexpr std::int64_t kBadAuthRequest = -9101;
  if (status != 400) {
    return false;
  }
  const rapidjson::Document error = ParseJson(body);
  const std::int64_t code = JsonReader(error).Number("code");
  return code == kUnreadParameters ||
         (code == kBadAuthRequest &&
          FindJsonString(error, "msg").starts_with("Not all sent parameters were read"));
}

std::string SignatureOf(std::string_view text, std::string_view secret) {
  std::array<unsigned char, 32> mac{};
  unsigned int length = mac.size();
  HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()),
       reinterpret_cast<const unsigned char*>(text.data()), text.size(), mac.data(), &length);
  return HexEncode(std::as_bytes(std::span(mac)));
}

}  // namespace lockstep
