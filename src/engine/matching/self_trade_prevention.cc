// The Matcher's handling of a match between orders of one account or trade group: §5 of
// docs/reference/matching.md.

#include <algorithm>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/checks/book_probe.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/matching/spot_settlement.h"
#include "engine/matching/taker.h"
#include "engine/state/current_command.h"
#include "engine/state/order_locks.h"
#include "engine/state/order_table.h"
#include "lockstep_sbe/BookAction.h"
#include "lockstep_sbe/Liquidity.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

// The mode TRANSFER moves funds without a fill.
[[gnu::noinline]] void PostTransfer(const Reporter& reporter, const Taker& taker,
                                    const Order& maker, const Settlement& transfer,
                                    std::uint64_t match_id) {
  const SymbolRecord& record = taker.symbol->record;
  const auto post = [&](AccountSlot account, std::uint32_t asset, std::int64_t amount) {
    reporter.Post(
        {.reason = sbe::LedgerReason::PREVENTED_MATCH,
         .account = account,
         .book = account == kNoAccount ? sbe::LedgerBook::SPOT_FEES : sbe::LedgerBook::SPOT,
         .asset = asset,
         .amount = amount,
         .symbol_id = record.id,
         .reference = match_id});
  };
  const AccountSlot buyer = maker.side == kBuy ? maker.account : taker.account;
  const AccountSlot seller = maker.side == kBuy ? taker.account : maker.account;
  post(buyer, record.base_asset, transfer.base_units);
  post(buyer, record.quote_asset, -transfer.cost);
  post(seller, record.base_asset, -transfer.base_units);
  post(seller, record.quote_asset, transfer.proceeds);
  post(kNoAccount, record.quote_asset, transfer.cost - transfer.proceeds);
}

}  // namespace

bool Matcher::PreventSelfTrade(Taker& taker, OrderSlot maker_slot) {
  OrderTable& orders = state_.orders;
  Order& order = *taker.order;
  const Order& maker = orders[maker_slot];
  const std::uint64_t maker_id = maker.id;
  const std::int64_t price = maker.price_ticks;
  const std::uint8_t requested = std::min(order.self_trade_prevention, kDecrement);
  const std::uint8_t mode = requested == kDecrement && taker.is_budget ? kExpireTaker : requested;
  const std::int64_t prevented = mode == kDecrement ? std::min(order.leaves_lots, maker.leaves_lots)
                                                    : orders.OpenLots(maker_slot);
  PreventedMatch match{.maker_lots = prevented};
  if (state_.rules() >= kRulesOfPreventions) {
    match.id = taker.symbol->record.last_execution_id + 1;  // the id of its first report
  }
  if (maker.account != taker.account) {
    match.trade_group = state_.profiles.Of(taker.account).trade_group;
    if (!taker.is_budget && orders.attributes.ListOf(taker.slot) == 0 &&
        TransfersInstead(orders, maker_slot, taker.account, order.self_trade_prevention)) {
      match.transfer = PriceFill(state_, taker, maker_slot, price, prevented);
      SettleSpot(state_.ledger, taker, maker, match.transfer);
      KeepCarries(orders, taker, maker_slot, match.transfer);
      PostTransfer(reporter_, taker, maker, match.transfer, match.id);
    }
  }
  if (mode != kExpireTaker) {
    PreventMaker(taker, maker_slot, match);
  }
  if (mode == kExpireMaker) {
    return false;
  }

  const std::int64_t lost = taker.is_budget      ? 0
                            : mode == kDecrement ? prevented
                                                 : order.leaves_lots;
  order.leaves_lots -= lost;
  order.prevented_lots += lost;
  orders.CountBuyLots(taker.slot, taker.is_attached ? -lost : 0);
  UnlockTaker(taker, order.leaves_lots + lost - match.transfer.lots, order.leaves_lots);
  const bool ended = mode != kDecrement || order.leaves_lots == 0;
  const OrderStatus status = ended ? OrderStatus::EXPIRED_IN_MATCH : OpenStatus(order);
  reporter_.ReportOrder(
      *taker.symbol, order,
      {.type = ExecType::TRADE_PREVENTION,
       .status = status,
       .end_reason = EndReason::SELF_TRADE,
       .liquidity =
           static_cast<std::uint8_t>(match.id == 0 ? sbe::Liquidity::NONE : sbe::Liquidity::TAKER),
       .last_price_ticks = price,
       .last_lots = lost,
       .last_quote = order.side == kBuy ? match.transfer.cost : match.transfer.proceeds,
       .trade_id = match.id,
       .counter_order_id = maker_id,
       .quote_quantity = taker.quote_quantity,
       .ended = ended});
  reporter_.events().SetTradeGroup(match.trade_group);
  if (ended) {
    EndTaker(taker, status);
  }
  return ended;
}

// The maker's half of a prevented match, which may end the maker.
void Matcher::PreventMaker(const Taker& taker, OrderSlot maker_slot, const PreventedMatch& match) {
  OrderTable& orders = state_.orders;
  Symbol& symbol = *taker.symbol;
  const Order& maker = orders[maker_slot];
  const std::int64_t lots = match.maker_lots;
  const std::int64_t old_lots = maker.leaves_lots;
  const std::int64_t open_lots = orders.OpenLots(maker_slot);
  const bool ended = lots == open_lots;
  const bool is_slice_gone = lots >= old_lots;
  const bool shares_lock = SharesLock(orders, maker_slot);

  orders.Prevent(symbol, maker_slot, lots);
  if (symbol.is_contract) {
    perpetuals_->AddRestingLots(maker_slot, -lots);
  }
  if (shares_lock) {
    lists_.PreventPartner(maker_slot, lots);
  } else if (match.transfer.lots == 0) {
    state_.ResizeLock(symbol, maker_slot, open_lots, open_lots - lots);
  }
  reporter_.ReportOrder(
      symbol, maker,
      {.type = ExecType::TRADE_PREVENTION,
       .status = ended ? OrderStatus::EXPIRED_IN_MATCH : OpenStatus(maker),
       .end_reason = EndReason::SELF_TRADE,
       .liquidity =
           static_cast<std::uint8_t>(match.id == 0 ? sbe::Liquidity::NONE : sbe::Liquidity::MAKER),
       .last_price_ticks = maker.price_ticks,
       .last_lots = lots,
       .last_quote = maker.side == kBuy ? match.transfer.cost : match.transfer.proceeds,
       .trade_id = match.id,
       .counter_order_id = taker.order->id,
       .ended = ended});
  reporter_.events().SetTradeGroup(match.trade_group);
  if (is_slice_gone) {
    reporter_.ReportRemoval(symbol, maker, maker.price_ticks, old_lots);
  } else {
    reporter_.ReportBook(symbol, sbe::BookAction::REDUCE, maker, maker.price_ticks, old_lots);
  }

  if (ended) {
    Forget(maker_slot);
    return;
  }
  if (shares_lock) {
    lists_.ReportPreventedPartner(taker, maker_slot, lots);
  }
  if (is_slice_gone) {
    Replenish(symbol, maker_slot);
  }
}

}  // namespace lockstep
