#pragma once

#include <string>

#include "client/credentials.h"

namespace lockstep::testing_support {

// Waits until a new key works. Shortly after the Auth service responds, the key reaches the gateway
// and the exchange opens its account. Fails the test after 20 s.
void AwaitAccount(const std::string& http_address, const Credentials& key);

}  // namespace lockstep::testing_support
