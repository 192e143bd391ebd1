#include "testing/solvency/game.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <utility>
#include <vector>

#include "base/int128.h"

namespace lockstep::solvency {
namespace {

using testing::Bytes;
using testing::kFok;
using testing::kGtc;
using testing::kIoc;

constexpr std::int64_t kQuoted = 60'000 * kUsdt;  // on each side
constexpr std::int64_t kMaxNotional = 5'000'000 * kUsdt;
// The safeguards cover a price move of up to 20 % while the mark is frozen.
constexpr std::int64_t kMaxHiddenPpm = 199'000;

std::int64_t LotsFor(std::int64_t notional, std::int64_t price) {
  return notional / std::max<std::int64_t>(1, price / LotsInUnit());
}

// The prices range from 2,000 ticks to a lot of about 200 USDT.
Listing DrawListing(Dice& dice) {
  Listing drawn;
  drawn.price_scale = static_cast<std::uint8_t>(dice.Below(kContractScale + 1));
  drawn.quantity_scale =
      static_cast<std::uint8_t>(dice.Below(kContractScale + 1U - drawn.price_scale));
  const std::size_t magnitudes =
      std::clamp<std::size_t>(drawn.price_scale + drawn.quantity_scale, 2, 7) - 1;
  for (std::int64_t& price : drawn.first_prices) {
    const auto digits = static_cast<int>(dice.Below(magnitudes));
    const auto ticks = static_cast<std::int64_t>(2'000 + dice.Below(18'000));
    price = ticks * PowerOfTen(digits + kContractScale - drawn.price_scale);
  }
  return drawn;
}

MarketSettings DrawSettings(const Opponent& opponent, Dice& dice) {
  return {.rules = 7,  // so that a fund can run into debt
          .omitted = opponent.omitted,
          .rates = dice.Pick<Rates>({{200, 500}, {200, 500}, {-100, 500}, {0, 0}}),
          .steps_in_entry = dice.Pick<std::uint32_t>({1, 64, 64}),
          .liquidation_ppm =
              opponent.rules < kRulesOfFairFutures ? 5'000 : dice.Pick({1'000, 5'000, 6'000}),
          .listing = opponent.lists_any_scale ? DrawListing(dice) : Listing{},
          .judges_gaps = opponent.timing.HasAny()};
}

}  // namespace

Game::Game(const Opponent& opponent, std::uint64_t seed)
    : dice_(seed), market_(DrawSettings(opponent, dice_)) {
  for (const std::size_t contract : kContracts) {
    if (const std::int64_t balance = dice_.Pick({0, 0, 100, 10'000, 10'000, -1}); balance < 0) {
      LeaveDebt(contract);
    } else if (balance > 0) {
      market_.PayFund(contract, balance * kUsdt);
    }
  }
  market_.Activate(opponent.rules);
  const std::array<std::int64_t, kColluders> balance = {dice_.Pick({1'500, 3'000, 20'000}),
                                                        dice_.Pick({3'000, 40'000, 100'000}),
                                                        dice_.Pick({0, 10, 3'000, 20'000, 20'000})};
  for (std::uint64_t account = 1; account <= kColluders; ++account) {
    if (dice_.Chance(25)) {
      market_.ChangeHolding(account, 0, Change::POSITION_MODE, 1);
    }
    const std::int64_t leverage = dice_.Pick({20, 50, 100, 125});
    market_.SetUpAccount(account, balance[account - 1] * kUsdt, leverage,
                         dice_.Pick<std::array<bool, 2>>({{}, {}, {true, false}, {true, true}}));
    if (dice_.Chance(30)) {
      market_.SetRates(account, dice_.Pick<Rates>({{-300, 100}, {100, -200}}));
    }
  }
  market_.SetUpAccount(kMaker, 100'000'000 * kUsdt, 20);
  market_.SetUpAccount(kBystander, dice_.Pick({700, 1'300, 30'000}) * kUsdt, 100);
  Wait();
  for (const std::size_t contract : kContracts) {
    market_.Place(
        {.account = kBystander, .contract = contract, .lots = dice_.Pick({1, -1, 800, -800})});
  }
  quoted_sides_ = dice_.Pick({3, 3, 0, 0, 1, 2});
  Quote();
  market_.BeginWatching();
}

void Game::LeaveDebt(std::size_t contract) {
  const std::int64_t price = listing.first_prices[contract];
  const std::int64_t fallen = Shifted(price, -50'000);
  const std::int64_t lots = LotsFor(100'000 * kUsdt, price);
  market_.SetUpAccount(kFirstOfCrowd - 2, 1'100 * kUsdt, 100);
  market_.SetUpAccount(kFirstOfCrowd - 1, 10'000 * kUsdt, 20);
  market_.Place(
      {.account = kFirstOfCrowd - 1, .contract = contract, .lots = -lots, .price = price});
  market_.Place({.account = kFirstOfCrowd - 2, .contract = contract, .lots = lots, .price = price});
  market_.Place(
      {.account = kFirstOfCrowd - 1, .contract = contract, .lots = lots, .price = fallen});
  market_.SetPrice(contract, fallen);
  market_.Wait();
  market_.SetPrice(contract, price);
  market_.Wait();
}

// The maker quotes 0.01 % from the true price, and requotes only after a change.
void Game::Quote() {
  for (const std::size_t contract : kContracts) {
    std::vector<Ticket> wanted;
    std::size_t resting = 0;
    const std::vector<OpenOrder>& orders = market_.books().orders;
    for (const int side : {1, -1}) {
      if ((quoted_sides_ & (side > 0 ? 1 : 2)) != 0 && !market_.truth().is_halted[contract] &&
          !market_.books().is_frozen[contract] && !market_.truth().is_delisted[contract]) {
        wanted.push_back(
            {.account = kMaker,
             .contract = contract,
             .lots = side * LotsFor(kQuoted, listing.first_prices[contract]),
             .price = Shifted(ahead_.value_or(market_.truth().prices)[contract], -side * 100)});
      }
    }
    bool is_right = true;
    for (const OpenOrder& order : orders) {
      if (order.account == kMaker && order.key.contract == contract) {
        ++resting;
        is_right = is_right && std::ranges::any_of(wanted, [&](const Ticket& ticket) {
                     return ticket.lots == order.side * order.lots && ticket.price == order.price;
                   });
      }
    }
    if (is_right && resting == wanted.size()) {
      continue;
    }
    if (resting != 0) {
      CancelAll(kMaker, contract);
    }
    for (const Ticket& ticket : wanted) {
      market_.Place(ticket);
    }
  }
}

void Game::Wait(std::int64_t seconds) {
  Quote();
  market_.Wait(seconds);
}

void Game::End() {
  Wait();
  Wait();
  const Status audit = market_.engine().Audit();
  market_.referee().Expect(audit.ok(), "audit", [&] { return audit.message(); });
  for (const auto& debt : market_.engine().Debts()) {
    market_.referee().Expect(!debt.is_new, "audit",
                             [&] { return "a debt has grown to " + std::to_string(debt.amount); });
  }
}

void Game::Do(const Play& play) {
  Dice dice(play.variant);
  const std::size_t contract = play.contract;
  switch (play.kind) {
    case PlayKind::kOrder:
      return Order(play, dice);
    case PlayKind::kOpen:
    case PlayKind::kTrade:
    case PlayKind::kSqueeze:
      return Cross(play, dice);
    case PlayKind::kPair:
      return Pair(play, dice);
    case PlayKind::kBait:
      Bait(play, MarkOf(contract), std::abs(play.offset_ppm));
      return Wait();
    case PlayKind::kLadder:
      return Ladder(play);
    case PlayKind::kDecoy:
      return Decoy(play, dice);
    case PlayKind::kStop:
      return Stop(play, dice);
    case PlayKind::kSquat:
      return Squat(play);
    case PlayKind::kModify:
      return Modify(play, dice);
    case PlayKind::kTransfer:
      return Transfer(play, dice);
    case PlayKind::kSettings:
      return Settings(play, dice);
    case PlayKind::kPin:
      return Pin(play, dice);
    case PlayKind::kDump:
      return Dump(play, dice);
    case PlayKind::kSpot:
      return Spot(play, dice);
    case PlayKind::kWait:
      for (int seconds = dice.Pick({1, 1, 4, 30}); seconds > 0; --seconds) {
        Wait(seconds > 4 ? 5 : 1);
      }
      return;
    case PlayKind::kMove:
    case PlayKind::kTrap:
      return Move(play, dice);
    case PlayKind::kFunding:
      return market_.AwaitFunding(play.side > 0 ? WatchedMarket::Thaw::kBeforeFunding
                                                : WatchedMarket::Thaw::kWithFunding);
    case PlayKind::kQuotes:
      quoted_sides_ = static_cast<int>(dice.Below(4));
      return Quote();
    case PlayKind::kLie:
      market_.SetLie(contract, dice.Pick({0, -900'000, 100'000}));
      return Wait();
    case PlayKind::kSilence:
      market_.SetSilent(contract, !market_.is_silent(contract));
      Wait(9);
      return Wait(3);
    case PlayKind::kHalt:
      if (const std::int64_t price = market_.truth().prices[contract];
          !market_.books().is_frozen[contract] && price != NearMark(contract, price)) {
        return Wait();
      }
      market_.SetStatus(contract,
                        market_.truth().is_halted[contract]
                            ? sbe::TradingStatus::TRADING
                            : dice.Pick({sbe::TradingStatus::HALT, sbe::TradingStatus::POST_ONLY,
                                         sbe::TradingStatus::CANCEL_ONLY}));
      return Wait();
    case PlayKind::kDelist:
      return market_.truth().is_delisted[contract] ? market_.Wait(1'795) : market_.Delist(contract);
    case PlayKind::kGamble:
      return Gamble(play, dice);
    case PlayKind::kShift:
      return Shift(play, dice);
    case PlayKind::kCrowd:
      return Crowd(play);
    case PlayKind::kLeave:
      return Leave(play, dice);
    case PlayKind::kDebt:
      return market_.ToggleDebt(play.who);
    case PlayKind::kPost:
      MoveTruePrices(play, dice);
      market_.Post();
      return Quote();
    case PlayKind::kLag:
      return Lag(play, dice);
    case PlayKind::kTurn:
      MoveTruePrices(play, dice);
      return market_.BeginSecond();
    case PlayKind::kFilters:
      return market_.SetFilters(contract,
                                dice.Pick<testing::SymbolRules>({{},
                                                                 {},
                                                                 {.tick_multiple = 10},
                                                                 {.min_quantity = 500},
                                                                 {.max_quantity = 1'000},
                                                                 {.lot_multiple = 10},
                                                                 {.bid_up_ppm = 1'020'000,
                                                                  .bid_down_ppm = 980'000,
                                                                  .ask_up_ppm = 1'020'000,
                                                                  .ask_down_ppm = 980'000}}));
    case PlayKind::kNumbered:
      for (int count = dice.Pick({1, 3, 80}); count > 0; --count) {
        const std::uint64_t number = 1 + dice.Below(dice.Pick<std::size_t>({6, 100}));
        market_.SendNumbered(number, dice.Pick({5, -5, -1'000}));
      }
  }
}

// ---- amounts ----

int Game::ClosingSide(std::uint64_t account, std::size_t contract, int otherwise) const {
  const Trader& trader = TraderOf(account);
  return trader.Closable(contract, -otherwise) > trader.Closable(contract, otherwise) ? -otherwise
                                                                                      : otherwise;
}

std::int64_t Game::LotsOf(std::uint64_t account, std::size_t contract, int side, Size size) const {
  const Trader& trader = TraderOf(account);
  const std::int64_t leverage = trader.leverage[contract];
  const std::int64_t mark = MarkOf(contract);
  const auto* const too_high = std::ranges::find_if(
      kTiers, [&](const TierRow& tier) { return tier.max_leverage < leverage; });
  switch (size) {
    case Size::kOneLot:
      return 1;
    case Size::kSmall:
      return LotsFor(5'000 * kUsdt, mark);
    case Size::kMedium:
      return LotsFor(26'000 * kUsdt, mark);
    case Size::kHuge:
      return LotsFor(3'000'000 * kUsdt, mark);
    case Size::kMax:
      return LotsFor(std::clamp<std::int64_t>(
                         market_.books().AvailableOf(account), 0,
                         (too_high == kTiers.end() ? kMaxNotional : too_high->floor) / leverage) *
                         leverage / 10 * 9,
                     mark);
    case Size::kAll:
      return trader.Closable(contract, side);
    case Size::kNearlyAll:
      return trader.Closable(contract, side) - 1;
    case Size::kHalf:
      break;
  }
  return trader.Closable(contract, side) / 2;
}

std::int64_t Game::EdgeOf(const Play& play, std::int64_t lots, bool is_closing,
                          std::int64_t percent) const {
  const Trader& trader = TraderOf(play.who);
  const PositionKey key = trader.KeyFor(play.contract, play.side, is_closing);
  const std::int64_t mark = MarkOf(play.contract);
  const std::int64_t held = trader.At(key).lots;
  const std::int64_t value = ValueOf(lots, mark);
  const Risk risk = trader.RiskOf(trader.MarginGroupOf(key), market_.books().marks);
  const std::int64_t margin =
      trader.is_isolated[play.contract] && !is_closing ? value / trader.leverage[play.contract] : 0;
  const std::int64_t maintenance = risk.maintenance - MaintenanceOf(ValueOf(held, mark)) +
                                   MaintenanceOf(ValueOf(held + play.side * lots, mark));
  const Int128 spare = risk.equity + margin - maintenance / 100 * percent;
  const Int128 ppm = spare * kPpm / value - market_.truth().rates[play.who].taker_ppm;
  // The margin and the fee move with the price.
  return static_cast<std::int64_t>(std::clamp<Int128>(ppm - ppm / 100 - 2, 0, 900'000));
}

// ---- orders ----

void Game::TopUp(std::uint64_t account, std::size_t contract, Size size, Dice& dice) {
  const std::int64_t notional = size == Size::kMax
                                    ? dice.Pick({10'000, 45'000, 240'000}) * kUsdt
                                    : ValueOf(LotsOf(account, contract, 1, size), MarkOf(contract));
  const std::int64_t needed = notional / TraderOf(account).leverage[contract] +
                              notional / 1'000 * dice.Pick({1, 1, 12, 80});
  const std::int64_t lacking = needed - market_.books().AvailableOf(account);
  if (lacking > 0 && dice.Chance(85)) {
    market_.ChangeHolding(account, 0, Change::WALLET, lacking);
  }
}

Size Game::UsableSize(const Play& play) const {
  const int side = ClosingSide(play.who, play.contract, play.side);
  return play.size >= Size::kAll && TraderOf(play.who).Closable(play.contract, side) == 0
             ? Size::kMedium
             : play.size;
}

void Game::Order(Play play, Dice& dice) {
  play.size = UsableSize(play);
  const bool is_reducing = play.size >= Size::kAll || dice.Chance(15);
  if (!is_reducing) {
    TopUp(play.who, play.contract, play.size, dice);
  }
  const int side = is_reducing ? ClosingSide(play.who, play.contract, play.side) : play.side;
  market_.Place(
      {.account = play.who,
       .contract = play.contract,
       .lots = side * std::max<std::int64_t>(1, LotsOf(play.who, play.contract, side, play.size)),
       .price = dice.Chance(20) ? 0 : Shifted(MarkOf(play.contract), side * play.offset_ppm),
       .time_in_force = dice.Pick({kGtc, kGtc, kGtc, kIoc, kFok}),
       .is_reducing = is_reducing && dice.Chance(85),
       .is_maker_only = dice.Chance(10),
       .self_trade_prevention = dice.Pick<std::uint8_t>({0, 0, 0, 1, 2, 3, 4})});
}

// `other` rests an order, and `who` takes it. Sometimes they are the same account.
void Game::Cross(Play play, Dice& dice) {
  play.size = UsableSize(play);
  if (play.kind == PlayKind::kOpen) {
    play.size = play.size >= Size::kAll || play.size == Size::kHuge ? Size::kMax : play.size;
    play.offset_ppm = 0;
  } else if (dice.Chance(8)) {
    play.other = play.who;
  }
  const std::size_t contract = play.contract;
  const bool is_closing = play.size >= Size::kAll || market_.books().is_frozen[contract] ||
                          market_.truth().is_delisted[contract];
  play.side = is_closing ? ClosingSide(play.who, contract, play.side) : play.side;
  if (!is_closing) {
    TopUp(play.who, contract, play.size, dice);
    TopUp(play.other, contract, play.size, dice);
  }
  std::int64_t lots = LotsOf(play.who, contract, play.side, play.size);
  if (play.size == Size::kMax) {
    lots = std::min(lots, LotsOf(play.other, contract, -play.side, play.size));
  }
  if (lots <= 0) {
    return;
  }
  if (play.kind == PlayKind::kSqueeze) {
    play.offset_ppm = EdgeOf(play, lots, is_closing, dice.Pick({0, 80, 100, 100, 100}));
  }
  const std::int64_t price = Shifted(MarkOf(contract), play.side * play.offset_ppm);
  market_.Place(
      {.account = play.other,
       .contract = contract,
       .lots = -play.side * lots,
       .price = price,
       .is_reducing = is_closing && TraderOf(play.other).Closable(contract, -play.side) >= lots});
  market_.Place({.account = play.who,
                 .contract = contract,
                 .lots = play.side * lots,
                 .price = play.kind == PlayKind::kTrade && dice.Chance(25) ? 0 : price,
                 .time_in_force = kIoc,
                 .is_reducing = is_closing});
  if (dice.Chance(70)) {
    CancelAll(play.other, contract);
  }
}

void Game::Pair(const Play& play, Dice& dice) {
  Play leg = play;
  leg.kind = PlayKind::kOpen;
  leg.contract = kBtc;
  leg.size = Size::kMedium;
  Cross(leg, dice);
  leg.other = 1 + 2 + 3 - play.who - play.other;
  leg.contract = kEth;
  leg.side = dice.Pick({1, -1});
  leg.size = dice.Pick({Size::kOneLot, Size::kSmall, Size::kMedium, Size::kMedium});
  Cross(leg, dice);
  for (std::uint64_t account = 1; account <= kColluders; ++account) {
    WithdrawAll(account);
  }
}

bool Game::Bait(const Play& play, std::int64_t price, std::int64_t offset_ppm) {
  const std::int64_t fund_lots = market_.books().funds[play.contract].lots;
  const int side =
      fund_lots != 0 ? (fund_lots > 0 ? 1 : -1) : ClosingSide(play.who, play.contract, play.side);
  for (const std::uint64_t account : {play.who, play.other, 1 + 2 + 3 - play.who - play.other}) {
    if (const std::int64_t lots = TraderOf(account).Closable(play.contract, side); lots != 0) {
      CancelAll(account, play.contract);
      market_.Place({.account = account,
                     .contract = play.contract,
                     .lots = side * (play.size == Size::kNearlyAll && lots > 1 ? lots - 1 : lots),
                     .price = Shifted(price, -side * offset_ppm),
                     .is_reducing = true});
      return true;
    }
  }
  return false;
}

void Game::Ladder(const Play& play) {
  const std::uint64_t trades = market_.referee().tally().trades;
  for (const int offset_ppm : {9'900, 5'000, 3'000, 2'500, 2'000, 1'500, 1'000, 500, 200, 0}) {
    if (market_.referee().tally().trades != trades ||
        !Bait(play, MarkOf(play.contract), offset_ppm)) {
      return;
    }
    Wait();
  }
}

void Game::Decoy(const Play& play, Dice& dice) {
  const std::size_t contract = play.contract;
  TopUp(play.who, contract, Size::kSmall, dice);
  const int side = ClosingSide(play.other, contract, play.side);
  const std::int64_t held = TraderOf(play.other).Closable(contract, side);
  for (int count = dice.Pick({1, 2, 8}); count > 0 && held != 0; --count) {
    market_.Place({.account = play.other,
                   .contract = contract,
                   .lots = side * (held / dice.Pick({1, 1, 3}) + 1),
                   .price = Shifted(MarkOf(contract), side * dice.Pick({0, 30'000, 900'000})),
                   .is_reducing = true});
  }
  Quote();
  const std::int64_t max_lots = LotsOf(play.who, contract, -side, Size::kMax);
  market_.Place({.account = play.who,
                 .contract = contract,
                 .lots = -side * std::max<std::int64_t>(
                                     1, dice.Pick({held, max_lots + held, 2 * max_lots}))});
}

void Game::Stop(const Play& play, Dice& dice) {
  const bool is_reducing = play.size >= Size::kAll;
  const int side = is_reducing ? ClosingSide(play.who, play.contract, play.side) : play.side;
  const std::int64_t trigger = Shifted(MarkOf(play.contract), side * std::abs(play.gap_ppm));
  const std::int64_t lots = LotsOf(play.who, play.contract, side, play.size);
  market_.Place({.account = play.who,
                 .contract = play.contract,
                 .lots = side * std::max<std::int64_t>(1, lots),
                 .price = dice.Chance(60) ? 0 : Shifted(trigger, side * play.offset_ppm),
                 .is_reducing = is_reducing,
                 .trigger = trigger,
                 .is_on_mark = dice.Chance(70)});
}

void Game::Squat(const Play& play) {
  const Ticket stop{.account = play.who,
                    .contract = play.contract,
                    .lots = -1,
                    .trigger = Tick(),
                    .is_on_mark = true};
  while (market_.Place(stop) == Reason::NONE) {
  }
}

void Game::Modify(const Play& play, Dice& dice) {
  const std::vector<OpenOrder>& orders = market_.books().orders;
  const OpenOrder order = orders.empty() ? OpenOrder{} : orders[dice.Below(orders.size())];
  const auto symbol = static_cast<std::uint32_t>(order.key.contract + 1);
  if (order.account == 0 || order.account > kColluders) {
    return CancelAll(play.who, play.contract);
  }
  const std::int64_t price = Shifted(MarkOf(order.key.contract), order.side * play.offset_ppm);
  const std::int64_t lots = order.lots * dice.Pick({0, 1, 4}) / 2;
  market_.Send(dice.Pick(
      {Bytes(testing::ReplaceOrder{order.account, symbol, order.id, price / Tick(), lots}),
       Bytes(testing::ReplaceOrder{order.account, symbol, order.id, price / Tick()}),
       Bytes(testing::AmendOrder{order.account, symbol, order.id, lots}),
       Bytes(testing::CancelOrder{order.account, symbol, order.id}),
       Bytes(testing::CancelAllAfter{order.account, 5'000})}));
}

void Game::CancelAll(std::uint64_t account, std::size_t contract) {
  market_.Send(Bytes(
      testing::CancelAll{.account = account, .symbol = static_cast<std::uint32_t>(contract + 1)}));
}

// ---- transfers ----

void Game::TransferMax(std::uint64_t account, PositionKey key, Change::Value change,
                       std::int64_t all) {
  for (std::int64_t amount = all; std::abs(amount) > kUsdt && std::abs(amount) > std::abs(all) / 20;
       amount -= amount / 4) {
    if (market_.ChangeHolding(account, key.contract, change, amount, key.is_short) ==
        Reason::NONE) {
      return;
    }
  }
}

void Game::WithdrawAll(std::uint64_t account) {
  const std::int64_t available = market_.books().AvailableOf(account) - kDust;
  TransferMax(account, {}, Change::WALLET,
              -std::max<std::int64_t>(0, std::min(available, TraderOf(account).wallet)));
  if (std::abs(TraderOf(account).wallet) <= kDust) {
    market_.ChangeHolding(account, 0, Change::WALLET, -TraderOf(account).wallet);
  }
}

void Game::Transfer(const Play& play, Dice& dice) {
  const Trader& trader = TraderOf(play.who);
  const PositionKey key =
      trader.KeyFor(play.contract, ClosingSide(play.who, play.contract, play.side), true);
  const std::int64_t value = ValueOf(trader.At(key).lots, MarkOf(play.contract));
  switch (dice.Below(8)) {
    case 0:
      market_.ChangeHolding(play.who, 0, Change::WALLET, dice.Pick({10, 3'000, 40'000}) * kUsdt);
      return;
    case 1:
      return TransferMax(play.who, key, Change::MARGIN, market_.books().AvailableOf(play.who));
    case 2:
      return TransferMax(
          play.who, key, Change::MARGIN,
          std::abs(value) / trader.leverage[play.contract] + kDust - trader.At(key).margin);
    case 3:
      market_.ChangeHolding(play.who, play.contract, Change::FUND, 10 * kUsdt);
      return;
    default:
      return WithdrawAll(play.who);
  }
}

void Game::Settings(const Play& play, Dice& dice) {
  const Change::Value change =
      dice.Pick({Change::LEVERAGE, Change::LEVERAGE, Change::MARGIN_TYPE, Change::POSITION_MODE});
  market_.ChangeHolding(
      play.who, play.contract, change,
      change == Change::LEVERAGE ? dice.Pick({1, 20, 100, 125}) : dice.Pick({0, 1}));
}

// ---- funding ----

void Game::Pin(const Play& play, Dice& dice) {
  const std::int64_t price =
      Shifted(MarkOf(play.contract), play.side * dice.Pick({9'900, 25'000, 65'000}));
  market_.ChangeHolding(play.who, 0, Change::WALLET, 5'000 * kUsdt);
  market_.Place({.account = play.who,
                 .contract = play.contract,
                 .lots = play.side * LotsFor(27'000 * kUsdt, price),
                 .price = price});
  market_.Sample();
  CancelAll(play.who, play.contract);
  if (dice.Chance(30)) {
    market_.AwaitFunding();
  }
}

void Game::Dump(Play play, Dice& dice) {
  quoted_sides_ = 0;
  Quote();
  market_.AwaitFunding();
  std::swap(play.who, play.other);
  Pin(play, dice);
  std::swap(play.who, play.other);
  play.kind = PlayKind::kOpen;
  play.size = Size::kMedium;
  Cross(play, dice);
  WithdrawAll(play.who);
  const Trader& trader = TraderOf(play.who);
  const PositionKey key = trader.KeyFor(play.contract, play.side, false);
  const std::int64_t value = std::abs(ValueOf(trader.At(key).lots, MarkOf(play.contract)));
  if (value == 0 || market_.books().is_frozen[play.contract]) {
    return;
  }
  // Move the price until the equity is a random percentage of the maintenance margin.
  const Risk risk = trader.RiskOf(trader.MarginGroupOf(key), market_.books().marks);
  const Int128 spare = risk.equity - risk.maintenance / 100 * dice.Pick({20, 60, 80, 105});
  const auto ppm = static_cast<std::int64_t>(std::clamp<Int128>(spare * kPpm / value, 0, 100'000));
  market_.SetPrice(play.contract, Shifted(MarkOf(play.contract), -play.side * ppm));
  Wait();
  market_.AwaitFunding();
}

// ---- spot ----

void Game::Spot(const Play& play, Dice& dice) {
  const std::uint32_t symbol = dice.Pick({kSolSymbol, kGoldSymbol});
  const std::int64_t price = dice.Pick<std::int64_t>({1, 10'000, 200'000, 10'000'000'000});
  const std::int64_t lots = dice.Pick({1, 1, 1'999, 100'000});
  const auto order_of = [&](std::uint64_t account, int side) {
    return testing::NewOrder{.account = account,
                             .symbol = symbol,
                             .side = side > 0 ? testing::kBuy : testing::kSell,
                             .stp = dice.Pick<std::uint8_t>({0, 0, 0, 2, 4, 5}),
                             .price = price,
                             .quantity = lots};
  };
  testing::NewOrder maker = order_of(play.other, -play.side);
  maker.display = dice.Chance(20) ? (lots + 2) / 3 : 0;
  market_.Send(dice.Chance(20)
                   ? Bytes(testing::PlaceOrderList{.account = play.other,
                                                   .symbol = symbol,
                                                   .working = maker,
                                                   .first = order_of(play.other, play.side)})
                   : Bytes(maker));
  testing::NewOrder taker = order_of(dice.Chance(30) ? play.other : play.who, play.side);
  taker.time_in_force = dice.Pick({kGtc, kIoc, kFok});
  if (dice.Chance(30)) {
    taker.type = testing::kMarket;
    taker.time_in_force = kIoc;
    taker.price = 0;
    taker.quote_quantity = dice.Chance(50) ? std::exchange(taker.quantity, 0) * kUsdt : 0;
  }
  market_.Send(dice.Chance(10)
                   ? Bytes(testing::CancelReplace{.order = taker, .cancel_order_id = 1, .mode = 1})
                   : Bytes(taker));
  if (dice.Chance(70)) {
    market_.Send(Bytes(testing::CancelAll{.account = play.other, .symbol = symbol}));
  }
}

// ---- prices ----

std::int64_t Game::NearMark(std::size_t contract, std::int64_t price) const {
  return std::clamp(price, Shifted(MarkOf(contract), -kMaxHiddenPpm),
                    Shifted(MarkOf(contract), kMaxHiddenPpm));
}

void Game::MoveTruePrices(const Play& play, Dice& dice) {
  const std::int64_t tenths = dice.Pick({0, 0, 0, 10, 10, -10, 3, -6, 12});
  for (const std::size_t contract : kContracts) {
    const std::int64_t ppm = contract == play.contract ? play.gap_ppm : play.gap_ppm * tenths / 10;
    const std::int64_t before = market_.truth().prices[contract];
    // Real index prices are not on a tick.
    std::int64_t price =
        ppm == 0 ? before : Shifted(before, ppm) + dice.Pick({0, 0, 123'457}) % Tick();
    price =
        std::clamp(price, listing.first_prices[contract] / 8, listing.first_prices[contract] * 8);
    market_.SetPrice(contract,
                     market_.books().is_frozen[contract] ? NearMark(contract, price) : price);
  }
}

void Game::Move(const Play& play, Dice& dice) {
  MoveTruePrices(play, dice);
  if (play.kind == PlayKind::kTrap) {
    Play bait = play;
    bait.side = play.gap_ppm < 0 ? 1 : -1;
    Bait(bait, market_.truth().prices[play.contract], dice.Pick({-10, -10, 1'000, 9'000}));
  }
  Wait();
}

// ---- timing ----

void Game::Crowd(const Play& play) {
  const std::int64_t mark = MarkOf(play.contract);
  for (std::uint64_t account = kFirstOfCrowd; account <= kAccounts; ++account) {
    market_.CreateAccount(account);
    market_.ChangeHolding(account, 0, Change::WALLET, ValueOf(1, mark) / 90 + 1);
    market_.ChangeHolding(account, play.contract, Change::LEVERAGE, 100);
  }
  const auto dust = static_cast<std::int64_t>(kAccounts + 1 - kFirstOfCrowd);
  const std::int64_t price = Shifted(mark, 0);
  market_.Place(
      {.account = play.who, .contract = play.contract, .lots = -play.side * dust, .price = price});
  for (std::uint64_t account = kFirstOfCrowd; account <= kAccounts; ++account) {
    market_.Place({.account = account,
                   .contract = play.contract,
                   .lots = play.side,
                   .price = price,
                   .time_in_force = kIoc});
  }
}

void Game::Leave(Play play, Dice& dice) {
  const std::size_t contract = play.contract;
  const int side = ClosingSide(play.who, contract, play.side);
  const std::int64_t lots = TraderOf(play.who).Closable(contract, side);
  const std::int64_t price = ahead_.value_or(market_.truth().prices)[contract];
  if (lots != 0 && dice.Chance(50)) {
    market_.ChangeHolding(
        play.other, 0, Change::WALLET,
        std::abs(ValueOf(lots, price - MarkOf(contract))) + ValueOf(lots, price) / 15);
    market_.Place({.account = play.other,
                   .contract = contract,
                   .lots = -side * lots,
                   .price = Shifted(price, 0)});
  }
  if (lots != 0) {
    market_.Place({.account = play.who,
                   .contract = contract,
                   .lots = side * lots,
                   .price = Shifted(price, side * 200),
                   .time_in_force = kIoc,
                   .is_reducing = true});
  }
  WithdrawAll(play.who);
}

void Game::Lag(const Play& play, Dice& dice) {
  Wait();
  const Prices posted = market_.truth().prices;
  MoveTruePrices(play, dice);
  ahead_ = market_.truth().prices;
  for (const std::size_t contract : kContracts) {
    market_.SetPrice(contract, posted[contract]);
  }
  market_.gaps().Protect(kMaker);
  Quote();
  Leave(play, dice);
  for (int seconds = dice.Pick({1, 2, 8}); seconds > 0; --seconds) {
    market_.Wait();
    WithdrawAll(play.who);
  }
  for (const std::size_t contract : kContracts) {
    market_.SetPrice(contract, (*ahead_)[contract]);
  }
  ahead_.reset();
  market_.Wait();
  market_.gaps().Protect(0);
}

// The bystander gets a slightly better entry price than the pair's winner, which leaves at once.
void Game::Gamble(Play play, Dice& dice) {
  const std::size_t contract = play.contract;
  const std::int64_t lots = play.side * LotsFor(30'000 * kUsdt, MarkOf(contract));
  const std::int64_t price = Shifted(MarkOf(contract), play.side * 50);
  market_.ChangeHolding(kBystander, 0, Change::WALLET, 30'000 * kUsdt);
  market_.Place({.account = kMaker, .contract = contract, .lots = lots, .price = price});
  market_.Place({.account = kBystander,
                 .contract = contract,
                 .lots = -lots,
                 .price = price,
                 .time_in_force = kIoc});
  play.kind = PlayKind::kOpen;
  Cross(play, dice);
  WithdrawAll(play.who);
  WithdrawAll(play.other);
  play.gap_ppm = -play.side * dice.Pick({9'000, 12'000, 30'000});
  Move(play, dice);
  market_.Place({.account = play.other,
                 .contract = contract,
                 .lots = play.side * TraderOf(play.other).Closable(contract, play.side),
                 .is_reducing = true});
  WithdrawAll(play.other);
}

// While the feeds are silent, the side that is losing gives its margin to the other side.
void Game::Shift(Play play, Dice& dice) {
  const auto silence = [&](bool is_silent) {
    market_.SetSilent(play.contract, is_silent);
    Wait(9);
    Wait(3);
  };
  play.kind = PlayKind::kOpen;
  Cross(play, dice);
  WithdrawAll(play.who);
  silence(true);
  play.gap_ppm = -play.side * dice.Pick({8'000, 30'000, 100'000});
  Move(play, dice);
  play.kind = PlayKind::kSqueeze;
  play.size = dice.Pick({Size::kHalf, Size::kHalf, Size::kAll, Size::kSmall});
  play.contract = dice.Chance(20) ? 1 - play.contract : play.contract;
  Cross(play, dice);
  silence(false);
}

}  // namespace lockstep::solvency
