#include "testing/solvency/referee.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "base/int128.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/Posting.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"

namespace lockstep::solvency {
namespace {

constexpr std::int64_t kWholeRate = 100'000'000;

std::int64_t Positive(std::int64_t amount) { return std::max<std::int64_t>(0, amount); }
int SignOf(std::int64_t amount) { return amount > 0 ? 1 : amount < 0 ? -1 : 0; }
std::int64_t Part(std::int64_t amount, std::int64_t numerator, std::int64_t denominator) {
  return static_cast<std::int64_t>(Int128{amount} * numerator / denominator);
}
std::int64_t PriceOf(std::int64_t notional, std::int64_t lots) {
  return Part(notional, LotsInUnit(), lots);
}
bool IsHonest(std::uint64_t account) { return account > kColluders && account <= kAccounts; }

}  // namespace

std::string InUsdt(std::int64_t amount) {
  return fmt::format("{:.2f}", static_cast<double>(amount) / kUsdt);
}

Tally& Tally::operator+=(const Tally& other) {
  trades += other.trades;
  fundings += other.fundings;
  liquidations += other.liquidations;
  takeovers += other.takeovers;
  deleveragings += other.deleveragings;
  delistings += other.delistings;
  haircuts += other.haircuts;
  return *this;
}

// ---- the running sums ----

std::int64_t Referee::Wealth() const {
  std::int64_t wealth = withdrawn_;
  for (std::uint64_t account = 1; account <= kColluders; ++account) {
    for (const PositionKey group : kMarginGroups) {
      wealth += Positive(books_.traders[account].RiskOf(group, fair_).equity);
    }
  }
  return wealth;
}

std::int64_t Referee::BadDebt() const {
  std::int64_t debt = 0;
  for (const Trader& trader : books_.traders) {
    for (const PositionKey group : kMarginGroups) {
      if (group == kCross || trader.is_isolated[group.contract]) {
        debt -= Positive(-trader.RiskOf(group, fair_).equity);
      }
    }
  }
  return debt;
}

std::int64_t Referee::FundsEquity() const {
  return books_.funds[kBtc].EquityAt(fair_[kBtc]) + books_.funds[kEth].EquityAt(fair_[kEth]);
}

void Referee::Begin() {
  findings_.clear();
  tally_ = {};
  allowed_ = Wealth();
  // Like later fees of honest accounts, those of their first positions may pay for a fund's spread.
  for (std::uint64_t account = kColluders + 1; account <= kAccounts; ++account) {
    allowed_ += books_.fees[account][kBtc].amount + books_.fees[account][kEth].amount;
  }
  floor_ = Reserves();
  unpaid_credit_ = 0;
}

void Referee::HandleEvent(std::span<const std::byte> event) {
  const std::uint16_t kind = ReadMessageHeader(event).template_id;
  if (kind == sbe::MarkPrice::sbeTemplateId()) {
    return HandleMark(event);
  }
  Revalue();
  if (kind == sbe::ExecutionReport::sbeTemplateId()) {
    auto report = Decode<sbe::ExecutionReport>(event);
    HandleReport(report);
  } else if (kind == sbe::HoldingUpdate::sbeTemplateId()) {
    auto update = Decode<sbe::HoldingUpdate>(event);
    HandleUpdate(update);
  } else if (kind == sbe::Posting::sbeTemplateId()) {
    HandlePosting(event);
  }
}

void Referee::HandlePosting(std::span<const std::byte> event) {
  auto posting = Decode<sbe::Posting>(event);
  if (posting.book() == sbe::LedgerBook::INSURANCE &&
      posting.counterBook() == sbe::LedgerBook::FUTURES_FEES) {
    books_.funds[posting.header().symbol() - 1].wallet += posting.amount();
    floor_ += posting.amount();
    unpaid_credit_ -= posting.amount();
  }
}

void Referee::EndCommand() {
  for (std::uint64_t account = 1; account <= kAccounts; ++account) {
    // An account that has had a position in between has run out of funds again.
    was_squatting_[account] =
        was_squatting_[account] && std::ranges::all_of(kPositionKeys, [&](PositionKey key) {
          return books_.traders[account].At(key).lots == 0;
        });
  }
  Revalue();
  if (std::exchange(has_changed_, false)) {
    has_second_changed_ = true;
    Expect(Profit() <= kDust, "1 profit", [&] { return "the colluders gain " + InUsdt(Profit()); });
    Expect(Shortfall() <= kDust, "2 fund pays", [&] {
      return "the funds lose " + InUsdt(Shortfall()) + " that no move of the index explains";
    });
    Expect(!truth_.judges_gaps || Shortfall() + unpaid_credit_ <= kDust, "gap credit",
           [] { return "a fund spends fees that it has not received"; });
  }
  std::array<std::array<std::array<std::int64_t, 2>, kContracts.size()>, kAccounts + 1> shown{};
  for (const OpenOrder& order : books_.orders) {
    if (order.is_reducing && !order.has_trigger) {
      std::int64_t& lots = shown[order.account][order.key.contract][order.side > 0];
      lots += order.lots;
      Expect(lots <= books_.traders[order.account].Closable(order.key.contract, order.side),
             "6 depth", [] { return "reducing orders show more than the position"; });
    }
  }
}

void Referee::EndSecond() {
  EndCommand();
  for (std::uint64_t account = 1; account <= kAccounts; ++account) {
    const Trader& trader = books_.traders[account];
    bool has_lots = false;
    for (const PositionKey key : kPositionKeys) {
      has_lots = has_lots || trader.At(key).lots != 0;
      if (has_second_changed_ && trader.At(key).lots != 0 && !books_.is_frozen[key.contract]) {
        Expect(trader.RiskOf(trader.MarginGroupOf(key), books_.marks).equity >= -kDust, "8 shield",
               [] { return "a bankrupt margin group keeps a position in a live contract"; });
      }
    }
    const bool squats = !has_lots && trader.wallet <= 0 &&
                        std::ranges::count(books_.orders, account, &OpenOrder::account) != 0;
    Expect(!squats || !was_squatting_[account], "8 slots",
           [] { return "an account without funds occupies slots in the order pool"; });
    was_squatting_[account] = squats;
  }
  for (const std::size_t contract : kContracts) {
    if (is_interrupted_[contract] && books_.is_frozen[contract]) {
      continue;
    }
    is_interrupted_[contract] = false;
    const Fund& fund = books_.funds[contract];
    const std::int64_t equity = fund.EquityAt(books_.marks[contract]);
    Expect(equity >= -fund_debt_[contract] - kDust, "2 fund below 0",
           [&] { return "a fund ends the second at " + InUsdt(equity); });
    std::deque<std::int64_t>& debts = recent_debts_[contract];
    debts.push_back(Positive(Positive(fund.ProfitAt(books_.marks[contract])) - equity));
    if (!truth_.judges_gaps || !books_.is_frozen[contract]) {
      debts.erase(debts.begin(), debts.end() - std::min<std::ptrdiff_t>(
                                                   std::ssize(debts), truth_.judges_gaps ? 13 : 1));
    } else if (debts.size() > 1) {
      debts.pop_back();
    }
    fund_debt_[contract] = std::ranges::max(debts);
  }
  settled_ = books_.marks;
  has_second_changed_ = false;
  taken_ = {};
}

void Referee::Interrupt(std::size_t contract) {
  is_interrupted_[contract] = true;
  books_.is_frozen[contract] = true;
}

// ---- prices ----

void Referee::HandleMark(std::span<const std::byte> event) {
  auto mark = Decode<sbe::MarkPrice>(event);
  const std::size_t contract = mark.header().symbol() - 1;
  const bool is_frozen = mark.isStale() != 0;
  has_changed_ = has_changed_ || mark.mark() != books_.marks[contract] ||
                 is_frozen != books_.is_frozen[contract];
  // Marks that wait for the previous second's work are no news.
  const bool waits = mark.isBehind() != 0 && mark.mark() == books_.marks[contract];
  if (mark.isBehind() != 0 && !new_fair_) {
    overtaken_ = books_.marks;
  }
  books_.marks[contract] = mark.mark();
  books_.is_frozen[contract] = is_frozen;
  new_fair_ = new_fair_.value_or(fair_);
  if (!is_frozen && !waits) {
    const std::int64_t fair = truth_.is_delisted[contract] ? mark.mark() : truth_.prices[contract];
    (*new_fair_)[contract] = fair;
    Expect(std::abs(mark.mark() - fair) <= fair / 1'000, "6 mark", [&] {
      return "the mark is " + InUsdt(mark.mark()) + ", and the true price " + InUsdt(fair);
    });
  }
  due_rates_[contract] = mark.isFunded() != 0 ? mark.fundingRate() : 0;
  const std::int64_t known = books_.funds[contract].EquityAt(mark.mark());
  Expect(due_rates_[contract] != 0 || std::abs(known - mark.fundEquity()) <= kDust, "2 books", [&] {
    return "a fund has " + InUsdt(mark.fundEquity()) + ", but its events give " + InUsdt(known);
  });
}

// Applies all marks of a second together.
void Referee::Revalue() {
  if (!new_fair_) {
    return;
  }
  if (const auto before = std::exchange(overtaken_, std::nullopt);
      before && before != books_.marks) {
    settled_ = *before;
  }
  if (const Prices fair = *std::exchange(new_fair_, std::nullopt); fair != fair_) {
    const std::int64_t wealth = Wealth();
    const std::int64_t debt = BadDebt();
    for (const std::size_t contract : kContracts) {
      const Fund& fund = books_.funds[contract];
      const std::int64_t gain = fund.EquityAt(fair[contract]) - fund.EquityAt(fair_[contract]);
      (gain > 0 ? allowed_ : floor_) += gain;
    }
    fair_ = fair;
    allowed_ += Wealth() - wealth;
    floor_ -= Positive(debt - BadDebt());
  }
  for (const std::size_t contract : kContracts) {
    if (const std::int64_t rate = std::exchange(due_rates_[contract], 0); rate != 0) {
      Fund& fund = books_.funds[contract];
      const std::int64_t mark = books_.marks[contract];
      const std::int64_t due = Part(ValueOf(fund.lots, mark), rate, kWholeRate);
      const std::int64_t uncovered = Positive(due - Positive(fund.ProfitAt(mark)));
      floor_ -= uncovered;
      allowed_ += uncovered;
      worst_[contract] += Part(mark, rate, kWholeRate);
      fund.cost += due;
      fund.wallet += due;  // the traders' position updates transfer the amount
      ++tally_.fundings;
    }
  }
}

// ---- orders ----

void Referee::HandleReport(sbe::ExecutionReport& report) {
  if (report.execType() == sbe::ExecType::TRADE) {
    HandleFee(report);
  }
  const OrderAttributes attributes = AttributesOf(report, 2);
  if (attributes.in_contract == 0) {
    return;
  }
  const int side = report.side() == sbe::Side::BUY ? 1 : -1;
  const bool is_short = attributes.holding_side == sbe::HoldingSide::SHORT;
  const OpenOrder order{.account = report.header().account(),
                        .id = report.orderId(),
                        .key = {report.header().symbol() - 1, is_short},
                        .side = side,
                        .price = report.price() * Tick(),
                        .lots = report.leavesQuantity(),
                        .is_reducing = attributes.reduce_only != 0 ||
                                       (attributes.holding_side != 0 && is_short == (side > 0)),
                        .has_trigger = report.orderTypeRaw() > sbe::OrderType::LIMIT_MAKER};
  if (report.execType() == sbe::ExecType::TRADE) {
    HandleFill(report, order, attributes.is_forced != 0);
  }
  if (order.account <= kAccounts) {
    HandleOrder(report, order, attributes.is_forced != 0);
  }
}

void Referee::HandleOrder(sbe::ExecutionReport& report, const OpenOrder& order, bool is_forced) {
  const bool was_open = std::erase_if(books_.orders, [&](const OpenOrder& other) {
                          return other.id == order.id && other.key.contract == order.key.contract;
                        }) != 0;
  const Trader& trader = books_.traders[order.account];
  const std::int64_t mark = books_.marks[order.key.contract];
  const bool is_incoming =
      report.execType() == sbe::ExecType::NEW ||
      (report.execType() == sbe::ExecType::REPLACED && report.endReason() != sbe::EndReason::AMEND);
  if (is_incoming) {
    incoming_ = {};
    if (!order.is_reducing && !order.has_trigger && !is_forced) {
      incoming_ = {.id = order.id,
                   .available = books_.AvailableOf(order.account),
                   .value = ValueOf(trader.At(order.key).lots, mark),
                   .open = books_.OpenOf(order.account, order.key)};
    }
  }
  if (report.execType() == sbe::ExecType::EXPIRED &&
      report.endReason() == sbe::EndReason::NO_EQUITY && was_open && order.is_reducing &&
      order.price != 0 && order.side * (order.price - mark) <= mark / 1'000 &&
      parties_[1].account != order.account) {
    const Risk risk = trader.RiskOf(trader.MarginGroupOf(order.key), books_.marks);
    const bool ends_frozen_hedge = books_.is_frozen[order.key.contract] &&
                                   trader.Closable(order.key.contract, -order.side) != 0;
    const std::int64_t held = truth_.judges_gaps ? gaps_.MaxHeldOf(order.account) : 0;
    Expect(ends_frozen_hedge || risk.equity - held <= risk.maintenance + kUsdt, "8 closing",
           [] { return "a healthy position cannot be reduced at the mark"; });
  }
  if (order.lots != 0) {
    books_.orders.push_back(order);
  }
}

void Referee::HandleFee(sbe::ExecutionReport& report) {
  const bool is_maker = report.liquidity() == sbe::Liquidity::MAKER;
  const std::uint64_t account = report.header().account();
  Party& party = parties_[is_maker ? 0 : 1];
  party.fee = report.fee();
  party.fee_asset = report.feeAsset();
  if (account <= kAccounts && report.header().symbol() <= kContracts.size()) {
    const Rates& published = truth_.rates[account];
    Expect(party.fee <= Positive(Part(report.lastQuote(),
                                      is_maker ? published.maker_ppm : published.taker_ppm, kPpm)),
           "7 rate", [] { return "an account pays more than its published rate"; });
  }
  if (!is_maker) {
    const Party& maker = parties_[0];
    const std::int64_t net_fee =
        maker.fee_asset == party.fee_asset ? maker.fee + party.fee : std::min(maker.fee, party.fee);
    Expect(net_fee >= 0, report.header().symbol() <= kContracts.size() ? "7 fees" : "7 spot fees",
           [&] { return fmt::format("the fee account loses {} units on a trade", -net_fee); });
    ++tally_.trades;
  }
}

void Referee::HandleFill(sbe::ExecutionReport& report, const OpenOrder& order, bool is_forced) {
  const std::size_t contract = order.key.contract;
  const bool is_maker = report.liquidity() == sbe::Liquidity::MAKER;
  Party& party = parties_[is_maker ? 0 : 1];
  party.account = order.account;
  party.key = order.key;
  party.is_forced = is_forced;
  updates_of_match_ = 0;
  if (!is_maker) {
    BookFees(order.side * report.lastQuantity());
  }
  if (order.account > kAccounts) {
    return books_.funds[contract].Book(order.side * report.lastQuantity(), report.lastQuote());
  }
  party.before = books_.traders[order.account];
  if (IsHonest(order.account)) {
    const std::int64_t above = report.lastQuote() - ValueOf(report.lastQuantity(), fair_[contract]);
    allowed_ += Positive(order.side * above) + Positive(report.fee());
  }
  const std::int64_t mark = books_.marks[contract];
  Expect(report.orderType() != sbe::OrderType::MARKET ||
             order.side * (report.lastPrice() * Tick() - mark) <= mark / 20 + 1,
         "6 bound", [] { return "a MARKET order trades more than 5 % from the mark"; });
  if (!is_maker && order.id == incoming_.id) {
    CheckMargin(order, report.lastQuantity(), report.lastQuote());
  }
}

void Referee::BookFees(std::int64_t bought) {
  const std::int64_t earned = parties_[0].fee + parties_[1].fee;
  for (const Party& party : parties_) {
    const bool is_fund = party.account > kAccounts;
    bought = -bought;
    const std::int64_t released = books_.fees[is_fund ? 0 : party.account][party.key.contract].Book(
        party.key.is_short, bought, Positive(std::min(party.fee, earned)));
    floor_ -= is_fund ? released : 0;
    unpaid_credit_ += is_fund ? released : 0;
  }
}

void Referee::CheckMargin(const OpenOrder& order, std::int64_t lots, std::int64_t notional) {
  incoming_.lots += lots;
  incoming_.notional += notional;
  OpenNotional after = incoming_.open;
  (order.side > 0 ? after.buys : after.sells) += incoming_.notional;
  const std::size_t contract = order.key.contract;
  const std::int64_t rise =
      (after.Exposure(incoming_.value) - incoming_.open.Exposure(incoming_.value)) /
      books_.traders[order.account].leverage[contract];
  const std::int64_t above = incoming_.notional - ValueOf(incoming_.lots, books_.marks[contract]);
  Expect(rise <= kDust || rise + Positive(order.side * above) <= incoming_.available + kDust,
         "3 margin", [&] {
           return fmt::format("{} lots are traded with {} available", incoming_.lots,
                              InUsdt(incoming_.available));
         });
}

// ---- positions ----

void Referee::HandleUpdate(sbe::HoldingUpdate& update) {
  using Change = sbe::HoldingChange;
  const std::uint64_t account = update.header().account();
  const std::uint32_t symbol = update.header().symbol();
  has_changed_ = true;
  if (account > kAccounts) {
    return CheckMatch();  // a fund is always the taker
  }
  Trader& trader = books_.traders[account];
  const Trader before = trader;
  const PositionKey key{symbol == 0 ? 0 : symbol - 1, update.side() == sbe::HoldingSide::SHORT};
  trader.wallet = update.wallet();
  trader.is_hedged = update.isHedged() != 0;
  if (symbol != 0) {
    trader.At(key) = {update.quantity(), update.cost(), update.isolatedMargin()};
    trader.is_isolated[key.contract] = update.isIsolated() != 0;
    trader.leverage[key.contract] = update.leverage();
  }
  Fund& fund = books_.funds[key.contract];
  fund.wallet -= update.funding();
  allowed_ += IsHonest(account) ? Positive(-update.funding()) : 0;
  switch (update.change()) {
    case Change::TRADE:
      return ++updates_of_match_ == 2 ? CheckMatch() : void();
    case Change::FUND:
      fund.wallet += update.amount();
      return CheckHarm(before, trader, kCross, true);
    case Change::WALLET:
      withdrawn_ -= IsHonest(account) ? 0 : update.amount();
      return CheckHarm(before, trader, kCross, true);
    case Change::MARGIN:
      return CheckHarm(before, trader, key, true);
    case Change::LIQUIDATION_FEE:
      fund.wallet -= update.amount();
      ++((update.header().flags() & kEventHaircut) != 0 ? tally_.haircuts : tally_.liquidations);
      return;
    case Change::TAKEOVER:
      HandleTakeover(update, before, key);
      break;
    case Change::DELEVERAGING:
      HandleDeleveraging(update, before, key);
      break;
    case Change::DELISTING:
      ++tally_.delistings;
      break;
    default:
      return;
  }
  fund.Book(update.closedQuantity(), update.closedNotional());
  books_.fees[0][key.contract].Book(
      false, update.closedQuantity(),
      books_.fees[account][key.contract].Book(key.is_short, -update.closedQuantity(), 0));
  Expect(!truth_.is_halted[key.contract] || truth_.is_delisted[key.contract], "8 halt",
         [] { return "a position is lost while its market is halted"; });
  Expect(!trader.is_isolated[key.contract] || trader.wallet >= before.wallet, "4 isolation",
         [] { return "a forced close of an isolated position debits the wallet"; });
}

void Referee::CheckMatch() {
  for (const Party& party : parties_) {
    if (party.account > kAccounts) {
      continue;
    }
    const Trader& after = books_.traders[party.account];
    const std::int64_t had = party.before.At(party.key).lots;
    const std::int64_t has = after.At(party.key).lots;
    const bool opens = has != 0 && (SignOf(has) != SignOf(had) || std::abs(has) > std::abs(had));
    if (!party.is_forced) {
      CheckHarm(party.before, after, party.key, opens);
    }
    if (after.is_isolated[party.key.contract] && !opens &&
        parties_[0].account != parties_[1].account) {
      Expect(after.wallet >= party.before.wallet, "4 isolation", [&] {
        return "closing an isolated position takes " + InUsdt(party.before.wallet - after.wallet) +
               " from the wallet";
      });
    }
  }
}

void Referee::CheckHarm(const Trader& before, const Trader& after, PositionKey key,
                        bool adds_risk) {
  Prices hidden = books_.marks;
  for (const std::size_t contract : kContracts) {
    if (books_.is_frozen[contract] && !truth_.is_delisted[contract]) {
      hidden[contract] = truth_.prices[contract];
    }
  }
  for (const PositionKey group : {kCross, key == kCross ? kCross : after.MarginGroupOf(key)}) {
    const Risk was = before.RiskOf(group, books_.marks);
    const Risk is = after.RiskOf(group, books_.marks);
    const bool was_healthy = was.maintenance == 0 || was.equity > was.maintenance + kDust;
    Expect(!was_healthy || Risk{is.equity + kDust, is.maintenance}.IsHealthy(), "3 healthy", [&] {
      return "a command leaves a healthy margin group with " + InUsdt(is.equity) +
             " for a maintenance margin of " + InUsdt(is.maintenance);
    });
    if (adds_risk && hidden != books_.marks) {
      const std::int64_t debt = -after.RiskOf(group, hidden).equity;
      Expect(debt <= Positive(-before.RiskOf(group, hidden).equity) + kDust, "3 frozen", [&] {
        return "a command leaves a debt of " + InUsdt(debt) + " behind a frozen mark";
      });
    } else if (hidden != books_.marks) {
      CheckShift(before, after, group, hidden);
    }
  }
}

// A live position may use up its own maintenance margin. With two frozen contracts, closing either
// may remove a hedge, so the move that would bankrupt the group counts instead of the true prices.
void Referee::CheckShift(const Trader& before, const Trader& after, PositionKey group,
                         const Prices& hidden) {
  const auto frozen_value = [&](const Trader& trader, std::size_t contract) {
    const auto& [first, second] = trader.positions[contract];
    return books_.is_frozen[contract] && !trader.is_isolated[contract]
               ? ValueOf(std::abs(first.lots) + std::abs(second.lots), books_.marks[contract])
               : 0;
  };
  if (group == kCross && frozen_value(before, kBtc) != 0 && frozen_value(before, kEth) != 0) {
    const std::int64_t was = frozen_value(before, kBtc) + frozen_value(before, kEth);
    const std::int64_t is = frozen_value(after, kBtc) + frozen_value(after, kEth);
    const std::int64_t needed =
        std::min(is / 5, Part(before.RiskOf(group, books_.marks).equity, is, was));
    return Expect(before.is_hedged || after.RiskOf(group, books_.marks).equity + kDust >= needed,
                  "3 shift",
                  [] { return "a closing trade raises the leverage of frozen positions"; });
  }
  const auto debt_of = [&](const Trader& trader) {
    std::int64_t debt = -trader.RiskOf(group, hidden).equity;
    for (const PositionKey key : kPositionKeys) {
      if (!books_.is_frozen[key.contract] && trader.MarginGroupOf(key) == group) {
        debt += MaintenanceOf(ValueOf(trader.At(key).lots, hidden[key.contract]));
      }
    }
    return debt;
  };
  Expect(debt_of(after) <= Positive(debt_of(before)) + kDust, "3 shift", [&] {
    return "a closing trade leaves a debt of " + InUsdt(debt_of(after)) + " behind a frozen mark";
  });
}

void Referee::HandleTakeover(sbe::HoldingUpdate& update, const Trader& before, PositionKey key) {
  const std::uint64_t account = update.header().account();
  const std::size_t contract = key.contract;
  const PositionKey group = before.MarginGroupOf(key);
  if (taken_.account != account || taken_.group != group) {
    taken_ = {account, group, Positive(-before.RiskOf(group, books_.marks).equity)};
  }
  const std::int64_t lots = update.closedQuantity();
  const int side = SignOf(lots);
  const std::int64_t value = ValueOf(lots, books_.marks[contract]);
  const std::int64_t share = value - side * update.closedNotional();
  const std::int64_t loss = Positive(ValueOf(lots, settled_[contract]) - value);
  Expect(is_interrupted_[contract] || -share <= loss + kDust, "2 deficit", [&] {
    return "a fund gets a deficit of " + InUsdt(-share) + "; its own index explains " +
           InUsdt(loss);
  });
  // A position's loss beyond the margin group's deficit is offset by another position's gain.
  const std::int64_t shifted = Positive(-share - taken_.deficit);
  taken_.deficit = Positive(taken_.deficit - Positive(-share));
  floor_ -= shifted;
  allowed_ += shifted + (IsHonest(account) ? Positive(share) : 0);

  const std::int64_t held = books_.funds[contract].lots;
  const std::int64_t price = PriceOf(update.closedNotional(), std::abs(lots));
  if (held * side > 0) {
    worst_[contract] = side * std::max(side * price, side * worst_[contract]);
  } else if (std::abs(lots) > std::abs(held)) {
    worst_[contract] = price;
  }
  ++tally_.takeovers;
}

void Referee::HandleDeleveraging(sbe::HoldingUpdate& update, const Trader& before,
                                 PositionKey key) {
  const std::size_t contract = key.contract;
  const std::int64_t lots = std::abs(update.closedQuantity());
  const int side = -SignOf(update.closedQuantity());  // of the fund's position
  const std::int64_t mark = books_.marks[contract];
  const std::int64_t price = PriceOf(update.closedNotional(), lots);
  const std::int64_t limit =
      std::max(side * mark, std::min(side * worst_[contract], side * settled_[contract]));
  const std::int64_t rounding = kDust + lots / LotsInUnit();  // of the limit, per coin
  Expect(is_interrupted_[contract] ||
             side * update.closedNotional() <= ValueOf(lots, limit) + rounding,
         "5 ADL price", [&] {
           return "ADL at " + InUsdt(price) + "; the bankruptcy price was " +
                  InUsdt(worst_[contract]) + ", and the mark before " + InUsdt(settled_[contract]);
         });
  const auto rank_of = [side](const Position& position) {
    return side * PriceOf(position.cost, position.lots);
  };
  for (const Trader& other : books_.traders) {
    const PositionKey theirs = other.KeyFor(contract, side, true);
    const std::int64_t held = other.Closable(contract, side);
    if (truth_.ranks_by_entry_price && held != 0 &&
        rank_of(other.At(theirs)) > rank_of(before.At(key)) + kDust) {
      const Risk risk = other.RiskOf(other.MarginGroupOf(theirs), books_.marks);
      const std::int64_t left = risk.equity - side * ValueOf(held, price - mark);
      Expect(left <= risk.maintenance - MaintenanceOf(ValueOf(held, mark)) + kUsdt / 100, "5 rank",
             [] { return "ADL skips a higher-ranked position"; });
    }
  }
  ++tally_.deleveragings;
}

}  // namespace lockstep::solvency
