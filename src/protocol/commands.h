// The commands that the log may contain, and their shapes.
#pragma once

// IWYU pragma: begin_exports
#include "lockstep_sbe/ActivateRules.h"
#include "lockstep_sbe/AddDepositAddress.h"
#include "lockstep_sbe/AdvanceWithdrawal.h"
#include "lockstep_sbe/AmendOrder.h"
#include "lockstep_sbe/AssignDepositAddress.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CancelAllAfter.h"
#include "lockstep_sbe/CancelOrder.h"
#include "lockstep_sbe/CancelOrderList.h"
#include "lockstep_sbe/CancelReplace.h"
#include "lockstep_sbe/ChangeHolding.h"
#include "lockstep_sbe/ClosePositions.h"
#include "lockstep_sbe/CollectFunds.h"
#include "lockstep_sbe/CreateAccount.h"
#include "lockstep_sbe/CreateAsset.h"
#include "lockstep_sbe/CreateSymbol.h"
#include "lockstep_sbe/CreditDeposit.h"
#include "lockstep_sbe/DelistContract.h"
#include "lockstep_sbe/Deposit.h"
#include "lockstep_sbe/ImportAhead.h"
#include "lockstep_sbe/ImportChunk.h"
#include "lockstep_sbe/InternalTransfer.h"
#include "lockstep_sbe/ListWithdrawalAddress.h"
#include "lockstep_sbe/MoveSymbol.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/PlaceOrderList.h"
#include "lockstep_sbe/PostPrice.h"
#include "lockstep_sbe/ReplaceOrder.h"
#include "lockstep_sbe/RequestWithdrawal.h"
#include "lockstep_sbe/SessionStep.h"
#include "lockstep_sbe/SetAccountStatus.h"
#include "lockstep_sbe/SetAccountTerms.h"
#include "lockstep_sbe/SetContract.h"
#include "lockstep_sbe/SetCustodyTerms.h"
#include "lockstep_sbe/SetFeeTier.h"
#include "lockstep_sbe/SetPoolSizes.h"
#include "lockstep_sbe/SetSymbolRules.h"
#include "lockstep_sbe/SetSymbolStatus.h"
#include "lockstep_sbe/Tick.h"
#include "lockstep_sbe/TransferBack.h"
#include "lockstep_sbe/TransferDone.h"
#include "lockstep_sbe/TransferIn.h"
#include "lockstep_sbe/TransferOut.h"
#include "lockstep_sbe/Withdraw.h"
// IWYU pragma: end_exports
#include "protocol/shape.h"

namespace lockstep {

inline constexpr MessageShape kCommandShapes[] = {
    ShapeOf<sbe::NewOrder>(1),
    ShapeOf<sbe::CancelOrder>(2),
    ShapeOf<sbe::CancelAll>(0),
    ShapeOf<sbe::CancelAllAfter>(0),
    ShapeOf<sbe::AmendOrder>(2),
    ShapeOf<sbe::ReplaceOrder>(1),
    ShapeOf<sbe::CancelReplace>(2),
    ShapeOf<sbe::PlaceOrderList>(4),
    ShapeOf<sbe::CancelOrderList>(2),
    ShapeOf<sbe::CreateAsset>(0),
    ShapeOf<sbe::CreateSymbol>(0),
    ShapeOf<sbe::SetSymbolStatus>(0),
    ShapeOf<sbe::SetSymbolRules>(0),
    ShapeOf<sbe::CreateAccount>(0),
    ShapeOf<sbe::SetAccountStatus>(0),
    ShapeOf<sbe::Deposit>(0),
    ShapeOf<sbe::Withdraw>(0),
    ShapeOf<sbe::Tick>(0),
    ShapeOf<sbe::SetPoolSizes>(0),
    ShapeOf<sbe::ActivateRules>(0),
    ShapeOf<sbe::TransferOut>(1),
    ShapeOf<sbe::TransferIn>(1),
    ShapeOf<sbe::TransferDone>(1),
    ShapeOf<sbe::TransferBack>(1),
    ShapeOf<sbe::MoveSymbol>(1),
    ShapeOf<sbe::ImportChunk>(0),
    ShapeOf<sbe::ImportAhead>(0),
    ShapeOf<sbe::SetFeeTier>(0),
    ShapeOf<sbe::SetAccountTerms>(0),
    ShapeOf<sbe::SetContract>(0),
    ShapeOf<sbe::PostPrice>(0),
    ShapeOf<sbe::ChangeHolding>(0),
    ShapeOf<sbe::DelistContract>(0),
    ShapeOf<sbe::SetCustodyTerms>(0),
    ShapeOf<sbe::AddDepositAddress>(2),
    ShapeOf<sbe::AssignDepositAddress>(0),
    ShapeOf<sbe::ListWithdrawalAddress>(2),
    ShapeOf<sbe::CreditDeposit>(3),
    ShapeOf<sbe::RequestWithdrawal>(3),
    ShapeOf<sbe::AdvanceWithdrawal>(1),
    ShapeOf<sbe::InternalTransfer>(0),
    ShapeOf<sbe::CollectFunds>(0),
    ShapeOf<sbe::ClosePositions>(0),
    ShapeOf<sbe::SessionStep>(2),
};

// Commands that older rules do not support.
constexpr bool IsListCommand(std::uint16_t template_id) {
  return template_id == sbe::PlaceOrderList::sbeTemplateId() ||
         template_id == sbe::CancelOrderList::sbeTemplateId();
}

constexpr bool IsAccountProfileCommand(std::uint16_t template_id) {
  return template_id == sbe::SetFeeTier::sbeTemplateId() ||
         template_id == sbe::SetAccountTerms::sbeTemplateId();
}

inline constexpr auto kCommandShapesById = ShapesById<128>(kCommandShapes);

// Flags of EventHeader.
inline constexpr std::uint16_t kEventLastOfCommand = 1;
inline constexpr std::uint16_t kEventImage = 2;
// Since rules 8: marks the HoldingUpdate of a takeover or deleveraging, which counts as a forced
// order.
inline constexpr std::uint16_t kEventForced = 4;

}  // namespace lockstep
