// The matching engine with its driver and an event ring, executing random commands from a few
// accounts on two symbols. It keeps the entries, so that another engine can replay them, and the
// history that they must produce.
#pragma once

#include <cstddef>
#include <cstdint>
#include <random>
#include <span>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/threads/event_ring.h"
#include "engine/matching_engine.h"
#include "sequencer/state_machine_driver.h"
#include "testing/history_recording/naive_history.h"
#include "testing/support/commands.h"

namespace lockstep {

struct LoggedEntry {
  std::int64_t position;
  std::int64_t timestamp_ns;
  std::vector<std::byte> bytes;
};

class HistoryMarket {
 public:
  static constexpr std::uint64_t kAccounts = 3;
  static constexpr std::uint32_t kSymbols = 2;

  // The same seed gives the same entries.
  explicit HistoryMarket(std::uint64_t seed, std::size_t ring_bytes = std::size_t{4} << 20U);

  [[nodiscard]] EventRing& ring() { return ring_; }
  // Attaches the recorder to the ring.
  EventRing::Reader& Attach() { return ring_.Attach(); }

  // Creates assets, symbols and accounts with funds.
  void SetUp();
  // Applies one entry with this many random commands, up to `max_step_ns` after the last entry.
  void ApplyRandomEntry(int commands, std::int64_t max_step_ns = 90'000'000'000);
  void Apply(std::span<const testing::Command> commands, std::int64_t step_ns = 1'000'000);
  // Applies entries as the log does at startup.
  void Replay(std::span<const LoggedEntry> entries);
  void Load(std::span<const std::byte> snapshot);
  [[nodiscard]] std::vector<std::byte> Snapshot() const;
  // Entries before this call count as replayed.
  void Lead() { driver_.OnLeadership(1, 0); }
  // Queries the engine for all open orders of an account.
  void QueryOpenOrders(std::uint64_t account);

  [[nodiscard]] const NaiveHistory& naive() const { return naive_; }
  [[nodiscard]] const std::vector<LoggedEntry>& entries() const { return entries_; }
  [[nodiscard]] std::int64_t position() const { return position_; }
  [[nodiscard]] std::int64_t now_ns() const { return now_ns_; }
  // How often a reader of the ring has blocked the engine for a long time.
  [[nodiscard]] int stalls() const { return stalls_; }

 private:
  testing::Command RandomCommand();
  testing::Command RandomOrder(std::uint64_t account, std::uint32_t symbol);
  std::string RandomClientId();
  void ApplyEntry(LoggedEntry entry);
  void ReadEvents();
  std::uint64_t Roll(std::uint64_t below) { return random_() % below; }

  SystemClock clock_;
  int stalls_ = 0;
  EventRing ring_;
  EventRing::Reader& reader_;
  MatchingEngine engine_;
  StateMachineDriver driver_;
  NaiveHistory naive_;
  std::vector<LoggedEntry> entries_;
  std::mt19937_64 random_;
  std::int64_t position_ = 0;
  std::int64_t now_ns_;
  std::vector<std::uint64_t> last_order_id_ = std::vector<std::uint64_t>(kSymbols + 1);
};

}  // namespace lockstep
