// Decides which accounts `--dev` may use on existing data: it queries the engine for the absent
// accounts and creates keys only for those (exchange_dev.h has the rule).
//
// In a cluster, only a leader with a lease creates keys, because a follower may not have applied
// the entry that created an account. A follower reads the keys from the directory once the accounts
// exist.
//
// Lifetime: the constructor's arguments must outlive this object.
// Threads: IsQuery and Respond run on the engine thread, all other methods on the main thread.
#pragma once

#include <cstddef>
#include <functional>
#include <mutex>
#include <optional>
#include <span>
#include <string>

#include "base/status.h"
#include "base/threads/ingress_ring.h"
#include "engine/matching_engine.h"
#include "node/config/exchange_config.h"
#include "node/dev/exchange_dev.h"

namespace lockstep {

// Whether this process starts a new market, in which no account can exist: its data directory has
// no state, and no other member reports a log. Call before the log and history are opened.
// Cost: on an empty node, one request to each other member.
[[nodiscard]] bool BeginsNewMarket(const ExchangeConfig& config);

class DevSetup {
 public:
  // Creates keys for the accounts that do not exist yet, like EnsureDevKeys.
  using EnsureKeys = std::function<Status(const AccountNumbers& absent)>;

  // `accounts` are the accounts that belong to `--dev`; `ensure_keys` updates them.
  DevSetup(const ExchangeConfig& config, const AccountNumbers& accounts, IngressRing& queries,
           EnsureKeys ensure_keys);

  // Whether it is decided which accounts belong to `--dev`.
  [[nodiscard]] bool is_settled() const { return is_settled_; }
  // Call until is_settled; it does not block on the engine. If `ensure_keys` fails,
  // returns that error and settles with the accounts known so far.
  [[nodiscard]] Status Step();
  // Call once is_settled. See SubmitDevCommands.
  [[nodiscard]] Result<std::size_t> SubmitMarket(
      const std::function<bool(std::span<const std::byte>)>& submit) const {
    return SubmitDevCommands(submit, symbols_, accounts_);
  }

  // Whether `query` is the message that Step writes to the query ring.
  [[nodiscard]] static bool IsQuery(std::span<const std::byte> query) {
    return query.size() == kQueryBytes;
  }
  // `holds_lease` means that the engine has applied every entry of earlier leaders.
  void Respond(const MatchingEngine& engine, bool holds_lease);

 private:
  // Every real query is longer: it has a body after a message header of this size.
  static constexpr std::size_t kQueryBytes = 8;

  struct Census {
    AccountNumbers absent;
    bool holds_lease = false;
    bool operator==(const Census&) const = default;
  };

  void ReportForeignAccounts(const Census& census) const;

  const std::string symbols_;
  const AccountNumbers wanted_;
  const AccountNumbers& accounts_;
  IngressRing& queries_;
  const EnsureKeys ensure_keys_;
  bool is_settled_;
  bool is_query_pending_ = false;
  std::optional<Census> last_census_;
  std::mutex mutex_;  // guards response_
  std::optional<Census> response_;
};

}  // namespace lockstep
