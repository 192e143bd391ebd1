// The engine's part of a snapshot: a header with counts, then the records of each table in a fixed
// order, so that equal states give equal bytes. snapshot_records.h has the records.
//
// Slots of accounts, assets, symbols and pairs are assigned in log order, and a snapshot keeps
// them. Slots of orders, levels and tree nodes are not part of the state: loading assigns new ones.
#include <algorithm>
#include <cstddef>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "engine/state/order_visits.h"  // IWYU pragma: keep
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/snapshot_io.h"
#include "engine/snapshot/snapshot_records.h"
#include "protocol/request_window.h"

namespace lockstep {
namespace {

constexpr std::uint64_t kMagic = 0x3145'4e49'474e'454cULL;  // "LENGINE1", little-endian
// A snapshot has the oldest version that can hold the state, so that older programs can read it as
// long as they could also have written the log:
// 1: the log has not named sizes of pools; the header ends after the digest.
// 2: it has.
// 3: the state has a rules number.
// 4: these rules know transfers between clusters.
// 5: a symbol has moved between clusters, or is moving.
// 6: an open order has a trigger.
// 7: a trigger follows the price, now or later; or there was a list of orders.
// 8: an open order is an iceberg, a symbol has a price range or a call, or there is a countdown.
// 9: there have been fees by volume, an account has terms of its own, a symbol has limits, an open order
//    is pegged, or there is a perpetual contract.
constexpr std::uint32_t kNewestVersion = 9;
constexpr std::size_t kFirstHeaderBytes = offsetof(SnapshotHeader, sizes);
static_assert(kFirstHeaderBytes == 88);
constexpr std::size_t HeaderBytes(std::uint32_t version) {
  return version == 1   ? kFirstHeaderBytes
         : version == 2 ? offsetof(SnapshotHeader, counted_places)
         : version == 3 ? offsetof(SnapshotHeader, transfer_pairs)
         : version == 4 ? offsetof(SnapshotHeader, moves)
         : version == 5 ? offsetof(SnapshotHeader, triggers)
         : version == 6 ? offsetof(SnapshotHeader, last_list_id)
         : version == 7 ? offsetof(SnapshotHeader, auctions)
         : version == 8 ? offsetof(SnapshotHeader, fee_asset)
                        : sizeof(SnapshotHeader);
}
static_assert(HeaderBytes(2) == 120 && HeaderBytes(3) == 128 && HeaderBytes(4) == 144 &&
              HeaderBytes(5) == 152 && HeaderBytes(6) == 160 && HeaderBytes(7) == 176 &&
              HeaderBytes(8) == 184);

}  // namespace

bool MatchingEngine::Impl::WriteSnapshot(SnapshotWriter& writer) const {
  SnapshotHeader header{};
  header.magic = kMagic;
  const bool has_lists = last_list_id_ != 0 || (trigger_count_ != 0 && rules_ >= kRulesOfLists);
  header.auctions = AuctionCount();
  header.countdowns = countdowns_.count();
  header.fee_asset = terms_.currency().asset;
  header.fee_series = terms_.currency().series;
  header.account_terms = AccountProfileCount();
  header.contracts = contracts_ == nullptr ? 0 : contracts_->count();
  header.symbol_limits = LimitsCount();
  const std::uint32_t newest = header.fee_asset | header.account_terms | header.symbol_limits |
                               peg_count_ | header.contracts;
  header.version = newest != 0                                                   ? 9
                   : (iceberg_count_ | header.auctions | header.countdowns) != 0 ? 8
                   : has_lists                                                   ? 7
                   : trigger_count_ != 0                                         ? 6
                   : moves_.count() != 0                                         ? 5
                   : rules_ >= kRulesOfTransfers                                 ? 4
                   : rules_ != 0                                                 ? 3
                   : log_names_sizes_                                            ? 2
                                                                                 : 1;
  header.asset_count = asset_count_;
  header.symbol_count = symbol_count_;
  header.account_count = account_count_;
  header.pair_count = account_symbols_.in_use();
  header.source_count = source_count_;
  header.triggers = trigger_count_;
  header.waiting = WaitingCount();
  header.order_count = book_.orders.in_use() - header.waiting;
  header.request_count = requests_.size();
  header.now_ns = now_ns_;
  header.position = position_;
  header.term = term_;
  header.digest = Digest();
  header.sizes = log_names_sizes_ ? sizes_ : PoolSizes{};
  header.rules = rules_;
  header.counted_places = counted_.places();
  header.transfer_pairs = transfers_.pair_count();
  header.open_transfers = transfers_.open_count();
  header.refused_transfers = transfers_.refused_count();
  header.moves = moves_.count();
  header.last_list_id = last_list_id_;
  header.lists = lists_.in_use();
  const auto for_each_balance = [&](auto&& visit) {
    for (std::uint32_t account = 1; account <= account_count_; ++account) {
      for (std::uint32_t asset = 1; asset <= asset_count_; ++asset) {
        const Balance& balance = ledger_.Of(account, asset);
        if ((balance.free | balance.locked) != 0 &&
            !visit(SavedBalance{account, asset, balance.free, balance.locked})) {
          return false;
        }
      }
    }
    return true;
  };
  for_each_balance([&](const SavedBalance&) {
    ++header.balance_count;
    return true;
  });
  if (!writer.Write(BytesOf(header).first(HeaderBytes(header.version)))) {
    return false;
  }
  for (std::uint32_t slot = 1; slot <= asset_count_; ++slot) {
    if (!writer.Write(BytesOf(Saved(assets_[slot], ledger_.Totals(slot))))) {
      return false;
    }
  }
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    if (!writer.Write(BytesOf(Saved(symbols_[slot].record)))) {
      return false;
    }
  }
  for (std::uint32_t slot = 1; slot <= account_count_; ++slot) {
    if (!writer.Write(BytesOf(Saved(accounts_[slot])))) {
      return false;
    }
  }
  for (std::uint32_t slot = 1; slot <= header.pair_count; ++slot) {
    const AccountSymbol& pair = account_symbols_[slot];
    if (!writer.Write(BytesOf(SavedPair{pair.account, pair.symbol}))) {
      return false;
    }
  }
  for (std::uint32_t i = 0; i < source_count_; ++i) {
    if (!writer.Write(BytesOf(SavedSource{sources_[i].id, sources_[i].last_number}))) {
      return false;
    }
  }
  if (!for_each_balance(
          [&](const SavedBalance& balance) { return writer.Write(BytesOf(balance)); })) {
    return false;
  }
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    const bool written = ForEachResting(symbols_[slot], [&](std::uint32_t order_slot) {
      return writer.Write(BytesOf(Saved(book_.orders[order_slot])));
    });
    if (!written) {
      return false;
    }
  }
  const auto write = [&](const RequestResult& result) {
    return writer.Write(BytesOf(Saved(result)));
  };
  return requests_.ForEach(write) &&
         (rules_ < kRulesOfSequencedRequests || counted_.Write(writer)) &&
         transfers_.Write(writer) && moves_.Write(writer) && WriteTriggers(writer) &&
         WriteLists(writer) && WriteAuctions(writer) && WriteCountdowns(writer) &&
         WriteAccountTerms(writer) && WriteLimits(writer) &&
         (header.contracts == 0 || contracts_->Write(writer)) &&
         (rules_ < kRulesOfSolvency || WriteSolvency(writer));
}

Status ReadSnapshotHeader(SnapshotReader& reader, std::uint32_t newest_rules,
                          SnapshotHeader& header) {
  header = {};
  const auto bytes = std::as_writable_bytes(std::span<SnapshotHeader, 1>(&header, 1));
  if (Status status = reader.Read(bytes.first(kFirstHeaderBytes)); !status.ok()) {
    return status;
  }
  if (header.magic != kMagic) {
    return Corrupt("this is not a snapshot (wrong magic number)");
  }
  if (header.version == 0 || header.version > kNewestVersion) {
    return {StatusCode::kUnimplemented,
            "engine snapshot: version " + std::to_string(header.version) +
                "; this program can read up to version " + std::to_string(kNewestVersion)};
  }
  if (Status status =
          reader.Read(bytes.first(HeaderBytes(header.version)).subspan(kFirstHeaderBytes));
      !status.ok()) {
    return status;
  }
  if (header.rules > newest_rules) {
    return {StatusCode::kUnimplemented, "engine snapshot: it has rules " +
                                            std::to_string(header.rules) +
                                            "; this program knows rules up to " +
                                            std::to_string(newest_rules) + ". Use a newer program"};
  }
  const PoolSizes needed = header.NeededSizes();
  for (std::size_t i = 0; i < kPools; ++i) {
    if (needed[i] > kLargestPools[i]) {
      return Corrupt("it needs larger pools than an engine can have");
    }
  }
  return Status::Ok();
}

PoolSizes SnapshotHeader::NeededSizes() const {
  // Accounts and sources also limit the transfers and the clusters.
  const std::uint64_t held[kPools] = {std::max({account_count, open_transfers, refused_transfers}),
                                      asset_count,
                                      std::max(symbol_count, moves),
                                      std::max(order_count + waiting, OrderLists::OrdersFor(lists)),
                                      pair_count,
                                      request_count + counted_places,
                                      std::max(source_count, transfer_pairs)};
  PoolSizes needed{};
  for (std::size_t i = 0; i < kPools; ++i) {
    needed[i] = static_cast<std::uint32_t>(
        std::min(std::max(std::uint64_t{sizes[i]}, held[i]), std::uint64_t{UINT32_MAX}));
  }
  return needed;
}

Status MatchingEngine::Impl::LoadState(const SnapshotHeader& header, SnapshotReader& reader) {
  Reset();
  Status status = LoadRecords(header, reader);
  if (!status.ok()) {
    Reset();
  }
  return status;
}

Status MatchingEngine::Impl::LoadRecords(const SnapshotHeader& header, SnapshotReader& reader) {
  log_names_sizes_ = header.sizes != PoolSizes{};
  sizes_ = log_names_sizes_ ? header.sizes : LargerOf(sizes_, header.NeededSizes());
  rules_ = header.rules;
  new_rules_ = header.rules;
  now_ns_ = header.now_ns;
  second_ = SequencedRequests::SecondOf(now_ns_);
  position_ = header.position;
  term_ = header.term;
  for (std::uint32_t slot = 1; slot <= header.asset_count; ++slot) {
    SavedAsset asset{};
    if (Status status = ReadRecord(reader, asset); !status.ok()) {
      return status;
    }
    assets_[slot] = AssetFrom(asset);
    asset_count_ = slot;
    ledger_.AddDeposit(slot, asset.net_deposits);
    ledger_.AddFee(slot, asset.fees);
  }
  for (std::uint32_t slot = 1; slot <= header.symbol_count; ++slot) {
    SavedSymbol symbol{};
    if (Status status = ReadRecord(reader, symbol); !status.ok()) {
      return status;
    }
    if (symbol.base_asset == 0 || symbol.base_asset > asset_count_ || symbol.quote_asset == 0 ||
        symbol.quote_asset > asset_count_ || FindSymbol(symbol.id) != 0) {
      return Corrupt("invalid symbol");
    }
    symbols_[slot].record = SymbolFrom(symbol);
    symbol_count_ = slot;
    IndexSymbol(slot);
  }
  for (std::uint32_t i = 0; i < header.account_count; ++i) {
    SavedAccount account{};
    if (Status status = ReadRecord(reader, account); !status.ok()) {
      return status;
    }
    if (account.id == 0 || FindAccount(account.id) != 0) {
      return Corrupt("invalid account");
    }
    account_count_ = accounts_.Take();
    accounts_[account_count_] = AccountFrom(account);
    accounts_[account_count_].sequence_key = PrivateSequenceKey(account_count_);
    accounts_by_id_.Insert(DenseHash(0, account.id), account_count_);
  }
  for (std::uint32_t i = 0; i < header.pair_count; ++i) {
    SavedPair pair{};
    if (Status status = ReadRecord(reader, pair); !status.ok()) {
      return status;
    }
    if (pair.account == 0 || pair.account > account_count_ || pair.symbol == 0 ||
        pair.symbol > symbol_count_ || FindAccountSymbol(pair.account, pair.symbol) != 0) {
      return Corrupt("invalid pair of account and symbol");
    }
    CreateAccountSymbol(pair.account, pair.symbol);
  }
  for (std::uint32_t i = 0; i < header.source_count; ++i) {
    SavedSource source{};
    if (Status status = ReadRecord(reader, source); !status.ok()) {
      return status;
    }
    sources_[i] = {.id = source.id, .last_number = source.last_number};
    source_count_ = i + 1;
  }
  for (std::uint64_t i = 0; i < header.balance_count; ++i) {
    SavedBalance balance{};
    if (Status status = ReadRecord(reader, balance); !status.ok()) {
      return status;
    }
    if (balance.account == 0 || balance.account > account_count_ || balance.asset == 0 ||
        balance.asset > asset_count_ || balance.free < 0 || balance.locked < 0) {
      return Corrupt("invalid balance");
    }
    ledger_.AddFree(balance.account, balance.asset, balance.free);
    ledger_.AddLocked(balance.account, balance.asset, balance.locked);
  }
  for (std::uint64_t i = 0; i < header.order_count; ++i) {
    SavedOrder saved{};
    if (Status status = ReadRecord(reader, saved); !status.ok()) {
      return status;
    }
    if (!IsValid(saved)) {
      return Corrupt("invalid order");
    }
    const std::uint32_t slot = LoadOrder(saved);
    if (slot == 0) {
      return Corrupt("it contains an order twice");
    }
    book_.Rest(symbols_[book_.orders[slot].symbol], slot);
  }
  for (std::uint64_t i = 0; i < header.request_count; ++i) {
    SavedRequest request{};
    if (Status status = ReadRecord(reader, request); !status.ok()) {
      return status;
    }
    if (!request_places_.IsHolder(request.holder)) {
      return Corrupt("invalid request");
    }
    requests_.Restore(RequestFrom(request));
  }
  if (rules_ >= kRulesOfSequencedRequests) {
    if (Status status = counted_.Read(reader); !status.ok()) {
      return status;
    }
  }
  if (Status status = transfers_.Read(reader, header.transfer_pairs,
                                      header.open_transfers + header.refused_transfers);
      !status.ok()) {
    return status;
  }
  if (Status status = moves_.Read(reader, header.moves); !status.ok()) {
    return status;
  }
  if (Status status = LoadWaiting(header, reader); !status.ok()) {
    return status;
  }
  if (Status status = LoadTriggers(header, reader); !status.ok()) {
    return status;
  }
  if (Status status = LoadLists(header, reader); !status.ok()) {
    return status;
  }
  if (Status status = LoadAuctions(header, reader); !status.ok()) {
    return status;
  }
  if (Status status = LoadCountdowns(header, reader); !status.ok()) {
    return status;
  }
  if (Status status = LoadAccountProfiles(header, reader); !status.ok()) {
    return status;
  }
  RelinkOwners();
  if (Status status = LoadLimits(header, reader); !status.ok()) {
    return status;
  }
  if (header.contracts != 0) {
    contracts_ = std::make_unique<Contracts>(*this);
    if (Status status = contracts_->Read(reader, header.contracts); !status.ok()) {
      return status;
    }
  }
  if (rules_ >= kRulesOfSolvency) {
    if (Status status = LoadSolvency(reader); !status.ok()) {
      return status;
    }
  }
  digest_ = FullDigest();
  return Digest() == header.digest
             ? Status::Ok()
             : Corrupt("the digest of the loaded state differs from the recorded one");
}

bool MatchingEngine::Impl::IsValid(const SavedOrder& saved) const {
  return saved.pair != 0 && saved.pair <= account_symbols_.in_use() &&
         (saved.side == kBuy || saved.side == kSell) && saved.price_ticks > 0 &&
         saved.leaves_lots > 0 && saved.client_id_length <= limits::kMaxClientOrderIdBytes;
}

std::uint32_t MatchingEngine::Impl::LoadOrder(const SavedOrder& saved) {
  const std::uint32_t symbol = account_symbols_[saved.pair].symbol;
  if (FindOrder(symbol, saved.id) != 0) {
    return 0;
  }
  const std::uint32_t slot = book_.orders.Take();
  scratch_[book_.orders.in_use() - 1] = slot;
  Order& order = book_.orders[slot];
  order = OrderFrom(saved);
  order.account = account_symbols_[saved.pair].account;
  order.symbol = static_cast<std::uint16_t>(symbol);
  orders_by_id_.Insert(orders_by_id_.PlaceOf(symbol, order.id), slot);
  if (order.client_id_length != 0) {
    orders_by_client_id_.Insert(ClientIdHash(order.account_symbol, order.ClientId()), slot);
  }
  return slot;
}

// Orders are loaded in the order of the book, but the list of each owner is sorted by id.
void MatchingEngine::Impl::RelinkOwners() {
  std::uint32_t* const end = scratch_ + book_.orders.in_use();
  std::sort(scratch_, end, [&](std::uint32_t a, std::uint32_t b) {
    return book_.orders[a].id != book_.orders[b].id
               ? book_.orders[a].id < book_.orders[b].id
               : book_.orders[a].account_symbol < book_.orders[b].account_symbol;
  });
  for (const std::uint32_t* at = scratch_; at != end; ++at) {
    Order& order = book_.orders[*at];
    AccountSymbol& pair = account_symbols_[order.account_symbol];
    order.older = pair.newest;
    order.newer = 0;
    (pair.newest != 0 ? book_.orders[pair.newest].newer : pair.oldest) = *at;
    pair.newest = *at;
    ++pair.open_count;
  }
}

void MatchingEngine::Impl::WriteImage() {
  context_ = CommandContext{};
  events_.BeginImage(position_, now_ns_, context_);
  if (rules_ != 0) {
    events_.WriteRulesActivated(rules_);
  }
  for (std::uint32_t slot = 1; slot <= moves_.count(); ++slot) {
    events_.WriteMoveReport(0, moves_[slot], RejectReason::NONE);
  }
  WriteDefinitions();
  for (std::uint32_t i = 0; i < symbol_count_; ++i) {
    const Symbol& symbol = symbols_[symbols_by_id_[i]];
    ForEachResting(symbol, [&](std::uint32_t slot) {
      constexpr std::uint8_t kAdd = 1;
      const Order& order = book_.orders[slot];
      events_.WriteBookUpdate(symbol, kAdd, order.id, order.side, order.price_ticks,
                              order.leaves_lots, 0, 0);
      return true;
    });
  }
}

}  // namespace lockstep
