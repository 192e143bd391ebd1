// The commands of the venue's operators: §7 of docs/matching.md.
#include <algorithm>
#include <cstdlib>
#include <cstring>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "engine/perpetual/perpetual_markets.h"
#include "protocol/contracts.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kActive = 1;
constexpr std::uint8_t kDisabled = 2;
constexpr std::uint8_t kTrading = 1;  // TradingStatus
constexpr std::uint8_t kPostOnly = 2;
constexpr std::uint8_t kClosed = 5;
constexpr std::uint8_t kAuction = 6;

// Not empty, printable, and only zeros after its end.
bool IsValidName(const char (&name)[16]) {
  std::size_t length = 0;
  while (length < sizeof(name) && name[length] != 0) {
    if (name[length] <= ' ' || name[length] > '~') {
      return false;
    }
    ++length;
  }
  return length > 0 &&
         std::all_of(name + length, name + sizeof(name), [](char c) { return c == 0; });
}

template <class Codec>
Filters FiltersFrom(Codec& codec, std::uint32_t rules) {
  auto& from = codec.filters();
  return {.min_price_ticks = from.minPrice(),
          .max_price_ticks = from.maxPrice(),
          .tick_multiple = from.tickMultiple(),
          .min_quantity_lots = from.minQuantity(),
          .max_quantity_lots = from.maxQuantity(),
          .lot_multiple = from.lotMultiple(),
          .min_notional = from.minNotional(),
          .max_notional = from.maxNotional(),
          .bid_up_ppm = from.bidMultiplierUpPpm(),
          .bid_down_ppm = from.bidMultiplierDownPpm(),
          .ask_up_ppm = from.askMultiplierUpPpm(),
          .ask_down_ppm = from.askMultiplierDownPpm(),
          .max_open_orders = from.maxOpenOrders(),
          .price_range_ppm = rules >= kRulesOfAuctions ? from.priceRangePpm() : 0};
}

bool IsOrdered(std::int64_t low, std::int64_t high) {
  return low >= 0 && high >= 0 && (high == 0 || low <= high);
}

bool AreValidRules(const Filters& filters, std::int32_t maker_fee_ppm, std::int32_t taker_fee_ppm) {
  return IsOrdered(filters.min_price_ticks, filters.max_price_ticks) &&
         IsOrdered(filters.min_quantity_lots, filters.max_quantity_lots) &&
         IsOrdered(filters.min_notional, filters.max_notional) && filters.tick_multiple >= 0 &&
         filters.lot_multiple >= 0 && filters.price_range_ppm < limits::kPpm &&
         AreValid({.maker_ppm = maker_fee_ppm, .taker_ppm = taker_fee_ppm});
}

SymbolLimits LimitsFrom(std::span<const std::byte> command, std::uint32_t rules) {
  return rules >= kRulesOfLimits ? LimitsOf(command) : SymbolLimits{};
}

}  // namespace

RejectReason MatchingEngine::Impl::DispatchAdmin(std::span<const std::byte> command) {
  if (IsTransferCommand(context_.template_id)) {
    return DispatchTransfer(command);
  }
  if (IsMigrationCommand(context_.template_id)) {
    return DispatchMigration(command);
  }
  RejectReason reason = RejectReason::UNKNOWN_COMMAND;
  NameSymbol(command);
  if (IsContractCommand(context_.template_id)) {
    reason = DispatchContract(command);
    if (reason != RejectReason::NONE) {
      events_.WriteReject(SymbolSequence(), reason, 0, {});
    }
    return reason;
  }
  switch (context_.template_id) {
    case sbe::CreateAsset::sbeTemplateId():
      reason = CreateAsset(command);
      break;
    case sbe::CreateSymbol::sbeTemplateId():
      reason = CreateSymbol(command);
      break;
    case sbe::SetSymbolStatus::sbeTemplateId():
      reason = SetSymbolStatus(command);
      break;
    case sbe::SetSymbolRules::sbeTemplateId():
      reason = SetSymbolRules(command);
      break;
    case sbe::CreateAccount::sbeTemplateId():
      reason = CreateAccount(command);
      break;
    case sbe::SetAccountStatus::sbeTemplateId():
      reason = SetAccountStatus(command);
      break;
    case sbe::Deposit::sbeTemplateId(): {
      const auto codec = Decode<sbe::Deposit>(command);
      reason = AdjustBalance(codec.targetAccount(), codec.asset(), codec.amount(), codec.source(),
                             codec.number(), true);
      break;
    }
    case sbe::Withdraw::sbeTemplateId(): {
      const auto codec = Decode<sbe::Withdraw>(command);
      reason = AdjustBalance(codec.targetAccount(), codec.asset(), codec.amount(), codec.source(),
                             codec.number(), false);
      break;
    }
    case sbe::SetPoolSizes::sbeTemplateId():
      reason = SetPoolSizes(command);
      break;
    case sbe::ActivateRules::sbeTemplateId():
      reason = ActivateRules(command);
      break;
    case sbe::SetFeeTier::sbeTemplateId():
      reason = SetFeeTier(command);
      break;
    case sbe::SetAccountTerms::sbeTemplateId():
      reason = SetAccountTerms(command);
      break;
    default:
      break;
  }
  if (reason != RejectReason::NONE) {
    events_.WriteReject(SymbolSequence(), reason, 0, {});
  }
  return reason;
}

RejectReason MatchingEngine::Impl::CreateAsset(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CreateAsset>(command);
  Asset asset{};
  asset.id = codec.asset();
  asset.scale = codec.scale();
  codec.getName(asset.name, sizeof(asset.name));
  if (asset.id == 0 || asset.scale > limits::kMaxScale || !IsValidName(asset.name)) {
    return RejectReason::INVALID_DEFINITION;
  }
  for (std::uint32_t slot = 1; slot <= asset_count_; ++slot) {
    if (assets_[slot].id == asset.id ||
        std::memcmp(assets_[slot].name, asset.name, sizeof(asset.name)) == 0) {
      return RejectReason::ALREADY_EXISTS;
    }
  }
  if (asset_count_ >= SizeOf(Pool::kAssets)) {
    return RejectReason::EXCHANGE_FULL;
  }
  assets_[++asset_count_] = asset;
  digest_ += AssetDigest(asset);
  events_.WriteAssetDefinition(asset);
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CreateSymbol(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CreateSymbol>(command);
  SymbolRecord record{};
  codec.getName(record.name, sizeof(record.name));
  record.id = codec.symbol();
  if (record.id == 0 || !IsValidName(record.name)) {
    return RejectReason::INVALID_DEFINITION;
  }
  for (std::uint32_t slot = 1; slot <= symbol_count_; ++slot) {
    if (symbols_[slot].record.id == record.id ||
        std::memcmp(symbols_[slot].record.name, record.name, sizeof(record.name)) == 0) {
      return RejectReason::ALREADY_EXISTS;
    }
  }
  record.base_asset = FindAsset(codec.baseAsset());
  record.quote_asset = FindAsset(codec.quoteAsset());
  if (record.base_asset == 0 || record.quote_asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  record.maker_fee_ppm = codec.makerFeePpm();
  record.taker_fee_ppm = codec.takerFeePpm();
  record.price_scale = codec.priceScale();
  record.quantity_scale = codec.quantityScale();
  record.status = codec.statusRaw();
  record.filters = FiltersFrom(codec, rules_);
  const SymbolLimits limits = LimitsFrom(command, rules_);
  if (!IsValidDefinition(record) || !AreValid(limits)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (symbol_count_ >= SizeOf(Pool::kSymbols)) {
    return RejectReason::EXCHANGE_FULL;
  }
  const std::uint32_t slot = ++symbol_count_;
  symbols_[slot] = Symbol{};
  symbols_[slot].record = record;
  IndexSymbol(slot);
  digest_ += RulesDigest(symbols_[slot]);
  SetLimits(symbols_[slot], limits);
  DefineSymbol(symbols_[slot]);
  if (symbols_[slot].IsCollecting()) {
    has_auction_ = true;
    BeginAuction(symbols_[slot]);
  }
  NoteNewSymbol(record.id);
  return RejectReason::NONE;
}

bool MatchingEngine::Impl::IsTradingStatus(std::uint8_t status) const {
  return status >= kTrading && status <= (rules_ >= kRulesOfAuctions ? kAuction : kClosed);
}

// Requires that its assets exist.
bool MatchingEngine::Impl::IsValidDefinition(const SymbolRecord& record) const {
  const std::uint8_t base_scale = assets_[record.base_asset].scale;
  const std::uint8_t quote_scale = assets_[record.quote_asset].scale;
  return IsValidName(record.name) && record.base_asset != record.quote_asset &&
         record.quantity_scale <= base_scale && record.price_scale <= limits::kMaxScale &&
         record.price_scale + record.quantity_scale <= quote_scale + limits::kMaxScale &&
         IsTradingStatus(record.status) &&
         AreValidRules(record.filters, record.maker_fee_ppm, record.taker_fee_ppm);
}

// Adds a symbol to the look-up tables. Requires that its record is set.
void MatchingEngine::Impl::IndexSymbol(std::uint32_t slot) {
  Symbol& symbol = symbols_[slot];
  symbol.Prepare(assets_[symbol.record.base_asset].scale, assets_[symbol.record.quote_asset].scale);
  book_.Open(symbol, slot);
  symbol.rising = {};
  symbol.falling = {.root = 0, .first = 0, .flip = -1};
  symbol.mark_rising = symbol.rising;
  symbol.mark_falling = symbol.falling;
  symbol.TrailsOf(kBuy) = {};
  symbol.TrailsOf(kSell) = {.tops = {.root = 0, .first = 0, .flip = -1}, .nearest = 0};
  symbols_index_.Insert(DenseHash(0, symbol.record.id), slot);
  std::uint32_t at = slot - 1;
  for (; at > 0 && symbols_[symbols_by_id_[at - 1]].record.id > symbol.record.id; --at) {
    symbols_by_id_[at] = symbols_by_id_[at - 1];
  }
  symbols_by_id_[at] = slot;
}

// Writes the current definition as a public event, with its own sequence number.
void MatchingEngine::Impl::DefineSymbol(Symbol& symbol) {
  AddPublicEvent(symbol, symbol.record.id, RulesDigest(symbol));
  events_.WriteSymbolDefinition(symbol, assets_[symbol.record.base_asset].id,
                                assets_[symbol.record.quote_asset].id);
}

RejectReason MatchingEngine::Impl::SetSymbolStatus(std::span<const std::byte> command) {
  auto codec = Decode<sbe::SetSymbolStatus>(command);
  if (symbol_ == 0) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  if (!IsTradingStatus(codec.statusRaw())) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (moves_.IsElsewhere(symbols_[symbol_].record.id)) {
    return RejectReason::SYMBOL_MOVES;
  }
  Symbol& symbol = symbols_[symbol_];
  const std::uint8_t status = codec.statusRaw();
  // Only DelistContract closes a contract, and there is no auction of holdings.
  if (symbol.is_contract && (status >= kClosed || symbol.record.status == kClosed)) {
    return RejectReason::INVALID_DEFINITION;
  }
  const bool was_collecting = symbol.IsCollecting();
  SetStatus(symbol, status);
  if (symbol.is_contract) {
    contracts_->TakeStatus(symbol_);
  }
  if (symbol.IsCollecting() && !was_collecting) {
    BeginAuction(symbol);
    RunTriggered(symbol);
  } else if (symbol.auction.ends_ns != 0 && (status == kTrading || status == kPostOnly)) {
    EndCall(symbol, FindClearing(symbol));
  }
  DefineSymbol(symbol);  // the answer is a command's last event
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::SetSymbolRules(std::span<const std::byte> command) {
  auto codec = Decode<sbe::SetSymbolRules>(command);
  if (symbol_ == 0) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  const Filters filters = FiltersFrom(codec, rules_);
  const SymbolLimits limits = LimitsFrom(command, rules_);
  if (!AreValidRules(filters, codec.makerFeePpm(), codec.takerFeePpm()) || !AreValid(limits)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (moves_.IsElsewhere(symbols_[symbol_].record.id)) {
    return RejectReason::SYMBOL_MOVES;
  }
  Symbol& symbol = symbols_[symbol_];
  if (symbol.is_contract && (filters.price_range_ppm != 0 || limits != SymbolLimits{})) {
    return RejectReason::INVALID_DEFINITION;
  }
  digest_ -= RulesDigest(symbol);
  symbol.record.filters = filters;
  symbol.SetBounds();
  symbol.record.maker_fee_ppm = codec.makerFeePpm();
  symbol.record.taker_fee_ppm = codec.takerFeePpm();
  digest_ += RulesDigest(symbol);
  SetLimits(symbol, limits);
  const std::int64_t reference = symbol.auction.reference_ticks;
  SetReference(symbol, reference != 0 ? reference : symbol.record.last_price_ticks);
  if (symbol.is_contract) {
    contracts_->TakeRules(symbol_);
  }
  DefineSymbol(symbol);
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CreateAccount(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::CreateAccount>(command);
  const std::uint64_t id = codec.newAccount();
  if (id == 0) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (FindAccount(id) != 0) {
    return RejectReason::ALREADY_EXISTS;
  }
  if (accounts_.in_use() >= SizeOf(Pool::kAccounts)) {
    return RejectReason::EXCHANGE_FULL;
  }
  AddAccount(id, kActive);
  return RejectReason::NONE;
}

std::uint32_t MatchingEngine::Impl::AddAccount(std::uint64_t id, std::uint8_t status) {
  const std::uint32_t slot = accounts_.Take();
  accounts_[slot] = {.id = id,
                     .private_sequence = 0,
                     .sequence_key = PrivateSequenceKey(slot),
                     .status = status,
                     .reserved = {},
                     .last_pair = 0};
  accounts_by_id_.Insert(DenseHash(0, id), slot);
  account_count_ = slot;
  digest_ += AccountDigest(slot, accounts_[slot]);
  events_.WriteAccountDefinition(id, status);
  return slot;
}

RejectReason MatchingEngine::Impl::SetAccountStatus(std::span<const std::byte> command) {
  auto codec = Decode<sbe::SetAccountStatus>(command);
  const std::uint32_t slot = FindAccount(codec.targetAccount());
  const std::uint8_t status = codec.statusRaw();
  if (slot == 0 && status == kDisabled && codec.targetAccount() != 0 &&
      rules_ >= kRulesOfTransfers) {
    // Money from another cluster may arrive later, and must not create the account as active.
    if (accounts_.in_use() >= SizeOf(Pool::kAccounts)) {
      return RejectReason::EXCHANGE_FULL;
    }
    AddAccount(codec.targetAccount(), kDisabled);
    return RejectReason::NONE;
  }
  if (slot == 0) {
    return RejectReason::UNKNOWN_ACCOUNT;
  }
  if (status != kActive && status != kDisabled) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (status == kActive && rules_ >= kRulesOfEquity && contracts_ != nullptr &&
      contracts_->IsAccountOfFund(slot)) {
    return RejectReason::INVALID_DEFINITION;  // its orders would trade with the fund's money
  }
  Account& account = accounts_[slot];
  digest_ -= AccountDigest(slot, account);
  account.status = status;
  digest_ += AccountDigest(slot, account);
  events_.WriteAccountDefinition(account.id, status);
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::AdjustBalance(std::uint64_t target, std::uint32_t asset_id,
                                                 std::int64_t amount, std::uint64_t source_id,
                                                 std::uint64_t number, bool is_deposit) {
  const std::uint32_t slot = FindAccount(target);
  if (slot == 0) {
    return RejectReason::UNKNOWN_ACCOUNT;
  }
  const std::uint32_t asset = FindAsset(asset_id);
  if (asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  if (amount <= 0 || source_id == 0 || number == 0) {
    return RejectReason::INVALID_AMOUNT;
  }
  Account& account = accounts_[slot];
  std::uint32_t source = 0;
  while (source < source_count_ && sources_[source].id != source_id) {
    ++source;
  }
  const std::int64_t change = is_deposit ? amount : -amount;
  const NumberedAmount asked{.number = number, .account = slot, .asset = asset, .amount = change};
  if (source < source_count_ && number <= sources_[source].last_number) {
    using Resolution = AppliedNumbers::Resolution;
    const Resolution resolution = safeguards().Has(Safeguard::kNumbers)
                                      ? applied_numbers_.ResolutionOf(source, asked)
                                      : Resolution::kApplied;
    if (resolution != Resolution::kApplied) {
      return resolution == Resolution::kUnknown ? RejectReason::NUMBER_FORGOTTEN
                                                : RejectReason::NUMBER_PASSED;
    }
    events_.WriteBalanceUpdate(account.id, 0, source_id, number, asset_id, 0,
                               ledger_.Of(slot, asset), true);
    return RejectReason::NONE;
  }
  const AssetTotals& totals = ledger_.Totals(asset);
  if (is_deposit && amount > limits::kMaxAmount - totals.net_deposits) {
    return RejectReason::INVALID_AMOUNT;
  }
  if (!is_deposit && ledger_.Of(slot, asset).free < amount) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  if (source == source_count_) {
    if (source_count_ >= SizeOf(Pool::kSources)) {
      return RejectReason::TOO_MANY_SOURCES;
    }
    sources_[source_count_++] = {.id = source_id, .last_number = 0};
  } else {
    digest_ -= SourceDigest(source_id, sources_[source].last_number);
  }
  if (rules_ >= kRulesOfSolvency) {
    applied_numbers_.Add(source, sources_[source].last_number, asked);
  }
  sources_[source].last_number = number;
  digest_ += SourceDigest(source_id, number);
  ledger_.AddDeposit(asset, change);
  ledger_.AddFree(slot, asset, change);
  ++account.private_sequence;
  digest_ += account.sequence_key;
  events_.WriteBalanceUpdate(account.id, account.private_sequence, source_id, number, asset_id,
                             change, ledger_.Of(slot, asset), false);
  return RejectReason::NONE;
}

}  // namespace lockstep
