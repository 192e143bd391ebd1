// The secret with which a cluster's members recognise each other over HTTP.
//
// It derives from [auth] secret if that is set, otherwise from the master key of the API keys,
// which is the same on every node (docs/operate/operations.md).
#pragma once

#include <string>
#include <vector>

#include "auth/crypto/master_key.h"
#include "base/status.h"
#include "node/config/exchange_config.h"

namespace lockstep {

[[nodiscard]] std::string MemberSecretFile(const ExchangeConfig& config);

// Returns the errors of MasterKey::LoadShared.
[[nodiscard]] Result<MasterKey> MemberSecret(const ExchangeConfig& config);

// A member sends this token in place of an API key to read another member's full status; it grants
// nothing else. It has no timestamp, so that members with wrong clocks still see each other. Empty
// if the secret cannot be loaded.
[[nodiscard]] std::string StatusToken(const ExchangeConfig& config);
// StatusToken and, while the secret is being rotated, the token of the other secret.
[[nodiscard]] std::vector<std::string> AcceptedStatusTokens(const ExchangeConfig& config);

}  // namespace lockstep
