#include "engine/commands/perpetual_commands.h"

#include <algorithm>
#include <array>

#include "engine/checks/account_checks.h"
#include "engine/checks/share_checks.h"
#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/risk/accounts.h"
#include "engine/state/order_visits.h"
#include "engine/state/timeline_tables.h"

namespace lockstep {
namespace {

// A delisted contract only accepts reducing orders for this long, and then closes.
constexpr std::int64_t kDelistingNs = 30 * kNsPerMinute;

RejectReason ToRejectReason(PostError error) {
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

// Counts the rows of a table up to the first unused one.
template <class Rows, class IsUsed>
std::size_t CountRows(const Rows& rows, IsUsed&& is_used) {
  return static_cast<std::size_t>(std::ranges::find_if_not(rows, is_used) - rows.begin());
}

bool SetTiers(ContractSpec& spec, const TierRows& rows) {
  std::array<MarginTier, std::tuple_size_v<TierRows>> tiers{};
  const std::size_t count =
      CountRows(rows, [](const TierRow& row) { return row.max_leverage != 0; });
  std::ranges::transform(std::span(rows).first(count), tiers.begin(), [](const TierRow& row) {
    return MarginTier{.floor = row.floor,
                      .deduction = 0,
                      .max_leverage = row.max_leverage,
                      .rate_ppm = row.maintenance_ppm};
  });
  return spec.SetTiers(std::span(tiers).first(count));
}

struct Feeds {
  std::array<FeedSpec, std::tuple_size_v<FeedRows>> rows;
  std::size_t count;

  [[nodiscard]] std::span<const FeedSpec> Used() const { return std::span(rows).first(count); }
};

Feeds ToFeeds(const FeedRows& rows) {
  Feeds feeds{.rows = {},
              .count = CountRows(rows, [](const FeedRow& row) { return row.account != 0; })};
  std::ranges::transform(
      std::span(rows).first(feeds.count), feeds.rows.begin(), [](const FeedRow& row) {
        return FeedSpec{
            .feed = row.account, .weight = row.weight, .is_own_market = row.is_own_market != 0};
      });
  return feeds;
}

// The spec without its tiers. The fees and the min notional are the symbol's.
ContractSpec ToSpec(const SymbolRecord& record, std::int32_t liquidation_ppm) {
  return {.price_scale = record.price_scale,
          .quantity_scale = record.quantity_scale,
          .maker_ppm = record.maker_fee_ppm,
          .taker_ppm = record.taker_fee_ppm,
          .liquidation_ppm = liquidation_ppm,
          .tier_count = 0,
          .min_notional = record.filters.min_notional,
          .tiers = {}};
}

// `asset`: the settlement asset of the existing contracts, or 0.
bool CanBeContract(const Symbol& symbol, const AssetTable& assets, std::uint32_t asset) {
  const SymbolRecord& record = symbol.record;
  return record.price_scale + record.quantity_scale <= kContractScale &&
         assets[record.quote_asset].scale == kContractScale &&
         (asset == 0 || asset == record.quote_asset) && record.filters.price_range_ppm == 0 &&
         !symbol.IsInAuction() && !symbol.has_limits;
}

}  // namespace

RejectReason PerpetualCommands::Execute(std::span<const std::byte> command) {
  const std::uint16_t template_id = current_.context.template_id;
  if (!perpetuals_.is_open()) {
    if (template_id != sbe::SetContract::sbeTemplateId()) {
      return RejectReason::UNKNOWN_SYMBOL;
    }
    perpetuals_.Open();
    const RejectReason reason = SetContract(command);
    if (reason != RejectReason::NONE) {
      perpetuals_.Close();  // like a replica that starts from a snapshot without contracts
    }
    return reason;
  }
  switch (template_id) {
    case sbe::SetContract::sbeTemplateId():
      return SetContract(command);
    case sbe::PostPrice::sbeTemplateId():
      return PostPrice(command);
    case sbe::ChangeHolding::sbeTemplateId():
      return ChangePosition(command);
    default:
      return DelistContract();
  }
}

// ---- contracts ----

RejectReason PerpetualCommands::SetContract(std::span<const std::byte> command) {
  auto codec = Decode<sbe::SetContract>(command);
  PerpetualState& perpetual = perpetuals_.state();
  const SymbolSlot slot = current_.parties.symbol;
  if (slot == kNoSymbol) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  Symbol& symbol = state_.symbols[slot];
  if (state_.migrations.Find(symbol.record.id) != 0) {
    return RejectReason::SYMBOL_MOVES;
  }
  const bool is_new = !symbol.is_contract;
  ContractRecord contract = perpetual.Contract(slot);
  if (contract.closes_ns != 0) {
    return RejectReason::MARKET_CLOSED;
  }
  contract.tiers = RowsFrom<TierRows>(codec.tiers());
  contract.feeds = RowsFrom<FeedRows>(codec.feeds());
  contract.funding = {.hours = codec.fundingHours(),
                      .interest = codec.fundingInterest(),
                      .cap = codec.fundingCap(),
                      .max_leverage = contract.tiers.front().max_leverage};
  ContractSpec spec = ToSpec(symbol.record, codec.liquidationFeePpm());
  const Feeds feeds = ToFeeds(contract.feeds);
  const bool is_valid = CanBeContract(symbol, state_.assets, perpetual.asset()) &&
                        spec.liquidation_ppm >= 0 && spec.liquidation_ppm < limits::kPpm &&
                        SetTiers(spec, contract.tiers) && spec.IsValid() &&
                        contract.funding.IsValid() && FeedIndex::AreValid(feeds.Used());
  if (!is_valid) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (is_new) {
    const std::uint64_t fund = codec.fundAccount();
    const std::uint64_t id_floor = TimelineOf(state_).id_floor;
    const bool is_unused = symbol.record.last_order_id == id_floor &&
                           symbol.record.last_price_ticks == 0 &&
                           FirstOpenOrder(state_.orders, symbol) == kNoOrder;
    if (!is_unused || symbol.record.id > kMaxContractId || codec.firstMark() <= 0 ||
        codec.firstMark() > limits::kMaxAmount || fund == 0) {
      return RejectReason::INVALID_DEFINITION;
    }
    if (state_.accounts.Find(fund) != kNoAccount ||
        IsTargetRegistered(state_, current_.context, fund)) {
      return RejectReason::ALREADY_EXISTS;
    }
    if (!state_.HasRoomForAccount() || !state_.HasRoomForPair()) {
      return RejectReason::EXCHANGE_FULL;
    }
    state_.symbols.SetLastOrderId(symbol, id_floor / kMicrosecondsPerContractOrder);
    contract.fund = state_.accounts.Add(fund, sbe::AccountStatus::DISABLED);
    reporter_.ReportAccount(contract.fund);
    state_.orders.pairs.Add(contract.fund, slot);
    contract.prices.Open(feeds.Used(), contract.funding, state_.clock.now_ns);
    OpenContract(perpetual.risk, slot, spec, codec.firstMark());
    perpetual.MakeContract(slot);
  } else {
    contract.prices.SetFeeds(feeds.Used());
    contract.prices.SetFundingSpec(contract.funding);
    ChangeSpec(perpetual.risk, slot, spec);
    perpetual.has_work = true;
  }
  perpetual.Contract(slot) = contract;
  perpetuals_.reporter().WriteDefinition(slot);
  return RejectReason::NONE;
}

RejectReason PerpetualCommands::DelistContract() {
  PerpetualState& perpetual = perpetuals_.state();
  const SymbolSlot slot = current_.parties.symbol;
  if (!perpetual.IsContract(slot)) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  ContractRecord& contract = perpetual.Contract(slot);
  if (contract.closes_ns == 0) {
    contract.closes_ns = state_.clock.now_ns + kDelistingNs;
    contract.prices.BeginDelisting();
    BeginReducing(perpetual.risk, slot);
  }
  perpetuals_.reporter().WriteDefinition(slot);
  return RejectReason::NONE;
}

// ---- prices ----

RejectReason PerpetualCommands::PostPrice(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::PostPrice>(command);
  PerpetualState& perpetual = perpetuals_.state();
  const SymbolSlot slot = current_.parties.symbol;
  if (!perpetual.IsContract(slot)) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  const std::uint64_t account = current_.context.account;
  const std::uint32_t feed = account > UINT32_MAX ? 0 : static_cast<std::uint32_t>(account);
  ContractPrices& prices = perpetual.Contract(slot).prices;
  const RejectReason reason = feed == 0
                                  ? RejectReason::UNKNOWN_FEED
                                  : ToRejectReason(prices.CheckPost(
                                        feed, codec.number(), codec.feedTimeNs(), codec.price()));
  if (reason == RejectReason::NONE) {
    prices.Post(feed, codec.number(), codec.feedTimeNs(), state_.clock.now_ns, codec.price());
    perpetuals_.reporter().WritePricePosted(reporter_.SymbolSequence(), codec.number());
  }
  return reason;
}

// ---- accounts ----

RejectReason PerpetualCommands::ChangePosition(std::span<const std::byte> command) {
  using What = sbe::HoldingChange;
  auto codec = Decode<sbe::ChangeHolding>(command);
  AccountSlot account = state_.accounts.Find(current_.context.account);
  PerpetualState& perpetual = perpetuals_.state();
  const SymbolSlot slot = current_.parties.symbol;
  const std::uint8_t what = codec.changeRaw();
  const std::int64_t value = codec.value();
  const auto side = static_cast<PositionSide>(codec.sideRaw());
  if (account == kNoAccount) {
    const RejectReason reason =
        CheckAccountWithoutRow(state_, IsSenderRegistered(state_, current_.context), true);
    if (reason != RejectReason::NONE) {
      return reason;
    }
  } else if (!state_.accounts[account].IsActive()) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  if (what < What::LEVERAGE || what > What::FUND || side > PositionSide::kShort) {
    return RejectReason::INVALID_DEFINITION;
  }
  const bool is_account_wide = what == What::POSITION_MODE || what == What::WALLET;
  if (!is_account_wide && !perpetual.IsContract(slot)) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  const bool is_amount = what == What::WALLET || what == What::FUND || what == What::MARGIN;
  if (is_amount && (value == 0 || value > limits::kMaxAmount || value < -limits::kMaxAmount)) {
    return RejectReason::INVALID_AMOUNT;
  }
  if ((what == What::MARGIN_TYPE || what == What::POSITION_MODE) && (value < 0 || value > 1)) {
    return RejectReason::INVALID_DEFINITION;
  }
  // Without funds, an account can change only its settings. Both modes are 0 by default.
  if (what == What::LEVERAGE || (!is_amount && value == 1)) {
    if ((account == kNoAccount && !MayAddAccount(state_, false)) ||
        (!is_account_wide && perpetual.ExceedsShareOfPositions(account, slot))) {
      return RejectReason::EXCHANGE_FULL;
    }
    state_.accounts.EnsureRow(current_.context.account, account);
  }
  current_.parties.account = account;
  // risk/ does not know the orders that need no margin, so the open orders are checked here.
  const std::uint32_t contract_account =
      is_account_wide ? 0 : perpetual.risk.FindContractAccount(account, slot);
  const bool is_on =
      is_account_wide
          ? perpetual.risk.Account(account).is_hedged
          : contract_account != 0 && perpetual.risk.ContractAccountAt(contract_account).is_isolated;
  if ((what == What::MARGIN_TYPE || what == What::POSITION_MODE) && is_on != (value == 1) &&
      perpetual.HasOrders(account, is_account_wide ? kNoSymbol : slot)) {
    return RejectReason::HAS_OPEN_ORDERS;
  }
  RejectReason reason = RejectReason::NONE;
  switch (what) {
    case What::LEVERAGE:
      reason = ToRejectReason(
          SetLeverage(perpetual.risk, account, slot,
                      static_cast<std::int32_t>(std::clamp<std::int64_t>(value, 0, limits::kPpm))));
      break;
    case What::MARGIN_TYPE:
      reason = ToRejectReason(SetMarginType(perpetual.risk, account, slot, value == 1));
      break;
    case What::POSITION_MODE:
      reason = ToRejectReason(SetPositionMode(perpetual.risk, account, value == 1));
      break;
    case What::MARGIN:
      reason = ToRejectReason(MoveMargin(perpetual.risk, account, slot, side, value));
      break;
    case What::WALLET:
      reason = TransferToWallet(account, value);
      break;
    default:
      reason = PayFund(account, slot, value);
      break;
  }
  if (reason == RejectReason::NONE) {
    perpetuals_.reporter().ReportPosition(account, is_account_wide ? kNoSymbol : slot, side,
                                          {.what = static_cast<What::Value>(what),
                                           .amount = is_amount ? value : 0,
                                           .is_response = true});
  }
  return reason;
}

RejectReason PerpetualCommands::TransferToWallet(AccountSlot account, std::int64_t amount) {
  PerpetualState& perpetual = perpetuals_.state();
  if (amount > 0) {
    const std::int64_t missing = amount - state_.ledger.Of(account, perpetual.asset()).free;
    if (missing > 0 && current_.context.MayTransfer(state_.rules())) {
      reporter_.events().WriteFundsMissing(state_.assets[perpetual.asset()].id, missing);
      return RejectReason::FUNDS_MISSING;
    }
    if (missing > 0) {
      return RejectReason::INSUFFICIENT_BALANCE;
    }
    Deposit(perpetual.risk, account, amount);
  } else if (Withdraw(perpetual.risk, account, -amount) != FuturesRejection::kNone) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  perpetuals_.reporter().PostWallet(sbe::LedgerReason::WALLET_TRANSFER, account, amount);
  reporter_.ChangeBalance({.reason = sbe::LedgerReason::WALLET_TRANSFER,
                           .account = account,
                           .asset = perpetual.asset(),
                           .amount = -amount});
  return RejectReason::NONE;
}

RejectReason PerpetualCommands::PayFund(AccountSlot account, SymbolSlot symbol,
                                        std::int64_t amount) {
  PerpetualState& perpetual = perpetuals_.state();
  if (amount < 0) {
    return RejectReason::INVALID_AMOUNT;
  }
  if (amount > Withdrawable(perpetual.risk, account)) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  perpetual.risk.AddWallet(account, -amount);
  perpetual.risk.AddWallet(FuturesState::FundOf(symbol), amount);
  perpetuals_.reporter().PostWallet(sbe::LedgerReason::FUND_PAYMENT, account, -amount);
  perpetuals_.reporter().PostFund(sbe::LedgerReason::FUND_PAYMENT, symbol, amount);
  return RejectReason::NONE;
}

}  // namespace lockstep
