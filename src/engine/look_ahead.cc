#include "engine/look_ahead.h"

#include <cstring>
#include <iterator>

#include "engine/commands/command_shape.h"
#include "engine/perpetual/risk/risk_prefetch.h"
#include "lockstep_sbe/AmendOrder.h"
#include "lockstep_sbe/CancelOrder.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/ReplaceOrder.h"
#include "protocol/request_window.h"

namespace lockstep {
namespace {

// The offsets of the order id in a cancel, amend or replace, and of the new price in a replace. Other
// commands have something else there and cause a useless prefetch, which is cheaper than a branch.
constexpr std::size_t kOrderIdAt = kMessageHeaderBytes + sbe::CancelOrder::orderIdEncodingOffset();
static_assert(sbe::CancelOrder::orderIdEncodingOffset() ==
                  sbe::AmendOrder::orderIdEncodingOffset() &&
              sbe::AmendOrder::orderIdEncodingOffset() ==
                  sbe::ReplaceOrder::orderIdEncodingOffset());
constexpr std::size_t kNewPriceAt =
    kMessageHeaderBytes + sbe::ReplaceOrder::newPriceEncodingOffset();
constexpr std::size_t kSmallestNamingBytes = kNewPriceAt + sizeof(std::int64_t);

constexpr std::size_t kSymbolAt = kMessageHeaderBytes + sbe::NewOrder::symbolEncodingOffset();

// The records of this many accounts stay in the second-level cache, so prefetching them only costs.
constexpr std::uint32_t kCachedAccounts = 2'048;

template <class T>
T ReadAt(std::span<const std::byte> command, std::size_t offset) {
  T value{};
  std::memcpy(&value, command.data() + offset, sizeof(value));
  return value;
}

}  // namespace

auto LookAhead::Next(EntryReader& entry) -> std::span<const Upcoming> {
  return state_.rules() >= kRulesOfSequencedRequests ? Prepare<true>(entry) : Prepare<false>(entry);
}

// Each pass follows one more pointer for all commands, so the previous pass's memory has arrived.
template <bool kHasSeries>
auto LookAhead::Prepare(EntryReader& entry) -> std::span<const Upcoming> {
  const OrderIdIndex& ids = state_.orders.id_index();
  const OrderBook& book = state_.orders.book();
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
      upcoming.order_place = ids.no_place();
      continue;
    }
    const std::uint64_t prefix = RequestPrefix(
        state_.engine_limits().hash_seed,
        ReadFromHeader<std::uint64_t>(command, offsetof(CommandHeaderView, account)),
        ReadFromHeader<std::uint64_t>(command, offsetof(CommandHeaderView, request_id_high)));
    if constexpr (kHasSeries) {
      upcoming.hashes.series = SequencedRequests::HashOf(prefix);
      requests_.sequenced().Prefetch(upcoming.hashes.series);
    }
    if (!kHasSeries || (ReadFromHeader<std::uint16_t>(command, offsetof(CommandHeaderView, flags)) &
                        kCommandIsSequenced) == 0) {
      upcoming.hashes.request = RequestTable::HashOf(
          prefix,
          ReadFromHeader<std::uint64_t>(command, offsetof(CommandHeaderView, request_id_low)));
      requests_.table().Prefetch(upcoming.hashes.request);
    }
    if (command.size() >= kSmallestNamingBytes) {
      // Assumes that the command names the same symbol as the previous one.
      upcoming.order_place =
          ids.PlaceOf(state_.symbols.recent(), ReadAt<std::uint64_t>(command, kOrderIdAt));
      ids.Prefetch(upcoming.order_place);
    } else {
      upcoming.order_place = ids.no_place();
    }
  }
  entry = reader;
  const std::span<Upcoming> next(upcoming_, end);
  if (state_.accounts.count() > kCachedAccounts) {
    PrefetchOwners(next);
  }
  // A lone command needs its memory at once.
  if (next.size() == 1) {
    next[0].order = ids.Candidate(next[0].order_place);
    return next;
  }
  if (requests_.table().size() != 0) {
    requests_.table().PrefetchResults(kDepth, next.size());
  }
  for (Upcoming& upcoming : next) {
    if constexpr (kHasSeries) {
      requests_.sequenced().PrefetchSeries(upcoming.hashes.series);
    }
    upcoming.order = ids.Candidate(upcoming.order_place);
    book.orders.Prefetch(upcoming.order);
  }
  const Symbol& symbol = state_.symbols[state_.symbols.recent()];
  for (const Upcoming& upcoming : next) {
    if (upcoming.order == 0) {
      continue;
    }
    const Order& order = book.orders[upcoming.order];
    state_.accounts.Prefetch(order.account);
    state_.ledger.Prefetch(order.account, symbol.record.base_asset);
    book.PrefetchQueue(order);
    book.PrefetchQueue(symbol.Side(order.side),
                       ReadAt<std::int64_t>(upcoming.command, kNewPriceAt));
  }
  return next;
}

// This pays for a lone order too: it waits for the records of each pass together, not in turn.
void LookAhead::PrefetchOwners(std::span<const Upcoming> next) {
  const AccountTable& accounts = state_.accounts;
  Owner* end = owners_;
  for (const Upcoming& upcoming : next) {
    const std::span<const std::byte> command = upcoming.command;
    if (command.size() >= kSymbolAt + sizeof(std::uint32_t) &&
        ReadMessageHeader(command).template_id == sbe::NewOrder::sbeTemplateId()) {
      end->id = ReadFromHeader<std::uint64_t>(command, offsetof(CommandHeaderView, account));
      accounts.PrefetchIndex(end->id);
      end->symbol = state_.symbols.Find(ReadAt<std::uint32_t>(command, kSymbolAt));
      ++end;
    }
  }
  const std::span<Owner> owners(owners_, end);
  for (Owner& owner : owners) {
    const Symbol& symbol = state_.symbols[owner.symbol];
    owner.account = accounts.Guess(owner.id);
    accounts.Prefetch(owner.account);
    // Every report has both balances, even on a contract.
    state_.ledger.Prefetch(owner.account, symbol.record.base_asset);
    state_.ledger.Prefetch(owner.account, symbol.record.quote_asset);
    if (symbol.is_contract) {
      PrefetchWallet(perpetuals_.state().risk, owner.account);
      perpetuals_.state().PrefetchCount(owner.account);
    }
  }
  for (const Owner& owner : owners) {
    const std::uint32_t pair = accounts[owner.account].recent_pair;
    state_.orders.pairs.Prefetch(pair);
    if (state_.symbols[owner.symbol].is_contract) {
      const FuturesState& risk = perpetuals_.state().risk;
      risk.averages.PrefetchIndex(PrefetchPositions(risk, owner.account));
      perpetuals_.state().PrefetchReducingCount(pair);
    }
  }
  for (const Owner& owner : owners) {
    if (state_.symbols[owner.symbol].is_contract) {
      PrefetchEntryPrice(perpetuals_.state().risk, owner.account);
    }
  }
}

}  // namespace lockstep
