// The moves of one symbol between the clusters of a simulated world: what the Coordinators' store
// lists, and what the clusters' logs say. At each moment at most one cluster trades the symbol, and
// each order that leaves a cluster must have arrived in the other one.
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

// The symbol that moves. The others are different markets in each cluster.
inline constexpr std::uint32_t kMovingSymbol = 3;

class MigrationBook {
 public:
  // ---- the Coordinators' store. Each change is made only if it is still possible ----

  enum class Phase : std::uint8_t { kSettled, kMoving, kNamed };
  struct Listed {
    std::string owner;         // as the partition map says
    std::uint64_t number = 0;  // of the last move
    std::string from;
    std::string to;
    Phase phase = Phase::kSettled;
  };

  MigrationBook(Verdict& verdict, std::string owner) : verdict_(verdict) {
    listed_.owner = std::move(owner);
    said_[listed_.owner].role = sbe::SymbolRole::OPEN;
  }

  [[nodiscard]] const Listed& listed() const { return listed_; }
  // Called after each change of the owner.
  void OnOwner(std::function<void()> changed) { changed_ = std::move(changed); }
  void Begin(const std::string& to);
  void NameTarget(std::uint64_t number);
  void Settle(std::uint64_t number);

  // ---- the logs ----

  // What the log of a cluster last said of the symbol.
  struct Said {
    sbe::SymbolRole::Value role = sbe::SymbolRole::AWAY;
    std::uint64_t number = 0;  // of the last move
    std::uint64_t hash = 0;
    std::uint32_t parts = 0;
    bool was_refused = false;  // the last part
  };
  [[nodiscard]] const Said& Of(const std::string& cluster) { return said_[cluster]; }
  [[nodiscard]] bool Remembers(const std::string& cluster, const MigratedRequest& request) {
    return remembered_[cluster].contains(KeyOf(request));
  }

  // A MoveReport, and the command that it answers. Returns the orders that are open here from now on,
  // and, with a negative lock, those that have left from outside the book.
  std::vector<MigratedOrder> OnReport(const std::string& cluster,
                                      std::span<const std::byte> command,
                                      std::span<const std::byte> report);
  // An order was removed from a cluster because of this command. Account 0: it was only a copy.
  MigratedOrder OnDeparture(const std::string& cluster, std::span<const std::byte> command,
                            std::uint64_t order_id);

  // The orders that a cluster to which the symbol moves has copied so far, by id.
  [[nodiscard]] const std::map<std::uint64_t, MigratedOrder>& CopiedTo(const std::string& cluster) {
    return copied_[cluster];
  }

  // The checksums of all trades of the symbol. Their ids go on from cluster to cluster.
  [[nodiscard]] std::vector<std::uint32_t>& trades() { return trades_; }
  [[nodiscard]] const std::vector<std::uint32_t>& trades() const { return trades_; }

  // What is still to be done. Empty: the last move is over.
  [[nodiscard]] std::string Missing() const;

 private:
  static RequestBook::Request KeyOf(const MigratedRequest& request) {
    return {.account = AccountId(request.account),
            .id = {request.request_id_high, request.request_id_low}};
  }

  void OnPart(const std::string& cluster, std::span<const std::byte> part);

  Verdict& verdict_;
  std::function<void()> changed_;
  Listed listed_;
  std::map<std::string, Said> said_;
  std::map<std::string, std::unordered_set<RequestBook::Request, RequestBook::HashRequest>>
      remembered_;
  std::map<std::string, std::map<std::uint64_t, MigratedOrder>> copied_;
  // By id: the move with which the order came last, and the order.
  std::map<std::uint64_t, std::pair<std::uint64_t, MigratedOrder>> arrived_;
  std::vector<std::uint32_t> trades_;
};

}  // namespace lockstep::simulation
