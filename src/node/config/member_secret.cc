#include "node/config/member_secret.h"

#include <cstddef>
#include <span>

#include "auth/crypto/hmac.h"
#include "auth/crypto/master_key.h"
#include "base/hex.h"
#include "base/os/data_directory.h"
#include "base/strings.h"

namespace lockstep {
namespace {

Result<std::string> DeriveMemberSecret(const ExchangeConfig& config, std::string_view purpose) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto key, MasterKey::Load(MemberSecretFile(config)));
  return HexEncode(HmacSha256Key(key.bytes()).Sign({AsBytes(purpose)}));
}

}  // namespace

std::string MemberSecretFile(const ExchangeConfig& config) {
  return config.auth.secret.empty() ? data_part::kMasterKey.In(config.KeyDirectory())
                                    : config.auth.secret;
}

Result<std::string> MemberSecret(const ExchangeConfig& config) {
  return DeriveMemberSecret(config, "lockstep members of a cluster 1");
}

std::string StatusToken(const ExchangeConfig& config) {
  return DeriveMemberSecret(config, "lockstep status of a member 1").value_or("");
}

}  // namespace lockstep
