#include "engine/snapshot/snapshot_loader.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>

#include "base/limits.h"
#include "base/power_of_ten.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "base/time_units.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/config/pool_sizes.h"
#include "engine/dedup/deduplicator.h"
#include "engine/migration/handover.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/snapshot/saved_attributes.h"
#include "engine/snapshot/saved_guards.h"
#include "engine/snapshot/saved_perpetuals.h"
#include "engine/snapshot/snapshot_header.h"
#include "engine/snapshot/snapshot_records.h"
#include "engine/snapshot/snapshot_saver.h"
#include "engine/state/account_profiles.h"
#include "engine/state/asset_table.h"
#include "engine/state/engine_state.h"
#include "engine/state/pair_table.h"
#include "engine/state/record_table.h"
#include "engine/state/snapshot_io.h"
#include "engine/state/source_table.h"
#include "engine/state/timeline_tables.h"
#include "protocol/rules.h"
#include "protocol/symbol_limits.h"

namespace lockstep {
namespace {

// What the loaders of all sections work on.
struct Loading {
  EngineState& state;
  Deduplicator& deduplicator;
  PerpetualMarkets& perpetuals;
  const SnapshotHeader& header;
  SnapshotReader& reader;
};

// ---- assets, symbols, accounts and funds ----

Status LoadAssets(const Loading& in) {
  return ReadEach<SavedAsset>(in.reader, in.header.asset_count, [&](const SavedAsset& saved) {
    const std::uint32_t slot = in.state.assets.Add(AssetFrom(saved));
    in.state.ledger.AddDeposit(slot, saved.net_deposits);
    in.state.ledger.AddFee(slot, saved.fees);
    if (saved.later_names > kMaxFormerNames) {
      return Corrupt("an asset has too many names");
    }
    return ReadEach<AssetName>(in.reader, saved.later_names, [&](const AssetName& name) {
      in.state.assets.Rename(slot, name);
      return Status::Ok();
    });
  });
}

Status LoadSymbols(const Loading& in) {
  const SlotRange<std::uint32_t> assets = in.state.assets.slots();
  return ReadEach<SavedSymbol>(in.reader, in.header.symbol_count, [&](const SavedSymbol& saved) {
    if (!assets.Contains(saved.base_asset) || !assets.Contains(saved.quote_asset) ||
        in.state.symbols.Find(saved.id) != 0 || saved.has_delisting > 1) {
      return Corrupt("invalid symbol");
    }
    Symbol& symbol = in.state.symbols[in.state.AddSymbol(SymbolFrom(saved))];
    return ReadEach<std::int64_t>(in.reader, saved.has_delisting, [&](std::int64_t delist_ns) {
      in.state.symbols.SetDelisting(symbol, delist_ns);
      return Status::Ok();
    });
  });
}

Status LoadAccounts(const Loading& in) {
  return ReadEach<SavedAccount>(in.reader, in.header.account_count, [&](const SavedAccount& saved) {
    if (saved.id == 0 || in.state.accounts.Find(saved.id) != 0) {
      return Corrupt("invalid account");
    }
    const AccountSlot slot = in.state.accounts.Add(saved.id, saved.status, saved.private_sequence);
    in.state.accounts.SetStatus(slot, saved.status, saved.is_restricted != 0);
    return Status::Ok();
  });
}

Status LoadPairs(const Loading& in) {
  PairTable& pairs = in.state.orders.pairs;
  return ReadEach<SavedPair>(in.reader, in.header.pair_count, [&](const SavedPair& saved) {
    const auto account = static_cast<AccountSlot>(saved.account);
    const auto symbol = static_cast<SymbolSlot>(saved.symbol);
    if (!in.state.accounts.slots().Contains(saved.account) ||
        !in.state.symbols.slots().Contains(saved.symbol) || pairs.Find(account, symbol) != 0) {
      return Corrupt("invalid pair of account and symbol");
    }
    pairs.Add(account, symbol);
    return Status::Ok();
  });
}

Status LoadSources(const Loading& in) {
  SourceTable& sources = in.state.sources;
  return ReadEach<SavedSource>(in.reader, in.header.source_count, [&](const SavedSource& saved) {
    sources.Set(sources.count(), {.id = saved.id, .last_number = saved.last_number});
    return Status::Ok();
  });
}

Status LoadBalances(const Loading& in) {
  return ReadEach<SavedBalance>(in.reader, in.header.balance_count, [&](const SavedBalance& saved) {
    if (!in.state.accounts.slots().Contains(saved.account) ||
        !in.state.assets.slots().Contains(saved.asset) || saved.free < 0 || saved.locked < 0) {
      return Corrupt("invalid balance");
    }
    in.state.ledger.AddFree(saved.account, saved.asset, saved.free);
    in.state.ledger.AddLocked(saved.account, saved.asset, saved.locked);
    return Status::Ok();
  });
}

// ---- orders ----

bool IsValidOrder(const OrderTable& orders, const SavedOrder& saved) {
  return orders.pairs.slots().Contains(saved.pair) && (saved.side == kBuy || saved.side == kSell) &&
         saved.price_ticks > 0 && saved.leaves_lots > 0 &&
         saved.client_id_length <= limits::kMaxClientOrderIdBytes;
}

// Restores a valid order and records its slot in the scratch space for LinkOwners. An order outside
// the book has the stage kWaiting until its attributes are loaded.
Status RestoreOrder(EngineState& state, const SavedOrder& saved, Stage stage) {
  OrderTable& orders = state.orders;
  const Symbol& symbol = state.symbols[orders.pairs[saved.pair].symbol];
  const bool rounds_once = symbol.rounds_once && saved.rounds_once != 0;
  if (rounds_once && !symbol.IsCarry(saved.carry)) {
    return Corrupt("invalid carry of an order");
  }
  if (orders.Find(orders.pairs[saved.pair].symbol, saved.id) != 0) {
    return Corrupt("it contains an order twice");
  }
  Order image = OrderFrom(saved);
  image.stage = stage;
  const OrderSlot slot = orders.Restore(image);
  if (rounds_once) {
    orders.carries.Set(slot, saved.carry);
  }
  orders.scratch()[orders.count() - 1] = slot;
  if (stage == Stage::kBook) {
    orders.RestRestored(slot, false);
  }
  return Status::Ok();
}

Status LoadRestingOrders(const Loading& in) {
  OrderTable& orders = in.state.orders;
  return ReadEach<SavedOrder>(in.reader, in.header.order_count, [&](const SavedOrder& saved) {
    return IsValidOrder(orders, saved) ? RestoreOrder(in.state, saved, Stage::kBook)
                                       : Corrupt("invalid order");
  });
}

Status LoadWaitingOrders(const Loading& in) {
  OrderTable& orders = in.state.orders;
  return ReadEach<SavedOrder>(in.reader, in.header.waiting_orders, [&](const SavedOrder& saved) {
    // An order without a trigger may be a pending leg. Its list is not required here, because a
    // migrating symbol's lists arrive after its orders.
    const bool may_wait =
        saved.type > kLimitMaker || in.header.version >= (saved.type == kMarket ? 9U : 7U);
    return IsValidOrder(orders, saved) && may_wait && saved.type <= kTakeProfitLimit
               ? RestoreOrder(in.state, saved, Stage::kWaiting)
               : Corrupt("invalid order outside the book");
  });
}

Status LoadExtendedOrders(const Loading& in) {
  return LoadAttributes(in.state, in.reader, in.header.extended_orders);
}

Status LoadLists(const Loading& in) {
  OrderTable& orders = in.state.orders;
  orders.lists.RaiseLastId(in.header.last_list_id);
  return ReadEach<SavedList>(in.reader, in.header.lists, [&](const SavedList& saved) {
    if (std::ranges::max(saved.id_lengths) > limits::kMaxClientOrderIdBytes ||
        !orders.pairs.slots().Contains(saved.pair) ||
        !orders.RestoreList(ListFrom(saved), saved.open)) {
      return Corrupt("invalid order list");
    }
    return Status::Ok();
  });
}

// Orders are loaded in book order, but each owner's list is sorted by id. Sorting them first makes
// every insertion an append. Requires that nothing has used the scratch space since RestoreOrder.
Status LinkOwners(const Loading& in) {
  OrderTable& orders = in.state.orders;
  const std::span<OrderSlot> slots(orders.scratch(), orders.count());
  std::ranges::sort(slots, [&](OrderSlot a, OrderSlot b) {
    return orders[a].id != orders[b].id ? orders[a].id < orders[b].id
                                        : orders[a].account_symbol < orders[b].account_symbol;
  });
  for (const OrderSlot slot : slots) {
    orders.LinkRestored(slot);
  }
  return Status::Ok();
}

// ---- remembered requests, transfers and migrations ----

Status LoadRequests(const Loading& in) {
  return ReadEach<SavedRequest>(in.reader, in.header.request_count, [&](const SavedRequest& saved) {
    if (!in.deduplicator.quota().IsHolder(saved.holder)) {
      return Corrupt("invalid request");
    }
    in.deduplicator.mutable_table().Restore(RequestFrom(saved));
    return Status::Ok();
  });
}

Status LoadSequencedRequests(const Loading& in) {
  return in.header.rules < kRulesOfSequencedRequests
             ? Status::Ok()
             : in.deduplicator.mutable_sequenced().Read(in.reader);
}

Status LoadTransfers(const Loading& in) {
  return in.state.transfers.Read(in.reader, in.header.transfer_pairs,
                                 in.header.open_transfers + in.header.refused_transfers);
}

Status LoadMigrations(const Loading& in) {
  return in.state.migrations.Read(in.reader, in.header.migrations);
}

// ---- what only some symbols and accounts have ----

Status LoadAuctions(const Loading& in) {
  SymbolTable& symbols = in.state.symbols;
  return ReadEach<SavedAuction>(in.reader, in.header.auctions, [&](const SavedAuction& saved) {
    if (!symbols.slots().Contains(saved.symbol) || saved.is_extended > 1 || saved.ends_ns < 0 ||
        saved.reference_ticks < 0) {
      return Corrupt("invalid auction");
    }
    symbols.SetAuction(symbols[static_cast<SymbolSlot>(saved.symbol)],
                       {.ends_ns = saved.ends_ns,
                        .reference_ticks = saved.reference_ticks,
                        .is_extended = saved.is_extended != 0});
    return Status::Ok();
  });
}

Status LoadCountdowns(const Loading& in) {
  EngineState& state = in.state;
  const auto load = [&](const SavedCountdown& saved) {
    const auto account = static_cast<AccountSlot>(saved.account);
    const PairTable& pairs = state.orders.pairs;
    const bool is_legacy = saved.pair == SavedCountdown::kLegacy;
    const std::uint32_t pair = is_legacy ? 0 : saved.pair;
    const bool has_pair =
        pair == 0 || (pairs.slots().Contains(pair) && pairs[pair].account == account);
    if (!state.accounts.slots().Contains(account) || !has_pair || saved.ends_ns <= 0 ||
        state.countdowns.EndsNs(state.CountdownSlot(account, pair)) != 0) {
      return Corrupt("invalid countdown");
    }
    if (is_legacy) {
      state.SetLegacyCountdown(account, saved.ends_ns);
    } else {
      state.SetCountdown(account, pair, saved.ends_ns);
    }
    return Status::Ok();
  };
  return ReadEach<SavedCountdown>(in.reader, in.header.countdowns, load);
}

Status LoadFeeTiers(const Loading& in) {
  const std::uint32_t asset = in.header.fee_asset;
  if (asset == 0) {
    return Status::Ok();
  }
  if (asset > in.state.assets.count()) {
    return Corrupt("volume counts in an unknown asset");
  }
  in.state.profiles.LoadCurrency({.asset = asset,
                                  .series = in.header.fee_series,
                                  .unit = PowerOfTen(in.state.assets[asset].scale)});
  std::uint32_t number = 0;
  const auto load = [&](const SavedFeeTier& saved) -> Status {
    std::int64_t changed_ns = 0;
    LOCKSTEP_RETURN_IF_ERROR(
        ReadOptional(in.reader, in.header.rules >= kRulesOfCommonTerms, changed_ns));
    const FeeTier tier{.volume = saved.volume, .rates = {saved.maker_ppm, saved.taker_ppm}};
    if (tier.volume < 0 || !AreValid(tier.rates)) {
      return Corrupt("invalid fees");
    }
    in.state.profiles.SetTier(++number, tier);
    in.state.profiles.SetTierChangedNs(number, changed_ns);
    return Status::Ok();
  };
  return ReadEach<SavedFeeTier>(in.reader, AccountProfileTable::kTiers, load);
}

Status LoadProfiles(const Loading& in) {
  const auto load = [&](const SavedAccountProfile& saved) -> Status {
    const auto account = static_cast<AccountSlot>(saved.account);
    SavedFuturesFees futures{};
    LOCKSTEP_RETURN_IF_ERROR(ReadOptional(in.reader, saved.has_futures_fees != 0, futures));
    AccountProfile profile = ProfileFrom(saved, futures);
    LOCKSTEP_RETURN_IF_ERROR(
        ReadOptional(in.reader, in.header.rules >= kRulesOfCommonTerms, profile.link));
    if (!in.state.accounts.slots().Contains(account) || in.state.profiles.IsUsed(account) ||
        saved.traded < 0 || saved.series > in.header.fee_series || saved.has_own_fees > 1 ||
        saved.has_futures_fees > (in.header.rules >= kRulesOfFuturesFees ? 1U : 0U) ||
        !AreValid(profile.own) || !AreValid(profile.futures)) {
      return Corrupt("invalid account profile");
    }
    in.state.profiles.Load(account, profile);
    return Status::Ok();
  };
  return ReadEach<SavedAccountProfile>(in.reader, in.header.account_profiles, load);
}

Status LoadLimits(const Loading& in) {
  return ReadEach<SavedLimits>(in.reader, in.header.symbol_limits, [&](const SavedLimits& saved) {
    const SymbolLimits limits{.max_position = saved.max_position,
                              .max_trigger_orders = saved.max_trigger_orders,
                              .max_icebergs = saved.max_icebergs,
                              .max_order_lists = saved.max_order_lists,
                              .reserved = 0};
    if (!in.state.symbols.slots().Contains(saved.symbol) || !AreValid(limits)) {
      return Corrupt("invalid symbol limits");
    }
    in.state.SetLimits(in.state.symbols[static_cast<SymbolSlot>(saved.symbol)], limits);
    return Status::Ok();
  });
}

Status LoadContracts(const Loading& in) {
  return in.header.contracts == 0
             ? Status::Ok()
             : LoadPerpetuals(in.state, in.perpetuals, in.reader, in.header.contracts);
}

// Reads what rules 8 add outside the perpetual contracts: see docs/internals/solvency.md.
Status LoadSolvency(const Loading& in) {
  if (in.header.rules < kRulesOfSolvency) {
    return Status::Ok();
  }
  std::uint32_t asset = 0;
  const Status status =
      ReadEach<std::int64_t>(in.reader, in.state.assets.count(), [&](std::int64_t fee_floor) {
        in.state.ledger.SetFeeFloor(++asset, fee_floor);
        return Status::Ok();
      });
  return status.ok() ? in.state.applied_numbers.Read(in.reader, in.state.sources.count()) : status;
}

Status LoadCustody(const Loading& in) {
  return in.header.custody_accounts == 0
             ? Status::Ok()
             : in.state.OpenCustody().Read(in.reader, in.header.custody_accounts);
}

Status LoadSessions(const Loading& in) {
  return in.header.session_accounts == 0
             ? Status::Ok()
             : in.state.OpenSessions().Read(in.reader, in.header.session_accounts);
}

Status LoadServiceRecords(const Loading& in) {
  return in.header.has_records == 0 ? Status::Ok() : in.state.OpenRecords().Read(in.reader);
}

Status LoadTimeline(const Loading& in) {
  return in.header.has_timeline == 0
             ? Status::Ok()
             : OpenTimeline(in.state).Read(in.reader, in.state.engine_limits());
}

Status LoadOwners(const Loading& in) {
  using Record = std::array<std::uint32_t, 2>;
  return ReadEach<Record>(in.reader, in.header.sub_accounts, [&](const Record& record) {
    if (record[0] > in.state.accounts.count()) {
      return Corrupt("invalid sub-account");
    }
    in.state.customers.SetOwner(AccountSlot{record[0]}, record[1]);
    return Status::Ok();
  });
}

Status CountPayments(const Loading& in) {
  EngineState& state = in.state;
  for (std::uint32_t pair = 1; pair <= state.transfers.pair_count(); ++pair) {
    for (std::uint32_t slot = state.transfers.PairAt(pair).open.oldest; slot != 0;
         slot = state.transfers[slot].newer) {
      ++state.customers.Payments(state.accounts.Find(state.transfers[slot].account)).transfers;
    }
  }
  if (state.custody != nullptr) {
    for (const auto& row : state.custody->withdrawals.rows()) {
      ++state.customers.Payments(state.accounts.Find(row.value.account)).withdrawals;
    }
  }
  return Status::Ok();
}

Status CountExportedLocks(const Loading& in) {
  EngineState& state = in.state;
  for (std::uint32_t slot = 1; slot <= state.migrations.count(); ++slot) {
    if (state.migrations[slot].role == sbe::SymbolRole::AWAY && state.migrations[slot].parts != 0) {
      SumExportedLocks(state.orders,
                       state.symbols[state.symbols.Find(state.migrations[slot].symbol)]);
    }
  }
  return Status::Ok();
}

// The digest covers every byte of the section.
Status LoadPendingWork(const Loading& in) {
  if (in.header.suspended_work > static_cast<std::uint16_t>(SuspendedWork::kAll)) {
    return Corrupt("the suspended work is unknown");
  }
  in.state.suspended = static_cast<SuspendedWork>(in.header.suspended_work);
  if (in.header.has_pending_work == 0) {
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(in.state.OpenPendingWork().Read(in.reader, in.state.engine_limits()));
  return in.state.HasPendingWork() ? Status::Ok() : Corrupt("the pending work is empty");
}

Status LoadGuards(const Loading& in) {
  return in.header.has_guards == 0 ? Status::Ok() : LoadGuardTable(in.state, in.reader);
}

// The orders are also walked, because the running digest covers an order that no queue holds.
Status VerifyDigest(const Loading& in) {
  return EngineDigest(in.state, in.deduplicator, in.perpetuals) == in.header.digest &&
                 in.state.orders.FullDigest() == in.state.orders.digest()
             ? Status::Ok()
             : Corrupt("the digest of the loaded state differs from the recorded one");
}

// In the order of the file.
constexpr std::array kSteps = {LoadAssets,         LoadSymbols,        LoadAccounts,
                               LoadPairs,          LoadSources,        LoadBalances,
                               LoadRestingOrders,  LoadRequests,       LoadSequencedRequests,
                               LoadTransfers,      LoadMigrations,     LoadWaitingOrders,
                               LoadExtendedOrders, LoadLists,          LoadAuctions,
                               LoadCountdowns,     LoadFeeTiers,       LoadProfiles,
                               LinkOwners,         LoadLimits,         LoadContracts,
                               LoadSolvency,       LoadCustody,        LoadSessions,
                               LoadOwners,         CountPayments,      LoadPendingWork,
                               LoadGuards,         LoadServiceRecords, LoadTimeline,
                               VerifyDigest,       CountExportedLocks};

}  // namespace

Status SnapshotLoader::Load(const SnapshotHeader& header, SnapshotReader& reader) {
  const bool has_logged_sizes = header.sizes != PoolSizes{};
  state_.Restore(header.rules,
                 has_logged_sizes ? header.sizes : LargerOf(state_.sizes(), header.NeededSizes()),
                 has_logged_sizes);
  state_.clock = {.now_ns = header.now_ns,
                  .second = static_cast<std::uint32_t>(header.now_ns / kNsPerSecond),
                  .log_position = header.log_position};
  state_.term = header.term;

  const Loading loading{state_, deduplicator_, perpetuals_, header, reader};
  for (const auto step : kSteps) {
    LOCKSTEP_RETURN_IF_ERROR(step(loading));
  }
  return Status::Ok();
}

}  // namespace lockstep
