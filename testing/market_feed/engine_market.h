// The matching engine with its driver, an event ring, and the router on its own thread, as in the
// real process. It executes random orders from a few accounts on one symbol.
#pragma once

#include <cstdint>
#include <memory>
#include <random>
#include <span>
#include <vector>

#include "base/clock.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "client/command_builder.h"
#include "engine/matching_engine.h"
#include "market_data/events_router.h"
#include "market_data/resting_orders.h"
#include "market_data/streams/stream_publisher.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class EngineMarket {
 public:
  static constexpr SymbolId kSymbol = SymbolId(1);

  // kManual: the router runs on the test's thread during Route, and only Pass advances the streams'
  // clock.
  enum class Routing : std::uint8_t { kOwnThread, kManual };

  explicit EngineMarket(std::uint64_t seed, Routing routing = Routing::kOwnThread);
  ~EngineMarket() { router_.Stop(); }
  EngineMarket(const EngineMarket&) = delete;
  EngineMarket& operator=(const EngineMarket&) = delete;

  // Creates the assets, the symbol and accounts with funds. Call it once, on an engine without a
  // loaded snapshot.
  void SetUp();
  void Load(std::span<const std::byte> snapshot);
  [[nodiscard]] std::vector<std::byte> Snapshot() const;
  // Call this before the first entry. See StateMachineDriver.
  void SetSilentUpTo(std::int64_t position) { driver_.SetSilentUpTo(position); }
  // Entries before this call count as replayed.
  void Lead() { driver_.OnLeadership(1, 0); }

  // Applies one entry with this many random commands.
  void ApplyRandomEntry(int commands);

  // The results of OPEN_ORDERS queries for all accounts, sorted by order id.
  [[nodiscard]] std::vector<FoldedOrder> OpenOrders();
  [[nodiscard]] std::uint64_t trades() const { return trades_; }
  [[nodiscard]] std::uint64_t symbol_sequence() const { return symbol_sequence_; }
  [[nodiscard]] std::int64_t position() const { return position_; }
  [[nodiscard]] EventsRouter& router() { return router_; }
  [[nodiscard]] StreamPublisher& streams() { return streams_; }

  // For kManual: runs the router until it has nothing to do. Call it after every one or two
  // entries, because the ring is small.
  void Route();
  void Pass(std::int64_t ns);

 private:
  static constexpr std::uint64_t kAccounts = 3;

  // Fills in the account, as the gateway does.
  std::span<const std::byte> From(std::uint64_t account, std::span<const std::byte> command);
  std::span<const std::byte> RandomCommand();
  std::span<const std::byte> RandomNewOrder();
  void Apply(const std::vector<std::vector<std::byte>>& commands);
  // Reads all new events, as a gateway does.
  void ReadEvents();
  std::uint64_t Roll(std::uint64_t below) { return random_() % below; }

  SystemClock clock_;
  EventRing ring_;
  EventRing::Reader& reader_;
  MatchingEngine engine_;
  StateMachineDriver driver_;
  SimulatedClock stream_clock_{1'000'000};
  EventRing::Reader& router_reader_;
  StreamPublisher streams_;
  EventsRouter router_;
  CommandBuilder commands_{1};
  std::mt19937_64 random_;
  std::int64_t position_ = 0;
  std::uint64_t last_order_id_ = 0;
  std::uint64_t trades_ = 0;
  std::uint64_t symbol_sequence_ = 0;
  std::vector<FoldedOrder> rows_;  // of the current query
  bool more_rows_ = false;
  bool query_ended_ = false;
};

}  // namespace lockstep
