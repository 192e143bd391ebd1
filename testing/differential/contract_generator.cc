#include "testing/differential/contract_generator.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <string>

#include "base/limits.h"
#include "base/power_of_ten.h"
#include "base/time_units.h"
#include "lockstep_sbe/HoldingChange.h"
#include "protocol/contracts.h"

namespace lockstep::testing {
namespace {

constexpr std::int64_t kOneUsdt = 100'000'000;
constexpr std::uint32_t kMarginAsset = 2;
constexpr std::uint32_t kFirstFeedAccount = 1'001;
constexpr std::uint32_t kFeedAccounts = 4;
constexpr std::uint64_t kFundAccounts = 2'000;  // plus the contract id
constexpr std::uint32_t kSpotSymbol = 5;

template <class Small>
Small As(std::int64_t number) {
  return static_cast<Small>(number);
}

std::int64_t Shifted(std::int64_t amount, std::int64_t ppm) {
  return amount + model::Narrow(model::Wide{amount} * ppm / limits::kPpm);
}

model::Wallet WalletOf(const model::ModelEngine& model, std::uint64_t account) {
  const auto found = model.futures().wallets.find(account);
  return found == model.futures().wallets.end() ? model::Wallet() : found->second;
}

}  // namespace

std::int64_t ContractGenerator::Market::Tick() const { return PowerOfTen(8 - price_scale); }

ContractGenerator::ContractGenerator(std::uint64_t seed, Numbers numbers)
    : random_(seed),
      numbers_(numbers),
      limits_(EngineLimits::ForTests()),
      now_ns_(random_.Between(1'700'000'000, 1'700'100'000) * kNsPerSecond),
      accounts_(random_.Chance(5) ? 150 : random_.Between(3, 12)),
      jump_rate_(random_.Pick<int>({2, 10, 40})),
      first_rules_(random_.Pick<std::uint32_t>({6, 7, 7, 8, 9, 10, 10})) {
  limits_.max_accounts = 256;
  limits_.max_orders = random_.Pick<std::uint32_t>({12, 60, 60, 60});
  limits_.max_account_symbols = random_.Pick<std::uint32_t>({12, 512, 512, 512});
  limits_.max_requests = 256;
  limits_.fills_per_order = seed % 2 == 0 ? 2 : 12;
  limits_.steps_in_entry = random_.Pick<std::uint32_t>({1, 2, 64});
  limits_.positions_in_entry = random_.Pick<std::uint32_t>({1, 3, 1'000});
  // The order of creation differs from the order of ids.
  const std::vector<std::vector<std::uint32_t>> ids = {{1}, {2, 1}, {3, 1, 2}};
  for (const std::uint32_t id : random_.Pick(ids)) {
    markets_.push_back(RandomMarket(id));
  }
}

ContractGenerator::Market ContractGenerator::RandomMarket(std::uint32_t id) {
  if (numbers_ == Numbers::kSmall) {
    return {.id = id,
            .price_scale = As<std::uint8_t>(random_.Between(1, 4)),
            .quantity_scale = As<std::uint8_t>(random_.Between(0, 4)),
            .price = random_.Between(20 * kOneUsdt, 3'000 * kOneUsdt),
            .tilt_ppm = 0,
            .min_price = 5 * kOneUsdt,
            .max_price = 10'000 * kOneUsdt};
  }
  const int price_scale = As<int>(random_.Between(0, kContractScale));
  const int quantity_scale = As<int>(random_.Between(0, kContractScale - price_scale));
  // From a few ticks to a lot that costs all of a usual wallet.
  const std::int64_t price = random_.Magnitude(
      8 * PowerOfTen(kContractScale - price_scale),
      std::min<std::int64_t>(2'000 * PowerOfTen(quantity_scale), 2'000'000'000) * kOneUsdt);
  return {.id = id,
          .price_scale = As<std::uint8_t>(price_scale),
          .quantity_scale = As<std::uint8_t>(quantity_scale),
          .price = price,
          .tilt_ppm = 0,
          .min_price = price / 4,
          .max_price = price * 4};
}

std::vector<Step> ContractGenerator::Opening() {
  std::vector<Message> commands = {
      Bytes(ActivateRules{.rules = first_rules_, .known_by_all = 10}),
      Bytes(CreateAsset{
          .asset = 1, .name = "BTC", .scale = As<std::uint8_t>(numbers_ == Numbers::kAny ? 8 : 4)}),
      Bytes(CreateAsset{.asset = kMarginAsset, .name = "USDT", .scale = 8}),
      Bytes(CreateSymbol{.symbol = kSpotSymbol, .name = "SPOT"})};
  for (std::int64_t account = accounts_; account > 0; --account) {
    commands.push_back(Bytes(CreateAccount{.target = As<std::uint64_t>(account)}));
    commands.push_back(Bytes(AdjustBalance{.target = As<std::uint64_t>(account),
                                           .asset = kMarginAsset,
                                           .amount = 10'000'000 * kOneUsdt,
                                           .number = ++last_number_}));
  }
  // Two commands that arrive before any contract exists.
  commands.push_back(Bytes(SetContract{.symbol = kSpotSymbol}));
  commands.push_back(Bytes(ChangeHolding{.change = sbe::HoldingChange::POSITION_MODE, .value = 1}));
  for (const Market& market : markets_) {
    commands.push_back(Bytes(CreateSymbol{.symbol = market.id,
                                          .name = "C" + std::to_string(market.id) + ".P",
                                          .price_scale = market.price_scale,
                                          .quantity_scale = market.quantity_scale,
                                          .rules = RandomRules()}));
    commands.push_back(Bytes(RandomSpec(market)));
  }
  std::vector<Step> steps;
  steps.reserve(commands.size());
  for (Message& command : commands) {
    steps.push_back({StepKind::kCommand, now_ns_, std::move(command)});
  }
  return steps;
}

Step ContractGenerator::Next(const model::ModelEngine& model) {
  if (planned_.empty() && random_.Chance(12)) {
    PassTime();
  }
  if (!planned_.empty()) {
    Step step = std::move(planned_.front());
    planned_.pop_front();
    return step;
  }
  if (random_.Chance(4)) {
    return {StepKind::kQuery, now_ns_, RandomQuery()};
  }
  return {random_.Chance(10) ? StepKind::kJoined : StepKind::kCommand, now_ns_, AnyCommand(model)};
}

void ContractGenerator::PassTime() {
  const std::int64_t pace = random_.Between(0, 999);
  now_ns_ += pace == 0    ? random_.Between(10, 1'000) * kNsPerSecond
             : pace < 300 ? random_.Between(1, kNsPerSecond)
                          : random_.Between(3 * kNsPerSecond, 7 * kNsPerSecond);
  silent_ = random_.Between(0, 299) == 0 ? 6 : std::max(0, silent_ - 1);
  for (Market& market : markets_) {
    const bool jumps = random_.Between(0, 999) < jump_rate_;
    const std::int64_t max_ppm = jumps ? random_.Pick<std::int64_t>({30'000, 250'000}) : 4'000;
    market.price = std::clamp(Shifted(market.price, random_.Between(-max_ppm, max_ppm)),
                              market.min_price, market.max_price);
    market.tilt_ppm = random_.Chance(1) ? As<int>(random_.Between(-8'000, 8'000)) : market.tilt_ppm;
    const bool all_post = jumps || pace == 0 || pace >= 300;
    for (std::uint32_t feed = 0; feed < kFeedAccounts; ++feed) {
      if (!random_.Chance(silent_ != 0 ? 20 : all_post ? 97 : 10)) {
        continue;
      }
      const std::int64_t error_ppm = random_.Chance(2) ? 200'000 : 200;
      planned_.push_back(
          {planned_.empty() ? StepKind::kCommand : StepKind::kJoined, now_ns_,
           Bytes(
               PostPrice{.feed = kFirstFeedAccount + feed,
                         .symbol = market.id,
                         .number = ++last_number_,
                         .feed_time_ns = now_ns_ + random_.Between(-kNsPerSecond, kNsPerSecond),
                         .price = Shifted(market.price, random_.Between(-error_ppm, error_ppm))})});
    }
  }
}

Message ContractGenerator::AnyCommand(const model::ModelEngine& model) {
  const std::int64_t what = random_.Between(0, 999);
  return what < 640   ? RandomOrder(model)
         : what < 820 ? ChangeOrder(model)
         : what < 970 ? ChangeSettings(model)
         : what < 985 ? AdminCommand()
                      : InvalidCommand();
}

std::uint64_t ContractGenerator::RandomAccount() {
  return As<std::uint64_t>(random_.Between(1, accounts_));
}

Origin ContractGenerator::RandomOrigin() {
  return {.request_high = random_.Chance(3) ? 1U : 0U,
          .request_low = 0,
          .session = As<std::uint64_t>(random_.Between(1, 9)),
          .node = 1,
          .received_ns = now_ns_};
}

std::int64_t ContractGenerator::RandomPrice(const Market& market) {
  const std::int64_t max_ppm = random_.Pick<std::int64_t>({2'000, 2'000, 9'000, 9'000, 60'000});
  const std::int64_t ppm = random_.Chance(2) ? random_.Between(-limits::kPpm, limits::kPpm)
                                             : market.tilt_ppm + random_.Between(-max_ppm, max_ppm);
  return std::max<std::int64_t>(1, Shifted(market.price, ppm) / market.Tick());
}

Message ContractGenerator::RandomOrder(const model::ModelEngine& model) {
  const Market& market = random_.Pick(markets_);
  NewOrder order{
      .account = RandomAccount(),
      .symbol = market.id,
      .side = random_.Chance(50) ? kBuy : kSell,
      .type = random_.Pick<std::uint8_t>({kLimit, kLimit, kLimit, kLimit, kMarket, kLimitMaker}),
      .stp = As<std::uint8_t>(random_.Chance(50) ? 0 : random_.Between(1, 4)),
      .price = RandomPrice(market),
      .client_order_id = random_.Chance(10) ? "a" + std::to_string(random_.Between(0, 3)) : "",
      .origin = RandomOrigin()};
  const model::Wallet wallet = WalletOf(model, order.account);
  const auto contract_account =
      std::ranges::find(wallet.contract_accounts, market.id, &model::ContractAccount::contract);
  const bool has_contract_account = contract_account != wallet.contract_accounts.end();
  // Up to slightly more than the wallet can margin.
  const model::Wide power = std::max<model::Wide>(wallet.balance, kOneUsdt) *
                            (has_contract_account ? contract_account->leverage : 20);
  const std::int64_t max = model::Narrow(power * PowerOfTen(market.quantity_scale) / market.price);
  order.quantity = random_.Between(1, 2 + max / random_.Pick<std::int64_t>({1, 1, 3, 20}));
  if (numbers_ == Numbers::kAny && random_.Chance(90)) {
    const model::Filters& filters = model.symbols().at(market.id).filters;
    order.price -= order.price % std::max<std::int64_t>(filters.tick_multiple, 1);
    order.quantity -= order.quantity % std::max<std::int64_t>(filters.lot_multiple, 1);
  }
  order.holding_side = As<std::uint8_t>(wallet.is_hedged ? random_.Between(1, 2) : 0);
  const std::int64_t held =
      has_contract_account ? contract_account->positions[order.holding_side == 2].lots : 0;
  if (held != 0 && random_.Chance(30)) {
    order.side = held > 0 ? kSell : kBuy;
    order.quantity = random_.Chance(50) ? std::abs(held) : random_.Between(1, std::abs(held) + 1);
    order.reduce_only = !wallet.is_hedged && random_.Chance(70);
    order.price = random_.Between(0, 199) == 0 ? PowerOfTen(14) : order.price;
  }
  if (order.type == kMarket) {
    order.price = 0;
    order.time_in_force = kIoc;
  } else if (order.type == kLimit) {
    order.time_in_force = random_.Pick<std::uint8_t>({kGtc, kGtc, kGtc, kGtc, kIoc, kFok});
  }
  if (random_.Chance(order.reduce_only ? 30 : 10)) {
    AddTrigger(market, order);
  }
  if (random_.Chance(5)) {
    order.expires_s =
        now_ns_ / kNsPerSecond + random_.Pick<std::int64_t>({0, 1, 2, 5, 30, INT64_MAX / 2});
  }
  if (random_.Chance(5)) {
    order.peg = RandomPeg();
    order.price = random_.Chance(95) ? 0 : order.price;
  }
  return random_.Chance(model.futures().is_fair ? 6 : 1) ? AttachExits(market, order)
                                                         : Bytes(order);
}

Message ContractGenerator::AttachExits(const Market& market, NewOrder order) {
  order.client_order_id = "a" + std::to_string(random_.Between(0, 9));
  const auto exit_of = [&](bool is_stop) {
    NewOrder exit{.account = order.account,
                  .symbol = order.symbol,
                  .side = order.side == kBuy ? kSell : kBuy,
                  .type = is_stop ? kStopLoss : kTakeProfit,
                  .client_order_id = (is_stop ? "tied-sl-" : "tied-tp-") + order.client_order_id,
                  .origin = RandomOrigin()};
    const std::int64_t ppm = random_.Between(0, 12'000);
    exit.trigger =
        Shifted(market.price, is_stop == (exit.side == kBuy) ? ppm : -ppm) / market.Tick();
    exit.quantity =
        random_.Pick<std::int64_t>({order.quantity, order.quantity / 2, kWholePosition});
    exit.holding_side = order.holding_side;
    exit.reduce_only = order.holding_side == 0;
    exit.on_mark = random_.Chance(30);
    exit.ends_with_position = true;
    if (random_.Chance(10)) {
      AddTrigger(market, exit);
    }
    return Bytes(exit);
  };
  planned_.push_back({StepKind::kCommand, now_ns_, exit_of(false)});
  planned_.push_back({StepKind::kCommand, now_ns_, Bytes(order)});
  return exit_of(true);
}

void ContractGenerator::AddTrigger(const Market& market, NewOrder& order) {
  const bool is_stop = random_.Chance(50);
  order.type = order.price != 0 ? (is_stop ? kStopLossLimit : kTakeProfitLimit)
                                : (is_stop ? kStopLoss : kTakeProfit);
  order.time_in_force = order.price != 0 ? order.time_in_force : kGtc;
  order.trigger = RandomPrice(market);
  order.on_mark = random_.Chance(50);
  order.quantity = random_.Chance(15) ? kWholePosition : order.quantity;
  order.post_only = random_.Chance(10);
  order.price_protect = random_.Chance(25);
  order.ends_with_position = random_.Chance(order.reduce_only ? 50 : 5);
  if (random_.Chance(30)) {
    order.trailing_delta = random_.Pick<std::uint32_t>({9, 10, 10, 11, 50, 100, 2'000});
    order.trigger = random_.Chance(50) ? 0 : order.trigger;
  }
}

std::uint8_t ContractGenerator::RandomPeg() {
  return random_.Pick<std::uint8_t>({1, 1, 2, 5, 102, 128, 128, 132});
}

Message ContractGenerator::ChangeOrder(const model::ModelEngine& model) {
  const Market& market = random_.Pick(markets_);
  const auto& orders = model.symbols().at(market.id).orders;
  const std::int64_t what = random_.Between(0, 99);
  if (orders.empty() || what < 12) {
    return Bytes(CancelAll{.account = RandomAccount(),
                           .symbol = random_.Chance(20) ? 0 : market.id,
                           .origin = RandomOrigin(),
                           .side = As<std::uint8_t>(random_.Between(0, 2)),
                           .group = As<std::uint16_t>(random_.Between(0, 3))});
  }
  const model::Order& order =
      std::next(orders.begin(), random_.Between(0, std::ssize(orders) - 1))->second;
  const std::int64_t quantity =
      random_.Between(1, std::min(order.quantity, PowerOfTen(12)) * 3 / 2);
  if (what < 60) {
    return Bytes(CancelOrder{.account = order.account,
                             .symbol = market.id,
                             .order_id = order.id,
                             .origin = RandomOrigin()});
  }
  if (what < 72) {
    return Bytes(AmendOrder{.account = order.account,
                            .symbol = market.id,
                            .order_id = order.id,
                            .new_quantity = quantity});
  }
  return Bytes(
      ReplaceOrder{.account = order.account,
                   .symbol = market.id,
                   .order_id = order.id,
                   .new_price = random_.Chance(80) ? RandomPrice(market) : 0,
                   .new_quantity = random_.Chance(40) ? quantity : 0,
                   .origin = RandomOrigin(),
                   .peg = random_.Chance(50) ? RandomPeg() : std::uint8_t{0},
                   .side = As<std::uint8_t>(random_.Chance(80) ? 0 : random_.Between(1, 2)),
                   .reduce_only = random_.Chance(10)});
}

Message ContractGenerator::ChangeSettings(const model::ModelEngine& model) {
  using What = sbe::HoldingChange;
  ChangeHolding change{
      .account = RandomAccount(),
      .symbol = random_.Pick(markets_).id,
      .change = random_.Pick<std::uint8_t>({What::LEVERAGE, What::LEVERAGE, What::MARGIN_TYPE,
                                            What::MARGIN_TYPE, What::POSITION_MODE, What::MARGIN,
                                            What::MARGIN, What::WALLET, What::WALLET, What::FUND}),
      .value = random_.Between(0, 1),
      .origin = RandomOrigin()};
  const std::int64_t balance = model::Narrow(WalletOf(model, change.account).balance);
  if (balance < 20 * kOneUsdt && random_.Chance(70)) {
    change.change = What::WALLET;
    change.value = random_.Between(1, 2'000 * kOneUsdt);
  } else if (change.change == What::LEVERAGE) {
    change.value = random_.Pick<std::int64_t>({0, 1, 3, 10, 20, 20, 50, 50, 100, 100, 126});
  } else if (change.change == What::WALLET) {
    change.value = -random_.Between(0, std::max<std::int64_t>(0, balance));
  } else if (change.change == What::MARGIN || change.change == What::FUND) {
    change.value = random_.Between(-10 * kOneUsdt, 10 * kOneUsdt);
    change.side = As<std::uint8_t>(random_.Between(0, 2));
  }
  return Bytes(change);
}

SymbolRules ContractGenerator::RandomRules() {
  SymbolRules rules{.maker_fee_ppm = random_.Pick<std::int32_t>({-100, 0, 200}),
                    .taker_fee_ppm = random_.Pick<std::int32_t>({0, 500, 3'333}),
                    .lot_multiple = random_.Chance(12) ? 2 : 0,
                    .min_notional = random_.Pick<std::int64_t>({0, 5 * kOneUsdt, 100 * kOneUsdt}),
                    .max_open_orders = random_.Chance(20) ? 3U : 0U};
  if (random_.Chance(20)) {
    rules.bid_up_ppm = rules.ask_up_ppm = 1'050'000;
    rules.bid_down_ppm = rules.ask_down_ppm = 950'000;
  }
  if (numbers_ == Numbers::kAny && random_.Chance(20)) {
    (random_.Chance(50) ? rules.tick_multiple : rules.lot_multiple) = random_.Magnitude(1, 1'000);
  }
  return rules;
}

SetContract ContractGenerator::RandomSpec(const Market& market) {
  SetContract spec{.symbol = market.id,
                   .first_mark = market.price,
                   .fund = kFundAccounts + market.id,
                   .interest = random_.Pick<std::int64_t>({10'000, -30'000, 0}),
                   .cap = random_.Pick<std::int64_t>({30'000, 3'000'000}),
                   .hours = random_.Pick<std::uint16_t>({1, 1, 1, 1, 1, 2}),
                   .liquidation_fee_ppm = random_.Pick<std::int32_t>({0, 1'000, 5'000, 15'000})};
  const std::int64_t floor = random_.Between(500, 20'000) * kOneUsdt + 1;
  const std::int32_t rate_ppm = random_.Pick<std::int32_t>({4'000, 9'001, 30'000});
  spec.tiers = random_.Pick<std::vector<TierRow>>(
      {{{0, 125, rate_ppm}},
       {{0, 10, rate_ppm}},
       {{0, 100, rate_ppm}, {floor, 50, 2 * rate_ppm}, {3 * floor, 20, 3 * rate_ppm + 1}},
       {{0, 125, rate_ppm}, {floor, 100, rate_ppm + 1}, {9 * floor, 2, 200'000}}});
  for (std::uint32_t feed = 0; feed < kFeedAccounts - (random_.Chance(10) ? 1 : 0); ++feed) {
    spec.feeds.push_back(
        {.account = kFirstFeedAccount + feed,
         .weight = As<std::uint16_t>(random_.Between(feed == 0 ? 1 : 3, feed == 0 ? 3 : 6)),
         .is_own_market = As<std::uint16_t>(feed == 0 ? 1 : 0)});
  }
  return spec;
}

Message ContractGenerator::AdminCommand() {
  const Market& market = random_.Pick(markets_);
  const std::int64_t what = random_.Between(0, 999);
  // The first contract is never delisted, so trading continues to the end.
  if (what < 12 && &market != &markets_.front()) {
    return Bytes(DelistContract{.symbol = market.id});
  }
  if (what < 18) {
    return Bytes(
        ActivateRules{.rules = random_.Pick<std::uint32_t>({7, 8, 9, 10}), .known_by_all = 10});
  }
  if (what < 27) {
    return Bytes(SetPoolSizes{.orders = As<std::uint32_t>(random_.Between(10, 100))});
  }
  if (what < 100) {
    return Bytes(RandomSpec(market));
  }
  if (what < 200) {
    return Bytes(SetSymbolRules{.symbol = market.id, .rules = RandomRules()});
  }
  if (what < 600) {
    return Bytes(SetSymbolStatus{
        .symbol = market.id,
        .status = As<std::uint8_t>(random_.Chance(90) ? 1 : random_.Between(2, 6))});
  }
  if (what < 850) {
    // Rules 6 allow enabling a fund's account, but leave its behaviour unspecified.
    const bool targets_fund = first_rules_ >= 7 && what < 620;
    return Bytes(SetAccountStatus{
        .target = targets_fund ? kFundAccounts + market.id : RandomAccount(),
        .status = As<std::uint8_t>(random_.Chance(85) ? 1 : random_.Between(2, 4))});
  }
  if (what < 930) {
    return Bytes(
        CancelAllAfter{.account = RandomAccount(),
                       .countdown_ms = random_.Pick<std::uint32_t>({0, 5'000, 5'000, 5'000}),
                       .symbol = random_.Pick<std::uint32_t>({0, market.id, market.id, 999})});
  }
  if (what < 960) {
    return Bytes(SetAccountTerms{.target = RandomAccount(),
                                 .term = random_.Pick<std::uint8_t>({1, 2, 4, 5}),
                                 .maker_fee_ppm = As<std::int32_t>(random_.Between(-700, 300)),
                                 .taker_fee_ppm = As<std::int32_t>(random_.Between(-100, 600))});
  }
  return Bytes(SetAccountTerms{
      .target = RandomAccount(), .term = 3, .trade_group = random_.Chance(30) ? 1U : 0U});
}

// A command with one invalid or boundary value.
Message ContractGenerator::InvalidCommand() {
  const Market& market = random_.Pick(markets_);
  const std::uint32_t symbol =
      random_.Chance(85) ? market.id : random_.Pick<std::uint32_t>({0, kSpotSymbol, 9});
  const std::int64_t odd =
      random_.Pick<std::int64_t>({-1, 0, 2, limits::kMaxAmount, INT64_MAX, INT64_MIN});
  NewOrder order{.account = random_.Chance(90)
                                ? RandomAccount()
                                : random_.Pick<std::uint64_t>({0, kFundAccounts + 1}),
                 .symbol = market.id,
                 .price = RandomPrice(market),
                 .quantity = 10};
  SetContract spec = RandomSpec(market);
  switch (random_.Between(0, 19)) {
    case 0:
      return Bytes(CancelReplace{.order = order, .cancel_order_id = 1});
    case 1:
      return Bytes(PlaceOrderList{
          .account = order.account, .symbol = market.id, .working = order, .first = order});
    case 2:
      return Bytes(PostPrice{.feed = kFirstFeedAccount + As<std::uint32_t>(random_.Between(0, 4)),
                             .symbol = symbol,
                             .number = random_.Chance(30) ? 1 : ++last_number_,
                             .feed_time_ns = random_.Chance(50) ? now_ns_ : odd,
                             .price = random_.Chance(50) ? market.price : odd});
    case 3:
    case 4:
      return Bytes(ChangeHolding{.account = order.account,
                                 .symbol = symbol,
                                 .change = As<std::uint8_t>(random_.Between(7, 14)),
                                 .value = odd,
                                 .side = As<std::uint8_t>(random_.Between(0, 3))});
    case 5:
      return Bytes(DelistContract{.symbol = kSpotSymbol});
    case 6:
      return Bytes(SetSymbolRules{.symbol = market.id, .rules = {.price_range_ppm = 1}});
    case 7:
      spec.tiers.push_back({.floor = odd, .max_leverage = 1, .maintenance_ppm = 100'000});
      return Bytes(spec);
    case 8:
      spec.feeds.push_back({.account = kFirstFeedAccount + As<std::uint32_t>(random_.Between(3, 4)),
                            .weight = As<std::uint16_t>(random_.Between(0, 1)),
                            .is_own_market = As<std::uint16_t>(random_.Between(0, 1))});
      return Bytes(spec);
    case 9:
      (random_.Chance(50) ? spec.cap : spec.interest) = odd;
      spec.hours = random_.Pick<std::uint16_t>({0, 1, 5});
      return Bytes(spec);
    case 10:
      spec.symbol = random_.Chance(50) ? kSpotSymbol : 9;
      spec.fund = random_.Pick<std::uint64_t>({0, 1});
      return Bytes(spec);
    case 11:
      order.display = 1;
      break;
    case 12:
      order.peg = 1;
      break;
    case 13:
      order.stp = 5;
      break;
    case 14:
      order.holding_side = As<std::uint8_t>(random_.Between(0, 3));
      order.reduce_only = random_.Chance(50);
      break;
    case 15:
      order.type = kMarket;
      order.quote_quantity = odd;
      break;
    case 16:
      order.quantity = random_.Chance(50) ? odd : PowerOfTen(As<int>(random_.Between(6, 12)));
      break;
    case 17:
      order.price = odd;
      break;
    case 18:
      AddTrigger(market, order);
      order.trailing_delta = random_.Chance(50) ? 100 : 0;
      order.holding_side = As<std::uint8_t>(random_.Between(0, 2));
      break;
    default:
      order.symbol = symbol;
      order.type = As<std::uint8_t>(random_.Between(0, 8));
      order.side = As<std::uint8_t>(random_.Between(0, 3));
  }
  return Bytes(order);
}

Message ContractGenerator::RandomQuery() {
  return Bytes(Query{.account = RandomAccount(),
                     .kind = random_.Pick<std::uint8_t>({10, 10, 10, 10, 10, 2, 3, 4})});
}

}  // namespace lockstep::testing
