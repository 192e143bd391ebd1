// A standalone exchange: its log is a journal on its own disk, and it always leads.
#include <cstdlib>
#include <ctime>

#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/smooth_clock.h"
#include "base/os/text_file.h"
#include "base/threads/pending_stop.h"
#include "base/time_units.h"
#include "node/metrics/exchange_metrics.h"
#include "node/recovery/lost_parts.h"
#include "node/recovery/restart.h"
#include "node/recovery/start_marks.h"
#include "node/roles/node_role.h"
#include "node/roles/status_route.h"
#include "protocol/rules.h"
#include "sequencer/journal/journal_sequencer.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

bool CanWriteTo(const std::string& directory) {
  const std::string path = directory + "/write-probe";
  const bool works = ReplaceTextFile(path, "probe").ok();
  return works && RemoveFile(path).ok();
}

class StandaloneRole final : public NodeRole {
 public:
  explicit StandaloneRole(ExchangeConfig config) : NodeRole(std::move(config)) {
    config_.journal.rules = kNewestRules;  // in a cluster, an operator activates new rules
    config_.tick_interval_ns = 0;          // there is no lease to extend
  }

  Status PrepareData() override {
    LOCKSTEP_RETURN_IF_ERROR(RefuseStandbyData());
    return CheckExchangeParts(config_);
  }

  [[nodiscard]] RoleOptions options() const override {
    return {.prefault_commands = kCommandsAhead};
  }

  std::unique_ptr<Sequencer> MakeSequencer(const LogParts& log) override {
    JournalOptions journal = config_.journal;
    journal.directory = config_.data_directory;
    journal.caller_holds_lock = true;
    journal.keep_bytes = config_.event_keep_bytes;
    journal.clock = &log.clock;
    journal.snapshot_gate = log.snapshot_gate;
    auto sequencer = std::make_unique<JournalSequencer>(std::move(journal));
    sequencer_ = sequencer.get();
    Leadership::MakeSole(log.leadership, options().node);
    return sequencer;
  }

  Status AddServices(Metrics& metrics, std::vector<WebRoute>& routes) override {
    AddJournalMetrics(metrics, *sequencer_);
    routes.push_back({.path = "/cluster", .http = &status_route_});
    return Status::Ok();
  }

  Status Recover() override {
    LOCKSTEP_RETURN_IF_ERROR(RecoverLog(*sequencer_, kRepublishBytes));
    parts().driver.EndSilence();  // history may belong to a longer log
    parts().listen_keys.NoteRules(sequencer_->recovery().stored_rules, parts().clock.WallNs());
    parts().history.Recovered(sequencer_->applied_position());
    return NoticeRollback();
  }

  Status OnEngineStarted() override {
    // Otherwise a query could see the state before a due timeline.
    const timespec pause = {0, kNsPerMs};
    while (!parts().timeline.keeper().IsEpochOpened() && !sequencer_->storage_failed() &&
           !IsStopSignalPending()) {
      nanosleep(&pause, nullptr);
    }
    return config_.dev ? CreateDevMarket() : Status::Ok();
  }

  // Until the log has the pool sizes, a replay takes them from the settings, which may have changed
  // by then. So they must precede the first client's command.
  void OnCaughtUp() override { LogPoolSizes(); }
  void OnServing() override { RecordParts(config_); }

  void Watch() override {
    LogPoolSizes();
    // While the disk still fails, this process serves more than a new one could.
    if (sequencer_->needs_restart() && CanWriteTo(data_part::kJournal.In(config_.data_directory))) {
      LogError("storage", "exiting, so that the next start repairs the log: {}",
               sequencer_->StorageError());
      std::_Exit(kExitLogFailed);
    }
    if (parts().history.NeedsRestart()) {
      RestartForHistory(parts().history.Problem());
    }
  }

  void Stop(const Clients& /*clients*/) override {
    if (has_read_marks_ && !sequencer_->storage_failed()) {
      WarnAboutMark(MarkAsSynced(config_.data_directory));
    }
  }

 private:
  static constexpr std::uint64_t kCommandsAhead = 16'384;    // few, so an idle exchange stays small
  static constexpr std::int64_t kRepublishBytes = 16 << 20;  // about 60,000 orders
  static constexpr std::int64_t kDevSetupNs = 60 * kNsPerSecond;

  Status NoticeRollback() {
    const std::string& data = config_.data_directory;
    const bool is_copy = config_.timelines.detects_copies && IsCopiedDirectory(data);
    if (is_copy || HasLostUnsyncedEntries(data)) {
      LOCKSTEP_RETURN_IF_ERROR(parts().timeline.NoteLoss(
          {.cause = is_copy ? TimelineCause::kCopiedData : TimelineCause::kPowerLoss,
           .position = sequencer_->applied_position()}));
    }
    WarnAboutMark(config_.timelines.detects_copies ? MarkAsOriginal(data) : Status::Ok());
    WarnAboutMark(config_.journal.sync == SyncPolicy::kAlways ? MarkAsSynced(data)
                                                              : MarkAsUnsynced(data));
    has_read_marks_ = true;
    return Status::Ok();
  }

  // An exchange with a full disk must still start, and serve queries.
  static void WarnAboutMark(const Status& marked) {
    if (!marked.ok()) {
      LogWarning("timeline", "the next start may misjudge a rollback: {}", marked.message());
    }
  }

  void LogPoolSizes() { parts().pools.Step(parts().pools.wanted(), parts().submit); }

  Status CreateDevMarket() {
    const std::int64_t deadline_ns = parts().clock.MonotonicNs() + kDevSetupNs;
    const timespec pause = {0, kNsPerMs};
    while (!parts().dev_setup.is_settled()) {
      LOCKSTEP_RETURN_IF_ERROR(parts().dev_setup.Step());
      if (parts().clock.MonotonicNs() > deadline_ns) {
        return {StatusCode::kUnavailable, "the engine did not list its accounts in time"};
      }
      nanosleep(&pause, nullptr);
    }
    const std::uint64_t before = parts().driver.commands_applied();
    LOCKSTEP_ASSIGN_OR_RETURN(const auto submitted, parts().dev_setup.SubmitMarket(parts().submit));
    while (parts().driver.commands_applied() < before + submitted) {
      if (sequencer_->storage_failed()) {
        return {StatusCode::kIoError, sequencer_->StorageError()};
      }
      if (parts().clock.MonotonicNs() > deadline_ns) {
        return {StatusCode::kUnavailable, "the first commands were not applied in time"};
      }
      nanosleep(&pause, nullptr);
    }
    return Status::Ok();
  }

  [[nodiscard]] std::string StatusJson() const {
    NodeStatus status;
    status.member = 0;
    status.phase = NodePhase::kServing;
    status.role = ClusterRole::kLeader;
    status.term = 0;
    status.leader = 0;
    status.takes_commands = true;
    status.committed = status.applied = parts().driver.applied_position();
    status.digest = parts().driver.digest();
    status.rules = parts().driver.rules();
    status.wall_ns = MachineNsOf(parts().clock);
    parts().timeline.AddTo(status);
    return ToJson(status);
  }

  JournalSequencer* sequencer_ = nullptr;
  bool has_read_marks_ = false;  // until then, the marks belong to the previous run
  StatusRoute status_route_{[this] { return StatusJson(); }};
};

}  // namespace

std::unique_ptr<NodeRole> MakeStandaloneRole(ExchangeConfig config) {
  return std::make_unique<StandaloneRole>(std::move(config));
}

}  // namespace lockstep
