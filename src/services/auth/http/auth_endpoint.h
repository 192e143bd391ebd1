// The table of the service's endpoints, which docs/reference/openapi-auth.yaml describes too.
//
// An endpoint reads its request and responds with JSON. A request body is one JSON object; requests
// without a body have their parameters in the query string. Operators sign form parameters instead.
// Threads: any.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "auth/key_store.h"
#include "net/web_handler.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/auth_service.h"

namespace lockstep {

struct AuthRequest {
  Caller caller;
  std::string access_token;  // from the Authorization header; empty: none
  std::string query;
  std::string body;
  std::string api_key = {};  // from the X-MBX-APIKEY header; empty: none
  // The keys that verify a signed request; null: the service's own keys.
  const KeyStore* keys = nullptr;
  bool is_counted = true;  // towards the user's changes per hour
};

struct AuthEndpoint {
  HttpMethod method;
  std::string_view path;
  // The endpoint hashes a password, which is slow.
  bool is_slow;
  AuthResult<std::string> (*handler)(AuthService& service, const AuthRequest& request);
};

[[nodiscard]] std::span<const AuthEndpoint> AuthEndpoints();

}  // namespace lockstep
