#include "market_data/event_counts.h"

#include <algorithm>

#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/commands.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

// With a single writer, a plain load and store suffices, and is cheaper than an atomic add.
void AddTo(std::atomic<std::uint64_t>& total, std::uint64_t& pending) {
  if (pending > 0) {
    total.store(total.load(std::memory_order_relaxed) + pending, std::memory_order_relaxed);
    pending = 0;
  }
}

}  // namespace

void EventCounts::Count(std::uint16_t template_id, std::span<const std::byte> message) {
  switch (template_id) {
    case sbe::Trade::sbeTemplateId():
      Add(Kind::kTrade);
      break;
    case sbe::ExecutionReport::sbeTemplateId():
      switch (Decode<sbe::ExecutionReport>(message).execTypeRaw()) {
        case sbe::ExecType::NEW:
          Add(Kind::kAccepted);
          break;
        case sbe::ExecType::CANCELED:
          Add(Kind::kCanceled);
          break;
        case sbe::ExecType::REPLACED:
          Add(Kind::kReplaced);
          break;
        case sbe::ExecType::EXPIRED:
          Add(Kind::kExpired);
          break;
        case sbe::ExecType::TRADE_PREVENTION:
          Add(Kind::kPrevented);
          break;
        case sbe::ExecType::TRADE:
          CountFee(message);
          break;
        default:
          break;  // query responses
      }
      break;
    case sbe::Reject::sbeTemplateId(): {
      Add(Kind::kRejected);
      const std::size_t reason = Decode<sbe::Reject>(message).reasonRaw();
      ++pending_rejects_[std::min(reason, kReasons - 1)];
      break;
    }
    case sbe::HoldingUpdate::sbeTemplateId(): {
      const std::uint8_t change = Decode<sbe::HoldingUpdate>(message).changeRaw();
      const bool is_haircut =
          (Decode<sbe::HoldingUpdate>(message).header().flags() & kEventHaircut) != 0;
      if (change == sbe::HoldingChange::LIQUIDATION_FEE && !is_haircut) {
        Add(Kind::kLiquidated);
      } else if (change == sbe::HoldingChange::TAKEOVER) {
        Add(Kind::kTakenOver);
      } else if (change == sbe::HoldingChange::DELEVERAGING || is_haircut) {
        Add(Kind::kDeleveraged);
      }
      break;
    }
    case sbe::RequestReplayed::sbeTemplateId():
      Add(Kind::kReplayedRequest);
      break;
    default:
      break;
  }
}

void EventCounts::CountFee(std::span<const std::byte> report) {
  const auto fill = Decode<sbe::ExecutionReport>(report);
  if (fill.liquidityRaw() == sbe::Liquidity::MAKER) {
    maker_fee_ = fill.fee();
    maker_fee_asset_ = fill.feeAsset();
  } else if (fill.feeAsset() == maker_fee_asset_ ? maker_fee_ < -fill.fee()
                                                 : std::min(maker_fee_, fill.fee()) < 0) {
    Add(Kind::kFeeLoss);
  }
}

void EventCounts::Commit() {
  if (pending_[static_cast<std::size_t>(Kind::kRejected)] > 0) {
    for (std::size_t reason = 0; reason < kReasons; ++reason) {
      AddTo(rejects_[reason], pending_rejects_[reason]);
    }
  }
  for (std::size_t kind = 0; kind < kKinds; ++kind) {
    AddTo(totals_[kind], pending_[kind]);
  }
}

void EventCounts::Discard() {
  pending_.fill(0);
  pending_rejects_.fill(0);
}

}  // namespace lockstep
