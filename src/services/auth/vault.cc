#include "services/auth/vault.h"

#include <cstdio>
#include <span>

#include "auth/audit/audit_chain.h"
#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/seal.h"
#include "base/logging.h"
#include "base/strings.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr char kLog[] = "log/";

std::string LogName(std::uint64_t number) {
  char text[32];
  std::snprintf(text, sizeof(text), "%s%012llu", kLog, static_cast<unsigned long long>(number));
  return text;
}

// "<number> <hash>"
AuditLink LinkOf(const std::optional<std::string>& head) {
  AuditLink link;
  if (head) {
    const std::size_t space = head->find(' ');
    link.number = std::stoull(head->substr(0, space));
    link.hash = head->substr(space + 1);
  }
  return link;
}

}  // namespace

Vault::Vault(RecordStore& store, MasterKey key, std::optional<MasterKey> next, const Clock& clock)
    : store_(store), key_(std::move(key)), next_(std::move(next)), clock_(clock) {}

std::vector<std::byte> Vault::SealRecord(const MasterKey& key, const std::string& name,
                                         std::string_view text) const {
  std::vector<std::byte> value;
  AppendNumber(value, key.id());
  AppendBytes(value, Seal(key, AsBytes(name), AsBytes(text)));
  return value;
}

Result<std::string> Vault::Open(const StoredRecord& record) const {
  const auto key_id = PlainReader(record.value).Take<std::uint64_t>();
  const bool by_next = next_ && next_->id() == key_id;
  if (!by_next && key_.id() != key_id) {
    return Error(StatusCode::kCorruption,
                 "the record " + record.name + " was sealed with another master key");
  }
  auto plain = Unseal(by_next ? *next_ : key_, AsBytes(record.name),
                      std::span(record.value).subspan(sizeof(key_id)));
  if (!plain) {
    return Error(StatusCode::kCorruption, "the record " + record.name + " is damaged");
  }
  std::string text(reinterpret_cast<const char*>(plain->data()), plain->size());
  Wipe(*plain);
  return text;
}

std::optional<std::string> Vault::Transaction::Read(const std::string& name) {
  // Do not retry after a failure: an unreachable store is slow to fail.
  if (!status_.ok()) {
    return std::nullopt;
  }
  if (const auto written = writes_.find(name); written != writes_.end()) {
    return written->second;
  }
  if (const auto read = reads_.find(name); read != reads_.end()) {
    return read->second.text;
  }
  auto record = vault_.store_.Read(name);
  if (!record) {
    status_ = record.error();
    return std::nullopt;
  }
  FirstRead& read = reads_[name];
  if (!*record) {
    return std::nullopt;
  }
  read.version = (*record)->version;
  read.key_id = PlainReader((*record)->value).Take<std::uint64_t>();
  auto text = vault_.Open(**record);
  if (!text) {
    status_ = text.error();
    return std::nullopt;
  }
  read.text = std::move(*text);
  return read.text;
}

std::uint64_t Vault::Transaction::Timeline() {
  const auto timeline =
      !timeline_ && status_.ok() ? vault_.store_.Timeline() : timeline_.value_or(0);
  if (!timeline) {
    status_ = timeline.error();
  }
  timeline_ = timeline.value_or(0);
  return *timeline_;
}

std::uint64_t Vault::Transaction::Server() {
  const auto server = server_ == 0 && status_.ok() ? vault_.store_.Server() : server_;
  if (!server) {
    status_ = server.error();
  }
  server_ = server.value_or(0);
  return server_;
}

void Vault::Transaction::Replace(const std::string& name, std::string text) {
  static_cast<void>(Read(name));
  Write(name, std::move(text));
}

void Vault::Transaction::DeleteListed(const std::string& name, std::uint64_t version) {
  reads_[name].version = version;
  Delete(name);
}

void Vault::Transaction::LogRefusal(std::string members) {
  const std::int64_t minute = vault_.clock_.WallNs() / kNsPerMinute;
  const std::lock_guard lock(vault_.mutex_);
  if (std::exchange(vault_.refusal_minute_, minute) != minute) {
    vault_.refusals_in_minute_ = 0;
  }
  if (++vault_.refusals_in_minute_ > kMaxRefusalsPerMinute) {
    ++vault_.unwritten_refusals_;
    return;
  }
  if (const std::uint64_t count = std::exchange(vault_.unwritten_refusals_, 0); count != 0) {
    members += ",\"notWritten\":" + std::to_string(count);
    reported_refusals_ += count;
  }
  Log(std::move(members));
}

void Vault::AddLines(Transaction& transaction) {
  if (transaction.lines_.empty()) {
    return;
  }
  AuditLink link = LinkOf(transaction.Read(kLogHead));
  for (const std::string& members : transaction.lines_) {
    std::string line;
    link = AppendAuditLine(line, link, clock_.WallNs(), members);
    transaction.Write(LogName(link.number), std::move(line));
  }
  transaction.Write(kLogHead, std::to_string(link.number) + " " + link.hash);
}

// Until a rotation begins, other instances may lack the next key. Rewriting the first record makes the
// transaction conflict with a rotation that begins meanwhile.
const MasterKey& Vault::ChooseKey(Transaction& transaction) const {
  if (!next_ || transaction.writes_.empty()) {
    return key_;
  }
  const auto first = transaction.Read(kFirstRecord);
  if (!first || transaction.reads_[kFirstRecord].key_id == next_->id()) {
    return *next_;
  }
  transaction.Write(kFirstRecord, *first);
  return key_;
}

Vault::CommitResult Vault::Commit(Transaction& transaction) {
  AddLines(transaction);
  const MasterKey& key = ChooseKey(transaction);
  Status status = transaction.status();
  if (status.ok() && !transaction.writes_.empty()) {
    std::vector<RecordWrite> writes;
    for (auto& [name, text] : transaction.writes_) {
      RecordWrite& write = writes.emplace_back();
      write.name = name;
      write.priority = transaction.priority_;
      write.server = transaction.server_;
      write.expected_version = transaction.reads_[name].version;
      if (text) {
        write.value = SealRecord(key, name, *text);
        Wipe(*text);
      }
    }
    status = store_.Commit(writes);
  }
  if (!status.ok()) {
    const std::lock_guard lock(mutex_);
    unwritten_refusals_ += transaction.reported_refusals_;
  }
  if (status.code() == StatusCode::kAlreadyExists) {
    return CommitResult::kRetry;
  }
  if (transaction.status().ok() && status.code() == StatusCode::kInvalidArgument) {
    if (transaction.priority_ != RecordPriority::kSurplus) {
      LogError("auth", "{}", status.message());
    }
    return CommitResult::kFull;
  }
  RecordProblem(status);
  return status.ok() ? CommitResult::kDone : CommitResult::kFailed;
}

void Vault::RecordProblem(const Status& status) {
  const std::lock_guard lock(mutex_);
  if (!status.ok() && problem_.ok()) {
    LogError("auth", "the store has failed: {}", status.message());
  }
  problem_ = status;
}

AuthResult<void> Vault::CheckRevocations() {
  const auto may_lack = store_.MayLackRevocations();
  if (!may_lack) {
    RecordProblem(may_lack.error());
    return Refuse(AuthErrorKind::kStoreFailed);
  }
  if (*may_lack) {
    return Refuse(AuthErrorKind::kOnHold);
  }
  return {};
}

Status Vault::Problem() const {
  const std::lock_guard lock(mutex_);
  return problem_;
}

Result<std::vector<Vault::OpenedRecord>> Vault::OpenAll(std::vector<StoredRecord> records) const {
  std::vector<OpenedRecord> opened;
  opened.reserve(records.size());
  for (StoredRecord& record : records) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto text, Open(record));
    opened.push_back(
        {.name = std::move(record.name), .text = std::move(text), .version = record.version});
  }
  return opened;
}

Result<std::vector<Vault::OpenedRecord>> Vault::List(const std::string& prefix,
                                                     const std::string& after, std::size_t limit) {
  auto records = store_.List(prefix, after, limit);
  return records ? OpenAll(std::move(*records)) : std::unexpected(records.error());
}

Result<Vault::OpenedChanges> Vault::ListChanged(const std::string& prefix, std::uint64_t version,
                                                std::size_t limit) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto changed, store_.ListChanged(prefix, version, limit));
  OpenedChanges opened{.records = {}, .more = changed.more};
  opened.records.reserve(changed.records.size());
  for (StoredRecord& record : changed.records) {
    auto text = Open(record);
    if (!text) {
      LOCKSTEP_RETURN_IF_ERROR(CheckMasterKey());
      RecordDamaged(record.name, text.error());
      text = std::string();
    }
    opened.records.push_back(
        {.name = std::move(record.name), .text = std::move(*text), .version = record.version});
  }
  return opened;
}

Status Vault::CheckMasterKey() const {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto first, store_.Read(kFirstRecord));
  if (!first) {
    return {StatusCode::kCorruption, "the store lacks its first record"};
  }
  const auto text = Open(*first);
  return text ? Status::Ok() : text.error();
}

void Vault::RecordDamaged(const std::string& name, const Status& why) {
  const std::lock_guard lock(mutex_);
  if (damaged_.insert(name).second) {
    LogError("auth", "DAMAGED RECORD: {}: this key is disabled on all gateways", why.message());
  }
}

std::size_t Vault::DamagedRecords() const {
  const std::lock_guard lock(mutex_);
  return damaged_.size();
}

Result<std::size_t> Vault::ResealWithNextKey() {
  if (!next_) {
    return Error(StatusCode::kInvalidArgument, "no new master key was given");
  }
  std::size_t count = 0;
  std::string last;
  for (;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto page, store_.List("", last, RecordStore::kMaxWrites));
    if (page.empty()) {
      return count;
    }
    std::vector<RecordWrite> writes;
    for (const StoredRecord& record : page) {
      if (PlainReader(record.value).Take<std::uint64_t>() == next_->id()) {
        continue;
      }
      LOCKSTEP_ASSIGN_OR_RETURN(auto text, Open(record));
      writes.push_back({.name = record.name,
                        .value = SealRecord(*next_, record.name, text),
                        .expected_version = record.version});
      Wipe(text);
    }
    const Status committed = writes.empty() ? Status::Ok() : store_.Commit(writes);
    if (committed.code() == StatusCode::kAlreadyExists) {
      continue;
    }
    LOCKSTEP_RETURN_IF_ERROR(committed);
    last = page.back().name;
    count += writes.size();
  }
}

Result<std::vector<Vault::OpenedRecord>> Vault::ReadLog(std::uint64_t number, std::size_t limit) {
  return List(kLog, LogName(number == 0 ? 0 : number - 1), limit);
}

}  // namespace lockstep
