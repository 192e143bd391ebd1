#include "apps/demo/market_bot.h"

#include <cmath>
#include <cstdlib>
#include <string>

#include "client/wire.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/Reject.h"

namespace lockstep {
namespace {

// A halted market or a stale index rejects every quote, so the maker skips some updates.
constexpr int kUpdatesAfterReject = 2;
// In USDT: how far the taker strays from its target position, and that target in the perpetual.
constexpr double kInventoryRange = 60'000;
constexpr double kPerpetualPosition = 60'000;
// How much the taker prefers the direction of the last price move.
constexpr double kMomentum = 0.2;

}  // namespace

MarketBot::MarketBot(const DemoMarket& market, std::uint32_t symbol, BotSession& maker,
                     BotSession& taker, DemoRandom& random, std::uint64_t first_quote_id)
    : market_(market),
      symbol_(symbol),
      maker_(maker),
      taker_(taker),
      random_(random),
      bids_(market, /*is_buy=*/true),
      asks_(market, /*is_buy=*/false),
      next_quote_id_(first_quote_id) {}

void MarketBot::Quote(double fair_price) {
  if (paused_updates_ > 0) {
    --paused_updates_;
    return;
  }
  is_rising_ = fair_price > fair_price_;
  fair_price_ = fair_price;
  const QuoteLadder::Changes bids = bids_.Update(fair_price, random_, next_quote_id_);
  const QuoteLadder::Changes asks = asks_.Update(fair_price, random_, next_quote_id_);
  // All cancels go first, so that no new quote meets an old one of the other side.
  for (const auto* side : {&bids, &asks}) {
    for (const std::uint64_t id : side->cancels) {
      Cancel(id);
    }
  }
  for (const auto* side : {&bids, &asks}) {
    for (const QuoteLadder::Quote& quote : side->quotes) {
      Place(quote, side == &bids);
    }
  }
}

void MarketBot::Place(const QuoteLadder::Quote& quote, bool is_buy) {
  ++summary_.commands;
  maker_.Submit(
      maker_.commands().NewOrder({.symbol = symbol_,
                                  .side = is_buy ? sbe::Side::BUY : sbe::Side::SELL,
                                  .price_ticks = quote.price_ticks,
                                  .quantity_lots = quote.quantity_lots,
                                  .self_trade_prevention = sbe::SelfTradePrevention::EXPIRE_MAKER,
                                  .client_order_id = std::to_string(quote.id)}),
      [this, id = quote.id](std::span<const std::byte> response) {
        if (As<sbe::Reject>(response)) {
          Forget(id);
          OnReject();
        }
      });
}

void MarketBot::Cancel(std::uint64_t id) {
  ++summary_.commands;
  maker_.Submit(maker_.commands().CancelOrder(symbol_, {.client_order_id = std::to_string(id)}),
                [this, id](std::span<const std::byte> response) {
                  const auto reject = As<sbe::Reject>(response);
                  if (reject && reject->reasonRaw() != sbe::RejectReason::UNKNOWN_ORDER) {
                    OnReject();
                  } else {
                    Forget(id);
                  }
                });
}

void MarketBot::CancelQuotes() {
  ++summary_.commands;
  maker_.Submit(maker_.commands().CancelAll(symbol_));
}

void MarketBot::Forget(std::uint64_t id) {
  bids_.Remove(id);
  asks_.Remove(id);
}

void MarketBot::OnReject() {
  ++summary_.rejects;
  paused_updates_ = kUpdatesAfterReject;
}

void MarketBot::Take(double seconds) {
  // In the perpetual, the taker sticks to one side until it is liquidated.
  const double held = market_.Quantity(taker_lots_) * fair_price_;
  const double target = market_.is_contract() ? std::copysign(kPerpetualPosition, held) : 0;
  const double buy_chance =
      0.5 + (is_rising_ ? kMomentum : -kMomentum) + 0.25 * (target - held) / kInventoryRange;
  for (int left = random_.Poisson(market_.orders_per_second * seconds); left > 0; --left) {
    const double notional = market_.order_notional * random_.OrderSize();
    ++summary_.commands;
    taker_.Submit(taker_.commands().NewOrder(
                      {.symbol = symbol_,
                       .side = random_.Chance(buy_chance) ? sbe::Side::BUY : sbe::Side::SELL,
                       .order_type = sbe::OrderType::MARKET,
                       .time_in_force = sbe::TimeInForce::IOC,
                       .quantity_lots = market_.Lots(notional, fair_price_)}),
                  [this](std::span<const std::byte> response) {
                    summary_.rejects += As<sbe::Reject>(response) ? 1U : 0U;
                  });
  }
}

void MarketBot::OnMakerEvent(std::span<const std::byte> message) {
  auto report = As<sbe::ExecutionReport, 2>(message);
  if (report && report->header().symbol() == symbol_ &&
      report->orderStatusRaw() != sbe::OrderStatus::NEW &&
      report->orderStatusRaw() != sbe::OrderStatus::PARTIALLY_FILLED) {
    Forget(std::strtoull(report->getClientOrderIdAsString().c_str(), nullptr, 10));
  }
}

void MarketBot::OnTakerEvent(std::span<const std::byte> message) {
  if (auto position = As<sbe::HoldingUpdate>(message);
      position && position->header().symbol() == symbol_) {
    taker_lots_ = position->quantity();
  }
  auto fill = As<sbe::ExecutionReport>(message);
  if (!fill || fill->header().symbol() != symbol_ || fill->execTypeRaw() != sbe::ExecType::TRADE ||
      fill->tradeId() <= last_trade_id_) {
    return;
  }
  last_trade_id_ = fill->tradeId();
  taker_lots_ += fill->sideRaw() == sbe::Side::BUY ? fill->lastQuantity() : -fill->lastQuantity();
  summary_.volume += market_.Quantity(fill->lastQuantity());
  summary_.last_price = market_.Price(fill->lastPrice());
  if (summary_.trades++ == 0) {
    summary_.first_price = summary_.last_price;
  }
}

}  // namespace lockstep
