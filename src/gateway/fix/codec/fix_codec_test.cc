#include <fmt/chrono.h>
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <limits>
#include <optional>
#include <random>
#include <string>
#include <string_view>
#include <vector>

#include "base/int128.h"
#include "base/time_units.h"
#include "gateway/fix/codec/field_values.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "protocol/decimal.h"

namespace lockstep::fix {
namespace {

using enum SessionRejectReason;
using Texts = std::vector<std::string>;

constexpr std::int64_t kLeapDayNs = 1'709'251'199'123'456'789;  // 20240229-23:59:59

// Adds 8, 9 and 10 without the codec's help. "|" stands for SOH.
std::string Wire(const std::string& fields, int length_error = 0, const char* version = "FIX.4.4") {
  std::string text =
      fmt::format("8={}|9={}|{}", version, static_cast<int>(fields.size()) + length_error, fields);
  std::ranges::replace(text, '|', kSoh);
  unsigned sum = 0;
  for (const char c : text) {
    sum += static_cast<unsigned char>(c);
  }
  return text + fmt::format("10={:03}{}", sum % 256, kSoh);
}

std::string Head(const std::string& type) {
  return "35=" + type + "|34=2|49=A|52=20240229-23:59:59.123|56=B|";
}

Texts MessagesIn(const std::string& stream, std::size_t read_size) {
  Texts messages;
  std::string input;
  for (std::size_t at = 0; at < stream.size(); at += read_size) {
    input += stream.substr(at, read_size);
    for (Framed framed = FrameMessage(input); framed.size > 0; framed = FrameMessage(input)) {
      if (framed.result == Framing::kMessage) {
        messages.push_back(input.substr(0, framed.size));
      }
      input.erase(0, framed.size);
    }
  }
  return messages;
}

std::optional<Violation> Check(const std::string& fields, Dialect dialect = Dialect::kStandard) {
  const std::string bytes = Wire(fields);
  Message message;
  EXPECT_TRUE(message.Parse(bytes)) << fields;
  return Validate(message, dialect);
}

// Returns the value of the only field, and empties the writer.
std::string TakeValue(MessageWriter& writer) {
  std::string value(writer.body().substr(writer.body().find('=') + 1));
  value.pop_back();
  writer.Begin(MsgType::kNone);
  return value;
}

TEST(FixFramer, SkipsGarbageHoweverTheStreamIsCut) {
  const std::string good = Wire(Head("0"));
  const std::string old_version = Wire(Head("0"), 0, "FIX.4.1");
  std::string wrong_sum = good;
  wrong_sum[wrong_sum.size() - 2] ^= 1;
  for (const std::string& garbage :
       Texts{"", "GET / HTTP/1.1\r\n", "88=8=FI", "8=FIX.4.4\0019=x", "8=FIX.4.4\0019=\001",
             wrong_sum, good.substr(0, good.size() - 3) + kSoh, Wire(Head("0"), -9),
             Wire(Head("0"), 9) + good}) {
    for (const std::size_t read_size : {1U, 7U, 1000U}) {
      EXPECT_EQ(MessagesIn(garbage + good + old_version, read_size), (Texts{good, old_version}))
          << garbage;
    }
  }
}

TEST(FixFramer, NeverWaitsForMoreThanTheLimit) {
  const std::string largest = Wire("35=0|112=" + std::string(8158, '\xff') + "|");
  EXPECT_EQ(FrameMessage(largest).size, kMaxIncomingBytes);
  const std::string start(kUsualStart);
  for (const std::string& input : {start + "8169\001", start + std::string(30, '9'),
                                   start + std::string(kMaxIncomingBytes, '0'),
                                   start + "5\001" + std::string(kMaxIncomingBytes, 'x')}) {
    EXPECT_EQ(FrameMessage(input).result, Framing::kTooLarge);
  }
}

TEST(FixMessage, HoldsNothingOfAGarbledMessage) {
  Message message;
  for (const std::string& bytes :
       Texts{"", "10=000\001", Wire("34=1|35=0|"), Wire("35=0|4x9=A|"), Wire("35=0|=A|"),
             Wire("35=0||"), Wire("35=0|49|"), Wire("35=0|4294967345=A|")}) {
    EXPECT_FALSE(message.Parse(bytes)) << bytes;
    EXPECT_FALSE(message.Has(tag::kMsgType));
    EXPECT_TRUE(Validate(message, Dialect::kStandard));
  }
}

TEST(FixMessage, FindsEachOfTheMostFields) {
  constexpr Tag kEnd = 1000 + Message::kMaxFields - 4;
  std::string fields = "35=XCN|";
  for (Tag number = 1000; number < kEnd; ++number) {
    fields += fmt::format("{0}={0}|", number);
  }
  const std::string bytes = Wire(fields);
  Message message;
  ASSERT_TRUE(message.Parse(bytes));
  EXPECT_EQ(message.type(), MsgType::kCancelAndNewOrder);
  for (Tag number = 1000; number < kEnd; ++number) {
    ASSERT_EQ(message.Int(number), number);
  }
  EXPECT_FALSE(message.Has(kEnd));
  EXPECT_FALSE(message.Parse(Wire(fields + "1=1|")));
}

TEST(FixMessage, DataMayContainTheSeparator) {
  const std::string bytes = Wire(Head("A") + "95=7|96=a|553=b|553=c|");
  Message message;
  ASSERT_TRUE(message.Parse(bytes));
  EXPECT_EQ(message.Text(tag::kRawData), "a\001553=b");
  EXPECT_EQ(message.Text(tag::kUsername), "c");
}

TEST(FixMessage, AFieldMayStartAndEndAnywhereInABlock) {
  Message message;
  for (std::size_t offset = 1; offset <= 70; ++offset) {
    for (std::size_t size = 1; size <= 140; ++size) {
      const std::string text(offset, '\x81');
      const std::string bytes =
          Wire(fmt::format("35=A|58={}|95={}|96={}|553=c|", text, size, std::string(size, '|')));
      ASSERT_TRUE(message.Parse(bytes)) << offset << " " << size;
      ASSERT_EQ(message.fields().size(), 8U);
      ASSERT_EQ(message.Text(tag::kText), text);
      ASSERT_EQ(message.Text(tag::kRawData), std::string(size, kSoh));
      ASSERT_EQ(message.Text(tag::kUsername), "c");
    }
  }
}

TEST(FixMessage, ReadsNestedGroups) {
  const std::string bytes =
      Wire(Head("E") +
           "73=3|11=a|55=S|54=1|40=1|11=b|25010=2|25011=1|25012=0|25013=1|25011=3|25013=2|25012=2|"
           "40=1|54=1|55=S|11=c|55=S|54=1|40=1|25010=0|1385=2|25014=list|");
  Message message;
  ASSERT_TRUE(message.Parse(bytes));
  EXPECT_FALSE(Validate(message, Dialect::kBinance));
  std::string seen;
  for (const Fields order : message.Group(tag::kNoOrders)) {
    seen += order.Text(tag::kClOrdId);
    for (const Fields trigger : order.Group(tag::kNoListTriggeringInstructions)) {
      seen += trigger.Text(tag::kListTriggerTriggerIndex);
    }
  }
  EXPECT_EQ(seen, "ab02c");
}

TEST(FixValues, RefusesMalformedText) {
  for (const char* text : {"", "-", "+1", " 1", "1.0", "9223372036854775808"}) {
    EXPECT_FALSE(ParseInt(text)) << text;
  }
  for (const char* text :
       {"", "20230229-00:00:00", "20241301-00:00:00", "20240100-00:00:00", "20240101-24:00:00",
        "20240101-00:60:00", "20240101-00:00:61", "20240101-00:00:00.", "20240101-00:00:00.12"}) {
    EXPECT_FALSE(ParseTimestamp(text)) << text;
  }
  const std::string good = "20240229-23:59:59.123456789";
  EXPECT_EQ(ParseTimestamp(good), kLeapDayNs);
  for (std::size_t i = 0; i < good.size(); ++i) {
    for (const char wrong : {'/', ';', '\xcf'}) {
      EXPECT_FALSE(ParseTimestamp(std::string(good).replace(i, 1, 1, wrong))) << i;
    }
  }
  EXPECT_EQ(ParseTimestamp("00010101-00:00:00"), 0);
  EXPECT_GT(ParseTimestamp("99991231-23:59:60"), kLeapDayNs);
}

TEST(FixValidation, NamesTheReasonAndTheTag) {
  const std::string order = Head("D") + "11=a|54=1|60=20240229-00:00:00|40=2|";
  const std::string request = Head("V") + "262=a|263=1|264=0|146=1|55=S|";
  const std::string logon = Head("A") + "98=0|108=1|";
  const struct {
    std::string fields;
    Violation expected;
  } cases[] = {
      {Head("*"), {kInvalidMsgType, 0}},
      {Head(""), {kInvalidMsgType, 0}},
      {Head("XCN"), {kInvalidMsgType, 0}},
      {"35=d|34=2|49=A|", {kRequiredTagMissing, 56}},
      {Head("D"), {kRequiredTagMissing, 11}},
      {"35=D|11=a|34=2|", {kTagOutOfOrder, 34}},
      {"35=0|34=-2|", {kIncorrectDataFormat, 34}},
      {"35=0|34=9223372036854775808|", {kIncorrectDataFormat, 34}},
      {Head("0") + "43=y|", {kIncorrectDataFormat, 43}},
      {Head("0") + "122=now|", {kIncorrectDataFormat, 122}},
      {order + "10=000|", {kTagOutOfOrder, 10}},
      {order + "0=1|", {kInvalidTagNumber, 0}},
      {order + "-1=1|", {kInvalidTagNumber, static_cast<Tag>(-1)}},
      {order + "20=0|", {kInvalidTagNumber, 20}},
      {order + "5000=1|", {kInvalidTagNumber, 5000}},
      {order + "132=1|", {kTagNotDefinedForMessage, 132}},
      {order + "8013=Y|", {kTagNotDefinedForMessage, 8013}},
      {order + "167=COIN|", {kValueIncorrect, 167}},
      {order + "75=20230229|", {kIncorrectDataFormat, 75}},
      {order + "200=202401w6|", {kIncorrectDataFormat, 200}},
      {order + "200=2024|", {kIncorrectDataFormat, 200}},
      {order + "494=a|494=a|", {kTagRepeated, 494}},
      {order + "453=1|448=a|802=2|523=b|", {kIncorrectGroupCount, 802}},
      {order + "453=1|452=1|448=a|", {kGroupFieldsOutOfOrder, 452}},
      {order + "93=1|89=a|55=S|", {kTagOutOfOrder, 55}},
      {order + "89=a|", {kRequiredTagMissing, 93}},
      {Head("0") + "627=2|628=a|", {kIncorrectGroupCount, 627}},
      {order + "55=|", {kTagWithoutValue, 55}},
      {order + "40=1|", {kTagRepeated, 40}},
      {order + "35=F|", {kTagRepeated, 35}},
      {order + "38=+2|", {kIncorrectDataFormat, 38}},
      {order + "38=1e3|", {kIncorrectDataFormat, 38}},
      {order + "38=-.|", {kIncorrectDataFormat, 38}},
      {order + "38=1.2.3|", {kIncorrectDataFormat, 38}},
      {order + "59=11|", {kIncorrectDataFormat, 59}},
      {order + "59= |", {kValueIncorrect, 59}},
      {order + "18=6 ?|", {kValueIncorrect, 18}},
      {Head("AF") + "584=a|585=77|", {kValueIncorrect, 585}},
      {logon + "95=900|96=a|", {kValueIncorrect, 95}},
      {logon + "96=a|", {kRequiredTagMissing, 95}},
      {request + "267=2|269=0|", {kIncorrectGroupCount, 267}},
      {request + "267=0|269=0|", {kIncorrectGroupCount, 267}},
      {request + "267=1|269=0|55=T|", {kGroupFieldsOutOfOrder, 55}},
      {Head("W") + "268=1|270=1|269=0|", {kGroupFieldsOutOfOrder, 270}},
  };
  for (const auto& [fields, expected] : cases) {
    EXPECT_EQ(Check(fields), expected) << fields;
  }
  for (const std::string& fields :
       {order + "38=.5|44=-07.|59=0|18=6 G|", request + "267=0|", Head("d") + "320=a|",
        order + "453=2|448=a|452=011|802=1|523=b|448=c|200=202401w5|350=3|351=a|b|93=2|89=|||"}) {
    EXPECT_FALSE(Check(fields)) << fields;
  }
}

TEST(FixValidation, BinanceHasItsOwnDictionary) {
  const std::string order = Head("D") + "25000=60.5|11=a|55=S|54=1|40=2|";
  EXPECT_FALSE(Check(order, Dialect::kBinance));
  EXPECT_EQ(Check(order), (Violation{kInvalidTagNumber, 25000}));
  EXPECT_EQ(Check(order + "59=0|", Dialect::kBinance), (Violation{kValueIncorrect, 59}));
  EXPECT_EQ(Check(Head("2"), Dialect::kBinance), (Violation{kInvalidMsgType, 0}));
  EXPECT_EQ(CodeOf(kInvalidMsgType, Dialect::kBinance), 5);
  EXPECT_EQ(CodeOf(kInvalidMsgType, Dialect::kStandard), 11);
}

TEST(FixWriter, WritesOneBodyUnderSeveralHeaders) {
  MessageWriter writer(Dialect::kStandard);
  writer.Begin(MsgType::kLimitResponse).Int(7, -1).IdPair(37, 1, 20, "R").Flag(636, true);
  writer.Joined(1003, {"a", "", "b"}).Char(25001, '2').Text(58, "").Char(54, 0).Joined(58, {""});
  writer.DateOnly(272, kLeapDayNs).TimeOnly(273, kLeapDayNs).Raw("1=x\001");
  const std::string body = "7=-1|37=R1-20|636=Y|1003=ab|25001=2|272=20240229|273=23:59:59.123|1=x|";
  EXPECT_EQ(writer.Finish({"A", "B", 2, kLeapDayNs, kLeapDayNs + kNsPerHour}),
            Wire(Head("XLR") + "43=Y|122=20240229-23:59:59.123|" + body));
  EXPECT_EQ(writer.Finish({"A", "B", 2, kLeapDayNs}), Wire(Head("XLR") + body));
}

TEST(FixWriter, NoValueInjectsAField) {
  MessageWriter writer(Dialect::kStandard);
  EXPECT_EQ(TakeValue(writer.Char(tag::kSide, kSoh)), "?");
  for (std::size_t size = 1; size < 30; ++size) {
    for (std::size_t at = 0; at < size; ++at) {
      const auto with = [&](char c) { return std::string(size, 'x').replace(at, 1, 1, c); };
      ASSERT_EQ(TakeValue(writer.Text(tag::kText, with(kSoh))), with('?'));
    }
  }
}

TEST(FixWriter, HasRoomForTheLongestHeaderAndAnyBody) {
  MessageWriter writer(Dialect::kBinance);
  const std::string text(100'000, 'x');
  writer.Begin(MsgType::kLimitResponse).Text(tag::kText, text);
  const std::string_view bytes =
      writer.Finish({text, text, std::numeric_limits<std::uint64_t>::max(), kLeapDayNs, 1});
  EXPECT_EQ(FrameMessage(bytes, bytes.size()).result, Framing::kMessage);
}

TEST(FixWriter, NumbersAndTimesAgreeWithOtherFormatters) {
  MessageWriter binance(Dialect::kBinance);
  MessageWriter standard(Dialect::kStandard);
  std::mt19937_64 random(1);
  for (int i = 0; i < 20'000; ++i) {
    const std::uint64_t bits = random() >> (i % 64);
    const auto value = static_cast<std::int64_t>(i % 5 == 0 ? -bits : bits);
    ASSERT_EQ(TakeValue(binance.Int(1, bits)), std::to_string(bits));
    ASSERT_EQ(TakeValue(binance.Int(1, value)), std::to_string(value));
    std::string text = DecimalText(value, i % 9);
    ASSERT_EQ(TakeValue(binance.Decimal(1, value, i % 9)), text);
    text.erase(text.find_last_not_of('0') + 1);
    text.erase(text.find_last_not_of('.') + 1);
    ASSERT_EQ(TakeValue(standard.Decimal(1, value, i % 9)), text);

    const auto time_ns = static_cast<std::int64_t>(bits / 4);
    text = fmt::format("{:%Y%m%d-%H:%M:%S}.{:06}", fmt::gmtime(std::time_t{time_ns / kNsPerSecond}),
                       time_ns % kNsPerSecond / kNsPerUs);
    ASSERT_EQ(TakeValue(binance.Time(1, time_ns)), text);
    ASSERT_EQ(ParseTimestamp(text), time_ns - time_ns % kNsPerUs);
  }
  EXPECT_EQ(TakeValue(standard.Decimal(1, static_cast<Int128>(UInt128{1} << 127), 18)),
            "-170141183460469231731.687303715884105728");
  EXPECT_EQ(TakeValue(standard.Decimal(1, 0, 18)), "0");
  EXPECT_EQ(TakeValue(binance.Decimal(1, 100, 12)), "0.0000000001");
}

}  // namespace
}  // namespace lockstep::fix
