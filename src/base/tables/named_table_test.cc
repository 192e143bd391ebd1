#include "base/tables/named_table.h"

#include <gtest/gtest.h>

#include <array>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "base/tables/exact_decimals.h"
#include "base/tables/table_file_for_test.h"

namespace lockstep {
namespace {

constexpr auto kNamedColumns =
    std::to_array<NamedColumn>({{"user", "name email", true}, {"amount", "", true}, {"tag"}});

// Returns the rows as "user=amount", then the bad rows' lines, or else the error.
std::string NamedRowsOf(std::string_view text) {
  const TableFile file(text, true);
  const auto table = ReadNamedTable(file.path(), kNamedColumns);
  if (!table) {
    return table.error().message().substr(file.path().size());
  }
  std::string rows;
  for (const NamedTable::Row& row : table->rows) {
    rows += row.fields[0] + "=" + row.fields[1] + " ";
  }
  for (const NamedTable::BadRow& row : table->bad_rows) {
    rows += "!" + std::to_string(row.line);
  }
  return rows;
}

TEST(NamedTable, ReadsTheFormsThatToolsSave) {
  for (const std::string& text : std::initializer_list<std::string>{
           "user,amount\nann,1\nben,2",
           "sep=;\r\nOur customers;\r\n;\r\nAmount;E-Mail\r\n1;ann\r\n;\r\n2;ben\r\n",
           Utf16("USER\tamount\r\nann\t1\r\nben\t2\r\n"),
           "\"\",\"user\",\"amount\"\n\"1\",\"ann\",1\n\"2\", \"ben\" ,2\n",
           "user,amount,street\nann,1,\"a \"\"b\"\",\ncarl,3,\"\nben,2,NULL\n",
           "user,amount\nann,1,\nuser,amount\n=\"ben\",'2,\n",
           "+------+--------+\n| user | amount |\n+------+--------+\n| ann | 1 |\n| ben | 2 |\n(2 "
           "rows)\n",
           "email,user,amount,tag\nx,ann,1\ny,ben,2,t\n"}) {
    EXPECT_EQ(NamedRowsOf(text), "ann=1 ben=2 ") << text;
  }
}

TEST(NamedTable, ReportsWhatItCouldMisread) {
  EXPECT_EQ(NamedRowsOf("user,amount\nann,1,234\nben,2\n\"carl\"x,3\n"), "ben=2 !2!4");
  EXPECT_EQ(NamedRowsOf("user,amount,note\nann,1,\nben,2,5,\n"), "ann=1 !3");
  EXPECT_EQ(NamedRowsOf("user,amount,note\nann,1,5,\nben,2,\n"), "ben=2 !2");
  EXPECT_EQ(NamedRowsOf("ann,1\nuser,amount\nzoe,2\n"), "zoe=2 !1");
  EXPECT_TRUE(NamedRowsOf("user,amount\nann,\"1\nben,2\n").starts_with(":2: a quote"));
  EXPECT_TRUE(NamedRowsOf("name,email,amount\na,b,1\n").starts_with(":1: both 'name' and 'email'"));
  EXPECT_TRUE(NamedRowsOf("ann,1\n").starts_with(":1: the file has no header"));
  EXPECT_TRUE(NamedRowsOf("").starts_with(":1: the file is empty"));
}

// Returns "!" for an error.
std::string ExactOf(std::string_view text, std::string_view other = "", char separator = ',',
                    std::optional<char> sign = {}) {
  ExactDecimals decimals(separator, sign);
  decimals.Observe(text);
  decimals.Observe(other);
  return decimals.Read(text, 8).value_or("!");
}

TEST(ExactDecimals, ReadsExactNumbers) {
  EXPECT_EQ(ExactOf("001200.500"), "1200.5");
  EXPECT_EQ(ExactOf("1200,5"), "1200.5");
  EXPECT_EQ(ExactOf("-.05"), "-0.05");
  EXPECT_EQ(ExactOf("1.5e-05"), "0.000015");
  EXPECT_EQ(ExactOf("1.234E-5"), "0.00001234");
  EXPECT_EQ(ExactOf("0E-18"), "0");
  EXPECT_EQ(ExactOf("4611686018427387903"), "4611686018427387903");
  EXPECT_EQ(ExactOf("1000000000000000000"), "1000000000000000000");
}

TEST(ExactDecimals, TakesTheDecimalSignFromTheOtherNumbers) {
  EXPECT_EQ(ExactOf("1.234"), "1.234");
  EXPECT_EQ(ExactOf("1.234", "", ';'), "!");
  EXPECT_EQ(ExactOf("1.234", "0.5", ';'), "1.234");
  EXPECT_EQ(ExactOf("1.234", "0,5"), "!");
  EXPECT_EQ(ExactOf("1,234"), "!");
  EXPECT_EQ(ExactOf("1,234", "0.5", ';'), "!");
  EXPECT_EQ(ExactOf("1,234", "0,5", ';'), "1.234");
  EXPECT_EQ(ExactOf("1,234", "", ';', ','), "1.234");
  EXPECT_EQ(ExactOf("1,234", "", ';', '.'), "!");
}

TEST(ExactDecimals, RefusesWhatASpreadsheetMayHaveRounded) {
  for (const char* text : {"2.10E+06", "2.1e+06", "1.23E-05", "1,234.50", "1 234", "1.234.567",
                           "12345678.1234568", "123456789012346000", "$5", "5%", "(5)", "", "."}) {
    EXPECT_EQ(ExactOf(text), "!") << text;
  }
  EXPECT_EQ(ExactOf("12345678.12345680"), "12345678.1234568");
  EXPECT_EQ(ExactOf("12345678.1234568", "12345678.12345678"), "12345678.1234568");
}

}  // namespace
}  // namespace lockstep
