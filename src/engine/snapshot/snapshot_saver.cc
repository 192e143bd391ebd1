#include "engine/snapshot/snapshot_saver.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>

#include "base/state_machine.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/dedup/deduplicator.h"
#include "engine/dedup/request_table.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/snapshot/saved_attributes.h"
#include "engine/snapshot/saved_guards.h"
#include "engine/snapshot/saved_perpetuals.h"
#include "engine/snapshot/snapshot_header.h"
#include "engine/snapshot/snapshot_records.h"
#include "engine/state/account_profiles.h"
#include "engine/state/asset_table.h"
#include "engine/state/engine_state.h"
#include "engine/state/ledger.h"
#include "engine/state/order_visits.h"
#include "engine/state/record_table.h"
#include "engine/state/snapshot_io.h"
#include "engine/state/source_table.h"
#include "engine/state/timeline_tables.h"
#include "protocol/rules.h"
#include "protocol/symbol_limits.h"

namespace lockstep {
namespace {

// Stops, and returns false, as soon as the visitor returns false.
template <class Slot, class Visitor>
bool ForEachSlot(SlotRange<Slot> slots, Visitor&& visitor) {
  for (const Slot slot : slots) {  // NOLINT(readability-use-anyofallof): not a standard range
    if (!visitor(slot)) {
      return false;
    }
  }
  return true;
}

// ---- assets, symbols, accounts and funds ----

bool SaveAsset(const EngineState& state, std::uint32_t slot, SnapshotWriter& writer) {
  SavedAsset saved = Saved(state.assets[slot], state.ledger.Totals(slot));
  const std::span<const AssetName> former = state.assets.FormerNames(slot);
  if (former.empty()) {
    return WriteRecord(writer, saved);
  }
  saved.later_names = static_cast<std::uint8_t>(former.size());
  std::ranges::copy(former.front(), saved.name);
  const auto save_name = [&](const AssetName& name) { return WriteRecord(writer, name); };
  return WriteRecord(writer, saved) && std::ranges::all_of(former.subspan(1), save_name) &&
         save_name(std::to_array(state.assets[slot].name));
}

bool SaveDefinitions(const EngineState& state, SnapshotWriter& writer) {
  const auto save_asset = [&](std::uint32_t slot) { return SaveAsset(state, slot, writer); };
  const auto save_symbol = [&](SymbolSlot slot) {
    const std::int64_t delist_ns = state.symbols[slot].delist_ns;
    SavedSymbol saved = Saved(state.symbols[slot].record);
    saved.has_delisting = delist_ns == 0 ? 0 : 1;
    return WriteRecord(writer, saved) && (delist_ns == 0 || WriteRecord(writer, delist_ns));
  };
  const auto save_account = [&](AccountSlot slot) {
    return WriteRecord(writer, Saved(state.accounts[slot]));
  };
  const auto save_pair = [&](std::uint32_t slot) {
    const AccountSymbol& pair = state.orders.pairs[slot];
    return WriteRecord(writer, SavedPair{pair.account, pair.symbol});
  };
  const auto save_source = [&](const FundingSource& source) {
    return WriteRecord(writer, SavedSource{source.id, source.last_number});
  };
  return ForEachSlot(state.assets.slots(), save_asset) &&
         ForEachSlot(state.symbols.slots(), save_symbol) &&
         ForEachSlot(state.accounts.slots(), save_account) &&
         ForEachSlot(state.orders.pairs.slots(), save_pair) &&
         std::ranges::all_of(state.sources.all(), save_source);
}

// Visits the balances that are not zero.
template <class Visitor>
bool ForEachBalance(const EngineState& state, Visitor&& visitor) {
  const std::uint32_t rows =
      std::min(state.accounts.count(), state.ledger.is_shared() ? 1 : UINT32_MAX);
  return ForEachSlot(SlotRange<AccountSlot>{rows}, [&](AccountSlot account) {
    return ForEachSlot(state.assets.slots(), [&](std::uint32_t asset) {
      const Balance& balance = state.ledger.Of(account, asset);
      return (balance.free | balance.locked) == 0 ||
             visitor(SavedBalance{account, asset, balance.free, balance.locked});
    });
  });
}

bool SaveBalances(const EngineState& state, SnapshotWriter& writer) {
  return ForEachBalance(state,
                        [&](const SavedBalance& saved) { return WriteRecord(writer, saved); });
}

// ---- orders ----

bool SaveOrder(const OrderTable& orders, OrderSlot slot, SnapshotWriter& writer) {
  return WriteRecord(writer, Saved(orders[slot], orders.carries.Of(slot)));
}

bool SaveRestingOrders(const EngineState& state, SnapshotWriter& writer) {
  const auto save = [&](OrderSlot slot) { return SaveOrder(state.orders, slot, writer); };
  return std::ranges::all_of(state.symbols.all(), [&](const Symbol& symbol) {
    return ForEachResting(state.orders, symbol, save);
  });
}

std::uint32_t CountWaitingOrders(const EngineState& state) {
  std::uint32_t count = 0;
  if (state.orders.attributes.totals().extended != 0) {
    for (const Symbol& symbol : state.symbols.all()) {
      ForEachWaiting(state.orders, symbol, [&](OrderSlot) { return ++count != 0; });
    }
  }
  return count;
}

// Writes the orders outside the book, then the attributes of all extended orders.
bool SaveExtendedOrders(const EngineState& state, SnapshotWriter& writer) {
  const OrderTable& orders = state.orders;
  const auto save_waiting = [&](const Symbol& symbol) {
    return ForEachWaiting(orders, symbol,
                          [&](OrderSlot slot) { return SaveOrder(orders, slot, writer); });
  };
  const auto save_attributes = [&](const Symbol& symbol) {
    return ForEachOpen(orders, symbol, [&](OrderSlot slot) {
      return !orders[slot].is_extended || SaveAttributes(orders, slot, writer);
    });
  };
  return orders.attributes.totals().extended == 0 ||
         (std::ranges::all_of(state.symbols.all(), save_waiting) &&
          std::ranges::all_of(state.symbols.all(), save_attributes));
}

bool SaveLists(const EngineState& state, SnapshotWriter& writer) {
  const auto save = [&](std::uint32_t list) {
    return WriteRecord(writer, Saved(state.orders.lists[list]));
  };
  return std::ranges::all_of(state.symbols.all(), [&](const Symbol& symbol) {
    return ForEachList(state.orders, symbol, save);
  });
}

// ---- remembered requests ----

bool SaveRequests(const Deduplicator& deduplicator, std::uint32_t rules, SnapshotWriter& writer) {
  const auto save = [&](const RequestResult& result) { return WriteRecord(writer, Saved(result)); };
  return deduplicator.table().ForEach(save) &&
         (rules < kRulesOfSequencedRequests || deduplicator.sequenced().Write(writer));
}

// ---- what only some symbols and accounts have ----

bool HasAuctionRecord(const Symbol& symbol) {
  return symbol.auction != AuctionTimes{} || symbol.record.filters.price_range_ppm != 0;
}

bool SaveAuctions(const EngineState& state, SnapshotWriter& writer) {
  return ForEachSlot(state.symbols.slots(), [&](SymbolSlot slot) {
    const AuctionTimes& auction = state.symbols[slot].auction;
    return !HasAuctionRecord(state.symbols[slot]) ||
           WriteRecord(writer, SavedAuction{.symbol = slot,
                                            .is_extended = auction.is_extended ? 1U : 0U,
                                            .ends_ns = auction.ends_ns,
                                            .reference_ticks = auction.reference_ticks});
  });
}

bool SaveCountdowns(const EngineState& state, SnapshotWriter& writer) {
  const auto save = [&](AccountSlot account, std::uint32_t pair) {
    const std::int64_t ends_ns = state.countdowns.EndsNs(state.CountdownSlot(account, pair));
    const bool is_legacy = pair == 0 && state.HasLegacyCountdown(account);
    return ends_ns == 0 ||
           WriteRecord(writer, SavedCountdown{.ends_ns = ends_ns,
                                              .account = account,
                                              .pair = is_legacy ? SavedCountdown::kLegacy : pair});
  };
  const PairTable& pairs = state.orders.pairs;
  return state.countdowns.count() == 0 ||
         (ForEachSlot(state.accounts.slots(), [&](AccountSlot slot) { return save(slot, 0); }) &&
          ForEachSlot(pairs.slots(),
                      [&](std::uint32_t pair) { return save(pairs[pair].account, pair); }));
}

bool SaveFeeTiers(const EngineState& state, SnapshotWriter& writer) {
  const AccountProfileTable& profiles = state.profiles;
  const auto save = [&](std::uint32_t number) {
    const FeeTier& tier = profiles.Tier(number);
    return WriteRecord(writer,
                       SavedFeeTier{tier.volume, tier.rates.maker_ppm, tier.rates.taker_ppm}) &&
           (state.rules() < kRulesOfCommonTerms ||
            WriteRecord(writer, profiles.TierChangedNs(number)));
  };
  return profiles.currency().asset == 0 ||
         ForEachSlot(SlotRange<std::uint32_t>{AccountProfileTable::kTiers}, save);
}

// Visits the accounts that have a profile.
template <class Visitor>
bool ForEachProfile(const EngineState& state, Visitor&& visitor) {
  return state.rules() < kRulesOfAccountProfiles ||
         ForEachSlot(
             state.accounts.slots(),
             [&](AccountSlot slot) { return !state.profiles.IsUsed(slot) || visitor(slot); });
}

bool SaveProfiles(const EngineState& state, SnapshotWriter& writer) {
  return ForEachProfile(state, [&](AccountSlot slot) {
    const AccountProfile& profile = state.profiles.Of(slot);
    const SavedFuturesFees futures{profile.futures.maker_ppm, profile.futures.taker_ppm};
    return WriteRecord(writer, Saved(profile, slot)) &&
           (profile.has_futures_fees == 0 || WriteRecord(writer, futures)) &&
           (state.rules() < kRulesOfCommonTerms || WriteRecord(writer, profile.link));
  });
}

bool SaveLimits(const EngineState& state, SnapshotWriter& writer) {
  return ForEachSlot(state.symbols.slots(), [&](SymbolSlot slot) {
    const SymbolLimits& limits = state.symbols[slot].limits;
    return !state.symbols[slot].has_limits ||
           WriteRecord(writer, SavedLimits{.max_position = limits.max_position,
                                           .symbol = slot,
                                           .max_trigger_orders = limits.max_trigger_orders,
                                           .max_icebergs = limits.max_icebergs,
                                           .max_order_lists = limits.max_order_lists});
  });
}

// Writes what rules 8 add outside the perpetual contracts: see docs/internals/solvency.md.
bool SaveSolvency(const EngineState& state, SnapshotWriter& writer) {
  const auto save_floor = [&](std::uint32_t asset) {
    return WriteRecord(writer, state.ledger.Totals(asset).fee_floor);
  };
  return ForEachSlot(state.assets.slots(), save_floor) &&
         state.applied_numbers.Write(writer, state.sources.count());
}

// For each sub-account, its slot and its owner's id.
bool SaveOwners(const EngineState& state, SnapshotWriter& writer) {
  return ForEachSlot(state.accounts.slots(), [&](AccountSlot slot) {
    const std::array<std::uint32_t, 2> record = {slot, state.customers.OwnerOf(slot)};
    return record[1] == 0 || WriteRecord(writer, record);
  });
}

}  // namespace

std::uint64_t EngineDigest(const EngineState& state, const Deduplicator& deduplicator,
                           const PerpetualMarkets& perpetuals) {
  return state.Digest() + deduplicator.sequenced().digest() + perpetuals.Digest();
}

bool SnapshotSaver::Save(SnapshotWriter& writer) const {
  const SnapshotHeader header = MakeHeader();
  return WriteSnapshotHeader(writer, header) && SaveDefinitions(state_, writer) &&
         SaveBalances(state_, writer) && SaveRestingOrders(state_, writer) &&
         SaveRequests(deduplicator_, state_.rules(), writer) && state_.transfers.Write(writer) &&
         state_.migrations.Write(writer) && SaveExtendedOrders(state_, writer) &&
         SaveLists(state_, writer) && SaveAuctions(state_, writer) &&
         SaveCountdowns(state_, writer) && SaveFeeTiers(state_, writer) &&
         SaveProfiles(state_, writer) && SaveLimits(state_, writer) &&
         (header.contracts == 0 || SavePerpetuals(state_, perpetuals_, writer)) &&
         (state_.rules() < kRulesOfSolvency || SaveSolvency(state_, writer)) &&
         (state_.custody == nullptr || state_.custody->Write(writer)) &&
         (state_.sessions == nullptr || state_.sessions->Write(writer)) &&
         (header.sub_accounts == 0 || SaveOwners(state_, writer)) &&
         (header.has_pending_work == 0 || state_.pending->Write(writer)) &&
         (header.has_guards == 0 || SaveGuardTable(state_, writer)) &&
         (state_.records == nullptr || state_.records->Write(writer)) &&
         (state_.timeline == nullptr || state_.timeline->Write(writer));
}

SnapshotHeader SnapshotSaver::MakeHeader() const {
  const OrderTable& orders = state_.orders;
  SnapshotHeader header{};
  header.magic = SnapshotHeader::kMagic;
  header.now_ns = state_.clock.now_ns;
  header.log_position = state_.clock.log_position;
  header.term = state_.term;
  header.digest = EngineDigest(state_, deduplicator_, perpetuals_);
  header.sizes = state_.has_logged_sizes() ? state_.sizes() : PoolSizes{};
  header.rules = state_.rules();

  header.asset_count = state_.assets.count();
  header.symbol_count = state_.symbols.count();
  header.account_count = state_.accounts.count();
  header.pair_count = orders.pairs.count();
  header.source_count = state_.sources.count();
  ForEachBalance(state_, [&](const SavedBalance&) { return ++header.balance_count != 0; });

  header.extended_orders = orders.attributes.totals().extended;
  header.waiting_orders = CountWaitingOrders(state_);
  header.order_count = orders.count() - header.waiting_orders;
  header.last_list_id = orders.lists.last_id();
  header.lists = orders.lists.count();

  header.request_count = deduplicator_.table().size();
  header.sequenced_slots = deduplicator_.sequenced().places();
  header.transfer_pairs = state_.transfers.pair_count();
  header.open_transfers = state_.transfers.open_count();
  header.refused_transfers = state_.transfers.refused_count();
  header.custody_accounts =
      state_.custody == nullptr ? 0 : std::max(1U, state_.custody->NeededAccounts());
  header.session_accounts =
      state_.sessions == nullptr ? 0 : std::max(1U, state_.sessions->sessions.NeededAccounts());
  header.migrations = state_.migrations.count();

  for (const Symbol& symbol : state_.symbols.all()) {
    header.auctions += HasAuctionRecord(symbol) ? 1U : 0U;
    header.symbol_limits += symbol.has_limits ? 1U : 0U;
  }
  header.countdowns = state_.countdowns.count();
  header.fee_asset = state_.profiles.currency().asset;
  header.fee_series = state_.profiles.currency().series;
  ForEachProfile(state_, [&](AccountSlot) { return ++header.account_profiles != 0; });
  header.contracts = CountPerpetuals(state_);

  header.sub_accounts = state_.customers.count();
  header.has_pending_work = state_.HasPendingWork() ? 1 : 0;
  header.has_guards = state_.guards == nullptr ? 0 : 1;
  header.suspended_work = static_cast<std::uint16_t>(state_.suspended);
  header.has_records = state_.records == nullptr ? 0 : 1;
  header.has_timeline = state_.timeline == nullptr ? 0 : 1;
  header.version = ChooseVersion(header);
  return header;
}

// snapshot_header.h says what each version adds.
std::uint32_t SnapshotSaver::ChooseVersion(const SnapshotHeader& header) const {
  if ((header.has_records | header.has_timeline) != 0) {
    return 10;
  }
  const AttributeTable::Totals& totals = state_.orders.attributes.totals();
  if ((header.fee_asset | header.account_profiles | header.symbol_limits | totals.pegged |
       header.contracts | header.session_accounts | header.sub_accounts | header.has_pending_work |
       header.has_guards | header.suspended_work) != 0) {
    return 9;
  }
  if ((totals.icebergs | header.auctions | header.countdowns) != 0) {
    return 8;
  }
  if (header.last_list_id != 0 || (totals.extended != 0 && header.rules >= kRulesOfLists)) {
    return 7;
  }
  return totals.extended != 0                ? 6
         : header.migrations != 0            ? 5
         : header.rules >= kRulesOfTransfers ? 4
         : header.rules != 0                 ? 3
         : state_.has_logged_sizes()         ? 2
                                             : 1;
}

}  // namespace lockstep
