// The ground truth of one simulated cluster: the committed log, as the first replica executed it.
// Every other replica and every response to a client must agree with it.
//
// After each entry, the log checker checks conservation: for each asset, balances plus fees equal
// deposits minus withdrawals. It derives the totals from events alone, without reading any engine.
//
// The run's Verdict records the first mismatch.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "client/cluster_client.h"
#include "testing/simulation/migration_book.h"
#include "testing/simulation/position_book.h"
#include "testing/simulation/request_book.h"
#include "testing/simulation/transfer_book.h"
#include "testing/simulation/verdict.h"

namespace lockstep::simulation {

class LogChecker {
 public:
  // A replica's progress through the log.
  struct Cursor {
    std::string name;      // for messages
    std::size_t next = 0;  // the number of entries applied
  };

  // Shared by all clusters of a run.
  struct Books {
    TransferBook& transfer_book;
    MigrationBook& migrations;
    RequestBook& requests;
  };
  // `cluster` is the cluster's name.
  LogChecker(std::string cluster, Verdict& verdict, const Books& books)
      : cluster_(std::move(cluster)), verdict_(verdict), books_(books), positions_(verdict) {}

  // `observer` gets each event once. The command is empty if none has caused the event.
  using Observer =
      std::function<void(std::span<const std::byte> command, std::span<const std::byte> event)>;
  void Observe(Observer observer) { observers_.push_back(std::move(observer)); }

  // A replica has executed the entry. `events`: the entry's events, without responses to queries.
  void OnEntry(Cursor& cursor, std::int64_t log_position, std::int64_t timestamp_ns,
               std::span<const std::byte> entry, std::uint64_t digest, EventRing::Reader& events);
  // A replica has loaded a snapshot.
  void OnSnapshot(Cursor& cursor, std::int64_t log_position, std::uint64_t digest);

  // This sequenced request must execute after all that its client sent to this cluster before.
  // AllowOutOfOrder lifts the requirement.
  void RequireInOrder(AccountId account, const RequestId& id) {
    books_.requests.in_order[{.account = account, .id = id}] = ++submitted_;
  }
  void AllowOutOfOrder(AccountId account, const RequestId& id) {
    books_.requests.in_order.erase({.account = account, .id = id});
  }
  // A client has received the outcome of its request.
  void OnOutcome(AccountId account, const RequestId& id, Outcome outcome);
  // A client has received a numbered private event.
  void OnPrivateEvent(std::span<const std::byte> message);
  // The newest private event of the account that any client has received.
  [[nodiscard]] std::uint64_t Reported(AccountId account) {
    return accounts_[account.value()].reported;
  }
  // Whether this trade is in the log, with the same content.
  [[nodiscard]] bool HasTrade(std::span<const std::byte> trade) const;
  // Whether this trade id belongs to a position that was closed off the book.
  [[nodiscard]] bool IsOffBook(std::uint32_t symbol, std::uint64_t trade_id) const;

  [[nodiscard]] std::size_t size() const { return entries_.size(); }
  [[nodiscard]] std::uint64_t commands() const { return commands_; }
  [[nodiscard]] std::uint64_t trades() const { return trades_; }
  [[nodiscard]] const PositionBook& positions() const { return positions_; }
  // The rules number in force.
  [[nodiscard]] std::uint32_t rules() const { return rules_; }
  // Changes if anything in the log or its results changes.
  [[nodiscard]] std::uint64_t hash() const { return entries_.empty() ? 0 : entries_.back().hash; }

 private:
  using Result = RequestBook::Result;
  using Request = RequestBook::Request;
  struct Entry {
    std::int64_t log_position;
    std::uint64_t digest;
    std::uint64_t hash;  // covers this entry, its events and all earlier entries
  };
  struct Account {
    std::map<std::uint32_t, std::int64_t> balances;  // free and locked, by asset
    std::vector<std::uint32_t> events;               // checksums, by private sequence − 1
    std::uint64_t reported = 0;                      // see Reported
  };

  [[nodiscard]] static Result ResultOf(std::span<const std::byte> reject);
  void ReadCommands(std::span<const std::byte> entry);
  void HandleEvent(std::span<const std::byte> event);
  void HandleNumbered(std::span<const std::byte> event, std::uint64_t account,
                      std::uint64_t sequence);
  void HandleTrade(std::span<const std::byte> event);
  // An order has migrated to another cluster, together with its locked funds.
  void HandleMigratedOrder(std::span<const std::byte> update);
  void SetBalance(std::uint64_t account, std::uint32_t asset, std::int64_t amount);
  void CloseEntry();

  const std::string cluster_;
  Verdict& verdict_;
  const Books books_;
  PositionBook positions_;
  std::vector<Observer> observers_;
  std::vector<Entry> entries_;
  std::unordered_map<std::uint64_t, Account> accounts_;
  std::map<std::uint32_t, std::pair<std::uint32_t, std::uint32_t>> symbols_;  // base, quote
  std::map<std::uint32_t, std::vector<std::uint32_t>> trade_sums_;  // by symbol and trade id − 1
  std::map<std::uint32_t, std::int64_t> totals_;  // by asset: balances and fees minus deposits
  std::uint64_t submitted_ = 0;
  std::unordered_map<std::uint64_t, std::uint64_t>
      last_executed_;  // see RequireInOrder; by account
  std::uint64_t commands_ = 0;
  std::uint64_t trades_ = 0;
  std::uint32_t rules_ = 0;
  // For the current entry, by command index.
  std::vector<std::span<const std::byte>> messages_;
  std::vector<Request> requests_;
  std::vector<Result> outcomes_;
};

}  // namespace lockstep::simulation
