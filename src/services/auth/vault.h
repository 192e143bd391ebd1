// The sealed records and the audit log of the Auth service, changed in transactions.
//
// Shape of a stored value: 8 bytes that identify the master key, then the output of seal.h with the
// record's name as context. A value that is moved to another name cannot be decrypted. Only the
// record names are readable on disk: user names and API keys.
//
// A transaction's writes and its audit lines become durable together or not at all. The transaction
// is retried if another process has changed a record that it read. audit_chain.h describes how the
// lines are chained.
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/crypto/master_key.h"
#include "base/clock.h"
#include "base/status.h"
#include "services/auth/auth_error.h"
#include "services/store/record_store.h"

namespace lockstep {

class Vault {
 public:
  // The first record of a store, which a rotation also seals first. A process that can decrypt it
  // has the store's master key.
  static constexpr char kFirstRecord[] = "begun";
  // The number and the hash of the audit log's last line, separated by a space.
  static constexpr char kLogHead[] = "log-head";
  // Anybody can cause a refusal, so refusals beyond this limit are counted but not logged.
  static constexpr std::uint64_t kMaxRefusalsPerMinute = 120;

  // `next`: the key that replaces `key`. It seals all new writes once the rotation has begun.
  Vault(RecordStore& store, MasterKey key, std::optional<MasterKey> next, const Clock& clock);

  class Transaction {
   public:
    // Returns the record's text as of the first read, with this transaction's writes. Returns
    // nullopt if there is no such record, or if status() reports an error.
    [[nodiscard]] std::optional<std::string> Read(const std::string& name);
    // Treats a record as absent without reading it. The commit verifies this only if it writes the
    // record. If the record exists, the transaction runs again and must not repeat the assumption.
    void AssumeAbsent(const std::string& name) { reads_.try_emplace(name); }
    // A record that exists must be read before it is written or deleted.
    void Write(const std::string& name, std::string text) { writes_[name] = std::move(text); }
    // Writes a record whether or not it has been read.
    void Replace(const std::string& name, std::string text);
    void Delete(const std::string& name) { writes_[name] = std::nullopt; }
    // Returns RecordStore::Timeline, or 0 if status() reports an error.
    [[nodiscard]] std::uint64_t Timeline();
    // The same for RecordStore::Server. If another server gets the commit, the work runs again.
    [[nodiscard]] std::uint64_t Server();
    // Deletes a record that List has returned, without reading it again.
    void DeleteListed(const std::string& name, std::uint64_t version);
    // Adds a line to the audit log; `members` are JSON members.
    void Log(std::string members) { lines_.push_back(std::move(members)); }
    // As Log, within kMaxRefusalsPerMinute. The line says how many were left out before it.
    void LogRefusal(std::string members);
    // These set the commit's RecordPriority. MarkAsRevocation does not override the other two.
    void MarkAsAddition() { priority_ = RecordPriority::kAddition; }
    void MarkAsSurplus() { priority_ = RecordPriority::kSurplus; }
    void MarkAsRevocation() {
      if (priority_ == RecordPriority::kChange) {
        priority_ = RecordPriority::kRevocation;
      }
    }

    [[nodiscard]] const Status& status() const { return status_; }
    [[nodiscard]] std::int64_t NowMs() const { return vault_.clock_.WallNs() / 1'000'000; }
    // For reads that need not be part of the transaction.
    [[nodiscard]] RecordStore& store() { return vault_.store_; }

   private:
    friend class Vault;
    explicit Transaction(Vault& vault) : vault_(vault) {}

    Vault& vault_;
    Status status_;
    RecordPriority priority_ = RecordPriority::kChange;
    std::uint64_t server_ = 0;
    std::optional<std::uint64_t> timeline_;
    struct FirstRead {
      std::uint64_t key_id = 0;
      std::uint64_t version = 0;
      std::optional<std::string> text;
    };
    std::map<std::string, FirstRead> reads_;
    std::map<std::string, std::optional<std::string>> writes_;
    std::vector<std::string> lines_;
    std::uint64_t reported_refusals_ = 0;
  };

  // Runs `work`, which returns an AuthResult. Its writes are committed only if it succeeds; its
  // audit lines always are. Returns the result of `work`, kConflict if the store is full, or
  // kStoreFailed.
  template <class Work>
  auto Transact(const Work& work) -> decltype(work(std::declval<Transaction&>())) {
    for (;;) {
      Transaction transaction(*this);
      auto result = work(transaction);
      if (!result) {
        transaction.writes_.clear();
      }
      switch (Commit(transaction)) {
        case CommitResult::kDone:
          return result;
        case CommitResult::kRetry:
          break;
        case CommitResult::kFull:
          return Refuse(AuthErrorKind::kConflict,
                        transaction.priority_ == RecordPriority::kSurplus
                            ? "The user store has no room for more keys or accounts of this user. "
                              "Deposit funds if there are none, or try again tomorrow."
                            : "The user store is full.");
        case CommitResult::kFailed:
          return Refuse(AuthErrorKind::kStoreFailed);
      }
    }
  }

  struct OpenedRecord {
    std::string name;
    std::string text;
    std::uint64_t version = 0;
  };
  [[nodiscard]] Result<std::vector<OpenedRecord>> List(const std::string& prefix,
                                                       const std::string& after, std::size_t limit);
  struct OpenedChanges {
    std::vector<OpenedRecord> records;
    bool more = false;
  };
  // Returns a damaged record without text, so that it does not block the others. kCorruption: the
  // store has another master key.
  [[nodiscard]] Result<OpenedChanges> ListChanged(const std::string& prefix, std::uint64_t version,
                                                  std::size_t limit);
  [[nodiscard]] RecordStore& store() { return store_; }

  // Reseals with `next` every record that does not use it yet, and returns their number. Resumes
  // where an earlier call stopped.
  [[nodiscard]] Result<std::size_t> ResealWithNextKey();

  // How many damaged records ListChanged has found so far. Each was reported on stderr.
  [[nodiscard]] std::size_t DamagedRecords() const;

  // kOnHold while the store may have lost revocations of sessions, users or keys; or kStoreFailed.
  [[nodiscard]] AuthResult<void> CheckRevocations();

  // The last error of the store; Ok if it works.
  [[nodiscard]] Status Problem() const;

  // Returns the stored lines of the audit log from `number` on, with their newlines.
  [[nodiscard]] Result<std::vector<OpenedRecord>> ReadLog(std::uint64_t number, std::size_t limit);

 private:
  enum class CommitResult : std::uint8_t { kDone, kRetry, kFull, kFailed };

  [[nodiscard]] CommitResult Commit(Transaction& transaction);
  void AddLines(Transaction& transaction);
  [[nodiscard]] const MasterKey& ChooseKey(Transaction& transaction) const;
  [[nodiscard]] std::vector<std::byte> SealRecord(const MasterKey& key, const std::string& name,
                                                  std::string_view text) const;
  [[nodiscard]] Result<std::string> Open(const StoredRecord& record) const;
  [[nodiscard]] Result<std::vector<OpenedRecord>> OpenAll(std::vector<StoredRecord> records) const;
  // Returns Ok if the master key belongs to the store.
  [[nodiscard]] Status CheckMasterKey() const;
  void RecordDamaged(const std::string& name, const Status& why);
  void RecordProblem(const Status& status);

  RecordStore& store_;
  const MasterKey key_;
  const std::optional<MasterKey> next_;
  const Clock& clock_;
  mutable std::mutex mutex_;  // guards the following members
  Status problem_;
  std::set<std::string> damaged_;  // names of records
  std::int64_t refusal_minute_ = 0;
  std::uint64_t refusals_in_minute_ = 0;
  std::uint64_t unwritten_refusals_ = 0;
};

}  // namespace lockstep
