// The key with which a cluster member authenticates when it requests a copy of another member's
// data. Its secret is that of config/member_secret.h. The key is only valid for the route /cluster.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "auth/feed/listen_key_sync.h"
#include "auth/key_store.h"
#include "auth/listen_keys.h"
#include "base/clock.h"
#include "base/status.h"
#include "client/credentials.h"
#include "node/config/exchange_config.h"

namespace lockstep {

// The standby's API key; its secret is the same as the members'.
inline constexpr const char* kStandbyKeyName = "lockstepStandby";

// This node's key. Returns the errors of MasterKey::Load.
[[nodiscard]] Result<Credentials> MemberCredentials(const ExchangeConfig& config);

// Saves the node's listenKeys and shares them with the other members, sealed with the members'
// secret. Returns the errors of MasterKey::Load.
[[nodiscard]] Result<std::unique_ptr<ListenKeySync>> StartListenKeySync(
    const ExchangeConfig& config, ListenKeys& keys, const Clock& clock);

// The keys of all members and of the standby. They belong to no account.
// Threads: any.
class MemberKeys final : public KeyStore {
 public:
  // If the secret cannot be loaded, the store is empty.
  explicit MemberKeys(const ExchangeConfig& config);

  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const override;
  [[nodiscard]] std::uint64_t generation() const override { return 0; }

 private:
  std::vector<std::string> names_;
  std::shared_ptr<const KeyRecord> record_;
};

}  // namespace lockstep
