#include "protocol/events/event_json.h"

#include <cstddef>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>

#include "protocol/events/event_layout.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

template <class Value>
void WriteEventField(JsonWriter& json, std::string_view name, const Value& value) {
  if constexpr (std::is_same_v<Value, sdk::Decimal>) {
    json.DecimalField(name, value.units(), value.scale());
  } else if constexpr (std::is_enum_v<Value>) {
    const auto& names = kEnumNames<Value>.values;
    const auto index = static_cast<std::size_t>(value);
    json.Field(name, index < names.size() && !names[index].empty() ? names[index] : "UNKNOWN");
  } else {
    json.Field(name, value);
  }
}

}  // namespace

void AppendEventLine(const sdk::events::Event& event, std::string& lines) {
  JsonWriter json(lines);
  const auto write = [&](std::string_view name, const auto& value) {
    WriteEventField(json, name, value);
  };
  json.BeginObject();
  std::visit(
      [&]<class Body>(const Body& body) {
        json.Field("type", EventLayout<Body>::kName);
        json.Field("position", event.position);
        json.Field("timeNs", event.time_ns);
        ForEachField(body, write);
      },
      event.body);
  json.EndObject();
  lines.push_back('\n');
}

}  // namespace lockstep
