#include "services/store/etcd/etcd_json.h"

#include <rapidjson/document.h>

#include <utility>

#include "auth/crypto/base64.h"
#include "base/strings.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

using Json = rapidjson::Value;

std::string ToBase64(std::string_view bytes) {
  return Base64Encode(std::as_bytes(std::span(bytes)), Base64Form::kStandard);
}

std::optional<std::string> FromBase64(std::string_view text) {
  return Base64Decode(text, Base64Form::kStandard).transform([](const auto& bytes) {
    return std::string(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  });
}

// An absent member stands for zero or empty.
std::int64_t Number(const Json& object, const char* name) {
  return LeadingNumber<std::int64_t>(FindJsonString(object, name));
}

bool Flag(const Json& object, const char* name) {
  const Json* const value = FindJsonMember(object, name);
  return value != nullptr && value->IsBool() && value->GetBool();
}

std::int64_t RevisionOf(const Json& response) {
  const Json* const header = FindJsonMember(response, "header");
  return header == nullptr ? 0 : Number(*header, "revision");
}

template <class Visit>
void ForEach(const Json& object, const char* name, const Visit& visit) {
  const Json* const list = FindJsonMember(object, name);
  if (list != nullptr && list->IsArray()) {
    for (const Json& item : list->GetArray()) {
      visit(item);
    }
  }
}

// Parses an etcd response and passes it to `read`, which returns false if the response is malformed.
template <class Response, class Read>
Result<Response> Parse(std::string_view json, const Read& read) {
  const rapidjson::Document document = ParseJson(json);
  Response response{};
  if (document.HasParseError() || !document.IsObject() || !read(document, response)) {
    return Error(StatusCode::kCorruption, "the server's response is not etcd's JSON");
  }
  return response;
}

bool ReadRecord(const Json& from, EtcdRecord& to) {
  auto key = FromBase64(FindJsonString(from, "key"));
  auto value = FromBase64(FindJsonString(from, "value"));
  if (!key || !value) {
    return false;
  }
  to = {.key = std::move(*key),
        .value = std::move(*value),
        .created = Number(from, "create_revision"),
        .modified = Number(from, "mod_revision")};
  return true;
}

bool ReadRecords(const Json& response, std::vector<EtcdRecord>& to) {
  bool ok = true;
  ForEach(response, "kvs",
          [&](const Json& item) { ok = ReadRecord(item, to.emplace_back()) && ok; });
  return ok;
}

void WriteKeys(JsonWriter& json, const EtcdKeys& keys) {
  json.Field("key", ToBase64(keys.key));
  if (!keys.end.empty()) {
    json.Field("range_end", ToBase64(keys.end));
  }
}

// 64-bit numbers are written as strings.
void WriteNumber(JsonWriter& json, const char* name, std::int64_t number) {
  if (number != 0) {
    json.Field(name, std::to_string(number));
  }
}

// Writes {"<kind>":{…}}, one step of a transaction.
template <class Write>
void WriteStep(JsonWriter& json, const char* kind, const Write& write) {
  json.BeginObject();
  json.BeginObject(kind);
  write();
  json.EndObject();
  json.EndObject();
}

}  // namespace

EtcdKeys KeysWithPrefix(std::string prefix) {
  std::string end = prefix;
  while (!end.empty() && end.back() == '\xFF') {
    end.pop_back();
  }
  if (end.empty()) {
    return {.key = prefix.empty() ? std::string(1, '\0') : std::move(prefix),
            .end = std::string(1, '\0')};  // up to the last key
  }
  end.back() = static_cast<char>(static_cast<unsigned char>(end.back()) + 1U);
  return {.key = std::move(prefix), .end = std::move(end)};
}

std::string RangeJson(const EtcdRead& read) {
  return JsonObject([&](JsonWriter& json) {
    WriteKeys(json, read.keys);
    WriteNumber(json, "limit", read.limit);
    WriteNumber(json, "min_mod_revision", read.modified_since);
    WriteNumber(json, "revision", read.at);
    if (read.by_revision) {
      json.Field("sort_target", "MOD");
      json.Field("sort_order", "ASCEND");
    }
  });
}

Result<EtcdRecords> ParseRange(std::string_view json) {
  return Parse<EtcdRecords>(json, [](const Json& response, EtcdRecords& to) {
    to.revision = RevisionOf(response);
    return to.revision != 0 && ReadRecords(response, to.records);
  });
}

std::string TransactionJson(std::span<const EtcdCondition> conditions,
                            std::span<const EtcdWrite> writes, const EtcdMark& mark) {
  return JsonObject([&](JsonWriter& json) {
    json.ObjectsField("compare", conditions, [&](const EtcdCondition& condition) {
      json.Field("key", ToBase64(condition.key));
      json.Field("target", "MOD");
      json.Field("result", "EQUAL");
      json.Field("mod_revision", std::to_string(condition.modified));
    });
    json.BeginArray("success");
    for (const EtcdWrite& write : writes) {
      WriteStep(json, write.value ? "request_put" : "request_delete_range", [&] {
        json.Field("key", ToBase64(write.key));
        if (write.value) {
          json.Field("value", ToBase64(*write.value));
        }
      });
    }
    WriteStep(json, "request_put", [&] {
      json.Field("key", ToBase64(mark.key));
      json.Field("value", ToBase64(mark.value));
      WriteNumber(json, "lease", mark.lease);
    });
    json.EndArray();
    json.BeginArray("failure");
    WriteStep(json, "request_range", [&] { json.Field("key", ToBase64(mark.key)); });
    json.EndArray();
  });
}

Result<EtcdTransaction> ParseTransaction(std::string_view json) {
  return Parse<EtcdTransaction>(json, [](const Json& response, EtcdTransaction& to) {
    to.commit = {.done = Flag(response, "succeeded"), .revision = RevisionOf(response)};
    bool ok = to.commit.revision != 0;
    if (!to.commit.done) {
      ForEach(response, "responses", [&](const Json& item) {
        std::vector<EtcdRecord> records;
        const Json* const range = FindJsonMember(item, "response_range");
        ok = range != nullptr && ReadRecords(*range, records) && ok;
        if (!records.empty()) {
          to.mark = std::move(records.front());
        }
      });
    }
    return ok;
  });
}

std::string LeaseJson(std::int64_t seconds) {
  return JsonObject([&](JsonWriter& json) { WriteNumber(json, "TTL", seconds); });
}

Result<std::int64_t> ParseLease(std::string_view json) {
  return Parse<std::int64_t>(json, [](const Json& response, std::int64_t& to) {
    to = Number(response, "ID");
    return to != 0;
  });
}

std::string WatchJson(const EtcdKeys& keys, std::int64_t from_revision) {
  return JsonObject([&](JsonWriter& json) {
    json.BeginObject("create_request");
    WriteKeys(json, keys);
    WriteNumber(json, "start_revision", from_revision);
    json.EndObject();
  });
}

Result<EtcdWatchLine> ParseWatchLine(std::string_view json) {
  return Parse<EtcdWatchLine>(json, [](const Json& response, EtcdWatchLine& to) {
    if (const Json* const error = FindJsonMember(response, "error"); error != nullptr) {
      to.end = FindJsonString(*error, "message");
      if (to.end.empty()) {
        to.end = "no reason given";
      }
      return true;
    }
    const Json* const result = FindJsonMember(response, "result");
    if (result == nullptr) {
      return false;
    }
    to.revision = RevisionOf(*result);
    to.created = Flag(*result, "created");
    to.is_behind = Number(*result, "compact_revision") != 0;
    bool ok = to.is_behind || !Flag(*result, "canceled");
    ForEach(*result, "events", [&](const Json& item) {
      EtcdEvent& event = to.events.emplace_back();
      const Json* const record = FindJsonMember(item, "kv");
      event.deleted = FindJsonString(item, "type") == "DELETE";
      ok = record != nullptr && ReadRecord(*record, event.record) && ok;
    });
    return ok;
  });
}

EtcdError ParseEtcdError(std::string_view json) {
  const rapidjson::Document document = ParseJson(json);
  if (document.HasParseError() || !document.IsObject()) {
    return {.code = 0, .message = std::string(json.substr(0, 200))};
  }
  const Json* const code = FindJsonMember(document, "code");
  return {.code = code != nullptr && code->IsInt() ? code->GetInt() : 0,
          .message = std::string(FindJsonString(document, "message"))};
}

}  // namespace lockstep
