#include "testing/solvency/fairness_referee.h"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <utility>

#include "base/int128.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"

namespace lockstep::solvency {
namespace {

// A liquidation blocks orders until the margin check of the next second.
constexpr int kBlockedSeconds = 2;

// Binance's formula. `bias` is 1 or -1, and moves the result by more than any rounding.
double ScoreOf(const Trader& trader, PositionKey key, const Prices& marks, double bias) {
  const double tolerance = bias * 1e-8;
  const std::int64_t value = ValueOf(trader.At(key).lots, marks[key.contract]);
  const double notional = std::abs(static_cast<double>(value));
  const double profit = static_cast<double>(value - trader.At(key).cost) / notional + tolerance;
  const auto equity = static_cast<double>(trader.RiskOf(trader.MarginGroupOf(key), marks).equity);
  const double leverage = notional / std::max(1.0, equity);
  return (profit >= 0 ? profit * leverage : profit / leverage) + tolerance;
}

}  // namespace

void FairnessReferee::Expect(bool holds, std::string_view check, std::string_view text) {
  if (!holds) {
    findings_.emplace(check, text);
  }
}

bool FairnessReferee::HasQuote(std::size_t contract, std::int64_t lots, std::int64_t budget) const {
  const std::int64_t mark = books_.marks[contract];
  return !truth_.is_delisted[contract] &&
         std::ranges::any_of(books_.orders, [&](const OpenOrder& order) {
           const std::int64_t distance =
               std::max<std::int64_t>(0, order.side * (mark - order.price));
           return order.account == kMaker && order.key.contract == contract &&
                  order.side * lots > 0 && distance < mark / 100 &&
                  ValueOf(std::abs(lots), distance) + kDust < budget;
         });
}

void FairnessReferee::HandleEvent(std::span<const std::byte> event) {
  const std::uint16_t kind = ReadMessageHeader(event).template_id;
  if (kind == sbe::ExecutionReport::sbeTemplateId()) {
    auto report = Decode<sbe::ExecutionReport>(event);
    return HandleReport(report);
  }
  if (kind != sbe::HoldingUpdate::sbeTemplateId()) {
    return;
  }
  auto update = Decode<sbe::HoldingUpdate>(event);
  const std::uint64_t account = update.header().account();
  const PositionKey key{update.header().symbol() - 1, update.side() == sbe::HoldingSide::SHORT};
  if (update.change() == sbe::HoldingChange::LIQUIDATION_FEE &&
      (update.header().flags() & kEventHaircut) == 0) {
    Expect(Int128{-update.amount()} * kPpm <= Int128{liquidated_} * truth_.liquidation_ppm,
           "fair fee", "a liquidation takes more than the published fee");
  } else if (update.change() == sbe::HoldingChange::TAKEOVER &&
             !std::exchange(is_taken_over_[account], true)) {
    blocked_for_[account] = kBlockedSeconds;
    CheckTakeover(books_.traders[account], key);
  } else if (update.change() == sbe::HoldingChange::DELEVERAGING) {
    CheckDeleveraging(update, key);
  }
}

void FairnessReferee::HandleReport(sbe::ExecutionReport& report) {
  const OrderAttributes attributes = AttributesOf(report, 2);
  const std::uint64_t account = report.header().account();
  if (attributes.in_contract == 0 || account > kAccounts) {
    return;
  }
  const Trader& trader = books_.traders[account];
  const PositionKey key{report.header().symbol() - 1,
                        attributes.holding_side == sbe::HoldingSide::SHORT};
  if (attributes.is_forced != 0) {
    blocked_for_[account] = kBlockedSeconds;
    liquidated_ = report.cumulativeQuote();
    if (report.execType() == sbe::ExecType::NEW) {
      CheckLiquidation(trader, key, report.quantity());
    }
  } else if (report.endReason() == sbe::EndReason::REJECTED) {
    const int side = report.side() == sbe::Side::BUY ? 1 : -1;
    const bool is_reducing =
        trader.is_hedged ? key.is_short == (side > 0) : attributes.reduce_only != 0;
    std::int64_t unclaimed = trader.Closable(key.contract, side);
    for (const OpenOrder& order : books_.orders) {
      unclaimed -=
          order.account == account && order.key == key && order.is_reducing && !order.has_trigger
              ? order.lots
              : 0;
    }
    Expect(!is_reducing || unclaimed <= 0 || blocked_for_[account] != 0, "fair stop",
           "a stop is refused, and its position stays open");
  }
}

void FairnessReferee::HandleClosing(sbe::RejectReason::Value reason) {
  using enum sbe::RejectReason::Value;
  constexpr std::array kOfFilters = {QUANTITY_TOO_SMALL, QUANTITY_TOO_LARGE, QUANTITY_NOT_ON_LOT,
                                     NOTIONAL_TOO_SMALL, NOTIONAL_TOO_LARGE};
  Expect(std::ranges::count(kOfFilters, reason) == 0, "fair closing",
         "a filter refuses to close a position");
  Expect(reason != ACCOUNT_DISABLED, "fair debtor",
         "a customer with a debt cannot close a position");
}

void FairnessReferee::EndSecond() {
  has_deleveraged_ = {};
  is_taken_over_ = {};
  for (std::uint64_t account = 1; account <= kAccounts; ++account) {
    const bool is_healthy = std::ranges::all_of(kMarginGroups, [&](PositionKey group) {
      return books_.traders[account].RiskOf(group, books_.marks).IsHealthy();
    });
    blocked_for_[account] = std::max(0, (is_healthy ? blocked_for_[account] : kBlockedSeconds) - 1);
  }
}

// A liquidation may restore the equity to the level of the margin call, after its fee.
void FairnessReferee::CheckLiquidation(const Trader& trader, PositionKey key, std::int64_t lots) {
  const Risk risk = trader.RiskOf(trader.MarginGroupOf(key), books_.marks);
  const std::int64_t held = std::abs(ValueOf(trader.At(key).lots, books_.marks[key.contract]));
  const std::int64_t less = ValueOf(lots - 1, books_.marks[key.contract]);
  const std::int64_t maintenance =
      risk.maintenance - MaintenanceOf(held) + MaintenanceOf(held - less);
  Expect(
      risk.equity <= risk.maintenance + kDust &&
          risk.equity - Int128{less} * truth_.liquidation_ppm / kPpm < maintenance * 5 / 4 + kDust,
      "fair size", "a liquidation closes more than it must");
}

void FairnessReferee::CheckTakeover(const Trader& trader, PositionKey key) {
  const PositionKey group = trader.MarginGroupOf(key);
  const Risk risk = trader.RiskOf(group, books_.marks);
  for (const PositionKey held : kPositionKeys) {
    const std::int64_t lots = trader.At(held).lots;
    if (lots != 0 && trader.MarginGroupOf(held) == group && !books_.is_frozen[held.contract]) {
      const Int128 share = Int128{risk.equity} *
                           MaintenanceOf(ValueOf(lots, books_.marks[held.contract])) /
                           risk.maintenance;
      Expect(!HasQuote(held.contract, lots, static_cast<std::int64_t>(share)), "fair takeover",
             "a trader loses all its equity, although the book would have cost less");
    }
  }
}

void FairnessReferee::CheckDeleveraging(sbe::HoldingUpdate& update, PositionKey key) {
  const std::size_t contract = key.contract;
  const std::int64_t mark = books_.marks[contract];
  const Fund& fund = books_.funds[contract];
  const std::int64_t budget =
      std::min(fund.EquityAt(mark),
               books_.fees[0][contract].amount + std::max<std::int64_t>(0, fund.ProfitAt(mark)));
  Expect(std::exchange(has_deleveraged_[contract], true) || !HasQuote(contract, fund.lots, budget),
         "fair last resort", "a trader is deleveraged, although the fund can sell to the book");

  // A position that the price would make unhealthy is spared at first, and so is one that has not
  // gained that much.
  const int side = fund.lots > 0 ? 1 : -1;
  const double score = ScoreOf(books_.traders[update.header().account()], key, books_.marks, 1);
  for (std::uint64_t account = 1; account <= kAccounts; ++account) {
    const Trader& other = books_.traders[account];
    const PositionKey theirs = other.KeyFor(contract, side, true);
    const std::int64_t held = other.Closable(contract, side);
    if (held != 0 && ScoreOf(other, theirs, books_.marks, -1) > score) {
      const Risk risk = other.RiskOf(other.MarginGroupOf(theirs), books_.marks);
      const std::int64_t value = ValueOf(held, mark);
      const Int128 loss =
          side *
          (Int128{update.closedNotional()} * held / std::abs(update.closedQuantity()) - value);
      const bool lacks_gain =
          truth_.judges_gaps &&
          loss + kDust > gaps_.MinGainOf({account, contract + 1, theirs.is_short});
      Expect(
          lacks_gain || risk.equity - loss <= risk.maintenance - MaintenanceOf(value) + kUsdt / 100,
          "fair rank", "ADL spares a position with more profit and leverage");
    }
  }
}

}  // namespace lockstep::solvency
