#include "testing/support/secret_user.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <ctime>
#include <string>
#include <string_view>
#include <vector>

#include "client/rest/spot_api.h"
#include "client/rest/stream_client.h"
#include "client/sbe_client.h"
#include "services/auth/credentials/totp.h"
#include "testing/support/await_account.h"
#include "testing/support/http_get.h"
#include "testing/support/limit_order.h"

namespace lockstep::testing_system {
namespace {

constexpr char kWrongPassword[] = "a slip of the fingers";
constexpr char kNewPassword[] = "four better random words";

std::string Quoted(const std::string& name, const std::string& value) {
  return "\"" + name + "\":\"" + value + "\"";
}

// Decodes base32 (RFC 4648) without padding.
std::vector<std::byte> FromBase32(std::string_view text) {
  constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  std::vector<std::byte> bytes;
  unsigned bits = 0;
  unsigned value = 0;
  for (const char c : text) {
    value = value << 5U | static_cast<unsigned>(kDigits.find(c));
    bits += 5;
    if (bits >= 8) {
      bits -= 8;
      bytes.push_back(static_cast<std::byte>(value >> bits));
    }
  }
  return bytes;
}

}  // namespace

SecretUser::SecretUser(const std::string& auth_address, testing_support::SecretSearch& search)
    : auth_address_(auth_address), search_(search), user_(auth_address) {
  search_.Add("the password", kPassword);
  search_.Add("a wrong password", kWrongPassword);
  search_.Add("the new password", kNewPassword);
}

std::string SecretUser::Secret(const std::string& json, const std::string& member) {
  std::string secret = JsonMember(json, member);
  search_.Add(member, secret);
  return secret;
}

void SecretUser::Register(const std::string& name) {
  name_ = name;
  const std::string user = Quoted("name", name) + ",";
  account_ = JsonMember(
      user_.Send("POST", "user", "{" + user + Quoted("password", kPassword) + "}"), "accountId");
  user_.Send("POST", "login", "{" + user + Quoted("password", kWrongPassword) + "}", 401);
  const std::string tokens =
      user_.Send("POST", "login", "{" + user + Quoted("password", kPassword) + "}");
  static_cast<void>(Secret(tokens, "accessToken"));
  const std::string refreshed = user_.Send(
      "POST", "refresh", "{" + Quoted("refreshToken", Secret(tokens, "refreshToken")) + "}");
  static_cast<void>(Secret(refreshed, "refreshToken"));
  user_.SetToken(Secret(refreshed, "accessToken"));
  key_ = user_.CreateKey();
  search_.Add("secretKey", key_.api_secret);
}

void SecretUser::Trade(const std::string& http_address, const std::string& sbe_address) {
  ASSERT_NO_FATAL_FAILURE(testing_support::AwaitAccount(http_address, key_));
  SpotApi api(http_address, key_);
  const auto order =
      api.PlaceOrder(testing_support::LimitOrder("BUY", 50'000'00'000'000, 1'000'000));
  EXPECT_TRUE(order) << order.error().message();
  const auto stream = OpenUserDataStream(http_address, key_);
  EXPECT_TRUE(stream) << stream.error().message();
  auto session = SbeClient::Connect(sbe_address);
  ASSERT_TRUE(session) << session.error().message();
  EXPECT_TRUE((*session)->Logon(key_));

  // Swap the API key and its secret.
  const Credentials swapped{.api_key = key_.api_secret, .api_secret = key_.api_key};
  EXPECT_FALSE(SpotApi(http_address, swapped).Account());
  EXPECT_FALSE(OpenUserDataStream(http_address, swapped));
  session = SbeClient::Connect(sbe_address);
  EXPECT_TRUE(session && !(*session)->Logon(swapped));
  const std::string& secret = key_.api_secret;
  for (const std::string& path :
       {"/api/v3/account?timestamp=1&signature=" + secret, "/api/v3/order?symbol=" + secret,
        "/" + secret, "/admin/v1/assets?apiKey=" + key_.api_key + "&signature=" + secret}) {
    EXPECT_GE(
        HttpSend(http_address, "GET", path, "", "X-MBX-APIKEY: " + key_.api_key + "\r\n").status,
        400)
        << path;
  }
  EXPECT_GE(HttpSend(http_address, "NONSENSE " + secret, "/", "").status, 400);
}

void SecretUser::ChangeEverything() {
  // Send passwords in fields where none are expected.
  user_.Send("POST", "login", Quoted("password", kPassword), 400);
  user_.Send("POST", "login", "{" + Quoted(kPassword, name_) + "}", 400);
  EXPECT_GE(HttpGet(auth_address_, "/auth/v1/login?password=four+better+random+words").status, 400);

  user_.Send("PUT", "password",
             "{" + Quoted("password", kPassword) + "," + Quoted("newPassword", kNewPassword) + "}");
  const std::string password = "{" + Quoted("password", kNewPassword) + "}";
  const std::string offer = user_.Send("POST", "authenticator", password);
  const std::vector<std::byte> totp = FromBase32(Secret(offer, "secret"));
  search_.Add("the authenticator's secret", {reinterpret_cast<const char*>(totp.data()), 20});
  const std::string codes = user_.Send(
      "PUT", "authenticator", "{" + Quoted("code", TotpCode(totp, std::time(nullptr))) + "}");
  const std::size_t first = codes.find("[\"") + 2;
  const std::string code = codes.substr(first, codes.find('"', first) - first);
  search_.Add("a recovery code", code);
  const std::string rotated =
      user_.Send("POST", "key/rotation",
                 "{" + Quoted("apiKey", key_.api_key) + "," + Quoted("code", code) + "}");
  static_cast<void>(Secret(rotated, "secretKey"));
}

}  // namespace lockstep::testing_system
