// Packing must change no row, and must wait until a downgrade is no longer possible.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <random>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "history/api/books.h"
#include "history/blocks/ledger_chunk.h"
#include "history/history_recorder.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"
#include "history/store/open_order_index.h"
#include "history/store/store.h"
#include "lockstep_sbe/OrderType.h"
#include "protocol/rules.h"
#include "testing/history_recording/history_comparison.h"
#include "testing/history_recording/history_market.h"
#include "testing/history_recording/recording_fixture.h"
#include "testing/support/commands.h"

namespace lockstep {
namespace {

// Stop orders report again when they trigger, long after orders with higher ids are stored.
void ApplyStopOrder(HistoryMarket& market, std::mt19937_64& random) {
  testing::NewOrder order{.account = 1 + random() % HistoryMarket::kAccounts};
  const bool buys = random() % 2 == 0;
  const auto distance = static_cast<std::int64_t>(random() % 8);
  order.side = buys ? testing::kBuy : testing::kSell;
  order.type = sbe::OrderType::STOP_LOSS_LIMIT;
  order.quantity = 10;
  order.trigger = buys ? 1'000 + distance : 1'000 - distance;
  order.price = buys ? 1'050 : 950;
  market.Apply(std::vector<testing::Command>{testing::Bytes(order)}, 0);
}

class HistoryPackingTest : public RecordingFixture,
                           public ::testing::WithParamInterface<std::uint64_t> {
 protected:
  struct Contents {
    std::map<std::string, std::string> rows;  // without those that count the writes
    std::vector<LedgerRow> ledger;            // decoded, because chunks end with their batch
    std::vector<std::pair<SymbolId, OrderId>> open;
    std::size_t blocks = 0;
    std::size_t groups = 0;  // their blocks
    std::size_t segment_files = 0;
  };

  // Records the entries in batches of random sizes, with a restart after some of them. The rules
  // that history sees change from `rules` to the newest at the entry `upgrade`.
  Contents Record(const HistoryMarket& source, const std::string& name, std::uint32_t rules,
                  std::size_t upgrade) {
    HistoryOptions options = Options();
    options.rows_per_file = 2'000;  // about half of the batches
    options.directory = directory() + "/" + name;
    std::span<const LoggedEntry> rest = source.entries();
    for (std::size_t done = 0; !rest.empty();) {
      options.rules = [now = done >= upgrade ? kNewestRules : rules] { return now; };
      HistoryMarket market(1);
      const auto recorder = Open(market, options);
      market.Replay(std::span(source.entries()).first(done));
      for (int batch = 0; batch < 12 && !rest.empty(); ++batch) {
        const std::size_t entries = std::min<std::size_t>(1 + random_() % 20, rest.size());
        market.Replay(rest.first(entries));
        rest = rest.subspan(entries);
        done += entries;
        QueryAndWait(*recorder, market.position(), [](const HistoryView&) {});
      }
      QueryAndWait(*recorder, market.position(),
                   [&](const HistoryView& view) { ExpectSameRows(view, market.naive()); });
    }
    return Read(options.directory);
  }

  static Contents Read(const std::string& path) {
    Contents contents;
    const auto store = HistoryStore::Open(path);
    EXPECT_TRUE(store);
    OpenOrderIndex open;
    EXPECT_TRUE(store && open.Load(**store).ok());
    contents.open = open.All();
    for (char letter = '#'; store && letter <= '|'; ++letter) {
      HistoryCursor cursor(**store, HistoryKey(static_cast<HistoryTable>(letter)));
      for (bool more = letter != 'm' && letter != 'p' && cursor.SeekToFirst(); more;
           more = cursor.Next()) {
        if (letter < 'a') {
          ++(letter == '#'   ? contents.segment_files
             : letter <= 'Z' ? contents.blocks
                             : contents.groups);
        } else if (letter == 'z') {
          std::vector<LedgerRow> rows;
          EXPECT_TRUE(DecodeLedgerChunk(KeyNumber64(cursor.key(), 1), cursor.value(), rows).ok());
          contents.ledger.insert(contents.ledger.end(), rows.begin(), rows.end());
        } else {
          contents.rows.emplace(cursor.key(), cursor.value());
        }
      }
      EXPECT_TRUE(cursor.status().ok());
    }
    return contents;
  }

  std::mt19937_64 random_{GetParam()};
};

TEST_P(HistoryPackingTest, StoresTheSameRowsAsWithoutBlocks) {
  HistoryMarket market(GetParam());
  market.SetUp();
  for (int i = 0; i < 200; ++i) {
    // Many entries have the time of the entry before them.
    market.ApplyRandomEntry(20, 1);
    ApplyStopOrder(market, random_);
  }
  std::size_t filled_stops = 0;
  for (const auto& [key, order] : market.naive().orders()) {
    filled_stops += order.HasTrigger() && order.cumulative_quantity != 0 ? 1U : 0U;
  }
  ASSERT_GT(filled_stops, 10U);

  const Contents single = Record(market, "single", kRulesOfEquity, SIZE_MAX);
  const Contents packed = Record(market, "packed", kRulesOfOrderGroups - 1, SIZE_MAX);
  const Contents grouped = Record(market, "grouped", kNewestRules, 0);
  const Contents from_single = Record(market, "from single", kRulesOfEquity, 1);
  const Contents from_packed = Record(market, "from packed", kRulesOfOrderGroups - 1, 1);
  EXPECT_EQ(single.blocks + single.groups + single.segment_files, 0U);
  EXPECT_GT(packed.blocks, 100U);
  EXPECT_EQ(packed.groups + packed.segment_files, 0U);
  for (const Contents* const contents : {&grouped, &from_single, &from_packed}) {
    EXPECT_GT(contents->groups, 50U);
    EXPECT_GT(contents->segment_files, 0U);
  }
  for (const Contents* const contents : {&packed, &grouped, &from_single, &from_packed}) {
    EXPECT_TRUE(contents->rows == single.rows);
    EXPECT_TRUE(contents->ledger == single.ledger);
    EXPECT_EQ(contents->open, single.open);
  }
  EXPECT_THAT(Warnings(), ::testing::IsEmpty());
}

INSTANTIATE_TEST_SUITE_P(Seeds, HistoryPackingTest, ::testing::Values(1, 2, 3));

}  // namespace
}  // namespace lockstep
