// The programs of the services' hosts: production classes, wired as in src/node/services.
#pragma once

#include <string>

#include "auth/crypto/master_key.h"
#include "auth/key_store.h"
#include "base/status.h"
#include "client/routing/partition_follower.h"
#include "client/routing/partition_view.h"
#include "testing/continuity/host.h"

namespace lockstep::continuity {

// A cluster's sites are named a1, a2 and so on. Each promotion moves it to the next.
inline constexpr int kMaxSites = 3;

// The operator's secrets, which no fault destroys.
[[nodiscard]] MasterKey SharedSecret();
[[nodiscard]] const KeyStore& OperatorKeys();

[[nodiscard]] PartitionFollower::Options FollowerOptions(const Host& host, PartitionView& view);

Status RunAuthService(Host& host);
Status RunCoordinator(Host& host);
Status RunEdge(Host& host);
// Reaches the custody cluster under the name "custody".
Status RunConnector(const std::string& chain_path);

}  // namespace lockstep::continuity
