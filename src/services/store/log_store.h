// A RecordStore in the log of the home cluster. Any number of processes may share it.
//
// Shape: requests go to the node that served the last one, and otherwise to each node in turn. A
// commit is repeated with the same id until its outcome is known, so an election does not fail it.
// A call gives up after 3 s without a leader, and at once if no node accepts a connection.
#pragma once

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "auth/crypto/master_key.h"
#include "base/clock.h"
#include "base/status.h"
#include "engine/state/record_terms.h"
#include "services/store/record_messages.h"
#include "services/store/record_store.h"

namespace lockstep {

// Sends a sealed request to one node, and returns the response's body. kUnavailable: a timeout.
using RecordLink =
    std::function<Result<std::string>(const std::string& request, std::int64_t timeout_ms)>;

struct LogLocation {
  std::vector<std::string> nodes = {};  // the HTTP or peer addresses of members and the standby
  std::string secret_file = {};         // the members' secret
  RecordService service = RecordService::kAuth;
  RecordLink own_node = {};  // for a service inside a node

  [[nodiscard]] bool IsUsed() const { return !nodes.empty() || own_node; }
};

class LogStore final : public RecordStore {
 public:
  // Does not connect yet. Requires location.IsUsed(). `secret` comes from RecordSecret.
  LogStore(const LogLocation& location, MasterKey secret, const Clock& clock);

  [[nodiscard]] Result<std::optional<StoredRecord>> Read(const std::string& name) override;
  [[nodiscard]] Result<std::vector<StoredRecord>> List(const std::string& prefix,
                                                       const std::string& after,
                                                       std::size_t limit) override;
  [[nodiscard]] Result<ChangedRecords> ListChanged(const std::string& prefix, std::uint64_t version,
                                                   std::size_t limit) override;
  [[nodiscard]] Result<StorePoint> Last() override;
  [[nodiscard]] Result<bool> WasAt(const StorePoint& point) override;
  [[nodiscard]] Result<bool> HasForgotten(std::uint64_t version) override;
  [[nodiscard]] Result<std::uint64_t> Timeline() override;
  [[nodiscard]] Result<std::uint64_t> Server() override;
  [[nodiscard]] std::uint64_t ServerChanges() const override { return server_changes_; }
  [[nodiscard]] Result<bool> MayLackRevocations() override;
  [[nodiscard]] Result<std::optional<std::uint64_t>> Room() override;
  [[nodiscard]] Result<bool> HasFunds(std::span<const std::uint64_t> accounts) override;
  [[nodiscard]] std::chrono::milliseconds PollInterval() const override;
  [[nodiscard]] Status Commit(std::span<const RecordWrite> writes) override;

 private:
  struct Node {
    std::string name;
    RecordLink link;
    std::uint64_t ticket = 0;
    std::int64_t skipped_until_ns = INT64_MIN;  // after a timeout
  };

  [[nodiscard]] Result<RecordResponse> Call(RecordRequest request);
  [[nodiscard]] Result<RecordResponse> CallNode(Node& node, RecordRequest& request);
  [[nodiscard]] Result<ChangedRecords> ReadPages(RecordRequest request, std::size_t limit);

  const RecordService service_;
  const MasterKey secret_;
  const Clock& clock_;
  std::mutex mutex_;  // guards the next four members, and is held during a call
  std::vector<Node> nodes_;
  std::size_t leader_ = 0;
  Status problem_;                       // of the last call
  std::optional<std::uint64_t> server_;  // of the last response
  std::atomic<std::uint64_t> server_changes_{0};
  std::atomic<bool> has_revocations_{false};  // according to the last response
  std::mutex large_mutex_;
  StoredRecord large_;  // the last large record read, so that polling it stays cheap
};

// The bytes of record_batch.h.
[[nodiscard]] std::string EncodeBatch(std::span<const RecordWrite> writes);

}  // namespace lockstep
