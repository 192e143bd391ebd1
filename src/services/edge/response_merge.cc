#include "services/edge/response_merge.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "gateway/api/endpoint.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"
#include "services/edge/balance_sums.h"

namespace lockstep {
namespace {

using Json = rapidjson::Value;

// "[1,2]" → "1,2". Returns empty for an empty array or a non-array.
std::string_view ArrayContents(std::string_view array) {
  const std::size_t open = array.find_first_not_of(" \t\r\n");
  const std::size_t close = array.find_last_not_of(" \t\r\n");
  if (open == std::string_view::npos || array[open] != '[' || array[close] != ']') {
    return {};
  }
  return array.substr(open + 1, close - open - 1);
}

Json* GetMember(Json& object, const char* name) {
  return const_cast<Json*>(FindJsonMember(object, name));
}

// Returns the first response that is an object, after calling `add(first, other)` for each later
// one.
template <class Add>
rapidjson::Document FoldObjects(const std::vector<std::string>& responses, const Add& add) {
  rapidjson::Document first;
  for (const std::string& response : responses) {
    if (!first.IsObject()) {
      first = ParseJson(response);
      continue;
    }
    rapidjson::Document document = ParseJson(response);
    if (!document.HasParseError() && document.IsObject()) {
      add(first, document);
    }
  }
  return first;
}

void WriteSum(JsonWriter& json, const BalanceSums::value_type& sum) {
  json.Field("asset", sum.first);
  json.Field("free", FormatSum(sum.second.free));
  json.Field("locked", FormatSum(sum.second.locked));
}

// The first response, with the sums and the latest updateTime.
std::string MergeAccounts(const std::vector<std::string>& responses, BalanceSums& sums) {
  rapidjson::Document merged = FoldObjects(responses, [&](rapidjson::Document& first, Json& other) {
    AddBalances(FindJsonMember(other, "balances"), {"asset"}, sums);
    Json* const time = GetMember(first, "updateTime");
    const Json* const other_time = FindJsonMember(other, "updateTime");
    if (time != nullptr && other_time != nullptr && time->IsInt64() && other_time->IsInt64()) {
      time->SetInt64(std::max(time->GetInt64(), other_time->GetInt64()));
    }
  });
  if (!merged.IsObject()) {
    return "{}";
  }
  AddBalances(FindJsonMember(merged, "balances"), {"asset"}, sums);
  return JsonObject([&](JsonWriter& json) {
    for (const auto& [name, value] : merged.GetObject()) {
      if (JsonStringView(name) == "balances") {
        json.ObjectsField("balances", sums, [&](const auto& sum) { WriteSum(json, sum); });
      } else {
        json.RawField(JsonStringView(name), SerializeJson(value));
      }
    }
  });
}

std::string MergeUserAssets(const std::vector<std::string>& responses, BalanceSums& sums) {
  const rapidjson::Document rows = ParseJson(MergeArrays(responses));
  AddBalances(&rows, {"asset"}, sums);
  std::erase_if(sums, [](const auto& sum) { return (sum.second.free | sum.second.locked) == 0; });
  std::string merged;
  JsonWriter json(merged);
  json.Objects(sums, [&](const auto& sum) {
    WriteSum(json, sum);
    for (const char* const name : {"freeze", "ipoable", "btcValuation"}) {
      json.Field(name, "0");
    }
  });
  return merged;
}

std::string MergeCoins(const std::vector<std::string>& responses, BalanceSums& sums,
                       bool is_known) {
  const rapidjson::Document rows = ParseJson(MergeArrays(responses));
  AddBalances(&rows, {"coin"}, sums);
  rapidjson::Document coins = ParseJson(responses.front());
  if (!coins.IsArray()) {
    return "[]";
  }
  for (Json& coin : coins.GetArray()) {
    const BalanceSum& sum = sums[std::string(FindJsonString(coin, "coin"))];
    for (const auto& [name, units] :
         {std::pair("free", sum.free), std::pair("locked", sum.locked)}) {
      if (Json* const member = GetMember(coin, name)) {
        *member = is_known ? Json(FormatSum(units).c_str(), coins.GetAllocator()) : Json();
      }
    }
  }
  return SerializeJson(coins);
}

}  // namespace

ResponseMerge FindMerge(EndpointId id) {
  switch (id) {
    case EndpointId::kExchangeInfo:
      return &MergeExchangeInfo;
    case EndpointId::kAssetDetail:
      return &MergeObjects;
    case EndpointId::kDelistSchedule:
      return &MergeDelistSchedules;
    case EndpointId::kOrderList:
      return &TakeFirst;
    case EndpointId::kCancelAllAfter:
      return &TakeCommon;
    case EndpointId::kOpenOrderLists:
    case EndpointId::kAllOrderLists:
    case EndpointId::kOpenOrders:
    case EndpointId::kTradeFees:
    case EndpointId::kTicker24h:
    case EndpointId::kTickerPrice:
    case EndpointId::kBookTicker:
      return &MergeArrays;
    default:
      return nullptr;
  }
}

std::string TakeFirst(const std::vector<std::string>& responses) { return responses.front(); }

std::string TakeCommon(const std::vector<std::string>& responses) { return responses.front(); }

std::string MergeArrays(const std::vector<std::string>& responses) {
  std::string merged = "[";
  for (const std::string& response : responses) {
    const std::string_view inner = ArrayContents(response);
    if (!inner.empty()) {
      merged.append(merged.size() > 1 ? "," : "").append(inner);
    }
  }
  return merged + "]";
}

std::string MergeObjects(const std::vector<std::string>& responses) {
  return SerializeJson(FoldObjects(responses, [](rapidjson::Document& first, Json& other) {
    auto& allocator = first.GetAllocator();
    for (const auto& [name, value] : other.GetObject()) {
      if (!first.HasMember(name)) {
        first.AddMember(Json(name, allocator), Json(value, allocator), allocator);
      }
    }
  }));
}

std::string MergeBalances(EndpointId id, const std::vector<std::string>& responses,
                          const BalanceSums* corrections) {
  BalanceSums sums = corrections == nullptr ? BalanceSums() : *corrections;
  return id == EndpointId::kAccount ? MergeAccounts(responses, sums)
         : id == EndpointId::kCoins ? MergeCoins(responses, sums, corrections != nullptr)
                                    : MergeUserAssets(responses, sums);
}

std::string MergeDelistSchedules(const std::vector<std::string>& responses) {
  std::map<std::int64_t, std::vector<std::string>> schedule;
  for (const std::string& response : responses) {
    if (const rapidjson::Document rows = ParseJson(response); rows.IsArray()) {
      for (const Json& row : rows.GetArray()) {
        JsonReader reader(row);
        reader.Take("symbols", schedule[reader.Number("delistTime")]);
      }
    }
  }
  std::string merged;
  JsonWriter json(merged);
  json.Objects(schedule, [&](const auto& delisting) {
    json.Field("delistTime", delisting.first);
    json.ListField("symbols", delisting.second);
  });
  return merged;
}

std::string MergeExchangeInfo(const std::vector<std::string>& responses) {
  const rapidjson::Document merged =
      FoldObjects(responses, [](rapidjson::Document& first, Json& other) {
        Json* const symbols = GetMember(first, "symbols");
        const Json* const others = FindJsonMember(other, "symbols");
        if (symbols != nullptr && others != nullptr && symbols->IsArray() && others->IsArray()) {
          for (const Json& symbol : others->GetArray()) {
            symbols->PushBack(Json(symbol, first.GetAllocator()), first.GetAllocator());
          }
        }
      });
  return SerializeJson(merged);
}

}  // namespace lockstep
