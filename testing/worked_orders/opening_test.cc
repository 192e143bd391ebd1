// Replays a recorded market open (CME, ESH4, 25 December 2023). The engine's auction must give the
// opening price stated in ORDERS.md.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/tables/line_reader.h"
#include "engine/matching_engine.h"
#include "lockstep_sbe/AuctionReport.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "testing/support/commands.h"
#include "testing/support/recording_sink.h"
#include "testing/support/shared_file.h"

namespace lockstep {
namespace {

constexpr std::int64_t kTick = 250'000'000;  // in units of 1e-9
constexpr std::int64_t kNsPerSecond = 1'000'000'000;
constexpr std::uint8_t kAuction = 6;

struct Resting {
  std::uint8_t side = 0;
  std::int64_t price = 0;  // in ticks
  std::int64_t lots = 0;
};

struct Row {
  char action = ' ';
  std::uint64_t order = 0;
  Resting values;
};

std::int64_t NumberOf(std::string_view text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

Row RowOf(std::string_view line) {
  std::array<std::string_view, 9> fields;
  for (std::string_view& field : fields) {
    field = line.substr(0, line.find(','));
    line.remove_prefix(std::min(line.size(), field.size() + 1));
  }
  return {.action = fields[2].front(),
          .order = static_cast<std::uint64_t>(NumberOf(fields[4])),
          .values = {.side = fields[3] == "B" ? testing::kBuy : testing::kSell,
                     .price = NumberOf(fields[5]) / kTick,
                     .lots = NumberOf(fields[6])}};
}

// The book before the first trade, and the orders that traded without ever appearing on the feed.
struct Opening {
  std::vector<Resting> shown;
  std::vector<Resting> hidden;
};

Opening ReadOpening(LineReader& reader) {
  std::map<std::uint64_t, Resting> book;
  std::vector<Row> fills;
  std::string_view line;
  EXPECT_TRUE(reader.Next(line).value_or(false));  // column headers
  while (reader.Next(line).value_or(false)) {
    const Row row = RowOf(line);
    if (row.action == 'T' || row.action == 'F') {
      fills.push_back(row);
    } else if (!fills.empty()) {
      break;
    } else if (row.action == 'C') {
      book.erase(row.order);
    } else {
      book[row.order] = row.values;
    }
  }
  Opening opening;
  for (const auto& [id, order] : book) {
    opening.shown.push_back(order);
  }
  // After the trade row, the fills alternate between buyers and sellers, best price first. So a
  // hidden order gets the price of the next known order on its side.
  for (std::size_t i = 1; i < fills.size(); ++i) {
    std::size_t known = i;
    while (known < fills.size() && !book.contains(fills[known].order)) {
      known += 2;
    }
    if (known != i && known < fills.size()) {
      Resting order = book.at(fills[known].order);
      order.lots = fills[i].values.lots;
      opening.hidden.push_back(order);
    }
  }
  return opening;
}

class OpeningAuction {
 public:
  OpeningAuction() {
    Send(Bytes(testing::ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
    Send(Bytes(testing::CreateAsset{.asset = 1, .name = "ES", .scale = 0}));
    Send(Bytes(testing::CreateAsset{.asset = 2, .name = "USD", .scale = 0}));
    Send(Bytes(testing::CreateSymbol{.symbol = 1,
                                     .name = "ESH4",
                                     .base_asset = 1,
                                     .quote_asset = 2,
                                     .price_scale = 0,
                                     .quantity_scale = 0,
                                     .status = kAuction}));
    Send(Bytes(testing::CreateAccount{.target = 1}));
    for (const std::uint32_t asset : {1U, 2U}) {
      Send(Bytes(testing::AdjustBalance{
          .target = 1, .asset = asset, .amount = 1'000'000'000'000, .source = 1, .number = asset}));
    }
  }

  void Add(const std::vector<Resting>& orders) {
    for (const Resting& order : orders) {
      Send(Bytes(
          testing::NewOrder{.side = order.side, .price = order.price, .quantity = order.lots}));
    }
  }

  // Ends the auction. Returns its price in dollars and its quantity in lots.
  std::pair<double, std::int64_t> End() {
    now_ns_ += 60 * kNsPerSecond;
    Send(Bytes(testing::Tick{}));
    for (const std::vector<std::byte>& event : sink_.Take()) {
      if (ReadMessageHeader(event).template_id == sbe::AuctionReport::sbeTemplateId()) {
        const auto report = Decode<sbe::AuctionReport>(event);
        if (report.state() == sbe::AuctionState::DONE) {
          return {static_cast<double>(report.price()) / 4, report.quantity()};
        }
      }
    }
    return {};
  }

  [[nodiscard]] Status Audit() const { return engine_.Audit(); }

 private:
  void Send(const std::vector<std::byte>& command) {
    std::vector<std::byte> buffer(1'024);
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(1, 1, static_cast<std::uint64_t>(++position_));
    ASSERT_TRUE(builder.Add(command));
    engine_.Apply(position_, ++now_ns_, builder.Finish());
  }

  testing::RecordingSink sink_;
  MatchingEngine engine_{EngineLimits{}, sink_};
  std::int64_t position_ = 0;
  std::int64_t now_ns_ = kNsPerSecond;
};

TEST(OpeningTest, TheAuctionGivesTheStatedPrice) {
  const std::string path = testing_system::SharedFile("data/cme_mbo/ESH4_2023-12-25_mbo.csv.gz");
  if (path.empty()) {
    GTEST_SKIP() << "the recorded market is missing: put it at ../shared/data/cme_mbo";
  }
  const auto reader = LineReader::Open(path);
  ASSERT_TRUE(reader) << reader.error().message();
  const Opening opening = ReadOpening(**reader);
  OpeningAuction as_shown;
  as_shown.Add(opening.shown);
  EXPECT_EQ(as_shown.End(), std::pair(4800.00, std::int64_t{31}));
  OpeningAuction complete;
  complete.Add(opening.shown);
  complete.Add(opening.hidden);
  EXPECT_EQ(complete.End(), std::pair(4800.25, std::int64_t{44}));
  const Status audit = complete.Audit();
  EXPECT_TRUE(audit.ok()) << audit.message();
}

}  // namespace
}  // namespace lockstep
