// On the random flows of all generators: a reader that only follows the events knows the same as one
// that has just read the state, and a replay from a snapshot gives the same events.
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "node/events/stream/event_cursor.h"
#include "node/events/stream/stream_engine.h"
#include "protocol/events/event_sbe.h"
#include "protocol/rules.h"
#include "testing/differential/contract_generator.h"
#include "testing/differential/custody_generator.h"
#include "testing/differential/generator.h"
#include "testing/differential/random_run.h"
#include "testing/differential/run.h"
#include "testing/model/model_engine.h"
#include "testing/support/commands.h"
#include "testing/support/machine.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep::testing {
namespace {

#ifdef NDEBUG
constexpr std::uint64_t kStreamSeeds = 12;
#else
constexpr std::uint64_t kStreamSeeds = 1;
#endif

class StreamReader {
 public:
  void Read(std::string_view frames) {
    for (sdk::events::Event event; !frames.empty();) {
      ASSERT_EQ(TakeEventFrame(frames, event).value_or(false), true);
      std::visit([this](const auto& body) { On(body); }, event.body);
    }
  }

  // By kind and key. Omits what is empty or has ended.
  std::map<std::tuple<std::string, std::uint64_t, std::uint64_t>, std::vector<std::int64_t>> rows;
  std::uint64_t trades = 0;
  std::uint64_t fills = 0;

 private:
  void Set(const std::string& kind, std::uint64_t first, std::uint64_t second, bool exists,
           const std::vector<std::int64_t>& values) {
    rows[{kind, first, second}] = values;
    if (!exists) {
      rows.erase({kind, first, second});
    }
  }
  void On(const auto& /*other*/) {}
  void On(const sdk::events::Account& row) {
    Set("account", row.account, 0, true, {row.is_frozen ? 1 : 0});
  }
  void On(const sdk::events::Balance& row) {
    Set(row.wallet == sdk::events::Wallet::kSpot ? "spot" : "futures", row.account, row.asset_id,
        !row.free.IsZero() || !row.locked.IsZero(), {row.free.units(), row.locked.units()});
  }
  void On(const sdk::events::Position& row) {
    Set("position " + row.symbol, row.account, static_cast<std::uint64_t>(row.side),
        !row.quantity.IsZero(),
        {row.quantity.units(), row.cost.units(), row.isolated_margin.units()});
  }
  void On(const sdk::events::Order& row) {
    using enum sdk::OrderStatus;
    // A pending or triggered order may get its price and quantity only when it becomes active.
    const bool is_stop = row.order_type > sdk::OrderType::kLimitMaker;
    const std::int64_t is_final = row.status == kPendingNew || is_stop ? 0 : 1;
    Set("order " + row.symbol, row.account, row.order_id,
        row.status == kNew || row.status == kPartiallyFilled || row.status == kPendingNew,
        {is_final * row.price.units(), is_final * row.quantity.units(),
         row.executed_quantity.units()});
    fills += row.change == sdk::events::OrderChange::kTrade ? 1 : 0;
  }
  void On(const sdk::events::Trade& row) {
    EXPECT_TRUE(trade_ids_.insert({row.symbol, row.trade_id}).second);
    EXPECT_NE(row.buy_order_id, row.sell_order_id);
    ++trades;
  }

  std::set<std::pair<std::string, std::uint64_t>> trade_ids_;
};

std::string StateFrames(StreamEngine& stream) {
  std::string frames;
  for (std::uint32_t part = EventCursor::kFirstStatePart; stream.WriteStatePart(part, frames);
       ++part) {
  }
  return frames;
}

// Returns the number of trades.
std::uint64_t FollowFlow(EngineLimits limits, const std::vector<Step>& opening, const auto& next) {
  constexpr std::int64_t kEntries = 4'000;
  ModelMachine model(
      std::make_unique<model::ModelEngine>(limits));  // the generators read its state
  limits.writes_postings = true;
  StreamEngine stream(limits);
  stream.Start();
  std::unique_ptr<StreamEngine> late;
  StreamReader follower;
  for (std::int64_t position = 1; position <= kEntries && !::testing::Test::HasFailure();
       ++position) {
    const auto index = static_cast<std::size_t>(position - 1);
    Step step = index < opening.size() ? opening[index] : next(model.engine());
    std::vector<Command> commands;
    if (step.kind != StepKind::kQuery && step.kind != StepKind::kReload) {
      commands.push_back(step.message);
    }
    if (position == kEntries / 2) {
      commands.push_back(Bytes(ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
    }
    const Message entry = Entry(commands);
    model.Apply(position, step.timestamp_ns, entry);
    std::string frames;
    stream.Apply({position, step.timestamp_ns}, entry, frames);
    follower.Read(frames);
    if (late != nullptr) {
      std::string late_frames;
      late->Apply({position, step.timestamp_ns}, entry, late_frames);
      EXPECT_TRUE(late_frames == frames) << "at " << position;
    }
    if (position % 20 == 0) {
      StreamReader newcomer;
      newcomer.Read(StateFrames(stream));
      for (const auto& [key, values] : follower.rows) {
        EXPECT_EQ(newcomer.rows[key], values)
            << ::testing::PrintToString(key) << " at " << position;
      }
      EXPECT_EQ(newcomer.rows.size(), follower.rows.size()) << "at " << position;
    }
    if (position % 1'000 == 500) {
      testing_support::MemorySnapshot snapshot;
      late = std::make_unique<StreamEngine>(limits);
      EXPECT_TRUE(stream.engine().WriteSnapshot(snapshot) &&
                  late->engine().LoadSnapshot(snapshot).ok());
      late->Start();
      EXPECT_TRUE(StateFrames(*late) == StateFrames(stream)) << "at " << position;
    }
  }
  EXPECT_EQ(follower.fills, 2 * follower.trades);
  return follower.trades;
}

template <class Market>
void FollowSeeds() {
  std::uint64_t trades = 0;
  for (std::uint64_t seed = 1; seed <= FromEnvironment("LOCKSTEP_STREAM_SEEDS", kStreamSeeds);
       ++seed) {
    Market market(seed, seed % 3 == 0 ? Numbers::kAny : Numbers::kSmall);
    const auto next = [&](const model::ModelEngine& model) { return market.Next(model); };
    CustodyGenerator custody(seed, next);
    trades += FollowFlow(market.limits(), market.Opening(), [&](const model::ModelEngine& model) {
      return seed % 2 == 0 ? custody.Next(model) : next(model);
    });
    ASSERT_FALSE(::testing::Test::HasFailure()) << "seed " << seed;
  }
  EXPECT_GT(trades, 0U);
}

TEST(EventStreamDifferentialTest, SpotEventsAddUpToTheState) { FollowSeeds<Generator>(); }
TEST(EventStreamDifferentialTest, FuturesEventsAddUpToTheState) {
  FollowSeeds<ContractGenerator>();
}

}  // namespace
}  // namespace lockstep::testing
