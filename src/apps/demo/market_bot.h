// Trades one market: the maker quotes around the fair price, and the taker sends market orders.
//
// Quotes are plain limit orders, so they fill a user's order that the fair price has passed.
// Lifetime: the bot must not be moved. Do not poll the sessions after the bot is destroyed.
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "apps/bots/bots.h"
#include "apps/demo/bot_session.h"
#include "apps/demo/demo_markets.h"
#include "apps/demo/demo_random.h"
#include "apps/demo/quote_ladder.h"

namespace lockstep {

class MarketBot {
 public:
  // Quote ids count up from `first_quote_id`, which must be above the ids of earlier runs.
  MarketBot(const DemoMarket& market, std::uint32_t symbol, BotSession& maker, BotSession& taker,
            DemoRandom& random, std::uint64_t first_quote_id);

  // Requires that the maker has no request in flight for this market.
  void Quote(double fair_price);
  // Sends the taker's orders for `seconds` of normal activity.
  void Take(double seconds);
  void CancelQuotes();

  // Both ignore other markets' events, and repeated events.
  void OnMakerEvent(std::span<const std::byte> message);
  void OnTakerEvent(std::span<const std::byte> message);

  [[nodiscard]] const BotsSummary& summary() const { return summary_; }

 private:
  void Place(const QuoteLadder::Quote& quote, bool is_buy);
  void Cancel(std::uint64_t id);
  void Forget(std::uint64_t id);
  void OnReject();

  const DemoMarket& market_;
  const std::uint32_t symbol_;
  BotSession& maker_;
  BotSession& taker_;
  DemoRandom& random_;
  QuoteLadder bids_;
  QuoteLadder asks_;
  std::uint64_t next_quote_id_;
  double fair_price_ = 0;
  bool is_rising_ = false;
  int paused_updates_ = 0;
  std::int64_t taker_lots_ = 0;  // the taker's position; on spot, its net buys so far
  std::uint64_t last_trade_id_ = 0;
  BotsSummary summary_;
};

}  // namespace lockstep
