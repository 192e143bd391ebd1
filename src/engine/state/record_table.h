// The replicated records of the services: "Records" in docs/reference/matching.md.
//
// Records differ a thousandfold in size and are sorted by name and by version, so only these tables
// use the heap. Each command's capacity bounds them. Writing a snapshot does not allocate.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/state/record_batch.h"
#include "engine/state/record_terms.h"

namespace lockstep {

class RecordTable {
 public:
  // The table remembers the outcomes of this many batches, and ignores a repeat of any of them.
  static constexpr std::size_t kKeptOutcomes = 4'096;
  static constexpr std::size_t kKeptPoints = 65'536;
  // What a record costs besides its name and value.
  static constexpr std::size_t kRowBytes = 192;

  struct Row {
    std::string value;
    std::uint64_t version = 0;
    std::uint64_t hash = 0;
  };
  using ByName = std::map<std::string, Row, std::less<>>;
  using ByVersion = std::map<std::uint64_t, ByName::const_iterator>;

  RecordTable() = default;
  RecordTable(const RecordTable&) = delete;
  RecordTable& operator=(const RecordTable&) = delete;

  // Takes a command that ServiceRecords::IsWellFormed accepts. A first piece drops an unfinished
  // batch, a piece out of order is ignored, and the last piece commits.
  void AddPiece(std::span<const std::byte> command, std::int64_t now_ns);
  // Applies all writes or none. Versions derive from `now_ns` in microseconds, so that none is
  // reused after a rollback of the log.
  BatchOutcome Commit(std::string_view batch, std::uint64_t commit, std::uint32_t capacity_mib,
                      std::int64_t now_ns);

  [[nodiscard]] const ByName& by_name() const { return by_name_; }
  [[nodiscard]] const ByVersion& by_version() const { return by_version_; }
  [[nodiscard]] std::uint64_t used_bytes() const { return used_bytes_; }
  [[nodiscard]] BatchOutcome OutcomeOf(std::uint64_t commit) const;
  // These three behave as in services/store/record_store.h.
  [[nodiscard]] StorePoint Last() const;
  [[nodiscard]] bool WasAt(const StorePoint& point) const;
  [[nodiscard]] bool HasForgotten(std::uint64_t version) const;

  [[nodiscard]] std::uint64_t Digest() const;
  [[nodiscard]] bool Write(SnapshotWriter& snapshot) const;
  // Requires an empty table.
  [[nodiscard]] Status Read(SnapshotReader& snapshot);

 private:
  // The last `limit` commit ids, each with a number.
  class RecentCommits {
   public:
    struct Entry {
      std::uint64_t commit;
      std::uint64_t number;
    };

    explicit RecentCommits(std::size_t limit) : limit_(limit) {}
    void Add(const Entry& entry);
    // Index 0 is the oldest.
    [[nodiscard]] const Entry& operator[](std::size_t index) const {
      return entries_[(oldest_ + index) % limit_];
    }
    [[nodiscard]] std::span<const Entry> in_any_order() const { return entries_; }
    [[nodiscard]] std::size_t size() const { return entries_.size(); }
    [[nodiscard]] std::uint64_t digest() const { return digest_; }
    [[nodiscard]] bool Write(SnapshotWriter& snapshot) const;
    [[nodiscard]] Status Read(SnapshotReader& snapshot, std::uint64_t count);

   private:
    std::size_t limit_;
    std::vector<Entry> entries_;
    std::size_t oldest_ = 0;
    std::uint64_t digest_ = 0;
  };

  [[nodiscard]] BatchOutcome Check(std::string_view batch, std::uint32_t capacity_mib) const;
  void Put(const BatchWrite& write, std::uint64_t version);
  void BeginStaging(std::uint64_t commit);

  ByName by_name_;
  ByVersion by_version_;
  std::uint64_t used_bytes_ = 0;
  std::uint64_t rows_digest_ = 0;
  RecentCommits points_{kKeptPoints};      // the number is the version
  RecentCommits outcomes_{kKeptOutcomes};  // the number is a BatchOutcome
  std::uint64_t staged_commit_ = 0;
  std::string staged_;  // whole pieces
  std::uint64_t staged_hash_ = 0;
};

class ServiceRecords {
 public:
  // Both are defined in the .cc file, so that callers need not instantiate the maps' code.
  ServiceRecords();
  ~ServiceRecords();

  // Both take a CommitRecords whose shape has been checked.
  [[nodiscard]] static bool IsWellFormed(std::span<const std::byte> command);
  void Apply(std::span<const std::byte> command, std::int64_t now_ns);

  [[nodiscard]] RecordTable& Of(RecordService service) {
    return tables_[static_cast<std::size_t>(service)];
  }
  [[nodiscard]] const RecordTable& Of(RecordService service) const {
    return tables_[static_cast<std::size_t>(service)];
  }

  [[nodiscard]] std::uint64_t Digest() const;
  [[nodiscard]] bool Write(SnapshotWriter& snapshot) const;
  [[nodiscard]] Status Read(SnapshotReader& snapshot);

 private:
  std::array<RecordTable, kRecordServices> tables_;
};

}  // namespace lockstep
