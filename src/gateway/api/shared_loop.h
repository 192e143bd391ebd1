// What the Binance gateway and the admin gateway share on the first trading loop.
#pragma once

#include <cstdint>
#include <optional>

#include "gateway/api/api_error.h"

namespace lockstep {

class CommandsInFlight;
class EgressPublisher;
class IngressAdapter;
class LeaderRouter;
class ReferenceData;

// An event ring has few readers, so a second gateway on a loop borrows these from the first.
struct SharedLoop {
  IngressAdapter& ingress;
  EgressPublisher& egress;
  const ReferenceData& reference;
  CommandsInFlight& in_flight;
  LeaderRouter& leader_router;
  std::uint64_t first_session;  // the first session id that the second gateway may use
};

enum class TradingRefusal : std::uint8_t { kNone, kStorageFailed, kShuttingDown };

// Returns the error for rejected commands; empty if commands are accepted.
[[nodiscard]] constexpr std::optional<ErrorKind> ErrorOf(TradingRefusal refusal) {
  switch (refusal) {
    case TradingRefusal::kNone:
      break;
    case TradingRefusal::kStorageFailed:
      return ErrorKind::kBusy;
    case TradingRefusal::kShuttingDown:
      return ErrorKind::kShuttingDown;
  }
  return std::nullopt;
}

}  // namespace lockstep
