// The steps of moves of symbols between clusters: docs/matching.md, "Symbol migration".
//
// A symbol that is not open here has the status CLOSED, so all commands refuse it as before. Refuse
// then gives the reason SYMBOL_MOVES, and the status from before the move waits in the SymbolMove.
#include "engine/engine_core.h"
#include "engine/state/order_visits.h"  // IWYU pragma: keep
#include "lockstep_sbe/BookAction.h"
#include "lockstep_sbe/MoveStep.h"
#include "lockstep_sbe/SymbolRole.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kClosed = 5;  // TradingStatus
constexpr std::uint32_t kPartsBeforeOrders = 2;
// So that other markets do not wait for long.
constexpr std::uint32_t kRemovedAtOnce = 2'000;

using Role = sbe::SymbolRole;
using Step = sbe::MoveStep;

}  // namespace

RejectReason MatchingEngine::Impl::DispatchMigration(std::span<const std::byte> command) {
  const RejectReason reason =
      context_.template_id == sbe::MoveSymbol::sbeTemplateId()    ? MoveSymbol(command)
      : context_.template_id == sbe::ImportChunk::sbeTemplateId() ? ImportChunk(command)
                                                                  : ImportAhead(command);
  if (reason != RejectReason::NONE) {
    events_.WriteReject(SymbolSequence(), reason, 0, {});
  }
  return reason;
}

// The slot in moves_ of the symbol that the command names; 0: there is no room for a new one.
std::uint32_t MatchingEngine::Impl::MoveOf(std::uint32_t symbol) {
  context_.symbol_id = symbol;
  symbol_ = FindSymbol(symbol);
  const std::uint32_t known = moves_.Find(symbol);
  if (known != 0 || moves_.count() >= SizeOf(Pool::kSymbols)) {
    return known;
  }
  SymbolMove move{};
  move.symbol = symbol;
  move.role = symbol_ == 0 ? Role::AWAY : Role::OPEN;
  return moves_.Add(move);
}

// A move may have been asked for before the symbol existed.
void MatchingEngine::Impl::NoteNewSymbol(std::uint32_t symbol) {
  if (const std::uint32_t slot = moves_.Find(symbol); slot != 0) {
    SymbolMove move = moves_[slot];
    move.role = Role::OPEN;
    moves_.Set(slot, move);
  }
}

RejectReason MatchingEngine::Impl::MoveSymbol(std::span<const std::byte> command) {
  auto codec = Decode<sbe::MoveSymbol>(command);
  const std::string_view cluster = codec.getClusterAsStringView();
  const std::uint64_t number = codec.number();
  const std::uint8_t step = codec.stepRaw();
  if (codec.symbol() == 0 || number == 0 || step < Step::EXPORT_SYMBOL ||
      step > Step::EXPORT_AHEAD || !IsClusterName(cluster)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (symbols_[FindSymbol(codec.symbol())].is_contract) {
    return RejectReason::INVALID_DEFINITION;  // its holdings cannot follow it
  }
  const std::uint32_t slot = MoveOf(codec.symbol());
  if (slot == 0) {
    return RejectReason::EXCHANGE_FULL;
  }
  SymbolMove move = moves_[slot];
  const std::uint8_t before = move.role;
  // A command for another move than the last one changes nothing. The next move begins with a higher
  // number, and so does the refusal of a move of which this log has seen nothing.
  const bool is_next = number > move.number;
  const bool is_last = number == move.number;
  const bool is_leaving = is_last && before == Role::LEAVING;
  RejectReason refused = RejectReason::NONE;
  if (step == Step::EXPORT_AHEAD && is_next && before == Role::OPEN) {
    move.role = Role::LEAVING;
  } else if (step == Step::EXPORT_SYMBOL && (is_leaving || (is_next && before == Role::OPEN))) {
    Freeze(move);
  } else if (step == Step::OPEN_IMPORTED && is_last && before == Role::COMING) {
    refused = OpenImported(move, {codec.parts(), codec.hash()});
  } else if (step == Step::IMPORT_BACK && is_last && before == Role::COMING) {
    move.role = Role::AWAY;
    move.parts = 0;
    RemoveOrders(symbols_[symbol_], UINT32_MAX, false);
    ShowDefinition(symbols_[symbol_]);
  } else if (step == Step::EXPORT_BACK && is_leaving) {
    move.role = Role::OPEN;
  } else if (step == Step::EXPORT_BACK && is_last && before == Role::FROZEN) {
    OpenAgain(move);
  } else if (step == Step::EXPORT_DONE && is_last && before == Role::FROZEN) {
    move.role = Role::AWAY;
    move.parts -= kPartsBeforeOrders;
    ShowDefinition(symbols_[symbol_]);
  } else if (step == Step::EXPORT_DONE && is_last && before == Role::AWAY && move.parts != 0) {
    move.parts -= RemoveOrders(symbols_[symbol_], kRemovedAtOnce, true);
  }
  const bool is_refused_early = is_next && ((step == Step::IMPORT_BACK && before == Role::AWAY) ||
                                            (step == Step::EXPORT_BACK && before == Role::OPEN));
  if (move.role != before || move.parts != moves_[slot].parts || is_refused_early) {
    move.number = number;
    move.SetCluster(cluster);
    moves_.Set(slot, move);
  }
  events_.WriteMoveReport(SymbolSequence(), moves_[slot], refused);
  return RejectReason::NONE;
}

void MatchingEngine::Impl::SetStatus(Symbol& symbol, std::uint8_t status) {
  digest_ -= RulesDigest(symbol);
  symbol.record.status = status;
  symbol.SetBounds();
  digest_ += RulesDigest(symbol);
  has_auction_ = has_auction_ || symbol.IsCollecting();
}

// Market data learns the symbol's definition and counters without a new event of the symbol.
void MatchingEngine::Impl::ShowDefinition(const Symbol& symbol) {
  events_.SetImage(true);
  events_.WriteSymbolDefinition(symbol, assets_[symbol.record.base_asset].id,
                                assets_[symbol.record.quote_asset].id);
  events_.SetImage(false);
}

void MatchingEngine::Impl::Freeze(SymbolMove& move) {
  Symbol& symbol = symbols_[symbol_];
  move.role = Role::FROZEN;
  move.status = symbol.record.status;
  SetStatus(symbol, kClosed);
  SidesLocked locked;
  const Parts parts = PartsOf(symbol, move.status, locked);
  move.parts = parts.count;
  move.hash = parts.hash;
}

// Opens the symbol if its state is that of the source. Its orders lock their amounts from now on.
RejectReason MatchingEngine::Impl::OpenImported(SymbolMove& move, const Parts& wanted) {
  const Symbol& symbol = symbols_[symbol_];
  SidesLocked locked;
  if (PartsOf(symbol, move.status, locked) != wanted) {
    return RejectReason::NONE;
  }
  for (const std::uint8_t side : {kBuy, kSell}) {
    if (locked.of[side & 1U] >
        limits::kMaxAmount - ledger_.Totals(symbol.LockedAsset(side)).net_deposits) {
      return RejectReason::INVALID_AMOUNT;
    }
  }
  VisitQueues(symbol, [&](std::uint32_t slot, std::uint64_t /*highest*/) {
    AddLock(symbol, slot, 1);
    return true;
  });
  OpenAgain(move);
  return RejectReason::NONE;
}

// The lock of an order comes to this cluster (sign 1) or leaves it (-1).
void MatchingEngine::Impl::AddLock(const Symbol& symbol, std::uint32_t slot, int sign) {
  const Order& order = book_.orders[slot];
  const std::uint32_t asset = symbol.LockedAsset(order.side);
  const std::int64_t locked = sign * HeldBy(symbol, slot);
  ledger_.AddLocked(order.account, asset, locked);
  ledger_.AddDeposit(asset, locked);
}

void MatchingEngine::Impl::OpenAgain(SymbolMove& move) {
  Symbol& symbol = symbols_[symbol_];
  move.role = Role::OPEN;
  move.parts = 0;
  SetStatus(symbol, move.status);
  ShowDefinition(symbol);
}

// Takes up to about `most` parts out of this cluster, with the orders' locks if they have any. Returns how
// many they were.
std::uint32_t MatchingEngine::Impl::RemoveOrders(Symbol& symbol, std::uint32_t most,
                                                 bool are_locked) {
  std::uint32_t removed = 0;
  const auto next = [&] {
    for (const std::uint8_t side : {kBuy, kSell}) {
      if (symbol.Side(side).best.slot != 0) {
        return book_.Level(symbol.Side(side).best.slot).first;
      }
    }
    return symbol.FirstWaiting();
  };
  for (std::uint32_t slot = next(); slot != 0 && removed < most; slot = next()) {
    if (are_locked) {
      AddLock(symbol, slot, -1);
    }
    removed += RemoveQuietly(symbol, slot);
  }
  if (removed < most && symbol.auction != AuctionTimes{}) {
    SetAuction(symbol, {});
    ++removed;
  }
  return removed;
}

// What an account has locked here for orders that another cluster has already taken over.
std::int64_t MatchingEngine::Impl::LockedForOthers(std::uint32_t account,
                                                   std::uint32_t asset) const {
  std::int64_t locked = 0;
  for (std::uint32_t at = 1; at <= moves_.count(); ++at) {
    const SymbolMove& move = moves_[at];
    const std::uint32_t slot =
        move.role == Role::AWAY && move.parts != 0 ? FindSymbol(move.symbol) : 0;
    const std::uint32_t pair = slot == 0 ? 0 : FindAccountSymbol(account, slot);
    for (std::uint32_t order = pair == 0 ? 0 : account_symbols_[pair].oldest; order != 0;
         order = book_.orders[order].newer) {
      locked += symbols_[slot].LockedAsset(book_.orders[order].side) == asset
                    ? HeldBy(symbols_[slot], order)
                    : 0;
    }
  }
  return locked;
}

// Removes an order that goes on elsewhere: its owner gets no report.
std::uint32_t MatchingEngine::Impl::RemoveQuietly(Symbol& symbol, std::uint32_t slot) {
  const Order& order = book_.orders[slot];
  digest_ -= OrderDigest(order);
  const std::uint32_t parts = HasRest(slot) ? 2 : 1;
  const std::int64_t old_lots = ShowAll(slot);
  if (order.stage == Stage::kBook) {
    book_.Remove(symbol, slot);
    events_.SetImage(true);
    events_.WriteBookUpdate(symbol, sbe::BookAction::REMOVE, order.id, order.side,
                            order.price_ticks, 0, order.price_ticks, old_lots);
    events_.SetImage(false);
  } else {
    StopWaiting(symbol, slot);
  }
  const std::uint32_t list = ListOf(slot);
  if (list != 0 && lists_[list].LastLeg() == slot) {
    NoteListLock(list, 0, lists_[list].shares);
  }
  if (order.is_extended) {
    RemoveTerms(slot);
  }
  RemoveOrder(slot);
  if (list == 0 || lists_[list].FirstOpen() != 0) {
    return parts;
  }
  digest_ -= ListDigest(lists_[list]);
  --open_counts_[lists_[list].account_symbol].lists;
  lists_.Remove(list);
  return parts + 1;
}

}  // namespace lockstep
