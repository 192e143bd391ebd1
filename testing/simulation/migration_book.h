// Tracks the migrations of one symbol between the simulated clusters, both in the Coordinators'
// store and in the clusters' logs. At most one cluster may trade the symbol at any time, and each
// order that leaves one cluster must have arrived in the other.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

#include "lockstep_sbe/SymbolRole.h"
#include "protocol/symbol_parts.h"
#include "testing/simulation/request_book.h"
#include "testing/simulation/verdict.h"

namespace lockstep::simulation {

// The symbol that migrates. All other symbols are separate markets in each cluster.
inline constexpr std::uint32_t kMigratingSymbol = 3;

class MigrationBook {
 public:
  // ---- the Coordinators' store, which ignores a change that is no longer valid ----

  enum class Phase : std::uint8_t { kSettled, kMigrating, kAssigned };
  struct Record {
    std::string owner;         // according to the partition map
    std::uint64_t number = 0;  // of the last migration
    std::string from;
    std::string to;
    Phase phase = Phase::kSettled;
  };

  MigrationBook(Verdict& verdict, std::string owner) : verdict_(verdict) {
    record_.owner = std::move(owner);
    states_[record_.owner].role = sbe::SymbolRole::OPEN;
  }

  [[nodiscard]] const Record& record() const { return record_; }
  // Registers a callback for each change of owner.
  void OnOwner(std::function<void()> changed) { changed_ = std::move(changed); }
  void Begin(const std::string& to);
  void AssignTarget(std::uint64_t number);
  void Settle(std::uint64_t number);

  // ---- the logs ----

  // The symbol's state, as last reported in a cluster's log.
  struct SymbolState {
    sbe::SymbolRole::Value role = sbe::SymbolRole::AWAY;
    std::uint64_t number = 0;  // of the last migration
    std::uint64_t hash = 0;
    std::uint32_t parts = 0;
    bool was_refused = false;  // the target refused the last part
  };
  [[nodiscard]] const SymbolState& Of(const std::string& cluster) { return states_[cluster]; }
  [[nodiscard]] bool Remembers(const std::string& cluster, const MigratedRequest& request) {
    return remembered_[cluster].contains(KeyOf(request));
  }

  // Handles a MoveReport and the command that caused it. Returns the orders that are now open in
  // this cluster. Departed orders that were not in the book are returned with a negative lock.
  std::vector<MigratedOrder> OnReport(const std::string& cluster,
                                      std::span<const std::byte> command,
                                      std::span<const std::byte> report);
  // Handles an order that this command removed. Returns account 0 if the order was only a copy.
  MigratedOrder OnDeparture(const std::string& cluster, std::span<const std::byte> command,
                            std::uint64_t order_id);

  // The orders that a target cluster has imported so far, by id.
  [[nodiscard]] const std::map<std::uint64_t, MigratedOrder>& CopiedTo(const std::string& cluster) {
    return copied_[cluster];
  }

  // The checksums of all the symbol's trades. Trade ids continue across clusters.
  [[nodiscard]] std::vector<std::uint32_t>& trades() { return trades_; }
  [[nodiscard]] const std::vector<std::uint32_t>& trades() const { return trades_; }

  // Describes the outstanding work; empty if the last migration is complete.
  [[nodiscard]] std::string Missing() const;

 private:
  static RequestBook::Request KeyOf(const MigratedRequest& request) {
    return {.account = AccountId(request.account),
            .id = {request.request_id_high, request.request_id_low}};
  }

  void OnPart(const std::string& cluster, std::span<const std::byte> part);

  Verdict& verdict_;
  std::function<void()> changed_;
  Record record_;
  std::map<std::string, SymbolState> states_;
  std::map<std::string, std::unordered_set<RequestBook::Request, RequestBook::HashRequest>>
      remembered_;
  std::map<std::string, std::map<std::uint64_t, MigratedOrder>> copied_;
  // By order id: the number of the order's last migration, and the order.
  std::map<std::uint64_t, std::pair<std::uint64_t, MigratedOrder>> arrived_;
  std::vector<std::uint32_t> trades_;
};

}  // namespace lockstep::simulation
