#include "protocol/text/exchange_info_parts.h"

#include <rapidjson/document.h>

#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

Result<ExchangeInfoParts> SplitExchangeInfo(std::string_view json) {
  const rapidjson::Document document = ParseJson(json);
  if (document.HasParseError() || !document.IsObject()) {
    return Error(StatusCode::kCorruption, "exchangeInfo is not a JSON object");
  }
  JsonReader reader(document);
  const rapidjson::Value* const limits = reader.Find("rateLimits");
  const rapidjson::Value* const symbols = reader.Find("symbols");
  if (limits == nullptr || symbols == nullptr || !symbols->IsArray()) {
    return Error(StatusCode::kCorruption, "exchangeInfo has no rateLimits or symbols");
  }
  ExchangeInfoParts parts{.rate_limits = SerializeJson(*limits), .symbols = {}};
  parts.symbols.reserve(symbols->Size());
  for (const rapidjson::Value& element : symbols->GetArray()) {
    JsonReader symbol(element);
    parts.symbols.push_back({.symbol = symbol.Text("symbol"),
                             .status = symbol.Text("status"),
                             .json = SerializeJson(element)});
    if (!symbol.wrong().empty()) {
      return Error(StatusCode::kCorruption, "exchangeInfo: a symbol has no " + symbol.wrong());
    }
  }
  return parts;
}

std::string JoinExchangeInfo(const ExchangeInfoParts& parts, std::int64_t now_ns) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("timezone", "UTC");
    json.TimeField("serverTime", now_ns);
    json.RawField("rateLimits", parts.rate_limits.empty() ? "[]" : parts.rate_limits);
    json.RawField("exchangeFilters", "[]");
    json.ListField("symbols", parts.symbols,
                   [&](const ListedSymbol& symbol) { json.Raw(symbol.json); });
  });
}

}  // namespace lockstep
