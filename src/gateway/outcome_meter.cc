#include "gateway/outcome_meter.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

#include "gateway/egress_publisher.h"
#include "gateway/event_headers.h"
#include "gateway/shares/customer_share.h"
#include "gateway/shares/demand.h"
#include "gateway/shares/reserve_use.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Liquidity.h"
#include "lockstep_sbe/PricePosted.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/SessionEvent.h"
#include "lockstep_sbe/SessionEventKind.h"
#include "lockstep_sbe/TransferReport.h"
#include "lockstep_sbe/TransferState.h"
#include "protocol/entry.h"

namespace lockstep {

// Only a change of an order or of a balance has a private sequence number.
void OutcomeMeter::OnEvent(const PrivateEvent& event) {
  if (event.account != account_) {
    Settle();
    account_ = event.account;
  }
  if (event.private_sequence != 0 || event.template_id == sbe::PricePosted::sbeTemplateId()) {
    useful_commands_ += last_useful_ == event.command_index ? 0U : 1U;
    last_useful_ = event.command_index;
  } else if (event.template_id == sbe::SessionEvent::sbeTemplateId()) {
    const auto kind = Decode<sbe::SessionEvent>(event.message()).kindRaw();
    status_reports_ += kind == sbe::SessionEventKind::STATUS ? 1U : 0U;
  } else if (event.template_id == sbe::QueryEnd::sbeTemplateId()) {
    if (CustomerShare* const share = shares_.Find(account_)) {
      share->OnQueryEnd(Decode<sbe::QueryEnd>(event.message()).rows());
    }
  }
}

void OutcomeMeter::OnEntryEnd() {
  Settle();
  last_useful_.reset();
}

void OutcomeMeter::Settle() {
  // Every node stores a FIX status report, so it costs more than a query's row.
  constexpr std::uint32_t kReportsPerOverhead = 8;
  if (CustomerShare* const share =
          (useful_commands_ | status_reports_) == 0 ? nullptr : shares_.Find(account_)) {
    if (useful_commands_ != 0) {
      share->OnUsefulCommands(useful_commands_);
    }
    if (status_reports_ != 0) {
      share->ChargeRead(status_reports_ / kReportsPerOverhead);
    }
  }
  useful_commands_ = 0;
  status_reports_ = 0;
}

void FreeCommandMeter::OnEvent(CustomerShares& shares, std::uint16_t template_id,
                               std::span<const std::byte> event) {
  if (template_id == sbe::TransferReport::sbeTemplateId() &&
      Decode<sbe::TransferReport>(event).stateRaw() == sbe::TransferState::SENT) {
    if (CustomerShare* const share = shares.Find(AccountId(EventHeaderOf(event).account()))) {
      share->OnTransferSent();
    }
  }
  if (template_id != sbe::ExecutionReport::sbeTemplateId()) {
    return;
  }
  auto report = Decode<sbe::ExecutionReport>(event);
  if (report.execTypeRaw() != sbe::ExecType::TRADE) {
    return;
  }
  const AccountId account(report.header().account());
  if (report.liquidityRaw() == sbe::Liquidity::MAKER) {
    maker_ = account;
    has_maker_paid_ = report.fee() > 0;
    return;
  }
  const AccountId maker = std::exchange(maker_, AccountId());
  if (std::exchange(has_maker_paid_, false) || report.fee() > 0) {
    for (const AccountId party : {maker, account}) {
      if (CustomerShare* const share = shares.Find(party)) {
        share->OnPaidFill();
      }
    }
  }
}

void ChargeEventToDisk(CustomerShares& shares, std::uint16_t template_id,
                       std::span<const std::byte> event) {
  // The taker pays for both sides, or else it could use up a maker's share.
  const bool is_fill = template_id == sbe::ExecutionReport::sbeTemplateId() &&
                       Decode<sbe::ExecutionReport>(event).liquidityRaw() == sbe::Liquidity::TAKER;
  const bool is_status =
      template_id == sbe::SessionEvent::sbeTemplateId() &&
      Decode<sbe::SessionEvent>(event).kindRaw() == sbe::SessionEventKind::STATUS;
  const bool is_cancel =
      template_id == sbe::ExecutionReport::sbeTemplateId() &&
      Decode<sbe::ExecutionReport>(event).execTypeRaw() == sbe::ExecType::CANCELED;
  CustomerShare* const share = is_fill || is_status || is_cancel
                                   ? shares.Find(AccountId(EventHeaderOf(event).account()))
                                   : nullptr;
  if (share == nullptr) {
    return;
  }
  if (is_fill || is_status) {
    share->ChargeDisk(Lane::kOrdinary, is_fill ? 2 : 1);
  }
  if (is_fill || is_cancel) {
    share->Reserve(is_fill ? ReservePurpose::kClose : ReservePurpose::kCancel).Refund();
  }
}

}  // namespace lockstep
