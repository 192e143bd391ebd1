// Records in a single SQLite file (write-ahead log; each commit is synced).
#pragma once

#include <memory>
#include <string>

#include "services/store/record_store.h"

namespace lockstep {

class SqliteStore final : public RecordStore {
 public:
  // Opens or creates the file, mode 0600. kIoError, kCorruption; kUnimplemented: the file belongs
  // to a newer version.
  [[nodiscard]] static Result<std::unique_ptr<SqliteStore>> Open(const std::string& path);
  ~SqliteStore() override;

  [[nodiscard]] Result<std::optional<StoredRecord>> Read(const std::string& name) override;
  [[nodiscard]] Result<std::vector<StoredRecord>> List(const std::string& prefix,
                                                       const std::string& after,
                                                       std::size_t limit) override;
  [[nodiscard]] Result<ChangedRecords> ListChanged(const std::string& prefix, std::uint64_t version,
                                                   std::size_t limit) override;
  [[nodiscard]] Result<StorePoint> Last() override;
  [[nodiscard]] Result<bool> WasAt(const StorePoint& point) override;
  [[nodiscard]] Result<bool> HasForgotten(std::uint64_t version) override;
  [[nodiscard]] Status Commit(std::span<const RecordWrite> writes) override;

 private:
  class Impl;
  explicit SqliteStore(std::unique_ptr<Impl> impl);

  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
