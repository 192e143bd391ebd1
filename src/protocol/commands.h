// The table of all commands that the log may contain: one row for each, from which the engine, the
// sequencer and every port take what they need to know. command_senders.h applies its permissions.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

// IWYU pragma: begin_exports
#include "lockstep_sbe/ActivateRules.h"
#include "lockstep_sbe/AddDepositAddress.h"
#include "lockstep_sbe/AdvanceWithdrawal.h"
#include "lockstep_sbe/AmendOrder.h"
#include "lockstep_sbe/ApproveAction.h"
#include "lockstep_sbe/ApproveDeposit.h"
#include "lockstep_sbe/ApproveOpening.h"
#include "lockstep_sbe/AssignDepositAddress.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CancelAllAfter.h"
#include "lockstep_sbe/CancelOrder.h"
#include "lockstep_sbe/CancelOrderList.h"
#include "lockstep_sbe/CancelReplace.h"
#include "lockstep_sbe/ChangeDepositAddress.h"
#include "lockstep_sbe/ChangeHolding.h"
#include "lockstep_sbe/ClosePositions.h"
#include "lockstep_sbe/CollectFunds.h"
#include "lockstep_sbe/CommitRecords.h"
#include "lockstep_sbe/CopyTerm.h"
#include "lockstep_sbe/CreateAccount.h"
#include "lockstep_sbe/CreateAsset.h"
#include "lockstep_sbe/CreateSymbol.h"
#include "lockstep_sbe/CreditDeposit.h"
#include "lockstep_sbe/CreditExactDeposit.h"
#include "lockstep_sbe/CreditOpening.h"
#include "lockstep_sbe/DelistContract.h"
#include "lockstep_sbe/DelistSymbol.h"
#include "lockstep_sbe/Deposit.h"
#include "lockstep_sbe/ImportAhead.h"
#include "lockstep_sbe/ImportChunk.h"
#include "lockstep_sbe/InternalTransfer.h"
#include "lockstep_sbe/ListWithdrawalAddress.h"
#include "lockstep_sbe/MoveSymbol.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/PlaceOrderList.h"
#include "lockstep_sbe/PostPrice.h"
#include "lockstep_sbe/RenameAsset.h"
#include "lockstep_sbe/ReplaceOrder.h"
#include "lockstep_sbe/RequestWithdrawal.h"
#include "lockstep_sbe/ReverseDeposit.h"
#include "lockstep_sbe/SessionStep.h"
#include "lockstep_sbe/SetAccountStatus.h"
#include "lockstep_sbe/SetAccountTerms.h"
#include "lockstep_sbe/SetContract.h"
#include "lockstep_sbe/SetCustodyTerms.h"
#include "lockstep_sbe/SetDepositCutoff.h"
#include "lockstep_sbe/SetFeeTier.h"
#include "lockstep_sbe/SetNetworkRules.h"
#include "lockstep_sbe/SetPoolSizes.h"
#include "lockstep_sbe/SetSymbolRules.h"
#include "lockstep_sbe/SetSymbolStatus.h"
#include "lockstep_sbe/Tick.h"
#include "lockstep_sbe/TimelineStep.h"
#include "lockstep_sbe/TransferBack.h"
#include "lockstep_sbe/TransferDone.h"
#include "lockstep_sbe/TransferIn.h"
#include "lockstep_sbe/TransferOut.h"
#include "lockstep_sbe/Withdraw.h"
// IWYU pragma: end_exports
#include "lockstep_sbe/text_form/command_ids.h"
#include "protocol/entry.h"
#include "protocol/permissions.h"
#include "protocol/rules.h"
#include "protocol/shape.h"
#include "protocol/symbol_parts.h"

namespace lockstep {

// The part of the engine that handles a command.
enum class CommandFamily : std::uint8_t {
  kNone,  // not a command
  kOrder,
  kAdmin,
  kNode,  // only a node itself sends these
  kTransfer,
  kMigration,
  kContract,
  kCustody,
  kSession,
  kTimeline,
};

// Who may send a command. Any one of the bits suffices.
struct Senders {
  std::uint32_t customer;   // permissions, for the sender's own account
  std::uint32_t operators;  // roles, for any account
};

// Whether the binary protocol has a message for the command, and for whom.
enum class OnBinaryPort : std::uint8_t { kNoMessage, kCustomerMessage, kAdminMessage };

// Whether a leader whose site may be cut off delays the command until it has asked its standby
// about a promotion (sequencer/aeron/ingress_gate.h). Ticks, prices and cancels on disconnect pass.
// kAsItsPayload: a SessionStep is treated like the command that it carries.
enum class AtFence : std::uint8_t { kPasses, kHeld, kAsItsPayload };

struct CommandRow {
  // No field lies at offset 0, where the header is.
  static constexpr std::size_t kNoField = 0;

  constexpr CommandRow(MessageShape the_shape, std::uint32_t rules, CommandFamily the_family,
                       Senders the_senders, OnBinaryPort binary, std::size_t symbol,
                       std::size_t target, AtFence fence)
      : shape(the_shape),
        first_rules(rules),
        family(the_family),
        senders(the_senders),
        on_binary_port(binary),
        symbol_offset(symbol),
        target_offset(target),
        at_fence(fence) {}

  MessageShape shape;
  std::uint32_t first_rules;  // the first rules number that knows the command
  CommandFamily family;
  Senders senders;  // the widest set; SendersOf narrows it
  OnBinaryPort on_binary_port;
  std::size_t symbol_offset;  // of the symbol that the command's events name
  std::size_t target_offset;  // of another account, which may need a row in the account table
  AtFence at_fence;
};

namespace command_table {

using enum CommandFamily;
using enum OnBinaryPort;
using enum AtFence;

inline constexpr std::size_t kNoField = CommandRow::kNoField;
inline constexpr std::uint32_t kCancellers = kPermissionTrade | kPermissionCancel;
inline constexpr std::uint32_t kRisk = kPermissionAdmin | kPermissionRisk;
inline constexpr std::uint32_t kHalters = kRisk | kPermissionHalt;
inline constexpr std::uint32_t kFinance = kPermissionAdmin | kPermissionFinance;
inline constexpr std::uint32_t kConnectors = kPermissionAdmin | kPermissionCustody;
inline constexpr std::uint32_t kRelays = kPermissionAdmin | kPermissionRelay;

// The first row is the result for any template id that is not a command.
inline constexpr std::array kRows = {
    CommandRow({}, 0, kNone, {0, 0}, kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::NewOrder>(1), 0, kOrder, {kPermissionTrade, 0}, kCustomerMessage,
               sbe::NewOrder::symbolEncodingOffset(), kNoField, kHeld),
    CommandRow(ShapeOf<sbe::CancelOrder>(2), 0, kOrder, {kCancellers, 0}, kCustomerMessage,
               sbe::CancelOrder::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::CancelAll>(0), 0, kOrder, {kCancellers, kHalters | kRelays},
               kCustomerMessage, sbe::CancelAll::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::CancelAllAfter>(0), kRulesOfCountdowns, kOrder, {kPermissionTrade, 0},
               kCustomerMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::AmendOrder>(2), 0, kOrder, {kPermissionTrade, 0}, kCustomerMessage,
               sbe::AmendOrder::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::ReplaceOrder>(1), 0, kOrder, {kPermissionTrade, 0}, kCustomerMessage,
               sbe::ReplaceOrder::symbolEncodingOffset(), kNoField, kHeld),
    CommandRow(ShapeOf<sbe::CancelReplace>(2), 0, kOrder, {kPermissionTrade, 0}, kCustomerMessage,
               sbe::CancelReplace::symbolEncodingOffset(), kNoField, kHeld),
    CommandRow(ShapeOf<sbe::PlaceOrderList>(4), kRulesOfLists, kOrder, {kPermissionTrade, 0},
               kCustomerMessage, sbe::PlaceOrderList::symbolEncodingOffset(), kNoField, kHeld),
    CommandRow(ShapeOf<sbe::CancelOrderList>(2), kRulesOfLists, kOrder, {kCancellers, 0},
               kCustomerMessage, sbe::CancelOrderList::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::CreateAsset>(0), 0, kAdmin, {0, kPermissionAdmin}, kAdminMessage,
               kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::CreateSymbol>(0), 0, kAdmin, {0, kPermissionAdmin}, kAdminMessage,
               sbe::CreateSymbol::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::SetSymbolStatus>(0), 0, kAdmin, {0, kHalters}, kAdminMessage,
               sbe::SetSymbolStatus::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::SetSymbolRules>(0), 0, kAdmin, {0, kPermissionAdmin}, kAdminMessage,
               sbe::SetSymbolRules::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::RenameAsset>(0), kRulesOfListingChanges, kAdmin, {0, kPermissionAdmin},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::DelistSymbol>(0), kRulesOfListingChanges, kAdmin, {0, kPermissionAdmin},
               kNoMessage, sbe::DelistSymbol::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::CreateAccount>(0), 0, kAdmin, {0, kPermissionAdmin}, kAdminMessage,
               kNoField, sbe::CreateAccount::newAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::SetAccountStatus>(0), 0, kAdmin, {0, kRisk | kRelays}, kAdminMessage,
               kNoField, sbe::SetAccountStatus::targetAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::Deposit>(0), 0, kAdmin, {0, kPermissionAdmin}, kAdminMessage, kNoField,
               sbe::Deposit::targetAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::Withdraw>(0), 0, kAdmin, {0, kPermissionAdmin}, kAdminMessage, kNoField,
               sbe::Withdraw::targetAccountEncodingOffset(), kHeld),
    CommandRow(ShapeOf<sbe::SetFeeTier>(0), kRulesOfAccountProfiles, kAdmin, {0, kPermissionAdmin},
               kAdminMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::SetAccountTerms>(0), kRulesOfAccountProfiles, kAdmin,
               {0, kPermissionAdmin}, kAdminMessage, kNoField,
               sbe::SetAccountTerms::targetAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::CopyTerm>(0), kRulesOfCommonTerms, kAdmin, {0, kRelays}, kNoMessage,
               kNoField, sbe::CopyTerm::subjectEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::Tick>(0), 0, kNode, {0, 0}, kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::SetPoolSizes>(0), 0, kNode, {0, 0}, kNoMessage, kNoField, kNoField,
               kPasses),
    CommandRow(ShapeOf<sbe::ActivateRules>(0), 0, kNode, {0, 0}, kNoMessage, kNoField, kNoField,
               kPasses),
    CommandRow(ShapeOf<sbe::CommitRecords>(0), kRulesOfRecords, kNode, {0, 0}, kNoMessage, kNoField,
               kNoField, kPasses),
    // An edge moves funds to the cluster on which an order or a withdrawal needs them.
    CommandRow(ShapeOf<sbe::TransferOut>(1), kRulesOfTransfers, kTransfer,
               {kPermissionTransfer | kPermissionTrade | kPermissionWithdraw, kRelays},
               kCustomerMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::TransferIn>(1), kRulesOfTransfers, kTransfer, {0, kRelays}, kNoMessage,
               kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::TransferDone>(1), kRulesOfTransfers, kTransfer, {0, kRelays},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::TransferBack>(1), kRulesOfTransfers, kTransfer, {0, kRelays},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::MoveSymbol>(1), kRulesOfTransfers, kMigration, {0, kRelays}, kNoMessage,
               kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::ImportChunk>(0), kRulesOfTransfers, kMigration, {0, kRelays},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::ImportAhead>(0), kRulesOfTransfers, kMigration, {0, kRelays},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::SetContract>(0), kRulesOfContracts, kContract, {0, kPermissionAdmin},
               kAdminMessage, sbe::SetContract::symbolEncodingOffset(),
               sbe::SetContract::fundAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::PostPrice>(0), kRulesOfContracts, kContract, {kPermissionFeed, 0},
               kCustomerMessage, sbe::PostPrice::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::ChangeHolding>(0), kRulesOfContracts, kContract,
               {kPermissionTrade | kPermissionTransfer, 0}, kCustomerMessage,
               sbe::ChangeHolding::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::DelistContract>(0), kRulesOfContracts, kContract, {0, kPermissionAdmin},
               kAdminMessage, sbe::DelistContract::symbolEncodingOffset(), kNoField, kPasses),
    CommandRow(ShapeOf<sbe::SetCustodyTerms>(0), kRulesOfCustody, kCustody, {0, kPermissionAdmin},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::AddDepositAddress>(2), kRulesOfCustody, kCustody, {0, kConnectors},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::AssignDepositAddress>(0), kRulesOfCustody, kCustody,
               {kPermissionRead, 0}, kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::ListWithdrawalAddress>(2), kRulesOfCustody, kCustody,
               {kPermissionWithdraw, kFinance}, kNoMessage, kNoField,
               sbe::ListWithdrawalAddress::targetAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::CreditDeposit>(3), kRulesOfCustody, kCustody, {0, kConnectors},
               kNoMessage, kNoField, sbe::CreditDeposit::targetAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::RequestWithdrawal>(3), kRulesOfCustody, kCustody,
               {kPermissionWithdraw, 0}, kNoMessage, kNoField, kNoField, kHeld),
    CommandRow(ShapeOf<sbe::AdvanceWithdrawal>(1), kRulesOfCustody, kCustody,
               {kPermissionWithdraw, kFinance | kConnectors}, kNoMessage, kNoField, kNoField,
               kHeld),
    CommandRow(ShapeOf<sbe::InternalTransfer>(0), kRulesOfCustody, kCustody,
               {kPermissionTransfer, 0}, kCustomerMessage, kNoField,
               sbe::InternalTransfer::targetAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::CollectFunds>(0), kRulesOfCustody, kCustody, {0, kFinance}, kNoMessage,
               kNoField, sbe::CollectFunds::targetAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::ClosePositions>(0), kRulesOfCustody, kCustody, {0, kRisk}, kNoMessage,
               kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::SetNetworkRules>(2), kRulesOfNetworks, kCustody, {0, kPermissionAdmin},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::ChangeDepositAddress>(2), kRulesOfNetworks, kCustody, {0, kConnectors},
               kNoMessage, kNoField, sbe::ChangeDepositAddress::targetAccountEncodingOffset(),
               kPasses),
    CommandRow(ShapeOf<sbe::CreditExactDeposit>(3), kRulesOfNetworks, kCustody, {0, kConnectors},
               kNoMessage, kNoField, sbe::CreditExactDeposit::targetAccountEncodingOffset(),
               kPasses),
    CommandRow(ShapeOf<sbe::ReverseDeposit>(3), kRulesOfNetworks, kCustody, {0, kConnectors},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::ApproveDeposit>(1), kRulesOfNetworks, kCustody, {0, kFinance},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::TimelineStep>(1), kRulesOfTimelines, kTimeline, {0, kRelays},
               kNoMessage, sbe::TimelineStep::symbolEncodingOffset(),
               sbe::TimelineStep::targetAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::ApproveOpening>(0), kRulesOfOpeningBalances, kCustody,
               {0, kPermissionAdmin}, kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::ApproveAction>(0), kRulesOfApprovedActions, kCustody, {0, kAllRoles},
               kNoMessage, kNoField, kNoField, kPasses),
    CommandRow(ShapeOf<sbe::CreditOpening>(0), kRulesOfOpeningBalances, kCustody,
               {0, kPermissionAdmin}, kNoMessage, kNoField,
               sbe::CreditOpening::targetAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::SetDepositCutoff>(0), kRulesOfOpeningBalances, kCustody,
               {0, kPermissionAdmin}, kNoMessage, kNoField,
               sbe::SetDepositCutoff::targetAccountEncodingOffset(), kPasses),
    CommandRow(ShapeOf<sbe::SessionStep>(2), kRulesOfSessions, kSession,
               {kPermissionRead | kPermissionTrade, 0}, kNoMessage, kNoField, kNoField,
               kAsItsPayload),
};

inline constexpr std::size_t kIds = 128;
inline constexpr auto kRowById = [] {
  std::array<std::uint8_t, kIds> rows{};
  for (std::size_t i = 0; i < kRows.size(); ++i) {
    rows[kRows[i].shape.template_id] = static_cast<std::uint8_t>(i);
  }
  return rows;
}();

static_assert(std::ranges::all_of(sbe::kCommandIds,
                                  [](std::uint16_t id) { return kRowById[id] != 0; }),
              "a command of schema/lockstep.xml has no row in the table");

}  // namespace command_table

[[nodiscard]] constexpr const CommandRow& RowOf(std::uint16_t template_id) {
  return command_table::kRows[template_id < command_table::kIds
                                  ? command_table::kRowById[template_id]
                                  : 0];
}
[[nodiscard]] constexpr CommandFamily FamilyOf(std::uint16_t template_id) {
  return RowOf(template_id).family;
}

inline constexpr auto kCommandShapes = [] {
  std::array<MessageShape, command_table::kRows.size() - 1> shapes{};
  std::ranges::transform(std::span(command_table::kRows).subspan(1), shapes.begin(),
                         &CommandRow::shape);
  return shapes;
}();
inline constexpr auto kCommandShapesById = ShapesById<command_table::kIds>(kCommandShapes);

// Reads the field at an offset of the table. Returns 0 if the message has no such field.
template <class Number>
[[nodiscard]] Number FieldAt(std::span<const std::byte> message, std::size_t offset) {
  Number value = 0;
  if (offset != CommandRow::kNoField &&
      message.size() >= kMessageHeaderBytes + offset + sizeof(value)) {
    std::memcpy(&value, message.data() + kMessageHeaderBytes + offset, sizeof(value));
  }
  return value;
}

// Both require a message header, and return 0 if the command names no such thing.
[[nodiscard]] inline std::uint32_t SymbolNamedBy(std::span<const std::byte> command) {
  return FieldAt<std::uint32_t>(command,
                                RowOf(ReadMessageHeader(command).template_id).symbol_offset);
}
[[nodiscard]] inline std::uint64_t TargetAccountOf(std::span<const std::byte> command) {
  const std::uint16_t template_id = ReadMessageHeader(command).template_id;
  constexpr std::size_t kPart = sbe::ImportChunk::partEncodingOffset();
  const bool imports_order =
      template_id == sbe::ImportChunk::sbeTemplateId() &&
      SymbolPartKind{FieldAt<std::uint8_t>(command, kPart)} == MigratedOrder::kKind;
  return FieldAt<std::uint64_t>(command, imports_order ? kPart + offsetof(MigratedOrder, account)
                                                       : RowOf(template_id).target_offset);
}

// Flags of EventHeader.
inline constexpr std::uint16_t kEventLastOfCommand = 1;
inline constexpr std::uint16_t kEventImage = 2;
// Since rules 8: marks the HoldingUpdate of a takeover or deleveraging, which counts as a forced
// order.
inline constexpr std::uint16_t kEventForced = 4;
// Since rules 10: marks a HoldingUpdate LIQUIDATION_FEE that is a haircut, and follows no liquidation.
inline constexpr std::uint16_t kEventHaircut = 8;

}  // namespace lockstep
