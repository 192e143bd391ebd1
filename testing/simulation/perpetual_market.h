// The perpetual contract of a simulation run: the operator who lists it, three feeds with price
// gaps and outages, and the traders' requests.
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
  // `cluster` and `timeline` must outlive this object.
  PerpetualMarket(SimulatedCluster& cluster, Timeline& timeline, const Pace& pace);
  PerpetualMarket(const PerpetualMarket&) = delete;
  PerpetualMarket& operator=(const PerpetualMarket&) = delete;

  // A trader's next request.
  [[nodiscard]] std::span<const std::byte> Request(std::uint64_t account, CommandBuilder& commands);

 private:
  // Retries listing the contract until it is in the log, then posts prices.
  void RunOnce();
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
