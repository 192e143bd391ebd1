#include "node/services/member_key.h"

#include <algorithm>
#include <expected>
#include <span>
#include <utility>

#include "auth/crypto/hmac.h"
#include "auth/crypto/master_key.h"
#include "base/hex.h"
#include "base/strong_id.h"
#include "node/config/member_addresses.h"
#include "node/services/node_keys.h"

namespace lockstep {
namespace {

std::string NameOf(std::int32_t member) { return "lockstepMember" + std::to_string(member); }

Result<std::string> SharedSecret(const ExchangeConfig& config) {
  const auto key =
      MasterKey::Load(config.auth.secret.empty() ? NodeKeys::DirectoryOf(config) + "/master.key"
                                                 : config.auth.secret);
  if (!key) {
    return std::unexpected(key.error());
  }
  static constexpr std::string_view kPurpose = "lockstep members of a cluster 1";
  return HexEncode(HmacSha256Key(key->bytes()).Sign({std::as_bytes(std::span(kPurpose))}));
}

}  // namespace

Result<Credentials> MemberCredentials(const ExchangeConfig& config) {
  auto secret = SharedSecret(config);
  if (!secret) {
    return std::unexpected(secret.error());
  }
  return Credentials{.api_key = config.is_standby ? kStandbyKeyName : NameOf(config.member),
                     .api_secret = std::move(*secret)};
}

Result<std::unique_ptr<ListenKeySync>> StartListenKeySync(const ExchangeConfig& config,
                                                          ListenKeys& keys, const Clock& clock) {
  auto digits = SharedSecret(config);
  if (!digits) {
    // Without an Auth service, a missing `auth.secret` does not keep a node from starting.
    ExchangeConfig without_secret = config;
    without_secret.auth.secret.clear();
    digits = SharedSecret(without_secret);
  }
  auto secret = digits ? MasterKey::FromHex(*digits) : std::unexpected(digits.error());
  if (!secret) {
    return std::unexpected(secret.error());
  }
  std::vector<std::string> peers;
  for (const ClusterMember& member : config.members) {
    if (member.id != config.member) {
      peers.push_back(PeerAddressOf(member));
    }
  }
  return std::make_unique<ListenKeySync>(keys, clock, std::move(*secret),
                                         config.data_directory + "/listen-keys.sealed", peers);
}

MemberKeys::MemberKeys(const ExchangeConfig& config) {
  const auto secret = SharedSecret(config);
  if (!secret) {
    return;
  }
  record_ = std::make_shared<const KeyRecord>(AccountId(), kPermissionAdmin, true, *secret);
  for (const ClusterMember& member : config.members) {
    names_.push_back(NameOf(member.id));
  }
  names_.emplace_back(kStandbyKeyName);
}

std::shared_ptr<const KeyRecord> MemberKeys::Find(std::string_view api_key) const {
  return std::ranges::find(names_, api_key) == names_.end() ? nullptr : record_;
}

}  // namespace lockstep
