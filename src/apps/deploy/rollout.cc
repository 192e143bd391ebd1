#include "apps/deploy/rollout.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <stdio.h>
#include <sys/file.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdio>
#include <expected>
#include <filesystem>
#include <functional>
#include <iterator>
#include <map>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "apps/deploy/bundle_writer.h"
#include "apps/deploy/host_system.h"
#include "apps/deploy/layout/bundle_maker.h"
#include "apps/deploy/layout/change_plan.h"
#include "apps/deploy/layout/change_rules.h"
#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/layout_file.h"
#include "apps/deploy/layout/takeover.h"
#include "apps/deploy/live_exchange.h"
#include "apps/deploy/remote_host.h"
#include "apps/deploy/service_keys.h"
#include "auth/crypto/private_file.h"
#include "base/os/plain_text.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strings.h"

namespace lockstep::setup {
namespace {

class Rollout {
 public:
  static Result<Rollout> Open(const RolloutOptions& options) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto layout, ReadLayout(options.file));
    LOCKSTEP_ASSIGN_OR_RETURN(auto text, ReadTextFile(options.file));
    LOCKSTEP_ASSIGN_OR_RETURN(auto exchange, ReadExchangeDirectory(options.directory));
    LOCKSTEP_ASSIGN_OR_RETURN(auto applied, ReadAppliedLayout(options.directory));
    exchange.SettleDefaults(applied.layout, layout);
    exchange.SettleMoves(layout);
    LOCKSTEP_RETURN_IF_ERROR(CheckChange({layout, applied.layout, exchange}));
    LOCKSTEP_ASSIGN_OR_RETURN(auto live, LiveExchange::Open(options.directory, options.wait_s));
    Rollout rollout(options, {std::move(text), std::move(layout)}, std::move(applied),
                    std::move(exchange), std::move(live));
    LOCKSTEP_ASSIGN_OR_RETURN(rollout.state_,
                              rollout.live_.Survey(rollout.applied_.layout, rollout.layout()));
    LOCKSTEP_RETURN_IF_ERROR(rollout.Plan());
    return rollout;
  }

  void Show() const {
    for (const std::string& name : MissingKeys()) {
      fmt::print("create an API key for {}\n", name);
    }
    for (std::size_t step = 0; step < steps_.size(); ++step) {
      PrintStep(step);
    }
    if (steps_.empty()) {
      fmt::print("The exchange is as {} describes it.\n", options_.file);
    }
  }

  Status Apply() {
    LOCKSTEP_RETURN_IF_ERROR(CheckHosts());
    // From here on, the bundles may no longer show the layout that they came from.
    LOCKSTEP_RETURN_IF_ERROR(WritePrivateFile(PathOf(kAppliedLayout), AsBytes(applied_.text)));
    LOCKSTEP_RETURN_IF_ERROR(CreateKeys());
    for (std::size_t step = 0; step < steps_.size(); ++step) {
      PrintStep(step);
      if (const Status taken = Take(steps_[step]); !taken.ok()) {
        return {taken.code(),
                fmt::format("step {} failed: {}\nRemove the cause, and repeat this command.",
                            step + 1, taken.message())};
      }
    }
    for (const PlannedHost& host : layout().hosts) {
      const bool is_expected = exchange_.former.contains(host.name) ||
                               state_.serving.contains(host.name) ||
                               applied_.layout.FindHost(host.name) == nullptr;
      LOCKSTEP_RETURN_IF_ERROR(host.HasNode() && is_expected && !steps_.empty() ? AwaitNode(host)
                                                                                : Status::Ok());
    }
    LOCKSTEP_RETURN_IF_ERROR(WriteLayoutFiles(layout(), wanted_.text, options_.directory));
    fmt::print("The exchange is as {} describes it.\n", options_.file);
    return Status::Ok();
  }

 private:
  Rollout(RolloutOptions options, AppliedLayout wanted, AppliedLayout applied,
          ExchangeDirectory exchange, LiveExchange live)
      : options_(std::move(options)),
        wanted_(std::move(wanted)),
        applied_(std::move(applied)),
        exchange_(std::move(exchange)),
        live_(std::move(live)) {}

  [[nodiscard]] const Layout& layout() const { return wanted_.layout; }
  [[nodiscard]] std::string PathOf(const std::string& name) const {
    return options_.directory + "/" + name;
  }
  [[nodiscard]] RemoteHost Remote(const std::string& host) const { return {options_.ssh, host}; }

  Status Plan() {
    LOCKSTEP_ASSIGN_OR_RETURN(steps_, PlanChange({layout(), applied_.layout, exchange_}, state_));
    return Status::Ok();
  }

  void PrintStep(std::size_t step) const {
    fmt::print("{:3}. {}\n", step + 1, steps_[step].Text());
    std::fflush(stdout);
  }

  [[nodiscard]] std::vector<std::string> MissingKeys() const {
    std::vector<std::string> names = ServiceKeyNames(layout());
    std::erase_if(names, [this](const std::string& name) {
      return exchange_.FindServiceKey(name, layout().service_keys_generation) != nullptr;
    });
    return names;
  }

  // Before anything changes, each host looks at the last bundle that it will get.
  [[nodiscard]] Status CheckHosts() const {
    std::map<std::string, const ChangeStep*> last;
    for (const ChangeStep& step : steps_) {
      if (step.kind == ChangeStep::Kind::kInstall || step.kind == ChangeStep::Kind::kUpdate) {
        last[step.host] = &step;
      }
    }
    for (const auto& [host, step] : last) {
      LOCKSTEP_RETURN_IF_ERROR(Send(*step, "--check", [] { return Status::Ok(); }));
    }
    return Status::Ok();
  }

  // Uses the first host that responds. A new host may not be installed yet, and an old one dead.
  [[nodiscard]] Result<AuthCommand> FindAuth() const {
    // An older cluster names its home in auth.env, since its records have moved.
    const std::string start =
        "env $(grep -hs ^LOCKSTEP_AUTH_HOME= /etc/lockstep/auth.env /etc/lockstep/auth-home.env) "
        "lockstep --ca /etc/lockstep/ca.pem auth --data /var/lib/lockstep-auth --home-secret "
        "/etc/lockstep/auth-feed.secret";
    std::vector<PlannedHost> hosts = layout().HostsWith(&PlannedHost::runs_auth);
    std::ranges::copy(applied_.layout.HostsWith(&PlannedHost::runs_auth),
                      std::back_inserter(hosts));
    Status problem(StatusCode::kUnavailable, "no host runs the Auth service");
    for (const PlannedHost& host : hosts) {
      const auto probe = Remote(host.name).Run("test -e /var/lib/lockstep-auth/master.key");
      if (probe) {
        return AuthCommand{start, std::bind_front(&RemoteHost::Run, Remote(host.name))};
      }
      problem = probe.error();
    }
    return std::unexpected(problem);
  }

  Status CreateKeys() {
    const std::vector<std::string> names = MissingKeys();
    if (names.empty()) {
      return Status::Ok();
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto auth, FindAuth());
    for (const std::string& name : names) {
      LOCKSTEP_ASSIGN_OR_RETURN(
          const auto key,
          CreateServiceKey(auth, name, layout(), exchange_.FindServiceKey(name, 0)));
      LOCKSTEP_RETURN_IF_ERROR(SaveServiceKey(options_.directory, name, key));
      exchange_.service_keys[name] = key;
      fmt::print("created an API key for {}\n", name);
    }
    LOCKSTEP_ASSIGN_OR_RETURN(live_, LiveExchange::Open(options_.directory, options_.wait_s));
    return Plan();
  }

  [[nodiscard]] Status RevokeOldKeys(const std::string& name) const {
    ServiceKey key = exchange_.service_keys.at(name);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto auth, FindAuth());
    LOCKSTEP_RETURN_IF_ERROR(RevokePredecessors(auth, key));
    key.has_predecessors = false;
    return SaveServiceKey(options_.directory, name, key);
  }

  [[nodiscard]] Status Take(const ChangeStep& step) const {
    if (step.kind == ChangeStep::Kind::kAdmin) {
      return live_.Administer(layout(), step.words);
    }
    if (step.kind == ChangeStep::Kind::kRevokeKeys) {
      return RevokeOldKeys(step.service_key);
    }
    if (step.kind == ChangeStep::Kind::kPromote) {
      return Promote(*layout().FindHost(step.host));
    }
    if (step.interrupts_node) {
      LOCKSTEP_RETURN_IF_ERROR(AwaitMajorityWithout(step.host));
    }
    if (step.cuts_tunnel) {
      LOCKSTEP_RETURN_IF_ERROR(HandOverLeadership(*layout().FindHost(step.host)));
    }
    if (step.ends_move) {
      LOCKSTEP_RETURN_IF_ERROR(live_.Await([&] {
        return LiveExchange::CheckCopies(layout().NodesOf(step.bundle.cluster),
                                         PathOf(step.host + "/" + kBundledFeedSecret));
      }));
    }
    if (step.kind == ChangeStep::Kind::kStopNode || step.kind == ChangeStep::Kind::kRetire) {
      return Stop(step);
    }
    const std::string restarts =
        step.restarts.empty() ? "" : fmt::format("--restart {}", fmt::join(step.restarts, ","));
    LOCKSTEP_RETURN_IF_ERROR(Send(step, restarts, [&] { return KeepSentBundle(step.host); }));
    // The old members stay until the new ones serve.
    for (const PlannedHost& member : layout().MembersOf(step.bundle.cluster)) {
      LOCKSTEP_RETURN_IF_ERROR(step.ends_move ? AwaitNode(member) : Status::Ok());
    }
    return step.awaits_node ? AwaitNode(*layout().FindHost(step.host)) : Status::Ok();
  }

  // A leader that is cut off could not answer the orders that it has taken, and their clients would
  // wait for a timeout.
  [[nodiscard]] Status HandOverLeadership(const PlannedHost& host) const {
    if (!live_.RequestStepDown(host)) {
      return Status::Ok();
    }
    fmt::print("     its node leads, and steps down first\n");
    return live_.Await([&] {
      return LiveExchange::OtherLeads(layout().MembersOf(host.cluster), host.name)
                 ? Status::Ok()
                 : Status(StatusCode::kUnavailable, "no member has taken over from " + host.name);
    });
  }

  // The node starts again in any case: a promotion that was refused leaves it a standby.
  [[nodiscard]] Status Promote(const PlannedHost& host) const {
    const auto promoted = Remote(host.name).Run(
        fmt::format("systemctl stop {0} && lockstep cluster promote --planned --config {1}; "
                    "code=$?; systemctl start {0}; exit $code",
                    kNodeUnit, kInstalledSettings));
    return promoted ? AwaitNode(host) : promoted.error();
  }

  [[nodiscard]] Status Send(const ChangeStep& step, const std::string& options,
                            const auto& then) const {
    const std::string staged = PathOf(kStagedBundle);
    std::error_code ignored;
    std::filesystem::remove_all(staged, ignored);
    Status status = WriteBundle(step.bundle, staged);
    if (status.ok()) {
      status = Remote(step.host).Install(
          staged, (options_.is_behind_nat ? "--update --behind-nat " : "--update ") + options);
    }
    status = status.ok() ? then() : status;
    std::filesystem::remove_all(staged, ignored);
    return status;
  }

  [[nodiscard]] Status KeepSentBundle(const std::string& host) const {
    const std::string path = PathOf(host);
    if (renameat2(AT_FDCWD, PathOf(kStagedBundle).c_str(), AT_FDCWD, path.c_str(),
                  PathExists(path) ? RENAME_EXCHANGE : 0) != 0) {
      return IoError(path, "rename", errno);
    }
    std::error_code ignored;
    std::filesystem::remove(UnstoppedNote(host), ignored);
    return SyncDirectory(options_.directory);
  }

  [[nodiscard]] std::string UnstoppedNote(const std::string& host) const {
    return options_.directory + kUnstoppedFolder + "/" + host;
  }

  // The other members drop the host's tunnel key, so it does no harm if it runs on. But the members
  // of a lost site could elect a leader among themselves.
  [[nodiscard]] Status Stop(const ChangeStep& step) const {
    const auto stopped = Remote(step.host).Run(
        fmt::format("systemctl disable --quiet --now {}", fmt::join(step.stops, " ")));
    const std::string note = UnstoppedNote(step.host);
    std::error_code ignored;
    if (stopped) {
      std::filesystem::remove(note, ignored);
    } else if (!step.fenced_by.empty()) {
      LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(options_.directory + kUnstoppedFolder));
      LOCKSTEP_RETURN_IF_ERROR(WritePrivateFile(note, AsBytes(step.fenced_by)));
    }
    if (step.kind == ChangeStep::Kind::kRetire) {
      std::filesystem::rename(PathOf(step.host), PathOf(kStagedBundle), ignored);
      std::filesystem::remove_all(PathOf(kStagedBundle), ignored);
    }
    if (!stopped && step.must_stop) {
      return {StatusCode::kUnavailable,
              fmt::format("after this change, {} could no longer fence {}, which may return and "
                          "take orders: {}\nIf its disk is wiped or destroyed, delete {}",
                          step.fenced_by, step.host, stopped.error().message(), note)};
    }
    if (!stopped) {
      fmt::print("     skipped: {}\n", stopped.error().message());
    }
    return Status::Ok();
  }

  [[nodiscard]] Status AwaitMajorityWithout(const std::string& name) const {
    const Layout& with = layout().FindHost(name) != nullptr ? layout() : applied_.layout;
    const PlannedHost* const host = with.FindHost(name);
    return host == nullptr ? Status::Ok() : live_.Await([&] {
      return CheckMajorityWithout(with, *host,
                                  LiveExchange::Serving(with.MembersOf(host->cluster)));
    });
  }

  [[nodiscard]] Status AwaitNode(const PlannedHost& host) const {
    return live_.Await([&] {
      return LiveExchange::Serving(layout().NodesOf(host.cluster)).contains(host.name)
                 ? Status::Ok()
                 : Status(StatusCode::kUnavailable,
                          "the node of " + host.name + " has not caught up with a leader");
    });
  }

  static constexpr char kStagedBundle[] = ".next";

  RolloutOptions options_;
  AppliedLayout wanted_;
  AppliedLayout applied_;
  ExchangeDirectory exchange_;
  LiveExchange live_;
  LiveState state_;
  std::vector<ChangeStep> steps_;
};

}  // namespace

Result<AppliedLayout> ReadAppliedLayout(const std::string& directory) {
  AppliedLayout applied;
  if (const std::string path = directory + "/" + kAppliedLayout; PathExists(path)) {
    LOCKSTEP_ASSIGN_OR_RETURN(applied.layout, ReadLayout(path));
    LOCKSTEP_ASSIGN_OR_RETURN(applied.text, ReadTextFile(path));
    return applied;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto exchange, ReadExchangeDirectory(directory));
  LOCKSTEP_ASSIGN_OR_RETURN(applied.text, DescribeBundles(exchange.bundles));
  LOCKSTEP_ASSIGN_OR_RETURN(applied.layout, ParseLayout(toml::parse(applied.text)));
  return applied;
}

Status ShowChange(const RolloutOptions& options) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto rollout, Rollout::Open(options));
  rollout.Show();
  return Status::Ok();
}

Status ApplyChange(const RolloutOptions& options) {
  const auto lock = OpenFile(options.directory, O_RDONLY | O_DIRECTORY);
  if (lock && flock(lock->get(), LOCK_EX | LOCK_NB) != 0) {
    return {StatusCode::kUnavailable, "another `apply` is using " + options.directory};
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto rollout, Rollout::Open(options));
  return rollout.Apply();
}

}  // namespace lockstep::setup
