// Orders with a trigger or in a list, icebergs, auctions and countdowns in a snapshot: docs/formats/snapshot.md.
#include <algorithm>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "engine/state/order_visits.h"  // IWYU pragma: keep
#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

bool HasAuction(const Symbol& symbol) {
  return symbol.auction != AuctionTimes{} || symbol.record.filters.price_range_ppm != 0;
}

}  // namespace

std::uint32_t MatchingEngine::Impl::WaitingCount() const {
  std::uint32_t count = 0;
  for (std::uint32_t slot = 1; slot <= symbol_count_ && trigger_count_ != 0; ++slot) {
    ForEachWaiting(symbols_[slot], [&](std::uint32_t) { return ++count != 0; });
  }
  return count;
}

// First the orders that are not in the book, then all triggers.
bool MatchingEngine::Impl::WriteTriggers(SnapshotWriter& writer) const {
  if (trigger_count_ == 0) {
    return true;
  }
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    if (!ForEachWaiting(symbols_[slot], [&](std::uint32_t order) {
          return writer.Write(BytesOf(Saved(book_.orders[order])));
        })) {
      return false;
    }
  }
  const auto write = [&](std::uint32_t order) {
    if (!book_.orders[order].is_extended) {
      return true;
    }
    const TriggerState state = TriggerOf(order);
    const bool trails = state.trailing_delta != 0;
    return writer.Write(BytesOf(SavedTrigger{
               .order_id = book_.orders[order].id,
               .price_ticks = state.stop_ticks,
               .working_ns = state.working_ns,
               .symbol = book_.orders[order].symbol,
               .stage = static_cast<std::uint8_t>(state.stage),
               .trails = trails ? std::uint8_t{1} : std::uint8_t{0},
               .is_iceberg = state.display_lots != 0 ? std::uint8_t{1} : std::uint8_t{0},
               .peg = state.peg})) &&
           (!trails || writer.Write(BytesOf(SavedTrail{.since_ns = state.trailing_ns,
                                                       .extreme_ticks = state.extreme_ticks,
                                                       .delta = state.trailing_delta,
                                                       .reserved = 0}))) &&
           (state.display_lots == 0 ||
            writer.Write(BytesOf(SavedIceberg{.display_lots = state.display_lots,
                                              .hidden_lots = HiddenLots(order)}))) &&
           (state.peg == 0 || writer.Write(BytesOf(SavedPeg{.named_ticks = state.named_ticks})));
  };
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    if (!ForEachOpen(symbols_[slot], write)) {
      return false;
    }
  }
  return true;
}

Status MatchingEngine::Impl::LoadWaiting(const SnapshotHeader& header, SnapshotReader& reader) {
  for (std::uint32_t i = 0; i < header.waiting; ++i) {
    SavedOrder saved{};
    if (Status status = ReadRecord(reader, saved); !status.ok()) {
      return status;
    }
    // Other orders may be in a list, which comes behind them when a symbol arrives.
    const bool may_wait =
        saved.type > kLimitMaker || header.version >= (saved.type == kMarket ? 9 : 7);
    if (!IsValid(saved) || !may_wait || saved.type > kTakeProfitLimit) {
      return Corrupt("invalid order outside the book");
    }
    const std::uint32_t slot = LoadOrder(saved);
    if (slot == 0) {
      return Corrupt("it contains an order twice");
    }
    book_.orders[slot].stage = Stage::kWaiting;
  }
  return Status::Ok();
}

Status MatchingEngine::Impl::LoadTriggers(const SnapshotHeader& header, SnapshotReader& reader) {
  for (std::uint32_t i = 0; i < header.triggers; ++i) {
    SavedTrigger saved{};
    if (Status status = ReadRecord(reader, saved); !status.ok()) {
      return status;
    }
    const std::uint32_t slot = saved.symbol == 0 || saved.symbol > symbol_count_
                                   ? 0
                                   : FindOrder(saved.symbol, saved.order_id);
    SavedTrail trail{};
    if (saved.trails != 0) {
      if (Status status = ReadRecord(reader, trail); !status.ok()) {
        return status;
      }
    }
    SavedIceberg iceberg{};
    if (saved.is_iceberg != 0) {
      if (Status status = ReadRecord(reader, iceberg); !status.ok()) {
        return status;
      }
    }
    SavedPeg peg{};
    if (saved.peg != 0) {
      if (Status status = ReadRecord(reader, peg); !status.ok()) {
        return status;
      }
    }
    const auto stage = static_cast<Stage>(saved.stage);
    const bool names_trigger = saved.price_ticks != 0 || trail.delta != 0;
    if (slot == 0 || book_.orders[slot].is_extended || saved.price_ticks < 0 ||
        (book_.orders[slot].stage == Stage::kBook) != (stage == Stage::kBook) ||
        (stage > Stage::kReleased && stage != Stage::kDeferred) ||
        book_.orders[slot].HasTrigger() != names_trigger ||
        (!names_trigger && (stage == Stage::kWaiting || stage == Stage::kReached)) ||
        (trail.since_ns != 0) != (trail.extreme_ticks > 0) ||
        (trail.since_ns != 0 && (trail.delta == 0 || stage != Stage::kWaiting)) ||
        (saved.peg != 0 && (!Peg::IsValid(saved.peg) || peg.named_ticks < 0)) ||
        !IsValidIceberg(slot, stage, iceberg.display_lots, iceberg.hidden_lots)) {
      return Corrupt("invalid trigger");
    }
    AddTerms(slot, {.stop_ticks = saved.price_ticks,
                    .working_ns = saved.working_ns,
                    .stage = stage,
                    .trailing_delta = trail.delta,
                    .trailing_ns = trail.since_ns,
                    .extreme_ticks = trail.extreme_ticks,
                    .display_lots = iceberg.display_lots,
                    .peg = saved.peg,
                    .named_ticks = peg.named_ticks});
    AddHidden(slot, iceberg.hidden_lots);
  }
  return Status::Ok();
}

bool MatchingEngine::Impl::WriteLists(SnapshotWriter& writer) const {
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    if (!ForEachList(symbols_[slot], [&](std::uint32_t list) {
          return writer.Write(BytesOf(Saved(lists_[list])));
        })) {
      return false;
    }
  }
  return true;
}

Status MatchingEngine::Impl::LoadLists(const SnapshotHeader& header, SnapshotReader& reader) {
  last_list_id_ = header.last_list_id;
  for (std::uint32_t i = 0; i < header.lists; ++i) {
    SavedList saved{};
    if (Status status = ReadRecord(reader, saved); !status.ok()) {
      return status;
    }
    const auto* const longest = std::ranges::max_element(saved.id_lengths);
    if (*longest > limits::kMaxClientOrderIdBytes || saved.pair == 0 ||
        saved.pair > account_symbols_.in_use() || !AddList(ListFrom(saved), saved.open)) {
      return Corrupt("invalid list of orders");
    }
  }
  return Status::Ok();
}

std::uint32_t MatchingEngine::Impl::AuctionCount() const {
  const Symbol* const begin = symbols_ + 1;
  return static_cast<std::uint32_t>(std::count_if(
      begin, begin + symbol_count_, [](const Symbol& symbol) { return HasAuction(symbol); }));
}

bool MatchingEngine::Impl::WriteAuctions(SnapshotWriter& writer) const {
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    const AuctionTimes& auction = symbols_[slot].auction;
    if (HasAuction(symbols_[slot]) &&
        !writer.Write(BytesOf(SavedAuction{.symbol = slot,
                                           .is_extended = auction.is_extended ? 1U : 0U,
                                           .ends_ns = auction.ends_ns,
                                           .reference_ticks = auction.reference_ticks}))) {
      return false;
    }
  }
  return true;
}

Status MatchingEngine::Impl::LoadAuctions(const SnapshotHeader& header, SnapshotReader& reader) {
  for (std::uint32_t i = 0; i < header.auctions; ++i) {
    SavedAuction saved{};
    if (Status status = ReadRecord(reader, saved); !status.ok()) {
      return status;
    }
    if (saved.symbol == 0 || saved.symbol > symbol_count_ || saved.is_extended > 1 ||
        saved.ends_ns < 0 || saved.reference_ticks < 0) {
      return Corrupt("invalid auction");
    }
    SetAuction(symbols_[saved.symbol], {.ends_ns = saved.ends_ns,
                                        .reference_ticks = saved.reference_ticks,
                                        .is_extended = saved.is_extended != 0});
    has_auction_ = has_auction_ || symbols_[saved.symbol].IsCollecting();
  }
  return Status::Ok();
}

bool MatchingEngine::Impl::WriteCountdowns(SnapshotWriter& writer) const {
  for (std::uint32_t slot = 1; slot <= account_count_ && countdowns_.count() != 0; ++slot) {
    const std::int64_t ends_ns = countdowns_.Of(slot).ends_ns;
    if (ends_ns != 0 && !writer.Write(BytesOf(
                            SavedCountdown{.ends_ns = ends_ns, .account = slot, .reserved = 0}))) {
      return false;
    }
  }
  return true;
}

Status MatchingEngine::Impl::LoadCountdowns(const SnapshotHeader& header, SnapshotReader& reader) {
  for (std::uint32_t i = 0; i < header.countdowns; ++i) {
    SavedCountdown saved{};
    if (Status status = ReadRecord(reader, saved); !status.ok()) {
      return status;
    }
    if (saved.account == 0 || saved.account > account_count_ || saved.ends_ns <= 0 ||
        countdowns_.Of(saved.account).ends_ns != 0) {
      return Corrupt("invalid countdown");
    }
    countdowns_.Set({.ends_ns = saved.ends_ns,
                     .account_id = accounts_[saved.account].id,
                     .account = saved.account});
  }
  return Status::Ok();
}

bool MatchingEngine::Impl::AddList(OrderList list, std::uint32_t open_places) {
  const std::uint32_t symbol = account_symbols_[list.account_symbol].symbol;
  if (list.id == 0 || list.count < 2 || list.count > kMaxListed || list.locked < 0 ||
      open_places == 0 || open_places >= 1U << list.count ||
      lists_.Find(list.account_symbol, list.id) != 0) {
    return false;
  }
  for (std::size_t place = 0; place < list.count; ++place) {
    if ((open_places >> place & 1U) == 0) {
      continue;
    }
    const std::uint32_t order = FindOrder(symbol, list.first_order + place);
    if (order == 0 || book_.orders[order].account_symbol != list.account_symbol ||
        !book_.orders[order].is_extended || triggers_[order].list != 0) {
      return false;
    }
    list.orders[place] = order;
  }
  if (list.locked != 0 && list.LastLeg() == 0) {
    return false;
  }
  const std::uint32_t slot = lists_.Add(list);
  ++open_counts_[list.account_symbol].lists;
  for (const std::uint32_t order : list.orders) {
    if (order != 0) {
      triggers_[order].list = slot;
    }
  }
  return true;
}

std::uint64_t MatchingEngine::Impl::TriggerDigest(std::uint32_t slot) const {
  const Trigger& trigger = triggers_[slot];
  const Trail& trail = trails_[slot];
  // The price that it follows depends on trades alone, which the digest covers.
  const std::int64_t price = trail.delta == 0 ? trigger.price_ticks : trail.stop_ticks;
  return Mix(Mix(trigger.order_id, book_.orders[slot].account_symbol),
             static_cast<std::uint64_t>(price),
             static_cast<std::uint64_t>(trigger.working_ns) +
                 static_cast<std::uint64_t>(book_.orders[slot].stage)) +
         trail.delta * Mix(trigger.order_id, static_cast<std::uint64_t>(trail.since_ns)) +
         static_cast<std::uint64_t>(trigger.display_lots) *
             Mix(trigger.order_id + 1, static_cast<std::uint64_t>(trigger.hidden_lots)) +
         trail.peg * Mix(trigger.order_id + 2, static_cast<std::uint64_t>(trail.named_ticks)) +
         (trail.is_on_mark ? Mix(trigger.order_id, 3) : 0);
}

}  // namespace lockstep
