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

  const TableKey proposal_key = ProposalKey(stamp.action);
  const Receipt* const proposal = custody.receipts.Find(proposal_key);
  if (proposal == nullptr && !custody.receipts.HasRoom(accounts)) {
    return RejectReason::EXCHANGE_FULL;
  }
  if (proposal != nullptr && proposal->result != stamp.main_account &&
      (proposal->content == Mix(stamp.action, today) ||
       proposal->content == Mix(stamp.action, today - 1))) {
    custody.receipts.Erase(proposal_key);
    return RejectReason::NONE;
  }
  custody.receipts.Put(proposal_key,
                       {.result = stamp.main_account, .content = Mix(stamp.action, today)});
  return RejectReason::NEEDS_OTHER_APPROVER;
}

}  // namespace lockstep
