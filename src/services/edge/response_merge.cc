#include "services/edge/response_merge.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "gateway/api/endpoint.h"
#include "protocol/decimal.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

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

// Returns units of 10^-8. An asset with few decimals can have more of them than 64 bits hold.
Int128 ReadUnits(const Json& balance, const char* name) {
  const std::string_view text = FindJsonString(balance, name);
  const std::size_t point = std::min(text.find('.'), text.size());
  std::int64_t whole = 0;
  std::int64_t fraction = 0;
  static_cast<void>(ParseDecimal(text.substr(0, point), 0, whole));
  static_cast<void>(ParseDecimal(text.substr(point), kTextDecimals, fraction));
  return Int128{whole} * PowerOfTen(kTextDecimals) + (text.starts_with('-') ? -fraction : fraction);
}

struct Amounts {
  Int128 free = 0;
  Int128 locked = 0;
};

void AddBalances(const Json& account, std::map<std::string, Amounts>& into) {
  const Json* const balances = FindJsonMember(account, "balances");
  if (balances == nullptr || !balances->IsArray()) {
    return;
  }
  for (const Json& balance : balances->GetArray()) {
    if (const Json* const asset = FindJsonMember(balance, "asset");
        asset != nullptr && asset->IsString()) {
      Amounts& amounts = into[asset->GetString()];
      amounts.free += ReadUnits(balance, "free");
      amounts.locked += ReadUnits(balance, "locked");
    }
  }
}

Json ToDecimal(Int128 units, rapidjson::Document::AllocatorType& allocator) {
  constexpr std::int64_t kOne = PowerOfTen(kTextDecimals);
  const Int128 magnitude = units < 0 ? -units : units;
  const std::string text = fmt::format("{}{}.{:08}", units < 0 ? "-" : "", magnitude / kOne,
                                       static_cast<std::int64_t>(magnitude % kOne));
  return Json(text.c_str(), static_cast<rapidjson::SizeType>(text.size()), allocator);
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

}  // namespace

ResponseMerge FindMerge(EndpointId id) {
  switch (id) {
    case EndpointId::kAccount:
      return &MergeAccounts;
    case EndpointId::kUserAssets:
      return &MergeUserAssets;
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

std::string MergeAccounts(const std::vector<std::string>& responses) {
  std::map<std::string, Amounts> sums;
  rapidjson::Document merged = FoldObjects(responses, [&](rapidjson::Document& first, Json& other) {
    AddBalances(other, sums);
    Json* const time = GetMember(first, "updateTime");
    const Json* const other_time = FindJsonMember(other, "updateTime");
    if (time != nullptr && other_time != nullptr && time->IsInt64() && other_time->IsInt64()) {
      time->SetInt64(std::max(time->GetInt64(), other_time->GetInt64()));
    }
  });
  if (!merged.IsObject()) {
    return "{}";
  }
  AddBalances(merged, sums);
  auto& allocator = merged.GetAllocator();
  Json balances(rapidjson::kArrayType);
  for (const auto& [asset, amounts] : sums) {
    Json balance(rapidjson::kObjectType);
    balance.AddMember("asset", Json(asset.c_str(), allocator), allocator);
    balance.AddMember("free", ToDecimal(amounts.free, allocator), allocator);
    balance.AddMember("locked", ToDecimal(amounts.locked, allocator), allocator);
    balances.PushBack(balance, allocator);
  }
  merged.RemoveMember("balances");
  merged.AddMember("balances", balances, allocator);
  return SerializeJson(merged);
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

std::string MergeUserAssets(const std::vector<std::string>& responses) {
  rapidjson::Document rows = ParseJson(MergeArrays(responses));
  if (!rows.IsArray()) {
    return "[]";
  }
  std::map<std::string, Json*> firsts;
  for (Json& row : rows.GetArray()) {
    const auto [first, is_new] = firsts.emplace(FindJsonString(row, "asset"), &row);
    for (const char* const name : {"free", "locked"}) {
      if (Json* const sum = GetMember(*first->second, name); !is_new && sum != nullptr) {
        *sum =
            ToDecimal(ReadUnits(*first->second, name) + ReadUnits(row, name), rows.GetAllocator());
      }
    }
  }
  Json merged(rapidjson::kArrayType);
  for (const auto& [asset, row] : firsts) {
    merged.PushBack(*row, rows.GetAllocator());
  }
  return SerializeJson(merged);
}

std::string MergeResults(const std::vector<std::string>& responses, ResponseMerge merge) {
  constexpr int kOk = 200;
  std::vector<std::string> results;
  const std::string* rejection = nullptr;
  rapidjson::Document merged = FoldObjects(responses, [](rapidjson::Document&, const Json&) {});
  for (const std::string& response : responses) {
    const rapidjson::Document document = ParseJson(response);
    const Json* const status = FindJsonMember(document, "status");
    const Json* const result = FindJsonMember(document, "result");
    const bool succeeded = status != nullptr && status->IsInt() && status->GetInt() == kOk;
    if (succeeded && result != nullptr) {
      results.push_back(SerializeJson(*result));
    } else if (rejection == nullptr) {
      rejection = &response;
    }
  }
  if (merge == &TakeFirst && !results.empty()) {
    rejection = nullptr;
  }
  if (rejection != nullptr || merge == nullptr) {
    return rejection != nullptr ? *rejection : responses.front();
  }
  rapidjson::Document result = ParseJson(merge(results));
  GetMember(merged, "result")->Swap(result);  // every response has a result
  return SerializeJson(merged);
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
