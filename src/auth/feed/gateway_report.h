// What a gateway tells the Auth service. A store that is restored or empty has forgotten accounts
// and revocations, and the gateways are the only other place that knows them.
//
// Threads: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "auth/feed/key_change.h"

namespace lockstep {

struct GatewayReport {
  // Keeps a report within one request, even if each key has the longest IP allowlist.
  static constexpr std::size_t kMaxItems = 40;
  // In a repair, `previous` takes the place of two items.
  static constexpr std::size_t kMaxChanges = kMaxItems - 2;

  enum class Kind : std::uint8_t {
    kReserve = 1,    // give `accounts` to no user, unless they are issued already
    kRepair = 2,     // the store lacks `changes`, or has them in another form
    kAskOwners = 3,  // since when do `accounts` have their owners?
  };

  Kind kind = Kind::kReserve;
  std::vector<std::uint64_t> accounts = {};
  // ---- for kRepair ----
  FeedPosition known = {};         // how far the gateway had read
  std::int64_t contact_ms = 0;     // when it was last in sync
  std::uint64_t last_account = 0;  // the highest id that it knows
  std::vector<KeyChange> changes = {};
  std::uint64_t id = 0;  // random; a repeated report has no effect
  // The store's position after this repair's previous report. A store with another history
  // refuses the report, so that one store gets all changes. Only the store's fields are sent.
  FeedPosition previous = {};
};

struct ReportResponse {
  FeedPosition position = {};  // after the report's changes
  // The store is older than what the gateway knows, or is another store. False if it has only
  // forgotten the gateway's position, as a compacted store does.
  bool has_gone_back = false;
  // For each of `accounts`: when its owner got it, at the earliest; 0: it has no owner; -1: an
  // operator has attached it to its owner.
  std::vector<std::int64_t> owned_since_ms = {};
};

// The decoders return nullopt for malformed bytes.
[[nodiscard]] std::vector<std::byte> EncodeReport(const GatewayReport& report);
[[nodiscard]] std::optional<GatewayReport> DecodeReport(std::span<const std::byte> bytes);
[[nodiscard]] std::vector<std::byte> EncodeReportResponse(const ReportResponse& response);
[[nodiscard]] std::optional<ReportResponse> DecodeReportResponse(std::span<const std::byte> bytes);

}  // namespace lockstep
