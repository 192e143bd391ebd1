#include "apps/bots/replay/replay.h"

#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <memory>
#include <random>
#include <string>
#include <string_view>
#include <vector>

#include "apps/bots/replay/bitstamp_reader.h"
#include "apps/bots/replay/lobster_flow_reader.h"
#include "base/tables/line_reader.h"
#include "base/tables/table_file_for_test.h"

namespace lockstep {
namespace {

using namespace std::string_literals;

// Parses `text` as a tape. Returns one line per event, followed by the error, if any.
template <class Reader>
std::string Read(std::string_view text) {
  const TableFile file(text);
  auto lines = LineReader::Open(file.path());
  if (!lines) {
    return lines.error().message();
  }
  Reader reader(std::move(*lines));
  std::string all;
  TapeEvent event;
  for (;;) {
    const auto more = reader.Next(event);
    if (!more) {
      return all + Replaced(more.error().message(), file.path(), "FILE");
    }
    if (!*more) {
      return all;
    }
    for (const std::int64_t value :
         {event.timestamp_ns, static_cast<std::int64_t>(event.action),
          static_cast<std::int64_t>(event.order_id), static_cast<std::int64_t>(event.is_buy),
          event.price_ticks, event.quantity_lots, static_cast<std::int64_t>(event.is_synthetic)}) {
      all += std::to_string(value) + " ";
    }
    all += "\n";
  }
}

struct ErrorCase {
  std::string text;
  std::string_view expected_text;  // a substring of the error message
};

template <class Reader>
void ExpectMessages(const std::vector<ErrorCase>& cases) {
  for (const ErrorCase& one : cases) {
    const std::string read = Read<Reader>(one.text);
    EXPECT_NE(read.find(one.expected_text), std::string::npos) << one.text << read;
  }
}

constexpr const char* kFlow =
    "34200015105074,A,9000000001,B,5794000,496,1\n"
    "34200015105075,H,0,B,5794000,10,0\n"
    "34200015105076,T,0,-,1,0,0\n"
    "34200015105077,A,16113575,S,5794100,18,0\n"
    "34200015105078,R,9000000001,B,5794000,6,0\n"
    "34200015105079,X,16113575,S,5794100,18,0\n"
    "34200015105080,D,9000000001,B,5794000,490,0\n";

TEST(LobsterFlowReaderTest, ReadsEventsAndSkipsHiddenTradesAndHalts) {
  EXPECT_EQ(Read<LobsterFlowReader>(kFlow),
            "34200015105074 0 9000000001 1 5794000 496 1 \n"
            "34200015105077 0 16113575 0 5794100 18 0 \n"
            "34200015105078 1 9000000001 1 5794000 6 0 \n"
            "34200015105079 3 16113575 0 5794100 18 0 \n"
            "34200015105080 2 9000000001 1 5794000 490 0 \n");
}

TEST(LobsterFlowReaderTest, ErrorNamesTheInvalidLine) {
  ExpectMessages<LobsterFlowReader>({
      {"1,A,1,B,5,5,0\n1,A,x,B,5,5,0\n", "FILE:2: order_id 'x' is not a number"},
      {"1,A,1,B,5,5,0\nnonsense\n", "FILE:2: the row has no ev; expected ts_ns,ev,"},
      {"1,A,1,B,5,5,0\n1,A,2,B,5,5,0,7\n", "FILE:2: the row has 8 columns; expected ts_ns"},
      {"NaN,A,1,B,5,5,0\n1,A,1,B,5,5,0\n", "FILE:1: ts_ns is 'NaN'; expected ts_ns,ev,"},
      {"15,B,5,5,0\n1,A,1,B,5,5,0\n", "FILE:1: ev is 'B'; expected"},  // cut off by `tail -c`
      {"1,A,1,B,5,5,0\n2,A,1,B,5,5,0\n", "FILE:2: order 1 is added twice"},
      {"1,D,1,B,5,5,0\n", "FILE:1: order 1 is not open at this point"},
      {"1,A,1,B,5,5,0\n2,R,1,B,5,5,0\n", "FILE:2: order 1 is reduced to nothing"},
      {"1,A,1,-,5,5,0\n", "FILE:1: an order's side must be B or S"},
      {"1,A,1,B,5,0,0\n", "FILE:1: order 1 has no quantity"},
  });
}

constexpr const char* kOrders =
    "id,timestamp,exchange.timestamp,price,volume,action,direction\n"
    "65595247,1430438404518,1430438404000,236.47,200000000,created,bid\n"
    "65595247,1430438404635,1430438404000,236.47,178855669,changed,bid\n"
    "65595187,1430438404637,1430438340000,236.5,0,deleted,ask\n";

constexpr const char* kOrdersRead =
    "1430438404518000000 0 65595247 1 23647 200000000 0 \n"
    "1430438404635000000 4 65595247 1 23647 178855669 0 \n"
    "1430438404637000000 2 65595187 0 23650 0 0 \n";

TEST(BitstampReaderTest, AllFormatsGiveTheSameEvents) {
  EXPECT_EQ(Read<BitstampReader>(kOrders), kOrdersRead);
  const std::string log =
      "1430438404645 trade {\"price\": 236.47, \"amount\": 0.21144331, \"id\": 8111041}\n"
      "1430438404646 order_book {\"bids\": []}\n"
      "1430438404518 order_created {\"price\": \"236.47\", \"amount\": \"2.00000000\", "
      "\"datetime\": \"1430438404\", \"id\": 65595247, \"order_type\": 0}\n"
      "1430438404635 order_changed {\"price\": \"236.47\", \"amount\": \"1.78855669\", "
      "\"id\": 65595247, \"order_type\": 0}\n\n"
      "1430438404637 order_deleted {\"price\": \"236.5\", \"amount\": \"0.00000000\", "
      "\"id\": 65595187, \"order_type\": 1} \n";
  EXPECT_EQ(Read<BitstampReader>(log), kOrdersRead);
  EXPECT_EQ(Read<BitstampReader>(Utf16(Replaced(log, "\n", "\r\n"))), kOrdersRead);
  // The current feed format: numbers that may have lost digits, alongside exact strings.
  const std::string feed =
      R"({"event":"bts:subscription_succeeded","channel":"live_orders_btcusd","data":{}})"
      "\n"
      R"({"data":{"id":65595247,"id_str":"65595247","order_type":0,"datetime":"1430438404",)"
      R"("microtimestamp":"1430438404518000","amount":2,"amount_str":"2.00000000",)"
      R"("price":236.47,"price_str":"236.47"},"channel":"live_orders_btcusd","event":"order_created"})"
      "\n"
      R"(1430438404635 {"data":{"id":65595247,"order_type":0,"amount":1.78855669,"price":236.47},)"
      R"("event":"order_changed"})"
      "\n"
      R"(1430438404637 order_deleted {"id":65595187,"order_type":1,"amount":0,"price":236.5})"
      "\n";
  EXPECT_EQ(Read<BitstampReader>(feed), kOrdersRead);
}

TEST(BitstampReaderTest, ErrorNamesTheInvalidLine) {
  const std::string header = "id,timestamp,exchange.timestamp,price,volume,action,direction\n";
  ExpectMessages<BitstampReader>({
      {header + "1,1000,1000,236.475,5,created,bid\n", "FILE:2: price '236.475' has too many"},
      {header + "1,1000,1000,1.2,2.00000000,created,bid\n", "volume '2.00000000' is not a whole"},
      {header + "1,1000,1000,1.2,5,created,buy\n", "direction 'buy' is not one of bid, ask"},
      {header + "1,1.43044E+12,1,1.2,5,created,bid\n", "has lost digits in a spreadsheet"},
      {"id,timestamp,price,volume,direction\n", "FILE:1: the table has no column 'action'"},
      {"a title\n\nanother\n", "FILE:1: id is 'a title'; expected id,timestamp"},
      {"1 order_mended {\"id\": 1}\n", "FILE:1: the event 'order_mended' is not one of"},
      {"1 order_created {\"id\": 1\n", "no complete JSON object"},
      {"1 order_created {\"id\": 1, \"price\": \"x\"}\n", "FILE:1: price 'x' is not a number"},
  });
}

// How a tool formats a table.
struct Style {
  char separator = ',';
  bool quotes = false;
  bool names = true;
  bool row_numbers = false;
  bool decimal_comma = false;
  bool blanks = false;
  bool upper_case = false;
  bool empty_column = false;
};

std::string Formatted(const std::string& plain, const Style& style, std::mt19937& random) {
  std::string text;
  std::size_t row = 0;
  for (std::size_t at = 0; at < plain.size(); ++row) {
    const std::size_t end = plain.find('\n', at);
    std::string line = plain.substr(at, end - at);
    at = end + 1;
    if (row == 0 && !style.names) {
      continue;
    }
    if (style.row_numbers) {
      line.insert(0, (row == 0 ? "" : std::to_string(row)) + ",");
    }
    if (style.decimal_comma && row != 0) {
      line = Replaced(line, ".", "@");
    }
    const std::string quote = style.quotes ? "\"" : "";
    const std::string between = quote + style.separator + (style.blanks ? " " : "") + quote;
    line = quote + Replaced(line, ",", between) + quote;
    for (char& c : line) {
      c = c == '@' ? ',' : c;
      c = style.upper_case && c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    }
    text += line + (style.empty_column ? std::string(1, style.separator) : "") + "\n";
    if (random() % 4 == 0) {
      text += random() % 2 == 0 ? "\n" : std::string(7, style.separator) + "\n";
    }
  }
  return text;
}

TEST(TableReaderTest, EveryTableStyleGivesTheSameEvents) {
  std::mt19937 random(18);
  constexpr std::array<std::string_view, 5> kTitles = {
      "", "Orders of May\n", "Orders of May,,,\n,,,\n", "# Exported: 2015-05-02\n", "sep=;\n"};
  for (int i = 0; i < 2'000; ++i) {
    const auto flip = [&random] { return random() % 2 == 0; };
    Style style{.separator = ",;\t|"[random() % 4],
                .quotes = flip(),
                .names = flip(),
                .row_numbers = flip(),
                .blanks = flip(),
                .upper_case = flip(),
                .empty_column = flip()};
    style.decimal_comma = flip() && (style.separator != ',' || style.quotes);
    std::string text =
        std::string(kTitles[random() % kTitles.size()]) + Formatted(kOrders, style, random);
    constexpr std::array kEnds = {"\n", "\r\n", "\r"};
    text = Replaced(text, "\n", kEnds[random() % kEnds.size()]);
    text = flip() ? text : flip() ? "\xEF\xBB\xBF" + text : Utf16(text, flip());
    ASSERT_EQ(Read<BitstampReader>(text), kOrdersRead) << i << "\n" << text;
  }
}

// For any bytes, the reader returns events or an error and does not crash.
TEST(TableReaderTest, CorruptTapesDoNotCrashTheReader) {
  std::mt19937 random(19);
  for (int i = 0; i < 4'000; ++i) {
    std::string text = i % 2 == 0 ? kOrders : kFlow;
    for (std::size_t n = 1 + random() % 5; n > 0; --n) {
      text[random() % text.size()] = static_cast<char>(random());
    }
    const std::string read =
        i % 2 == 0 ? Read<BitstampReader>(text) : Read<LobsterFlowReader>(text);
    EXPECT_LT(read.size(), 10'000U);
  }
}

TEST(TableReaderTest, ReadsTablesFromRAndPandas) {
  const std::string read = Read<LobsterFlowReader>(kFlow);
  // pandas: read_csv(header=None).to_csv(). R: write.csv and write.table.
  std::string pandas = ",0,1,2,3,4,5,6\n";
  std::string r = "\"\",\"V1\",\"V2\",\"V3\",\"V4\",\"V5\",\"V6\",\"V7\"\n";
  std::string table = "\"V1\" \"V2\" \"V3\" \"V4\" \"V5\" \"V6\" \"V7\"\n";
  const std::string flow = kFlow;
  std::size_t row = 0;
  for (std::size_t at = 0; at < flow.size(); ++row) {
    const std::size_t end = flow.find('\n', at) + 1;
    const std::string line = flow.substr(at, end - at);
    pandas += std::to_string(row) + "," + line;
    r += "\"" + std::to_string(row + 1) + "\"," + line;
    table += "\"" + std::to_string(row + 1) + "\" " + Replaced(line, ",", " ");
    at = end;
  }
  EXPECT_EQ(Read<LobsterFlowReader>(pandas), read);
  EXPECT_EQ(Read<LobsterFlowReader>(r), read);
  EXPECT_EQ(Read<LobsterFlowReader>(table), read);
}

TEST(ReadAheadTest, SummarisesATape) {
  const TableFile file(kOrders);
  BitstampReader reader(*LineReader::Open(file.path()));
  const auto summary = ReadAhead(reader, {});
  ASSERT_TRUE(summary);
  EXPECT_EQ(summary->rows, 3U);
  EXPECT_EQ(summary->highest_price_ticks, 23'650);
  EXPECT_EQ(summary->highest_quantity_lots, 200'000'000);
  const TableFile empty("");
  BitstampReader nothing(*LineReader::Open(empty.path()));
  EXPECT_EQ(ReadAhead(nothing, {}).value().rows, 0U);
}

}  // namespace
}  // namespace lockstep
