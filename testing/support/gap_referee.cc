#include "testing/support/gap_referee.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>

#include "base/int128.h"
#include "base/limits.h"
#include "base/power_of_ten.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/Posting.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"
#include "protocol/custody.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"

namespace lockstep::testing {
namespace {

constexpr std::int64_t kGapDust = 1'000;
// No trade stays unsettled for more marks than this after the last far one.
constexpr std::int64_t kRecentMoves = 12;

std::int64_t ValueAt(std::int64_t lots, std::int64_t price, std::int64_t lots_per_unit) {
  return static_cast<std::int64_t>(Int128{lots} * price / lots_per_unit);
}

double InUnits(std::int64_t amount) { return static_cast<double>(amount) / 1e8; }

}  // namespace

void GapReferee::Expect(bool holds, std::string_view check, std::string text) {
  if (!holds) {
    findings_.emplace(check, std::move(text));
  }
}

void GapReferee::Begin() {
  findings_.clear();
  for (auto& [symbol, contract] : contracts_) {
    contract.judges_fund = contract.fund_is_sound;
  }
}

void GapReferee::Protect(std::uint64_t account) {
  protected_ = account;
  for (auto& [key, position] : positions_) {
    for (Trade& trade : position.trades) {
      trade.is_protected = false;
    }
  }
}

std::int64_t GapReferee::MaxGainOf(const Key& key, const Position& position) const {
  const std::int64_t move = contracts_.at(std::get<1>(key)).move;
  std::int64_t gain = position.max_moved;
  for (const Trade& trade : position.trades) {
    const bool is_recent = trade.move >= move - 1 && !trade.precedes_freeze;
    const bool counts = trade.gain > 0 || (trade.is_far && (trade.is_protected || is_recent));
    gain += counts ? trade.gain : 0;
  }
  return std::max<std::int64_t>(0, gain);
}

// What the mark gave the position in that move makes up for its far losses in the same move.
void GapReferee::Compensate(Position& position, std::int64_t move) {
  std::int64_t lost = 0;
  for (const Trade& trade : position.trades) {
    lost -= trade.move == move && trade.is_far ? std::min<std::int64_t>(0, trade.gain) : 0;
  }
  if (const std::int64_t gain = std::min(lost, position.max_moved); gain > 0) {
    position.trades.push_back({move, gain, false, false});
  }
}

std::int64_t GapReferee::MinGainOf(const Key& key) const {
  const Position& position = positions_.at(key);
  std::int64_t gain = position.min_moved - position.taken;
  for (const Trade& trade : position.trades) {
    gain += std::min<std::int64_t>(0, trade.gain);
  }
  return gain;
}

std::int64_t GapReferee::MaxHeldOf(std::uint64_t account) const {
  std::int64_t held = 0;
  for (const auto& [key, position] : positions_) {
    if (std::get<0>(key) == account) {
      held += std::max<std::int64_t>(0, position.max_moved);
      for (const Trade& trade : position.trades) {
        held += std::max<std::int64_t>(0, trade.gain);
      }
    }
  }
  return held;
}

void GapReferee::HandleEvent(std::span<const std::byte> event) {
  switch (ReadMessageHeader(event).template_id) {
    case sbe::SymbolDefinition::sbeTemplateId(): {
      const auto symbol = Decode<sbe::SymbolDefinition>(event);
      contracts_[symbol.symbol()].lots_per_unit = PowerOfTen(symbol.quantityScale());
      return;
    }
    case sbe::ContractDefinition::sbeTemplateId(): {
      auto definition = Decode<sbe::ContractDefinition>(event);
      TierRow first{};
      std::memcpy(&first, definition.tiers(), sizeof(first));
      contracts_[definition.symbol()].first_rate_ppm = first.maintenance_ppm;
      contracts_[definition.symbol()].fund = definition.fundAccount();
      return;
    }
    case sbe::MarkPrice::sbeTemplateId():
      return HandleMark(event);
    case sbe::ExecutionReport::sbeTemplateId(): {
      auto report = Decode<sbe::ExecutionReport>(event);
      return HandleReport(report);
    }
    case sbe::HoldingUpdate::sbeTemplateId(): {
      auto update = Decode<sbe::HoldingUpdate>(event);
      return HandleUpdate(update);
    }
    default:
      return HandleDebts(event);
  }
}

void GapReferee::HandleMark(std::span<const std::byte> event) {
  auto mark = Decode<sbe::MarkPrice>(event);
  const std::uint32_t symbol = mark.header().symbol();
  Contract& contract = contracts_[symbol];
  if (excess_) {
    Expect(false, "gap haircut", std::exchange(excess_, std::nullopt)->second);
  }
  for (auto debt = debts_.begin(); debt != debts_.end();) {
    Expect(debt->second != 0 || !disabled_.contains(debt->first), "debtor release",
           "a customer stays disabled after paying the debt");
    debt = debt->second == 0 ? debts_.erase(debt) : std::next(debt);
  }
  const bool is_behind = mark.isBehind() != 0;
  const bool was_frozen = std::exchange(contract.was_frozen, mark.isStale() != 0);
  const std::int64_t before = std::exchange(contract.mark, mark.mark());
  contract.fund_is_sound = mark.fundEquity() >= 0 && mark.fundQuantity() == 0;
  if (contract.was_frozen && !was_frozen) {
    for (auto& [key, position] : positions_) {
      for (Trade& trade : position.trades) {
        trade.precedes_freeze |= std::get<1>(key) == symbol;
      }
    }
  }
  if (contract.was_frozen || (is_behind && before == contract.mark)) {
    return;
  }
  const auto moved = [&](std::int64_t lots) {
    return ValueAt(lots, contract.mark, contract.lots_per_unit) -
           ValueAt(lots, before, contract.lots_per_unit);
  };
  // Unless the previous move may still be unsettled, the fund has recovered what that move cost it.
  const bool continues = is_behind || was_frozen;
  if (const std::int64_t equity = mark.fundEquity() - moved(mark.fundQuantity());
      equity < -kGapDust && !continues && contract.judges_fund && mark.isFunded() == 0) {
    Expect(false, "gap debt",
           fmt::format("a fund is left with a debt of {:.2f}", InUnits(-equity)));
  }
  ++contract.move;
  for (auto& [key, position] : positions_) {
    if (std::get<1>(key) == symbol) {
      Compensate(position, contract.move - 1);
      position.max_moved =
          moved(position.lots) + (continues ? std::max<std::int64_t>(0, position.max_moved) : 0);
      position.min_moved =
          moved(position.lots) + (continues ? std::min<std::int64_t>(0, position.min_moved) : 0);
      if (const std::int64_t taken = std::exchange(position.taken, 0); taken > 0) {
        position.trades.push_back({contract.move - 1, -taken, false, false});
      }
      while (contract.last_far_move < contract.move - kRecentMoves && !position.trades.empty() &&
             position.trades.front().move < contract.move - kRecentMoves) {
        position.trades.pop_front();
      }
    }
  }
}

void GapReferee::HandleReport(sbe::ExecutionReport& report) {
  const std::uint32_t symbol = report.header().symbol();
  const std::uint64_t account = report.header().account();
  Contract& contract = contracts_[symbol];
  if (contract.fund == 0 || account == contract.fund) {
    return;
  }
  if (report.endReason() == sbe::EndReason::CANCEL_ALL &&
      report.orderTypeRaw() > sbe::OrderType::LIMIT_MAKER) {
    const std::pair command(report.header().position(), report.header().commandIndex());
    if (std::exchange(command_, command) != command) {
      lost_stops_.clear();
    }
    lost_stops_.insert(account);
  }
  if (report.execType() != sbe::ExecType::TRADE) {
    return;
  }
  const OrderAttributes attributes = AttributesOf(report, 2);
  Position& position =
      positions_[{account, symbol, attributes.holding_side == sbe::HoldingSide::SHORT}];
  const std::int64_t side = report.side() == sbe::Side::BUY ? 1 : -1;
  const std::int64_t value = ValueAt(report.lastQuantity(), contract.mark, contract.lots_per_unit);
  const std::int64_t gain = side * (value - report.lastQuote());
  const bool is_far =
      Int128{std::abs(gain)} * limits::kPpm > Int128{value} * contract.first_rate_ppm;
  contract.last_far_move = is_far ? contract.move : contract.last_far_move;
  position.trades.push_back({contract.move, gain, is_far, account == protected_});
  if (disabled_.contains(account) && debts_.contains(account) && attributes.is_forced == 0) {
    Expect(report.lastQuantity() <= -side * position.lots && -gain <= value / 100, "debtor trade",
           "a customer with a debt opens a position, or gives money away");
  }
}

void GapReferee::HandleUpdate(sbe::HoldingUpdate& update) {
  const std::uint32_t symbol = update.header().symbol();
  const std::uint64_t account = update.header().account();
  if (symbol == 0 || account == contracts_.at(symbol).fund) {
    return;
  }
  const Contract& contract = contracts_.at(symbol);
  const Key key{account, symbol, update.side() == sbe::HoldingSide::SHORT};
  Position& position = positions_[key];
  position.lots = update.quantity();
  const std::int64_t closed = update.closedQuantity();
  const std::int64_t loss = ValueAt(closed, contract.mark, contract.lots_per_unit) -
                            (closed > 0 ? update.closedNotional() : -update.closedNotional());
  const bool is_haircut = (update.header().flags() & kEventHaircut) != 0;
  if (update.change() == sbe::HoldingChange::TAKEOVER) {
    position.trades.push_back({contract.move, -loss, false, false});
    excess_ = excess_ && excess_->first == account ? std::nullopt : excess_;
  } else if (is_haircut || update.change() == sbe::HoldingChange::DELEVERAGING) {
    haircuts_ += is_haircut ? 1 : 0;
    position.taken += is_haircut ? -update.amount() : loss;
    if (const std::int64_t gain = MaxGainOf(key, position); position.taken > gain + kGapDust) {
      std::string text = fmt::format("account {} loses {:.2f}, and the move has given it {:.2f}",
                                     account, InUnits(position.taken), InUnits(gain));
      if (is_haircut) {
        excess_ = excess_.value_or(std::pair(account, std::move(text)));
      } else {
        Expect(loss <= kGapDust, "gap ADL", std::move(text));
      }
    }
  }
}

void GapReferee::HandleDebts(std::span<const std::byte> event) {
  const std::uint16_t kind = ReadMessageHeader(event).template_id;
  if (kind == sbe::AccountDefinition::sbeTemplateId()) {
    const auto definition = Decode<sbe::AccountDefinition>(event);
    if (definition.status() == sbe::AccountStatus::ACTIVE) {
      disabled_.erase(definition.targetAccount());
    } else {
      disabled_.insert(definition.targetAccount());
    }
  } else if (kind == sbe::Posting::sbeTemplateId()) {
    auto posting = Decode<sbe::Posting>(event);
    if (const auto debt = debts_.find(posting.header().account());
        debt != debts_.end() && posting.reason() == sbe::LedgerReason::DEPOSIT_REVERSAL) {
      debt->second += posting.amount();
    }
  } else if (kind == sbe::PaymentReport::sbeTemplateId()) {
    const Payment payment = DecodePayment(event);
    if (payment.state != sbe::PaymentState::REVERSED || payment.counterparty == 0) {
      return;
    }
    auto report = Decode<sbe::PaymentReport>(event);
    const std::pair command(report.header().position(), report.header().commandIndex());
    Expect(command != command_ || !lost_stops_.contains(payment.account), "debtor stops",
           "a reversal cancels the customer's stops");
    Expect(disabled_.contains(payment.account), "debtor trade", "a debtor is not restricted");
    restrictions_ += debts_.contains(payment.account) ? 0U : 1U;
    debts_[payment.account] = static_cast<std::int64_t>(payment.counterparty);
  }
}

}  // namespace lockstep::testing
