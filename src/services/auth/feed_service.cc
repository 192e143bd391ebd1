#include "services/auth/feed_service.h"

#include <chrono>
#include <string>
#include <thread>
#include <utility>

#include "auth/crypto/seal.h"
#include "base/hex.h"
#include "base/time_units.h"
#include "net/address_list.h"
#include "services/auth/store_repair.h"

namespace lockstep {
namespace {

auto OnOneServer(const RecordStore& store, const auto& work) -> decltype(work()) {
  const std::uint64_t changes = store.ServerChanges();
  auto result = work();
  if (result && store.ServerChanges() != changes) {
    return Error(StatusCode::kUnavailable, "another node has begun to serve the store");
  }
  return result;
}

}  // namespace

KeyChange ToKeyChange(const ApiKey& key) {
  KeyChange change;
  change.api_key = key.api_key;
  change.account = AccountId(key.account);
  change.active = !key.is_revoked && !key.is_suspended;
  if (!change.active) {
    change.ending = key.is_revoked ? KeyChange::Ending::kRevoked : KeyChange::Ending::kSuspended;
    return change;
  }
  change.permissions = key.permissions;
  change.expires_ns = key.expires_ms == 0 ? KeyRecord::kNever : key.expires_ms * kNsPerMs;
  if (!key.public_key.empty()) {
    change.ed25519 = ParseEd25519PublicKey(key.public_key);
  }
  change.active = change.ed25519 || HexDecode(key.hmac_values, change.hmac);
  for (const std::string& text : key.addresses) {
    if (auto range = ParseAddressRange(text)) {
      change.addresses.push_back(*range);
    }
  }
  return change;
}

Result<std::uint64_t> FeedService::Version() {
  const auto last = vault_.store().Last();
  return last ? Result<std::uint64_t>(last->version) : std::unexpected(last.error());
}

Result<FeedService::Response> FeedService::Read(const FeedPosition& known) {
  return OnOneServer(vault_.store(), [&] { return ReadChanges(known); });
}

Result<FeedService::Response> FeedService::ReadChanges(const FeedPosition& known) {
  // Read this before the changes, so that no change can fall between the two.
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, vault_.store().Last());
  Response response;
  if (known != FeedPosition()) {
    LOCKSTEP_ASSIGN_OR_RETURN(
        const auto is_ours,
        vault_.store().WasAt({.version = known.store_version, .commit = known.store_commit}));
    response.head.restart = !is_ours;
  }
  if (response.head.restart) {
    AppendFeedHead(response.bytes, response.head);
    return response;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto changed, vault_.ListChanged(kKeyRecords, known.version, kPage));
  // The gateway's point must include every change that it gets, or it would not notice their loss.
  StorePoint point = last;
  if (!changed.records.empty() && changed.records.back().version > last.version) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto later, vault_.store().Last());
    point = later.version >= changed.records.back().version ? later : last;
  }
  response.head.more = changed.more;
  response.head.count = static_cast<std::uint32_t>(changed.records.size());
  response.head.position = {.version = changed.more ? changed.records.back().version : last.version,
                            .store_version = point.version,
                            .store_commit = point.commit};
  AppendFeedHead(response.bytes, response.head);
  for (Vault::OpenedRecord& record : changed.records) {
    // A damaged record may have been a revocation, so report its key as not active.
    KeyChange change = record.text.empty()
                           ? KeyChange{.api_key = record.name.substr(sizeof(kKeyRecords) - 1)}
                           : ToKeyChange(ApiKeyFromJson(record.text));
    AppendKeyChange(response.bytes, change);
    Wipe(change.hmac);
    Wipe(record.text);
  }
  return response;
}

Result<ReportResponse> FeedService::Take(const GatewayReport& report) {
  return OnOneServer(vault_.store(), [&] { return TakeReport(vault_, report); });
}

Result<std::vector<std::byte>> LocalKeySource::Fetch(const FeedPosition& known,
                                                     std::int64_t wait_ms) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(wait_ms);
  for (;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto response, feed_.Read(known));
    if (response.HasChanges() || std::chrono::steady_clock::now() >= end) {
      return std::move(response.bytes);
    }
    do {
      std::this_thread::sleep_for(feed_.PollInterval());
    } while (std::chrono::steady_clock::now() < end &&
             feed_.Version().value_or(0) == response.head.position.store_version);
  }
}

}  // namespace lockstep
