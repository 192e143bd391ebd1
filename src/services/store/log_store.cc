#include "services/store/log_store.h"

#include <sodium.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "auth/crypto/master_key.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "engine/state/record_batch.h"
#include "engine/state/record_terms.h"
#include "net/http_request.h"
#include "services/store/record_messages.h"
#include "services/store/record_store.h"

namespace lockstep {
namespace {

static_assert(RecordStore::kMaxWrites <= kMaxBatchWrites);

constexpr std::int64_t kNodeTimeoutMs = 700;
// The other nodes get this long to elect a leader before a silent one costs another timeout.
constexpr std::int64_t kSkipSilentNs = 500 * kNsPerMs;
constexpr std::int64_t kFindLeaderNs = 3 * kNsPerSecond;
constexpr std::chrono::milliseconds kRoundPause{25};
// A batch may wait behind another, and enters the log at about a byte per microsecond.
constexpr std::int64_t kLogCommitNs = 6 * kNsPerSecond;
constexpr std::int64_t kCommitNsPerByte = 4'000;
constexpr std::size_t kLargeRecordBytes = 4'096;

RecordLink LinkOverHttp(const std::string& address) {
  return [client = std::make_shared<RestClient>(address)](
             const std::string& body, std::int64_t timeout_ms) -> Result<std::string> {
    const RestRequest request{
        .method = RestMethod::kPost, .target = kRecordsPath, .api_key = {}, .body = body};
    LOCKSTEP_ASSIGN_OR_RETURN(auto response, client->Send(request, timeout_ms));
    if (response.status != kHttpOk) {
      return Error(StatusCode::kIoError,
                   "HTTP " + std::to_string(response.status) + ": " + response.body.substr(0, 200));
    }
    return std::move(response.body);
  };
}

StoredRecord RecordOfWrite(const BatchWrite& write) {
  const auto value = AsBytes(write.value.value_or(""));
  return {.name = std::string(write.name),
          .value = {value.begin(), value.end()},
          .version = write.expected_version};
}

Status StatusOfOutcome(BatchOutcome outcome) {
  switch (outcome) {
    case BatchOutcome::kCommitted:
      return Status::Ok();
    case BatchOutcome::kConflict:
      return {StatusCode::kAlreadyExists, "another process has changed a record meanwhile"};
    case BatchOutcome::kFull:
      return {StatusCode::kInvalidArgument,
              "the store is full: raise [auth] store_mib on the nodes of the home cluster"};
    case BatchOutcome::kUnknown:
      return {StatusCode::kUnavailable, "the home cluster has not confirmed a commit in time"};
    case BatchOutcome::kMalformed:
      break;
  }
  return {StatusCode::kCorruption, "a commit is malformed or too large for the log"};
}

}  // namespace

std::string EncodeBatch(std::span<const RecordWrite> writes) {
  std::string batch = BeginBatch(writes.empty() ? RecordPriority::kChange : writes[0].priority);
  for (const RecordWrite& write : writes) {
    BatchWrite encoded{.name = write.name, .expected_version = write.expected_version};
    if (write.value) {
      encoded.value.emplace(reinterpret_cast<const char*>(write.value->data()),
                            write.value->size());
    }
    AppendWrite(batch, encoded);
  }
  return batch;
}

LogStore::LogStore(const LogLocation& location, MasterKey secret, const Clock& clock)
    : service_(location.service), secret_(std::move(secret)), clock_(clock) {
  LOCKSTEP_ASSERT(location.IsUsed());
  if (location.own_node) {
    nodes_.push_back({.name = "this node", .link = location.own_node});
  }
  for (const std::string& address : location.nodes) {
    nodes_.push_back({.name = address, .link = LinkOverHttp(address)});
  }
}

// Returns kUnavailable if waiting may help.
Result<RecordResponse> LogStore::CallNode(Node& node, RecordRequest& request) {
  if (nodes_.size() > 1 && clock_.MonotonicNs() < node.skipped_until_ns) {
    return Error(StatusCode::kUnavailable, "no response");
  }
  for (int attempt = 0; attempt < 2; ++attempt) {
    randombytes_buf(request.challenge.data(), request.challenge.size());
    request.ticket = node.ticket;
    const auto body = node.link(SealRecordRequest(secret_, request), kNodeTimeoutMs);
    if (!body) {
      if (body.error().code() == StatusCode::kUnavailable) {
        node.skipped_until_ns = clock_.MonotonicNs() + kSkipSilentNs;
      }
      return std::unexpected(body.error());
    }
    auto response = UnsealRecordResponse(secret_, request, *body);
    if (!response) {
      return Error(StatusCode::kCorruption, "the response is not sealed with the members' secret");
    }
    node.ticket = response->ticket;
    if (response->kind == RecordResponse::Kind::kServed) {
      return std::move(*response);
    }
    if (response->kind == RecordResponse::Kind::kOldRules) {
      return Error(StatusCode::kUnavailable,
                   "rules 9 are not active (docs/operate/operations.md#new-versions)");
    }
    if (response->kind != RecordResponse::Kind::kRepeat) {
      break;
    }
  }
  return Error(StatusCode::kUnavailable, "not the leader");
}

Result<RecordResponse> LogStore::Call(RecordRequest request) {
  request.service = service_;
  const std::int64_t end_ns = clock_.MonotonicNs() + kFindLeaderNs;
  const bool had_revocations = has_revocations_;
  const std::lock_guard lock(mutex_);
  // Callers that have waited behind a failing call do not each wait as long again.
  while (problem_.ok() || clock_.MonotonicNs() < end_ns) {
    std::string reasons;
    bool may_recover = false;
    for (std::size_t i = 0; i < nodes_.size(); ++i, leader_ = (leader_ + 1) % nodes_.size()) {
      auto response = CallNode(nodes_[leader_], request);
      if (response) {
        problem_ = Status::Ok();
        server_changes_ += server_ && *server_ != response->server ? 1 : 0;
        server_ = response->server;
        has_revocations_ = !response->may_lack_revocations;
        // A login that was admitted before a restart must not read what the restart has revived.
        if (had_revocations && !has_revocations_ && request.kind == RecordRequest::Kind::kRead) {
          return Error(StatusCode::kUnavailable, "the home cluster has just restarted");
        }
        return response;
      }
      may_recover = may_recover || response.error().code() == StatusCode::kUnavailable;
      reasons += "; " + nodes_[leader_].name + ": " + response.error().message();
    }
    problem_ = {StatusCode::kUnavailable, "no node of the home cluster serves records" + reasons};
    if (!may_recover) {
      break;
    }
    std::this_thread::sleep_for(kRoundPause);
  }
  return std::unexpected(problem_);
}

Result<std::optional<StoredRecord>> LogStore::Read(const std::string& name) {
  if (name.size() > kMaxRecordNameBytes) {
    return std::nullopt;
  }
  StoredRecord known;
  if (const std::lock_guard lock(large_mutex_); large_.name == name) {
    known = large_;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Call({.kind = RecordRequest::Kind::kRead,
                                                       .point = {.version = known.version},
                                                       .name = name}));
  std::string_view bytes = response.records;
  const auto found = TakeWrite(bytes);
  if (!found) {
    return std::nullopt;
  }
  if (found->value) {
    known = RecordOfWrite(*found);
    if (const std::lock_guard lock(large_mutex_); known.value.size() >= kLargeRecordBytes) {
      large_ = known;
    }
  }
  return known;
}

Result<ChangedRecords> LogStore::ReadPages(RecordRequest request, std::size_t limit) {
  ChangedRecords all{.more = true};
  while (all.more && all.records.size() < limit) {
    request.count =
        static_cast<std::uint32_t>(std::min<std::size_t>(limit - all.records.size(), UINT32_MAX));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto page, Call(request));
    std::string_view bytes = page.records;
    while (const auto record = TakeWrite(bytes)) {
      all.records.push_back(RecordOfWrite(*record));
      request.bytes = record->name;
    }
    request.point.version = page.next;
    all.more = page.next != 0;
  }
  return all;
}

Result<std::vector<StoredRecord>> LogStore::List(const std::string& prefix,
                                                 const std::string& after, std::size_t limit) {
  LOCKSTEP_ASSIGN_OR_RETURN(
      auto all,
      ReadPages({.kind = RecordRequest::Kind::kList, .name = prefix, .bytes = after}, limit));
  return std::move(all.records);
}

Result<ChangedRecords> LogStore::ListChanged(const std::string& prefix, std::uint64_t version,
                                             std::size_t limit) {
  return ReadPages(
      {.kind = RecordRequest::Kind::kChanged, .point = {.version = version}, .name = prefix},
      limit);
}

Result<StorePoint> LogStore::Last() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Call({}));
  return response.last;
}

Result<bool> LogStore::WasAt(const StorePoint& point) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Call({.point = point}));
  return response.was_at;
}

Result<bool> LogStore::HasForgotten(std::uint64_t version) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Call({.point = {.version = version}}));
  return response.has_forgotten;
}

Result<std::uint64_t> LogStore::Timeline() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Call({}));
  return response.timeline;
}

Result<std::uint64_t> LogStore::Server() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Call({}));
  return response.server;
}

Result<bool> LogStore::MayLackRevocations() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Call({}));
  return response.may_lack_revocations;
}

Result<std::optional<std::uint64_t>> LogStore::Room() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Call({}));
  return response.next;
}

Result<bool> LogStore::HasFunds(std::span<const std::uint64_t> accounts) {
  const std::string ids(reinterpret_cast<const char*>(accounts.data()), accounts.size_bytes());
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Call({.bytes = ids}));
  return !response.records.empty();
}

std::chrono::milliseconds LogStore::PollInterval() const { return std::chrono::milliseconds(100); }

Status LogStore::Commit(std::span<const RecordWrite> writes) {
  const std::string batch = EncodeBatch(writes);
  if (writes.empty() || batch.size() > kMaxRecordBatchBytes) {
    return StatusOfOutcome(writes.empty() ? BatchOutcome::kCommitted : BatchOutcome::kMalformed);
  }
  RecordRequest request{.kind = RecordRequest::Kind::kCommit,
                        .server = writes[0].server,
                        .count = static_cast<std::uint32_t>(batch.size())};
  randombytes_buf(&request.point.commit, sizeof(request.point.commit));
  const std::int64_t end_ns =
      clock_.MonotonicNs() + kLogCommitNs + request.count * kCommitNsPerByte;
  for (;;) {
    request.bytes = batch.substr(request.start, kUploadBytes);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto response, Call(request));
    if (response.outcome != BatchOutcome::kUnknown || clock_.MonotonicNs() >= end_ns) {
      return StatusOfOutcome(response.outcome);
    }
    request.start =
        static_cast<std::uint32_t>(std::min<std::uint64_t>(response.next, batch.size()));
  }
}

}  // namespace lockstep
