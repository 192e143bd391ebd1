// The perpetual contract of a simulated world: the operator who opens it, three feeds whose price jumps
// and sometimes stops, and what its traders request.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "client/command_builder.h"
#include "testing/simulation/cluster.h"
#include "testing/simulation/pace.h"
#include "testing/simulation/timeline.h"

namespace lockstep::simulation {

inline constexpr std::uint32_t kContractSymbol = 4;
inline constexpr const char* kContractSymbolName = "BTCUSDT.P";

class PerpetualMarket {
 public:
  // Both must outlive this object.
  PerpetualMarket(SimulatedCluster& cluster, Timeline& timeline, const Pace& pace);
  PerpetualMarket(const PerpetualMarket&) = delete;
  PerpetualMarket& operator=(const PerpetualMarket&) = delete;

  // A trader's next request.
  [[nodiscard]] std::span<const std::byte> Request(std::uint64_t account, CommandBuilder& commands);

 private:
  // Opens the contract until the log has it, and posts prices from then on.
  void TakeTurn();
  void Open();
  [[nodiscard]] std::span<const std::byte> Order(CommandBuilder& commands);

  SimulatedCluster& cluster_;
  Timeline& timeline_;
  const Pace pace_;
  std::int64_t price_ticks_ = 1'000'000;
  std::uint64_t posted_ = 0;
  std::int64_t silent_until_ns_ = 0;
};

}  // namespace lockstep::simulation
