#include "testing/solvency/watched_market.h"

#include <fmt/format.h>

#include <cstdlib>
#include <span>
#include <string>
#include <utility>

#include "lockstep_sbe/AccountTerm.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/entry.h"
#include "protocol/text/text.h"

namespace lockstep::solvency {
namespace {

using testing::Bytes;

constexpr std::uint32_t kFeed = 1'001;  // and the two accounts after it
constexpr std::int64_t kHourS = 3'600;
constexpr std::int64_t kSpotBalance = 1'000'000'000 * kUsdt;

EngineLimits LimitsOf(const MarketSettings& settings) {
  return {.max_accounts = settings.judges_gaps ? 64U : 16U,
          .max_assets = 5,
          .max_symbols = 4,
          .max_orders = settings.pool,
          .max_account_symbols = settings.judges_gaps ? 128U : 64U,
          .max_requests = 256,
          .max_sources = 4,
          .steps_in_entry = settings.steps_in_entry,
          .omitted_safeguards = settings.omitted,
          .writes_postings = settings.rules >= kRulesOfHeldGains || settings.judges_gaps};
}

std::uint32_t SymbolOf(std::size_t contract) { return static_cast<std::uint32_t>(contract + 1); }

}  // namespace

WatchedMarket::WatchedMarket(const MarketSettings& settings)
    : truth_{.prices = (listing = settings.listing).first_prices,
             .judges_gaps = settings.judges_gaps},
      engine_(LimitsOf(settings), *this) {
  truth_.rates.fill(settings.rates);
  Activate(settings.rules);
  truth_.liquidation_ppm = settings.liquidation_ppm;
  const testing::SymbolRules fees{settings.rates.maker_ppm, settings.rates.taker_ppm};
  std::vector<testing::Command> opening = {
      Bytes(testing::CreateAsset{.asset = 1, .name = "COIN", .scale = 8}),
      Bytes(testing::CreateAsset{.asset = kUsdtAsset, .name = "USDT", .scale = 8}),
      Bytes(testing::CreateAsset{.asset = kSolAsset, .name = "SOL", .scale = 8}),
      Bytes(testing::CreateAsset{.asset = kGoldAsset, .name = "GOLD", .scale = 2})};
  const auto add_symbol = [&](std::uint32_t id, const std::string& name, std::uint32_t base,
                              std::uint8_t price_scale, std::uint8_t quantity_scale) {
    opening.push_back(Bytes(testing::CreateSymbol{.symbol = id,
                                                  .name = name,
                                                  .base_asset = base,
                                                  .price_scale = price_scale,
                                                  .quantity_scale = quantity_scale,
                                                  .rules = fees}));
  };
  for (const std::size_t contract : kContracts) {
    add_symbol(SymbolOf(contract), contract == kBtc ? "BTCUSDT.P" : "ETHUSDT.P", 1,
               listing.price_scale, listing.quantity_scale);
    opening.push_back(Bytes(
        testing::SetContract{.symbol = SymbolOf(contract),
                             .first_mark = listing.first_prices[contract],
                             .fund = kFirstFund + contract,
                             .cap = contract == kBtc ? 300'000 : 750'000,
                             .hours = 1,
                             .liquidation_fee_ppm = settings.liquidation_ppm,
                             .tiers = {kTiers.begin(), kTiers.end()},
                             .feeds = {{kFeed, 2, 0}, {kFeed + 1, 1, 0}, {kFeed + 2, 1, 0}}}));
  }
  add_symbol(kSolSymbol, "SOLUSDT", kSolAsset, 2, 3);
  add_symbol(kGoldSymbol, "GOLDUSDT", kGoldAsset, 2, 2);
  Apply(opening);
  for (std::uint64_t account = 1; account < kFirstOfCrowd; ++account) {
    CreateAccount(account);
  }
  Wait();
  Wait(3);
}

void WatchedMarket::CreateAccount(std::uint64_t account) {
  if (!created_.insert(account).second) {
    return;
  }
  std::vector<testing::Command> commands = {Bytes(testing::CreateAccount{.target = account})};
  for (const std::uint32_t asset : {kUsdtAsset, kSolAsset, kGoldAsset}) {
    commands.push_back(Bytes(testing::AdjustBalance{
        .target = account, .asset = asset, .amount = kSpotBalance, .number = ++number_}));
  }
  Apply(commands);
  EndSecondIfDone();
}

void WatchedMarket::CommitSlowly(std::size_t length) {
  const std::span<const std::byte> event(event_.data(), length);
  const std::uint16_t kind = ReadMessageHeader(event).template_id;
  if (kind == sbe::Reject::sbeTemplateId()) {
    reject_reason_ = Decode<sbe::Reject>(event).reason();
  } else if (kind == sbe::BalanceUpdate::sbeTemplateId()) {
    was_applied_before_ = Decode<sbe::BalanceUpdate>(event).alreadyApplied() != 0;
  }
  if (kept_ != nullptr) {
    kept_->emplace_back(event.begin(), event.end());
  }
  fairness_.HandleEvent(event);
  if (truth_.judges_gaps) {
    gaps_.HandleEvent(event);
  }
  referee_.HandleEvent(event);
}

void WatchedMarket::Apply(std::span<const testing::Command> commands) {
  engine_.Apply(++log_position_, now_ns_, testing::Entry(commands));
}

Reason::Value WatchedMarket::Send(const testing::Command& command) {
  ++commands_;
  reject_reason_ = Reason::NONE;
  Apply({&command, 1});
  referee_.EndCommand();
  EndSecondIfDone();
  return reject_reason_;
}

void WatchedMarket::SendLine(const std::string& line) { Send(CommandFromText(line).value()); }

void WatchedMarket::ToggleDebt(std::uint64_t account) {
  SendLine("create_asset asset=5 name=LOST");
  SendLine("set_custody_terms asset=5 network=N");
  const std::string deposit =
      fmt::format("asset=5 network=N target={} amount=7 external_id=x{}", account, ++number_);
  SendLine("credit_deposit " + deposit);
  if (debtors_.erase(account) == 0) {
    debtors_.insert(account);
    Send(Bytes(testing::AdjustBalance{
        .target = account, .asset = 5, .amount = 7, .number = ++number_, .withdraw = true}));
    SendLine("reverse_deposit " + deposit);
  }
}

Reason::Value WatchedMarket::Place(const Ticket& ticket) {
  const int side = ticket.lots > 0 ? 1 : -1;
  const Trader& trader = books().traders[ticket.account];
  const bool is_short = trader.KeyFor(ticket.contract, side, ticket.is_reducing).is_short;
  const bool is_market = ticket.price == 0;
  const bool rests = ticket.trigger != 0 || (!is_market && ticket.time_in_force == testing::kGtc);
  const bool closes = ticket.is_reducing && ticket.trigger == 0 && ticket.lots != 0 &&
                      std::abs(ticket.lots) == trader.Closable(ticket.contract, side);
  const Reason::Value reason = Send(Bytes(testing::NewOrder{
      .account = ticket.account,
      .symbol = SymbolOf(ticket.contract),
      .side = side > 0 ? testing::kBuy : testing::kSell,
      .type = ticket.trigger != 0    ? (is_market ? testing::kStopLoss : testing::kStopLossLimit)
              : is_market            ? testing::kMarket
              : ticket.is_maker_only ? testing::kLimitMaker
                                     : testing::kLimit,
      .time_in_force = !is_market ? ticket.time_in_force
                       : rests    ? testing::kGtc
                                  : testing::kIoc,
      .stp = ticket.self_trade_prevention,
      .price = ticket.price / Tick(),
      .quantity = std::abs(ticket.lots),
      .trigger = ticket.trigger / Tick(),
      .holding_side = static_cast<std::uint8_t>(!trader.is_hedged ? 0 : 1 + (is_short ? 1 : 0)),
      .reduce_only = ticket.is_reducing && !trader.is_hedged,
      .on_mark = ticket.is_on_mark}));
  // The work of the same entry may have closed the position first.
  if (closes && std::abs(ticket.lots) == trader.Closable(ticket.contract, side)) {
    fairness_.HandleClosing(reason);
  }
  referee_.Expect(reason != Reason::EXCHANGE_FULL || rests || !ticket.is_reducing, "8 pool",
                  [] { return "a closing order finds the pool full"; });
  return reason;
}

Reason::Value WatchedMarket::ChangeHolding(std::uint64_t account, std::size_t contract,
                                           Change::Value change, std::int64_t value,
                                           bool is_short) {
  const bool is_for_all = change == Change::WALLET || change == Change::POSITION_MODE;
  return Send(Bytes(testing::ChangeHolding{.account = account,
                                           .symbol = is_for_all ? 0 : SymbolOf(contract),
                                           .change = static_cast<std::uint8_t>(change),
                                           .value = value,
                                           .side = static_cast<std::uint8_t>(is_short ? 2 : 0)}));
}

Reason::Value WatchedMarket::SendNumbered(std::uint64_t number, std::int64_t amount) {
  was_applied_before_ = false;
  const Reason::Value reason = Send(Bytes(testing::AdjustBalance{.asset = 1,
                                                                 .amount = std::abs(amount),
                                                                 .source = 2,
                                                                 .number = number,
                                                                 .withdraw = amount < 0}));
  const bool is_applied = applied_.contains({number, amount});
  if (was_applied_before_) {
    referee_.Expect(is_applied, "9 replay",
                    [] { return "'already applied' for a request that was never applied"; });
  } else if (reason == Reason::NONE) {
    referee_.Expect(!is_applied, "9 replay", [] { return "a request is applied twice"; });
    applied_.emplace(number, amount);
  } else if (reason == Reason::NUMBER_PASSED) {
    referee_.Expect(!is_applied, "9 replay",
                    [] { return "'never applied' for a request that was applied"; });
  }
  return reason;
}

void WatchedMarket::SetUpAccount(std::uint64_t account, std::int64_t amount, std::int64_t leverage,
                                 std::array<bool, kContracts.size()> is_isolated) {
  ChangeHolding(account, 0, Change::WALLET, amount);
  for (const std::size_t contract : kContracts) {
    ChangeHolding(account, contract, Change::LEVERAGE, leverage);
    if (is_isolated[contract]) {
      ChangeHolding(account, contract, Change::MARGIN_TYPE, 1);
    }
  }
}

void WatchedMarket::PayFund(std::size_t contract, std::int64_t amount) {
  ChangeHolding(kMaker, 0, Change::WALLET, amount);
  ChangeHolding(kMaker, contract, Change::FUND, amount);
}

void WatchedMarket::SetRates(std::uint64_t account, const Rates& rates) {
  truth_.rates[account] = rates;
  const sbe::AccountTerm::Value term = engine_.Rules().number >= kRulesOfFuturesFees
                                           ? sbe::AccountTerm::FUTURES_FEES
                                           : sbe::AccountTerm::FEES;
  Send(Bytes(testing::SetAccountTerms{.target = account,
                                      .term = static_cast<std::uint8_t>(term),
                                      .maker_fee_ppm = rates.maker_ppm,
                                      .taker_fee_ppm = rates.taker_ppm}));
}

void WatchedMarket::SetStatus(std::size_t contract, sbe::TradingStatus::Value status) {
  // The entry's work precedes its command, and the referees judge the second only after both.
  const bool had_work = std::exchange(has_work_, false);
  Send(Bytes(testing::SetSymbolStatus{.symbol = SymbolOf(contract),
                                      .status = static_cast<std::uint8_t>(status)}));
  truth_.is_halted[contract] = status != sbe::TradingStatus::TRADING;
  if (had_work && truth_.is_halted[contract]) {
    referee_.Interrupt(contract);
  }
  has_work_ = had_work;
  EndSecondIfDone();
}

void WatchedMarket::Delist(std::size_t contract) {
  truth_.is_delisted[contract] = true;
  Send(Bytes(testing::DelistContract{.symbol = SymbolOf(contract)}));
}

void WatchedMarket::Activate(std::uint32_t rules) {
  truth_.ranks_by_entry_price = rules < kRulesOfFairFutures;
  Send(Bytes(testing::ActivateRules{.rules = rules, .known_by_all = rules}));
  if (rules >= kRulesOfFairFutures && truth_.liquidation_ppm == 5'000) {
    truth_.liquidation_ppm = kTiers.front().maintenance_ppm / 4;
  }
}

void WatchedMarket::SetFilters(std::size_t contract, testing::SymbolRules filters) {
  filters.maker_fee_ppm = truth_.rates[kMaker].maker_ppm;
  filters.taker_fee_ppm = truth_.rates[kMaker].taker_ppm;
  Send(Bytes(testing::SetSymbolRules{.symbol = SymbolOf(contract), .rules = filters}));
}

void WatchedMarket::BeginWatching() {
  referee_.Begin();
  fairness_.Begin();
  gaps_.Begin();
}

Findings WatchedMarket::findings() const {
  Findings all = referee_.findings();
  all.insert(fairness_.findings().begin(), fairness_.findings().end());
  all.insert(gaps_.findings().begin(), gaps_.findings().end());
  return all;
}

void WatchedMarket::Post() {
  std::vector<testing::Command> posts;
  for (const std::size_t contract : kContracts) {
    for (std::uint32_t feed = kFeed; feed < kFeed + 3 && !is_silent_[contract]; ++feed) {
      const std::int64_t price = truth_.prices[contract];
      const bool lies = feed == kFeed && lies_ppm_[contract] != 0;
      posts.push_back(
          Bytes(testing::PostPrice{.feed = feed,
                                   .symbol = SymbolOf(contract),
                                   .number = ++number_,
                                   .feed_time_ns = now_ns_,
                                   .price = lies ? Shifted(price, lies_ppm_[contract]) : price}));
    }
  }
  Apply(posts);
  EndSecondIfDone();
}

void WatchedMarket::BeginSecond(std::int64_t seconds) {
  Post();
  now_ns_ += seconds * kNsPerSecond;
  has_work_ = true;
  Apply({});
  EndSecondIfDone();
}

void WatchedMarket::EndSecondIfDone() {
  if (has_work_ && engine_.NextDeadlineNs() > now_ns_) {
    has_work_ = false;
    referee_.EndSecond();
    fairness_.EndSecond();
  }
}

void WatchedMarket::FinishSecond() {
  for (int entries = 0; has_work_ && entries < 1'000; ++entries) {
    Apply({});
    EndSecondIfDone();
  }
  referee_.Expect(!has_work_, "8 endless", [] { return "the work of a second does not end"; });
}

void WatchedMarket::Wait(std::int64_t seconds) {
  FinishSecond();
  BeginSecond(seconds);
  FinishSecond();
}

void WatchedMarket::Sample() {
  for (std::int64_t second = 0; second <= kHourS / 2; second += 5) {
    Wait(5);
  }
}

void WatchedMarket::AwaitFunding(Thaw thaw) {
  const auto left = [this] { return kHourS - now_ns_ / kNsPerSecond % kHourS; };
  if (left() > 9) {
    Wait(left() - 5);
    Wait();  // the indexes start to recover
    if (thaw == Thaw::kBeforeFunding) {
      Wait(3);
    }
  }
  Wait(left());
}

}  // namespace lockstep::solvency
