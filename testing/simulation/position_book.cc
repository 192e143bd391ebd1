#include "testing/simulation/position_book.h"

#include <algorithm>
#include <string>

#include "client/wire.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/Posting.h"

namespace lockstep::simulation {

void PositionBook::OnEvent(std::span<const std::byte> event) {
  if (const auto contract = As<sbe::ContractDefinition>(event)) {
    symbol_ = contract->symbol();
    fund_ = contract->fundAccount();
  } else if (As<sbe::HoldingUpdate>(event)) {
    OnUpdate(event);
  } else if (As<sbe::MarkPrice>(event)) {
    OnMark(event);
  } else if (const auto posting = As<sbe::Posting>(event);
             posting && posting->book() == sbe::LedgerBook::INSURANCE &&
             posting->counterBook() == sbe::LedgerBook::FUTURES_FEES) {
    paid_in_ += posting->amount();
  }
  referee_.HandleEvent(event);
  if (!referee_.findings().empty()) {
    verdict_.Fail(referee_.findings().begin()->second);
  }
}

void PositionBook::OnUpdate(std::span<const std::byte> event) {
  auto update = Decode<sbe::HoldingUpdate>(event);
  ++counts_[update.change()];
  if (update.change() == sbe::HoldingChange::WALLET ||
      update.change() == sbe::HoldingChange::TRADE) {
    paid_in_ += update.amount();
  }
  if (update.header().account() == fund_) {
    return;  // MarkPrice reports the fund's state
  }
  Account& account = accounts_[update.header().account()];
  account.wallet = update.wallet();
  account.isolated = update.allIsolated();
  if (update.header().symbol() != 0) {
    account.lots = update.quantity();
    account.cost = update.cost();
  }
}

void PositionBook::OnMark(std::span<const std::byte> event) {
  constexpr std::int64_t kLotsPerUnit = 1'000;
  const auto mark = Decode<sbe::MarkPrice>(event);
  std::int64_t total = mark.fundEquity() - mark.fundQuantity() * mark.mark() / kLotsPerUnit;
  std::int64_t net_lots = mark.fundQuantity();
  std::int64_t long_lots = std::max<std::int64_t>(0, mark.fundQuantity());
  for (const auto& [id, account] : accounts_) {
    total += account.wallet + account.isolated - account.cost;
    net_lots += account.lots;
    long_lots += std::max<std::int64_t>(0, account.lots);
    if (account.lots == 0 && account.wallet < 0) {
      verdict_.Fail("account " + std::to_string(id) + " has a debt and no position");
    }
  }
  if (net_lots != 0 || long_lots != mark.openInterest()) {
    verdict_.Fail("the positions do not add up to the open interest");
  }
  // At a funding, the fund's equity reflects its payment before the other positions do.
  if (total != paid_in_ && mark.isFunded() == 0) {
    verdict_.Fail("the futures wallets hold " + std::to_string(total - paid_in_) +
                  " units more than were paid in");
  }
}

std::int64_t PositionBook::WalletOf(std::uint64_t account) const {
  const auto known = accounts_.find(account);
  return known == accounts_.end() ? 0 : known->second.wallet;
}

std::uint64_t PositionBook::CountOf(sbe::HoldingChange::Value change) const {
  const auto known = counts_.find(change);
  return known == counts_.end() ? 0 : known->second;
}

}  // namespace lockstep::simulation
