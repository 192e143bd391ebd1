// The commands of perpetual contracts that are no orders: docs/futures-rules.md.
#include <algorithm>
#include <array>
#include <cstdint>
#include <span>

#include "engine/engine_core.h"
#include "engine/perpetual/pricing/feed_index.h"
#include "engine/perpetual/risk/accounts.h"
#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/risk/contract_spec.h"
#include "engine/perpetual/liquidation/deleveraging.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/liquidation/margin_checks.h"
#include "engine/perpetual/perpetual_markets.h"
#include "lockstep_sbe/HoldingChange.h"
#include "protocol/position_totals.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kActive = 1;  // AccountStatus
constexpr std::uint8_t kDisabled = 2;
constexpr std::uint8_t kClosed = 5;  // TradingStatus
constexpr std::int64_t kDelistingNs = kNsPerSecond * 30 * 60;

RejectReason WhyRefused(PostError error) {
  switch (error) {
    case PostError::kNone:
      return RejectReason::NONE;
    case PostError::kUnknownFeed:
      return RejectReason::UNKNOWN_FEED;
    case PostError::kOldNumber:
      return RejectReason::OLD_PRICE;
    case PostError::kBadTime:
    case PostError::kBadPrice:
      return RejectReason::INVALID_PRICE;
  }
  return RejectReason::INVALID_PRICE;
}

// The rows of a table up to the first empty one. `is_used(row)` tells which are not.
template <class Rows, class IsUsed>
std::size_t CountRows(const Rows& rows, IsUsed&& is_used) {
  return static_cast<std::size_t>(std::ranges::find_if_not(rows, is_used) - rows.begin());
}

bool SetTiers(ContractSpec& terms, const TierRows& rows) {
  std::array<MarginTier, std::tuple_size_v<TierRows>> tiers{};
  const std::size_t count =
      CountRows(rows, [](const TierRow& row) { return row.max_leverage != 0; });
  std::ranges::transform(std::span(rows).first(count), tiers.begin(), [](const TierRow& row) {
    return MarginTier{.floor = row.floor,
                      .deduction = 0,
                      .max_leverage = row.max_leverage,
                      .rate_ppm = row.maintenance_ppm};
  });
  return terms.SetTiers(std::span(tiers).first(count));
}

struct Feeds {
  std::array<FeedTerms, std::tuple_size_v<FeedRows>> rows;
  std::size_t count;

  [[nodiscard]] std::span<const FeedTerms> Used() const { return std::span(rows).first(count); }
};

Feeds FeedsOf(const FeedRows& rows) {
  Feeds feeds{.rows = {},
              .count = CountRows(rows, [](const FeedRow& row) { return row.account != 0; })};
  std::ranges::transform(
      std::span(rows).first(feeds.count), feeds.rows.begin(), [](const FeedRow& row) {
        return FeedTerms{
            .feed = row.account, .weight = row.weight, .is_own_market = row.is_own_market != 0};
      });
  return feeds;
}

FuturesSizes SizesFor(const EngineLimits& limits) {
  return {.accounts = limits.max_accounts,
          .contracts = limits.max_symbols,
          .contract_accounts = limits.max_account_symbols};
}

}  // namespace

std::size_t MatchingEngine::Impl::Contracts::ArenaBytes(const EngineLimits& limits) {
  return FuturesState::ArenaBytes(SizesFor(limits)) +
         Arena::BytesFor<Contract>(limits.max_symbols + 1) +
         Arena::BytesFor<ContractOrder>(OrderSlots(limits) + 1) +
         Arena::BytesFor<std::uint32_t>(limits.max_account_symbols + 1) +
         Arena::BytesFor<Trial>(limits.max_account_symbols + 1) +
         Arena::BytesFor<std::uint32_t>(limits.max_accounts + 1) +
         Arena::BytesFor<std::uint32_t>(limits.max_orders);
}

// The pages are only used as accounts come, even if the engine reserves its own memory at construction:
// the market is already running.
MatchingEngine::Impl::Contracts::Contracts(Impl& engine)
    : engine_(engine),
      arena_(ArenaBytes(engine.limits_), false),
      state_(arena_, SizesFor(engine.limits_)),
      contracts_(arena_.Array<Contract>(engine.limits_.max_symbols + 1)),
      orders_(arena_.Array<ContractOrder>(OrderSlots(engine.limits_) + 1)),
      reducing_(arena_.Array<std::uint32_t>(engine.limits_.max_account_symbols + 1)),
      trials_(arena_.Array<Trial>(engine.limits_.max_account_symbols + 1)),
      open_orders_(arena_.Array<std::uint32_t>(engine.limits_.max_accounts + 1)),
      met_(arena_.Array<std::uint32_t>(engine.limits_.max_orders)) {
  engine_.events_.SetContractOrders(orders_);
  TakeSizes();
  TakeRulesNumber();
}

void MatchingEngine::Impl::Contracts::TakeRulesNumber() {
  if (engine_.rules() >= kRulesOfOpenNotional) {
    engine_.events_.ReportOpenNotional(state_);
  }
  if (engine_.rules() >= kRulesOfPositionTotals) {
    state_.CountRealised();
  }
  state_.set_safeguards(engine_.safeguards());
}

void MatchingEngine::Impl::Contracts::BeginSafeguards() {
  lockstep::BeginSafeguards(state_);
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    if (IsContract(slot)) {
      TakeStatus(slot);
    }
  }
  has_work_ = true;
}

// The looks of this second may not be finished, so the contract freezes at once.
void MatchingEngine::Impl::Contracts::TakeStatus(std::uint32_t slot) {
  if (IsHalted(slot)) {
    contracts_[slot].prices.Freeze();
    SetStale(state_, slot, true);
  }
}

void MatchingEngine::Impl::Contracts::TakeSizes() {
  state_.LimitContractAccounts(engine_.SizeOf(Pool::kAccountSymbols));
}

MatchingEngine::Impl::~Impl() = default;

std::size_t MatchingEngine::Impl::ContractsBytes(const EngineLimits& engine_limits) {
  return Contracts::ArenaBytes(engine_limits);
}

bool MatchingEngine::Impl::HasContractWork() const { return contracts_->HasWork(); }

std::uint64_t MatchingEngine::Impl::ContractsDigest() const {
  return contracts_ == nullptr ? 0 : contracts_->Digest();
}

RejectReason MatchingEngine::Impl::DispatchContract(std::span<const std::byte> command) {
  if (contracts_ == nullptr && context_.template_id == sbe::SetContract::sbeTemplateId()) {
    contracts_ = std::make_unique<Contracts>(*this);
    const RejectReason reason = contracts_->SetContract(command);
    if (reason != RejectReason::NONE) {
      contracts_.reset();  // as on a replica that starts from a snapshot, which has no contracts
    }
    return reason;
  }
  if (contracts_ == nullptr) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  switch (context_.template_id) {
    case sbe::SetContract::sbeTemplateId():
      return contracts_->SetContract(command);
    case sbe::PostPrice::sbeTemplateId():
      return contracts_->PostPrice(command);
    case sbe::ChangeHolding::sbeTemplateId():
      return contracts_->ChangeHolding(command);
    default:
      return contracts_->Delist(command);
  }
}

// ---- terms ----

RejectReason MatchingEngine::Impl::Contracts::CheckContract(const Symbol& symbol,
                                                            const Contract& terms,
                                                            ContractSpec& futures) const {
  const SymbolRecord& record = symbol.record;
  futures = {.price_scale = record.price_scale,
             .quantity_scale = record.quantity_scale,
             .maker_ppm = record.maker_fee_ppm,
             .taker_ppm = record.taker_fee_ppm,
             .liquidation_ppm = futures.liquidation_ppm,
             .tier_count = 0,
             .smallest_notional = record.filters.min_notional,
             .tiers = {}};
  const bool is_possible = record.price_scale + record.quantity_scale <= kContractScale &&
                           engine_.assets_[record.quote_asset].scale == kContractScale &&
                           (asset_ == 0 || asset_ == record.quote_asset) &&
                           record.filters.price_range_ppm == 0 && !symbol.IsCollecting() &&
                           !symbol.has_limits;
  return is_possible && futures.liquidation_ppm >= 0 && futures.liquidation_ppm < limits::kPpm &&
                 SetTiers(futures, terms.tiers) && futures.IsValid() && terms.funding.IsValid() &&
                 FeedIndex::AreValid(FeedsOf(terms.feeds).Used())
             ? RejectReason::NONE
             : RejectReason::INVALID_DEFINITION;
}

RejectReason MatchingEngine::Impl::Contracts::SetContract(std::span<const std::byte> command) {
  auto codec = Decode<sbe::SetContract>(command);
  const std::uint32_t slot = engine_.symbol_;
  if (slot == 0) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  Symbol& symbol = engine_.symbols_[slot];
  if (engine_.moves_.Find(symbol.record.id) != 0) {
    return RejectReason::SYMBOL_MOVES;
  }
  const bool is_new = !symbol.is_contract;
  Contract terms = contracts_[slot];
  if (terms.closes_ns != 0) {
    return RejectReason::MARKET_CLOSED;
  }
  terms.tiers = RowsFrom<TierRows>(codec.tiers());
  terms.feeds = RowsFrom<FeedRows>(codec.feeds());
  terms.funding = {.hours = codec.fundingHours(),
                   .interest = codec.fundingInterest(),
                   .cap = codec.fundingCap(),
                   .max_leverage = terms.tiers.front().max_leverage};
  ContractSpec futures{};
  futures.liquidation_ppm = codec.liquidationFeePpm();
  if (const RejectReason reason = CheckContract(symbol, terms, futures);
      reason != RejectReason::NONE) {
    return reason;
  }
  const Feeds feeds = FeedsOf(terms.feeds);
  if (is_new) {
    const std::uint64_t fund = codec.fundAccount();
    if (symbol.record.last_order_id != 0 || symbol.record.id > kMaxContractId ||
        codec.firstMark() <= 0 || codec.firstMark() > limits::kMaxAmount || fund == 0) {
      return RejectReason::INVALID_DEFINITION;
    }
    if (engine_.FindAccount(fund) != 0) {
      return RejectReason::ALREADY_EXISTS;
    }
    if (engine_.accounts_.in_use() >= engine_.SizeOf(Pool::kAccounts) ||
        engine_.account_symbols_.in_use() >= engine_.SizeOf(Pool::kAccountSymbols)) {
      return RejectReason::EXCHANGE_FULL;
    }
    terms.fund = engine_.AddAccount(fund, kDisabled);
    engine_.CreateAccountSymbol(terms.fund, slot);
    terms.prices.Open(feeds.Used(), terms.funding, engine_.now_ns_);
    asset_ = symbol.record.quote_asset;
    OpenContract(state_, slot, futures, codec.firstMark());
    MakeContract(slot);
  } else {
    terms.prices.SetFeeds(feeds.Used());
    terms.prices.SetFundingTerms(terms.funding);
    ChangeTerms(state_, slot, futures);
    has_work_ = true;
  }
  contracts_[slot] = terms;
  WriteDefinition(slot);
  return RejectReason::NONE;
}

void MatchingEngine::Impl::Contracts::MakeContract(std::uint32_t slot) {
  Symbol& symbol = engine_.symbols_[slot];
  symbol.is_contract = true;
  symbol.lock_base_units = 0;
  symbol.lock_quote_units = 0;
  symbol.bought_asset = symbol.record.quote_asset;
  symbol.SetBounds();
}

bool MatchingEngine::Impl::Contracts::IsAccountOfFund(std::uint32_t account) const {
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    if (IsContract(slot) && contracts_[slot].fund == account) {
      return true;
    }
  }
  return false;
}

// Fees and the smallest notional are those of the symbol.
void MatchingEngine::Impl::Contracts::TakeRules(std::uint32_t slot) {
  ContractSpec futures = state_.Contract(slot).terms;
  const SymbolRecord& record = engine_.symbols_[slot].record;
  futures.maker_ppm = record.maker_fee_ppm;
  futures.taker_ppm = record.taker_fee_ppm;
  futures.smallest_notional = std::min(record.filters.min_notional, limits::kMaxAmount);
  ChangeTerms(state_, slot, futures);
  has_work_ = true;
}

RejectReason MatchingEngine::Impl::Contracts::Delist(std::span<const std::byte> /*command*/) {
  const std::uint32_t slot = engine_.symbol_;
  if (!IsContract(slot)) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  Contract& contract = contracts_[slot];
  if (contract.closes_ns == 0) {
    contract.closes_ns = engine_.now_ns_ + kDelistingNs;
    contract.prices.BeginDelisting();
    BeginReducing(state_, slot);
  }
  WriteDefinition(slot);
  return RejectReason::NONE;
}

void MatchingEngine::Impl::Contracts::WriteDefinition(std::uint32_t slot) const {
  const Contract& contract = contracts_[slot];
  engine_.events_.WriteContractDefinition(
      engine_.symbols_[slot], {.fund = engine_.accounts_[contract.fund].id,
                               .funding = contract.funding,
                               .closes_ns = contract.closes_ns,
                               .liquidation_ppm = state_.Contract(slot).terms.liquidation_ppm,
                               .tiers = contract.tiers,
                               .feeds = contract.feeds});
}

// ---- prices ----

RejectReason MatchingEngine::Impl::Contracts::PostPrice(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::PostPrice>(command);
  const std::uint32_t slot = engine_.symbol_;
  if (!IsContract(slot)) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  const std::uint64_t account = engine_.context_.account;
  const std::uint32_t feed = account > UINT32_MAX ? 0 : static_cast<std::uint32_t>(account);
  ContractPrices& prices = contracts_[slot].prices;
  const RejectReason reason =
      feed == 0
          ? RejectReason::UNKNOWN_FEED
          : WhyRefused(prices.CheckPost(feed, codec.number(), codec.feedTimeNs(), codec.price()));
  if (reason == RejectReason::NONE) {
    prices.Post(feed, codec.number(), codec.feedTimeNs(), engine_.now_ns_, codec.price());
    engine_.events_.WritePricePosted(engine_.SymbolSequence(), codec.number());
  }
  return reason;
}

// ---- accounts ----

RejectReason MatchingEngine::Impl::Contracts::ChangeHolding(std::span<const std::byte> command) {
  using What = sbe::HoldingChange;
  auto codec = Decode<sbe::ChangeHolding>(command);
  const std::uint32_t account = engine_.FindAccount(engine_.context_.account);
  const std::uint32_t slot = engine_.symbol_;
  const std::uint8_t what = codec.changeRaw();
  const std::int64_t value = codec.value();
  const auto side = static_cast<HoldingSide>(codec.sideRaw());
  if (account == 0) {
    return RejectReason::UNKNOWN_ACCOUNT;
  }
  if (engine_.accounts_[account].status != kActive) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  if (what < What::LEVERAGE || what > What::FUND || side > HoldingSide::kShort) {
    return RejectReason::INVALID_DEFINITION;
  }
  const bool is_for_all = what == What::POSITION_MODE || what == What::WALLET;
  if (!is_for_all && !IsContract(slot)) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  engine_.account_ = account;
  const bool is_amount = what == What::WALLET || what == What::FUND || what == What::MARGIN;
  if (is_amount && (value == 0 || value > limits::kMaxAmount || value < -limits::kMaxAmount)) {
    return RejectReason::INVALID_AMOUNT;
  }
  if ((what == What::MARGIN_TYPE || what == What::POSITION_MODE) && (value < 0 || value > 1)) {
    return RejectReason::INVALID_DEFINITION;
  }
  // Orders that need no margin are not known to the rules of accounts.
  const std::uint32_t contract_account = is_for_all ? 0 : state_.FindContractAccount(account, slot);
  const bool is_on =
      is_for_all ? state_.Account(account).is_hedged
                 : contract_account != 0 && state_.ContractAccountAt(contract_account).is_isolated;
  if ((what == What::MARGIN_TYPE || what == What::POSITION_MODE) && is_on != (value == 1) &&
      HasOrders(account, is_for_all ? 0 : slot)) {
    return RejectReason::HAS_OPEN_ORDERS;
  }
  RejectReason reason = RejectReason::NONE;
  switch (what) {
    case What::LEVERAGE:
      reason = ReasonOf(
          SetLeverage(state_, account, slot,
                      static_cast<std::int32_t>(std::clamp<std::int64_t>(value, 0, limits::kPpm))));
      break;
    case What::MARGIN_TYPE:
      reason = ReasonOf(SetMarginType(state_, account, slot, value == 1));
      break;
    case What::POSITION_MODE:
      reason = ReasonOf(SetPositionMode(state_, account, value == 1));
      break;
    case What::MARGIN:
      reason = ReasonOf(MoveMargin(state_, account, slot, side, value));
      break;
    case What::WALLET:
      reason = MoveWallet(value);
      break;
    default:
      reason = PayFund(slot, value);
      break;
  }
  if (reason == RejectReason::NONE) {
    ReportPosition(account, is_for_all ? 0 : slot, side,
                   {.what = static_cast<What::Value>(what),
                    .amount = is_amount ? value : 0,
                    .is_response = true});
  }
  return reason;
}

bool MatchingEngine::Impl::Contracts::HasOrders(std::uint32_t account, std::uint32_t only) const {
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    const std::uint32_t pair = IsContract(slot) && (only == 0 || only == slot)
                                   ? engine_.FindAccountSymbol(account, slot)
                                   : 0;
    if (pair != 0 && engine_.account_symbols_[pair].open_count != 0) {
      return true;
    }
  }
  return false;
}

RejectReason MatchingEngine::Impl::Contracts::MoveWallet(std::int64_t amount) {
  const std::uint32_t account = engine_.account_;
  if (amount > 0) {
    const std::int64_t missing = amount - engine_.ledger_.Of(account, asset_).free;
    if (missing > 0 && engine_.MayTransfer()) {
      engine_.events_.WriteFundsMissing(engine_.assets_[asset_].id, missing);
      return RejectReason::FUNDS_MISSING;
    }
    if (missing > 0) {
      return RejectReason::INSUFFICIENT_BALANCE;
    }
    lockstep::Deposit(state_, account, amount);
  } else if (lockstep::Withdraw(state_, account, -amount) != FuturesRefusal::kNone) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  engine_.MoveTransferred(account, asset_, -amount, 0);
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::Contracts::PayFund(std::uint32_t slot, std::int64_t amount) {
  if (amount < 0) {
    return RejectReason::INVALID_AMOUNT;
  }
  if (amount > Withdrawable(state_, engine_.account_)) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  state_.AddWallet(engine_.account_, -amount);
  state_.AddWallet(FuturesState::FundOf(slot), amount);
  return RejectReason::NONE;
}

MatchingEngine::Impl::Answer MatchingEngine::Impl::Contracts::QueryPositions(
    std::uint32_t account) const {
  const FuturesAccount& owner = state_.Account(account);
  engine_.events_.WriteFuturesWalletRow(engine_.context_.account,
                                        {.wallet = owner.wallet,
                                         .available = Available(state_, account),
                                         .withdrawable = Withdrawable(state_, account),
                                         .asset = engine_.assets_[asset_].id,
                                         .is_hedged = owner.is_hedged});
  std::uint32_t rows = 1;
  for (std::uint32_t contract_account = owner.first_contract_account; contract_account != 0;
       contract_account = state_.ContractAccountAt(contract_account).next) {
    for (std::uint32_t holding = 2 * contract_account;
         holding < 2 * contract_account + (owner.is_hedged ? 2 : 1); ++holding) {
      const Position& one = state_.PositionAt(holding);
      const ContractAccount& at = state_.ContractAccountAt(contract_account);
      const FuturesContract& contract = state_.Contract(at.contract);
      const std::int64_t value = contract.terms.Value(one.lots, contract.mark);
      engine_.events_.WritePositionRow(engine_.context_.account, engine_.symbols_[at.contract], one,
                                       {.average = AverageOf(contract.terms, one),
                                        .mark = contract.mark,
                                        .value = value,
                                        .profit = ProfitOf(contract, one),
                                        .initial_margin = PositionMargin(state_, holding),
                                        .order_margin = OrderMargin(state_, holding),
                                        .maintenance = contract.terms.Maintenance(value),
                                        .liquidation_price = LiquidationPrice(state_, holding),
                                        .leverage = at.leverage,
                                        .side = state_.SideOf(holding),
                                        .is_isolated = at.is_isolated,
                                        .deleveraging_rank = DeleveragingRank(state_, holding)});
      ++rows;
    }
  }
  return {.rows = rows, .more = false, .reason = RejectReason::NONE};
}

}  // namespace lockstep
