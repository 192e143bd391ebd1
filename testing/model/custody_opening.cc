// docs/reference/matching.md §20: opening balances.
#include "base/limits.h"
#include "protocol/commands.h"
#include "testing/model/custody.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

Reason Custody::ApproveOpening(Command command) {
  const auto codec = Decode<sbe::ApproveOpening>(command);
  if (engine_.rules_ < 9) {
    return UNKNOWN_COMMAND;
  }
  if (!state_.opening_plans.contains({codec.planHigh(), codec.planLow()})) {
    if (CountRows().receipts >= 64 * PoolOfAccounts()) {
      return EXCHANGE_FULL;
    }
    if (const Reason reason = AdmitOperator(command, 0, 0, 1); reason != NONE) {
      return reason;
    }
    state_.opening_plans.insert({codec.planHigh(), codec.planLow()});
  }
  engine_.events_.OpeningReport(sbe::OpeningFact::APPROVED, 0, 0, 0);
  return NONE;
}

Reason Custody::CreditOpening(Command command) {
  const auto codec = Decode<sbe::CreditOpening>(command);
  const std::uint64_t account = codec.targetAccount();
  const std::uint32_t asset = codec.asset();
  const std::int64_t amount = codec.amount();
  const std::string name = codec.getNameAsString();
  if (engine_.rules_ < 9) {
    return UNKNOWN_COMMAND;
  }
  if (name.empty() || !IsText(name, 16)) {
    return INVALID_DEFINITION;
  }
  if (!state_.opening_plans.contains({codec.planHigh(), codec.planLow()})) {
    return NEEDS_OTHER_APPROVER;
  }
  if (const auto known = state_.openings.find({account, asset}); known != state_.openings.end()) {
    if (known->second != std::pair(name, amount)) {
      return PAYMENT_ID_REUSED;
    }
    engine_.events_.OpeningReport(sbe::OpeningFact::CREDITED_BEFORE, account, asset, amount);
    return NONE;
  }
  if (const Reason reason = CheckTarget(account); reason != NONE) {
    return reason;
  }
  if (!engine_.assets_.contains(asset)) {
    return UNKNOWN_ASSET;
  }
  Wide& total = engine_.assets_.at(asset).deposits_less_withdrawals;
  if (amount <= 0 || total + amount > limits::kMaxAmount) {
    return INVALID_AMOUNT;
  }
  if (CountRows().receipts >= 64 * PoolOfAccounts()) {
    return EXCHANGE_FULL;
  }
  state_.openings[{account, asset}] = {name, amount};
  total += amount;
  EnsureRow(account);
  engine_.ApplyTransfer(account, asset, amount, 0);
  engine_.events_.OpeningReport(sbe::OpeningFact::CREDITED, account, asset, amount);
  return NONE;
}

Reason Custody::SetCutoff(Command command) {
  const auto codec = Decode<sbe::SetDepositCutoff>(command);
  const std::uint64_t account = codec.targetAccount();
  const std::int64_t now_s = engine_.now_ns_ / 1'000'000'000;
  if (engine_.rules_ < 9) {
    return UNKNOWN_COMMAND;
  }
  if (codec.arrivalSeconds() > now_s + 86'400) {
    return INVALID_DEFINITION;
  }
  if (const Reason reason = CheckTarget(account); reason != NONE) {
    return reason;
  }
  const bool is_new = !state_.cutoffs.contains(account);
  if (is_new && CountRows().receipts >= 64 * PoolOfAccounts()) {
    return EXCHANGE_FULL;
  }
  state_.cutoffs[account] = codec.arrivalSeconds();
  engine_.events_.OpeningReport(sbe::OpeningFact::CUTOFF, account, 0, state_.cutoffs.at(account));
  return NONE;
}

}  // namespace lockstep::model
