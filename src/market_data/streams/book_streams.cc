#include "market_data/streams/book_streams.h"

#include <utility>

#include "market_data/depth_fold.h"
#include "market_data/price_levels.h"
#include "market_data/streams/diff_depth_streams.h"
#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/symbol_market.h"

namespace lockstep {

void AppendBookTicker(std::string& out, const SymbolMarket& market, const BestPrices& best,
                      std::int64_t time_ns) {
  const SymbolText& text = market.text();
  out += '{';
  if (market.is_contract()) {
    out += R"("e":"bookTicker","E":)";
    AppendMs(out, time_ns);
    out += R"(,"T":)";
    AppendMs(out, time_ns);
    out += ',';
  }
  out += R"("u":)";
  AppendInteger(out, market.book().symbol_sequence());
  out += R"(,"s":)";
  text.AppendName(out);
  out += R"(,"b":)";
  text.AppendPrice(out, best.bid_ticks);
  out += R"(,"B":)";
  text.AppendQuantity(out, best.bid_lots);
  out += R"(,"a":)";
  text.AppendPrice(out, best.ask_ticks);
  out += R"(,"A":)";
  text.AppendQuantity(out, best.ask_lots);
  out += '}';
}

void BookTickerStream::OnEntry(const MarketEntry& /*entry*/) {
  const BestPrices best = market_.Best();
  if (best == sent_) {
    return;
  }
  sent_ = best;
  AppendBookTicker(Begin(), market_, best, now().wall_ns);
  Send();
}

void BookTickerStream::OnSubscriber() {
  AppendBookTicker(Begin(), market_, market_.Best(), now().wall_ns);
  Send();
}

void BookTickerStream::OnSilentAdvance(std::uint64_t /*symbol_sequence*/) {
  sent_ = market_.Best();
}

void PartialDepthStream::OnEntry(const MarketEntry& entry) {
  if (!entry.changes.empty()) {
    period_ns_ == 0 ? OnTimer() : WakeWhenPeriodEnds(period_ns_);
  }
}

void PartialDepthStream::OnSubscriber() {
  const std::string levels = LevelsAsText();
  Append(Begin(), levels);
  Send();
}

void PartialDepthStream::OnTimer() {
  std::string levels = LevelsAsText();
  if (levels != sent_) {
    Append(Begin(), levels);
    Send();
    sent_ = std::move(levels);
    sent_id_ = market_.book().symbol_sequence();
  }
}

std::string PartialDepthStream::LevelsAsText() const {
  const DepthFold& depth = market_.book().depth();
  std::string levels = market_.is_contract() ? R"(,"b":)" : R"(,"bids":)";
  market_.text().AppendBest(levels, depth.levels(BookSide::kBuy), levels_);
  levels += market_.is_contract() ? R"(,"a":)" : R"(,"asks":)";
  market_.text().AppendBest(levels, depth.levels(BookSide::kSell), levels_);
  levels += '}';
  return levels;
}

void PartialDepthStream::Append(std::string& out, const std::string& levels) const {
  const std::uint64_t update_id = market_.book().symbol_sequence();
  if (market_.is_contract()) {
    BeginDepthEvent(out, market_, now().wall_ns, sent_id_ + 1, update_id);
  } else {
    out += R"({"lastUpdateId":)";
    AppendInteger(out, update_id);
  }
  out += levels;
}

}  // namespace lockstep
