#include "testing/simulation/market_watcher.h"

#include <string>
#include <utility>
#include <vector>

#include "client/wire.h"
#include "lockstep_sbe/DepthUpdate.h"
#include "lockstep_sbe/SubscribeAck.h"
#include "lockstep_sbe/Trade.h"

namespace lockstep::simulation {
namespace {

std::vector<std::pair<std::int64_t, DepthLevel>> LevelsOf(const DepthFold& depth, BookSide side) {
  std::vector<std::pair<std::int64_t, DepthLevel>> levels;
  depth.levels(side).VisitBestFirst([&](std::int64_t price_ticks, const DepthLevel& level) {
    levels.emplace_back(price_ticks, level);
    return true;
  });
  return levels;
}

}  // namespace

void MarketWatcher::OnMessage(std::span<const std::byte> message) {
  if (auto ack = As<sbe::SubscribeAck>(message)) {
    if (ack->kind() == sbe::MarketDataKind::TRADES) {
      next_trades_[ack->symbol()] = 0;
    } else {
      books_[ack->symbol()] = {};
    }
  } else if (TemplateIdOf(message) == sbe::DepthUpdate::sbeTemplateId()) {
    const std::uint32_t symbol = Decode<sbe::DepthUpdate>(message).symbol();
    if (books_[symbol].Apply(message) != DepthReplica::Outcome::kApplied) {
      verdict_.Fail("a subscriber of symbol " + std::to_string(symbol) +
                    " received a depth update out of sequence");
    }
  } else if (TemplateIdOf(message) == sbe::Trade::sbeTemplateId()) {
    OnTrade(message);
  }
}

void MarketWatcher::OnTrade(std::span<const std::byte> message) {
  auto trade = Decode<sbe::Trade>(message);
  const std::uint32_t symbol = trade.header().symbol();
  std::uint64_t& next = next_trades_[symbol];
  while (next < trade.tradeId() && log_checker_.IsOffBook(symbol, next)) {
    ++next;
  }
  if (next != 0 && trade.tradeId() != next) {
    verdict_.Fail("a subscriber of symbol " + std::to_string(symbol) + " received trade " +
                  std::to_string(trade.tradeId()) + " instead of " + std::to_string(next));
  }
  next = trade.tradeId() + 1;
  if (!log_checker_.HasTrade(message)) {
    verdict_.Fail("a subscriber of symbol " + std::to_string(symbol) + " received trade " +
                  std::to_string(trade.tradeId()) + ", which does not match the log");
  }
}

bool MarketWatcher::HasBook(std::uint32_t symbol, const DepthFold& depth) const {
  const auto book = books_.find(symbol);
  return book != books_.end() && book->second.IsWhole() &&
         LevelsOf(book->second.depth(), BookSide::kBuy) == LevelsOf(depth, BookSide::kBuy) &&
         LevelsOf(book->second.depth(), BookSide::kSell) == LevelsOf(depth, BookSide::kSell);
}

}  // namespace lockstep::simulation
