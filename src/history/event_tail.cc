#include "history/event_tail.h"

#include <time.h>

#include <array>
#include <string>
#include <utility>

#include "base/assert.h"
#include "base/os/prefetch.h"
#include "base/threads/stop_thread.h"
#include "base/threads/thread_kind.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/Posting.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SessionEvent.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/SymbolPart.h"
#include "lockstep_sbe/Trade.h"
#include "lockstep_sbe/TransferReport.h"
#include "protocol/entry.h"
#include "protocol/symbol_parts.h"

namespace lockstep {
namespace {

constexpr std::size_t kEventsPerCycle = 4'096;
constexpr std::size_t kBlockBytes = 262'144;
constexpr std::int64_t kMaxSleepNs = 1'000'000'000;
// The poll interval while events are flowing. Waking this thread for every entry would cost the
// engine a system call each time.
constexpr std::int64_t kDozeNs = 5'000'000;
constexpr timespec kPollInterval = {.tv_sec = 0, .tv_nsec = 1'000'000};

// All events begin with the EventHeader, so any event's codec can read it.
sbe::Trade AnyEvent(std::span<const std::byte> event) { return Decode<sbe::Trade>(event); }

}  // namespace

EventTail::EventTail(EventRing::Reader& reader, Backlog& backlog, std::int64_t start_position,
                     Callbacks callbacks)
    : reader_(reader),
      backlog_(backlog),
      start_position_(start_position),
      callbacks_(std::move(callbacks)) {}

void EventTail::Start() {
  LOCKSTEP_ASSERT(!thread_.joinable());
  thread_ = std::thread([this] {
    ConfigureThread("history-tail", ThreadKind::kLowLatency);
    Run();
  });
}

void EventTail::Stop() { StopThread(thread_, stopping_, reader_.waker()); }

void EventTail::Recovered(std::int64_t log_position) {
  LOCKSTEP_ASSERT(thread_.joinable() && log_position >= 0);
  recovered_position_.store(log_position);
  reader_.waker().Notify();
  while (recovered_position_.load() != kNothing) {
    nanosleep(&kPollInterval, nullptr);
  }
}

void EventTail::Hurry(std::int64_t log_position) {
  if (log_position > seen_position_.load()) {
    is_hurried_.store(true);
    dozer_.Notify();
  }
}

void EventTail::Doze() {
  dozer_.Arm();
  if (!is_hurried_.load()) {
    dozer_.Wait(kDozeNs);
  }
  dozer_.Disarm();
}

void EventTail::Run() {
  for (;;) {
    const bool stopping = stopping_.load(std::memory_order_acquire);
    is_hurried_.store(false);
    const std::size_t events = DoWork();
    if (events == kEventsPerCycle) {
      continue;
    }
    if (stopping && events == 0) {
      return;
    }
    if (events > 1) {  // a lone event ends an idle cluster's Tick
      Doze();
      continue;
    }
    Waker& waker = reader_.waker();
    waker.Arm();
    if (reader_.Empty() && recovered_position_.load() == kNothing &&
        !stopping_.load(std::memory_order_acquire)) {
      waker.Wait(kMaxSleepNs);
    }
    waker.Disarm();
  }
}

std::size_t EventTail::DoWork() {
  // Read this before the ring, so that events published before it was set come first.
  const std::int64_t recovered = recovered_position_.load();
  const std::size_t events =
      reader_.Poll([this](std::span<const std::byte> event) { OnEvent(event); }, kEventsPerCycle);
  if (events < kEventsPerCycle) {
    if (recovered != kNothing) {
      ForwardRecovered(recovered);
    }
    PushBlock();
    if (recovered != kNothing) {
      recovered_position_.store(kNothing);
    }
  }
  return events;
}

void EventTail::OnEvent(std::span<const std::byte> event) {
#ifdef LOCKSTEP_PLANTED_LOST_TRADE
  // A test builds with this fault to prove that nodes compare their histories.
  if (ReadMessageHeader(event).template_id == sbe::Trade::sbeTemplateId() &&
      Decode<sbe::Trade>(event).tradeId() == 50) {
    return;
  }
#endif
  PrefetchAhead(event.data(), event.size());
  switch (ReadMessageHeader(event).template_id) {
    case sbe::BatchEnd::sbeTemplateId():
      OnBatchEnd(event);
      return;
    case sbe::ExecutionReport::sbeTemplateId():
      if (Decode<sbe::ExecutionReport>(event).execType() == sbe::ExecType::STATUS) {
        return;
      }
      break;
    case sbe::Trade::sbeTemplateId():
    case sbe::OrderListReport::sbeTemplateId():
    case sbe::HoldingUpdate::sbeTemplateId():
    case sbe::MarkPrice::sbeTemplateId():
    case sbe::Posting::sbeTemplateId():
      break;
    case sbe::BalanceUpdate::sbeTemplateId():
      if (Decode<sbe::BalanceUpdate>(event).reply().privateSequence() == 0) {
        return;
      }
      break;
    case sbe::PaymentReport::sbeTemplateId():
      if (Decode<sbe::PaymentReport>(event).isRepeat() != 0) {
        return;
      }
      break;
    case sbe::TransferReport::sbeTemplateId():
      if (Decode<sbe::TransferReport>(event).sentTimeNs() == 0) {
        return;  // not a transfer from this cluster
      }
      break;
    case sbe::SymbolPart::sbeTemplateId():
      // Parts of other kinds are query responses.
      if (Decode<sbe::SymbolPart>(event).part()[0] != static_cast<char>(SymbolPartKind::kHistory)) {
        return;
      }
      break;
    case sbe::MoveReport::sbeTemplateId():
      break;
    case sbe::AssetDefinition::sbeTemplateId():
    case sbe::SymbolDefinition::sbeTemplateId():
    case sbe::ContractDefinition::sbeTemplateId():
    case sbe::RulesActivated::sbeTemplateId():
    case sbe::SessionEvent::sbeTemplateId():
      Forward(event);
      return;
    default:
      return;
  }
  if (AnyEvent(event).header().position() > start_position_) {
    Forward(event);
  }
}

void EventTail::Forward(std::span<const std::byte> event) {
  if (!lost_) {
    AppendToBlock(block_, event);
    if (block_.size() >= kBlockBytes) {
      PushBlock();
    }
  }
}

void EventTail::OnBatchEnd(std::span<const std::byte> event) {
  auto end = Decode<sbe::BatchEnd>(event);
  seen_position_.store(end.position());
  if (end.position() > start_position_) {
    if (!lost_) {
      AppendToBlock(block_, event);
      backlog_.CountCommands(end.commandCount());
    }
  } else if (end.replaying() == 0) {
    StopForForeignLog(end.position());
  }
}

void EventTail::ForwardRecovered(std::int64_t log_position) {
  if (log_position < start_position_) {
    StopForForeignLog(log_position);
  } else if (log_position > seen_position_.load() && log_position > start_position_ && !lost_) {
    // No entry has reported this log position: a snapshot was loaded, and no log follows it.
    std::array<std::byte, kMessageHeaderBytes + sbe::BatchEnd::sbeBlockLength()> buffer{};
    Encode<sbe::BatchEnd>(buffer.data(), buffer.size()).position(log_position).replaying(1);
    AppendToBlock(block_, buffer);
    seen_position_.store(log_position);
  }
}

void EventTail::PushBlock() {
  if (block_.empty()) {
    return;
  }
  const std::size_t bytes = block_.size();
  const Status pushed = backlog_.Push(std::exchange(block_, {}));
  block_.reserve(bytes + bytes / 4);  // the next block will have a similar size
  if (!pushed.ok()) {
    StopRecording(pushed);
    return;
  }
  callbacks_.pushed();
}

void EventTail::StopForForeignLog(std::int64_t log_position) {
  StopRecording({StatusCode::kCorruption,
                 "history contains position " + std::to_string(start_position_) +
                     ", but the log ends at " + std::to_string(log_position) +
                     ": history belongs to another log, or the log has lost entries"});
}

void EventTail::StopRecording(const Status& status) {
  if (!std::exchange(lost_, true)) {
    block_.clear();
    callbacks_.lost(status);
  }
}

}  // namespace lockstep
