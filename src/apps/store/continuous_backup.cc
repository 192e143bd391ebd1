#include "apps/store/continuous_backup.h"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cinttypes>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <utility>

#include "apps/common/all_nodes.h"
#include "apps/common/operator_keys.h"
#include "apps/common/stop_request.h"
#include "apps/common/stop_signals.h"
#include "apps/store/backup_state.h"
#include "apps/store/base_uploader.h"
#include "apps/store/log_uploader.h"
#include "apps/store/store_checker.h"
#include "apps/store/store_reporter.h"
#include "base/clock.h"
#include "base/crc32c.h"
#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/os/posix_file.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/web_server.h"
#include "node/config/exchange_config.h"
#include "node/metrics/web_metrics.h"
#include "node/services/member_key.h"
#include "node/services/service_setup.h"
#include "recovery/backup/store/store_catalog.h"
#include "recovery/backup/store/store_identity.h"
#include "sequencer/directory_lock.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

Result<BackedUpCluster> FindBackedUpCluster(const ClusterArguments& arguments,
                                            const std::string& config_path) {
  ExchangeConfig config;
  if (!config_path.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(ReadConfigFile(config_path, config));
    if (config.members.empty()) {
      return Error(StatusCode::kInvalidArgument, config_path + " lists no members of a cluster");
    }
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto credentials, config_path.empty() || !arguments.keys.empty()
                                                        ? FindOperatorKey(arguments.keys)
                                                        : MemberCredentials(config));
  BackedUpCluster cluster{.id = {}, .members = MembersOf(config, true), .credentials = credentials};
  if (config_path.empty()) {
    for (const SurveyedNode& seen : QueryAllNodes(arguments.node)) {
      cluster.members.push_back(seen.addresses);
    }
  }
  for (const MemberAddresses& member : cluster.members) {
    const auto status = QueryNode(member).status;
    if (status && status->takes_commands && !status->cluster_id.empty()) {
      cluster.id = status->cluster_id;
      return cluster;
    }
  }
  return Error(StatusCode::kUnavailable, "no leader with a cluster id responds");
}

// A node that has just started leads a moment before it serves its log.
Status RetryAtStart(const std::function<Status()>& attempt) {
  Status status = attempt();
  for (int left = 50; left > 0 && status.code() == StatusCode::kUnavailable; --left) {
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    status = attempt();
  }
  return status;
}

// Serves /metrics once the loop runs.
struct BackupMonitor {
  explicit BackupMonitor(const BackupState& state) {
    const auto value = [](const std::atomic<std::int64_t>& number) {
      return [&number] { return static_cast<double>(number); };
    };
    const auto seconds_since = [this](const std::atomic<std::int64_t>& ns) {
      return [this, &ns] { return std::max(0.0, static_cast<double>(clock.WallNs() - ns) * 1e-9); };
    };
    metrics.AddGauge("lockstep_backup_age_seconds", "Age of the newest state that can be restored",
                     {}, seconds_since(state.restorable_ns));
    metrics.AddGauge("lockstep_backup_base_overdue_seconds", "How long a base backup has been due",
                     {}, seconds_since(state.base_due_ns));
    metrics.AddGauge("lockstep_backup_position", "End of the stored log", {}, value(state.log_end));
    metrics.AddGauge("lockstep_backup_gaps", "Gaps in the stored log", {}, value(state.gaps));
    metrics.AddGauge("lockstep_backup_unreadable", "1: the store could not be listed or read back",
                     {}, value(state.unreadable));
    metrics.AddCounter("lockstep_backup_errors_total", "Failed attempts", {}, value(state.errors));
  }

  Status Listen(const StoreArguments& arguments) {
    HttpPortOptions port;
    port.address = arguments.listen;
    port.internal_addresses = arguments.internal_addresses;
    LOCKSTEP_ASSIGN_OR_RETURN(const auto options, ToWebOptions(port));
    const WebServices services{
        .clock = clock, .trading = loop, .stream = loop, .metrics = metrics, .trouble = [] {
          return std::optional<std::string>();
        }};
    LOCKSTEP_ASSIGN_OR_RETURN(web, WebServer::Start(options, services, {}));
    AddWebMetrics(metrics, web->counters());
    web->SetServing(true);
    return Status::Ok();
  }

  SystemClock clock;
  Metrics metrics;
  IoThread loop{"metrics"};
  std::unique_ptr<WebServer> web;
};

[[noreturn]] void UploadBasesForever(BaseUploader& bases, BackupState& state) {
  constexpr std::int64_t kMinPauseNs = 250 * kNsPerMs;
  constexpr std::int64_t kMaxPauseNs = 15 * kNsPerMinute;  // each attempt copies all history
  for (std::int64_t pause_ns = kMinPauseNs;;) {
    const Status status = bases.Step();
    if (!status.ok()) {
      ++state.errors;
      LogWarning("backup", "base backup: {}", status.message());
    }
    pause_ns = status.ok() ? kMinPauseNs : std::min(2 * pause_ns, kMaxPauseNs);
    std::this_thread::sleep_for(std::chrono::nanoseconds(pause_ns));
  }
}

[[noreturn]] void CheckStoreForever(ObjectStore& store, std::int64_t interval_ns,
                                    BackupState& state) {
  for (StoreChecker checker(store);;) {
    const Status status = checker.Check();
    state.unreadable = status.ok() ? 0 : 1;
    if (!status.ok()) {
      LogWarning("backup", "the store cannot be read back: {}", status.message());
    }
    std::this_thread::sleep_for(
        std::chrono::nanoseconds(status.ok() ? interval_ns : std::min(interval_ns, kNsPerMinute)));
  }
}

// After a stop request, stores one more segment and returns the outcome.
Status UploadLogUntil(const std::atomic<bool>& stop, LogUploader& log, StoreReporter& reporter,
                      std::int64_t interval_ns, BackupState& state) {
  constexpr std::int64_t kRoundsPerProgress = 10;
  const SystemClock clock;
  for (std::string last_error;;) {
    const bool is_last = stop;
    const std::int64_t next_ns = clock.MonotonicNs() + interval_ns;
    const auto has_caught_up = log.Round();
    Status status = has_caught_up ? log.ConfirmTo(reporter) : has_caught_up.error();
    if (status.ok() && (is_last || state.rounds % kRoundsPerProgress == 1)) {
      status = log.SaveProgress();
    }
    if (is_last || status.code() == StatusCode::kInvalidArgument) {
      return status;
    }
    state.errors += status.ok() ? 0 : 1;
    if (std::exchange(last_error, status.message()) != status.message()) {
      WriteLog(status.ok() ? LogLevel::kInfo : LogLevel::kWarning, "backup",
               "log backup: " + (status.ok() ? "working again" : status.message()));
    }
    while (has_caught_up.value_or(true) && !stop && clock.MonotonicNs() < next_ns) {
      if (reporter.AwaitDemand(std::chrono::milliseconds(20))) {
        break;
      }
    }
  }
}

}  // namespace

Status RunContinuousBackup(const ClusterArguments& cluster, const StoreArguments& arguments) {
  IgnorePassingSignals();
  LOCKSTEP_ASSIGN_OR_RETURN(const auto access, StoreAccessOf(arguments));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto log_store, OpenObjectStore(access));
  const auto base_store = log_store->Clone();
  const auto checked_store = log_store->Clone();
  BackupState state;
  BackupMonitor monitor(state);
  if (!arguments.listen.empty()) {
    LOCKSTEP_RETURN_IF_ERROR(monitor.Listen(arguments));
  }
  BackedUpCluster source;
  LOCKSTEP_RETURN_IF_ERROR(RetryAtStart([&]() -> Status {
    LOCKSTEP_ASSIGN_OR_RETURN(source, FindBackedUpCluster(cluster, arguments.config));
    return Status::Ok();
  }));
  const std::string name = fmt::format("backup-{:08x}", Crc32c(AsBytes(arguments.location)));
  LogUploader log(*log_store, source, name, state);
  LOCKSTEP_RETURN_IF_ERROR(RetryAtStart([&] { return log.CheckAccess(); }));
  const std::string work = arguments.work + "/" + name;
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(work));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lock, LockDataDirectory(work, monitor.clock, kNsPerSecond));
  LOCKSTEP_RETURN_IF_ERROR(ClaimStore(*log_store, source.id));
  LOCKSTEP_ASSIGN_OR_RETURN(auto catalog, ReadStoreCatalog(*log_store));
  const BaseSchedule schedule{.interval_ns = arguments.base_interval_ns,
                              .keep_ns = arguments.keep_ns,
                              .directory = work + "/base"};
  BaseUploader bases(*base_store, source, schedule, catalog, state);
  state.restorable_ns = catalog.progress.time_ns;
  LOCKSTEP_RETURN_IF_ERROR(log.Resume(std::move(catalog)));

  const std::atomic<bool>& stop = WatchStopSignals();
  // fmt::print would throw if the terminal has closed.
  std::printf("backing up cluster %s to %s, whose log ends at position %" PRId64 "\n",
              source.id.c_str(), arguments.location.c_str(), state.log_end.load());
  std::fflush(stdout);
  monitor.loop.Start();
  std::thread([&] { UploadBasesForever(bases, state); }).detach();
  std::thread([&] {
    CheckStoreForever(*checked_store, arguments.check_interval_ns, state);
  }).detach();
  StoreReporter reporter(source, arguments.location);
  reporter.Start();
  const Status ended = UploadLogUntil(stop, log, reporter, arguments.log_interval_ns, state);
  if (!ended.ok()) {
    LogError("backup", "{}", ended.message());
  }
  std::_Exit(ended.ok() ? 0 : ExitCodeOf(ended));
}

}  // namespace lockstep
