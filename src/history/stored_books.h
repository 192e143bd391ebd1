// Implements BooksView on the store.
//
// Threads: the thread that writes the store.
// Lifetime: one query.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/status.h"
#include "history/api/books.h"
#include "history/store/store.h"
#include "protocol/custody.h"
#include "protocol/reference_data.h"

namespace lockstep {

class StoredBooks final : public BooksView {
 public:
  StoredBooks(const HistoryStore& store, const ReferenceData& reference,
              std::int64_t stored_position)
      : store_(store), reference_(reference), stored_position_(stored_position) {}

  [[nodiscard]] Status read_status() const override { return status_; }
  [[nodiscard]] const ReferenceData& reference() const override { return reference_; }
  [[nodiscard]] bool IsComplete() const override;
  [[nodiscard]] StatementPage Statement(const StatementQuery& query) const override;
  [[nodiscard]] std::vector<TrialBalanceLine> TrialBalance(std::int64_t start_ns,
                                                           std::int64_t end_ns) const override;
  [[nodiscard]] std::vector<Payment> Payments(const PaymentQuery& query) const override;
  [[nodiscard]] bool ScanPayments(const PaymentQuery& query, PaymentScan& scan) const override;

 private:
  // Keeps the first error. Returns status.ok().
  bool Check(const Status& status) const;
  template <class Row>
  bool CheckAssets(const std::vector<Row>& rows) const;

  const HistoryStore& store_;
  const ReferenceData& reference_;
  const std::int64_t stored_position_;
  mutable Status status_;
};

// Returns the time of each account's first ledger row. Another process may be using the directory.
[[nodiscard]] Result<std::map<std::uint64_t, std::int64_t>> ReadFirstLedgerTimes(
    const std::string& directory);

}  // namespace lockstep
