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

TEST(FuturesErrors, NoRejectionHasACodeThatOnlySpotUses) {
  using enum RejectedAction;
  using Reason = sbe::RejectReason;
  for (const Reason::Value reason :
       {Reason::INVALID_PRICE, Reason::INVALID_QUANTITY, Reason::PRICE_NOT_ON_TICK,
        Reason::NOTIONAL_TOO_LARGE, Reason::MARKET_CLOSED, Reason::ACCOUNT_DISABLED}) {
    EXPECT_LE(FuturesError(reason, kPlace).code, -4000) << reason;
    EXPECT_LE(FuturesError(reason, kAmend).code, -4000) << reason;
  }
  EXPECT_EQ(FuturesError(Reason::ORDER_ID_MISMATCH, kCancel).code, -2011);
  EXPECT_EQ(FuturesError(Reason::ORDER_ID_MISMATCH, kAmend).code, -2013);
}

}  // namespace
}  // namespace lockstep
