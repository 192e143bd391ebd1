// docs/reference/futures-rules.md §2.
#include <algorithm>
#include <set>

#include "base/limits.h"
#include "base/time_units.h"
#include "protocol/commands.h"
#include "testing/model/contracts.h"
#include "testing/model/futures_prices.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

bool AreValidTiers(const std::vector<TierRow>& tiers) {
  TierRow before{.floor = -1, .max_leverage = 1'001, .maintenance_ppm = 0};
  for (const TierRow& tier : tiers) {
    if (tier.floor <= before.floor || tier.floor > limits::kMaxAmount ||
        tier.max_leverage >= before.max_leverage || tier.max_leverage < 1 ||
        tier.maintenance_ppm <= before.maintenance_ppm || tier.maintenance_ppm > limits::kPpm) {
      return false;
    }
    before = tier;
  }
  return !tiers.empty() && tiers.front().floor == 0;
}

bool AreValidFeeds(const std::vector<FeedRow>& feeds) {
  std::set<std::uint32_t> accounts;
  int all = 0;
  int own = 0;
  for (const FeedRow& feed : feeds) {
    if (!accounts.insert(feed.account).second || feed.weight == 0 ||
        (feed.is_own_market != 0 && own != 0)) {
      return false;
    }
    all += feed.weight;
    own += feed.is_own_market != 0 ? feed.weight : 0;
  }
  return feeds.size() >= 3 && 3 * own <= all;
}

void ReadSpec(sbe::SetContract& codec, Contract& contract) {
  contract.tier_rows = RowsFrom<TierRows>(codec.tiers());
  contract.feed_rows = RowsFrom<FeedRows>(codec.feeds());
  contract.tiers.assign(contract.tier_rows.begin(),
                        std::ranges::find(contract.tier_rows, 0, &TierRow::max_leverage));
  contract.feeds.assign(contract.feed_rows.begin(),
                        std::ranges::find(contract.feed_rows, 0U, &FeedRow::account));
  contract.funding = {codec.fundingHours(), codec.fundingInterest(), codec.fundingCap(),
                      contract.tier_rows.front().max_leverage};
  contract.liquidation_ppm = codec.liquidationFeePpm();
  std::erase_if(contract.prices.posted, [&](const auto& posted) {
    return std::ranges::count(contract.feeds, posted.first, &FeedRow::account) == 0;
  });
}

}  // namespace

void Contracts::Dispatch(std::span<const std::byte> command) {
  const std::uint16_t kind = engine_.context_.template_id;
  const Reason reason = kind == sbe::SetContract::SBE_TEMPLATE_ID     ? SetContract(command)
                        : futures_.contracts.empty()                  ? UNKNOWN_SYMBOL
                        : kind == sbe::PostPrice::SBE_TEMPLATE_ID     ? PostPrice(command)
                        : kind == sbe::ChangeHolding::SBE_TEMPLATE_ID ? ChangePosition(command)
                                                                      : Delist();
  if (reason != NONE) {
    engine_.Reject(reason);
  }
}

bool Contracts::IsValidDefinition(const Symbol& symbol, const Contract& contract) const {
  const FundingSpec& funding = contract.funding;
  return engine_.assets_.at(symbol.quote_asset).scale == 8 &&
         (futures_.contracts.empty() || futures_.asset == symbol.quote_asset) &&
         symbol.price_scale + symbol.quantity_scale <= 8 && symbol.filters.price_range_ppm == 0 &&
         symbol.filters.limits == SymbolLimits{} && !symbol.IsCollecting() &&
         AreValidTiers(contract.tiers) && AreValidFeeds(contract.feeds) && funding.hours != 0 &&
         24 % funding.hours == 0 && Absolute(funding.interest) <= funding.cap &&
         funding.cap <= 10'000'000 && contract.liquidation_ppm >= 0 &&
         contract.liquidation_ppm < limits::kPpm;
}

Reason Contracts::SetContract(std::span<const std::byte> command) {
  auto codec = Decode<sbe::SetContract>(command);
  Symbol* symbol = engine_.FindSymbol(codec.symbol());
  if (symbol == nullptr) {
    return UNKNOWN_SYMBOL;
  }
  Contract contract = symbol->is_contract ? futures_.contracts.at(symbol->id) : Contract();
  if (contract.closes_ns != 0) {
    return MARKET_CLOSED;
  }
  ReadSpec(codec, contract);
  if (!IsValidDefinition(*symbol, contract)) {
    return INVALID_DEFINITION;
  }
  if (symbol->is_contract) {
    futures_.contracts[symbol->id] = contract;
    BeginReview(symbol->id);
  } else {
    contract.mark = contract.settled_mark = codec.firstMark();
    contract.fund_account = codec.fundAccount();
    if (symbol->last_order_id != 0 || symbol->id > 9'000 || contract.mark <= 0 ||
        contract.mark > limits::kMaxAmount || contract.fund_account == 0) {
      return INVALID_DEFINITION;
    }
    if (engine_.accounts_.contains(contract.fund_account)) {
      return ALREADY_EXISTS;
    }
    if (engine_.accounts_.size() >= engine_.limits_.max_accounts ||
        engine_.account_symbols_.size() >= engine_.limits_.max_account_symbols) {
      return EXCHANGE_FULL;
    }
    engine_.AddAccount(contract.fund_account).status = sbe::AccountStatus::DISABLED;
    engine_.account_symbols_.insert({contract.fund_account, symbol->id});
    engine_.events_.AccountDefinition(engine_.AddressOf(engine_.context_.account, 0),
                                      contract.fund_account, sbe::AccountStatus::DISABLED);
    BeginPeriod(contract, engine_.now_ns_);
    symbol->is_contract = true;
    futures_.asset = symbol->quote_asset;
    futures_.contracts[symbol->id] = contract;
    ledger_.OpenContractAccount(FundOf(symbol->id), symbol->id);
  }
  engine_.events_.ContractDefinition(engine_.ResponseAddress(), contract, false);
  return NONE;
}

void Contracts::ReplaceLegacyFees() {
  for (auto& [id, contract] : futures_.contracts) {
    const std::int32_t maintenance_ppm = contract.tiers.front().maintenance_ppm;
    if (contract.liquidation_ppm == 5'000 && maintenance_ppm <= 5'000) {
      contract.liquidation_ppm = maintenance_ppm / 4;
      engine_.events_.ContractDefinition(engine_.AddressOf(0, id), contract, false);
    }
  }
}

void Contracts::BeginReview(std::uint32_t id) {
  Contract& contract = futures_.contracts.at(id);
  contract.is_reviewed = true;
  contract.next_visit = ledger_.OpenedAfter(id, 0);
  futures_.has_work = true;
}

void Contracts::BeginSafeguards() {
  futures_.has_safeguards = true;
  for (auto& [id, contract] : futures_.contracts) {
    contract.settled_mark = contract.mark;
    contract.old_debt = DebtOf(id);
    contract.prices.is_stale = contract.prices.is_stale && !contract.is_closing;
    BeginReview(id);
    AfterStatus(engine_.symbols_.at(id));
  }
}

void Contracts::AfterStatus(const Symbol& symbol) {
  if (IsHalted(symbol)) {
    Prices& prices = futures_.contracts.at(symbol.id).prices;
    prices.live_since_ns = 0;
    prices.is_stale = true;
  }
}

Reason Contracts::PostPrice(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::PostPrice>(command);
  if (!futures_.contracts.contains(codec.symbol())) {
    return UNKNOWN_SYMBOL;
  }
  Contract& contract = futures_.contracts.at(codec.symbol());
  const auto feed = std::ranges::find(contract.feeds, engine_.context_.account, &FeedRow::account);
  if (feed == contract.feeds.end()) {
    return UNKNOWN_FEED;
  }
  const auto before = contract.prices.posted.find(feed->account);
  if (codec.number() <= (before == contract.prices.posted.end() ? 0 : before->second.number)) {
    return OLD_PRICE;
  }
  if (codec.feedTimeNs() < 0 || codec.price() < 1 || codec.price() > limits::kMaxAmount) {
    return INVALID_PRICE;
  }
  contract.prices.posted[feed->account] = {codec.number(), codec.price(),
                                           std::min(codec.feedTimeNs(), engine_.now_ns_)};
  engine_.events_.PricePosted(engine_.ResponseAddress(), codec.number());
  return NONE;
}

Reason Contracts::Delist() {
  if (!futures_.contracts.contains(engine_.context_.symbol)) {
    return UNKNOWN_SYMBOL;
  }
  Contract& contract = futures_.contracts.at(engine_.context_.symbol);
  if (contract.closes_ns == 0) {
    contract.closes_ns = engine_.now_ns_ + 1'800 * kNsPerSecond;
  }
  engine_.events_.ContractDefinition(engine_.ResponseAddress(), contract, false);
  return NONE;
}

Reason Contracts::ChangePosition(std::span<const std::byte> command) {
  using What = sbe::HoldingChange;
  const auto codec = Decode<sbe::ChangeHolding>(command);
  const auto account = engine_.accounts_.find(engine_.context_.account);
  if (account == engine_.accounts_.end()) {
    return UNKNOWN_ACCOUNT;
  }
  if (account->second.status != sbe::AccountStatus::ACTIVE) {
    return ACCOUNT_DISABLED;
  }
  const std::uint8_t what = codec.changeRaw();
  const std::int64_t value = codec.value();
  if (what < What::LEVERAGE || what > What::FUND || codec.sideRaw() > sbe::HoldingSide::SHORT) {
    return INVALID_DEFINITION;
  }
  const bool is_for_all = what == What::POSITION_MODE || what == What::WALLET;
  const PositionKey key{account->first, is_for_all ? 0 : codec.symbol(),
                        codec.side() == sbe::HoldingSide::SHORT};
  if (!is_for_all && !futures_.contracts.contains(key.contract)) {
    return UNKNOWN_SYMBOL;
  }
  const bool is_amount = what >= What::MARGIN;
  if (is_amount && (value == 0 || Absolute(value) > limits::kMaxAmount)) {
    return INVALID_AMOUNT;
  }
  if (!is_amount && what != What::LEVERAGE && value != 0 && value != 1) {
    return INVALID_DEFINITION;
  }
  const Reason reason = what == What::LEVERAGE        ? SetLeverage(key, value)
                        : what == What::MARGIN_TYPE   ? SetMarginType(key, value == 1)
                        : what == What::POSITION_MODE ? SetPositionMode(key.holder, value == 1)
                        : what == What::MARGIN        ? AdjustMargin(key, value)
                        : what == What::WALLET        ? TransferWallet(key.holder, value)
                                                      : PayFund(key, value);
  if (reason == NONE) {
    Report(key,
           {.what = codec.change(), .amount = is_amount ? value : 0, .named_side = codec.side()});
  }
  return reason;
}

bool Contracts::HasCapacity(const PositionKey& key) const {
  if (ledger_.FindContractAccount(key.holder, key.contract) != nullptr) {
    return true;
  }
  const Wallet& own = futures_.wallets[key.holder];
  if (own.contract_accounts.size() >= (own.is_hedged ? 64U : 128U)) {
    return false;
  }
  const std::size_t pool = engine_.limits_.max_account_symbols;
  if (futures_.wallets.size() * futures_.contracts.size() < pool) {
    return true;  // the pool cannot be full, so skip the count
  }
  std::size_t all = 0;
  for (const auto& [holder, wallet] : futures_.wallets) {
    all += holder < kFirstFund ? wallet.contract_accounts.size() : 0;
  }
  return all < pool;
}

// `contract` 0 means all contracts.
void Contracts::ForgetEmpty(Holder holder, std::uint32_t contract) {
  futures_.wallets[holder].contract_accounts.remove_if(
      [&](const ContractAccount& contract_account) {
        return (contract == 0 || contract_account.contract == contract) &&
               ledger_.IsEmpty(holder, contract_account);
      });
}

Reason Contracts::SetLeverage(const PositionKey& key, std::int64_t value) {
  if (value < 1 || value > ledger_.TierOf(key.contract, 0).max_leverage) {
    return INVALID_LEVERAGE;
  }
  if (!HasCapacity(key)) {
    return TOO_MANY_HOLDINGS;
  }
  const auto leverage = static_cast<std::int32_t>(value);
  const std::int32_t before = ledger_.LeverageOf(key.holder, key.contract);
  Wide rise = 0;
  for (const bool is_short : {false, true}) {
    const PositionKey one{key.holder, key.contract, is_short};
    const OpenNotional open = ledger_.OpenOf(one);
    if (ledger_.TierOf(key.contract, ledger_.InitialMargin(one, open, 1)).max_leverage < leverage) {
      return HOLDING_TOO_LARGE;
    }
    if (ledger_.IsIsolated(one) && ledger_.PositionOf(one).lots != 0 && leverage < before) {
      return LOWER_ISOLATED_LEVERAGE;
    }
    rise += ledger_.InitialMargin(one, open, leverage) - ledger_.InitialMargin(one, open, before);
  }
  if (rise > 0 && rise > ledger_.Available(key.holder)) {
    return MARGIN_FOR_LEVERAGE;
  }
  ledger_.OpenContractAccount(key.holder, key.contract).leverage = leverage;
  ForgetEmpty(key.holder, key.contract);
  return NONE;
}

Reason Contracts::CheckNothingOpen(Holder holder, std::uint32_t contract) const {
  Reason reason = NONE;
  for (const auto& [id, spec] : futures_.contracts) {
    if (contract != 0 && id != contract) {
      continue;
    }
    if (engine_.OpenOrders(engine_.symbols_.at(id), holder) != 0) {
      return HAS_OPEN_ORDERS;
    }
    if (ledger_.PositionOf({holder, id, false}).lots != 0 ||
        ledger_.PositionOf({holder, id, true}).lots != 0) {
      reason = HAS_HOLDING;
    }
  }
  return reason;
}

Reason Contracts::SetMarginType(const PositionKey& key, bool is_isolated) {
  if (ledger_.IsIsolated(key) == is_isolated) {
    return NOTHING_TO_CHANGE;
  }
  if (const Reason reason = CheckNothingOpen(key.holder, key.contract); reason != NONE) {
    return reason;
  }
  if (!HasCapacity(key)) {
    return TOO_MANY_HOLDINGS;
  }
  ContractAccount& contract_account = ledger_.OpenContractAccount(key.holder, key.contract);
  contract_account.is_isolated = is_isolated;
  contract_account.positions = {};
  ledger_.UnscheduleCheck({key.holder, key.contract, false});
  ledger_.UnscheduleCheck({key.holder, key.contract, true});
  ForgetEmpty(key.holder, key.contract);
  return NONE;
}

Reason Contracts::SetPositionMode(Holder holder, bool is_hedged) {
  Wallet& wallet = futures_.wallets[holder];
  if (wallet.is_hedged == is_hedged) {
    return NOTHING_TO_CHANGE;
  }
  const Reason reason = CheckNothingOpen(holder, 0);
  if (reason != HAS_OPEN_ORDERS && is_hedged && wallet.contract_accounts.size() > 64) {
    return TOO_MANY_HOLDINGS;
  }
  if (reason != NONE) {
    return reason;
  }
  wallet.is_hedged = is_hedged;
  return NONE;
}

Reason Contracts::AdjustMargin(const PositionKey& key, Wide amount) {
  if (!ledger_.IsIsolated(key) || ledger_.PositionOf(key).lots == 0) {
    return NO_HOLDING;
  }
  const Wide max_amount =
      amount > 0 ? std::min(ledger_.Available(key.holder), futures_.wallets[key.holder].balance)
                 : ledger_.PositionOf(key).isolated - ledger_.Owed(key) +
                       std::min<Wide>(0, ledger_.Profit(key)) -
                       ledger_.InitialMargin(key, {}, ledger_.LeverageOf(key.holder, key.contract));
  if (Absolute(amount) >
      std::min(max_amount, ledger_.Spare(amount > 0 ? MarginGroup{key.holder} : key))) {
    return MARGIN_INSUFFICIENT;
  }
  ledger_.AddBalance(key.holder, -amount);
  ledger_.AddIsolated(key, amount);
  return NONE;
}

Reason Contracts::TransferWallet(Holder holder, std::int64_t amount) {
  const Wide missing = amount - engine_.BalanceOf(holder, futures_.asset).free;
  if (missing > 0 && engine_.context_.may_transfer) {
    engine_.events_.FundsMissing(engine_.AddressOf(holder, 0), futures_.asset, Narrow(missing));
    return FUNDS_MISSING;
  }
  if (missing > 0 || -amount > ledger_.Withdrawable(holder)) {
    return INSUFFICIENT_BALANCE;
  }
  ledger_.AddBalance(holder, amount);
  futures_.paid_in += amount;
  engine_.ApplyTransfer(holder, futures_.asset, -amount, 0);
  return NONE;
}

void Contracts::TakeFromWallet(Holder holder, std::int64_t amount) {
  if (TransferWallet(holder, -amount) == NONE) {
    Report({holder, 0, false}, {.what = sbe::HoldingChange::WALLET, .amount = -amount});
  }
}

Reason Contracts::PayFund(const PositionKey& key, Wide amount) {
  if (amount < 0) {
    return INVALID_AMOUNT;
  }
  if (amount > ledger_.Withdrawable(key.holder)) {
    return INSUFFICIENT_BALANCE;
  }
  ledger_.AddBalance(key.holder, -amount);
  ledger_.AddBalance(FundOf(key.contract), amount);
  return NONE;
}

}  // namespace lockstep::model
