#include "sdk/execution_feed.h"

#include <utility>

#include "base/strong_id.h"
#include "client/wire.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/LogonAck.h"
#include "lockstep_sbe/ResendEnd.h"
#include "sdk/cluster_session.h"
#include "sdk/order_messages.h"

namespace lockstep {
namespace {

std::uint64_t SequenceOf(std::span<const std::byte> message) {
  if (auto report = As<sbe::ExecutionReport, 2>(message)) {
    return report->reply().privateSequence();
  }
  auto balance = As<sbe::BalanceUpdate>(message);
  return balance ? balance->reply().privateSequence() : 0;
}

}  // namespace

ExecutionFeed::ExecutionFeed(std::string cluster, const sdk::ClientOptions& options,
                             std::function<ClusterSession&()> session)
    : cluster_(std::move(cluster)), options_(options), session_(std::move(session)) {
  if (options_.on_execution && options_.after_sequence >= 0) {
    last_ = static_cast<std::uint64_t>(options_.after_sequence);
  }
}

void ExecutionFeed::HandleMessage(std::span<const std::byte> message) {
  if (!options_.on_execution) {
    return;
  }
  if (const auto ack = As<sbe::LogonAck>(message); ack && !last_) {
    last_ = ack->privateSequence();
  } else if (const auto end = As<sbe::ResendEnd>(message);
             end && last_ && end->firstAvailable() > *last_ + 1) {
    last_ = end->firstAvailable() - 1;  // the events before firstAvailable were not sent
    if (options_.on_missed_executions) {
      session_().Defer([this, last = *last_] { options_.on_missed_executions(last); });
    }
  }
}

void ExecutionFeed::HandleEvent(std::size_t node, std::span<const std::byte> message,
                                const ReferenceData& reference) {
  const std::uint64_t sequence = SequenceOf(message);
  if (!last_ || sequence <= *last_) {
    return;
  }
  if (sequence != *last_ + 1) {
    if (!session_().client().IsResending(node)) {
      // Only a lost node sent the missing event, and this connection is older than that event.
      // Reconnect to request it.
      return session_().client().Reconnect(node);
    }
    if (options_.on_missed_executions) {
      session_().Defer([this, last = sequence - 1] { options_.on_missed_executions(last); });
    }
  }
  last_ = sequence;
  if (waiting_.empty()) {
    Deliver(message, reference);
  } else {
    waiting_.emplace_back(message.begin(), message.end());
  }
}

void ExecutionFeed::Deliver(std::span<const std::byte> message, const ReferenceData& reference) {
  auto report = As<sbe::ExecutionReport, 2>(message);
  if (!report) {
    return;  // a balance update
  }
  const SymbolInfo* symbol = reference.FindSymbol(SymbolId(report->header().symbol()));
  if (symbol == nullptr) {
    waiting_.emplace_back(message.begin(), message.end());
    return;
  }
  sdk::Execution execution = ToExecution(*report, *symbol);
  execution.cluster = cluster_;
  session_().Defer([this, execution = std::move(execution)] { options_.on_execution(execution); });
}

void ExecutionFeed::HandleReference(const ReferenceData& reference) {
  const std::deque<std::vector<std::byte>> waiting = std::exchange(waiting_, {});
  for (const std::vector<std::byte>& message : waiting) {
    if (waiting_.empty()) {
      Deliver(message, reference);
    } else {
      waiting_.push_back(message);
    }
  }
}

}  // namespace lockstep
