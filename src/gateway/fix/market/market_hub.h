// The market data of one loop. For each symbol that its sessions want, the hub subscribes to the
// binary feed once, keeps a copy of the book, and drives the symbol's views.
//
// Book changes that arrive together are published together, so a busy loop sends fewer messages
// instead of falling behind. After a gap in the feed, subscribers get a new snapshot.
// Lifetime: outlives the feed's thread, the loop's posted work and the sessions.
// Threads: Deliver runs on the feed thread, all other methods on the loop thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <vector>

#include "base/strong_id.h"
#include "base/threads/mailbox.h"
#include "gateway/fix/market/state_hub.h"
#include "market_data/feed.h"

namespace lockstep::fix {

struct Services;
struct Subscription;

class MarketHub final : public MarketDataSink {
 public:
  // No other subscriber of the feed may have `id`.
  MarketHub(Services& services, SubscriberId id);
  ~MarketHub() override;

  // Returns whether the hub has the subscription's data. If not, it asks the feed: try again soon.
  [[nodiscard]] bool Fetch(const Subscription& subscription);
  // Sends the snapshot. Requires that Fetch has just succeeded.
  void SendCurrent(Subscription& subscription);
  // Sends the snapshot, and updates until Unsubscribe. Requires that Fetch has just succeeded.
  void Subscribe(Subscription& subscription);
  void Unsubscribe(Subscription& subscription);

  // Call every kGatewayTick.
  void OnTick();
  // Whether a symbol with subscribers has left this cluster. Their sessions must unsubscribe.
  [[nodiscard]] bool has_departed_symbol() const { return has_departed_symbol_; }

  void Deliver(std::span<const SubscriberId> subscribers,
               std::shared_ptr<const std::vector<std::byte>> framed_messages) override;

 private:
  struct Market;
  using Frames = std::shared_ptr<const std::vector<std::byte>>;

  void RequestFeed(SymbolId symbol, Market& market);
  // Also updates has_departed_symbol.
  void DropUnusedMarkets();
  void ReadDeliveries();
  void OnFeedMessage(std::span<const std::byte> message);
  void OnTrade(std::span<const std::byte> message);
  void OnDepth(std::span<const std::byte> message);
  // Marks the market for the next PublishChanged. Returns null if the hub has dropped it.
  Market* Touch(SymbolId symbol);
  void PublishChanged(bool is_paced_due);

  Services& services_;
  const SubscriberId id_;
  StateHub states_{services_, id_, *this};
  std::map<SymbolId, std::unique_ptr<Market>> markets_;
  std::vector<Market*> changed_;
  Mailbox<Frames> deliveries_;
  std::vector<Frames> reading_;
  std::int64_t ticks_ = 0;
  bool has_departed_symbol_ = false;
};

}  // namespace lockstep::fix
