// The ResponseBuilder of a spot cancel-all: lists the cancelled orders part by part.
//
// Cost: proportional to the part, because a long list is never moved in memory.
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <string>

#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/command_outcome.h"
#include "gateway/binance/spot/order_responses.h"

namespace lockstep {

class CancelAllResponse {
 public:
  CancelAllResponse(const ResponseStyle& style, const RequestId& id) : style_(style), id_(id) {}

  // Returns an empty response for all parts but the last.
  ApiResponse operator()(const CommandOutcome& part);

 private:
  [[nodiscard]] std::string ToJsonArray(const CommandOutcome& part) const;
  // Drops a part for which there is no room.
  void Append(const CommandOutcome& part);

  ResponseStyle style_;
  RequestId id_;
  std::string list_;  // a JSON array, or empty
  std::uint64_t listed_ = 0;
};

}  // namespace lockstep
