// Wraps a backend: prepares it before its first use, and refuses requests while the store moves.
//
// After a move (store_move.h), versions continue above the source's, for which HasForgotten is
// true. A node therefore rereads the keys, and does not take the store for a restored one. Once the
// source is retired, a running instance confirms no commit, and stops reading within a second.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "services/store/record_store.h"

namespace lockstep {

class ActiveStore final : public RecordStore {
 public:
  // Runs on the backend before any other request, until it has succeeded. Several threads may run
  // it at once.
  using Preparation = std::function<Status(RecordStore&)>;

  ActiveStore(std::unique_ptr<RecordStore> backend, Preparation prepare, const Clock& clock)
      : backend_(std::move(backend)), prepare_(std::move(prepare)), clock_(clock) {}

  // All methods also return the preparation's errors, and kNotFound if the store has moved away or
  // has not fully arrived.
  [[nodiscard]] Result<std::optional<StoredRecord>> Read(const std::string& name) override;
  [[nodiscard]] Result<std::vector<StoredRecord>> List(const std::string& prefix,
                                                       const std::string& after,
                                                       std::size_t limit) override;
  [[nodiscard]] Result<ChangedRecords> ListChanged(const std::string& prefix, std::uint64_t version,
                                                   std::size_t limit) override;
  [[nodiscard]] Result<StorePoint> Last() override;
  [[nodiscard]] Result<bool> WasAt(const StorePoint& point) override;
  [[nodiscard]] Result<bool> HasForgotten(std::uint64_t version) override;
  [[nodiscard]] Result<std::uint64_t> Timeline() override { return backend_->Timeline(); }
  [[nodiscard]] Result<std::uint64_t> Server() override { return backend_->Server(); }
  [[nodiscard]] std::uint64_t ServerChanges() const override { return backend_->ServerChanges(); }
  [[nodiscard]] Result<bool> MayLackRevocations() override {
    return backend_->MayLackRevocations();
  }
  [[nodiscard]] Result<std::optional<std::uint64_t>> Room() override { return backend_->Room(); }
  [[nodiscard]] Result<bool> HasFunds(std::span<const std::uint64_t> accounts) override {
    return backend_->HasFunds(accounts);
  }
  [[nodiscard]] std::chrono::milliseconds PollInterval() const override {
    return backend_->PollInterval();
  }
  [[nodiscard]] Status Commit(std::span<const RecordWrite> writes) override;

 private:
  // Both return MoveMark::base_version. Base may use the result of a recent Check.
  [[nodiscard]] Result<std::uint64_t> Check();
  [[nodiscard]] Result<std::uint64_t> Base();

  const std::unique_ptr<RecordStore> backend_;
  const Preparation prepare_;
  const Clock& clock_;
  std::atomic<bool> is_prepared_{false};
  std::atomic<std::uint64_t> base_{0};
  std::atomic<std::int64_t> check_due_ns_{INT64_MIN};
};

}  // namespace lockstep
