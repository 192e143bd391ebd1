#include "testing/differential/generator.h"

#include <algorithm>
#include <bit>

#include "base/limits.h"
#include "base/power_of_ten.h"
#include "base/time_units.h"
#include "engine/book/price_window.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/rules.h"

namespace lockstep::testing {
namespace {

constexpr std::int64_t kHugeNumbers[] = {(std::int64_t{1} << 62) - 1,
                                         std::int64_t{1} << 62,
                                         INT64_MAX,
                                         4'000'000'000'000'000,
                                         -1,
                                         INT64_MIN};
// Quantities may be extreme, so sums may wrap.
std::int64_t WrappingSum(std::int64_t a, std::int64_t b) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

constexpr std::int64_t kDayNs = 86'400 * kNsPerSecond;
constexpr std::int64_t kLatestNs = 36'500 * kDayNs;
constexpr int kAccounts = 4;
constexpr int kSymbols = 3;
constexpr int kAssets = 3;

}  // namespace

std::uint64_t Random::Next() {
  state_ += 0x9e3779b97f4a7c15U;
  std::uint64_t z = state_;
  z = (z ^ (z >> 30U)) * 0xbf58476d1ce4e5b9U;
  z = (z ^ (z >> 27U)) * 0x94d049bb133111ebU;
  return z ^ (z >> 31U);
}

std::int64_t Random::Between(std::int64_t min, std::int64_t max) {
  const auto width = static_cast<std::uint64_t>(max - min) + 1;
  return min + static_cast<std::int64_t>(Next() % width);
}

std::int64_t Random::Magnitude(std::int64_t min, std::int64_t max) {
  const auto bits = [](std::int64_t number) {
    return static_cast<std::int64_t>(std::bit_width(static_cast<std::uint64_t>(number)));
  };
  const std::int64_t first = std::int64_t{1} << (Between(bits(min), bits(max)) - 1);
  return Between(std::max(min, first), std::min(max, first - 1 + first));
}

Generator::Generator(std::uint64_t seed, Numbers numbers) : random_(seed), numbers_(numbers) {
  limits_.max_accounts = static_cast<std::uint32_t>(random_.Between(5, 7));
  limits_.max_assets = static_cast<std::uint32_t>(random_.Between(3, 5));
  limits_.max_symbols = static_cast<std::uint32_t>(random_.Between(3, 5));
  limits_.max_orders = static_cast<std::uint32_t>(random_.Pick<std::int64_t>({6, 20, 60, 200}));
  limits_.max_account_symbols = static_cast<std::uint32_t>(random_.Pick<std::int64_t>({6, 40}));
  limits_.max_requests = static_cast<std::uint32_t>(random_.Pick<std::int64_t>({8, 200}));
  limits_.max_sources = static_cast<std::uint32_t>(random_.Between(2, 4));
  limits_.newest_rules = UINT32_MAX;
  limits_.writes_postings = false;
  limits_.fills_per_order = 2 + static_cast<std::uint32_t>(seed % 7);
  rich_ = random_.Chance(60);
  middle_price_ = random_.Pick<std::int64_t>({10, 100, 100, 1'000, 123'457});
  step_cost_ = middle_price_;
}

CreateSymbol Generator::RandomScales(int base_scale, int quote_scale) {
  if (numbers_ == Numbers::kAny) {
    const std::int64_t quantity_scale = random_.Between(0, base_scale);
    const std::int64_t max =
        limits::kMaxPriceScale - std::max<std::int64_t>(0, quantity_scale - quote_scale);
    return {.price_scale = static_cast<std::uint8_t>(random_.Between(0, max)),
            .quantity_scale = static_cast<std::uint8_t>(quantity_scale)};
  }
  const auto quantity_scale =
      static_cast<std::uint8_t>(random_.Between(0, std::min(base_scale, 4)));
  const std::int64_t max = std::min<std::int64_t>(8, quote_scale + 8 - quantity_scale);
  // Exact notionals in half of the runs; otherwise a remainder of one to three digits.
  const std::int64_t wanted =
      quote_scale - quantity_scale + (random_.Chance(50) ? 0 : random_.Between(1, 3));
  return {.price_scale = static_cast<std::uint8_t>(std::clamp<std::int64_t>(wanted, 0, max)),
          .quantity_scale = quantity_scale};
}

void Generator::DrawMagnitudes(const CreateSymbol& symbol, int base_scale, int quote_scale) {
  constexpr std::int64_t kLargest = limits::kMaxAmount / 256;
  const model::Notional notional(quote_scale, symbol.price_scale, symbol.quantity_scale);
  const std::int64_t max_step = kLargest / PowerOfTen(base_scale - symbol.quantity_scale);
  do {
    tick_ = random_.Chance(40) ? 1 : random_.Magnitude(1, kLargest / 10);
    middle_price_ = random_.Magnitude(10, kLargest / tick_) * tick_;
    step_ = random_.Chance(5) ? max_step : random_.Magnitude(1, max_step);
  } while (notional.Ceil(middle_price_, step_) > kLargest);
  step_cost_ = model::Narrow(notional.Ceil(middle_price_, step_));
}

std::vector<Step> Generator::Opening() {
  std::vector<Step> steps;
  const auto add = [&](Message message) {
    steps.push_back({StepKind::kCommand, now_ns_, std::move(message)});
  };
  const bool is_any = numbers_ == Numbers::kAny;
  // The other runs activate newer rules under open orders. Symbols with the finest ticks need them.
  if (is_any && random_.Chance(75)) {
    add(Bytes(ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
  }
  std::vector<std::uint8_t> scales;
  for (std::uint32_t asset = 1; asset <= kAssets; ++asset) {
    scales.push_back(static_cast<std::uint8_t>(is_any ? random_.Between(0, limits::kMaxScale)
                                                      : random_.Pick<int>({0, 1, 2, 4, 8})));
    add(Bytes(
        CreateAsset{.asset = asset, .name = "A" + std::to_string(asset), .scale = scales.back()}));
  }
  for (std::uint32_t symbol = 1; symbol <= kSymbols; ++symbol) {
    const std::uint32_t base = symbol;
    const std::uint32_t quote = symbol % kAssets + 1;
    const int base_scale = scales[base - 1];
    const int quote_scale = scales[quote - 1];
    CreateSymbol command = RandomScales(base_scale, quote_scale);
    command.symbol = symbol;
    command.name = "S" + std::to_string(symbol);
    command.base_asset = base;
    command.quote_asset = quote;
    if (is_any && symbol == 1) {
      DrawMagnitudes(command, base_scale, quote_scale);
    }
    if (random_.Chance(50)) {
      command.rules = RandomRules();
    }
    add(Bytes(command));
  }
  for (std::uint64_t account = 1; account <= kAccounts; ++account) {
    add(Bytes(CreateAccount{.target = account}));
    for (std::uint32_t asset = 1; asset <= kAssets; ++asset) {
      const std::int64_t amount =
          rich_                  ? (is_any ? limits::kMaxAmount / kAccounts : 1'000'000'000'000'000)
          : is_any && asset == 2 ? random_.Between(1, 60 * step_cost_)
          : is_any               ? random_.Magnitude(step_, limits::kMaxAmount / kAccounts)
                                 : random_.Between(1, 20'000);
      add(Bytes(AdjustBalance{.target = account,
                              .asset = asset,
                              .amount = amount,
                              .source = 1,
                              .number = next_number_++}));
    }
  }
  return steps;
}

Step Generator::Next(const model::ModelEngine& model) {
  if (random_.Chance(2)) {
    return {StepKind::kQuery, now_ns_, RandomQuery(model)};
  }
  if (numbers_ == Numbers::kSmall && middle_price_ > kWindowPrices &&
      random_.Between(0, 999) == 0) {
    // Jump beyond the book's price window.
    middle_price_ = random_.Between(kWindowPrices + 1, 10 * std::int64_t{kWindowPrices});
    step_cost_ = middle_price_;
  }
  now_ns_ += random_.Between(0, kNsPerSecond / 100);
  if (random_.Chance(1)) {
    now_ns_ += random_.Pick<std::int64_t>({-kNsPerSecond, 30 * kNsPerSecond, 120 * kNsPerSecond});
  }
  if (random_.Between(0, 2'999) == 0 && now_ns_ < kLatestNs) {
    now_ns_ += kDayNs * (random_.Chance(80) ? 1 : random_.Between(1, 33));
  }
  Message command = AnyCommand(model);
  if (random_.Chance(1)) {
    command = Garbage(std::move(command));
  }
  return {random_.Chance(20) ? StepKind::kJoined : StepKind::kCommand, now_ns_, std::move(command)};
}

Message Generator::AnyCommand(const model::ModelEngine& model) {
  const std::int64_t dice = random_.Between(0, 999);
  if (dice < 330) {
    return Bytes(RandomOrder(model));
  }
  if (dice < 400) {
    return RandomList(model);
  }
  if (dice < 480) {
    return RandomReprice(model);
  }
  const Target target = RandomTarget(model);
  const bool by_id = random_.Chance(70);
  const bool by_client_id = !by_id || random_.Chance(30);
  const std::uint64_t order_id = by_id ? target.order_id : 0;
  const std::string orig = by_client_id ? target.client_order_id : "";
  // Two of the values restrict a cancel; the others must not.
  const auto only_in_status = static_cast<std::uint8_t>(dice % 10);
  if (dice < 590) {
    return Bytes(CancelOrder{.account = target.account,
                             .symbol = target.symbol,
                             .order_id = order_id,
                             .orig_client_order_id = orig,
                             .client_order_id = RandomClientId(),
                             .origin = RandomOrigin(),
                             .only_in_status = only_in_status});
  }
  if (dice < 595) {
    return Bytes(CancelAllAfter{
        .account = RandomAccount(),
        .countdown_ms = random_.Pick<std::uint32_t>({0, 1, 20, 20, 1'000, 60'000, UINT32_MAX}),
        .origin = RandomOrigin()});
  }
  if (dice < 605) {
    return Bytes(CancelAll{.account = RandomAccount(),
                           .symbol = random_.Chance(30) ? 0 : RandomSymbol(),
                           .reason = static_cast<std::uint8_t>(random_.Between(0, 12)),
                           .origin = RandomOrigin(),
                           .side = static_cast<std::uint8_t>(random_.Pick<int>({0, 0, 1, 2, 3}))});
  }
  if (dice < 685) {
    return Bytes(AmendOrder{
        .account = target.account,
        .symbol = target.symbol,
        .order_id = order_id,
        .new_quantity = random_.Chance(90) ? target.quantity - random_.Between(0, target.leaves)
                                           : WrappingSum(RandomQuantity(), -1),
        .orig_client_order_id = orig,
        .client_order_id = RandomClientId(),
        .origin = RandomOrigin()});
  }
  if (dice < 800) {
    std::int64_t new_quantity = random_.Chance(50) ? 0
                                                   : WrappingSum(target.quantity - target.leaves,
                                                                 WrappingSum(RandomQuantity(), -1));
    // Before rules 8 an iceberg may grow to any number of slices, and a taker visits each one.
    if (target.display != 0 && new_quantity / 200 > target.display) {
      new_quantity = target.display * random_.Between(99, 102);
    }
    return Bytes(
        ReplaceOrder{.account = target.account,
                     .symbol = target.symbol,
                     .order_id = order_id,
                     .new_price = random_.Chance(30) ? 0 : RandomPrice(model, target.symbol),
                     .new_quantity = new_quantity,
                     .orig_client_order_id = orig,
                     .origin = RandomOrigin()});
  }
  if (dice < 890) {
    CancelReplace command;
    command.order = RandomOrder(model);
    if (random_.Chance(90)) {
      command.order.account = target.account;
      command.order.symbol = target.symbol;
      command.order.price = command.order.price == 0 ? 0 : RandomPrice(model, target.symbol);
    }
    command.cancel_order_id = order_id;
    command.cancel_client_order_id = orig;
    command.only_in_status = only_in_status;
    command.mode = static_cast<std::uint8_t>(random_.Chance(95) ? random_.Between(0, 1)
                                                                : random_.Between(2, 255));
    return Bytes(command);
  }
  if (dice < 930) {
    return RandomFunds(random_.Chance(35));
  }
  if (dice < 950) {
    return RandomTransfer(model);
  }
  return AdminCommand(model);
}

NewOrder Generator::RandomOrder(const model::ModelEngine& model) {
  NewOrder order;
  order.account = RandomAccount();
  order.symbol = RandomSymbol();
  order.side = random_.Chance(50) ? kBuy : kSell;
  order.client_order_id = RandomClientId();
  order.origin = RandomOrigin();
  order.stp = static_cast<std::uint8_t>(random_.Between(0, 5));
  order.quantity = RandomQuantity();
  order.price = RandomPrice(model, order.symbol);
  const std::int64_t dice = random_.Between(0, 99);
  if (dice < 55) {
    order.time_in_force = kGtc;
  } else if (dice < 65) {
    order.time_in_force = kIoc;
  } else if (dice < 75) {
    order.time_in_force = kFok;
  } else if (dice < 85) {
    order.type = kLimitMaker;
  } else {
    order.type = kMarket;
    order.time_in_force = kIoc;
    order.price = 0;
    if (random_.Chance(60)) {
      order.quantity = 0;
      order.quote_quantity =
          random_.Chance(95)
              ? random_.Between(1, model::Narrow(std::min<model::Wide>(
                                       model::Wide{step_cost_} * 12 *
                                           random_.Pick<std::int64_t>({1, 1, 10, 1'000}),
                                       limits::kMaxAmount)))
              : random_.Pick(std::vector(std::begin(kHugeNumbers), std::end(kHugeNumbers)));
    }
  }
  if (random_.Chance(25)) {
    AddTrigger(model, order);
  }
  if (order.time_in_force == kGtc && order.price != 0 && random_.Chance(15)) {
    order.display = random_.Chance(97)
                        ? random_.Between(1, std::max<std::int64_t>(order.quantity, 1))
                        : RandomQuantity();
  }
  if (order.type != kMarket && random_.Chance(12)) {
    order.peg = RandomPeg();
    order.price = random_.Chance(70) ? 0 : order.price;
  }
  if (random_.Chance(10)) {
    order.strategy = {.id = random_.Between(0, 3), .type = random_.Between(0, 1) * 1'000'000};
  }
  if (random_.Chance(4)) {  // set one field that does not belong to this type
    switch (random_.Between(0, 8)) {
      case 8:
        order.display = random_.Between(-1, 2);
        break;
      case 7:
        order.trigger = random_.Between(-1, 1);
        break;
      case 0:
        order.side = static_cast<std::uint8_t>(random_.Between(0, 255));
        break;
      case 1:
        order.type = static_cast<std::uint8_t>(random_.Between(0, 255));
        break;
      case 2:
        order.time_in_force = static_cast<std::uint8_t>(random_.Between(0, 4));
        break;
      case 3:
        order.stp = static_cast<std::uint8_t>(random_.Between(0, 255));
        break;
      case 4:
        order.quote_quantity = random_.Between(-1, 1);
        break;
      case 5:
        order.price = random_.Between(-1, 1);
        break;
      default:
        order.quantity = random_.Between(-1, 0);
        break;
    }
  }
  return order;
}

// Usually a level that exists.
std::uint8_t Generator::RandomPeg() {
  if (random_.Chance(3)) {
    return static_cast<std::uint8_t>(random_.Between(0, 255));
  }
  return static_cast<std::uint8_t>(random_.Pick<int>({1, 128}) +
                                   (random_.Chance(60) ? 0 : random_.Between(1, 3)));
}

// Turns the order into a conditional order. The trigger is usually near the last price, on the
// valid side.
void Generator::AddTrigger(const model::ModelEngine& model, NewOrder& order) {
  order.type = static_cast<std::uint8_t>(random_.Between(kStopLoss, kTakeProfitLimit));
  const bool has_limit = order.type == kStopLossLimit || order.type == kTakeProfitLimit;
  const bool is_stop = order.type == kStopLoss || order.type == kStopLossLimit;
  const auto symbol = model.symbols().find(order.symbol);
  const std::int64_t last = symbol == model.symbols().end() ? 0 : symbol->second.last_trade_price;
  const std::int64_t distance =
      random_.Between(0, 5) * tick_ * (is_stop == (order.side == kBuy) ? 1 : -1);
  order.trigger =
      random_.Chance(3) ? RandomPrice(model, order.symbol) : WrappingSum(last, distance);
  if (random_.Chance(40)) {
    order.trailing_delta = static_cast<std::uint32_t>(random_.Chance(3) ? random_.Between(0, 3'000)
                                                                        : random_.Between(10, 600));
    order.trigger = random_.Chance(60) ? 0 : order.trigger;
  }
  order.price = has_limit ? RandomPrice(model, order.symbol) : 0;
  order.time_in_force =
      has_limit && random_.Chance(25) ? random_.Pick<std::uint8_t>({kIoc, kFok}) : kGtc;
  order.quote_quantity = 0;
  order.quantity = order.quantity == 0 ? RandomQuantity() : order.quantity;
}

// Usually a valid order list with prices near the last price.
Message Generator::RandomList(const model::ModelEngine& model) {
  const std::uint32_t symbol_id = RandomSymbol();
  const auto symbol = model.symbols().find(symbol_id);
  const bool is_known = symbol != model.symbols().end();
  if (is_known && !symbol->second.lists.empty() && random_.Chance(15)) {
    auto list = symbol->second.lists.begin();
    std::advance(list,
                 random_.Between(0, static_cast<std::int64_t>(symbol->second.lists.size()) - 1));
    const bool by_id = random_.Chance(60);
    return Bytes(CancelOrderList{
        .account = random_.Chance(95) ? list->second.account : RandomAccount(),
        .symbol = symbol_id,
        .list_id = by_id ? list->first : 0,
        .orig_client_order_id = !by_id || random_.Chance(30) ? list->second.client_id : "",
        .client_order_id = RandomClientId(),
        .origin = RandomOrigin()});
  }
  PlaceOrderList command{.account = RandomAccount(),
                         .symbol = symbol_id,
                         .client_order_id = RandomClientId(),
                         .origin = RandomOrigin()};
  const std::int64_t last = is_known && symbol->second.last_trade_price != 0
                                ? symbol->second.last_trade_price
                                : middle_price_;
  const auto order = [&](std::uint8_t type, std::uint8_t side) {
    NewOrder one = RandomOrder(model);
    one.type = type;
    one.side = side;
    one.time_in_force = kGtc;
    one.quantity = one.quantity <= 0 ? RandomQuantity() : one.quantity;
    one.trailing_delta = 0;
    one.trigger = 0;
    one.peg = 0;
    one.price = WrappingSum(last, random_.Between(-3, 3) * tick_);
    if (type == kStopLoss || type == kTakeProfit) {
      one.price = 0;
      one.display = 0;
    }
    if (type > kLimitMaker) {
      const bool rises = (type <= kStopLossLimit) == (side == kBuy);
      one.trigger = WrappingSum(last, random_.Between(1, 4) * (rises ? tick_ : -tick_));
      if (random_.Chance(25)) {
        one.trailing_delta = static_cast<std::uint32_t>(random_.Between(10, 600));
        one.trigger = random_.Chance(50) ? 0 : one.trigger;
      }
    }
    if (type == kMarket) {
      one.price = 0;
      one.display = 0;
      one.time_in_force = kIoc;
    } else if (one.price != 0 && random_.Chance(12)) {
      one.peg = type == kLimitMaker && random_.Chance(90) ? 1 : RandomPeg();
      one.price = random_.Chance(70) ? 0 : one.price;
    }
    return one;
  };
  const std::uint8_t side = random_.Chance(50) ? kBuy : kSell;
  if (random_.Chance(70)) {
    command.first = order(random_.Pick<std::uint8_t>({kStopLoss, kStopLossLimit}), side);
    command.second =
        order(random_.Pick<std::uint8_t>({kLimitMaker, kLimitMaker, kTakeProfit, kTakeProfitLimit}),
              side);
    command.second.quantity = command.first.quantity;
    command.second.display = std::min(command.second.display, command.second.quantity);
    if (command.second.type == kLimitMaker && command.second.price != 0) {
      command.second.price =
          WrappingSum(last, random_.Between(1, 4) * (side == kSell ? tick_ : -tick_));
    }
  } else {
    command.first = order(random_.Pick<std::uint8_t>({kLimit, kMarket, kLimitMaker, kStopLoss,
                                                      kStopLossLimit, kTakeProfit}),
                          side);
  }
  if (command.second.type == 0 || random_.Chance(50)) {
    command.working = order(random_.Pick<std::uint8_t>({kLimit, kLimit, kLimitMaker}),
                            random_.Chance(80) ? static_cast<std::uint8_t>(3 - side) : side);
    command.working.time_in_force = command.working.type == kLimit && random_.Chance(15)
                                        ? random_.Pick<std::uint8_t>({kIoc, kFok})
                                        : kGtc;
  }
  if (command.working.type != 0 && random_.Chance(35)) {  // the legs sell what is bought
    command.first.quantity = 0;
    command.second.quantity = random_.Chance(97) ? 0 : RandomQuantity();
  }
  if (random_.Chance(4)) {  // an arbitrary order, valid or not
    (random_.Chance(50) ? command.first : command.working) = RandomOrder(model);
  }
  return Bytes(command);
}

// The most frequent command in real markets, for which the engine has a fast path: the owner
// reprices an order by its id alone. Half of these commands deviate from that pattern in one field.
Message Generator::RandomReprice(const model::ModelEngine& model) {
  const Target target = RandomTarget(model);
  ReplaceOrder reprice{
      .account = target.account,
      .symbol = target.symbol,
      .order_id = target.order_id,
      .new_price = WrappingSum(target.price, random_.Pick<std::int64_t>({-2, -1, 1, 2}) * tick_),
      .new_quantity = 0,
      .orig_client_order_id = "",
      .origin = RandomOrigin()};
  switch (random_.Between(0, 25)) {
    case 0:
      reprice.account = RandomAccount();
      break;
    case 1:
      reprice.symbol = RandomSymbol();
      break;
    case 2:
      ++reprice.order_id;
      break;
    case 3:
      reprice.order_id = 0;
      reprice.orig_client_order_id = target.client_order_id;
      break;
    case 4:
      reprice.orig_client_order_id = target.client_order_id;
      break;
    case 5:
      reprice.new_price = target.price;
      break;
    case 6:  // may cross, or leave the price window
      reprice.new_price = RandomPrice(model, target.symbol);
      break;
    case 7:
      reprice.new_quantity = target.quantity;
      break;
    case 8:
      reprice.new_quantity = WrappingSum(target.quantity, random_.Between(-2, 2));
      break;
    case 9:
    case 10:  // the last price that does not cross, or the first one that does
      reprice.new_price = WrappingSum(BestOppositePrice(model, target), random_.Between(-1, 1));
      break;
    case 11:  // the first price outside the window, or the last one inside
      reprice.new_price = WrappingSum(target.price, random_.Pick<std::int64_t>({-1, 1}) *
                                                        (kWindowPrices - random_.Between(0, 1)));
      break;
    case 12:  // more than the filters, the funds or the arithmetic allow
      reprice.new_price =
          random_.Pick(std::vector(std::begin(kHugeNumbers), std::end(kHugeNumbers)));
      break;
    default:
      break;
  }
  return Bytes(reprice);
}

std::int64_t Generator::BestOppositePrice(const model::ModelEngine& model, const Target& target) {
  const auto symbol = model.symbols().find(target.symbol);
  if (symbol == model.symbols().end() || !symbol->second.orders.contains(target.order_id)) {
    return target.price;
  }
  const bool buys = symbol->second.orders.at(target.order_id).IsBuy();
  std::int64_t best = target.price;
  bool is_found = false;
  for (const auto& [id, other] : symbol->second.orders) {
    if (other.IsBuy() != buys && (!is_found || (buys ? other.price < best : other.price > best))) {
      best = other.price;
      is_found = true;
    }
  }
  return best;
}

Generator::Target Generator::RandomTarget(const model::ModelEngine& model) {
  Target target;
  target.account = RandomAccount();
  target.symbol = RandomSymbol();
  const auto symbol = model.symbols().find(target.symbol);
  if (symbol != model.symbols().end() && !symbol->second.orders.empty()) {
    auto order = symbol->second.orders.begin();
    std::advance(order,
                 random_.Between(0, static_cast<std::int64_t>(symbol->second.orders.size()) - 1));
    target.order_id = order->first;
    target.client_order_id = order->second.client_order_id;
    target.price = order->second.price;
    target.quantity = order->second.quantity;
    target.leaves = order->second.leaves;
    target.display = order->second.display;
    if (random_.Chance(92)) {
      target.account = order->second.account;
    }
  }
  if (random_.Chance(6)) {
    target.order_id = static_cast<std::uint64_t>(random_.Between(0, 40));
  }
  if (random_.Chance(6)) {
    target.client_order_id = RandomClientId();
  }
  return target;
}

std::int64_t Generator::RandomPrice(const model::ModelEngine& model, std::uint32_t symbol) {
  if (random_.Chance(1)) {
    return random_.Pick(std::vector(std::begin(kHugeNumbers), std::end(kHugeNumbers)));
  }
  std::int64_t price = middle_price_ + random_.Between(-4, 4) * tick_;
  if (random_.Chance(8)) {
    price = random_.Between(1, middle_price_ * 3);
  }
  const auto found = model.symbols().find(symbol);
  if (found != model.symbols().end() && found->second.filters.tick_multiple > 1 &&
      random_.Chance(85)) {
    price -= price % found->second.filters.tick_multiple;
  }
  return price;
}

std::int64_t Generator::RandomQuantity() {
  if (random_.Chance(1)) {
    return random_.Pick(std::vector(std::begin(kHugeNumbers), std::end(kHugeNumbers)));
  }
  const std::int64_t steps =
      random_.Chance(70) ? 2 * random_.Between(1, 6) : random_.Between(1, 40);
  return step_ > 1 && random_.Chance(25) ? random_.Magnitude(1, steps * step_) : steps * step_;
}

SymbolRules Generator::RandomRules() {
  SymbolRules rules;
  rules.maker_fee_ppm =
      static_cast<std::int32_t>(random_.Pick<std::int64_t>({0, -500, -33'333, 1'000, 250'000}));
  rules.taker_fee_ppm =
      static_cast<std::int32_t>(random_.Pick<std::int64_t>({0, 1'000, 77'777, 500'000, -100}));
  const auto on = [&](auto value) { return random_.Chance(25) ? value : decltype(value){0}; };
  rules.min_price = on(middle_price_ - 3 * tick_);
  rules.max_price = on(middle_price_ + 3 * tick_);
  rules.tick_multiple = on(random_.Between(1, 3) * tick_);
  rules.min_quantity = on(random_.Between(1, 6) * step_);
  rules.max_quantity = on(random_.Between(8, 30) * step_);
  rules.lot_multiple = on(random_.Between(1, 6) * step_);
  rules.min_notional = on(random_.Between(1, step_cost_ * 3));
  rules.max_notional = on(random_.Between(step_cost_ * 3, step_cost_ * 40));
  rules.bid_up_ppm = on(std::uint32_t{1'050'000});
  rules.bid_down_ppm = on(std::uint32_t{960'000});
  rules.ask_up_ppm = on(std::uint32_t{1'040'000});
  rules.ask_down_ppm = on(std::uint32_t{950'001});
  rules.max_open_orders = on(static_cast<std::uint32_t>(random_.Between(1, 6)));
  rules.price_range_ppm = on(static_cast<std::uint32_t>(random_.Between(9'000, 60'000)));
  // Often close to an account's balance, whatever the lot size.
  std::int64_t held = rich_ ? 1'000'000'000'000'000 : random_.Between(1, 20'000);
  for (std::int64_t digits = random_.Between(0, 8); digits > 0; --digits) {
    held /= 10;
  }
  rules.limits.max_position = on(held + random_.Between(1, 60));
  rules.limits.max_trigger_orders = on(static_cast<std::uint32_t>(random_.Between(1, 4)));
  rules.limits.max_icebergs = on(static_cast<std::uint32_t>(random_.Between(1, 3)));
  rules.limits.max_order_lists = on(static_cast<std::uint32_t>(random_.Between(1, 3)));
  return rules;
}

Message Generator::RandomFunds(bool withdraw) {
  AdjustBalance command;
  command.target = RandomAccount();
  command.asset = static_cast<std::uint32_t>(random_.Chance(97) ? random_.Between(1, kAssets)
                                                                : random_.Between(0, 9));
  command.amount =
      random_.Chance(90)
          ? random_.Between(1, rich_ ? 1'000'000'000 : 30'000)
          : random_.Pick(std::vector(std::begin(kHugeNumbers), std::end(kHugeNumbers)));
  command.source = static_cast<std::uint64_t>(random_.Chance(80) ? random_.Between(1, 2)
                                                                 : random_.Between(0, 6));
  command.number =
      random_.Chance(85)
          ? next_number_++
          : static_cast<std::uint64_t>(random_.Between(0, static_cast<std::int64_t>(next_number_)));
  command.withdraw = withdraw;
  command.origin = RandomOrigin();
  return Bytes(command);
}

// Mostly what a Coordinator would send: the next number, or the end of an open transfer.
Message Generator::RandomTransfer(const model::ModelEngine& model) {
  const std::string name =
      random_.Chance(97) ? random_.Pick<std::string>({"A", "B", "C"})
                         : random_.Pick<std::string>({"", "D", "no blanks", std::string(33, 'x')});
  const auto cluster = std::ranges::find(model.clusters(), name, &model::PeerCluster::name);
  const bool is_known = cluster != model.clusters().end();
  const auto asset =
      static_cast<std::uint32_t>(random_.Between(1, random_.Chance(3) ? 9 : kAssets));
  const std::int64_t amount =
      random_.Chance(95)
          ? random_.Between(0, rich_ ? 1'000'000'000'000 : 5'000)
          : random_.Pick(std::vector(std::begin(kHugeNumbers), std::end(kHugeNumbers)));
  const std::int64_t dice = random_.Between(0, 99);
  if (dice < 40) {
    return Bytes(TransferOut{.account = RandomAccount(),
                             .asset = asset,
                             .amount = amount,
                             .target = name,
                             .may_be_less = static_cast<std::uint8_t>(random_.Between(0, 2)),
                             .origin = RandomOrigin()});
  }
  const auto near = [&](std::uint64_t number) {
    return random_.Chance(80)
               ? number
               : number + 2 -
                     std::min(number + 2, static_cast<std::uint64_t>(random_.Between(0, 6)));
  };
  if (dice < 70) {
    TransferIn command{.source = name,
                       .number = near(is_known ? cluster->last_received + 1 : 1),
                       .settled = 0,
                       .target = RandomAccount(),
                       .account_status = static_cast<std::uint8_t>(random_.Chance(95) ? 1 : 2),
                       .asset = asset,
                       .asset_name = "A" + std::to_string(asset),
                       .asset_scale = 0,
                       .amount = amount,
                       .origin = RandomOrigin()};
    const auto known = model.assets().find(asset);
    if (known != model.assets().end() && random_.Chance(95)) {
      command.asset_scale = static_cast<std::uint8_t>(known->second.scale);
    }
    if (is_known && random_.Chance(30)) {
      command.settled =
          cluster->last_received -
          std::min(cluster->last_received, static_cast<std::uint64_t>(random_.Between(0, 4)));
    }
    return Bytes(command);
  }
  const bool has_open = is_known && !cluster->open.empty();
  return Bytes(EndTransfer{.target = name,
                           .number = near(has_open ? cluster->open.begin()->first : 1),
                           .credited = random_.Chance(60),
                           .origin = RandomOrigin()});
}

Message Generator::AdminCommand(const model::ModelEngine& model) {
  const Origin origin = RandomOrigin();
  // Halted symbols and disabled accounts are soon restored.
  for (const auto& [id, symbol] : model.symbols()) {
    if (symbol.status != sbe::TradingStatus::TRADING &&
        random_.Chance(symbol.IsCollecting() ? 5 : 60)) {
      return symbol.delist_ns != 0 && random_.Chance(70)
                 ? Bytes(DelistSymbol{.symbol = id, .relists = 1, .origin = origin})
                 : Bytes(SetSymbolStatus{.symbol = id, .origin = origin});
    }
  }
  for (const auto& [id, account] : model.accounts()) {
    if (account.status != sbe::AccountStatus::ACTIVE && random_.Chance(60)) {
      return Bytes(SetAccountStatus{.target = id, .origin = origin});
    }
  }
  const std::string name = random_.Pick<std::string>(
      {"", "A1", "S1", "bad name", "N1", "N2", "N3", "SixteenLongName1", "\x01"});
  switch (random_.Between(0, 15)) {
    case 14:
      return Bytes(RenameAsset{
          .asset = static_cast<std::uint32_t>(random_.Between(0, kAssets)),
          .name = random_.Chance(50) ? name : "R" + std::to_string(random_.Between(1, 9)),
          .origin = origin});
    case 15:
      return Bytes(DelistSymbol{
          .symbol = RandomSymbol(),
          .delist_ns = random_.Pick<std::int64_t>(
              {0, 0, now_ns_, now_ns_ + 1, now_ns_ + 2'500'000'000, -1, INT64_MAX}),
          .relists = static_cast<std::uint8_t>(random_.Chance(10) ? random_.Between(1, 2) : 0),
          .origin = origin});
    case 11:
      return Bytes(SetFeeTier{
          .tier = static_cast<std::uint32_t>(random_.Between(random_.Chance(5) ? 0 : 1, 10)),
          .asset = static_cast<std::uint32_t>(random_.Chance(90) ? 2 : random_.Between(0, kAssets)),
          .volume = random_.Between(random_.Chance(5) ? -1 : 0, 300),
          .maker_fee_ppm = static_cast<std::int32_t>(random_.Between(-3'000, 3'000)),
          .taker_fee_ppm = random_.Chance(3) ? INT32_MIN : 900,
          .origin = origin});
    case 12:
    case 13:
      return Bytes(SetAccountTerms{
          .target = RandomAccount(),
          .term = static_cast<std::uint8_t>(random_.Between(random_.Chance(5) ? 0 : 1, 3)),
          .maker_fee_ppm = static_cast<std::int32_t>(random_.Between(-3'000, 3'000)),
          .taker_fee_ppm = random_.Chance(3) ? INT32_MAX : 70'000,
          .trade_group = static_cast<std::uint32_t>(random_.Between(0, 2)),
          .origin = origin});
    case 0:
      return Bytes(CreateAsset{.asset = static_cast<std::uint32_t>(random_.Between(0, 8)),
                               .name = name,
                               .scale = static_cast<std::uint8_t>(random_.Between(0, 9)),
                               .origin = origin});
    case 1: {
      CreateSymbol command{
          .symbol = static_cast<std::uint32_t>(random_.Between(0, 8)),
          .name = name,
          .base_asset = static_cast<std::uint32_t>(random_.Between(1, kAssets + 1)),
          .quote_asset = static_cast<std::uint32_t>(random_.Between(1, kAssets + 1)),
          .price_scale = static_cast<std::uint8_t>(random_.Between(0, 9)),
          .quantity_scale = static_cast<std::uint8_t>(random_.Between(0, 4)),
          .status = static_cast<std::uint8_t>(random_.Between(0, 7)),
          .rules = RandomRules(),
          .origin = origin};
      command.rules.min_notional -= random_.Chance(5) ? 1'000'000'000 : 0;
      return Bytes(command);
    }
    case 2:
    case 3:
      return Bytes(SetSymbolStatus{.symbol = RandomSymbol(),
                                   .status = static_cast<std::uint8_t>(random_.Between(0, 7)),
                                   .origin = origin});
    case 4:
    case 5:
    case 6: {
      SetSymbolRules command{.symbol = RandomSymbol(), .rules = RandomRules(), .origin = origin};
      if (random_.Chance(30)) {
        command.rules = SymbolRules{.taker_fee_ppm = 1'000};
      }
      if (random_.Chance(5)) {
        command.rules.maker_fee_ppm = 1'000'001;
      }
      if (random_.Chance(5)) {
        command.rules.min_quantity = 9;
        command.rules.max_quantity = 8;
      }
      return Bytes(command);
    }
    case 7:
      return Bytes(CreateAccount{.target = static_cast<std::uint64_t>(random_.Between(0, 9)),
                                 .origin = origin});
    case 8:
      return Bytes(SetAccountStatus{.target = RandomAccount(),
                                    .status = static_cast<std::uint8_t>(random_.Between(0, 3)),
                                    .origin = origin});
    case 9:
      return RandomPoolSizes(origin);
    default:
      return Bytes(Tick{.origin = origin});
  }
}

// Mostly slightly larger than at the start, sometimes smaller, rarely garbage.
Message Generator::RandomPoolSizes(const Origin& origin) {
  const auto size = [this](std::uint32_t first) {
    return random_.Chance(3)
               ? UINT32_MAX
               : static_cast<std::uint32_t>(random_.Pick<std::int64_t>({0, 0, 0, 1, 2}) *
                                            (first / 2 + random_.Between(0, first)));
  };
  return Bytes(SetPoolSizes{.accounts = size(limits_.max_accounts),
                            .assets = size(limits_.max_assets),
                            .symbols = size(limits_.max_symbols),
                            .orders = size(limits_.max_orders),
                            .account_symbols = size(limits_.max_account_symbols),
                            .requests = size(limits_.max_requests),
                            .sources = size(limits_.max_sources),
                            .origin = origin});
}

Message Generator::RandomQuery(const model::ModelEngine& model) {
  const Target target = RandomTarget(model);
  Query query;
  query.account = target.account;
  // The model does not implement kinds 7 to 9, so kind 10 (positions) replaces 7.
  query.kind = static_cast<std::uint8_t>(random_.Between(1, 7));
  query.kind = query.kind == 7 ? std::uint8_t{10} : query.kind;
  query.symbol = random_.Chance(20) ? 0 : target.symbol;
  query.order_id = random_.Chance(70) ? target.order_id : 0;
  query.after_order_id = random_.Chance(50) ? 0 : target.order_id;
  query.max_rows = static_cast<std::uint32_t>(random_.Pick<std::int64_t>({0, 1, 2, 5, 2'000}));
  query.orig_client_order_id = random_.Chance(50) ? target.client_order_id : "";
  query.origin = RandomOrigin();
  return Bytes(query);
}

// A command that is truncated or has a corrupted byte.
Message Generator::Garbage(Message command) {
  switch (random_.Between(0, 3)) {
    case 0:
      command.resize(
          static_cast<std::size_t>(random_.Between(1, static_cast<std::int64_t>(command.size()))));
      break;
    case 1:
      command[static_cast<std::size_t>(random_.Between(0, 7))] =
          static_cast<std::byte>(random_.Between(0, 255));
      break;
    case 2:
      command[2] = static_cast<std::byte>(random_.Between(0, 120));
      break;
    default:
      command.back() = static_cast<std::byte>(random_.Between(0, 255));
      break;
  }
  if (command.size() >= kMessageHeaderBytes) {
    const std::uint16_t template_id = ReadMessageHeader(command).template_id;
    if (template_id == sbe::CommitRecords::sbeTemplateId() ||
        template_id == sbe::CopyTerm::sbeTemplateId() ||
        FamilyOf(template_id) == CommandFamily::kTimeline ||
        FamilyOf(template_id) == CommandFamily::kMigration ||
        FamilyOf(template_id) == CommandFamily::kContract) {
      command[2] = std::byte{0};  // this run covers no records, migrations or contracts
    }
  }
  return command;
}

Origin Generator::RandomOrigin() {
  Origin origin;
  if (random_.Chance(25)) {
    origin.request_low = static_cast<std::uint64_t>(random_.Between(1, 60));
    origin.request_high = random_.Chance(20) ? 1 : 0;
  }
  origin.session = static_cast<std::uint64_t>(random_.Between(0, 3));
  origin.node = static_cast<std::uint16_t>(random_.Between(0, 2));
  origin.received_ns = now_ns_ - random_.Between(0, 1'000);
  return origin;
}

std::string Generator::RandomClientId() {
  if (random_.Chance(1)) {
    return random_.Pick<std::string>({"no blanks", "caf\xc3\xa9", std::string(37, 'x'),
                                      std::string(200, 'y'), std::string(36, 'z')});
  }
  return random_.Chance(50) ? "" : std::string(1, static_cast<char>(random_.Between('a', 'h')));
}

std::uint64_t Generator::RandomAccount() {
  return static_cast<std::uint64_t>(random_.Chance(98) ? random_.Between(1, kAccounts)
                                                       : random_.Between(0, 9));
}

std::uint32_t Generator::RandomSymbol() {
  if (numbers_ == Numbers::kAny && random_.Chance(50)) {
    return 1;  // the magnitudes fit this symbol
  }
  return static_cast<std::uint32_t>(random_.Chance(98) ? random_.Between(1, kSymbols)
                                                       : random_.Between(0, 9));
}

}  // namespace lockstep::testing
