#include "testing/support/auth_user.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <string>

#include "client/credentials.h"
#include "testing/support/http_get.h"

namespace lockstep::testing_system {
namespace {

// Longer than the service waits for an unresponsive store.
constexpr std::int64_t kTimeoutMs = 20'000;

}  // namespace

std::string JsonMember(const std::string& json, const std::string& name) {
  const std::string key = "\"" + name + "\":";
  const std::size_t at = json.find(key);
  if (at == std::string::npos) {
    ADD_FAILURE() << "no " << name << " in " << json;
    return {};
  }
  const std::size_t begin = at + key.size();
  return json[begin] == '"' ? json.substr(begin + 1, json.find('"', begin + 1) - begin - 1)
                            : json.substr(begin, json.find_first_of(",}]", begin) - begin);
}

std::string AuthUser::Send(const std::string& method, const std::string& path,
                           const std::string& body, int status) {
  const std::string headers =
      token_.empty() ? std::string() : "Authorization: Bearer " + token_ + "\r\n";
  const HttpResponse response =
      HttpSend(address_, method, "/auth/v1/" + path, body, headers, kTimeoutMs);
  EXPECT_EQ(response.status, status) << method << " " << path << ": " << response.body;
  return response.body;
}

std::string AuthUser::RegisterAndLogIn(const std::string& name) {
  const std::string credentials = R"({"name":")" + name + R"(","password":")" + kPassword + "\"}";
  const std::string user = Send("POST", "user", credentials);
  token_ = JsonMember(Send("POST", "login", credentials), "accessToken");
  return JsonMember(user, "accountId");
}

Credentials AuthUser::CreateKey(const std::string& more) {
  const std::string key = Send("POST", "key", R"({"permissions":["READ","TRADE"])" + more + "}");
  return {.api_key = JsonMember(key, "apiKey"), .api_secret = JsonMember(key, "secretKey")};
}

}  // namespace lockstep::testing_system
