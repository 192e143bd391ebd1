#include "bench/engine/open_order_memory.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "base/assert.h"
#include "base/clock.h"
#include "base/limits.h"
#include "base/threads/event_ring.h"
#include "bench/common/cpu_time.h"
#include "client/command_builder.h"
#include "engine/matching_engine.h"
#include "history/store/open_order_index.h"
#include "lockstep_sbe/CommandHeader.h"
#include "market_data/events_router.h"
#include "protocol/entry.h"
#include "sequencer/state_machine_driver.h"
#include "testing/support/bitcoin_market.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kOrders = 1'000'000;
constexpr std::uint32_t kPrices = 10'000;
// Placed before the measurement, so that buffers reach their steady-state size.
constexpr std::uint32_t kWarmUpOrders = 20'000;

// The order pools keep their default size, because a million orders touch more pages of a larger
// table.
EngineLimits MarketLimits() {
  EngineLimits limits;
  limits.max_requests = 1'000;
  return limits;
}

class Market {
 public:
  Market() {
    driver_.OnLeadership(1, 0);
    CreateBitcoinMarket(commands_, [this](auto command) { Apply(command); });
    Apply(commands_.CreateAccount(1));
    Apply(commands_.Deposit(1, 2, limits::kMaxAmount / 2, 1, 1));
  }

  void AddOrders(std::uint32_t count) {
    for (std::uint32_t i = 0; i < count; ++i) {
      const std::string name = "order" + std::to_string(++named_);
      Apply(commands_.NewOrder({.symbol = 1,
                                .side = sbe::Side::SELL,
                                .price_ticks = 1'000'000 + i % kPrices,
                                .quantity_lots = 1,
                                .client_order_id = name}));
      history_.Add(AccountId(1), SymbolId(1), OrderId(named_));
    }
  }

  [[nodiscard]] std::size_t open_orders() const {
    return router_.FindBook(SymbolId(1))->SortedOrders().size();
  }

 private:
  void Apply(std::span<const std::byte> command) {
    std::array<std::byte, limits::kMinBatchBytes> buffer{};
    std::array<std::byte, limits::kMaxCommandBytes> copy{};
    std::ranges::copy(command, copy.begin());
    sbe::CommandHeader(SbeBuffer(copy.data()), kMessageHeaderBytes, command.size(),
                       sbe::CommandHeader::sbeSchemaVersion())
        .account(1);
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(1, 1, static_cast<std::uint64_t>(++position_));
    const bool fits = builder.Add(std::span(copy).first(command.size()));
    LOCKSTEP_ASSERT(fits);
    driver_.Apply(position_, clock_.WallNs(), builder.Finish());
    while (router_.DoWork() > 0) {
    }
  }

  const SystemClock clock_;
  EventRing events_{std::size_t{1} << 20U, INT64_MAX, [] {}};
  EventRing::Reader& reader_ = events_.Attach();
  MatchingEngine engine_{MarketLimits(), events_};
  StateMachineDriver driver_{engine_, events_, clock_};
  EventsRouter router_{reader_, nullptr};
  OpenOrderIndex history_;
  CommandBuilder commands_ = CommandBuilder::WithoutRequestIds();
  std::uint64_t named_ = 0;
  std::int64_t position_ = 0;
};

}  // namespace

std::int64_t MeasureOpenOrderMemory() {
  Market market;
  market.AddOrders(kWarmUpOrders);
  const std::int64_t before = ResidentBytes(getpid());
  market.AddOrders(kOrders);
  LOCKSTEP_ASSERT(market.open_orders() == kOrders + kWarmUpOrders);
  return (ResidentBytes(getpid()) - before) / kOrders;
}

}  // namespace lockstep
