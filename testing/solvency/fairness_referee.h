// Checks the promises to honest traders in docs/internals/solvency.md. Like the solvency referee,
// it knows only the events and the published terms. The honest maker's orders are the book that can
// trade.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/RejectReason.h"
#include "testing/solvency/known_books.h"
#include "testing/solvency/referee.h"
#include "testing/support/gap_referee.h"

namespace lockstep::solvency {

class FairnessReferee {
 public:
  // The arguments must outlive the referee.
  FairnessReferee(const Truth& truth, const KnownBooks& books, const testing::GapReferee& gaps)
      : truth_(truth), books_(books), gaps_(gaps) {}

  void Begin() { findings_.clear(); }
  // Requires that the books have not seen the event yet.
  void HandleEvent(std::span<const std::byte> event);
  // The engine has responded to a reducing order for a whole position.
  void HandleClosing(sbe::RejectReason::Value reason);
  void EndSecond();

  // Each check's name starts with "fair".
  [[nodiscard]] const Findings& findings() const { return findings_; }

 private:
  void Expect(bool holds, std::string_view check, std::string_view text);
  // Whether the maker quotes a price at which closing all `lots` would cost less than `budget`.
  [[nodiscard]] bool HasQuote(std::size_t contract, std::int64_t lots, std::int64_t budget) const;
  void HandleReport(sbe::ExecutionReport& report);
  void CheckLiquidation(const Trader& trader, PositionKey key, std::int64_t lots);
  void CheckTakeover(const Trader& trader, PositionKey key);
  void CheckDeleveraging(sbe::HoldingUpdate& update, PositionKey key);

  const Truth& truth_;
  const KnownBooks& books_;
  const testing::GapReferee& gaps_;
  Findings findings_;
  std::int64_t liquidated_ = 0;  // the notional that the last liquidation order has filled
  // In this second.
  std::array<bool, kContracts.size()> has_deleveraged_{};
  std::array<bool, kAccounts + 1> is_taken_over_{};
  // For how many more seconds a liquidation may refuse the account's orders.
  std::array<int, kAccounts + 1> blocked_for_{};
};

}  // namespace lockstep::solvency
