// The debits and credits of each asset and book since the ledger opened. Each minute with a change
// stores the running totals, so the trial balance of any period is a difference of two rows.
//
// Threads: one.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "base/int128.h"
#include "base/status.h"
#include "history/api/books.h"
#include "history/blocks/ledger_chunk.h"
#include "history/store/flat_index.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"
#include "lockstep_sbe/LedgerBook.h"

namespace lockstep {

class BookTotals {
 public:
  // Continues from the newest stored totals.
  [[nodiscard]] Status Load(const HistoryStore& store);
  // Requires entries in time order.
  void Add(const LedgerEntry& entry, RowBatch& rows);
  // Adds a row for each total that has changed.
  void Finish(RowBatch& rows);

 private:
  struct Sums {
    Int128 debits = 0;
    Int128 credits = 0;
  };
  struct AssetSums {
    std::uint32_t asset = 0;
    std::uint32_t changed_books = 0;  // a bit for each book
    std::array<Sums, sbe::LedgerBook::CLUSTERS + 1> books{};
  };

  AssetSums& SumsOf(std::uint32_t asset);

  FlatIndex index_;  // into assets_
  std::vector<AssetSums> assets_;
  std::int64_t minute_ns_ = 0;  // the start of the minute to which the changes belong
};

// See BooksView::TrialBalance.
[[nodiscard]] Result<std::vector<TrialBalanceLine>> ReadTrialBalance(const HistoryStore& store,
                                                                     std::int64_t start_ns,
                                                                     std::int64_t end_ns);

}  // namespace lockstep
