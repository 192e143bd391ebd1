#include "gateway/commands_in_flight.h"

namespace lockstep {

std::int64_t CommandsInFlight::HeldUntil(const WrittenCommand& command) const {
  if (command.first_epoch != Leadership::kNoIngressEpoch) {
    for (const Hold& hold : holds_) {
      if (command.first_epoch <= hold.ingress_epoch) {
        return hold.until_ns;
      }
    }
  }
  return INT64_MAX;
}

void CommandsInFlight::OnLeadership() {
  const std::uint64_t ended = cluster_->leadership().LastClosed();
  if (ended > last_ended_) {
    last_ended_ = ended;
    holds_.push_back({.ingress_epoch = ended, .until_ns = clock_.MonotonicNs() + kHoldNs});
  }
}

void CommandsInFlight::OnLeadershipTerm(std::int64_t term, std::uint64_t ended_epoch) {
  if (cluster_ == nullptr) {
    return;
  }
  cluster_->RecordTerm(term);
  OnLeadership();
  if (ended_epoch != Leadership::kNoIngressEpoch) {
    SettleAll(Resolution::kNeverHappened, ended_epoch);
  }
}

void CommandsInFlight::OnStorage(bool has_failed) {
  storage_hold_until_ns_ = has_failed ? clock_.MonotonicNs() + kHoldNs : INT64_MAX;
}

void CommandsInFlight::OnTick() {
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (now_ns >= storage_hold_until_ns_) {
    storage_hold_until_ns_ = INT64_MAX;
    SettleAll(Resolution::kStorageFailed, Leadership::kNoIngressEpoch);
  }
  if (cluster_ == nullptr) {
    return;
  }
  OnLeadership();
  std::uint64_t unknown = Leadership::kNoIngressEpoch;
  while (!holds_.empty() && holds_.front().until_ns <= now_ns) {
    unknown = holds_.front().ingress_epoch;
    holds_.pop_front();
  }
  if (unknown != Leadership::kNoIngressEpoch) {
    SettleAll(Resolution::kUnknown, unknown);
  }
}

void CommandsInFlight::SettleAll(Resolution resolution, std::uint64_t ingress_epoch) const {
  for (Table* const table : tables_) {
    table->Settle(resolution, ingress_epoch);
  }
}

void CommandsInFlight::CountResolution(Resolution resolution, std::size_t commands) const {
  if (resolution == Resolution::kNeverHappened) {
    Count(counters_.never_happened, commands);
  } else if (resolution == Resolution::kUnknown) {
    Count(counters_.unknown, commands);
  }
}

}  // namespace lockstep
