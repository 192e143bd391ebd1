// docs/reference/matching.md §7.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/limits.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/symbol_limits.h"
#include "testing/model/arithmetic.h"
#include "testing/model/contracts.h"
#include "testing/model/custody.h"
#include "testing/model/event_writer.h"
#include "testing/model/model_engine.h"
#include "testing/model/state.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

// Names are padded with NUL. The part before the padding must not be empty, and must be printable
// without spaces.
bool ReadName(std::string_view padded, std::string& name) {
  name = padded.substr(0, std::min(padded.find('\0'), padded.size()));
  const std::string_view padding = padded.substr(name.size());
  return !name.empty() &&
         std::all_of(name.begin(), name.end(), [](char c) { return c > ' ' && c <= '~'; }) &&
         std::all_of(padding.begin(), padding.end(), [](char c) { return c == '\0'; });
}

template <class Codec>
std::string_view PaddedName(const Codec& codec) {
  return {codec.name(), 16};
}

bool IsTradingStatus(std::uint8_t raw, std::uint32_t rules) {
  return (raw >= sbe::TradingStatus::TRADING && raw <= sbe::TradingStatus::CLOSED) ||
         (raw == sbe::TradingStatus::AUCTION && rules >= 5);
}

Filters ReadFilters(sbe::SymbolFilters& codec, std::span<const std::byte> command,
                    std::uint32_t rules) {
  Filters filters;
  filters.min_price = codec.minPrice();
  filters.max_price = codec.maxPrice();
  filters.tick_multiple = codec.tickMultiple();
  filters.min_quantity = codec.minQuantity();
  filters.max_quantity = codec.maxQuantity();
  filters.lot_multiple = codec.lotMultiple();
  filters.min_notional = codec.minNotional();
  filters.max_notional = codec.maxNotional();
  filters.bid_up_ppm = codec.bidMultiplierUpPpm();
  filters.bid_down_ppm = codec.bidMultiplierDownPpm();
  filters.ask_up_ppm = codec.askMultiplierUpPpm();
  filters.ask_down_ppm = codec.askMultiplierDownPpm();
  filters.max_open_orders = codec.maxOpenOrders();
  filters.price_range_ppm = rules >= 5 ? codec.priceRangePpm() : 0;
  filters.limits = rules >= 6 ? LimitsOf(command) : SymbolLimits{};
  return filters;
}

bool AreValidRules(const Filters& filters, std::int32_t maker_fee_ppm, std::int32_t taker_fee_ppm) {
  for (const std::int64_t fee_ppm : {maker_fee_ppm, taker_fee_ppm}) {
    if (fee_ppm > limits::kMaxFeePpm || fee_ppm < -limits::kMaxFeePpm) {
      return false;
    }
  }
  for (const std::int64_t filter :
       {filters.min_price, filters.max_price, filters.tick_multiple, filters.min_quantity,
        filters.max_quantity, filters.lot_multiple, filters.min_notional, filters.max_notional,
        filters.limits.max_position}) {
    if (filter < 0) {
      return false;
    }
  }
  const auto in_order = [](std::int64_t min, std::int64_t max) {
    return min == 0 || max == 0 || min <= max;
  };
  return filters.price_range_ppm < 1'000'000 && in_order(filters.min_price, filters.max_price) &&
         in_order(filters.min_quantity, filters.max_quantity) &&
         in_order(filters.min_notional, filters.max_notional);
}

}  // namespace

void ModelEngine::CreateAsset(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::CreateAsset>(command);
  std::string name;
  if (codec.asset() == 0 || codec.scale() > limits::kMaxScale ||
      !ReadName(PaddedName(codec), name)) {
    return Reject(INVALID_DEFINITION);
  }
  const bool name_exists = std::any_of(assets_.begin(), assets_.end(), [&](const auto& entry) {
    return entry.second.IsKnownAs(name);
  });
  if (assets_.contains(codec.asset()) || name_exists) {
    return Reject(ALREADY_EXISTS);
  }
  if (assets_.size() >= limits_.max_assets) {
    return Reject(EXCHANGE_FULL);
  }
  Asset& asset = assets_[codec.asset()];
  asset.name = name;
  asset.scale = codec.scale();
  events_.AssetDefinition(ResponseAddress(), codec.asset(), asset, false);
}

void ModelEngine::RenameAsset(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::RenameAsset>(command);
  if (!assets_.contains(codec.asset())) {
    return Reject(UNKNOWN_ASSET);
  }
  std::string name;
  if (!ReadName(PaddedName(codec), name)) {
    return Reject(INVALID_DEFINITION);
  }
  Asset& asset = assets_.at(codec.asset());
  if (!asset.IsKnownAs(name)) {
    if (std::ranges::any_of(assets_, [&](const auto& one) { return one.second.IsKnownAs(name); })) {
      return Reject(ALREADY_EXISTS);
    }
    if (asset.former_names.size() == 4) {
      return Reject(EXCHANGE_FULL);
    }
  }
  asset.former_names.push_back(asset.name);
  asset.name = name;
  std::erase(asset.former_names, name);
  events_.AssetDefinition(ResponseAddress(), codec.asset(), asset, false);
}

void ModelEngine::CreateSymbol(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CreateSymbol>(command);
  std::string name;
  if (codec.symbol() == 0 || !ReadName(PaddedName(codec), name)) {
    return Reject(INVALID_DEFINITION);
  }
  const bool name_exists = std::any_of(symbols_.begin(), symbols_.end(), [&](const auto& entry) {
    return entry.second.name == name;
  });
  if (symbols_.contains(codec.symbol()) || name_exists) {
    return Reject(ALREADY_EXISTS);
  }
  if (!assets_.contains(codec.baseAsset()) || !assets_.contains(codec.quoteAsset())) {
    return Reject(UNKNOWN_ASSET);
  }
  const int base_scale = assets_.at(codec.baseAsset()).scale;
  const int quote_scale = assets_.at(codec.quoteAsset()).scale;
  const Filters filters = ReadFilters(codec.filters(), command, rules_);
  const int max_price_scale = rules_ >= 9 ? 10 : 8;
  if (codec.baseAsset() == codec.quoteAsset() || codec.quantityScale() > base_scale ||
      codec.priceScale() > max_price_scale ||
      codec.priceScale() + codec.quantityScale() > quote_scale + max_price_scale ||
      !AreValidRules(filters, codec.makerFeePpm(), codec.takerFeePpm()) ||
      !IsTradingStatus(codec.statusRaw(), rules_)) {
    return Reject(INVALID_DEFINITION);
  }
  if (symbols_.size() >= limits_.max_symbols) {
    return Reject(EXCHANGE_FULL);
  }
  Symbol& symbol = symbols_[codec.symbol()];
  symbol.id = codec.symbol();
  symbol.number = symbols_.size();
  symbol.name = name;
  symbol.base_asset = codec.baseAsset();
  symbol.quote_asset = codec.quoteAsset();
  symbol.price_scale = codec.priceScale();
  symbol.quantity_scale = codec.quantityScale();
  symbol.maker_fee_ppm = codec.makerFeePpm();
  symbol.taker_fee_ppm = codec.takerFeePpm();
  symbol.status = static_cast<TradingStatus>(codec.statusRaw());
  symbol.filters = filters;
  symbol.notional = Notional(quote_scale, symbol.price_scale, symbol.quantity_scale);
  symbol.base_units_per_lot = PowerOfTen(base_scale - symbol.quantity_scale);
  RespondWithSymbol(symbol);
  if (symbol.IsCollecting()) {
    BeginAuction(symbol);
  }
}

void ModelEngine::RespondWithSymbol(Symbol& symbol) {
  ++symbol.sequence;
  events_.SymbolDefinition(ResponseAddress(), symbol, false);
}

void ModelEngine::SetSymbolStatus(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetSymbolStatus>(command);
  Symbol* symbol = FindSymbol(codec.symbol());
  if (symbol == nullptr) {
    return Reject(UNKNOWN_SYMBOL);
  }
  if (!IsTradingStatus(codec.statusRaw(), rules_) ||
      (symbol->is_contract && (codec.statusRaw() >= sbe::TradingStatus::CLOSED ||
                               symbol->status == sbe::TradingStatus::CLOSED))) {
    return Reject(INVALID_DEFINITION);
  }
  if (IsDelisted(*symbol) && codec.statusRaw() != sbe::TradingStatus::CLOSED) {
    return Reject(MARKET_CLOSED);
  }
  if (rules_ >= 9 && symbol->status == sbe::TradingStatus::CLOSED &&
      codec.statusRaw() != sbe::TradingStatus::CLOSED) {
    const bool was_unsolicited = events_.SetUnsolicited(true);
    for (const auto& [id, account] : accounts_) {
      if (account.status == sbe::AccountStatus::DISABLED) {
        CancelForbiddenOrders(id, *symbol);
      }
    }
    events_.SetUnsolicited(was_unsolicited);
  }
  uncrossing_.erase(symbol->id);
  const bool was_collecting = symbol->IsCollecting();
  symbol->status = static_cast<TradingStatus>(codec.statusRaw());
  if (symbol->is_contract) {
    Contracts(*this).AfterStatus(*symbol);
  }
  if (symbol->IsCollecting() && !was_collecting) {
    BeginAuction(*symbol);
    RunTriggered(*symbol);
  } else if (symbol->ends_ns != 0 && (symbol->status == sbe::TradingStatus::TRADING ||
                                      symbol->status == sbe::TradingStatus::POST_ONLY)) {
    if (const Clearing found = FindClearing(*symbol); !PostponeAuction(*symbol, found)) {
      EndAuction(*symbol, found);
    }
  }
  RespondWithSymbol(*symbol);
}

void ModelEngine::SetSymbolRules(std::span<const std::byte> command) {
  auto codec = Decode<sbe::SetSymbolRules>(command);
  Symbol* symbol = FindSymbol(codec.symbol());
  if (symbol == nullptr) {
    return Reject(UNKNOWN_SYMBOL);
  }
  const Filters filters = ReadFilters(codec.filters(), command, rules_);
  if (!AreValidRules(filters, codec.makerFeePpm(), codec.takerFeePpm()) ||
      (symbol->is_contract && (filters.price_range_ppm != 0 || filters.limits != SymbolLimits{}))) {
    return Reject(INVALID_DEFINITION);
  }
  if (symbol->is_contract) {
    Contracts(*this).BeginReview(symbol->id);
  }
  symbol->filters = filters;
  symbol->maker_fee_ppm = codec.makerFeePpm();
  symbol->taker_fee_ppm = codec.takerFeePpm();
  if (filters.price_range_ppm == 0) {
    symbol->reference = 0;
  } else if (symbol->reference == 0) {
    symbol->reference = symbol->last_trade_price;
  }
  RespondWithSymbol(*symbol);
}

Account& ModelEngine::AddAccount(std::uint64_t id) {
  Account& account = accounts_[id];
  account.number = accounts_.size();
  return account;
}

void ModelEngine::CreateAccount(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::CreateAccount>(command);
  if (codec.newAccount() == 0) {
    return Reject(INVALID_DEFINITION);
  }
  if (accounts_.contains(codec.newAccount())) {
    return Reject(ALREADY_EXISTS);
  }
  if (accounts_.size() >= limits_.max_accounts) {
    return Reject(EXCHANGE_FULL);
  }
  AddAccount(codec.newAccount());
  events_.AccountDefinition(ResponseAddress(), codec.newAccount(), sbe::AccountStatus::ACTIVE);
}

void ModelEngine::CancelForbiddenOrders(std::uint64_t account, Symbol& symbol) {
  CancelOrdersOf(
      account, {&symbol}, sbe::Side::NONE, sbe::EndReason::CANCEL_ALL,
      IsRestricted(account) && symbol.is_contract ? OrderGroup::kInBook : OrderGroup::kAll);
}

void ModelEngine::Restrict(std::uint64_t account) {
  accounts_.at(account).status = sbe::AccountStatus::DISABLED;
  accounts_.at(account).is_restricted = true;
  const Outcome outcome = outcome_;
  const bool was_unsolicited = events_.SetUnsolicited(true);
  for (auto& [id, symbol] : symbols_) {
    if (AcceptsCancels(symbol)) {
      CancelForbiddenOrders(account, symbol);
    }
  }
  events_.SetUnsolicited(was_unsolicited);
  outcome_ = outcome;
}

void ModelEngine::SetRestriction(std::uint64_t account, bool restricts) {
  if (!accounts_.contains(account)) {
    if (!restricts || account == 0) {
      return Reject(UNKNOWN_ACCOUNT);
    }
    if (accounts_.size() >= limits_.max_accounts) {
      return Reject(EXCHANGE_FULL);
    }
    AddAccount(account);
  }
  Account& row = accounts_.at(account);
  if (restricts && row.status == sbe::AccountStatus::ACTIVE) {
    Restrict(account);
  } else if (!restricts && row.is_restricted) {
    if (Custody(*this).Owes(account)) {
      return Reject(HAS_SHORTFALL);
    }
    row.status = sbe::AccountStatus::ACTIVE;
    row.is_restricted = false;
  }
  events_.AccountDefinition(ResponseAddress(), account, row.status);
}

void ModelEngine::SetAccountStatus(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetAccountStatus>(command);
  if (rules_ >= 10 && (codec.statusRaw() == 3 || codec.statusRaw() == 4)) {
    return SetRestriction(codec.targetAccount(), codec.statusRaw() == 3);
  }
  const auto account = accounts_.find(codec.targetAccount());
  if (account == accounts_.end() && rules_ >= 2 && codec.targetAccount() != 0 &&
      codec.statusRaw() == sbe::AccountStatus::DISABLED) {
    if (accounts_.size() >= limits_.max_accounts) {
      return Reject(EXCHANGE_FULL);
    }
    Account& added = AddAccount(codec.targetAccount());
    added.status = sbe::AccountStatus::DISABLED;
    added.has_dated_terms = rules_ >= 9;
    return events_.AccountDefinition(ResponseAddress(), codec.targetAccount(),
                                     sbe::AccountStatus::DISABLED);
  }
  if (account == accounts_.end()) {
    return Reject(UNKNOWN_ACCOUNT);
  }
  const auto status = static_cast<AccountStatus>(codec.statusRaw());
  if (status != sbe::AccountStatus::ACTIVE && status != sbe::AccountStatus::DISABLED) {
    return Reject(INVALID_DEFINITION);
  }
  const auto is_its_fund = [&](const auto& contract) {
    return contract.second.fund_account == codec.targetAccount();
  };
  if (rules_ >= 7 && status == sbe::AccountStatus::ACTIVE &&
      std::ranges::any_of(futures_.contracts, is_its_fund)) {
    return Reject(INVALID_DEFINITION);
  }
  account->second.status = status;
  account->second.is_restricted = false;
  account->second.has_dated_terms = rules_ >= 9;
  events_.AccountDefinition(ResponseAddress(), codec.targetAccount(), status);
}

void ModelEngine::Deposit(std::span<const std::byte> command) {
  AdjustBalance<sbe::Deposit>(command, true);
}

void ModelEngine::Withdraw(std::span<const std::byte> command) {
  AdjustBalance<sbe::Withdraw>(command, false);
}

template <class Codec>
void ModelEngine::AdjustBalance(std::span<const std::byte> command, bool deposit) {
  const auto codec = Decode<Codec>(command);
  const auto account = accounts_.find(codec.targetAccount());
  if (account == accounts_.end()) {
    return Reject(UNKNOWN_ACCOUNT);
  }
  const auto asset = assets_.find(codec.asset());
  if (asset == assets_.end()) {
    return Reject(UNKNOWN_ASSET);
  }
  if (codec.amount() <= 0 || codec.source() == 0 || codec.number() == 0) {
    return Reject(INVALID_AMOUNT);
  }
  Balance& balance = BalanceOf(codec.targetAccount(), codec.asset());
  EventAddress address = AddressOf(codec.targetAccount(), 0);
  BalanceChange change{codec.asset(), codec.source(), codec.number(), 0, false, {}};
  const auto source = sources_.find(codec.source());
  const std::array<Wide, 4> requested = {codec.number(), codec.targetAccount(), codec.asset(),
                                         deposit ? codec.amount() : -codec.amount()};
  std::vector<std::array<Wide, 4>>& applied = applied_[codec.source()];
  if (rules_ >= 8 && applied.empty()) {
    applied.push_back({source == sources_.end() ? 0 : source->second});
  }
  if (source != sources_.end() && codec.number() <= source->second) {
    if (rules_ >= 8) {
      const auto remembered = applied.end() - std::min<std::ptrdiff_t>(64, std::ssize(applied) - 1);
      if (std::find(remembered, applied.end(), requested) == applied.end()) {
        return Reject(codec.number() <= remembered[-1][0] ? NUMBER_FORGOTTEN : NUMBER_PASSED);
      }
    }
    change.already_applied = true;
    change.after = balance;
    return events_.BalanceUpdate(address, change);
  }
  if (deposit && asset->second.deposits_less_withdrawals + codec.amount() > limits::kMaxAmount) {
    return Reject(INVALID_AMOUNT);
  }
  if (!deposit && balance.free < codec.amount()) {
    return Reject(INSUFFICIENT_BALANCE);
  }
  if (source == sources_.end() && sources_.size() >= limits_.max_sources) {
    return Reject(TOO_MANY_SOURCES);
  }
  if (const Reason reason = Custody(*this).AdmitOperator(command, 0, codec.asset(), codec.amount());
      reason != NONE) {
    return Reject(reason);
  }
  sources_[codec.source()] = codec.number();
  if (rules_ >= 8) {
    applied.push_back(requested);
  }
  change.change = deposit ? codec.amount() : -codec.amount();
  balance.free += change.change;
  asset->second.deposits_less_withdrawals += change.change;
  change.after = balance;
  address.private_sequence = ++account->second.private_sequence;
  events_.BalanceUpdate(address, change);
}

void ModelEngine::SetPoolSizes(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetPoolSizes>(command);
  EngineLimits limits = next_limits_.value_or(limits_);
  const auto set = [](std::uint32_t& limit, std::uint32_t named, std::size_t held,
                      std::uint32_t largest) {
    limit = named == 0 ? limit : named;
    return limit >= held && limit <= largest;
  };
  const std::size_t accounts =
      std::max({accounts_.size(), Custody(*this).NeededAccounts(), sessions_.sessions.size()});
  const bool valid = set(limits.max_accounts, codec.accounts(), accounts, 16'777'216) &&
                     set(limits.max_assets, codec.assets(), assets_.size(), 4'096) &&
                     set(limits.max_symbols, codec.symbols(), symbols_.size(), 4'096) &&
                     set(limits.max_orders, codec.orders(), AllOpenOrders(), 67'108'864) &&
                     set(limits.max_account_symbols, codec.accountSymbols(),
                         account_symbols_.size(), 67'108'864) &&
                     set(limits.max_requests, codec.requests(), 0, 268'435'456) &&
                     set(limits.max_sources, codec.sources(), sources_.size(), 1'048'576);
  if (!valid) {
    return Reject(INVALID_DEFINITION);
  }
  next_limits_ = limits;
}

void ModelEngine::ActivateRules(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::ActivateRules>(command);
  if (codec.rules() > codec.knownByAll()) {
    return Reject(UNKNOWN_RULES);
  }
  if (codec.rules() < next_rules_) {
    return Reject(OLDER_RULES);
  }
  next_rules_ = codec.rules();
  events_.RulesActivated(ResponseAddress(), codec.rules());
}

}  // namespace lockstep::model
