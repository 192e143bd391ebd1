// Compares history's ledger with the engine's balance sheet, on the random flows of all
// generators. Each run activates rules 8 and restarts from snapshots.
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <future>
#include <iostream>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/int128.h"
#include "base/threads/event_ring.h"
#include "engine/balance_sheet.h"
#include "engine/config/engine_limits.h"
#include "engine/matching_engine.h"
#include "history/api/books.h"
#include "history/api/history.h"
#include "history/history_recorder.h"
#include "protocol/rules.h"
#include "sequencer/state_machine_driver.h"
#include "testing/differential/contract_generator.h"
#include "testing/differential/custody_generator.h"
#include "testing/differential/generator.h"
#include "testing/differential/random_run.h"
#include "testing/differential/run.h"
#include "testing/model/model_engine.h"
#include "testing/support/commands.h"
#include "testing/support/machine.h"
#include "testing/support/memory_snapshot.h"
#include "testing/support/temporary_directory.h"

namespace lockstep::testing {
namespace {

#ifdef NDEBUG
constexpr std::uint64_t kLedgerSeeds = 10;
#else
constexpr std::uint64_t kLedgerSeeds = 1;
#endif

using sbe::LedgerBook;
using RowsByReason = std::map<std::string, std::uint64_t>;

struct RecordedEngine {
  RecordedEngine(const EngineLimits& limits, const std::string& directory) : engine(limits, ring) {
    HistoryOptions options;
    options.directory = directory;
    history = HistoryRecorder::Open(options, ring.Attach()).value();
    history->Start();
  }

  SystemClock clock;
  EventRing ring{std::size_t{4} << 20U, INT64_MAX, [] {}};
  MatchingEngine engine;
  StateMachineDriver driver{engine, ring, clock};
  std::unique_ptr<HistoryRecorder> history;
};

// Keeps only the balances that are not 0.
struct BookBalances {
  std::int64_t Add(LedgerBook::Value book, std::uint64_t account, std::uint32_t asset,
                   std::int64_t amount) {
    // The engine does not separate these two books.
    const std::tuple<std::string, std::uint64_t, std::uint32_t> key(
        LedgerBook::c_str(book == LedgerBook::CLUSTERS ? LedgerBook::CUSTODY : book), account,
        asset);
    const std::int64_t balance = all[key] += amount;
    if (balance == 0) {
      all.erase(key);
    }
    return balance;
  }

  std::map<std::tuple<std::string, std::uint64_t, std::uint32_t>, std::int64_t> all;
};

// The balance sheet has no CLEARING line, so this also proves that CLEARING is 0.
void ExpectLedgerGives(const BalanceSheet& sheet, const BooksView& books, RowsByReason& reasons) {
  BookBalances booked;
  std::map<std::pair<std::uint32_t, LedgerBook::Value>, std::pair<Int128, Int128>> turnover;
  StatementQuery query;
  do {
    const StatementPage page = books.Statement(query);
    for (const LedgerRow& row : page.rows) {
      const std::uint32_t asset = row.asset.value();
      ++reasons[sbe::LedgerReason::c_str(row.reason)];
      const std::int64_t balance = booked.Add(row.book, row.id.account, asset, row.amount);
      ASSERT_EQ(row.balance, IsAccountBook(row.book) ? balance : 0)
          << row.reason << " in " << row.book << " of " << row.id.account << " at "
          << row.id.log_position;
      booked.Add(row.counter_book, 0, asset, -row.amount);
      const bool is_credit = row.amount > 0;
      turnover[{asset, is_credit ? row.counter_book : row.book}].first +=
          is_credit ? row.amount : -row.amount;
      turnover[{asset, is_credit ? row.book : row.counter_book}].second +=
          is_credit ? row.amount : -row.amount;
    }
    query.cursor = page.next;
  } while (query.cursor);

  BookBalances expected;
  for (const BalanceSheet::Line& line : sheet.lines) {
    expected.Add(line.book, line.account, line.asset, line.amount);
  }
  EXPECT_EQ(booked.all, expected.all);
  decltype(turnover) stored;
  for (const TrialBalanceLine& line : books.TrialBalance(0, INT64_MAX)) {
    stored[{line.asset.value(), line.book}] = {line.debits, line.credits};
  }
  EXPECT_TRUE(stored == turnover);
  EXPECT_TRUE(books.IsComplete());
  EXPECT_TRUE(books.read_status().ok()) << books.read_status().message();
}

class LedgerRun {
 public:
  explicit LedgerRun(const EngineLimits& limits)
      : limits_(limits), model_(std::make_unique<model::ModelEngine>(limits)) {
    limits_.writes_postings = true;
    Restart();
  }

  void Apply(std::int64_t time_ns, const std::vector<Command>& commands) {
    const Logged& entry = log_.emplace_back(Logged{++position_, time_ns, Entry(commands)});
    model_.Apply(position_, time_ns, entry.bytes);
    node_->driver.Apply(position_, time_ns, entry.bytes);
  }
  void Snapshot() {
    testing_support::MemorySnapshot writer;
    ASSERT_TRUE(node_->driver.WriteSnapshot(writer));
    snapshot_ = writer.bytes();
    log_.clear();
  }
  void Restart() {
    node_.reset();
    node_ = std::make_unique<RecordedEngine>(limits_, directory_.Path("history"));
    if (!snapshot_.empty()) {
      testing_support::MemorySnapshot reader(snapshot_);
      ASSERT_TRUE(node_->driver.LoadSnapshot(reader).ok());
    }
    for (const Logged& entry : log_) {
      node_->driver.Apply(entry.position, entry.time_ns, entry.bytes);
    }
  }
  void Check(RowsByReason& reasons) {
    const BalanceSheet sheet = node_->engine.ReadBalanceSheet();
    const auto done = std::make_shared<std::promise<void>>();
    const auto checked = done->get_future();
    node_->history->Ask(position_, [&, done](const HistoryView& view) {
      ExpectLedgerGives(sheet, view.books(), reasons);
      done->set_value();
    });
    checked.wait();
  }
  [[nodiscard]] const model::ModelEngine& state() const { return model_.engine(); }

 private:
  struct Logged {
    std::int64_t position;
    std::int64_t time_ns;
    Message bytes;
  };

  const TemporaryDirectory directory_;
  EngineLimits limits_;
  ModelMachine model_;  // the generators read its state
  std::unique_ptr<RecordedEngine> node_;
  Message snapshot_;
  std::vector<Logged> log_;  // since the snapshot
  std::int64_t position_ = 0;
};

// The flow of contracts, mixed with custody commands.
class PaymentFlow {
 public:
  explicit PaymentFlow(std::uint64_t seed)
      : market_(seed), custody_(seed, [this](const auto& model) { return market_.Next(model); }) {}

  [[nodiscard]] EngineLimits limits() const { return market_.limits(); }
  [[nodiscard]] std::vector<Step> Opening() { return market_.Opening(); }
  [[nodiscard]] Step Next(const model::ModelEngine& model) { return custody_.Next(model); }

 private:
  ContractGenerator market_;
  CustodyGenerator custody_;
};

// Spot flow under the newest rules, whose remainders enter and leave the fee account.
class AnyScaleFlow : public Generator {
 public:
  explicit AnyScaleFlow(std::uint64_t seed) : Generator(seed, Numbers::kAny) {}
};

template <class Flow>
void RunLedgerSeed(std::uint64_t seed, RowsByReason& reasons) {
  constexpr int kEntries = 8'000;
  constexpr int kUpgradeEntry = 1'200;
  constexpr int kRestartPeriod = 3'000;
  Flow flow(seed);
  LedgerRun run(flow.limits());
  for (const Step& step : flow.Opening()) {
    run.Apply(step.timestamp_ns, {step.message});
  }
  for (int entry = 0; entry < kEntries; ++entry) {
    std::vector<Command> commands;
    if (entry == 0 || entry == kUpgradeEntry) {
      const std::uint32_t rules = entry == 0 ? kRulesOfCustody - 1 : kRulesOfCustody;
      commands.push_back(Bytes(ActivateRules{.rules = rules, .known_by_all = rules}));
    }
    // The upgrade's entry is long, so that it has fills, which the opening balances include.
    Step step;
    while (commands.size() < (entry == kUpgradeEntry ? 40U : 3U)) {
      step = flow.Next(run.state());
      if (step.kind != StepKind::kQuery) {
        commands.push_back(step.message);
      }
    }
    run.Apply(step.timestamp_ns, commands);
    if (entry % kRestartPeriod == kUpgradeEntry - 100) {
      run.Snapshot();
    } else if (entry % kRestartPeriod == kUpgradeEntry + 100) {
      run.Restart();
    }
  }
  run.Check(reasons);
}

template <class Flow>
void RunLedgerSeeds(const std::vector<std::string>& expected_reasons) {
  const std::uint64_t seeds = FromEnvironment("LOCKSTEP_LEDGER_SEEDS", kLedgerSeeds);
  RowsByReason reasons;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    RunLedgerSeed<Flow>(seed, reasons);
    ASSERT_FALSE(::testing::Test::HasFailure()) << "seed " << seed;
  }
  std::cout << ::testing::PrintToString(reasons) << '\n';
  for (const std::string& reason : expected_reasons) {
    EXPECT_TRUE(seeds < 10 || reasons.contains(reason)) << "never exercised: " << reason;
  }
}

TEST(LedgerDifferentialTest, SpotRowsGiveTheEnginesBalances) {
  RunLedgerSeeds<Generator>(
      {"OPENING", "TRADE", "FEE", "ROUNDING", "ADJUSTMENT", "CLUSTER_TRANSFER"});
}

TEST(LedgerDifferentialTest, SpotRowsGiveTheEnginesBalancesAtAnyScale) {
  RunLedgerSeeds<AnyScaleFlow>({"TRADE", "FEE", "ROUNDING"});
}

TEST(LedgerDifferentialTest, FuturesRowsGiveTheEnginesBalances) {
  RunLedgerSeeds<ContractGenerator>({"OPENING", "FEE", "REALIZED_PNL", "FUNDING", "LIQUIDATION_FEE",
                                     "WALLET_TRANSFER", "FUND_PAYMENT", "FUND_RESULT"});
}

TEST(LedgerDifferentialTest, PaymentRowsGiveTheEnginesBalances) {
  RunLedgerSeeds<PaymentFlow>({"DEPOSIT", "WITHDRAWAL", "WITHDRAWAL_FEE", "WITHDRAWAL_REFUND",
                               "SUB_ACCOUNT_TRANSFER", "COLLECTION", "DEPOSIT_REVERSAL"});
}

}  // namespace
}  // namespace lockstep::testing
