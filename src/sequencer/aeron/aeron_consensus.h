// Runs Aeron's consensus module on the sequencer thread: appends entries, paces elections, and
// publishes the module's role, term and positions to the other threads.
//
// Threads: see the headings here and in AeronConsensusHost.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <span>
#include <string_view>

#include "base/leadership.h"
#include "base/log_state.h"
#include "sequencer/aeron/aeron_service.h"
#include "sequencer/aeron/aeron_snapshots.h"
#include "sequencer/aeron/aeron_threads.h"
#include "sequencer/aeron/election/canvass_hold.h"
#include "sequencer/aeron/election/election_pacer.h"
#include "sequencer/aeron/jvm/aeron_natives.h"
#include "sequencer/aeron/jvm/aeron_options.h"
#include "sequencer/aeron/lost_entries.h"
#include "sequencer/aeron/recording/entry_packing.h"
#include "sequencer/aeron/recording/log_guard.h"
#include "sequencer/sequencer.h"

namespace lockstep {

class IngressGate;

// See AeronSequencer for the contracts of the functions with the same names.
class AeronConsensus final : public AeronConsensusHost {
 public:
  // All arguments must outlive this object.
  AeronConsensus(const AeronOptions& options, Leadership& leadership, LogGuard& guard,
                 AeronSnapshots& snapshots, AeronThreads& threads, const AeronService& service,
                 IngressGate* gate);

  // ---- sequencer thread, or the thread that starts the node ----
  std::expected<std::int64_t, AppendError> Append(std::span<const std::byte> entry);
  std::size_t Commit();
  void PublishLogState(const LogState& state);
  void SetVoteFloor(const LogState& floor) { vote_floor_ = floor; }

  // ---- any thread ----
  void SetRules(std::uint32_t rules) { rules_.store(rules); }
  void SetRoundTrip(std::int64_t round_trip_ns) { round_trip_ns_.store(round_trip_ns); }
  void ReportExit(std::int32_t member);
  void RequestSnapshot() { snapshot_requested_.store(true); }
  // Suppresses all further reports. Returns false if they were already suppressed.
  [[nodiscard]] bool BeginStop() { return !stopping_.exchange(true); }
  [[nodiscard]] std::optional<LogState> log_state() const;
  [[nodiscard]] std::int64_t log_term() const { return log_term_.load(); }
  [[nodiscard]] std::int64_t election_state() const { return election_state_.load(); }
  [[nodiscard]] std::int64_t last_cycle_ns() const { return last_cycle_ns_.load(); }
  [[nodiscard]] Role role() const { return role_.load(std::memory_order_acquire); }
  [[nodiscard]] std::int64_t term() const { return term_.load(); }
  [[nodiscard]] std::int64_t committed_position() const {
    return committed_.load(std::memory_order_acquire);
  }

  // AeronConsensusHost
  Admission AwaitAdmission() override;
  void Report(std::string_view text, bool is_fatal) override;

 private:
  // Runs one duty cycle of the consensus module, and returns its work count.
  std::size_t RunModule();
  // Whether the consensus module must skip this duty cycle: see CanvassHold and ElectionPacer.
  [[nodiscard]] bool MustSkipCycle();
  [[nodiscard]] bool IsAheadInReplay();
  [[nodiscard]] bool IsGateClosed() const;
  void PublishModuleState();
  void SnapshotIfDue();

  const AeronOptions& options_;
  Leadership& leadership_;
  LogGuard& guard_;
  AeronSnapshots& snapshots_;
  AeronThreads& threads_;
  const AeronService& service_;
  IngressGate* const gate_;  // may be null

  // Used only by the sequencer thread.
  EntryPacker packer_;
  AeronBlock block_;
  CanvassHold hold_;
  ElectionPacer pacer_;
  LogState vote_floor_;
  LostEntries lost_;
  std::int64_t known_leader_ = Leadership::kNoLeader;  // according to the consensus module
  std::int64_t checked_ns_ = 0;
  std::int64_t replayed_ns_ = 0;

  std::atomic<Role> role_{Role::kFollower};
  std::atomic<std::int64_t> term_{-1};
  std::atomic<std::int64_t> committed_{0};
  std::atomic<std::int64_t> election_state_{kAeronElectionInit};
  std::atomic<std::int64_t> last_cycle_ns_{0};
  std::atomic<std::uint32_t> rules_{0};
  std::atomic<bool> snapshot_requested_{false};
  // The fields of log_state. A reader that mixes two duty cycles still sees some member's log.
  std::atomic<std::int64_t> log_term_{-1};
  std::atomic<std::int64_t> log_position_{-1};  // -1: not known yet
  std::atomic<std::int64_t> newest_term_{-1};
  std::atomic<std::int64_t> round_trip_ns_{0};
  std::atomic<std::uint32_t> exited_{
      0};  // one bit for each member whose exit the pacer has not seen
  std::atomic<bool> stopping_{false};
};

}  // namespace lockstep
