#include "market_data/streams/contract_streams.h"

#include <algorithm>
#include <string>
#include <utility>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "base/time_units.h"
#include "market_data/streams/market/json_text.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

// Periods are measured in engine time, so that all nodes send the same messages.
bool BeginsPeriod(const ContractMark& mark, std::int64_t period_ns) {
  return mark.time_ns != 0 && mark.time_ns % period_ns < kNsPerSecond;
}

void AppendMark(std::string& out, const SymbolMarket& market) {
  const ContractMark& mark = market.mark();
  out += R"({"e":"markPriceUpdate","E":)";
  AppendMs(out, mark.time_ns);
  out += R"(,"s":)";
  market.text().AppendName(out);
  for (const auto& [key, value] : {std::pair{R"(,"p":)", mark.mark},
                                   {R"(,"ap":)", mark.mark},
                                   {R"(,"i":)", mark.index},
                                   {R"(,"P":)", mark.index},
                                   {R"(,"r":)", mark.funding_rate}}) {
    out += key;
    AppendWideDecimal(out, value, kContractScale);
  }
  out += R"(,"T":)";
  AppendMs(out, mark.next_funding_ns);
  out += '}';
}

void AppendForced(std::string& out, const SymbolText& text, const ForcedTick& order) {
  out += R"({"e":"forceOrder","E":)";
  AppendMs(out, order.timestamp_ns);
  out += R"(,"o":{"s":)";
  text.AppendName(out);
  out += order.is_buy ? R"(,"S":"BUY")" : R"(,"S":"SELL")";
  out += R"(,"o":"LIMIT","f":"IOC","q":)";
  text.AppendQuantity(out, order.quantity_lots);
  out += R"(,"p":)";
  text.AppendPrice(out, order.price_ticks);
  out += R"(,"ap":)";
  AppendWideDecimal(
      out, Int128{order.filled_quote} * PowerOfTen(text.quantity_scale()) / order.filled_lots,
      kContractScale);
  out +=
      order.filled_lots == order.quantity_lots ? R"(,"X":"FILLED","l":)" : R"(,"X":"EXPIRED","l":)";
  text.AppendQuantity(out, order.last_lots);
  out += R"(,"z":)";
  text.AppendQuantity(out, order.filled_lots);
  out += R"(,"T":)";
  AppendMs(out, order.timestamp_ns);
  out += "}}";
}

}  // namespace

void MarkStream::OnSubscriber() {
  if (market_.mark().time_ns != 0) {
    AppendMark(Begin(), market_);
    Send();
  }
}

void MarkStream::OnMark() {
  if (BeginsPeriod(market_.mark(), period_ns_)) {
    OnSubscriber();
  }
}

void AllMarksStream::OnSubscriber() {
  std::string& out = Begin();
  for (const SymbolMarket* market : markets_) {
    if (market->mark().time_ns != 0) {
      out += out.empty() ? '[' : ',';
      AppendMark(out, *market);
    }
  }
  if (!out.empty()) {
    out += ']';
    Send();
  }
}

void AllMarksStream::OnTimer() {
  const auto newest = std::ranges::max_element(
      markets_, {}, [](const SymbolMarket* market) { return market->mark().time_ns; });
  if (newest != markets_.end() && BeginsPeriod((*newest)->mark(), period_ns_)) {
    OnSubscriber();
  }
}

void ForcedOrderStream::OnForced(const SymbolMarket& market, const ForcedTick& order) {
  ForcedTick& largest = largest_.try_emplace(&market, order).first->second;
  if (order.filled_lots > largest.filled_lots) {
    largest = order;
  }
  WakeWhenPeriodEnds(period_ns_);
}

void ForcedOrderStream::OnTimer() {
  for (const auto& [market, order] : std::exchange(largest_, {})) {
    AppendForced(Begin(), market->text(), order);
    Send();
  }
}

}  // namespace lockstep
