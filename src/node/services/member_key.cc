#include "node/services/member_key.h"

#include <algorithm>
#include <utility>

#include "auth/crypto/master_key.h"
#include "base/hex.h"
#include "base/os/data_directory.h"
#include "base/strings.h"
#include "base/strong_id.h"
#include "node/config/member_addresses.h"
#include "node/config/member_secret.h"

namespace lockstep {
namespace {

std::string NameOf(std::int32_t member) { return "lockstepMember" + std::to_string(member); }

}  // namespace

Result<Credentials> MemberCredentials(const ExchangeConfig& config) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto secret, MemberSecret(config));
  return Credentials{.api_key = config.is_standby ? kStandbyKeyName : NameOf(config.member),
                     .api_secret = HexEncode(secret.bytes())};
}

Result<std::unique_ptr<ListenKeySync>> StartListenKeySync(const ExchangeConfig& config,
                                                          ListenKeys& keys, const Clock& clock) {
  auto secret = MemberSecret(config);
  if (!secret) {
    // Without an Auth service, a missing `auth.secret` does not keep a node from starting.
    ExchangeConfig without_secret = config;
    without_secret.auth.secret.clear();
    LOCKSTEP_ASSIGN_OR_RETURN(secret, MemberSecret(without_secret));
  }
  std::vector<std::string> peers;
  for (const ClusterMember& member : config.members) {
    if (member.id != config.member) {
      peers.push_back(PeerAddressOf(member));
    }
  }
  return std::make_unique<ListenKeySync>(keys, clock, std::move(*secret),
                                         data_part::kListenKeys.In(config.data_directory), peers);
}

MemberKeys::MemberKeys(const ExchangeConfig& config) {
  const auto secret = MemberSecret(config);
  if (!secret) {
    return;
  }
  auto record =
      std::make_shared<KeyRecord>(AccountId(), kPermissionAdmin, true, HexEncode(secret->bytes()));
  if (const MasterKey* const second = secret->second()) {
    record->second_hmac = std::make_unique<HmacSha256Key>(AsBytes(HexEncode(second->bytes())));
  }
  record_ = std::move(record);
  for (const ClusterMember& member : config.members) {
    names_.push_back(NameOf(member.id));
  }
  // A cluster of one does not know its future members, which copy its data.
  constexpr std::int32_t kGrownMembers = 5;
  for (std::int32_t id = 0; config.members.size() == 1 && id < kGrownMembers; ++id) {
    names_.push_back(NameOf(id));
  }
  names_.emplace_back(kStandbyKeyName);
}

std::shared_ptr<const KeyRecord> MemberKeys::Find(std::string_view api_key) const {
  return std::ranges::find(names_, api_key) == names_.end() ? nullptr : record_;
}

}  // namespace lockstep
