// Three clusters that can lose entries, with a Coordinator's and an operator's steps between them.
#pragma once

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/api/admin_response.h"
#include "lockstep_sbe/ImportChunk.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/SymbolPart.h"
#include "recovery/reconcile/reconciler.h"
#include "testing/support/lossy_cluster.h"

namespace lockstep::testing_support {

using RowKind = sbe::TimelineRowKind;

class ReconcilerFixture : public ::testing::Test {
 protected:
  // Accounts 1 to 3 have 1,000 of the assets 1 and 2 on A, which trades symbol 1.
  void Open(int rules = 9, std::uint32_t crossings_kept = 1'024) {
    clusters_.clear();
    for (const std::string& name : options_.clusters) {
      LossyCluster& cluster = clusters_.try_emplace(name, now_ns_, crossings_kept).first->second;
      cluster.Send(
          fmt::format("activate_rules rules={} known_by_all={}", rules, std::max(rules, 9)));
      cluster.Send("create_asset asset=1 name=A1");
      cluster.Send("create_asset asset=2 name=A2");
    }
    A().Send("create_symbol symbol=1 name=A1A2 base=1 quote_asset=2 trading");
    for (int i = 0; i < 6; ++i) {
      A().Send(fmt::format("deposit flags=16 target={} asset={} amount=1000 source=1 number={}",
                           i / 2 + 1, i % 2 + 1, i + 1));
    }
  }
  void OfferWithdrawals() {
    A().Send(
        "set_custody_terms asset=2 network=N daily_count=9 approval_above=9999 "
        "second_approval_above=9999 withdraw_enabled=1");
    A().Send("list_withdrawal_address network=N target=1 address=home");
  }
  std::string Withdraw(int amount) {
    return A().Send(fmt::format(
        "request_withdrawal asset=2 network=N account=1 address=home amount={}", amount));
  }
  LossyCluster& A() { return clusters_.at("A"); }
  LossyCluster& B() { return clusters_.at("B"); }

  std::vector<TimelineFact> Facts(const std::string& name, RowKind::Value kind) {
    auto facts = clusters_.at(name).engine().ReadBalanceSheet().facts;
    std::erase_if(facts, [&](const TimelineFact& fact) { return fact.kind != kind; });
    return facts;
  }

  // As a Coordinator that knows no timelines.
  void Relay(const std::string& from, const std::string& to, bool ends = true) {
    std::uint64_t first = 0;
    for (const TimelineFact& open : Facts(from, RowKind::OPEN)) {
      if (open.peer != PeerKey(to)) {
        continue;
      }
      first = first == 0 ? open.number : first;
      const std::string result = clusters_.at(to).Send(
          fmt::format("transfer_in number={0} settled={1} target={2} asset={3} name=A{3} scale={4} "
                      "amount={5} active cluster={6}",
                      open.number, first - 1, open.account, open.asset, open.asset == 8 ? 8 : 0,
                      open.amount, from));
      if (ends && (result.contains("credited") || result.contains("refused"))) {
        clusters_.at(from).Send(fmt::format("transfer_{} number={} cluster={}",
                                            result.contains("credited") ? "done" : "back",
                                            open.number, to));
      }
    }
  }
  void Transfer(int account, int amount) {
    A().Send(fmt::format("transfer_out account={} asset=2 amount={} cluster=B", account, amount));
    Relay("A", "B");
  }

  // A whole migration has five steps.
  void Migrate(const std::string& from, const std::string& to, int steps = 5) {
    LossyCluster& source = clusters_.at(from);
    LossyCluster& target = clusters_.at(to);
    const std::string which = fmt::format(" symbol=1 number={} ", ++migrations_);
    source.Send("move_symbol export_symbol" + which + "cluster=" + to);
    const auto frozen = source.Events<sbe::MoveReport>();
    if (frozen.empty() || frozen[0].number() != migrations_ || steps < 2) {
      return;
    }
    const std::string open = fmt::format("move_symbol open_imported{}parts={} hash={} cluster={}",
                                         which, frozen[0].parts(), frozen[0].hash(), from);
    source.Query("kind=7 symbol=1");
    for (const sbe::SymbolPart& row : source.Events<sbe::SymbolPart>()) {
      auto chunk = LossyCluster::Parse("import_chunk" + which);
      Encode<sbe::ImportChunk>(chunk.data(), chunk.size()).putPart(row.part());
      target.Apply(chunk);
    }
    if (steps >= 3 && target.Send(open).contains("move open" + which)) {
      for (int step = 4; step <= steps; ++step) {
        source.Send(fmt::format("move_symbol export_done{}cluster={}", which, to));
      }
    }
  }

  Result<MoneyReport> TryReconcile(bool apply, int max_steps = 100'000) {
    options_.apply = apply;
    return ReconcileMoney(
        [&](const std::string& name, HttpMethod method, std::string_view path,
            const RestParameters& parameters) -> AdminResult<std::string> {
          if (method != HttpMethod::kGet && --max_steps < 0) {
            return Error(StatusCode::kIoError, "a crash");
          }
          if (method != HttpMethod::kGet && !IsApproved(name, path, parameters.text())) {
            return std::unexpected(AdminStatus(Status(StatusCode::kInvalidArgument, "wait"),
                                               admin_code::kNeedsSecondOperator));
          }
          return clusters_.at(name).Serve(method == HttpMethod::kGet, path, parameters.text());
        },
        options_);
  }
  // With separate duties, all but a step that stops money waits for another operator, each time.
  bool IsApproved(const std::string& cluster, std::string_view path, const std::string& query) {
    if (operator_ == 0 || query.starts_with("step=HOLD") || query.starts_with("step=BEGIN")) {
      return true;
    }
    int& proposer = proposers_[fmt::format("{} {} {}", cluster, path, query)];
    proposer = proposer != 0 && proposer != operator_ ? 0 : operator_;
    return proposer == 0;
  }
  MoneyReport Reconcile(bool apply = true) {
    const auto report = TryReconcile(apply);
    EXPECT_TRUE(report) << report.error().message();
    return report.value_or(MoneyReport());
  }

  // Over all clusters.
  std::int64_t Holds(std::uint64_t account, std::uint32_t asset = 2) {
    std::int64_t sum = 0;
    for (auto& [name, cluster] : clusters_) {
      for (const auto& line : cluster.engine().ReadBalanceSheet().lines) {
        sum += line.account == account && line.asset == asset ? line.amount : 0;
      }
    }
    return sum;
  }

  std::int64_t now_ns_ = 1'800'000'000 * kNsPerSecond;
  std::map<std::string, LossyCluster> clusters_;
  MoneyOptions options_{.clusters = {"A", "B", "C"}};
  std::uint64_t migrations_ = 0;
  int operator_ = 0;  // who runs the command; 0: duties are not separate
  std::map<std::string, int> proposers_;
};

}  // namespace lockstep::testing_support
