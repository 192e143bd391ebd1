#include "services/edge/payment_merge.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

struct TimedRow {
  std::uint64_t time_ns;
  std::string json;
};

struct MergedPage {
  std::string rows;   // a JSON array
  std::size_t total;  // of all pages
};

std::uint64_t NumberOf(const rapidjson::Value* value) {
  return value != nullptr && value->IsUint64() ? value->GetUint64() : 0;
}

// Returns false, and adds nothing, if the response is not a part.
bool AddRows(const rapidjson::Value& part, std::vector<TimedRow>& into) {
  const rapidjson::Value* const times = FindJsonMember(part, "times");
  const rapidjson::Value* const rows = FindJsonMember(part, "rows");
  if (times == nullptr || rows == nullptr || !times->IsArray() || !rows->IsArray() ||
      times->Size() != rows->Size()) {
    return false;
  }
  for (rapidjson::SizeType i = 0; i < rows->Size(); ++i) {
    into.push_back({NumberOf(&(*times)[i]), SerializeJson((*rows)[i])});
  }
  return true;
}

std::optional<MergedPage> MergeParts(const std::vector<std::string>& responses) {
  const rapidjson::Document first = ParseJson(responses.front());
  std::vector<TimedRow> rows;
  if (!AddRows(first, rows)) {
    return std::nullopt;
  }
  for (const std::string& response : std::span(responses).subspan(1)) {
    AddRows(ParseJson(response), rows);
  }
  std::ranges::stable_sort(rows, std::greater(), &TimedRow::time_ns);
  const auto at_most = [&first](const char* name, std::size_t max) {
    return std::min<std::size_t>(NumberOf(FindJsonMember(first, name)), max);
  };
  MergedPage page{.rows = {}, .total = at_most("depth", rows.size())};
  const std::size_t skip = at_most("skip", page.total);
  JsonWriter json(page.rows);
  json.List(std::span(rows).subspan(skip, at_most("limit", page.total - skip)),
            [&](const TimedRow& row) { json.Raw(row.json); });
  return page;
}

}  // namespace

std::string MergePayments(const std::vector<std::string>& responses) {
  const auto page = MergeParts(responses);
  return page ? page->rows : responses.front();
}

std::string MergeFiatOrders(const std::vector<std::string>& responses) {
  const auto page = MergeParts(responses);
  if (!page) {
    return responses.front();
  }
  return JsonObject([&](JsonWriter& json) {
    json.Field("code", "000000");
    json.Field("message", "success");
    json.RawField("data", page->rows);
    json.Field("total", page->total);
    json.Field("success", true);
  });
}

}  // namespace lockstep
