#include "node/events/stream/stream_engine.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>

#include "engine/engine_view.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "node/events/stream/event_cursor.h"
#include "protocol/entry.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

LogMoment StreamEngine::moment() const {
  const EngineView view = engine_.View();
  return {.position = view.log_position(), .time_ns = view.time_ns()};
}

void StreamEngine::CommitSlowly(std::size_t length) {
  if (!is_started_) {
    return;
  }
  const std::span<const std::byte> event(claimed_.data(), length);
  const std::uint16_t template_id = ReadMessageHeader(event).template_id;
  if (template_id == sbe::HoldingUpdate::sbeTemplateId()) {
    NoteFundPosition(event);
  }
  if (EventTranslator::Reads(template_id)) {
    const std::size_t at = kept_.size();
    kept_.resize(at + RecordBytes(length));
    std::memcpy(&kept_[at], &length, sizeof(length));
    std::memcpy(&kept_[at + kPrefixBytes], event.data(), length);
  } else if (template_id == sbe::Reject::sbeTemplateId()) {
    auto reject = Decode<sbe::Reject>(event);
    refusals_.push_back(
        {reject.header().commandIndex(), sbe::RejectReason::c_str(reject.reason())});
  } else if (template_id == sbe::RequestReplayed::sbeTemplateId()) {
    refusals_.push_back({Decode<sbe::RequestReplayed>(event).header().commandIndex(), nullptr});
  }
}

void StreamEngine::Drain(const auto& visit) {
  for (std::size_t at = 0, length = 0; at < kept_.size(); at += RecordBytes(length)) {
    std::memcpy(&length, &kept_[at], sizeof(length));
    visit(std::span<const std::byte>(kept_).subspan(at + kPrefixBytes, length));
  }
  kept_.clear();
}

void StreamEngine::Start() {
  for (const EngineView::FundPosition& position : engine_.View().FundPositions()) {
    fund_positions_[position.contract] = position;
  }
  is_started_ = true;
  engine_.WriteImage();
  Drain([this](std::span<const std::byte> event) { translator_.Learn(event); });
}

void StreamEngine::Apply(const LogMoment& at, std::span<const std::byte> entry,
                         std::string& frames) {
  const auto translate = [this](std::span<const std::byte> event) { translator_.Translate(event); };
  const std::uint64_t timeline_before = engine_.Timeline().id;
  const std::uint32_t accounts_before = engine_.View().account_count();
  refusals_.clear();
  engine_.Apply(at.position, at.time_ns, entry);

  const EngineView view = engine_.View();
  translator_.Begin(view, frames);
  if (const TimelineState timeline = engine_.Timeline(); timeline.id != timeline_before) {
    translator_.Write(sdk::events::Timeline{.timeline = timeline.id,
                                            .lost_after = timeline.lost_after,
                                            .cause = std::string(NameOf(timeline.cause))});
  }
  WriteActions(entry);
  ReportChangedFunds();
  Drain(translate);
  // The engine opens most accounts without an event, when they first need a row.
  for (std::uint32_t index = accounts_before; index < view.account_count(); ++index) {
    const EngineView::AccountRow account = view.AccountAt(index);
    translator_.Write(sdk::events::Account{.account = account.id, .is_frozen = account.is_frozen});
  }
  for (const std::uint32_t symbol : translator_.TakeArrivals()) {
    view.WriteOrders(symbol);
    Drain(translate);
  }
  translator_.Finish();
}

void StreamEngine::NoteFundPosition(std::span<const std::byte> event) {
  auto update = Decode<sbe::HoldingUpdate>(event);
  const auto fund = fund_positions_.find(update.header().symbol());
  if (fund != fund_positions_.end() && fund->second.account == update.header().account()) {
    fund->second.lots = update.quantity();
    fund->second.cost = update.cost();
  }
}

void StreamEngine::ReportChangedFunds() {
  const EngineView view = engine_.View();
  for (const EngineView::FundPosition& position : view.FundPositions()) {
    if (fund_positions_.try_emplace(position.contract, position).first->second != position) {
      view.WriteFundPosition(position.contract);
    }
  }
}

void StreamEngine::WriteActions(std::span<const std::byte> entry) {
  EntryReader reader(entry);
  if (!reader.IsEntry()) {
    return;
  }
  std::uint16_t index = 0;
  for (auto command = reader.Next(); !command.empty(); command = reader.Next(), ++index) {
    if (!EventTranslator::IsAction(command)) {
      continue;
    }
    const auto refusal = std::ranges::find(refusals_, index, &Refusal::command_index);
    if (refusal == refusals_.end()) {
      translator_.WriteAction(command, "DONE");
    } else if (refusal->reason != nullptr) {
      translator_.WriteAction(command, refusal->reason);
    }
  }
}

bool StreamEngine::WriteStatePart(std::uint32_t part, std::string& frames) {
  const EngineView view = engine_.View();
  translator_.Begin(view, frames);
  if (part == EventCursor::kFirstStatePart) {
    translator_.Write(sdk::events::StateBegin{});
    translator_.WriteDefinitions();
    return true;
  }
  const std::uint32_t index = part - EventCursor::kFirstStatePart - 1;
  if (index >= view.account_count()) {
    translator_.Write(sdk::events::StateEnd{});
    return false;
  }
  translator_.WriteFunds(view.AccountAt(index));
  view.WriteAccountAt(index);
  Drain([this](std::span<const std::byte> event) { translator_.Translate(event); });
  return true;
}

}  // namespace lockstep
