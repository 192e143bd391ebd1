#include "history/folds/session_fold.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "base/limits.h"
#include "history/blocks/row_block.h"
#include "history/store/kept_rows.h"
#include "history/store/keys.h"
#include "history/store/row_batch.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"

namespace lockstep {
namespace {

class SessionFoldTest : public ::testing::Test {
 protected:
  void AddSessionEvent(SessionEventKind kind, std::uint64_t stream) {
    std::array<std::byte, limits::kMaxEventBytes> bytes{};
    auto event = Encode<sbe::SessionEvent>(bytes.data(), bytes.size());
    event.kind(kind).stream(stream).header().account(1).position(1);
    fold_.OnSessionEvent(bytes, 0, rows_);
  }
  // The event's time equals its sequence number.
  void AddAccountEvent(std::uint64_t account) {
    std::array<std::byte, kMessageHeaderBytes + sbe::BalanceUpdate::sbeBlockLength()> bytes{};
    auto event = Encode<sbe::BalanceUpdate>(bytes.data(), bytes.size());
    event.reply().privateSequence(++sequence_);
    event.header().account(account).timestampNs(static_cast<std::int64_t>(sequence_));
    fold_.OnAccountEvent(bytes, rows_);
  }
  std::size_t RowsAfterCompaction(KeptRowsFilter& filters) {
    const auto filter = filters.CreateCompactionFilter({});
    std::size_t kept = 0;
    for (std::size_t i = 0; i < rows_.size(); ++i) {
      std::string value(rows_[i].value);
      bool has_changed = false;
      if (!filter->Filter(0, rows_[i].key, rows_[i].value, &value, &has_changed)) {
        RowBlock block;
        kept += IsBlockKey(rows_[i].key) && block.Unpack(value).ok() ? block.rows().size() : 1;
      }
    }
    return kept;
  }

  SessionFold fold_;
  RowBatch rows_;
  std::uint64_t sequence_ = 0;
};

TEST_F(SessionFoldTest, AnEventHasOneRowWhileItsAccountHasASession) {
  AddAccountEvent(1);
  AddSessionEvent(SessionEventKind::STATE, 5);
  AddSessionEvent(SessionEventKind::STATE, 6);
  AddAccountEvent(2);
  EXPECT_EQ(rows_.size(), 0U);
  AddAccountEvent(1);
  AddSessionEvent(SessionEventKind::CLOSED, 6);
  AddSessionEvent(SessionEventKind::FORGOTTEN, 5);
  AddAccountEvent(1);
  EXPECT_EQ(rows_.size(), 2U);
  AddSessionEvent(SessionEventKind::FORGOTTEN, 6);
  AddSessionEvent(SessionEventKind::REFUSED, 0);
  AddAccountEvent(1);
  EXPECT_EQ(rows_.size(), 2U);
  EXPECT_FALSE(fold_.has_sessions());
}

TEST_F(SessionFoldTest, EventRowsExpireIndependentlyOfOtherRows) {
  AddSessionEvent(SessionEventKind::STATE, 5);
  for (int i = 0; i < 200; ++i) {
    AddAccountEvent(1);
  }
  rows_.Put(HistoryKey(HistoryTable::kLedger).Put64(1).Put64(1), "an old chunk");
  rows_.Sort();
  KeptRowsFilter filters;
  EXPECT_EQ(RowsAfterCompaction(filters), 201U);
  filters.KeepEventRows(101);
  EXPECT_EQ(RowsAfterCompaction(filters), 101U);
  rows_.Pack();
  ASSERT_EQ(rows_.size(), 5U);
  EXPECT_EQ(RowsAfterCompaction(filters), 101U);
  filters.Publish({.since_ns = 1'000, .open_orders = {}, .newest_trades = {}});
  EXPECT_EQ(RowsAfterCompaction(filters), 100U);
}

}  // namespace
}  // namespace lockstep
