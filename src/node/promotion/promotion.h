// Turns the data directory of a stopped standby into that of a new cluster's member.
//
// 1. Replays the standby's log, and catches up. After an error, the node is still a standby.
// 2. Writes the promotion record. From here on, the node starts only once the promotion is done.
// 3. Fences the old cluster and drains its log, or else waits until its lease has run out.
// 4. Builds a seed, and installs it atomically in place of the standby's data.
//
// A second run continues an interrupted promotion, or returns the record of a finished one.
#pragma once

#include <string>

#include "base/status.h"
#include "node/promotion/promotion_record.h"

namespace lockstep {

struct ExchangeConfig;

struct PromotionOptions {
  // A new or empty directory that receives the seed for other members; empty: there are none.
  std::string seed;
  // Continues even if a responding old cluster cannot be fenced or drained, or its digest differs.
  bool force = false;
  // Fails rather than lose an entry.
  bool is_planned = false;
  // The file with the credentials for `offsite_store`; empty: the environment has them.
  std::string s3_settings{};
};

// Reports its progress on stderr. kInvalidArgument: the settings or options are wrong.
[[nodiscard]] Result<PromotionRecord> Promote(const ExchangeConfig& config,
                                              PromotionOptions options);

}  // namespace lockstep
