// Walks through the whole state: calculates the digest from the beginning, and checks every
// invariant on which the incremental code relies.
#include <cstring>
#include <string>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "engine/state/order_visits.h"  // IWYU pragma: keep
#include "engine/perpetual/perpetual_markets.h"

namespace lockstep {
namespace {

Status Broken(std::string what) { return {StatusCode::kCorruption, "audit: " + std::move(what)}; }

template <class T>
std::uint64_t DigestOfBytes(const T* from, std::size_t bytes, std::uint64_t seed) {
  std::uint64_t hash = seed;
  for (std::size_t at = 0; at < bytes; at += 8) {
    std::uint64_t word = 0;
    std::memcpy(&word, reinterpret_cast<const char*>(from) + at, 8);
    hash = Mix(hash, word);
  }
  return hash;
}

}  // namespace

std::uint64_t MatchingEngine::Impl::AssetDigest(const Asset& asset) {
  static_assert(sizeof(Asset) % 8 == 0);
  return DigestOfBytes(&asset, sizeof(asset), 1);
}

// The record up to its counters.
std::uint64_t MatchingEngine::Impl::RulesDigest(const Symbol& symbol) {
  static_assert(offsetof(SymbolRecord, last_order_id) % 8 == 0);
  return DigestOfBytes(&symbol.record, offsetof(SymbolRecord, last_order_id), 2);
}

std::uint64_t MatchingEngine::Impl::AccountDigest(std::uint32_t slot, const Account& account) {
  return Mix(account.id, account.status, slot) +
         account.private_sequence * PrivateSequenceKey(slot);
}

std::uint64_t MatchingEngine::Impl::CountersDigest(const Symbol& symbol) {
  const SymbolRecord& record = symbol.record;
  return record.last_order_id * symbol.CounterKey(SymbolCounter::kOrderId) +
         record.last_trade_id * symbol.CounterKey(SymbolCounter::kTradeId) +
         record.last_aggregate_trade_id * symbol.CounterKey(SymbolCounter::kAggregateTradeId) +
         record.last_execution_id * symbol.CounterKey(SymbolCounter::kExecutionId) +
         record.sequence * symbol.CounterKey(SymbolCounter::kSequence) + record.history_hash;
}

std::uint64_t MatchingEngine::Impl::SourceDigest(std::uint64_t id, std::uint64_t number) {
  return Mix(id, number, 3);
}

std::uint64_t MatchingEngine::Impl::FullDigest() const {
  std::uint64_t digest = ActiveRulesDigest(rules_) + ListIdDigest(last_list_id_);
  for (std::uint32_t slot = 1; slot <= asset_count_; ++slot) {
    digest += AssetDigest(assets_[slot]);
  }
  for (std::uint32_t slot = 1; slot <= account_count_; ++slot) {
    digest += AccountDigest(slot, accounts_[slot]);
  }
  for (std::uint32_t i = 0; i < source_count_; ++i) {
    digest += SourceDigest(sources_[i].id, sources_[i].last_number);
  }
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    digest += RulesDigest(symbols_[slot]) + CountersDigest(symbols_[slot]) +
              AuctionDigest(symbols_[slot]) + LimitsDigest(symbols_[slot]);
    ForEachOpen(symbols_[slot], [&](std::uint32_t order) {
      digest += OrderDigest(book_.orders[order]);
      digest += book_.orders[order].is_extended ? TriggerDigest(order) : 0;
      return true;
    });
    ForEachList(symbols_[slot], [&](std::uint32_t list) {
      digest += ListDigest(lists_[list]);
      return true;
    });
  }
  return digest;
}

Status MatchingEngine::Impl::Audit() const {
  std::uint32_t orders_seen = 0;
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    const Symbol& symbol = symbols_[slot];
    for (const std::uint8_t side : {kBuy, kSell}) {
      if (Status status = AuditBook(symbol, side, orders_seen); !status.ok()) {
        return status;
      }
    }
    const LevelAt& bid = symbol.Side(kBuy).best;
    if (bid.slot != 0 && symbol.Crosses(kBuy, bid.price_ticks) && symbol.auction.ends_ns == 0 &&
        !moves_.IsComing(symbol.record.id)) {
      return Broken("symbol " + std::to_string(symbol.record.id) + " is crossed");
    }
  }
  orders_seen += WaitingCount();
  if (orders_seen != book_.orders.in_use()) {
    return Broken(std::to_string(book_.orders.in_use()) + " orders in the pool, " +
                  std::to_string(orders_seen) + " in the books");
  }
  for (std::uint32_t asset = 1; asset <= asset_count_; ++asset) {
    for (std::uint32_t account = 1; account <= account_count_; ++account) {
      if (Status status = AuditFunds(account, asset); !status.ok()) {
        return status;
      }
    }
    if (Status status = AuditConservation(asset); !status.ok()) {
      return status;
    }
  }
  for (std::uint32_t pair = 1; pair <= account_symbols_.in_use(); ++pair) {
    if (Status status = AuditCounts(pair); !status.ok()) {
      return status;
    }
  }
  std::uint64_t ledger_digest = 0;
  for (std::uint32_t asset = 1; asset <= asset_count_; ++asset) {
    ledger_digest += ledger_.DigestOfTotals(asset);
    for (std::uint32_t account = 1; account <= account_count_; ++account) {
      ledger_digest += ledger_.DigestOf(account, asset);
    }
  }
  if (ledger_digest != ledger_.digest()) {
    return Broken("the ledger's digest does not match its balances");
  }
  if (counted_.FullDigest() != counted_.digest()) {
    return Broken("the digest does not match the counted requests");
  }
  if (transfers_.FullDigest() != transfers_.digest()) {
    return Broken("the digest does not match the transfers");
  }
  if (moves_.FullDigest() != moves_.digest()) {
    return Broken("the digest does not match the moves of symbols");
  }
  if (countdowns_.FullDigest() != countdowns_.digest()) {
    return Broken("the digest of the countdowns differs from their state");
  }
  if (terms_.FullDigest(account_count_) != terms_.digest()) {
    return Broken("the digest of the accounts' terms differs from their state");
  }
  if (contracts_ != nullptr) {
    if (Status status = contracts_->Audit(); !status.ok()) {
      return status;
    }
  }
  return FullDigest() == digest_ ? Status::Ok() : Broken("the digest does not match the state");
}

Status MatchingEngine::Impl::AuditBook(const Symbol& symbol, std::uint8_t side,
                                       std::uint32_t& orders_seen) const {
  const std::string where =
      "symbol " + std::to_string(symbol.record.id) + (side == kBuy ? " bids" : " asks");
  const BookHalf& half = symbol.Side(side);
  std::uint32_t near_seen = 0;
  LevelAt better = {};
  for (LevelAt at = half.best; at.slot != 0; better = at, at = book_.NextWorse(half, at)) {
    const PriceLevel& level = book_.Level(at.slot);
    if (better.slot != 0 && !half.IsBetter(better.price_ticks, at.price_ticks)) {
      return Broken(where + ": the levels are out of order");
    }
    if (book_.FindLevel(half, at.price_ticks) != at.slot) {
      return Broken(where + ": a level cannot be found by its price");
    }
    std::int64_t total = 0;
    std::uint32_t count = 0;
    std::uint32_t previous = 0;
    for (std::uint32_t slot = level.first; slot != 0;
         previous = slot, slot = book_.orders[slot].next) {
      const Order& order = book_.orders[slot];
      if (order.previous != previous || order.side != side || order.price_ticks != at.price_ticks ||
          order.leaves_lots <= 0 ||
          order.account != account_symbols_[order.account_symbol].account ||
          order.symbol != account_symbols_[order.account_symbol].symbol ||
          &symbols_[order.symbol] != &symbol) {
        return Broken(where + ": order " + std::to_string(order.id) + " is in the wrong place");
      }
      if (FindOrder(order.symbol, order.id) != slot ||
          (order.client_id_length != 0 &&
           FindOrderByClientId(order.account_symbol, order.ClientId()) != slot)) {
        return Broken(where + ": order " + std::to_string(order.id) +
                      " cannot be found by its ids");
      }
      total += OpenLots(slot);
      ++count;
    }
    if (level.last != previous || count == 0 || total != level.total_lots) {
      return Broken(where + ": a level's totals do not match its orders");
    }
    near_seen += half.IsNear(at.price_ticks) ? 1U : 0U;
    orders_seen += count;
  }
  return near_seen == book_.NearCount(half)
             ? Status::Ok()
             : Broken(where + ": the number of levels in the window is wrong");
}

// An account has locked exactly what its open orders lock.
Status MatchingEngine::Impl::AuditFunds(std::uint32_t account, std::uint32_t asset) const {
  Int128 locked = 0;
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    const Symbol& symbol = symbols_[slot];
    const bool is_coming = moves_.IsComing(symbol.record.id);
    const std::uint32_t pair = FindAccountSymbol(account, slot);
    std::uint32_t count = 0;
    for (std::uint32_t at = pair == 0 ? 0 : account_symbols_[pair].oldest; at != 0;
         at = book_.orders[at].newer) {
      const Order& order = book_.orders[at];
      if (symbol.LockedAsset(order.side) == asset && !is_coming) {
        locked += HeldBy(symbol, at);
      }
      ++count;
    }
    if (pair != 0 && count != account_symbols_[pair].open_count) {
      return Broken("account " + std::to_string(accounts_[account].id) +
                    ": the list of open orders is broken");
    }
  }
  const Balance& balance = ledger_.Of(account, asset);
  if (balance.locked != locked || balance.free < 0) {
    return Broken("account " + std::to_string(accounts_[account].id) + ", asset " +
                  std::to_string(assets_[asset].id) +
                  ": the locked amount does not match its open orders");
  }
  return Status::Ok();
}

Status MatchingEngine::Impl::AuditConservation(std::uint32_t asset) const {
  const AssetTotals& totals = ledger_.Totals(asset);
  Int128 held = totals.fees;
  for (std::uint32_t account = 1; account <= account_count_; ++account) {
    const Balance& balance = ledger_.Of(account, asset);
    held += static_cast<Int128>(balance.free) + balance.locked;
  }
  for (std::uint32_t pair = 1; pair <= transfers_.pair_count(); ++pair) {
    for (std::uint32_t at = transfers_.PairAt(pair).open.oldest; at != 0;
         at = transfers_[at].newer) {
      held += transfers_[at].asset == assets_[asset].id ? transfers_[at].amount : 0;
    }
  }
  if (safeguards().Has(Safeguard::kRebateCap) && totals.fees < totals.fee_floor) {
    return Broken("asset " + std::to_string(assets_[asset].id) +
                  ": the fee account has paid more rebates than it has got fees");
  }
  if (contracts_ != nullptr && contracts_->asset() == asset) {
    held += contracts_->PaidIn();
  }
  return held == totals.net_deposits
             ? Status::Ok()
             : Broken("asset " + std::to_string(assets_[asset].id) +
                      ": balances, fees and open transfers do not add up to what came in");
}

}  // namespace lockstep
