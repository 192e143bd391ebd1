#include "gateway/binance/futures/error_codes.h"

#include <gtest/gtest.h>

#include "protocol/last_values.h"

namespace lockstep {
namespace {

TEST(FuturesErrors, NoRejectionIsReportedAsAnUnknownOutcome) {
  using Reason = sbe::RejectReason;
  for (std::uint16_t raw = 1; raw <= kLastRejectReason; ++raw) {
    const Reason::Value reason = Reason::get(raw);
    const bool is_unknown =
        reason == Reason::REQUEST_ID_TOO_OLD || reason == Reason::NUMBER_FORGOTTEN;
    EXPECT_EQ(FuturesError(reason, RejectedAction::kPlace).code == -1006, is_unknown) << reason;
  }
}

}  // namespace
}  // namespace lockstep
