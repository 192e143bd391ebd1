#include "market_data/event_counts.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>

#include "lockstep_sbe/Reject.h"
#include "protocol/entry.h"
#include "protocol/last_values.h"

namespace lockstep {
namespace {

TEST(EventCountsTest, CountsEachRejectReasonOnItsOwn) {
  EventCounts counts;
  alignas(8) std::array<std::byte, 512> message{};
  auto reject = Encode<sbe::Reject>(message.data(), message.size());
  // The last few are reasons of a later release.
  for (std::uint16_t reason = 1; reason <= kLastRejectReason + 3; ++reason) {
    reject.reason(static_cast<sbe::RejectReason::Value>(reason));
    counts.Count(sbe::Reject::sbeTemplateId(), message);
  }
  counts.Commit();
  for (std::size_t reason = 1; reason <= kLastRejectReason; ++reason) {
    EXPECT_EQ(counts.RejectedBecause(reason), 1U) << reason;
  }
  EXPECT_EQ(counts.Of(EventCounts::Kind::kRejected), kLastRejectReason + 3U);
}

}  // namespace
}  // namespace lockstep
