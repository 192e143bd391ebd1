#include "market_data/streams/diff_depth_streams.h"

#include "market_data/depth_fold.h"
#include "market_data/price_levels.h"
#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/symbol_market.h"
#include "market_data/streams/stream_outbox.h"

namespace lockstep {

void BeginDepthEvent(std::string& out, const SymbolMarket& market, std::int64_t time_ns,
                     std::uint64_t first_update_id, std::uint64_t last_update_id) {
  out += R"({"e":"depthUpdate","E":)";
  AppendMs(out, time_ns);
  out += R"(,"s":)";
  market.text().AppendName(out);
  out += R"(,"U":)";
  AppendInteger(out, first_update_id);
  out += R"(,"u":)";
  AppendInteger(out, last_update_id);
  if (market.is_contract()) {
    out += R"(,"pu":)";
    AppendInteger(out, first_update_id - 1);
    out += R"(,"T":)";
    AppendMs(out, time_ns);
  }
}

namespace {

void AppendDepthEvent(std::string& out, const SymbolMarket& market, std::int64_t time_ns,
                      std::uint64_t first_update_id, std::uint64_t last_update_id,
                      std::span<const DepthFold::Change> changes) {
  const SymbolText& text = market.text();
  BeginDepthEvent(out, market, time_ns, first_update_id, last_update_id);
  out += R"(,"b":)";
  text.AppendChanges(out, changes, BookSide::kBuy);
  out += R"(,"a":)";
  text.AppendChanges(out, changes, BookSide::kSell);
  out += '}';
}

}  // namespace

DiffDepthStream::DiffDepthStream(const SymbolMarket& market, std::int64_t period_ns,
                                 const StreamTopic& topic, StreamContext& context)
    : Stream(topic, context), market_(market), period_ns_(period_ns) {
  pending_.Restart(market.book().symbol_sequence());
}

void DiffDepthStream::OnEntry(const MarketEntry& entry) {
  if (entry.changes.empty()) {
    return;  // the next message covers this id too
  }
  pending_.Add(entry.changes);
  WakeWhenPeriodEnds(period_ns_);
}

void DiffDepthStream::OnTimer() {
  if (!pending_.empty()) {
    SendPending();
  }
}

void DiffDepthStream::OnFreeze() {
  if (pending_.last_update_id() != market_.book().symbol_sequence()) {
    SendPending();
  }
}

void DiffDepthStream::SendPending() {
  const std::uint64_t update_id = market_.book().symbol_sequence();
  const std::uint64_t first_update_id = pending_.Take(market_.book().depth(), update_id, changes_);
  AppendDepthEvent(Begin(), market_, now().wall_ns, first_update_id, update_id, changes_);
  Send({.first = first_update_id, .last = update_id});
}

EntryDepthStream::EntryDepthStream(const SymbolMarket& market, const StreamTopic& topic,
                                   StreamContext& context)
    : Stream(topic, context), market_(market), last_update_id_(market.book().symbol_sequence()) {}

void EntryDepthStream::OnEntry(const MarketEntry& entry) {
  if (!entry.changes.empty()) {
    SendChanges(entry.timestamp_ns, entry.changes);
  }
}

void EntryDepthStream::OnFreeze() {
  if (last_update_id_ != market_.book().symbol_sequence()) {
    SendChanges(now().wall_ns, {});
  }
}

void EntryDepthStream::SendChanges(std::int64_t time_ns,
                                   std::span<const DepthFold::Change> changes) {
  const std::uint64_t update_id = market_.book().symbol_sequence();
  AppendDepthEvent(Begin(), market_, time_ns, last_update_id_ + 1, update_id, changes);
  Send({.first = last_update_id_ + 1, .last = update_id});
  last_update_id_ = update_id;
}

}  // namespace lockstep
