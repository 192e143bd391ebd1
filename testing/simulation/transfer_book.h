// Tracks all transfers between the simulated clusters, from their logs. Each amount that leaves a
// cluster must be credited exactly once: in the target, or back in the source.
//
// Threads: one.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "testing/simulation/verdict.h"

namespace lockstep::simulation {

class TransferBook {
 public:
  enum class State : std::uint8_t { kSent, kCredited, kRefused, kEnded };
  struct Transfer {
    std::uint64_t number = 0;
    std::uint64_t account = 0;
    std::uint32_t asset = 0;
    std::int64_t amount = 0;
    State state = State::kSent;
  };

  explicit TransferBook(Verdict& verdict) : verdict_(verdict) {}

  // Call this for every event of a cluster's log, on its first execution.
  void OnEvent(const std::string& cluster, std::span<const std::byte> event);

  // The open transfers from this cluster, sorted by number.
  [[nodiscard]] std::vector<Transfer> OpenFrom(const std::string& source) const;
  [[nodiscard]] std::uint64_t transfers() const;

 private:
  void OnReport(const std::string& cluster, std::span<const std::byte> event, std::int64_t change);

  Verdict& verdict_;
  std::map<std::string, std::map<std::uint64_t, Transfer>> transfers_;  // by source and number
  // By cluster: the balance change caused by the current command.
  std::map<std::string, std::int64_t> changes_;
};

}  // namespace lockstep::simulation
