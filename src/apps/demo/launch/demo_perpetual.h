// The commands that list the demo's perpetual and feed its index.
#pragma once

#include <string>

#include "admin/api/admin_client.h"
#include "apps/demo/launch/demo_processes.h"
#include "base/status.h"
#include "client/rest/rest_request.h"

namespace lockstep {

// Returns a client that signs with the admin key in `keys_directory`.
[[nodiscard]] AdminClient DemoAdminClient(const std::string& http_address,
                                          const std::string& keys_directory);

// `placement`: further parameters of the new symbol.
[[nodiscard]] Status ListDemoPerpetual(AdminClient& admin, RestParameters placement = {});

// All three feeds read the exchange's own BTCUSDT book. In production, each reads another venue.
[[nodiscard]] DemoCommand DemoFeederCommand(const std::string& http_address,
                                            const std::string& keys_directory);

}  // namespace lockstep
