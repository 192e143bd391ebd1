// Measures a failover as a trader sees it. The drill sends orders through the Binance API while the
// leader is killed, then checks that the exchange has recorded each acknowledged order once.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>

#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/spot_responses.h"

namespace lockstep {

inline constexpr std::string_view kDrillSymbol = "BTCUSDT";

struct DrillAcknowledgement {
  std::string client_order_id;
  std::uint64_t order_id = 0;
  std::int64_t received_ns = 0;
};

struct DrillResult {
  std::int64_t pause_ns = 0;  // the longest time without an acknowledgement, from the kill on
  std::size_t acknowledged = 0;
  std::size_t survived = 0;    // recorded under the acknowledged order id
  std::size_t duplicated = 0;  // recorded more than once

  [[nodiscard]] bool IsClean() const { return survived == acknowledged && duplicated == 0; }
};

// Calls `kill_leader` once, on the caller's thread, while orders flow. The orders expire without a
// fill. Errors: see SpotApi. If the first orders are rejected, nothing is killed.
[[nodiscard]] Result<DrillResult> RunFailoverDrill(const std::string& http_address,
                                                   const Credentials& key,
                                                   const std::function<void()>& kill_leader);

[[nodiscard]] DrillResult JudgeDrill(std::span<const DrillAcknowledgement> acknowledgements,
                                     std::int64_t killed_ns, std::span<const SpotOrder> recorded);

}  // namespace lockstep
