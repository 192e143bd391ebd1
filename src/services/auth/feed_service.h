// Reads the key changes that gateways receive (auth/feed/key_change.h) from the vault.
//
// A gateway's position is valid as long as the store's history still contains it. After a restore
// from a backup, a gateway that has seen more than the backup contains reports what the store lacks
// (store_repair.h), and reads all keys again. It does so too if the store no longer remembers the
// position.
// Threads: any.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "auth/feed/key_change.h"
#include "auth/feed/key_source.h"
#include "base/status.h"
#include "services/auth/user_records.h"
#include "services/auth/vault.h"

namespace lockstep {

// Returns what gateways learn about a key.
[[nodiscard]] KeyChange ToKeyChange(const ApiKey& key);

class FeedService {
 public:
  // Max keys per response: about a megabyte.
  static constexpr std::size_t kPage = 5'000;

  explicit FeedService(Vault& vault) : vault_(vault) {}

  struct Response {
    FeedHead head;
    std::vector<std::byte> bytes;
    // If false, the gateway's request may wait for a change.
    [[nodiscard]] bool HasChanges() const { return head.restart || head.count != 0; }
  };
  // Both return kUnavailable if the store's server changes meanwhile: one site's position with
  // another site's changes would make the gateway skip a revocation for ever.
  [[nodiscard]] Result<Response> Read(const FeedPosition& known);
  [[nodiscard]] Result<ReportResponse> Take(const GatewayReport& report);
  // Increases with every change in the store. Cheap.
  [[nodiscard]] Result<std::uint64_t> Version();
  // How often to poll for changes by another process, which cannot wake this one.
  [[nodiscard]] std::chrono::milliseconds PollInterval() const {
    return vault_.store().PollInterval();
  }

 private:
  [[nodiscard]] Result<Response> ReadChanges(const FeedPosition& known);

  Vault& vault_;
};

// The source for gateways in the same process as the service.
class LocalKeySource final : public KeySource {
 public:
  explicit LocalKeySource(FeedService& feed) : feed_(feed) {}

  [[nodiscard]] Result<std::vector<std::byte>> Fetch(const FeedPosition& known,
                                                     std::int64_t wait_ms) override;
  [[nodiscard]] Result<ReportResponse> Report(const GatewayReport& report) override {
    return feed_.Take(report);
  }

 private:
  FeedService& feed_;
};

}  // namespace lockstep
