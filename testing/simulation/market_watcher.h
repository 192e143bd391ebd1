// One client's copies of all books, built only from the market data that it receives.
//
// The watcher checks that a subscription has no gaps or duplicates, and that each trade is in the
// log.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <span>

#include "market_data/depth_replica.h"
#include "testing/simulation/log_checker.h"

namespace lockstep::simulation {

class MarketWatcher {
 public:
  MarketWatcher(const LogChecker& log_checker, Verdict& verdict)
      : log_checker_(log_checker), verdict_(verdict) {}

  // Ignores messages other than market data.
  void OnMessage(std::span<const std::byte> message);

  // Whether the copy of the symbol's book is complete and has this content.
  [[nodiscard]] bool HasBook(std::uint32_t symbol, const DepthFold& depth) const;

 private:
  void OnTrade(std::span<const std::byte> message);

  const LogChecker& log_checker_;
  Verdict& verdict_;
  // By symbol.
  std::map<std::uint32_t, DepthReplica> books_;
  std::map<std::uint32_t, std::uint64_t> next_trades_;  // 0: any trade id may come first
};

}  // namespace lockstep::simulation
