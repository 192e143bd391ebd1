#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cctype>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <map>
#include <random>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

#include "base/os/text_file.h"
#include "protocol/events/event_json.h"
#include "protocol/events/event_layout.h"
#include "protocol/events/event_sbe.h"
#include "testing/support/directories.h"

namespace lockstep {
namespace {

using AnyBody = decltype(sdk::events::Event::body);

void ForEachBody(const auto& visit) {
  [&]<std::size_t... kIndex>(std::index_sequence<kIndex...>) {
    (visit(std::variant_alternative_t<kIndex, AnyBody>()), ...);
  }(std::make_index_sequence<std::variant_size_v<AnyBody>>());
}

std::string LineOf(const sdk::events::Event& event) {
  std::string line;
  AppendEventLine(event, line);
  return line;
}

// One event of each type, in which every field differs from its default. Appends their lines too.
std::string SampleFrames(std::string& lines) {
  std::string frames;
  std::int64_t number = 0;
  ForEachBody([&](auto body) {
    ForEachField(body, [&]<class Value>(std::string_view name, Value& value) {
      if constexpr (std::is_same_v<Value, std::string>) {
        value = name;
      } else if constexpr (std::is_same_v<Value, sdk::Decimal>) {
        value = sdk::Decimal(-++number, 10);
      } else {
        value = static_cast<Value>(std::is_enum_v<Value> ? 2 : ++number);
      }
    });
    const sdk::events::Event event{.position = 8, .time_ns = 9, .body = body};
    AppendEventFrame(event, frames);
    lines += LineOf(event);
  });
  return frames;
}

TEST(EventFormatTest, EveryFieldSurvivesSbe) {
  std::string lines;
  const std::string frames = SampleFrames(lines);
  std::string decoded;
  for (std::string_view rest = frames; !rest.empty();) {
    sdk::events::Event event;
    ASSERT_EQ(TakeEventFrame(rest, event).value_or(false), true);
    decoded += LineOf(event);
  }
  EXPECT_EQ(decoded, lines);
}

TEST(EventFormatTest, TextStaysTextInJson) {
  const sdk::events::Posting posting{.amount = {-150, 2},
                                     .asset = "A",
                                     .book = "",
                                     .counter_book = "",
                                     .reason = "",
                                     .note = "\"}\n{"};
  EXPECT_EQ(LineOf({.position = 1, .time_ns = 2, .body = posting}),
            R"({"type":"posting","position":1,"timeNs":2,"account":0,"reference":0,)"
            R"("amount":"-1.50000000","asset":"A","book":"","counterBook":"","reason":"",)"
            R"("note":"\"}\u000a{"})"
            "\n");
}

TEST(EventFormatTest, AReaderSkipsWhatALaterVersionHasAdded) {
  std::string frames;
  AppendEventFrame({.body = sdk::events::Account{.account = 7}}, frames);
  frames += "more";
  frames[3] = static_cast<char>(frames[3] + 4);  // the frame's length
  frames[6] = static_cast<char>(frames[6] + 1);  // the block's
  std::string unknown = frames;
  unknown[8] = 99;
  frames.insert(0, unknown);
  std::string_view rest = frames;
  sdk::events::Event event;
  EXPECT_EQ(TakeEventFrame(rest, event).value_or(true), false);
  EXPECT_EQ(TakeEventFrame(rest, event).value_or(false), true);
  EXPECT_EQ(std::get<sdk::events::Account>(event.body).account, 7U);
  EXPECT_TRUE(rest.empty());
}

TEST(EventFormatTest, DamagedFramesAreRefusedOrRead) {
  std::string lines;
  const std::string frames = SampleFrames(lines);
  std::mt19937 random(1);
  int refusals = 0;
  for (int round = 0; round < 3'000; ++round) {
    std::string damaged = frames.substr(0, frames.size() - random() % 2 * (random() % 50));
    damaged[random() % damaged.size()] = static_cast<char>(random());
    std::string_view rest = damaged;
    for (sdk::events::Event event; !rest.empty();) {
      if (!TakeEventFrame(rest, event)) {
        ++refusals;
        break;
      }
      ASSERT_TRUE(LineOf(event).ends_with("}\n"));
    }
  }
  EXPECT_GT(refusals, 1'000);
}

class SchemaText {
 public:
  template <class Body>
  void Add(Body body) {
    std::string name(EventLayout<Body>::kName);
    name[0] = static_cast<char>(std::toupper(name[0]));
    messages_ +=
        fmt::format("  <sbe:message name=\"{}\" id=\"{}\">\n", name, EventLayout<Body>::kId);
    int id = 0;
    const auto add = [&]<class Value>(std::string_view field, const Value& /*value*/) {
      messages_ += fmt::format("    <{} name=\"{}\" id=\"{}\" type=\"{}\"/>\n",
                               std::is_same_v<Value, std::string> ? "data" : "field", field, ++id,
                               TypeOf<Value>());
    };
    add("position", std::int64_t{0});
    add("timeNs", std::int64_t{0});
    ForEachField(body, add);
    messages_ += "  </sbe:message>\n";
  }

  [[nodiscard]] std::string Finish() const {
    std::string text = fmt::format(kHead, kEventSchemaId);
    for (const auto& [name, values] : enums_) {
      text += fmt::format("    <enum name=\"{}\" encodingType=\"uint8\">\n{}    </enum>\n", name,
                          values);
    }
    return text + "  </types>\n" + messages_ + "</sbe:messageSchema>\n";
  }

 private:
  static constexpr std::string_view kHead = R"(<?xml version="1.0" encoding="UTF-8"?>
<!-- The event stream: see docs/trade/events.md. include/lockstep/events.h describes each field. Generated: src/protocol/events/README.md says how. -->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="lockstep.events" id="{}" version="0" byteOrder="littleEndian">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="Text">
      <type name="length" primitiveType="uint16"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <composite name="Decimal">
      <type name="mantissa" primitiveType="int64"/>
      <type name="exponent" primitiveType="int8"/>
    </composite>
)";

  template <class Value>
  std::string_view TypeOf() {
    if constexpr (std::is_same_v<Value, std::string>) {
      return "Text";
    } else if constexpr (std::is_same_v<Value, sdk::Decimal>) {
      return "Decimal";
    } else if constexpr (sizeof(Value) == 8) {
      return std::is_signed_v<Value> ? "int64" : "uint64";
    } else {
      std::string& values = enums_[kEnumNames<Value>.type] = "";
      for (std::size_t value = 0; const std::string_view name : kEnumNames<Value>.values) {
        values += name.empty()
                      ? ""
                      : fmt::format("      <validValue name=\"{}\">{}</validValue>\n", name, value);
        ++value;
      }
      return kEnumNames<Value>.type;
    }
  }

  std::map<std::string_view, std::string> enums_;
  std::string messages_;
};

TEST(EventFormatTest, TheSchemaAndThePageHaveEveryField) {
  const std::string root = testing_support::SourceDirectory();
  const std::string path = root + "/schema/lockstep-events.xml";
  SchemaText schema;
  ForEachBody([&](auto body) { schema.Add(body); });
  if (std::getenv("LOCKSTEP_WRITE_DOCS") != nullptr) {
    std::ofstream(path) << schema.Finish();
  }
  EXPECT_EQ(ReadWholeTextFile(path).value_or(""), schema.Finish());

  const std::string page = ReadWholeTextFile(root + "/docs/trade/events.md").value_or("");
  ForEachBody([&]<class Body>(Body body) {
    const std::size_t at = page.rfind(fmt::format("\n| `{}` |", EventLayout<Body>::kName));
    ASSERT_NE(at, std::string::npos) << EventLayout<Body>::kName;
    const std::string row = page.substr(at, page.find('\n', at + 1) - at);
    ForEachField(body, [&](std::string_view name, const auto& /*value*/) {
      EXPECT_TRUE(row.contains(fmt::format("`{}`", name))) << name << row;
    });
  });
}

}  // namespace
}  // namespace lockstep
