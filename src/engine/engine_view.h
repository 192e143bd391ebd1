// Reads single values and whole tables of an engine's state, for the event stream and the engine as
// a library. Changes no replicated state.
//
// Units: accounts, assets and symbols are ids. An unknown one reads as empty.
// Lifetime: until the engine applies an entry or loads a snapshot.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "engine/book/slots.h"

namespace lockstep {

struct EngineParts;

class EngineView {
 public:
  struct Funds {
    std::int64_t free = 0;
    std::int64_t locked = 0;
  };
  struct AccountRow {
    std::uint64_t id;
    bool is_frozen;
  };
  // The position of a contract's insurance fund.
  struct FundPosition {
    std::uint32_t contract;
    std::uint64_t account;
    std::int64_t lots;
    std::int64_t cost;

    bool operator==(const FundPosition&) const = default;
  };
  struct DepthLevel {
    std::int64_t price_ticks;
    std::int64_t lots;
    std::uint32_t orders;
  };

  explicit EngineView(EngineParts& parts) : parts_(parts) {}

  // Of the last entry.
  [[nodiscard]] std::int64_t log_position() const;
  [[nodiscard]] std::int64_t time_ns() const;
  // The mapping that holds the pools.
  [[nodiscard]] std::span<std::byte> memory() const;

  [[nodiscard]] std::uint32_t order_count() const;
  [[nodiscard]] std::uint32_t account_count() const;
  // `index` counts from 0, in order of creation, which is the same on all replicas.
  [[nodiscard]] AccountRow AccountAt(std::uint32_t index) const;
  // The main account of the account's owner, as far as the log has named it.
  [[nodiscard]] std::uint64_t CustomerOf(std::uint64_t account) const;
  [[nodiscard]] Funds SpotFunds(std::uint64_t account, std::uint32_t asset) const;
  // The isolated margins count as locked.
  [[nodiscard]] Funds FuturesFunds(std::uint64_t account) const;
  // Cost: the symbols, if there is a contract.
  [[nodiscard]] std::vector<FundPosition> FundPositions() const;

  // Fills `levels` with the best prices of a side, and returns their number.
  // Cost: the orders at those prices.
  std::size_t ReadDepth(std::uint32_t symbol, std::uint8_t side,
                        std::span<DepthLevel> levels) const;

  // These write events into the engine's sink: an ExecutionReport STATUS for each open order, and a
  // HoldingUpdate for each position. They skip the orders of a symbol that is on another cluster.
  void WriteAccountAt(std::uint32_t index) const;
  void WriteOrders(std::uint32_t symbol) const;
  void WriteOrders(std::uint32_t symbol, std::uint64_t account) const;
  void WriteFundPosition(std::uint32_t contract) const;

 private:
  void BeginEvents() const;
  [[nodiscard]] bool HasOrdersOf(SymbolSlot symbol) const;
  void WriteOrder(OrderSlot slot) const;
  void WritePositions(AccountSlot account, SymbolSlot symbol) const;

  EngineParts& parts_;
};

}  // namespace lockstep
