#include "gateway/fix/market/market_hub.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "base/time_units.h"
#include "client/routing/partition_view.h"
#include "gateway/fix/market/market_entries.h"
#include "gateway/fix/market/market_view.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/gateway_limits.h"
#include "lockstep_sbe/DepthUpdate.h"
#include "lockstep_sbe/SessionReject.h"
#include "lockstep_sbe/Trade.h"
#include "market_data/depth_replica.h"
#include "market_data/feed.h"
#include "market_data/price_levels.h"
#include "protocol/entry.h"
#include "protocol/frame.h"

namespace lockstep::fix {
namespace {

constexpr std::int64_t kTicksPerPacedUpdate = std::chrono::milliseconds(100) / kGatewayTick;
// A book outlasts its last use, so that polling for snapshots does not load the feed thread.
constexpr std::int64_t kKeepUnusedBookNs = 5 * kNsPerSecond;

}  // namespace

struct MarketHub::Market {
  DepthReplica book;
  std::vector<std::unique_ptr<MarketView>> views;
  std::int64_t used_ns = 0;
  bool is_requested = false;  // the feed owes a snapshot
  bool was_refused = false;   // at least one of the two subscriptions is missing
  bool has_changed = false;
};

MarketHub::MarketHub(Services& services, SubscriberId id) : services_(services), id_(id) {}

MarketHub::~MarketHub() = default;

bool MarketHub::Fetch(const Subscription& subscription) {
  if (subscription.terms.IsState()) {
    return states_.Fetch(subscription);
  }
  const SymbolId symbol = subscription.symbol->id;
  std::unique_ptr<Market>& market = markets_[symbol];
  if (market == nullptr) {
    market = std::make_unique<Market>();
    RequestFeed(symbol, *market);
  }
  market->used_ns = services_.monotonic_ns;
  return market->book.IsWhole() && !market->was_refused;
}

void MarketHub::SendCurrent(Subscription& subscription) {
  if (subscription.terms.IsState()) {
    return states_.SendCurrent(subscription);
  }
  SendSnapshot(subscription, markets_.at(subscription.symbol->id)->book);
}

// Trades come first, so that the snapshot confirms both subscriptions.
void MarketHub::RequestFeed(SymbolId symbol, Market& market) {
  market.is_requested = true;
  market.was_refused = false;
  for (const FeedKind kind : {FeedKind::kTrades, FeedKind::kDepth}) {
    services_.market_data->Subscribe(id_, *this, symbol, kind, RequestId{0, symbol.value()});
  }
}

void MarketHub::Subscribe(Subscription& subscription) {
  if (subscription.terms.IsState()) {
    return states_.Subscribe(subscription);
  }
  Market& market = *markets_.at(subscription.symbol->id);
  auto view = std::ranges::find_if(
      market.views, [&](const auto& one) { return one->Serves(subscription.terms); });
  if (view == market.views.end()) {
    view = market.views.insert(view, MarketView::Make(subscription, market.book));
  }
  (*view)->Add(subscription);
}

void MarketHub::Unsubscribe(Subscription& subscription) {
  if (subscription.terms.IsState()) {
    return states_.Unsubscribe(subscription);
  }
  Market& market = *markets_.at(subscription.symbol->id);
  const auto view = std::ranges::find_if(
      market.views, [&](const auto& one) { return one->Serves(subscription.terms); });
  (*view)->Remove(subscription);
  if ((*view)->empty()) {
    market.views.erase(view);
  }
  market.used_ns = services_.monotonic_ns;
}

void MarketHub::OnTick() {
  if (++ticks_ % kTicksPerPacedUpdate != 0) {
    return;
  }
  DropUnusedMarkets();
  for (const auto& [symbol, market] : markets_) {
    changed_.push_back(market.get());
    if (market->was_refused || (!market->book.IsWhole() && !market->is_requested)) {
      RequestFeed(symbol, *market);
    }
  }
  PublishChanged(/*is_paced_due=*/true);
}

void MarketHub::DropUnusedMarkets() {
  has_departed_symbol_ = states_.HasDepartedSymbol();
  std::erase_if(markets_, [this](const auto& entry) {
    const auto& [symbol, market] = entry;
    const bool is_here =
        services_.partition == nullptr ||
        services_.partition->Find(symbol.value()).place == PartitionView::Place::kHere;
    if (!market->views.empty()) {
      has_departed_symbol_ = has_departed_symbol_ || !is_here;
      return false;
    }
    // The feed omits migrated orders, so the copy would be stale if the symbol returned.
    if (is_here && services_.monotonic_ns - market->used_ns < kKeepUnusedBookNs) {
      return false;
    }
    for (const FeedKind kind : {FeedKind::kTrades, FeedKind::kDepth}) {
      services_.market_data->Unsubscribe(id_, *this, symbol, kind, {});
    }
    return true;
  });
}

void MarketHub::Deliver(std::span<const SubscriberId> /*subscribers*/,
                        std::shared_ptr<const std::vector<std::byte>> framed_messages) {
  if (deliveries_.Put(std::move(framed_messages))) {
    services_.post([this] { ReadDeliveries(); });
  }
}

void MarketHub::ReadDeliveries() {
  deliveries_.Take(reading_);
  for (const Frames& frames : reading_) {
    for (std::span<const std::byte> rest = *frames; !rest.empty();) {
      const std::size_t length = ReadFrameHeader(rest).length;
      OnFeedMessage(rest.first(length).subspan(kFrameHeaderBytes));
      rest = rest.subspan(length);
    }
  }
  reading_.clear();
  states_.Flush();
  PublishChanged(/*is_paced_due=*/false);
}

void MarketHub::OnFeedMessage(std::span<const std::byte> message) {
  if (states_.OnFeedMessage(message)) {
    return;
  }
  switch (ReadMessageHeader(message).template_id) {
    case sbe::Trade::sbeTemplateId():
      return OnTrade(message);
    case sbe::DepthUpdate::sbeTemplateId():
      return OnDepth(message);
    case sbe::SessionReject::sbeTemplateId(): {
      // The feed has not seen a new symbol yet. OnTick asks again.
      const auto symbol =
          static_cast<std::uint32_t>(Decode<sbe::SessionReject>(message).requestIdLow());
      if (Market* const market = Touch(SymbolId(symbol))) {
        market->was_refused = true;
      }
      return;
    }
    default:
      return;
  }
}

void MarketHub::OnTrade(std::span<const std::byte> message) {
  auto trade = Decode<sbe::Trade>(message);
  const Market* const market = Touch(SymbolId(trade.header().symbol()));
  if (market == nullptr) {
    return;
  }
  const TradeEntry entry{.trade_id = trade.tradeId(),
                         .price_ticks = trade.price(),
                         .quantity_lots = trade.quantity(),
                         .time_ns = trade.header().timestampNs(),
                         .taker_is_buyer = trade.takerSide() == sbe::Side::BUY};
  for (const auto& view : market->views) {
    view->OnTrade(entry);
  }
}

void MarketHub::OnDepth(std::span<const std::byte> message) {
  auto update = Decode<sbe::DepthUpdate>(message);
  Market* const market = Touch(SymbolId(update.symbol()));
  if (market == nullptr) {
    return;
  }
  if (update.snapshot() == 0) {
    for (auto& levels = update.levels(); levels.hasNext();) {
      const auto& level = levels.next();
      for (const auto& view : market->views) {
        view->BeforeChange(static_cast<BookSide>(level.sideRaw()), level.price());
      }
    }
    market->book.Apply(message);  // after a gap the book is not whole, and OnTick asks again
  } else {
    market->book.Apply(message);
    if (market->book.IsWhole()) {
      market->is_requested = false;
      for (const auto& view : market->views) {
        view->Restart();
      }
    }
  }
}

MarketHub::Market* MarketHub::Touch(SymbolId symbol) {
  const auto found = markets_.find(symbol);
  if (found == markets_.end()) {
    return nullptr;
  }
  if (!std::exchange(found->second->has_changed, true)) {
    changed_.push_back(found->second.get());
  }
  return found->second.get();
}

void MarketHub::PublishChanged(bool is_paced_due) {
  for (Market* market : changed_) {
    market->has_changed = false;
    for (const auto& view : market->views) {
      if (market->book.IsWhole() && (is_paced_due || !view->IsPaced())) {
        view->Publish();
      }
    }
  }
  // A second pass, so that a session with many subscriptions writes once.
  for (const Market* market : changed_) {
    for (const auto& view : market->views) {
      view->Flush();
    }
  }
  changed_.clear();
}

}  // namespace lockstep::fix
