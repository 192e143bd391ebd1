// A network that loses deposits which customers have spent, and customers who then pay their debt.
// Each step is repeated until the log has it, so that it also meets failovers.
//
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "testing/simulation/cluster.h"
#include "testing/simulation/timeline.h"

namespace lockstep::simulation {

class SimulatedReversals {
 public:
  // The customers are the accounts 1 to `customers`. The references must outlive this object.
  SimulatedReversals(SimulatedCluster& cluster, std::uint64_t customers, Timeline& timeline);
  SimulatedReversals(const SimulatedReversals&) = delete;
  SimulatedReversals& operator=(const SimulatedReversals&) = delete;

  // No further deposit is lost, but the current one is.
  void Finish() { is_finishing_ = true; }
  // Describes an unpaid debt; empty if there is none.
  [[nodiscard]] std::string Missing() const;

 private:
  enum class Step : std::uint8_t { kIdle, kCredit, kSpend, kReverse, kPay };

  void RunOnce();
  [[nodiscard]] std::string LineOfStep() const;
  void OnEvent(std::span<const std::byte> command, std::span<const std::byte> event);

  SimulatedCluster& cluster_;
  const std::uint64_t customers_;
  Timeline& timeline_;
  Step step_ = Step::kIdle;
  std::uint64_t number_ = 0;  // of the lost deposit
  std::uint64_t account_ = 0;
  bool is_finishing_ = false;
};

}  // namespace lockstep::simulation
