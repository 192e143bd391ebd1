#include "sequencer/aeron/aeron_service.h"

#include <fmt/format.h>

#include <cstdlib>
#include <utility>

#include "base/exit_codes.h"

namespace lockstep {

void ReportDamage(const AeronOptions& options, const std::string& why) {
  if (options.on_damaged_log) {
    options.on_damaged_log(why);
  }
}

AeronService::AeronService(const AeronOptions& options, const Leadership& leadership,
                           const std::function<void()>& on_ingress_closed,
                           AeronSnapshots& snapshots, AeronThreads& threads, WarningHandler report)
    : options_(options),
      leadership_(leadership),
      on_ingress_closed_(on_ingress_closed),
      snapshots_(snapshots),
      threads_(threads),
      report_(std::move(report)) {}

Status AeronService::WatchAborts() {
  LOCKSTEP_RETURN_IF_ERROR(
      fatal_entry_.Watch(options_.directory, options_.skip_entry, report_, options_.halt_at_entry));
  return fatal_entry_.KeepMark();
}

bool AeronService::HasSnapshot(std::int64_t position) {
  return VerifySnapshotFile(snapshots_.store().PathOf(position)).has_value();
}

bool AeronService::LoadSnapshot(std::int64_t position) {
  if (const Status loaded = snapshots_.Load(position, *state_); !loaded.ok()) {
    report_(loaded.message());
    return false;
  }
  applied_.store(position, std::memory_order_release);
  snapshots_.Start(position);
  return true;
}

void AeronService::OnEntry(std::span<const std::byte> logged, std::int64_t position,
                           std::int64_t timestamp_ns) {
  threads_.traffic().OnApplied(options_.clock->MonotonicNs());
  const auto unpacked = unpacker_.Unpack(logged, timestamp_ns);
  const auto entry = unpacked.value_or(std::span<const std::byte>());
  const auto is_skipped = fatal_entry_.Skips(position, timestamp_ns, entry, state_);
  if (!is_skipped) {
    ExitOnUnreadableEntry(position, is_skipped.error());
  }
  if (*is_skipped) {
    fatal_entry_.ApplyReplacement(*state_, position, timestamp_ns);
  } else {
    if (!unpacked) {
      ExitOnUnreadableEntry(position, unpacked.error());
    }
    fatal_entry_.Apply(*state_, position, timestamp_ns, entry);
  }
  applying_ns_.store(state_->ApplyingNs(), std::memory_order_relaxed);
  applied_.store(position, std::memory_order_release);
  snapshots_.TakeOwnIfRequested(*state_, position, applying_ns_);
}

void AeronService::ExitOnUnreadableEntry(std::int64_t position, const Status& reason) {
  const std::string why =
      fmt::format("the entry at position {} is not executed: {}", position, reason.message());
  options_.warn(why);
  // An entry written by a newer program is not damage.
  if (reason.code() == StatusCode::kCorruption) {
    ReportDamage(options_, why);
  }
  std::_Exit(kExitLogFailed);
}

void AeronService::OnTerm(std::int64_t term, std::int64_t /*position*/, std::int32_t leader) {
  state_->OnLeadership(term, leader);
}

// The sequencer thread may write commands until it notices that the ingress is closed. Only when
// its ingress epoch has ended is it certain which commands were never executed.
void AeronService::OnIngressClosed(std::int64_t /*position*/) {
  epoch_without_ingress_ = leadership_.ingress_epoch();
  if (epoch_without_ingress_ == Leadership::kNoIngressEpoch) {
    on_ingress_closed_();
  }
}

int AeronService::BackgroundWork() {
  if (epoch_without_ingress_ != Leadership::kNoIngressEpoch &&
      epoch_without_ingress_ != leadership_.ingress_epoch()) {
    epoch_without_ingress_ = Leadership::kNoIngressEpoch;
    on_ingress_closed_();
  }
  return static_cast<int>(threads_.engine_work().serve());
}

bool AeronService::TakeSnapshotAt(std::int64_t position) {
  // The log records the snapshot even if it fails. Recovery ignores records without a valid file.
  if (const Status taken = snapshots_.Take(*state_, position, applying_ns_); !taken.ok()) {
    report_("no snapshot at position " + std::to_string(position) + ": " + taken.message());
  }
  return true;
}

}  // namespace lockstep
