#include "apps/inspect/state_inspection.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <span>
#include <string>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "admin/api/cluster_facts.h"
#include "apps/inspect/cluster_sources.h"
#include "apps/inspect/custody_comparison.h"
#include "apps/inspect/cut/cluster_cut.h"
#include "apps/inspect/cut/consolidation.h"
#include "apps/inspect/cut_search.h"
#include "apps/inspect/inspect_output.h"
#include "apps/inspect/moment_option.h"
#include "apps/inspect/state_views.h"
#include "base/clock.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "engine/matching_engine.h"
#include "engine/state/debt.h"
#include "history/liabilities/proof_file.h"
#include "protocol/decimal.h"
#include "recovery/backup/backup_manifest.h"
#include "recovery/reconcile/comparison.h"

namespace lockstep {
namespace {

// A node stores its committed position ten times a second.
constexpr auto kLogMarkerDelay = std::chrono::milliseconds(250);

// The states that a subcommand works on.
class Inspection {
 public:
  explicit Inspection(const StateArguments& arguments) : arguments_(arguments) {}

  // Rebuilds one cluster, or a consistent cut. `needs_all`: a single cluster must be the only one.
  Status Load(bool needs_all = false) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto moment, Open());
    if (Status complete = sources_.CheckAgainstMaps(); needs_all && !complete.ok()) {
      if (arguments_.at.empty()) {
        return complete;
      }
      PrintInspectNote(complete.message() + ", unless it did not exist at that moment");
    }
    if (needs_all || sources().size() > 1) {
      LOCKSTEP_ASSIGN_OR_RETURN(cut_, FindCut(sources(), moment));
    } else {
      LOCKSTEP_RETURN_IF_ERROR(state().MoveTo(moment));
    }
    for (const ClusterSource& source : sources()) {
      fmt::print(stderr, "{0}{1}\n{0}{2}\n", source.Label(), source.state->Reach(),
                 source.state->Origin());
    }
    return Status::Ok();
  }

  void PrintMoments() const {
    for (const ClusterSource& source : sources()) {
      fmt::print("{}state at {}{}\n", source.Label(), MomentText(source.state->moment()),
                 source.state->is_at_end() ? ", the end of the log" : "");
    }
  }

  Result<std::vector<ConsolidatedAsset>> Assets() {
    if (cut_.empty()) {
      cut_.push_back(state().ReadSheet(sources().front().name));
      if (!FindLag(cut_) || !sources_.CheckAgainstMaps().ok()) {
        PrintInspectNote("these totals cover only one of several clusters");
      }
    }
    return Consolidate(cut_);
  }

  // Compares what the clusters of a cut have sent and received.
  [[nodiscard]] Status CompareCrossings() const {
    std::vector<ClusterFacts> clusters;
    clusters.reserve(cut_.size());
    for (const ClusterSheet& cluster : cut_) {
      clusters.push_back(
          {.name = cluster.name, .rules = cluster.sheet.rules, .rows = cluster.sheet.facts});
    }
    const ClusterComparison comparison = CompareClusters(clusters, Motion::kStill);
    for (const std::string& difference : comparison.differences) {
      PrintInspectNote("audit: " + difference);
    }
    return comparison.differences.empty()
               ? Status::Ok()
               : Status(StatusCode::kCorruption,
                        "the clusters differ: run `lockstep admin reconcile`");
  }

  // The time of the cut's latest entry.
  [[nodiscard]] std::int64_t TimeMs() const {
    std::int64_t time_ns = 0;
    for (const ClusterSource& source : sources()) {
      time_ns = std::max(time_ns, source.state->moment().time_ns);
    }
    return time_ns / kNsPerMs;
  }

  [[nodiscard]] std::span<const ClusterSource> sources() const { return sources_.all(); }
  [[nodiscard]] PastState& state() const {
    const ClusterSource& first = sources().front();
    return *first.state;
  }

 private:
  // Returns the moment to rebuild.
  Result<LogMoment> Open() {
    auto moment = ParseLogMoment(arguments_.at);
    if (!moment) {
      return moment;
    }
    LOCKSTEP_RETURN_IF_ERROR(sources_.Parse(arguments_.sources));
    const bool has_several = sources().size() > 1;
    if (has_several && (moment->position != INT64_MAX || arguments_.replay.skip_entry != 0)) {
      return Error(StatusCode::kInvalidArgument,
                   "a position belongs to one log: with several clusters, give --at a time and "
                   "omit --skip-entry");
    }
    ConfigureThread("lockstep", ThreadKind::kBackground);
    const std::int64_t now_ns = SystemClock().WallNs();
    LOCKSTEP_RETURN_IF_ERROR(sources_.Open(arguments_.keys, arguments_.replay));
    if (std::ranges::any_of(sources(), [](const ClusterSource& source) {
          return source.state->log().is_replicated();
        })) {
      std::this_thread::sleep_for(kLogMarkerDelay);
    }
    if (has_several && arguments_.at.empty()) {
      moment->time_ns = now_ns;
      for (const ClusterSource& source : sources()) {
        moment->time_ns = std::max(moment->time_ns, source.state->earliest().time_ns);
      }
    }
    return moment;
  }

  const StateArguments& arguments_;
  ClusterSources sources_;
  std::vector<ClusterSheet> cut_;
};

// Returns whether any debt has grown under rules 8. Older debts are only reported.
bool ReportDebts(const MatchingEngine& engine) {
  bool has_new_debt = false;
  for (const Debt& debt : engine.Debts()) {
    const bool is_fund = debt.debtor == Debt::Debtor::kFund;
    const std::string debtor = is_fund ? fmt::format("the fund of {}", debt.contract)
                               : debt.debtor == Debt::Debtor::kSpotFees ? "the spot fee account"
                                                                        : "the futures fee account";
    PrintInspectNote(fmt::format("audit: {} has paid {} {} that it did not have{}{}", debtor,
                                 DecimalText(debt.amount, debt.scale), debt.asset,
                                 debt.is_new ? "" : ", before rules 8",
                                 is_fund ? ". Pay it in with `lockstep admin funds pay`" : ""));
    has_new_debt = has_new_debt || debt.is_new;
  }
  return has_new_debt;
}

void PrintStateDigest(const ClusterSource& source) {
  fmt::print("{}digest {:016x} at position {}\n", source.Label(), source.state->engine().Digest(),
             source.state->moment().position);
}

// The directories of --publish, or else the local sources that are not backups.
Result<std::vector<std::string>> ProofDirectories(const StateArguments& arguments) {
  std::vector<std::string> named = arguments.publish_directories;
  if (named.empty()) {
    ClusterSources sources;
    LOCKSTEP_RETURN_IF_ERROR(sources.Parse(arguments.sources));
    for (const ClusterSource& source : sources.all()) {
      if (!source.IsRemote() && !ReadBackupManifest(source.location)) {
        named.push_back(source.location);
      }
    }
  }
  if (named.empty()) {
    return Error(StatusCode::kInvalidArgument,
                 "no source is a node's data directory: add --publish DIRECTORY");
  }
  std::vector<std::string> directories;
  for (const std::string& name : named) {
    std::error_code error;
    const std::string directory = std::filesystem::canonical(name, error);
    if (error) {
      return Error(StatusCode::kNotFound, name + ": " + error.message());
    }
    if (std::ranges::count(directories, directory) == 0) {
      directories.push_back(directory);
    }
  }
  return directories;
}

// Stages the roots first, so that a bad path fails before the proof replaces the previous one.
Status PublishWithRoots(const LiabilityProof& proof, std::span<const std::string> directories,
                        const std::string& roots_file) {
  if (roots_file.empty()) {
    return PublishProof(proof, directories);
  }
  std::error_code error;
  if (std::filesystem::exists(roots_file, error) &&
      !std::filesystem::is_regular_file(roots_file, error)) {
    return {StatusCode::kInvalidArgument, "--roots " + roots_file + ": not a regular file"};
  }
  const std::string staged = std::filesystem::absolute(roots_file + ".new", error);
  LOCKSTEP_RETURN_IF_ERROR(ReplaceTextFile(staged, proof.public_json + "\n"));
  if (Status published = PublishProof(proof, directories); !published.ok()) {
    std::filesystem::remove(staged, error);
    return published;
  }
  return RenameFile(staged, roots_file);
}

}  // namespace

Status InspectDigest(const StateArguments& arguments) {
  Inspection inspection(arguments);
  LOCKSTEP_RETURN_IF_ERROR(inspection.Load());
  PrintStateDigest(inspection.sources().front());
  return Status::Ok();
}

Status InspectBook(const StateArguments& arguments) {
  Inspection inspection(arguments);
  LOCKSTEP_RETURN_IF_ERROR(inspection.Load());
  inspection.PrintMoments();
  return PrintPastBook(inspection.state(), arguments.symbol, arguments.depth);
}

Status InspectAccount(const StateArguments& arguments) {
  Inspection inspection(arguments);
  LOCKSTEP_RETURN_IF_ERROR(inspection.Load());
  inspection.PrintMoments();
  return PrintPastAccount(inspection.state(), arguments.account);
}

Status InspectTotals(const StateArguments& arguments) {
  Inspection inspection(arguments);
  LOCKSTEP_RETURN_IF_ERROR(inspection.Load());
  LOCKSTEP_ASSIGN_OR_RETURN(const auto assets, inspection.Assets());
  InspectTable table = {{"asset", "spot", "futures", "withdrawals", "in-transit", "liabilities",
                         "fees", "insurance", "net-deposits"}};
  for (const ConsolidatedAsset& asset : assets) {
    table.push_back({asset.owed.asset});
    for (const std::int64_t amount :
         {asset.spot, asset.futures, asset.withdrawals, asset.in_transit, asset.liabilities,
          asset.fees, asset.insurance, asset.net_deposits}) {
      table.back().push_back(DecimalText(amount, asset.owed.scale));
    }
  }
  inspection.PrintMoments();
  PrintInspectTable(table);
  return Status::Ok();
}

Status InspectAudit(const StateArguments& arguments) {
  const bool has_custody = !arguments.custody_file.empty();
  Inspection inspection(arguments);
  LOCKSTEP_RETURN_IF_ERROR(inspection.Load(/*needs_all=*/has_custody));
  LOCKSTEP_RETURN_IF_ERROR(inspection.CompareCrossings());
  for (const ClusterSource& source : inspection.sources()) {
    if (const Status audited = source.state->engine().Audit(); !audited.ok()) {
      return {audited.code(), source.Label() + audited.message()};
    }
    if (ReportDebts(source.state->engine())) {
      return {StatusCode::kCorruption, source.Label() + "the audit has failed"};
    }
    fmt::print(
        "{}audit good at position {}: every invariant holds, the funds of each asset add up\n",
        source.Label(), source.state->moment().position);
    PrintStateDigest(source);
  }
  if (!has_custody) {
    return Status::Ok();
  }
  inspection.PrintMoments();
  const auto assets = inspection.Assets();
  return assets ? CompareWithCustody(*assets, arguments.custody_file) : assets.error();
}

Status InspectLiabilities(const StateArguments& arguments) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto directories, ProofDirectories(arguments));
  Inspection inspection(arguments);
  LOCKSTEP_RETURN_IF_ERROR(inspection.Load(/*needs_all=*/true));
  LOCKSTEP_ASSIGN_OR_RETURN(auto assets, inspection.Assets());
  if (assets.empty()) {
    return {StatusCode::kInvalidArgument, "there were no assets at that moment"};
  }
  std::vector<AssetLiabilities> owed;
  owed.reserve(assets.size());
  for (ConsolidatedAsset& asset : assets) {
    owed.push_back(std::move(asset.owed));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto proof, BuildProof(owed, inspection.TimeMs()));
  LOCKSTEP_RETURN_IF_ERROR(PublishWithRoots(proof, directories, arguments.roots_file));
  inspection.PrintMoments();
  for (const std::string& directory : directories) {
    fmt::print("published {}/{}\n", directory, kProofFileName);
  }
  InspectTable table = {{"asset", "accounts", "liabilities", "root"}};
  for (std::size_t i = 0; i < owed.size(); ++i) {
    table.push_back({owed[i].asset, std::to_string(owed[i].accounts.size()),
                     DecimalText(assets[i].liabilities, owed[i].scale), proof.roots[i]});
  }
  PrintInspectTable(table);
  return Status::Ok();
}

}  // namespace lockstep
