#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <random>
#include <string>
#include <string_view>
#include <vector>

#include "base/tables/line_reader.h"
#include "base/tables/numbers.h"
#include "base/tables/row_fields.h"
#include "base/tables/table_file_for_test.h"

namespace lockstep {
namespace {

void ExpectFourLines(LineReader& reader) {
  std::string_view line;
  for (const char* expected : {"one", "two", "", "four"}) {
    ASSERT_TRUE(reader.Next(line).value());
    EXPECT_EQ(line, expected);
  }
}

TEST(LineReaderTest, ReadsGzipLinesAndTracksProgress) {
  const TableFile file("one\r\ntwo\n\nfour");
  auto reader = LineReader::Open(file.path());
  ASSERT_TRUE(reader);
  std::string_view line;
  ASSERT_NO_FATAL_FAILURE(ExpectFourLines(**reader));
  EXPECT_FALSE((*reader)->Next(line).value());
  EXPECT_EQ((*reader)->line_number(), 4U);
  EXPECT_DOUBLE_EQ((*reader)->Progress(), 1.0);
  EXPECT_EQ(LineReader::Open("/nonexistent/tape").error().code(), StatusCode::kIoError);
}

TEST(LineReaderTest, HandlesEveryLineEnding) {
  for (const char* end : {"\n", "\r\n", "\r", "\r\r\n"}) {
    for (const bool is_utf16 : {false, true}) {
      const std::string text = Replaced("one\ntwo\n\nfour\n", "\n", end);
      const TableFile file(is_utf16 ? Utf16(text) : "\xEF\xBB\xBF" + text, true);
      auto reader = LineReader::Open(file.path());
      ASSERT_TRUE(reader);
      std::string_view line;
      ASSERT_NO_FATAL_FAILURE(ExpectFourLines(**reader));
      (*reader)->Repeat();
      ASSERT_TRUE((*reader)->Next(line).value());
      EXPECT_EQ(line, "four");
      EXPECT_EQ((*reader)->line_number(), 4U);
      EXPECT_FALSE((*reader)->Next(line).value());
    }
  }
}

TEST(LineReaderTest, ReadsLinesThatSpanABufferRefill) {
  std::string text;
  std::vector<std::string> expected;
  std::mt19937 random(7);
  while (text.size() < 3 * LineReader::kMaxLineBytes) {
    expected.emplace_back(random() % 100'000, static_cast<char>('a' + random() % 26));
    text += expected.back() + "\n";
  }
  for (const std::string& bytes : {text, Utf16(text)}) {
    const TableFile file(bytes);
    auto reader = LineReader::Open(file.path());
    ASSERT_TRUE(reader);
    std::string_view line;
    for (const std::string& one : expected) {
      ASSERT_TRUE((*reader)->Next(line).value());
      ASSERT_EQ(line, one);
    }
    EXPECT_FALSE((*reader)->Next(line).value());
  }
}

TEST(LineReaderTest, RejectsBinaryFilesAndEndlessLines) {
  std::string_view line;
  const TableFile workbook("PK\x03\x04 and so on", true);
  EXPECT_NE(
      (*LineReader::Open(workbook.path()))->Next(line).error().message().find("save it as CSV"),
      std::string::npos);
  const auto endless = (*LineReader::Open("/dev/zero"))->Next(line);
  ASSERT_FALSE(endless);
  EXPECT_NE(endless.error().message().find("longer than 1 MiB"), std::string::npos);
  EXPECT_NE(LineReader::Open(testing::TempDir()).error().message().find("is a folder"),
            std::string::npos);
}

TEST(NumbersTest, AFigureKeepsAllItsDigitsUnlessASpreadsheetMayHaveRoundedIt) {
  const auto plain = [](std::string_view text) {
    std::string figure;
    return ParseFigure(text, 8, DecimalSign::kEither, figure).empty() ? figure : "refused";
  };
  EXPECT_EQ(plain("50000,123456789012345678"), "50000.123456789012345678");
  EXPECT_EQ(plain("0100.00"), "100");
  EXPECT_EQ(plain("0"), "0");
  EXPECT_EQ(plain("2.1e+06"), "2100000");  // R
  EXPECT_EQ(plain("2.1E6"), "2100000");    // Java
  EXPECT_EQ(plain("1E-05"), "0.00001");
  EXPECT_EQ(plain("1e-18"), "0.000000000000000001");
  EXPECT_EQ(plain("2.10000000000000E+06"), "2100000");
  for (const char* text : {"2.10E+06", "2,1E+06", "2E+06", "2.10e+06", "1.23E-02", "1.23E-05",
                           "1.43044E+12", "1.234", "-1", "1e400", ""}) {
    EXPECT_EQ(plain(text), "refused") << text;
  }
}

TEST(NumbersTest, ParsesExactlyOrRejects) {
  struct Case {
    const char* text;
    int scale;
    std::int64_t value;  // -1: rejected
  };
  for (const Case& one : std::to_array<Case>({
           {"236.47", 2, 23'647},
           {"2.5000", 2, 250},
           {"7", 8, 700'000'000},
           {"0", 2, 0},
           {"0.00000000", 8, 0},
           {"236,47", 2, 23'647},
           {"2.3647E+02", 2, 23'647},
           {"1e+05", 0, 100'000},
           {"1E-08", 8, 1},
           {"12.0", 0, 12},
           {"3.4200015105074E+13", 0, 34'200'015'105'074},
           {"", 2, -1},
           {".5", 2, -1},
           {"1.234", 2, -1},
           {"-1", 2, -1},
           {"1.2.3", 2, -1},
           {"123456789012345678", 2, -1},
           {"1e400", 2, -1},
           {"1e", 2, -1},
           {"NaN", 2, -1},
           {"$5", 2, -1},
           {"1,234", 2, -1},        // 1.234 or 1234
           {"200,000,000", 0, -1},  // thousands
           {"2.00000000", 0, -1},   // bitcoin where satoshi are expected
           {"1.43044E+12", 0, -1},  // as a spreadsheet shows 1430438404518
       })) {
    std::int64_t value = -1;
    const std::string_view problem = ParseNumber(one.text, one.scale, DecimalSign::kPoint, value);
    EXPECT_EQ(problem.empty(), one.value >= 0) << one.text << " " << problem;
    if (problem.empty()) {
      EXPECT_EQ(value, one.value) << one.text;
    }
  }
  std::int64_t value = 0;
  EXPECT_EQ(ParseNumber("200.000", 2, DecimalSign::kPoint, value), "");
  EXPECT_EQ(value, 20'000);
  EXPECT_NE(ParseNumber("200.000", 2, DecimalSign::kEither, value), "");
}

TEST(NumbersTest, InfersTheTimeUnitFromTheMagnitude) {
  for (const char* text : {"1430438404.518", "1430438404518", "1430438404518000",
                           "1430438404518000000", "1.430438404518E+12"}) {
    std::int64_t timestamp_ns = 0;
    EXPECT_EQ(ParseTime(text, DecimalSign::kPoint, timestamp_ns), "");
    EXPECT_EQ(timestamp_ns, 1'430'438'404'518'000'000) << text;
  }
  std::int64_t timestamp_ns = 0;
  EXPECT_EQ(ParseTime("250", DecimalSign::kPoint, timestamp_ns), "");
  EXPECT_EQ(timestamp_ns, 250'000'000);
}

TEST(RowFieldsTest, DropsQuotesAndPaddingAndKeepsEmptyFields) {
  RowFields fields = {"stale"};
  SplitRow(R"( a ," 1,5 ",,"",)", ',', fields);
  EXPECT_EQ(fields, (RowFields{"a", "1,5", "", "", ""}));
  SplitRow(R"(a;"b;c)", ';', fields);
  EXPECT_EQ(fields, (RowFields{"a", R"("b;c)"}));
}

TEST(RowFieldsTest, OnlyAnAlignedRowMergesSpaces) {
  constexpr std::string_view kLine = R"( a  "b c" "")";
  RowFields fields;
  SplitRow(kLine, ' ', fields);
  EXPECT_EQ(fields, (RowFields{"", "a", "", "b c", ""}));
  EXPECT_EQ(SplitAlignedRow(kLine, ' '), (RowFields{"a", "b c", ""}));
  EXPECT_EQ(SplitAlignedRow("\ta\t\tb", '\t'), (RowFields{"", "a", "", "b"}));
}

}  // namespace
}  // namespace lockstep
