// docs/reference/protocol-messages.md must show what the codecs write. Each generated part is
// enclosed in "<!-- begin NAME -->" and "<!-- end NAME -->".
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "base/hex.h"
#include "lockstep_sbe/Logon.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/SessionError.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/frame.h"
#include "protocol/wire/to_client.h"
#include "protocol/wire/wire_version.h"
#include "testing/protocol_doc/message_table.h"
#include "testing/protocol_doc/sample_messages.h"
#include "testing/support/directories.h"

namespace lockstep {
namespace {

const std::string kDocument = testing_support::SourceDirectory() + "/docs/trade/protocol.md";
const std::string kLayouts =
    testing_support::SourceDirectory() + "/docs/reference/protocol-messages.md";
const std::string kSchema = testing_support::SourceDirectory() + "/schema/lockstep.xml";
const std::string kClientSchema =
    testing_support::SourceDirectory() + "/schema/lockstep-client.xml";

std::string ReadFile(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
}

std::string RenderAll(MessageTables& tables, const std::vector<SampleMessage>& samples,
                      std::set<std::string>& shown) {
  std::string text;
  for (const SampleMessage& sample : samples) {
    text += (text.empty() ? "" : "\n") + tables.Render(sample.name, sample.bytes);
    shown.insert(sample.name);
  }
  return text;
}

// Returns the events as a client gets them. For version 2, only those that have another block.
std::vector<SampleMessage> SentEvents(WireVersion version) {
  std::vector<SampleMessage> events;
  for (const SampleMessage& event : SampleEvents()) {
    std::vector<std::byte> frame(kFrameHeaderBytes + event.bytes.size());
    std::ranges::copy(event.bytes, frame.begin() + kFrameHeaderBytes);
    std::vector<std::byte> sent;
    AppendForClient(version, frame, sent);
    sent.erase(sent.begin(), sent.begin() + kFrameHeaderBytes);
    if (version == WireVersion::kOne ||
        ReadMessageHeader(sent).block_length != ReadMessageHeader(event.bytes).block_length) {
      events.push_back({event.name, sent});
    }
  }
  return events;
}

// Replaces the text between the markers. Returns an empty string if the markers are missing.
std::string ReplacePart(const std::string& document, const std::string& name,
                        const std::string& text) {
  const std::string begin = "<!-- begin " + name + " -->\n";
  const std::string end = "<!-- end " + name + " -->\n";
  const std::size_t from = document.find(begin);
  const std::size_t to = document.find(end);
  if (from == std::string::npos || to == std::string::npos || to < from) {
    return {};
  }
  return document.substr(0, from + begin.size()) + text + document.substr(to);
}

TEST(ProtocolDoc, ShowsTheBytesThatTheCodecsWrite) {
  MessageTables tables(kSchema);
  MessageTables client_tables(kClientSchema);
  std::set<std::string> shown;
  std::map<std::string, std::string> parts;
  parts["commands"] = RenderAll(tables, SampleCommands(), shown);
  parts["events"] = RenderAll(tables, SentEvents(WireVersion::kOne), shown);
  parts["session messages"] = RenderAll(tables, SampleSessionMessages(), shown);
  parts["market data"] = RenderAll(tables, SampleMarketData(), shown);
  parts["commands of version 2"] = RenderAll(client_tables, SampleVersionTwoCommands(), shown);
  parts["events of version 2"] = RenderAll(client_tables, SentEvents(WireVersion::kTwo), shown);
  for (const char* composite :
       {"CommandHeader", "EventHeader", "ReplyHeader", "SymbolFilters", "ListedOrder"}) {
    parts[composite] = tables.RenderComposite(composite);
  }
  parts["enums"] = "| enum | values |\n|---|---|\n";
  for (const char* name : {"Side",
                           "OrderType",
                           "TimeInForce",
                           "SelfTradePrevention",
                           "OrderStatus",
                           "ExecType",
                           "EndReason",
                           "Liquidity",
                           "BookAction",
                           "TradingStatus",
                           "AccountStatus",
                           "CancelReplaceMode",
                           "ContingencyType",
                           "OrderListStatus",
                           "MarketDataKind",
                           "HoldingSide",
                           "HoldingChange",
                           "AuctionState",
                           "SymbolRole",
                           "TransferState",
                           "PegType",
                           "CancelRestriction",
                           "OrderGroup",
                           "QueryKind"}) {
    parts["enums"] += client_tables.RenderEnum(name);
  }
  EXPECT_TRUE(tables.problems().empty()) << tables.problems().front();
  EXPECT_TRUE(client_tables.problems().empty()) << client_tables.problems().front();
  EXPECT_EQ(shown, client_tables.MessageNames());

  const std::string document = ReadFile(kLayouts);
  ASSERT_FALSE(document.empty()) << kLayouts << " cannot be read";
  std::string fresh = document;
  for (const auto& [name, text] : parts) {
    fresh = ReplacePart(fresh, name, text);
    ASSERT_FALSE(fresh.empty()) << kLayouts << " has no part \"" << name << "\"";
  }
  if (std::getenv("LOCKSTEP_WRITE_DOCS") != nullptr) {
    std::ofstream(kLayouts, std::ios::binary | std::ios::trunc) << fresh;
    return;
  }
  EXPECT_TRUE(fresh == document)
      << kLayouts << " differs from the codecs: run this test with LOCKSTEP_WRITE_DOCS=1";
}

TEST(ProtocolDoc, TheClientSchemaHasTheCommandsOfTheBinaryPort) {
  std::set<int> documented;
  for (const SampleMessage& sample : SampleCommands()) {
    documented.insert(ReadMessageHeader(sample.bytes).template_id);
  }
  for (const CommandRow& row : command_table::kRows) {
    EXPECT_EQ(documented.contains(row.shape.template_id),
              row.on_binary_port != OnBinaryPort::kNoMessage)
        << row.shape.template_id;
  }
}

TEST(ProtocolDoc, LogonExampleMatchesTheSampleMac) {
  for (const SampleMessage& sample : SampleSessionMessages()) {
    if (sample.name == "Logon") {
      auto logon = Decode<sbe::Logon>(sample.bytes);
      const std::string mac =
          HexEncode(std::as_bytes(std::span(logon.mac(), sbe::Logon::macLength())));
      EXPECT_NE(ReadFile(kDocument).find("# " + mac + "\n"), std::string::npos) << mac;
      return;
    }
  }
  FAIL() << "no Logon among the samples";
}

TEST(ProtocolDoc, ExplainsEveryErrorAndReason) {
  const std::string document = ReadFile(kDocument);
  for (unsigned value = 1;; ++value) {
    const auto error = static_cast<sbe::SessionError::Value>(value);
    if (value > sbe::SessionError::OUTCOME_UNKNOWN) {
      break;
    }
    const std::string row = "| " + std::to_string(value) + " | " + sbe::SessionError::c_str(error);
    EXPECT_NE(document.find(row + " |"), std::string::npos) << row;
  }
  for (unsigned value = 1; value <= sbe::RejectReason::SYMBOL_MOVES; ++value) {
    const auto reason = static_cast<sbe::RejectReason::Value>(value);
    const std::string row = "| " + std::to_string(value) + " | " + sbe::RejectReason::c_str(reason);
    EXPECT_NE(document.find(row + " |"), std::string::npos) << row;
  }
}

}  // namespace
}  // namespace lockstep
