#include "recovery/reconcile/reconciler.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/rules.h"
#include "recovery/reconcile/double_debits.h"
#include "recovery/reconcile/holdings.h"
#include "recovery/reconcile/payment_comparison.h"
#include "recovery/reconcile/timeline_client.h"

namespace lockstep {
namespace {

// A repair needs three rounds, unless a cluster goes back meanwhile.
constexpr int kMaxRepairRounds = 8;
// Enough to drop the largest possible book.
constexpr int kMaxDisownSteps = 100'000;

class MoneyReconciler {
 public:
  MoneyReconciler(const ClusterCall& call, const MoneyOptions& options)
      : call_(call), client_(call), options_(options) {}

  Result<MoneyReport> Run() {
    LOCKSTEP_RETURN_IF_ERROR(Read());
    for (const ClusterFacts& cluster : facts_) {
      if (cluster.state.AwaitsReconciliation()) {
        report_.waiting.push_back(cluster.name);
      }
    }
    // Before the hold, so that an invalid record stops nothing.
    LOCKSTEP_RETURN_IF_ERROR(ReadPayments());
    const std::string doubts = DescribeDoubleDebits();
    if (options_.apply) {
      if (!doubts.empty()) {
        return Error(StatusCode::kInvalidArgument, doubts);
      }
      LOCKSTEP_RETURN_IF_ERROR(SendToAll({.kind = Kind::HOLD}));
      LOCKSTEP_RETURN_IF_ERROR(Read());
    }
    report_.differences = comparison_.differences;
    report_.differences.insert(report_.differences.end(), payments_.differences.begin(),
                               payments_.differences.end());
    report_.unrepaired = comparison_.gaps;
    if (!doubts.empty()) {
      report_.unrepaired.push_back(doubts);
    }
    if (options_.apply) {
      LOCKSTEP_RETURN_IF_ERROR(Apply());
    }
    for (const auto& [cluster, debt] : Shortfalls()) {
      report_.shortfalls.push_back(
          {.account = debt.account,
           .asset = debt.asset,
           .amount = debt.amount,
           .text = fmt::format("account {} owes {} on {}", debt.account,
                               DescribeFunds(facts_, debt.asset, debt.amount), cluster)});
    }
    report_.owners = comparison_.owners;
    return std::move(report_);
  }

 private:
  using Kind = sbe::TimelineStepKind;

  Status Read() {
    facts_.clear();
    for (const std::string& name : options_.clusters) {
      LOCKSTEP_ASSIGN_OR_RETURN(auto cluster, client_.Read(name));
      facts_.push_back(std::move(cluster));
    }
    comparison_ = CompareClusters(facts_, Motion::kMoving);
    return Status::Ok();
  }

  Status ReadPayments() {
    if (options_.custody) {
      LOCKSTEP_RETURN_IF_ERROR(ValidateHoldings(Custodian(), *options_.custody));
      LOCKSTEP_ASSIGN_OR_RETURN(payments_,
                                ComparePayments(client_, Custodian(), *options_.custody));
    }
    return Status::Ok();
  }

  [[nodiscard]] std::string DescribeDoubleDebits() const {
    std::string text;
    for (const TimelineRequest& payout : payments_.payouts) {
      if (!options_.finds_double_debits ||
          std::ranges::count(options_.certain_debits, payout.number) != 0) {
        continue;
      }
      if (const auto doubt = FindDoubleDebit(call_, facts_, Custodian(), payout);
          !doubt || !doubt->empty()) {
        text += fmt::format("withdrawal {} may be debited twice from account {}: {}\n",
                            payout.number, payout.account,
                            doubt ? *doubt : "cannot read the ledger: " + doubt.error().message());
      }
    }
    if (!text.empty()) {
      text +=
          "Check `lockstep admin ledger --account ID`. Remove a debited withdrawal from the file, "
          "correct a wrong row, or add --debit WITHDRAWAL if the debit is still due.";
    }
    return text;
  }

  [[nodiscard]] const ClusterFacts& Named(const std::string& name) const {
    return *std::ranges::find(facts_, name, &ClusterFacts::name);
  }
  [[nodiscard]] const ClusterFacts& Custodian() const {
    return options_.custody_cluster.empty() ? facts_.front() : Named(options_.custody_cluster);
  }
  [[nodiscard]] std::vector<std::pair<std::string, TimelineFact>> Shortfalls() const {
    std::vector<std::pair<std::string, TimelineFact>> shortfalls;
    for (const ClusterFacts& cluster : facts_) {
      for (const TimelineFact& fact : cluster.rows) {
        if (fact.kind == sbe::TimelineRowKind::SHORTFALL) {
          shortfalls.emplace_back(cluster.name, fact);
        }
      }
    }
    return shortfalls;
  }

  Status SendToAll(const TimelineRequest& step) {
    for (const ClusterFacts& cluster : facts_) {
      if (cluster.rules >= kRulesOfTimelines) {
        LOCKSTEP_RETURN_IF_ERROR(SendOrPropose(cluster, step));
      }
    }
    return StopAtProposals();
  }

  Status Apply() {
    LOCKSTEP_RETURN_IF_ERROR(CloseLosers());
    LOCKSTEP_RETURN_IF_ERROR(RetireLostAddresses());
    const std::vector<std::uint64_t> timelines = Timelines();
    if (options_.custody) {
      LOCKSTEP_RETURN_IF_ERROR(ReadPayments());
      LOCKSTEP_RETURN_IF_ERROR(RepairPayments(client_, Custodian(), payments_, report_.unrepaired));
      for (const TimelineRequest& payout : payments_.payouts) {
        LOCKSTEP_RETURN_IF_ERROR(SendOrPropose(Custodian(), payout));
      }
      LOCKSTEP_RETURN_IF_ERROR(Read());
    }
    LOCKSTEP_RETURN_IF_ERROR(RepairClusters());
    if (!payments_.reversals.empty()) {
      LOCKSTEP_RETURN_IF_ERROR(
          RepeatReversals(client_, Custodian(), payments_, report_.unrepaired));
      LOCKSTEP_RETURN_IF_ERROR(Read());
    }
    if (options_.custody) {
      LOCKSTEP_RETURN_IF_ERROR(
          CheckHoldings(facts_, Custodian(), *options_.custody, payments_.pending));
      LOCKSTEP_RETURN_IF_ERROR(RefundUnpaid(client_, Custodian(), payments_));
    }
    LOCKSTEP_RETURN_IF_ERROR(Collect());
    Status status = Reopen(timelines);
    if (status.code() == StatusCode::kInvalidArgument) {
      // Every run collects. Without these proposals, the next operator would get no further.
      static_cast<void>(Collect());
    }
    return status;
  }

  Status Reopen(const std::vector<std::uint64_t>& timelines) {
    LOCKSTEP_RETURN_IF_ERROR(RejectWithdrawalsOfDebtors());
    if (timelines != Timelines()) {
      return {StatusCode::kUnavailable, "a cluster has gone back again: repeat the command"};
    }
    if (options_.before_reopening) {
      LOCKSTEP_RETURN_IF_ERROR(options_.before_reopening(comparison_.owners));
    }
    return SendToAll({.kind = Kind::RESUME,
                      .options = options_.custody ? kTimelineResumesWithdrawals : std::uint8_t{0}});
  }

  // The id of each cluster's timeline, and whether it is held.
  [[nodiscard]] std::vector<std::uint64_t> Timelines() const {
    std::vector<std::uint64_t> timelines;
    for (const ClusterFacts& cluster : facts_) {
      timelines.push_back(cluster.state.id);
      timelines.push_back(cluster.state.is_held);
    }
    return timelines;
  }

  // Closes the markets of the clusters that lack something, on a new timeline if that is news.
  Status CloseLosers() {
    bool has_begun = false;
    for (const ClusterFacts& cluster : facts_) {
      const bool is_custodian = &cluster == &Custodian();
      const bool went_back = comparison_.went_back.contains(cluster.name);
      const bool begins = (went_back && cluster.state.money_waits == 0) ||
                          (is_custodian && payments_.needs_timeline);
      if (begins || went_back || (is_custodian && !payments_.payouts.empty())) {
        LOCKSTEP_RETURN_IF_ERROR(client_.Send(cluster, {.kind = begins ? Kind::BEGIN : Kind::HOLD,
                                                        .position = cluster.position,
                                                        .options = kTimelineClosesMarkets}));
      }
      has_begun = has_begun || begins;
    }
    return has_begun ? Read() : Status::Ok();
  }

  // An address whose assignment is lost would go to the next customer. A timeline retires it.
  Status RetireLostAddresses() {
    const ClusterFacts& cluster = Custodian();
    if (cluster.rules < kRulesOfTimelines || cluster.state.money_waits != 0) {
      return Status::Ok();
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto is_lost,
                              CreditUntilLostAddress(client_, cluster, payments_));
    if (!is_lost) {
      return Status::Ok();
    }
    LOCKSTEP_RETURN_IF_ERROR(
        client_.Send(cluster, {.kind = Kind::BEGIN, .position = cluster.position}));
    return Read();
  }

  // A dropped book cannot come back, so the owner's second site must have its copy. This read waits
  // for that site, and fails at a site that has been replaced.
  [[nodiscard]] Status ConfirmOwner(const std::string& cluster, const TimelineRequest& step) const {
    const std::string owner(step.peer.view());
    if (step.kind != Kind::DISOWN || !comparison_.differing.contains(cluster) ||
        Named(owner).state.money_waits != 0) {
      return Status::Ok();
    }
    return client_.Execute(owner, AdminEndpointId::kMigrations,
                           RestParameters().Add("symbolId", std::uint64_t{step.symbol}));
  }

  // Goes on past a step that needs a second operator, so that one run proposes them all. `result`
  // is then 0.
  Status SendOrPropose(const ClusterFacts& cluster, const TimelineRequest& step,
                       std::int64_t* result = nullptr) {
    AdminStatus status = client_.Send(cluster, step, result);
    if (!status.NeedsSecondOperator()) {
      return status;
    }
    ++proposals_;
    if (result != nullptr) {
      *result = 0;
    }
    return Status::Ok();
  }

  [[nodiscard]] Status StopAtProposals() const {
    return proposals_ == 0
               ? Status::Ok()
               : Status(
                     StatusCode::kInvalidArgument,
                     fmt::format("a second operator must run the same command, today or tomorrow "
                                 "(UTC), to approve {} of the repairs. Take turns until it "
                                 "succeeds, or add --second-keys",
                                 proposals_));
  }

  Status RepairClusters() {
    for (int round = 0; !comparison_.repairs.empty(); ++round) {
      if (!comparison_.gaps.empty() && !options_.accepts_gaps) {
        return {StatusCode::kInvalidArgument,
                "no cluster remembers the amounts of this gap, so book them from the ledger: " +
                    comparison_.gaps.front()};
      }
      if (round == kMaxRepairRounds) {
        return {StatusCode::kUnavailable, "the clusters keep changing: repeat the command"};
      }
      for (const auto& [cluster, step] : comparison_.repairs) {
        LOCKSTEP_RETURN_IF_ERROR(ConfirmOwner(cluster, step));
        std::int64_t remaining = 1;  // only DISOWN leaves any
        for (int i = 0; remaining != 0 && i < kMaxDisownSteps; ++i) {
          LOCKSTEP_RETURN_IF_ERROR(SendOrPropose(Named(cluster), step, &remaining));
        }
      }
      if (proposals_ != 0) {
        break;
      }
      LOCKSTEP_RETURN_IF_ERROR(Read());
    }
    return StopAtProposals();
  }

  // Takes each shortfall from the account's funds on its cluster, and then on the others.
  Status Collect() {
    auto shortfalls = Shortfalls();
    if (shortfalls.empty()) {
      return Status::Ok();
    }
    for (auto& [creditor, debt] : shortfalls) {
      LOCKSTEP_RETURN_IF_ERROR(Take(Named(creditor), creditor, debt));
    }
    for (auto& [creditor, debt] : shortfalls) {
      for (const ClusterFacts& cluster : facts_) {
        if (cluster.name != creditor && cluster.rules >= kRulesOfTimelines) {
          LOCKSTEP_RETURN_IF_ERROR(Take(cluster, creditor, debt));
        }
      }
    }
    LOCKSTEP_RETURN_IF_ERROR(Read());
    return RepairClusters();
  }

  Status Take(const ClusterFacts& cluster, const std::string& creditor, TimelineFact& debt) {
    std::uint64_t& last_sent = last_sent_[{cluster.name, creditor}];
    bool has_asset = false;
    for (std::size_t i = 0; i < cluster.rows.size() && !has_asset; ++i) {
      const TimelineFact& fact = cluster.rows[i];  // the pairs precede the assets
      if (fact.kind == sbe::TimelineRowKind::PAIR && fact.state != 0 &&
          fact.name.view() == creditor) {
        last_sent = std::max(last_sent, fact.number);
      }
      has_asset = fact.kind == sbe::TimelineRowKind::ASSET && fact.asset == debt.asset;
    }
    // One step cancels a limited number of orders.
    for (std::int64_t taken = 1; has_asset && taken != 0 && debt.amount > 0; debt.amount -= taken) {
      TimelineRequest step{.kind = Kind::COLLECT,
                           .account = debt.account,
                           .amount = debt.amount,
                           .asset = debt.asset};
      if (cluster.name != creditor) {
        step.peer = std::string_view(creditor);
        step.number = last_sent + 1;
      }
      LOCKSTEP_RETURN_IF_ERROR(SendOrPropose(cluster, step, &taken));
      last_sent += taken != 0 ? 1 : 0;
    }
    return Status::Ok();
  }

  Status RejectWithdrawalsOfDebtors() {
    const auto shortfalls = Shortfalls();
    bool has_rejected = false;
    for (const TimelineFact& fact : Custodian().rows) {
      const auto is_owed = [&](const auto& one) {
        return one.second.account == fact.account && one.second.asset == fact.asset;
      };
      if (fact.kind == sbe::TimelineRowKind::WITHDRAWAL &&
          fact.state != sbe::PaymentState::CLAIMED && std::ranges::any_of(shortfalls, is_owed)) {
        LOCKSTEP_RETURN_IF_ERROR(client_.Execute(Custodian().name,
                                                 AdminEndpointId::kRejectWithdrawal,
                                                 RestParameters().Add("id", fact.number)));
        has_rejected = true;
      }
    }
    return has_rejected ? Collect() : Status::Ok();
  }

  const ClusterCall& call_;
  const TimelineClient client_;
  const MoneyOptions& options_;
  std::vector<ClusterFacts> facts_;
  ClusterComparison comparison_;
  PaymentComparison payments_;
  std::map<std::pair<std::string, std::string>, std::uint64_t> last_sent_;  // source, target
  int proposals_ = 0;
  MoneyReport report_;
};

}  // namespace

Result<MoneyReport> ReconcileMoney(const ClusterCall& call, const MoneyOptions& options) {
  if (options.clusters.empty() ||
      (!options.custody_cluster.empty() &&
       std::ranges::count(options.clusters, options.custody_cluster) == 0)) {
    return Error(StatusCode::kInvalidArgument, "there is no such cluster to reconcile");
  }
  return MoneyReconciler(call, options).Run();
}

}  // namespace lockstep
