#include "gateway/ledger/ledger_text.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <string>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "base/strong_id.h"
#include "gateway/ledger/csv_writer.h"
#include "history/api/books.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "protocol/entry.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

TEST(LedgerTextTest, TextStaysTextInASpreadsheet) {
  std::string line;
  CsvWriter(line)
      .Text("=1+1")
      .Text("007")
      .Text("a\",b")
      .Text("")
      .Name("BTC.P")
      .Name("-A")
      .EndLine();
  EXPECT_EQ(line, "\"'=1+1\",\"'007\",\"'a\"\",b\",,BTC.P,\"'-A\"\n");
}

TEST(LedgerTextTest, TurnoverMayExceed64Bits) {
  std::array<std::byte, 256> definition{};
  Encode<sbe::AssetDefinition>(definition.data(), definition.size())
      .asset(1)
      .scale(2)
      .putName(std::string("EUR"));
  ReferenceData reference;
  reference.Apply(definition);
  const TrialBalanceLine line{.asset = AssetId(1),
                              .book = sbe::LedgerBook::SPOT,
                              .opening = -5,
                              .debits = PowerOfTen<Int128>(24)};
  EXPECT_EQ(TrialBalanceCsv({"A", reference, false}, {&line, 1}),
            "cluster,asset,book,opening,debits,credits,closing,complete\n"
            "A,EUR,SPOT,-0.05000000,10000000000000000000000.00000000,0.00000000,"
            "-10000000000000000000000.05000000,false\n");
}

TEST(LedgerTextTest, RejectsMalformedCursors) {
  EXPECT_TRUE(ParseStatementCursor("1_2_3_4_5"));
  for (const char* text :
       {"", "1_2_3_4", "1_2_3_4_5_", "1_-2_3_4_5", "1_2_3_4294967296_5", "1_2x_3_4_5"}) {
    EXPECT_FALSE(ParseStatementCursor(text)) << text;
  }
}

}  // namespace
}  // namespace lockstep
