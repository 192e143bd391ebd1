#include "engine/commands/admin_commands.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <type_traits>

#include "base/limits.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/checks/account_checks.h"
#include "engine/checks/definition_checks.h"
#include "engine/commands/command_decoder.h"
#include "engine/commands/restrictions.h"
#include "engine/commands/second_operator.h"
#include "engine/config/pool_sizes.h"
#include "engine/config/safeguards.h"
#include "engine/state/account_profiles.h"
#include "engine/state/applied_numbers.h"
#include "engine/state/asset_table.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/ledger.h"
#include "engine/state/migration_table.h"
#include "engine/state/symbol_table.h"
#include "engine/state/timeline_tables.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/symbol_limits.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {
namespace {

// Records that an operator has just set the account's status, so that a Coordinator can spread it.
void DateStatus(EngineState& state, AccountSlot account) {
  if (state.rules() >= kRulesOfCommonTerms) {
    ProfileLink link = state.profiles.Of(account).link;
    std::int64_t& changed_ns = link.changed_ns[ProfileLink::kStatus];
    changed_ns = std::max(state.clock.now_ns, changed_ns + 1);
    link.status = state.accounts[account].status;
    state.profiles.SetLink(account, link);
  }
}

}  // namespace

// ---- assets and symbols ----

RejectReason AdminCommands::CreateAsset(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CreateAsset>(command);
  Asset asset{};
  asset.id = codec.asset();
  asset.scale = codec.scale();
  codec.getName(asset.name, sizeof(asset.name));
  if (asset.id == 0 || asset.scale > limits::kMaxScale || !IsValidPaddedName(asset.name)) {
    return RejectReason::INVALID_DEFINITION;
  }
  AssetTable& assets = state_.assets;
  if (assets.Find(asset.id) != 0 || assets.FindByName(asset.name) != 0) {
    return RejectReason::ALREADY_EXISTS;
  }
  if (assets.count() >= state_.Capacity(Pool::kAssets)) {
    return RejectReason::EXCHANGE_FULL;
  }
  assets.Add(asset);
  reporter_.events().WriteAssetDefinition(asset);
  return RejectReason::NONE;
}

RejectReason AdminCommands::CreateSymbol(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CreateSymbol>(command);
  SymbolRecord record{};
  codec.getName(record.name, sizeof(record.name));
  record.id = codec.symbol();
  if (record.id == 0 || !IsValidPaddedName(record.name)) {
    return RejectReason::INVALID_DEFINITION;
  }
  SymbolTable& symbols = state_.symbols;
  if (symbols.Find(record.id) != 0 || symbols.IsNameTaken(record, kNoSymbol)) {
    return RejectReason::ALREADY_EXISTS;
  }
  record.base_asset = state_.assets.Find(codec.baseAsset());
  record.quote_asset = state_.assets.Find(codec.quoteAsset());
  if (record.base_asset == 0 || record.quote_asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  record.maker_fee_ppm = codec.makerFeePpm();
  record.taker_fee_ppm = codec.takerFeePpm();
  record.price_scale = codec.priceScale();
  record.quantity_scale = codec.quantityScale();
  record.status = codec.statusRaw();
  record.filters = DecodeFilters(state_.rules(), codec.filters());
  const SymbolLimits limits = DecodeSymbolLimits(state_.rules(), command);
  if (!IsValidSymbol(state_, record) || !AreValid(limits)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (symbols.count() >= state_.Capacity(Pool::kSymbols)) {
    return RejectReason::EXCHANGE_FULL;
  }

  Symbol& symbol = symbols[state_.AddSymbol(record)];
  const TimelineState timeline = TimelineOf(state_);
  symbols.RaiseIds(symbol, timeline.id_floor);  // a lost tail may have had the symbol
  // The market opens with the others, because the cluster may still lack a freeze.
  if ((timeline.closed_markets != 0 || timeline.AwaitsWitness()) && symbol.IsOpenForOrders()) {
    state_.timeline->closed_markets.Put({record.id}, record.status);
    ++state_.timeline->current.closed_markets;
    symbols.SetStatus(symbol, sbe::TradingStatus::CANCEL_ONLY);
    PublishTimeline(state_);
  }
  state_.SetLimits(symbol, limits);
  reporter_.PublishDefinition(symbol);
  if (symbol.IsInAuction()) {
    matcher_.auctions().BeginAuction(symbol);
  }
  // A migration may have named the symbol before it existed.
  if (const std::uint32_t slot = state_.migrations.Find(record.id); slot != 0) {
    SymbolMigration migration = state_.migrations[slot];
    migration.role = sbe::SymbolRole::OPEN;
    state_.migrations.Set(slot, migration);
  }
  return RejectReason::NONE;
}

RejectReason AdminCommands::SetSymbolStatus(std::span<const std::byte> command) {
  using TradingStatus = sbe::TradingStatus;
  const std::uint8_t status = Decode<sbe::SetSymbolStatus>(command).statusRaw();
  const SymbolSlot slot = current_.parties.symbol;
  if (slot == 0) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  if (!IsKnownTradingStatus(state_.rules(), status)) {
    return RejectReason::INVALID_DEFINITION;
  }
  const Symbol& symbol = state_.symbols[slot];
  if (state_.migrations.IsElsewhere(symbol.record.id)) {
    return RejectReason::SYMBOL_MOVES;
  }
  if (symbol.IsDelistedAt(state_.clock.now_ns) && status != TradingStatus::CLOSED) {
    return RejectReason::MARKET_CLOSED;
  }
  // Only DelistContract closes a perpetual contract, and contracts have no auctions.
  if (symbol.is_contract &&
      (status == TradingStatus::CLOSED || status == TradingStatus::AUCTION || symbol.IsClosed())) {
    return RejectReason::INVALID_DEFINITION;
  }
  ChangeStatus(slot, status);
  return RejectReason::NONE;
}

void AdminCommands::ChangeStatus(SymbolSlot slot, std::uint8_t status) {
  using TradingStatus = sbe::TradingStatus;
  Symbol& symbol = state_.symbols[slot];
  if (symbol.IsClosed() && status != TradingStatus::CLOSED) {
    reporter_.Unsolicited([&] { matcher_.mass_cancels().CancelFrozenOrders(slot); });
  }
  matcher_.auctions().AbandonUncrossing(symbol);
  const bool was_in_auction = symbol.IsInAuction();
  state_.symbols.SetStatus(symbol, status);
  if (symbol.is_contract) {
    perpetuals_.OnStatusChanged(slot);
  }
  if (symbol.IsInAuction() && !was_in_auction) {
    matcher_.auctions().BeginAuction(symbol);
    matcher_.stops().RunTriggered(symbol);
  } else if (symbol.auction.ends_ns != 0 &&
             (status == TradingStatus::TRADING || status == TradingStatus::POST_ONLY)) {
    matcher_.auctions().EndAuction(symbol);
  }
  reporter_.PublishDefinition(symbol);  // the response is a command's last event
}

RejectReason AdminCommands::SetSymbolRules(std::span<const std::byte> command) {
  auto codec = Decode<sbe::SetSymbolRules>(command);
  const SymbolSlot slot = current_.parties.symbol;
  if (slot == 0) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  const Filters filters = DecodeFilters(state_.rules(), codec.filters());
  const SymbolLimits limits = DecodeSymbolLimits(state_.rules(), command);
  const FeeRates fees{codec.makerFeePpm(), codec.takerFeePpm()};
  if (!AreValidSymbolRules(filters, fees) || !AreValid(limits)) {
    return RejectReason::INVALID_DEFINITION;
  }
  Symbol& symbol = state_.symbols[slot];
  if (state_.migrations.IsElsewhere(symbol.record.id)) {
    return RejectReason::SYMBOL_MOVES;
  }
  if (symbol.is_contract && (filters.price_range_ppm != 0 || limits != SymbolLimits{})) {
    return RejectReason::INVALID_DEFINITION;
  }

  state_.symbols.SetRules(symbol, filters, fees);
  state_.SetLimits(symbol, limits);
  const std::int64_t reference = symbol.auction.reference_ticks;
  state_.symbols.SetReferencePrice(symbol,
                                   reference != 0 ? reference : symbol.record.last_price_ticks);
  if (symbol.is_contract) {
    perpetuals_.OnSymbolRulesChanged(slot);
  }
  reporter_.PublishDefinition(symbol);
  return RejectReason::NONE;
}

// ---- accounts ----

RejectReason AdminCommands::AddAccount(std::uint64_t id, std::uint8_t status) {
  if (!state_.HasRoomForAccount()) {
    return RejectReason::EXCHANGE_FULL;
  }
  reporter_.ReportAccount(state_.accounts.Add(id, status));
  return RejectReason::NONE;
}

RejectReason AdminCommands::CreateAccount(std::span<const std::byte> command) {
  const std::uint64_t id = Decode<sbe::CreateAccount>(command).newAccount();
  if (id == 0) {
    return RejectReason::INVALID_DEFINITION;
  }
  const AccountSlot account = state_.accounts.Find(id);
  ProfileLink link = state_.profiles.Of(account).link;
  if ((account != 0 && link.is_placeholder == 0) ||
      IsTargetRegistered(state_, current_.context, id)) {
    return RejectReason::ALREADY_EXISTS;
  }
  if (account == 0) {
    return AddAccount(id, sbe::AccountStatus::ACTIVE);
  }
  // The operator sets the account up on each cluster in turn, and its fees have arrived first.
  link.is_placeholder = 0;
  state_.profiles.SetLink(account, link);
  reporter_.ReportAccount(account);
  return RejectReason::NONE;
}

RejectReason AdminCommands::SetAccountStatus(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetAccountStatus>(command);
  const std::uint64_t id = codec.targetAccount();
  const std::uint8_t status = codec.statusRaw();
  if ((status == sbe::AccountStatus::RESTRICTED || status == sbe::AccountStatus::UNRESTRICTED) &&
      state_.rules() >= kRulesOfRestrictions) {
    return SetRestriction(id, status == sbe::AccountStatus::RESTRICTED);
  }
  const bool activates = status == sbe::AccountStatus::ACTIVE;
  const bool disables = status == sbe::AccountStatus::DISABLED;
  const AccountSlot account = state_.accounts.Find(id);
  if (account == 0 && !disables && IsTargetRegistered(state_, current_.context, id)) {
    if (!activates) {
      return RejectReason::INVALID_DEFINITION;
    }
    reporter_.events().WriteAccountDefinition(id, status);
    return RejectReason::NONE;
  }
  if (account == 0) {
    // A transfer from another cluster may arrive later, and must not create the account as active.
    const RejectReason reason = disables && id != 0 && state_.rules() >= kRulesOfTransfers
                                    ? AddAccount(id, status)
                                    : RejectReason::UNKNOWN_ACCOUNT;
    if (reason == RejectReason::NONE) {
      DateStatus(state_, state_.accounts.Find(id));
    }
    return reason;
  }
  if (!activates && !disables) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (activates && state_.rules() >= kRulesOfEquity && perpetuals_.IsFundAccount(account)) {
    return RejectReason::INVALID_DEFINITION;  // its orders would spend the insurance fund
  }
  state_.accounts.SetStatus(account, status);
  DateStatus(state_, account);
  reporter_.ReportAccount(account);
  return RejectReason::NONE;
}

// This is no operator's decision, so the status gets no date, and no Coordinator spreads it.
RejectReason AdminCommands::SetRestriction(std::uint64_t id, bool restricts) {
  AccountSlot account = state_.accounts.Find(id);
  if (account == kNoAccount) {
    if (!restricts && IsTargetRegistered(state_, current_.context, id)) {
      reporter_.events().WriteAccountDefinition(id, sbe::AccountStatus::ACTIVE);
      return RejectReason::NONE;
    }
    if (!restricts || id == 0) {
      return RejectReason::UNKNOWN_ACCOUNT;
    }
    if (!state_.HasRoomForAccount()) {
      return RejectReason::EXCHANGE_FULL;
    }
    account = state_.accounts.Add(id, sbe::AccountStatus::ACTIVE);
  }
  if (restricts && state_.accounts[account].IsActive()) {
    std::uint64_t budget = matcher_.mass_cancels().Budget();
    reporter_.Unsolicited([&] { Restrict(state_, matcher_.mass_cancels(), budget, account); });
  } else if (!restricts && state_.accounts[account].is_restricted) {
    if (OwesShortfall(state_, account)) {
      return RejectReason::HAS_SHORTFALL;
    }
    state_.accounts.SetStatus(account, sbe::AccountStatus::ACTIVE);
  }
  reporter_.ReportAccount(account);
  return RejectReason::NONE;
}

template <class Codec>
RejectReason AdminCommands::AdjustBalance(std::span<const std::byte> command) {
  constexpr bool kIsDeposit = std::is_same_v<Codec, sbe::Deposit>;
  const auto codec = Decode<Codec>(command);
  const std::uint64_t account_id = codec.targetAccount();
  const std::uint32_t asset_id = codec.asset();
  const std::int64_t amount = codec.amount();
  const std::uint64_t source_id = codec.source();
  const std::uint64_t number = codec.number();
  AccountSlot account = state_.accounts.Find(account_id);
  if (account == 0) {
    const RejectReason reason = CheckAccountWithoutRow(
        state_, IsTargetRegistered(state_, current_.context, account_id), kIsDeposit);
    if (reason != RejectReason::NONE) {
      return reason;
    }
  }
  const std::uint32_t asset = state_.assets.Find(asset_id);
  if (asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  if (amount <= 0 || source_id == 0 || number == 0) {
    return RejectReason::INVALID_AMOUNT;
  }
  Ledger& ledger = state_.ledger;
  const std::uint32_t source = state_.sources.Find(source_id);
  const bool is_new_source = source == state_.sources.count();
  const std::uint64_t last_number = is_new_source ? 0 : state_.sources.all()[source].last_number;
  const std::int64_t change = kIsDeposit ? amount : -amount;
  NumberedAmount requested{.number = number, .account = account, .asset = asset, .amount = change};
  if (number <= last_number) {
    using Resolution = AppliedNumbers::Resolution;
    const Resolution resolution = state_.safeguards().Has(Safeguard::kNumbers)
                                      ? state_.applied_numbers.ResolutionOf(source, requested)
                                      : Resolution::kApplied;
    if (resolution != Resolution::kApplied) {
      return resolution == Resolution::kUnknown ? RejectReason::NUMBER_FORGOTTEN
                                                : RejectReason::NUMBER_PASSED;
    }
    reporter_.events().WriteBalanceUpdate(account_id, 0, source_id, number, asset_id, 0,
                                          ledger.Of(account, asset), true);
    return RejectReason::NONE;
  }
  if (kIsDeposit && amount > limits::kMaxAmount - ledger.Totals(asset).net_deposits) {
    return RejectReason::INVALID_AMOUNT;
  }
  if (!kIsDeposit && ledger.Of(account, asset).free < amount) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  if (is_new_source && state_.sources.count() >= state_.Capacity(Pool::kSources)) {
    return RejectReason::TOO_MANY_SOURCES;
  }
  if (const RejectReason reason = AdmitOperatorAction(state_, command, asset_id, amount);
      reason != RejectReason::NONE) {
    return reason;
  }

  state_.accounts.EnsureRow(account_id, account);
  requested.account = account;
  if (state_.rules() >= kRulesOfSolvency) {
    state_.applied_numbers.Add(source, last_number, requested);
  }
  state_.sources.Set(source, {.id = source_id, .last_number = number});
  ledger.AddDeposit(asset, change);
  reporter_.ChangeBalance({.reason = sbe::LedgerReason::ADJUSTMENT,
                           .account = account,
                           .counter_book = sbe::LedgerBook::CUSTODY,
                           .asset = asset,
                           .amount = change,
                           .reference = number},
                          source_id);
  return RejectReason::NONE;
}

template RejectReason AdminCommands::AdjustBalance<sbe::Deposit>(std::span<const std::byte>);
template RejectReason AdminCommands::AdjustBalance<sbe::Withdraw>(std::span<const std::byte>);

// ---- the engine itself ----

RejectReason AdminCommands::SetPoolSizes(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetPoolSizes>(command);
  const PoolSizes requested = {codec.accounts(), codec.assets(),         codec.symbols(),
                               codec.orders(),   codec.accountSymbols(), codec.requests(),
                               codec.sources()};
  // Usage leaves out the remembered requests. They expire, so they do not limit the new size.
  const PoolSizes used = state_.Usage();
  PoolSizes sizes = state_.next_sizes().value_or(state_.sizes());
  for (std::size_t i = 0; i < kPools; ++i) {
    sizes[i] = requested[i] == 0 ? sizes[i] : requested[i];
    if (sizes[i] > state_.engine_limits().largest_pools[i] || sizes[i] < used[i]) {
      return RejectReason::INVALID_DEFINITION;
    }
  }
  state_.ScheduleSizes(sizes);
  return RejectReason::NONE;
}

// The command, not this release, says which numbers are known: all releases must give the same
// response.
RejectReason AdminCommands::ActivateRules(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::ActivateRules>(command);
  if (codec.rules() > codec.knownByAll()) {
    return RejectReason::UNKNOWN_RULES;
  }
  if (codec.rules() < state_.next_rules()) {
    return RejectReason::OLDER_RULES;
  }
  state_.ScheduleRules(codec.rules());
  reporter_.events().WriteRulesActivated(codec.rules());
  return RejectReason::NONE;
}

}  // namespace lockstep
