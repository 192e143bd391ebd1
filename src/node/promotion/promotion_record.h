// How far `lockstep cluster promote` has got, in DATA/promotion.json.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/status.h"

namespace lockstep {

struct ExchangeConfig;

// Once the record exists, the node never runs as a standby again, and so grants no more leases.
struct PromotionRecord {
  std::string seed{};  // the directory of the seed for other members; empty: there are none
  // These three are set before the seed replaces the standby's data.
  std::int64_t position = 0;
  std::string report{};
  std::string report_json{};
  bool is_done = false;
  bool has_grown = false;  // other members have joined, and may trade without this node
};

// Returns nullopt if no promotion has begun. kCorruption, kIoError.
[[nodiscard]] Result<std::optional<PromotionRecord>> ReadPromotionRecord(
    const std::string& data_directory);
[[nodiscard]] Status WritePromotionRecord(const std::string& data_directory,
                                          const PromotionRecord& record);

// Turns the settings of a promoted standby into those of a cluster with one member. Fails if the
// promotion is unfinished, or if there are more members and the settings do not name them.
[[nodiscard]] Status ApplyPromotion(ExchangeConfig& config);

// Call before a member takes part in elections. May set `has_grown` on a promoted standby.
[[nodiscard]] Status NoteGrowth(const ExchangeConfig& config);

}  // namespace lockstep
