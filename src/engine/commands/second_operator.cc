#include "engine/commands/second_operator.h"

#include "engine/memory/hash.h"
#include "engine/state/custody_tables.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/operator_stamp.h"
#include "protocol/rules.h"
#include "protocol/trailing_record.h"

namespace lockstep {

RejectReason AdmitOperatorAction(EngineState& state, std::span<const std::byte> command,
                                 std::uint32_t asset_id, std::int64_t amount) {
  const CommandRow& row = RowOf(ReadMessageHeader(command).template_id);
  const auto stamp = TrailingRecord<OperatorStamp>(command, row.shape.data_fields);
  if (stamp.main_account == 0 || state.rules() < kRulesOfSecondOperator) {
    return RejectReason::NONE;
  }
  CustodyTables& custody = state.OpenCustody();
  const std::uint32_t accounts = state.Capacity(Pool::kAccounts);
  const std::uint32_t today = state.clock.Today();

  const TableKey usage_key = OperatorUsageKey(stamp.main_account, asset_id);
  const DailyUsage* const usage = custody.usage.Find(usage_key);
  const std::int64_t moved = usage != nullptr && usage->day == today ? usage->amount : 0;
  if (moved <= stamp.threshold && amount <= stamp.threshold - moved) {
    if (usage == nullptr && !custody.usage.HasRoom(accounts)) {
      return RejectReason::EXCHANGE_FULL;
    }
    custody.usage.Put(usage_key, {.day = today, .count = 0, .amount = moved + amount});
    return RejectReason::NONE;
  }

  auto& receipts = custody.receipts;
  const TableKey key = ProposalKey(stamp.action);
  const TableKey high_key = ProposalHighKey(stamp.action);
  const Receipt* const proposal = receipts.Find(key);
  const Receipt* const high_row = receipts.Find(high_key);
  const std::uint64_t high = state.rules() < kRulesOfApprovedActions ? 0 : stamp.action_high;
  const std::uint32_t new_rows =
      (proposal == nullptr ? 1U : 0U) + (high_row == nullptr && high != 0 ? 1U : 0U);
  if (new_rows != 0 && !receipts.HasRoom(accounts, new_rows)) {
    return RejectReason::EXCHANGE_FULL;
  }
  const bool is_seconded = proposal != nullptr && proposal->result != stamp.main_account &&
                           (proposal->content == Mix(stamp.action, today) ||
                            proposal->content == Mix(stamp.action, today - 1)) &&
                           (high_row == nullptr || high_row->result == high);
  if (high_row != nullptr) {
    receipts.Erase(high_key);
  }
  if (is_seconded) {
    receipts.Erase(key);
    return RejectReason::NONE;
  }
  receipts.Put(key, {.result = stamp.main_account, .content = Mix(stamp.action, today)});
  if (high != 0) {
    receipts.Put(high_key, {.result = high, .content = 0});
  }
  return RejectReason::NEEDS_OTHER_APPROVER;
}

}  // namespace lockstep
