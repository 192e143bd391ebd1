// The trading state of each symbol, built from the engine's events.
//
// The engine writes a change as several events, so only the state after a whole log entry counts.
// An image has no auction figures; they return with the next second's report.
// Cost: O(1) for each event.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "base/strong_id.h"
#include "lockstep_sbe/AuctionState.h"
#include "lockstep_sbe/SymbolRole.h"
#include "lockstep_sbe/TradingStatus.h"

namespace lockstep {

// The contents of a StatusUpdate; the schema describes the fields.
struct TradingState {
  struct Auction {
    sbe::AuctionState::Value state = sbe::AuctionState::NONE;
    std::int64_t price_ticks = 0;
    std::int64_t quantity_lots = 0;
    std::int64_t surplus_lots = 0;
    std::int64_t earliest_end_ns = 0;

    bool operator==(const Auction&) const = default;
  };

  sbe::TradingStatus::Value status = sbe::TradingStatus::NONE;
  sbe::SymbolRole::Value role = sbe::SymbolRole::OPEN;
  std::uint64_t migration = 0;
  std::string cluster;
  std::int64_t delist_ns = 0;
  Auction auction;

  bool operator==(const TradingState&) const = default;
};

class StateFold {
 public:
  struct Change {
    SymbolId symbol;
    TradingState state;
  };

  // Each takes one event with its message header.
  void ApplyDefinition(std::span<const std::byte> message);
  void ApplyContract(std::span<const std::byte> message);
  void ApplyAuction(std::span<const std::byte> message);
  void ApplyMigration(std::span<const std::byte> message);

  [[nodiscard]] bool HasEvents() const { return !touched_.empty(); }
  // Returns the changes since the last call. A symbol that another cluster has is reported only
  // once, when it leaves.
  [[nodiscard]] std::vector<Change> EndEntry();

  // These require a symbol that has been defined.
  [[nodiscard]] TradingState StateOf(SymbolId symbol) const;
  // Whether a migration is still copying the symbol's orders to this cluster.
  [[nodiscard]] bool IsArriving(SymbolId symbol) const {
    return rows_.at(symbol.value()).logged.role == sbe::SymbolRole::COMING;
  }

 private:
  struct Row {
    TradingState logged;  // as the events have it, with the engine's five roles
    TradingState published;
    std::int64_t position = 0;  // of the last event
    bool is_contract = false;
    bool is_touched = false;
  };

  Row& Touch(std::uint32_t symbol, std::span<const std::byte> message);
  void RecordChange(SymbolId symbol, Row& row);

  std::unordered_map<std::uint32_t, Row> rows_;
  std::vector<SymbolId> touched_;
  std::vector<Change> changes_;
};

}  // namespace lockstep
