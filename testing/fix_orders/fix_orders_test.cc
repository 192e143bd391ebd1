// Requests go through the translation, a real engine and the report writers. Every message in either
// direction must pass the dictionary.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "base/time_units.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_state.h"
#include "client/routing/partition_view.h"
#include "engine/matching_engine.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/standard/order_reports.h"
#include "gateway/fix/standard/order_requests.h"
#include "gateway/fix/standard/request_note.h"
#include "history/api/history.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingChange.h"
#include "protocol/entry.h"
#include "protocol/reference_data.h"
#include "protocol/sessions.h"
#include "protocol/text/text.h"
#include "testing/support/recording_sink.h"

namespace lockstep::fix {
namespace {

// One pattern for each message, in order. A pattern lists fields; "44=" means that 44 is absent.
using Patterns = std::initializer_list<std::string>;

// The session belongs to account 1. Symbol 1 is the spot market S, and symbol 2 the contract S.P.
class StandardOrders : public ::testing::Test {
 protected:
  StandardOrders() {
    Command("activate_rules rules=8 known_by_all=8");
    Command("create_asset asset=1 name=BTC scale=8");
    Command("create_asset asset=2 name=USDT scale=8");
    Command(
        "create_symbol symbol=1 name=S base=1 quote_asset=2 price_scale=2 qty_scale=3 "
        "taker_fee=1_000 trading");
    for (const std::string account : {"1", "2"}) {
      Command("create_account target=" + account);
      for (const std::string asset : {"1", "2"}) {
        Command("deposit amount=10000_00000000 source=1 target=" + account + " asset=" + asset +
                " number=" + account + asset);
      }
    }
    Step({.kind = StepKind::OPEN, .payload = std::as_bytes(std::span("T", 1))});
  }

  // Leaves account 1 long 10 at 100.
  void OpenPosition() {
    Command("create_symbol symbol=2 name=S.P base=1 quote_asset=2 taker_fee=1_000 trading");
    Command(
        "set_contract symbol=2 mark=100_00000000 fund=50 hours=8 cap=300_000 leverage=20 "
        "rate=10_000 feed=91 weight=1 feed2=92 weight2=1 feed3=93 weight3=1");
    Command("change_holding account=1 wallet value=1000_00000000");
    Command("change_holding account=2 wallet value=1000_00000000");
    for (const std::string feed : {"91", "92", "93"}) {
      Command("post_price symbol=2 number=1 feed_time=1_000_000_000 price=100_00000000 account=" +
              feed);
    }
    now_ns_ = 2 * kNsPerSecond;
    Command("tick");
    now_ns_ = 8 * kNsPerSecond;
    Command("new account=2 symbol=2 sell limit price=100 qty=10 gtc");
    Request("D|11=open|55=S.P|54=1|40=2|38=10|44=100|77=O",
            {"150=0|37=2-2|77=", "150=F|55=S.P|6=100|137=1|138=USDT"});
  }

  void Command(const std::string& line, Patterns expected = {}) {
    SCOPED_TRACE(line);
    Apply(CommandFromText(line).value());
    Expect(expected);
  }

  // Account 2 trades with itself.
  void TradeAt(const std::string& symbol_and_price, Patterns expected = {}) {
    Command("new account=2 sell limit qty=1 gtc " + symbol_and_price);
    Command("new account=2 buy limit qty=1 gtc " + symbol_and_price, expected);
  }

  // `text` is the message type, then the fields.
  void Translate(const std::string& text) {
    const std::string type = text.substr(0, text.find('|'));
    std::string body = text.substr(type.size() + 1) + "|";
    std::ranges::replace(body, '|', kSoh);
    input_.Begin(static_cast<MsgType>(PackMsgType(type))).Raw(body);
    if (type != "H" && type != "AF") {
      input_.Time(tag::kTransactTime, now_ns_);
    }
    ParseValid(input_, request_);
    TranslateRequest(request_, context_, step_);
  }

  void Submit(Patterns expected) {
    Step({.kind = step_.kind(), .payload = step_.payload(), .note = step_.note()});
    Expect(expected);
  }

  void Request(const std::string& text, Patterns expected) {
    SCOPED_TRACE(text);
    Translate(text);
    Submit(expected);
  }

  void Receive(const SessionEvent& event) {
    ASSERT_TRUE(WriteOrderMessage(event, reference_, output_));
    KeepOutput();
  }

  void Expect(Patterns expected) {
    const std::vector<std::string> received = std::exchange(received_, {});
    ASSERT_EQ(received.size(), expected.size()) << ::testing::PrintToString(received);
    for (std::size_t i = 0; i < received.size(); ++i) {
      std::istringstream pattern(expected.begin()[i]);
      for (std::string field; std::getline(pattern, field, '|');) {
        const bool is_absent = field.ends_with('=');
        const std::size_t at = received[i].find("|" + field + (is_absent ? "" : "|"));
        EXPECT_EQ(at == std::string::npos, is_absent) << field << " in " << received[i];
      }
    }
  }

  ReferenceData reference_;
  RequestContext context_{.reference = reference_};
  Message request_;
  OrderStep step_;
  std::int64_t now_ns_ = kNsPerSecond;

 private:
  void ParseValid(MessageWriter& writer, Message& message) const {
    ASSERT_TRUE(message.Parse(writer.Finish({"A", "B", 1, now_ns_})));
    const auto violation = Validate(message, Dialect::kStandard);
    EXPECT_FALSE(violation) << "tag " << violation->tag << " in " << message.bytes();
  }

  void KeepOutput() {
    Message message;
    ParseValid(output_, message);
    std::ranges::replace(received_.emplace_back(message.bytes()), kSoh, '|');
  }

  void Step(SessionStep step) {
    step.connection = connection_;
    step.number = ++number_;
    std::array<std::byte, limits::kMaxCommandBytes> buffer{};
    const auto command = EncodeSessionStep(step, buffer);
    Decode<sbe::SessionStep>(command).header().account(1);
    Apply(command);
  }

  void Apply(std::span<const std::byte> command) {
    alignas(8) std::array<std::byte, 1'024> buffer{};
    EntryBuilder entry(buffer.data(), buffer.size());
    entry.Begin(1, 1, ++entries_);
    ASSERT_TRUE(entry.Add(command));
    engine_.Apply(entries_, now_ns_, entry.Finish());
    for (const auto& event : sink_.Take()) {
      reference_.Apply(event);
      const std::uint16_t template_id = ReadMessageHeader(event).template_id;
      if (template_id == sbe::SessionEvent::sbeTemplateId()) {
        const SessionEvent own = DecodeSessionEvent(event);
        connection_ = own.connection;
        if (IsOrderMessage(own)) {
          Receive(own);
        }
      } else if (template_id == sbe::ExecutionReport::sbeTemplateId() &&
                 Decode<sbe::ExecutionReport>(event).header().account() == 1) {
        ASSERT_TRUE(WriteExecutionReport(event, reference_, output_));
        KeepOutput();
      }
    }
  }

  testing::RecordingSink sink_;
  MatchingEngine engine_{EngineLimits::ForTests(), sink_};
  MessageWriter input_{Dialect::kStandard};
  MessageWriter output_{Dialect::kStandard};
  std::vector<std::string> received_;
  std::uint32_t entries_ = 0;
  std::uint64_t connection_ = 0;
  std::uint64_t number_ = 0;
};

TEST_F(StandardOrders, FillsHaveTotalsAveragePriceAndFee) {
  Command("new account=2 symbol=1 sell limit price=100_00 qty=1_000 gtc");
  Command("new account=2 symbol=1 sell limit price=101_00 qty=2_000 gtc");
  Request("D|11=a|55=S|54=1|40=2|38=3.5|44=101.000",
          {"35=8|11=a|37=1-3|17=1-3|150=0|39=0|38=3.5|44=101|59=1|151=3.5|14=0|6=0|32=|58=",
           "150=F|39=1|32=1|31=100|527=1|851=2|136=1|137=0.001|138=BTC|139=4",
           "150=F|39=1|32=2|31=101|151=0.5|14=3|6=100.6666666667"});
  Command("new account=2 symbol=1 sell market qty=500 ioc", {"150=F|39=2|851=1|151=0|137=0"});
}

TEST_F(StandardOrders, EachOrderOptionHasItsEffect) {
  Command("new account=2 symbol=1 sell limit price=100_00 qty=2_000 gtc");
  Request("D|11=a|55=S|54=1|40=1|152=50", {"152=50|38=|44=|59=3", "39=2|32=0.5"});
  Request("D|11=a|55=S|54=1|40=2|38=9|44=100|59=4", {"59=4", "150=C|39=C|58=FILL_OR_KILL"});
  Request("D|11=a|55=S|54=1|40=2|38=9|44=99|59=3", {"59=3", "150=C|151=0"});
  Request("D|11=a|55=S|54=1|40=2|38=9|44=100|18=6", {"150=8|58=WOULD_TAKE_LIQUIDITY"});
  Request("D|11=a|55=S|54=1|40=2|38=9|44=99|18=6|111=2", {"150=0|40=2|18=6|111=2"});
  Request("D|11=b|55=S|54=2|40=2|38=1|44=99|25001=5",
          {"11=b", "11=a|150=D|39=0|378=5|151=8|32=", "11=b|150=C|39=C|58=SELF_TRADE"});
}

TEST_F(StandardOrders, ATriggeredStopIsRestated) {
  TradeAt("symbol=1 price=100_00");
  Request("D|11=a|55=S|54=1|40=4|38=1|44=90|99=101", {"150=0|40=4|99=101|44=90|636=N"});
  Request("D|11=b|55=S|54=2|40=3|38=1|99=80", {"150=0|40=3|44=|59=1"});
  Request("D|11=c|55=S|54=2|40=J|38=1|99=120", {"150=0|40=J|44="});
  Request("D|11=d|55=S|54=2|40=J|38=1|99=120|44=119", {"150=0|40=J|44=119"});
  TradeAt("symbol=1 price=101_00", {"11=a|150=D|39=0|636=Y|378=8"});
}

TEST_F(StandardOrders, AnInvalidOrderGetsOneRefusal) {
  Request("D|11=open|55=S|54=1|40=2|38=1|44=1", {"150=0"});
  const std::string order = "D|11=a|55=S|54=1|";
  const std::string limit = order + "40=2|38=1|44=1|";
  const std::pair<std::string, std::string> cases[] = {
      {"D|11=a|55=X|54=2|40=1|38=1.50", "11=a|55=X|54=2|38=1.50|103=1|58=UNKNOWN_SYMBOL"},
      {"D|11=a|54=1|40=1", "55=[N/A]|103=1"},
      {"D|11=a|55=S|54=5|40=1|38=1", "54=5|103=11"},
      {"D|11=a b|55=S|54=1|40=1|38=1", "11=a b|58=INVALID_CLIENT_ORDER_ID"},
      {order + "40=1", "103=13"},
      {order + "40=P|38=1", "103=11"},
      {order + "40=1|38=1.0001", "103=13|58=QUANTITY_NOT_ON_LOT: tag 38 has too many decimals"},
      {order + "40=1|38=-1", "103=13"},
      {order + "40=1|38=999999999999999999999999", "103=13|38="},
      {order + "40=1|38=1|44=1", "58=INVALID_PRICE"},
      {order + "40=1|38=1|18=6", "103=11"},
      {order + "40=1|38=2|111=1", "103=11"},
      {order + "40=2|38=1|44=1.001", "103=99|44=1.001"},
      {order + "40=2|38=1000|44=1000", "103=3|58=INSUFFICIENT_BALANCE"},
      {order + "40=3|38=1", "58=INVALID_TRIGGER"},
      {limit + "59=0", "103=11"},
      {limit + "18=6 G", "103=11"},
      {limit + "18=6|59=3", "103=11"},
      {limit + "99=1", "103=11"},
      {limit + "77=C", "103=11"},
      {limit + "152=1", "103=13"},
      {limit + "111=0", "103=13"}};
  for (const auto& [request, fields] : cases) {
    Request(request, {"35=8|150=8|39=8|37=NONE|" + fields});
  }
}

TEST_F(StandardOrders, ReplaceAndCancelChainTheClientIds) {
  Request("D|11=a|55=S|54=1|40=2|38=2|44=10|18=6", {"37=1-1"});
  Request("G|11=b|41=a|55=S|54=1|40=2|38=1|44=10", {"150=5|39=0|11=b|41=a|37=1-1|38=1|58="});
  Request("G|11=c|41=b|55=S|54=1|40=2|44=11", {"150=5|11=c|41=b|38=1|44=11|18=6"});
  Request("F|11=d|41=a|55=S", {"35=9|11=d|41=a|37=NONE|39=8|434=1|102=1|55="});
  for (const std::string id : {"2-1", "1", "1-", "1--1", "-", "1-99999999999999999999"}) {
    Request("F|11=d|55=S|37=" + id, {"35=9|102=1|41=NONE"});
  }
  Request("F|11=d|41=NONE|37=1-1|55=S", {"150=4|39=4|11=d|41=c|151=0"});
}

TEST_F(StandardOrders, ARefusedReplaceReportsTheOrderAsOpen) {
  Request("D|11=a|55=S|54=1|40=2|38=2|44=10", {"37=1-1"});
  Request("D|11=used|55=S|54=1|40=2|38=2|44=10", {"150=0"});
  for (const std::string fields :
       {"54=2|40=2|44=9", "54=1|40=1|38=1", "54=1|40=2|44=9.001", "54=1|40=2|44=9|38=0",
        "54=1|40=2|44=9|59=3", "54=1|40=2|44=9|18=6", "54=1|40=2|44=9|111=1",
        "54=1|40=2|44=99999"}) {
    Request("G|11=b|41=a|55=S|" + fields, {"35=9|11=b|41=a|37=1-1|39=0|434=2|102=99"});
  }
  Request("G|11=used|41=a|55=S|54=1|40=2|44=9", {"35=9|39=0|102=6"});
}

TEST_F(StandardOrders, AReplaceMayRestateOnlyWhatIsTrue) {
  OpenPosition();
  Command("activate_rules rules=9 known_by_all=9");
  TradeAt("symbol=1 price=100_00");
  const struct {
    std::string order, same, other, reason;
  } cases[] = {
      {"55=S|54=1|40=2|44=10", "18=6|111=1", "18=6|111=2", "INVALID_DISPLAY_QUANTITY"},
      {"55=S|54=1|40=2|44=10", "18=1", "18=1 6", "INVALID_ORDER_TYPE"},
      {"55=S|54=1|40=2|44=10", "25001=2", "25001=1", "INVALID_SELF_TRADE_PREVENTION"},
      {"55=S|54=1|40=4|44=10", "99=101", "99=102", "INVALID_TRIGGER"},
      {"55=S.P|54=2|40=2|44=101", "77=C", "77=O", "WRONG_HOLDING_SIDE"},
      {"55=S.P|54=1|40=2|44=99", "77=O|59=1", "59=6|126=20300101-00:00:00",
       "INVALID_TIME_IN_FORCE"},
      {"55=S.P|54=1|40=2|44=99", "59=6|126=20300101-00:00:00", "59=1", "INVALID_TIME_IN_FORCE"}};
  const std::string first(36, 'a');
  const std::string second(36, 'b');
  for (const auto& [order, same, other, reason] : cases) {
    Request("D|38=4|11=" + first + "|" + order + "|" + same, {"150=0"});
    const std::string ids = "11=" + second + "|41=" + first + "|";
    Request("G|38=3|" + ids + order + "|" + other, {ids + "35=9|39=0|58=" + reason});
    Request("G|38=3|" + ids + order + "|" + same, {ids + "150=5|38=3"});
    Request("q|11=m|530=7", {"150=4", "533=1"});
  }
}

TEST_F(StandardOrders, AContractOrderMayBeGoodTillDate) {
  OpenPosition();
  Command("activate_rules rules=9 known_by_all=9");
  const std::string order = "D|11=a|54=1|40=2|38=1|44=99|55=";
  const std::string date = "126=19700101-00:00:09.000";
  for (const std::string& wrong : std::vector<std::string>{
           "S|59=6|" + date, "S.P|59=6", "S.P|" + date, "S.P|59=6|126=19700101-00:00:08"}) {
    Request(order + wrong, {"150=8|103=11"});
  }
  Request(order + "S.P|59=6|" + date, {"150=0|59=6|111=|" + date});
  Request("H|11=a|55=S.P|54=1", {"39=0|59=6|111=|" + date});
  now_ns_ = 10 * kNsPerSecond;
  Command("tick", {"11=a|150=C|39=C"});
}

TEST_F(StandardOrders, CancelsAnOrderList) {
  const std::string list =
      "place_list account=1 symbol=1 id=list working_side=buy working_type=limit working_price=100 "
      "working_qty=5 working_tif=gtc first_side=sell first_type=limit first_price=200 first_qty=5 "
      "first_tif=gtc";
  Command(list, {"150=A|39=A|66=1000000|11=", "150=0"});
  Request("F|11=a|55=S|66=x", {"35=9|102=1"});
  Request("F|11=a|55=S|66=1000000", {"150=4|11=a", "150=4"});
  Command(list, {"150=A", "150=0"});
  Request("F|11=b|55=S|25015=list", {"150=4|11=b", "150=4"});
}

TEST_F(StandardOrders, AMassCancelKeepsToItsScope) {
  Request("D|11=a|55=S|54=1|40=2|38=1|44=10", {"150=0"});
  Request("D|11=b|55=S|54=2|40=2|38=1|44=20", {"150=0"});
  Request("q|11=m|530=1", {"35=r|531=0|532=1|533="});
  Request("q|11=m|530=3", {"530=3|531=0|532=0"});
  Request("q|11=m|530=7|55=X", {"531=0"});
  Request("q|11=m|530=7|54=5", {"531=0"});
  Request("q|11=m|530=1|55=S|54=2", {"150=4|11=b|58=CANCEL_ALL", "35=r|11=m|531=1|533=1|54=2"});
  Request("q|11=m|530=7", {"150=4|11=a", "531=7|533=1|55="});
  Request("q|11=m|530=7", {"531=7|533=0"});
}

TEST_F(StandardOrders, ReportsTheStatusOfOpenOrders) {
  Request("AF|584=all|585=7", {"150=I|17=0|37=NONE|584=all|911=0|912=Y|103="});
  Request("D|11=a|55=S|54=1|40=2|38=1|44=10", {"150=0"});
  Request("D|11=b|55=S|54=2|40=2|38=1|44=20", {"150=0"});
  Request("AF|584=one|585=1|55=S", {"11=a|911=2|912=N", "11=b|584=one|44=20|912=Y"});
  Request("AF|584=one|585=1|55=X", {"103=1|912=Y"});
  Request("AF|584=one|585=7|54=1", {"103=11|912=Y"});
  Request("H|11=a|55=S|54=1|790=s", {"150=I|17=0|39=0|37=1-1|790=s|151=1|912="});
  Request("H|11=old|37=1-2|55=S|54=2", {"11=b|39=0"});
  Request("H|11=c|55=S|54=1", {"150=I|39=8|11=c|103=5"});
}

TEST_F(StandardOrders, ReportsAnEndedOrderFromHistory) {
  const std::string status_id(64, 's');
  StoredOrder order;
  order.client_order_id = std::string(36, 'a');
  Translate("H|37=1-7|55=S|54=2|11=" + order.client_order_id + "|790=" + status_id);
  order.symbol = step_.symbol;
  order.order_id = step_.order_id;
  order.status = sbe::OrderStatus::FILLED;
  order.cumulative_quantity = 2'000;
  order.cumulative_quote = 21'00000000;
  AnswerFromHistory(order, step_);
  Submit({"150=I|39=2|37=1-7|14=2|6=10.5|11=" + order.client_order_id + "|790=" + status_id});
}

TEST_F(StandardOrders, AStaleRequestMayOnlyCancelAndADropCopyOnlyRead) {
  Request("D|11=a|55=S|54=1|40=2|38=1|44=10", {"150=0"});
  context_.is_drop_copy = true;
  Request("D|11=b|55=S|54=1|40=2|38=1|44=10", {"150=8"});
  Request("G|11=b|41=a|55=S|54=1|40=2|44=9", {"35=9|39=0"});
  Request("F|11=b|41=a|55=S", {"35=9|39=0|58=NOT_PERMITTED: a drop copy session cannot trade"});
  Request("q|11=b|530=7", {"531=0|532="});
  Request("AF|584=b|585=7", {"11=a"});
  context_.is_drop_copy = false;
  context_.is_stale = true;
  Request("D|11=b|55=S|54=1|40=2|38=1|44=10", {"150=8|103=8"});
  Request("G|11=b|41=a|55=S|54=1|40=2|44=9", {"35=9|39=0"});
  Request("F|11=b|41=a|55=S", {"150=4"});
}

TEST_F(StandardOrders, NamesTheClusterOfASymbol) {
  Request("D|11=a|55=S|54=1|40=2|38=1|44=10", {"150=0"});
  PartitionView partition("A");
  context_.partition = &partition;
  Request("D|11=b|55=S|54=1|40=1|38=1", {"58=NO_PARTITION_MAP: nothing was done, try again"});
  Request("F|11=b|41=a|55=S", {"150=4"});
  const PartitionMap map = {
      .epoch = 1,
      .clusters = {{"B", {{0, "", "", "tls://b1:9090"}, {1, "", "", "[::1]:9090"}}}},
      .symbols = {{"S", "SPOT", 1, "B"}}};
  partition.Set(std::make_shared<const PartitionState>(
      PartitionState::Parts{.map = map, .nodes = {}, .info = {}}));
  Request("D|11=b|55=S|54=1|40=1|38=1",
          {"103=1|58=WRONG_CLUSTER: the symbol trades on cluster B at b1 [::1]"});
  Request("F|11=c|41=b|55=S", {"35=j|372=F|379=c|380=2|45=6"});
  Request("H|11=b|55=S|54=1", {"35=j|372=H|379=b|380=2"});
}

TEST_F(StandardOrders, AContractStopKeepsItsClientIdWhenItTriggers) {
  OpenPosition();
  Request("D|11=a|55=S.P|54=1|40=2|38=1|44=99|77=C", {"150=8|58=NOTHING_TO_REDUCE"});
  Request("D|11=a|55=S.P|54=2|40=4|38=4|44=102|99=99|77=C", {"150=0|37=2-3|77=C|636=N"});
  TradeAt("symbol=2 price=99", {"11=a|150=D|39=0|151=4|37=2-3|198=2-6|58=TRIGGERED",
                                "11=a|150=D|39=0|151=4|37=2-6|198=2-3|636=Y|77=C"});
  Request("G|11=b|41=a|55=S.P|54=2|40=2|44=101|77=O", {"35=9|39=0"});
  Request("G|11=b|41=a|55=S.P|54=2|40=2|44=101|77=C", {"150=5|11=b|41=a"});
}

TEST_F(StandardOrders, AForcedChangeOfAPositionIsAFill) {
  OpenPosition();
  const ForcedFill fill{.bought_lots = -4,
                        .notional = 390'00000000,
                        .symbol = 2,
                        .cause = sbe::HoldingChange::DELEVERAGING};
  Receive({.kind = SessionEventKind::POSITION_CHANGED,
           .stream = 3,
           .number = 9,
           .detail = std::as_bytes(std::span(&fill, 1))});
  Expect({"150=F|39=2|37=NONE|17=S3-9|55=S.P|54=2|32=4|31=97.5|58=DELEVERAGING"});
}

TEST_F(StandardOrders, FieldsOfAnyLengthFitIntoAStep) {
  OpenPosition();
  for (const std::size_t length : {20U, 36U, 37U, 64U, 65U, 255U, 1'000U}) {
    const std::string id(length, 'x');
    const std::string echo = id.substr(0, 64);
    const std::string one = "1.000000000000000000";
    for (const std::string& symbol : {std::string("S.P"), id}) {
      const std::string rest = "|54=1|11=" + id + "|55=" + symbol;
      Request("D|40=2|77=C|38=" + one + "|44=" + one + rest, {"150=8|11=" + echo + "|44=" + one});
      Request("G|40=2|44=1|37=2-9|41=" + id + rest, {"35=9|11=" + echo + "|41=" + echo});
      Request("F|25015=" + id + "|41=" + id + rest, {"35=9|41=" + echo});
      const bool is_refused = length > (symbol == id ? 64 : 36);
      Request("H|790=" + id + rest, {(is_refused ? "35=j|379=" : "150=I|790=") + echo});
      Request("q|530=1" + rest, {"35=r|11=" + echo});
    }
  }
}

TEST_F(StandardOrders, ANoteKeepsItsStoredFormat) {
  Translate("D|11=ab|55=S|54=1|40=1");
  const OrderStep first = step_;
  const auto note = first.note();
  EXPECT_EQ(std::string_view(SbeBuffer(note.data()), note.size()),
            std::string_view("@1\0\0\2ab\0\1S\0\0\0\0", 14));
  for (std::size_t size = 0; size < note.size(); ++size) {
    EXPECT_FALSE(DecodeRequestNote(note.first(size)));
  }
  EXPECT_TRUE(RefusesOrder({.number = 2, .note = note}, request_));
  Translate("D|11=ab|55=X|54=1|40=1");
  EXPECT_FALSE(RefusesOrder({.number = 2, .note = note}, request_));
}

}  // namespace
}  // namespace lockstep::fix
