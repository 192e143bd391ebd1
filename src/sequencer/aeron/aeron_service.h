// The C++ side of Aeron's clustered service: loads a snapshot, and applies committed entries to the
// state machine.
//
// Threads: see the headings here and in AeronServiceHost.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>

#include "base/leadership.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "sequencer/aeron/aeron_snapshots.h"
#include "sequencer/aeron/aeron_threads.h"
#include "sequencer/aeron/jvm/aeron_natives.h"
#include "sequencer/aeron/jvm/aeron_options.h"
#include "sequencer/aeron/recording/entry_packing.h"
#include "sequencer/skip/fatal_entry.h"

namespace lockstep {

// Gives the node a chance to heal. Returns only if healing is not allowed.
void ReportDamage(const AeronOptions& options, const std::string& why);

class AeronService final : public AeronServiceHost {
 public:
  // All referenced objects must outlive the service. `report` receives non-fatal reports.
  AeronService(const AeronOptions& options, const Leadership& leadership,
               const std::function<void()>& on_ingress_closed, AeronSnapshots& snapshots,
               AeronThreads& threads, WarningHandler report);

  // ---- before the threads start ----
  void SetStateMachine(StateMachine& state) { state_ = &state; }
  [[nodiscard]] Status WatchAborts();

  // ---- any thread ----
  [[nodiscard]] std::int64_t applied_position() const {
    return applied_.load(std::memory_order_acquire);
  }
  [[nodiscard]] std::int64_t applying_ns() const {
    return applying_ns_.load(std::memory_order_relaxed);
  }

  // AeronServiceHost
  bool LoadSnapshot(std::int64_t position) override;
  void OnEntry(std::span<const std::byte> logged, std::int64_t position,
               std::int64_t timestamp_ns) override;
  void OnTerm(std::int64_t term, std::int64_t position, std::int32_t leader) override;
  void OnIngressClosed(std::int64_t position) override;
  int BackgroundWork() override;
  bool TakeSnapshotAt(std::int64_t position) override;
  bool HasSnapshot(std::int64_t position) override;

 private:
  // Exits, because the next entry must not be executed: see AeronOptions::on_damaged_log.
  [[noreturn]] void ExitOnUnreadableEntry(std::int64_t position, const Status& reason);

  const AeronOptions& options_;
  const Leadership& leadership_;
  const std::function<void()>& on_ingress_closed_;
  AeronSnapshots& snapshots_;
  AeronThreads& threads_;
  const WarningHandler report_;
  // The ingress epoch that was open when the ingress closed, kept until on_ingress_closed_ is
  // called. Used only by the service thread.
  std::uint64_t epoch_without_ingress_ = Leadership::kNoIngressEpoch;
  StateMachine* state_ = nullptr;
  FatalEntry fatal_entry_;
  EntryUnpacker unpacker_;  // used only by the service thread
  std::atomic<std::int64_t> applied_{0};
  std::atomic<std::int64_t> applying_ns_{0};  // total time spent applying entries
};

}  // namespace lockstep
