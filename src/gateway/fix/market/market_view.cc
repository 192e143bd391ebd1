#include "gateway/fix/market/market_view.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/market/market_entries.h"
#include "gateway/fix/session/plain_session.h"
#include "market_data/depth_fold.h"
#include "market_data/depth_replica.h"
#include "market_data/price_levels.h"

namespace lockstep::fix {
namespace {

constexpr std::array kBookSides = {BookSide::kBuy, BookSide::kSell};
constexpr std::size_t kMaxTradesPerMessage = 100;

std::size_t IndexOf(BookSide side) { return side == BookSide::kBuy ? 0 : 1; }

bool IsBetter(BookSide side, std::int64_t price_ticks, std::int64_t other_ticks) {
  return side == BookSide::kBuy ? price_ticks > other_ticks : price_ticks < other_ticks;
}

MessageWriter& BeginFor(const Subscription& subscription, MsgType type) {
  return subscription.session->writer().Begin(type).Text(tag::kMdReqId, subscription.request_id);
}

class TradesView final : public MarketView {
 public:
  using MarketView::MarketView;

  void OnTrade(const TradeEntry& trade) override {
    trades_.push_back(trade);
    if (trades_.size() == kMaxTradesPerMessage) {
      Publish();
    }
  }

  void Publish() override {
    SendTrades(trades_);
    trades_.clear();
  }

 private:
  std::vector<TradeEntry> trades_;
};

// Cost: O(log levels) for each change.
class AllLevelsView final : public MarketView {
 public:
  using MarketView::MarketView;

  void BeforeChange(BookSide side, std::int64_t price_ticks) override {
    PriceLevels<DepthLevel>& known = known_[IndexOf(side)];
    if (terms_.scope.DepthOf(side) != 0 && known.Find(price_ticks) == nullptr) {
      known.FindOrInsert(price_ticks) = LevelAt(side, price_ticks);
    }
  }

  void Publish() override {
    using enum UpdateAction;
    entries_.clear();
    for (const BookSide side : kBookSides) {
      known_[IndexOf(side)].VisitBestFirst([&](std::int64_t price_ticks, const DepthLevel& old) {
        if (const DepthLevel now = LevelAt(side, price_ticks); Differ(old, now)) {
          const UpdateAction action = old.quantity_lots == 0 ? kNew : kChange;
          entries_.push_back({now.quantity_lots == 0 ? kDelete : action, side, price_ticks, now});
        }
        return true;
      });
    }
    ForgetChanges();
    SendLevels(entries_);
  }

 private:
  void ForgetChanges() override {
    for (PriceLevels<DepthLevel>& known : known_) {
      known.Clear();
    }
  }

  [[nodiscard]] DepthLevel LevelAt(BookSide side, std::int64_t price_ticks) const {
    const DepthLevel* level = book_.depth().levels(side).Find(price_ticks);
    return level != nullptr ? *level : DepthLevel{};
  }

  // The changed levels, as the subscribers know them.
  std::array<PriceLevels<DepthLevel>, 2> known_ = {PriceLevels<DepthLevel>(BookSide::kBuy),
                                                   PriceLevels<DepthLevel>(BookSide::kSell)};
  std::vector<LevelEntry> entries_;
};

// Cost: O(depth) for each message, and O(1) for a change beyond the depth.
class TopLevelsView final : public MarketView {
 public:
  using MarketView::MarketView;

  void BeforeChange(BookSide side, std::int64_t price_ticks) override {
    Top& top = tops_[IndexOf(side)];
    if (top.known.size() < terms_.scope.DepthOf(side) ||
        (!top.known.empty() && !IsBetter(side, top.known.back().price_ticks, price_ticks))) {
      top.has_changed = true;
    }
  }

  void Publish() override {
    entries_.clear();
    for (const BookSide side : kBookSides) {
      Top& top = tops_[IndexOf(side)];
      if (std::exchange(top.has_changed, false)) {
        ReadTop(side, present_);
        Compare(side, top.known);
        top.known.swap(present_);
      }
    }
    if (terms_.kind == ViewKind::kTopChanges) {
      SendLevels(entries_);
    } else if (!entries_.empty()) {
      SendSharedSnapshot();
    }
  }

 private:
  struct Row {
    std::int64_t price_ticks;
    DepthLevel level;
  };
  struct Top {
    std::vector<Row> known;  // what the subscribers have, best first
    bool has_changed = false;
  };

  void ForgetChanges() override {
    for (const BookSide side : kBookSides) {
      ReadTop(side, tops_[IndexOf(side)].known);
    }
  }

  void ReadTop(BookSide side, std::vector<Row>& rows) const {
    rows.clear();
    const std::size_t depth = terms_.scope.DepthOf(side);
    book_.depth().levels(side).VisitBestFirst(
        [&](std::int64_t price_ticks, const DepthLevel& level) {
          if (rows.size() == depth) {
            return false;
          }
          rows.push_back({price_ticks, level});
          return true;
        });
  }

  // Appends the entries that turn `known` into `present_`.
  void Compare(BookSide side, std::span<const Row> known) {
    const auto append = [&](UpdateAction action, const Row& row) {
      entries_.push_back({action, side, row.price_ticks, row.level});
    };
    // In Binance's book ticker, a change replaces the best level whatever its price.
    if (is_binance() && !known.empty() && !present_.empty() &&
        known.front().price_ticks != present_.front().price_ticks) {
      return append(UpdateAction::kChange, present_.front());
    }
    auto old = known.begin();
    for (const Row& row : present_) {
      for (; old != known.end() && IsBetter(side, old->price_ticks, row.price_ticks); ++old) {
        append(UpdateAction::kDelete, *old);
      }
      if (old == known.end() || old->price_ticks != row.price_ticks) {
        append(UpdateAction::kNew, row);
        continue;
      }
      if (Differ(old->level, row.level)) {
        append(UpdateAction::kChange, row);
      }
      ++old;
    }
    for (; old != known.end(); ++old) {
      append(UpdateAction::kDelete, *old);
    }
  }

  std::array<Top, 2> tops_;
  std::vector<Row> present_;
  std::vector<LevelEntry> entries_;
};

}  // namespace

void SendSnapshot(Subscription& subscription, const DepthReplica& book) {
  if (subscription.terms.kind == ViewKind::kTrades) {
    return;
  }
  WriteBookSnapshot(BeginFor(subscription, MsgType::kMarketDataSnapshot), *subscription.symbol,
                    book, subscription.terms.scope);
  subscription.session->Send();
  subscription.last_update_id = book.last_update_id();
}

std::unique_ptr<MarketView> MarketView::Make(const Subscription& first, const DepthReplica& book) {
  std::unique_ptr<MarketView> view;
  if (first.terms.kind == ViewKind::kTrades) {
    view = std::make_unique<TradesView>(first, book);
  } else if (first.terms.kind == ViewKind::kAllChanges) {
    view = std::make_unique<AllLevelsView>(first, book);
  } else {
    view = std::make_unique<TopLevelsView>(first, book);
  }
  view->ForgetChanges();
  return view;
}

MarketView::MarketView(const Subscription& first, const DepthReplica& book)
    : terms_(first.terms), book_(book), symbol_(*first.symbol), shared_(terms_.dialect) {}

bool MarketView::Serves(ViewTerms wanted) const {
  if (wanted.kind == ViewKind::kAllChanges) {
    wanted.scope.depth = terms_.scope.depth;
  }
  return wanted == terms_;
}

void MarketView::Add(Subscription& subscription) {
  // The others catch up first, so that all subscribers know the same book.
  Publish();
  Flush();
  subscriptions_.push_back(&subscription);
  SendSnapshot(subscription, book_);
}

void MarketView::Restart() {
  ForgetChanges();
  for (Subscription* subscription : subscriptions_) {
    SendSnapshot(*subscription, book_);
  }
  has_queued_ = true;
}

void MarketView::Flush() {
  if (std::exchange(has_queued_, false)) {
    for (const Subscription* subscription : subscriptions_) {
      subscription->session->Flush();
    }
  }
}

void MarketView::SendLevels(std::span<const LevelEntry> entries) {
  if (entries.empty()) {
    return;
  }
  shared_.Begin(MsgType::kMarketDataIncrementalRefresh).Int(tag::kNoMdEntries, entries.size());
  // Deletions come first, so that a client's book never crosses or outgrows its depth.
  std::size_t first_entry_end = 0;
  for (const bool deletions : {true, false}) {
    for (const LevelEntry& entry : entries) {
      if ((entry.action == UpdateAction::kDelete) == deletions) {
        WriteLevelEntry(shared_, symbol_, entry, first_entry_end == 0);
        first_entry_end = first_entry_end == 0 ? shared_.body().size() : first_entry_end;
      }
    }
  }
  if (!is_binance()) {
    return SendShared();
  }
  // The first entry carries the update ids, which continue each subscriber's own last message.
  const std::string_view body = shared_.body();
  for (Subscription* subscription : subscriptions_) {
    MessageWriter& writer =
        BeginFor(*subscription, shared_.type()).Raw(body.substr(0, first_entry_end));
    if (terms_.kind == ViewKind::kAllChanges) {
      writer.Int(tag::kFirstBookUpdateId, subscription->last_update_id + 1);
    }
    subscription->last_update_id = book_.last_update_id();
    writer.Int(tag::kLastBookUpdateId, book_.last_update_id()).Raw(body.substr(first_entry_end));
    subscription->session->Send();
  }
  has_queued_ = true;
}

void MarketView::SendTrades(std::span<const TradeEntry> entries) {
  if (entries.empty()) {
    return;
  }
  shared_.Begin(MsgType::kMarketDataIncrementalRefresh).Int(tag::kNoMdEntries, entries.size());
  for (const TradeEntry& entry : entries) {
    WriteTradeEntry(shared_, symbol_, entry, &entry == entries.data());
  }
  SendShared();
}

void MarketView::SendSharedSnapshot() {
  WriteBookSnapshot(shared_.Begin(MsgType::kMarketDataSnapshot), symbol_, book_, terms_.scope);
  SendShared();
}

void MarketView::SendShared() {
  for (const Subscription* subscription : subscriptions_) {
    BeginFor(*subscription, shared_.type()).Raw(shared_.body());
    subscription->session->Send();
  }
  has_queued_ = true;
}

}  // namespace lockstep::fix
