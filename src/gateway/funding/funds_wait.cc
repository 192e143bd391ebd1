#include "gateway/funding/funds_wait.h"

#include <cstddef>
#include <cstdint>
#include <span>

#include "lockstep_sbe/FundsMissing.h"
#include "protocol/commands.h"
#include "protocol/entry.h"

namespace lockstep {

bool MayLackFunds(std::span<const std::byte> command) {
  switch (ReadMessageHeader(command).template_id) {
    case sbe::NewOrder::sbeTemplateId():
    case sbe::AmendOrder::sbeTemplateId():
    case sbe::ReplaceOrder::sbeTemplateId():
    case sbe::CancelReplace::sbeTemplateId():
    case sbe::PlaceOrderList::sbeTemplateId():
    case sbe::ChangeHolding::sbeTemplateId():
    case sbe::InternalTransfer::sbeTemplateId():
    case sbe::RequestWithdrawal::sbeTemplateId():
      return true;
    default:
      return false;
  }
}

void FundsWait::Ask(std::span<const std::byte> funds_missing, std::int64_t now_ns) {
  auto event = Decode<sbe::FundsMissing>(funds_missing);
  fetch_ = board_.Post(event.header().account(), event.asset(), event.missing(), now_ns, search_);
  fresh_after_ns_ = search_ == Search::kFresh ? now_ns : 0;
}

}  // namespace lockstep
