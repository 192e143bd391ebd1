// Pages, periods, gaps and retention of the ledger, and the stored payments.
// testing/differential/ledger_test.cc checks the amounts.
#include "history/api/books.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "base/int128.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "history/api/history.h"
#include "history/history_recorder.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/Posting.h"
#include "protocol/custody.h"
#include "testing/history_recording/history_comparison.h"
#include "testing/history_recording/history_market.h"
#include "testing/history_recording/recording_fixture.h"
#include "testing/support/commands.h"
#include "testing/support/write_event.h"

namespace lockstep {
namespace {

using sbe::PaymentKind;
using sbe::PaymentState;
using ::testing::ElementsAre;

class BooksTest : public RecordingFixture {
 protected:
  void Begin(const HistoryOptions& options) {
    recorder_ = Open(market_, options);
    rows_expire_ = options.keep_seconds != 0;
    market_.SetUp();
  }
  void Trade(int entries, std::int64_t max_step_ns = 5 * kNsPerSecond) {
    for (int i = 0; i < entries; ++i) {
      market_.ApplyRandomEntry(30, max_step_ns);
    }
  }
  void Read(HistoryRecorder& history, const std::function<void(const BooksView&)>& read) const {
    QueryAndWait(history, market_.position(), [&](const HistoryView& view) {
      read(view.books());
      EXPECT_TRUE(view.status().ok()) << view.status().message();
    });
  }
  // Appends a page to `rows`, and advances the query. Returns false after the last page.
  bool ReadPage(HistoryRecorder& history, StatementQuery& query,
                std::vector<LedgerRow>& rows) const {
    std::vector<StatementPage> pages;  // before and after the write
    Read(history, [&](const BooksView& books) { pages.push_back(books.Statement(query)); });
    const StatementPage& page = pages.at(1);
    EXPECT_TRUE(rows_expire_ || pages.at(0).rows == page.rows);
    EXPECT_LE(page.rows.size(), query.limit);
    rows.insert(rows.end(), page.rows.begin(), page.rows.end());
    query.cursor = page.next;
    return query.cursor.has_value();
  }
  std::vector<LedgerRow> Rows(StatementQuery query = {}) {
    std::vector<LedgerRow> rows;
    while (ReadPage(*recorder_, query, rows)) {
    }
    return rows;
  }
  std::vector<std::int64_t> Amounts(const PaymentQuery& query) {
    std::vector<std::vector<std::int64_t>> results;  // before and after the write
    Read(*recorder_, [&](const BooksView& books) {
      std::vector<std::int64_t>& amounts = results.emplace_back();
      for (const Payment& payment : books.Payments(query)) {
        amounts.push_back(payment.amount);
      }
    });
    EXPECT_EQ(results.at(0), results.at(1));
    return results.at(1);
  }

  // These two add an event to the next log entry.
  void PostWalletTransfer(std::uint64_t account, std::int64_t amount, std::uint16_t command = 0) {
    const auto fill = [&](sbe::Posting& posting) {
      posting.header()
          .position(market_.position() + 1)
          .timestampNs(market_.now_ns())
          .account(account)
          .commandIndex(command);
      posting.book(sbe::LedgerBook::FUTURES).counterBook(sbe::LedgerBook::CLEARING);
      posting.reason(sbe::LedgerReason::WALLET_TRANSFER).asset(2).amount(amount);
    };
    testing_support::WriteEvent<sbe::Posting>(market_.ring(), fill, 1);
  }
  // The number is the payment's id, amount and creation time. Account 2 pays; account 1 owns account 2.
  void Report(PaymentKind::Value kind, std::uint32_t number, PaymentState::Value state,
              bool is_repeat = false) {
    const auto fill = [&](sbe::PaymentReport& report) {
      report.header().position(market_.position() + 1).account(2);
      report.paymentId(number).amount(number).createdNs(number).kind(kind).state(state);
      report.owner(kind == PaymentKind::INTERNAL ? 1 : 2).isRepeat(is_repeat ? 1 : 0);
    };
    testing_support::WriteEvent<sbe::PaymentReport>(market_.ring(), fill, 4);
  }

  HistoryMarket market_{71};
  std::unique_ptr<HistoryRecorder> recorder_;
  bool rows_expire_ = false;
};

TEST_F(BooksTest, ACursorMeansTheSameOnNodesWithDifferentBatches) {
  HistoryOptions options = Options();
  options.directory += "-other";
  const auto other = Open(market_, options);
  Begin(Options());
  for (int batch = 0; batch < 20; ++batch) {
    Trade(7);
    Read(*other, [](const BooksView&) {});
  }
  const auto all = Rows();
  ASSERT_GT(all.size(), 1'000U);
  std::vector<LedgerRow> rows;
  StatementQuery query{.limit = 7};
  ASSERT_TRUE(ReadPage(*other, query, rows));
  Trade(20);  // later pages must not show these rows
  while (ReadPage(*recorder_, query, rows) && ReadPage(*other, query, rows)) {
  }
  EXPECT_TRUE(rows == all);

  QueryAndWait(*other, 0, [&](const HistoryView& view) {
    query.cursor = {.from = {}, .last_position = market_.position() + 1};
    EXPECT_TRUE(view.books().Statement(query).rows.empty());
    EXPECT_EQ(view.status().code(), StatusCode::kUnavailable);
  });
}

TEST_F(BooksTest, APeriodIncludesItsStartAndExcludesItsEnd) {
  Begin(Options());
  Trade(200);
  const auto own = Rows({.account = AccountId(2)});
  const std::int64_t start_ns = own[own.size() / 3].id.time_ns;
  const std::int64_t end_ns = own[own.size() * 2 / 3].id.time_ns;
  auto expected = Rows();
  std::erase_if(expected, [&](const LedgerRow& row) {
    return row.id.time_ns < start_ns || row.id.time_ns >= end_ns;
  });
  EXPECT_TRUE(Rows({.start_ns = start_ns, .end_ns = end_ns, .limit = 50}) == expected);
  std::erase_if(expected, [](const LedgerRow& row) { return row.id.account != 2; });
  EXPECT_TRUE(Rows({.account = AccountId(2), .start_ns = start_ns, .end_ns = end_ns, .limit = 1}) ==
              expected);
}

TEST_F(BooksTest, TheTrialBalanceOfAPeriodSumsItsRows) {
  Begin(Options());
  Trade(200);
  const std::int64_t end_ns = (market_.now_ns() / kNsPerMinute - 2) * kNsPerMinute;
  const std::int64_t start_ns = end_ns - 3 * kNsPerMinute;
  const auto rows = Rows({.end_ns = end_ns});
  Read(*recorder_, [&](const BooksView& books) {
    const auto lines = books.TrialBalance(start_ns, end_ns);
    EXPECT_EQ(lines.size(), 8U);  // SPOT, CUSTODY, SPOT_FEES and CLEARING in two assets
    for (TrialBalanceLine line : lines) {
      for (const LedgerRow& row : rows) {
        if (row.asset != line.asset || (row.book != line.book && row.counter_book != line.book)) {
          continue;
        }
        const Int128 amount = row.book == line.book ? row.amount : -row.amount;
        if (row.id.time_ns < start_ns) {
          line.opening -= amount;
        } else if (amount > 0) {
          line.credits -= amount;
        } else {
          line.debits += amount;
        }
      }
      EXPECT_TRUE(line.opening == 0 && line.debits == 0 && line.credits == 0) << line.book;
    }
  });
}

TEST_F(BooksTest, APageVisitsABoundedNumberOfIdleAccounts) {
  Begin(Options());
  for (std::uint64_t account = 1; account <= 5'000; ++account) {
    PostWalletTransfer(account, 1);
  }
  market_.Apply({});
  StatementQuery query{.start_ns = market_.now_ns()};
  PostWalletTransfer(4'999, 1);
  market_.Apply({});
  std::vector<LedgerRow> rows;
  EXPECT_TRUE(ReadPage(*recorder_, query, rows));
  EXPECT_TRUE(rows.empty());
  EXPECT_EQ(Rows(query).size(), 1U);
}

TEST_F(BooksTest, AGapMakesTheBooksIncomplete) {
  market_.SetUp();
  {
    HistoryMarket before(0);
    const auto recorder = Open(before);
    before.Replay(market_.entries());
    Read(*recorder, [](const BooksView& books) { EXPECT_TRUE(books.IsComplete()); });
  }
  Trade(10);
  HistoryMarket after(0);
  const auto recorder = Open(after);
  after.Load(market_.Snapshot());
  recorder->Recovered(market_.position());
  Read(*recorder, [](const BooksView& books) { EXPECT_FALSE(books.IsComplete()); });
}

TEST_F(BooksTest, RetentionDropsRowsButKeepsTotalsAndPayments) {
  HistoryOptions options = Options();
  options.keep_seconds = 3'600;
  options.rows_per_file = 1;  // RocksDB compacts as soon as there are 24 files
  Begin(options);
  // The first files go to the lower levels, which RocksDB does not compact soon.
  for (int file = 0; file < 8; ++file) {
    market_.Apply({});
    Read(*recorder_, [](const BooksView&) {});
  }
  Report(PaymentKind::DEPOSIT, 5, PaymentState::CONFIRMED);
  Trade(20);
  const StatementQuery old{.end_ns = market_.now_ns()};
  const std::size_t old_rows = Rows(old).size();
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
  while (Rows(old).size() == old_rows) {
    ASSERT_LT(std::chrono::steady_clock::now(), deadline);
    Trade(1, 10 * kNsPerMinute);
  }
  EXPECT_GE(market_.now_ns(), market_.entries().front().timestamp_ns + kNsPerHour);
  EXPECT_THAT(Amounts({.account = AccountId(2), .kind = PaymentKind::DEPOSIT}),
              ElementsAre(1'000'000'000'000'000, 1'000'000'000'000'000, 5));
  Read(*recorder_,
       [&](const BooksView& books) { EXPECT_EQ(books.TrialBalance(0, old.end_ns).size(), 8U); });
}

TEST_F(BooksTest, APaymentHasItsLatestState) {
  Begin(Options());
  for (std::uint32_t number = 1; number <= 5; ++number) {
    Report(PaymentKind::WITHDRAWAL, number, PaymentState::HELD);
  }
  Report(PaymentKind::WITHDRAWAL, 4, PaymentState::CONFIRMED);
  Report(PaymentKind::WITHDRAWAL, 4, PaymentState::HELD, true);
  market_.Apply({});
  PaymentQuery query{
      .account = AccountId(2), .kind = PaymentKind::WITHDRAWAL, .start_ns = 2, .end_ns = 4};
  EXPECT_THAT(Amounts(query), ElementsAre(4, 3, 2));
  query = {.account = query.account,
           .kind = query.kind,
           .skip = 1,
           .limit = 2,
           .matches = [](const Payment& payment) { return payment.state == PaymentState::HELD; }};
  EXPECT_THAT(Amounts(query), ElementsAre(3, 2));
}

TEST_F(BooksTest, APaymentFilterWorksInStepsThatNewPaymentsDoNotShift) {
  Begin(Options());
  const auto deposit = [&](std::uint32_t number) {
    Report(PaymentKind::DEPOSIT, number, PaymentState::CONFIRMED);
    market_.Apply({});
  };
  for (std::uint32_t number = 1; number <= kRowsPerStep + 2; ++number) {
    deposit(number);
  }
  const PaymentQuery query{.account = AccountId(2),
                           .kind = PaymentKind::DEPOSIT,
                           .skip = 1,
                           .matches = [](const Payment& payment) { return payment.id <= 4; }};
  PaymentScan scan;
  const auto step = [&] {
    bool has_more = false;
    QueryUnwritten(*recorder_, market_.position(), [&](const HistoryView& view) {
      has_more = view.books().ScanPayments(query, scan);
    });
    return has_more;
  };
  EXPECT_TRUE(step());
  EXPECT_EQ(scan.examined, kRowsPerStep);
  deposit(kRowsPerStep + 3);
  EXPECT_FALSE(step());
  EXPECT_EQ(scan.payments.size(), 3U);
  EXPECT_THAT(Amounts(query), ElementsAre(3, 2, 1));
}

TEST_F(BooksTest, TransfersAreListedByOwnerAndDirection) {
  Begin(Options());
  Report(PaymentKind::INTERNAL, 6, PaymentState::CONFIRMED);
  PostWalletTransfer(1, 7, 0);
  PostWalletTransfer(1, 8, 1);
  PostWalletTransfer(1, -9, 2);
  market_.Apply({});
  EXPECT_THAT(Amounts({.account = AccountId(1), .kind = PaymentKind::INTERNAL}), ElementsAre(6));
  EXPECT_THAT(Amounts({.account = AccountId(1), .kind = PaymentKind::TO_FUTURES}),
              ElementsAre(8, 7));
  EXPECT_THAT(Amounts({.account = AccountId(1), .kind = PaymentKind::FROM_FUTURES}),
              ElementsAre(9));
}

TEST_F(BooksTest, ManualPaymentsAreListed) {
  Begin(Options());
  // Two of the entry's commands differ only in their source.
  market_.Apply(std::vector<testing::Command>{
      Bytes(testing::AdjustBalance{.target = 1, .asset = 2, .amount = 7, .source = 5, .number = 1}),
      Bytes(testing::AdjustBalance{.target = 1, .asset = 2, .amount = 7, .source = 6, .number = 1}),
      Bytes(testing::AdjustBalance{
          .target = 1, .asset = 2, .amount = 9, .source = 6, .number = 2, .withdraw = true})});
  Trade(20);
  const PaymentQuery deposits{.account = AccountId(1), .kind = PaymentKind::DEPOSIT};
  const PaymentQuery withdrawals{.account = AccountId(1), .kind = PaymentKind::WITHDRAWAL};
  EXPECT_THAT(Amounts(deposits), ElementsAre(7, 7, 1'000'000'000'000'000, 1'000'000'000'000'000));
  EXPECT_THAT(Amounts(withdrawals), ElementsAre(9));
}

}  // namespace
}  // namespace lockstep
