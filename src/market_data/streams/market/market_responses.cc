#include "market_data/streams/market/market_responses.h"

#include <cstdint>
#include <span>
#include <string>

#include "market_data/price_levels.h"
#include "market_data/stream_feed.h"
#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/symbol_market.h"
#include "market_data/streams/market/ticker_json.h"
#include "market_data/streams/market/ticker_statistics.h"
#include "market_data/streams/market/ticker_window.h"
#include "market_data/symbol_book.h"

namespace lockstep {
namespace {

// Writes one symbol's part of a response.
class ResponseWriter {
 public:
  ResponseWriter(std::string& out, const MarketQuery& query, SymbolMarket& market,
                 std::int64_t wall_ns)
      : out_(out),
        query_(query),
        market_(market),
        text_(market.text()),
        json_(out, text_, query.microseconds),
        wall_ns_(wall_ns) {}

  void Write() {
    switch (query_.kind) {
      case MarketQueryKind::kDepth:
        return WriteDepth();
      case MarketQueryKind::kTicker24h:
        return WriteTicker();
      case MarketQueryKind::kMiniTicker:
        return json_.Window(market_.Statistics(wall_ns_), true);
      case MarketQueryKind::kTickerPrice:
        return WritePrice();
      case MarketQueryKind::kBookTicker:
        return WriteBookTicker();
      case MarketQueryKind::kAvgPrice:
        return WriteAverage();
    }
  }

 private:
  void WriteDepth() {
    const SymbolBook& book = market_.book();
    out_ += R"({"lastUpdateId":)";
    AppendInteger(out_, book.symbol_sequence());
    WriteContractTime(R"(,"E":)");
    WriteContractTime(R"(,"T":)");
    out_ += R"(,"bids":)";
    text_.AppendBest(out_, book.depth().levels(BookSide::kBuy), query_.limit);
    out_ += R"(,"asks":)";
    text_.AppendBest(out_, book.depth().levels(BookSide::kSell), query_.limit);
    out_ += '}';
  }

  void WriteTicker() {
    const TickerStatistics statistics = market_.Statistics(wall_ns_);
    json_.Name();
    json_.Change(statistics);
    json_.Price(R"(,"prevClosePrice":)", statistics.previous_close);
    json_.Price(R"(,"lastPrice":)", statistics.last);
    json_.Quantity(R"(,"lastQty":)", statistics.last_quantity);
    WriteBest();
    json_.Range(statistics);
    json_.Totals(statistics);
  }

  void WritePrice() {
    json_.Name();
    json_.Price(R"(,"price":)", market_.last().price_ticks);
    WriteContractTime(R"(,"time":)");
    out_ += '}';
  }

  void WriteBookTicker() {
    json_.Name();
    WriteBest();
    WriteContractTime(R"(,"time":)");
    out_ += '}';
  }

  void WriteAverage() {
    const AveragePrice average = market_.Average(wall_ns_);
    out_ += R"({"mins":)";
    AppendInteger(out_, std::int64_t{TickerWindow::kAverageMinutes});
    out_ += R"(,"price":)";
    market_.text().AppendAverage(out_, average.price);
    json_.Time(R"(,"closeTime":)", average.last_trade_ns);
    out_ += '}';
  }

  void WriteContractTime(const char* key) {
    if (market_.is_contract()) {
      json_.Time(key, wall_ns_);
    }
  }

  void WriteBest() {
    const BestPrices best = market_.Best();
    json_.Price(R"(,"bidPrice":)", best.bid_ticks);
    json_.Quantity(R"(,"bidQty":)", best.bid_lots);
    json_.Price(R"(,"askPrice":)", best.ask_ticks);
    json_.Quantity(R"(,"askQty":)", best.ask_lots);
  }

  std::string& out_;
  const MarketQuery& query_;
  SymbolMarket& market_;
  const SymbolText& text_;
  TickerJson json_;
  std::int64_t wall_ns_;
};

}  // namespace

std::string BuildMarketResponse(const MarketQuery& query, std::span<SymbolMarket* const> markets,
                                std::int64_t wall_ns) {
  std::string out;
  if (!query.as_array && query.symbols.size() == 1) {
    if (markets.empty()) {
      return "{}";
    }
    ResponseWriter(out, query, *markets.front(), wall_ns).Write();
    return out;
  }
  out += '[';
  for (SymbolMarket* market : markets) {
    if (out.size() > 1) {
      out += ',';
    }
    ResponseWriter(out, query, *market, wall_ns).Write();
  }
  out += ']';
  return out;
}

}  // namespace lockstep
