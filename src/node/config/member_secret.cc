#include "node/config/member_secret.h"

#include <string_view>

#include "base/hex.h"
#include "base/os/data_directory.h"

namespace lockstep {
namespace {

Result<MasterKey> DeriveMemberSecret(const ExchangeConfig& config, std::string_view purpose) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto key, MasterKey::LoadShared(MemberSecretFile(config)));
  return key.Derive(purpose);
}

}  // namespace

std::string MemberSecretFile(const ExchangeConfig& config) {
  return config.auth.secret.empty() ? data_part::kMasterKey.In(config.KeyDirectory())
                                    : config.auth.secret;
}

Result<MasterKey> MemberSecret(const ExchangeConfig& config) {
  return DeriveMemberSecret(config, "lockstep members of a cluster 1");
}

std::string StatusToken(const ExchangeConfig& config) {
  const std::vector<std::string> tokens = AcceptedStatusTokens(config);
  return tokens.empty() ? "" : tokens.front();
}

std::vector<std::string> AcceptedStatusTokens(const ExchangeConfig& config) {
  const auto secret = DeriveMemberSecret(config, "lockstep status of a member 1");
  std::vector<std::string> tokens;
  for (const MasterKey* key = secret ? &*secret : nullptr; key != nullptr; key = key->second()) {
    tokens.push_back(HexEncode(key->bytes()));
  }
  return tokens;
}

}  // namespace lockstep
