// Prefetches the memory that the commands of an entry will need, because the tables are larger than
// any cache.
#include <cstddef>
#include <cstring>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "protocol/request_window.h"

namespace lockstep {
namespace {

// Where a cancel, amend or replace has the order id, and a replace the new price: in the first fields
// after the header. Other commands have something else there, and cause a useless prefetch; to tell
// them apart takes longer.
constexpr std::size_t kOrderIdAt = kMessageHeaderBytes + sbe::CancelOrder::orderIdEncodingOffset();
static_assert(sbe::CancelOrder::orderIdEncodingOffset() ==
                  sbe::AmendOrder::orderIdEncodingOffset() &&
              sbe::AmendOrder::orderIdEncodingOffset() ==
                  sbe::ReplaceOrder::orderIdEncodingOffset());
constexpr std::size_t kNewPriceAt =
    kMessageHeaderBytes + sbe::ReplaceOrder::newPriceEncodingOffset();
constexpr std::size_t kSmallestNamingBytes = kNewPriceAt + sizeof(std::int64_t);

template <class T>
T ReadAt(std::span<const std::byte> command, std::size_t offset) {
  T value{};
  std::memcpy(&value, command.data() + offset, sizeof(value));
  return value;
}

}  // namespace

// Prepares the next commands of the entry, up to kLookAhead, and returns them. Each step towards the
// memory of an order is made for all commands before the next step, so that the memory of the
// previous step has arrived.
auto MatchingEngine::Impl::LookAhead(EntryReader& entry) -> std::span<const Upcoming> {
  return rules_ >= kRulesOfSequencedRequests ? LookAheadBy<true>(entry) : LookAheadBy<false>(entry);
}

template <bool kHasSeries>
auto MatchingEngine::Impl::LookAheadBy(EntryReader& entry) -> std::span<const Upcoming> {
  EntryReader reader = entry;  // the copy can stay in registers
  Upcoming* end = upcoming_;
  for (; end != std::end(upcoming_); ++end) {
    const std::span<const std::byte> command = reader.Next();
    if (command.empty()) {
      break;
    }
    Upcoming& upcoming = *end;
    upcoming.command = command;
    if (command.size() < kSmallestCommandBytes) {
      upcoming.order_place = orders_by_id_.no_place();
      continue;
    }
    const std::uint64_t prefix = RequestPrefix(
        limits_.hash_seed,
        ReadFromHeader<std::uint64_t>(command, offsetof(CommandHeaderView, account)),
        ReadFromHeader<std::uint64_t>(command, offsetof(CommandHeaderView, request_id_high)));
    if constexpr (kHasSeries) {
      upcoming.series_hash = SequencedRequests::HashOf(prefix);
      counted_.Prefetch(upcoming.series_hash);
    }
    if (!kHasSeries || (ReadFromHeader<std::uint16_t>(command, offsetof(CommandHeaderView, flags)) &
                        kCommandIsSequenced) == 0) {
      upcoming.request_hash = RequestTable::HashOf(
          prefix,
          ReadFromHeader<std::uint64_t>(command, offsetof(CommandHeaderView, request_id_low)));
      requests_.Prefetch(upcoming.request_hash);
    }
    if (command.size() >= kSmallestNamingBytes) {
      // Assuming the same symbol as before.
      upcoming.order_place =
          orders_by_id_.PlaceOf(last_symbol_, ReadAt<std::uint64_t>(command, kOrderIdAt));
      orders_by_id_.Prefetch(upcoming.order_place);
    } else {
      upcoming.order_place = orders_by_id_.no_place();
    }
  }
  entry = reader;
  const std::span<Upcoming> next(upcoming_, end);
  requests_.PrefetchResults(kLookAhead, next.size());
  for (Upcoming& upcoming : next) {
    if constexpr (kHasSeries) {
      counted_.PrefetchSeries(upcoming.series_hash);
    }
    upcoming.order = orders_by_id_.Candidate(upcoming.order_place);
    book_.orders.Prefetch(upcoming.order);
  }
  const Symbol& symbol = symbols_[last_symbol_];
  for (const Upcoming& upcoming : next) {
    if (upcoming.order == 0) {
      continue;
    }
    const Order& order = book_.orders[upcoming.order];
    accounts_.Prefetch(order.account);
    ledger_.Prefetch(order.account, symbol.record.base_asset);
    book_.PrefetchQueue(order);
    book_.PrefetchQueue(symbol.Side(order.side),
                        ReadAt<std::int64_t>(upcoming.command, kNewPriceAt));
  }
  return next;
}

}  // namespace lockstep
