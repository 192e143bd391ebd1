#include "services/edge/socket_messages.h"

#include <rapidjson/document.h>
#include <rapidjson/encodings.h>
#include <rapidjson/memorystream.h>
#include <rapidjson/rapidjson.h>
#include <rapidjson/reader.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "gateway/api/cluster_routing.h"
#include "gateway/api/parameters.h"
#include "gateway/api/websocket_request.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"
#include "services/edge/merged_read.h"

namespace lockstep {
namespace {

// `write(json)` writes more parameters, and `left_out` names one to leave out.
std::string WriteRequest(const WebSocketRequest& request, std::string_view left_out,
                         const auto& write) {
  return JsonObject([&](JsonWriter& json) {
    json.RawField("id", request.id);
    json.Field("method", request.method);
    std::string params = JsonObject(write);
    params.pop_back();
    for (const Parameter& parameter : request.parameters.all()) {
      if (parameter.name != left_out) {  // a client's names need escaping
        JsonWriter::AppendQuoted(params.append(params.size() > 1 ? "," : ""), parameter.name);
        JsonWriter::AppendQuoted(params.append(":"), parameter.value);
      }
    }
    json.RawField("params", params + "}");
  });
}

std::string TextOf(const rapidjson::Value& object, const char* name) {
  const rapidjson::Value* const member = FindJsonMember(object, name);
  return member == nullptr ? "" : SerializeJson(*member);
}

// A SAX handler, which ends the parse by returning false. RapidJSON prescribes the methods' names.
class HeadHandler : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, HeadHandler> {
 public:
  HeadHandler(std::string_view text, const rapidjson::MemoryStream& stream)
      : text_(text), stream_(stream) {}

  bool StartObject() { return ++depth_ <= 2; }
  static bool StartArray() { return false; }
  bool Key(const char* name, rapidjson::SizeType length, bool /*copy*/) {
    key_.assign(name, length);
    key_end_ = stream_.Tell();
    head_.has_crossings = depth_ == 2 && key_ == "crossings";
    return depth_ == 1;
  }
  bool Default() {
    std::string_view token = text_.substr(key_end_, stream_.Tell() - key_end_);
    token.remove_prefix(std::min(token.find_first_not_of(": \t\r\n"), token.size()));
    if (key_ == "id") {
      id_ = token;
    } else if (key_ == "status") {
      status_ = token;
    }
    return id_.empty() || status_.empty();
  }

  [[nodiscard]] ResponseHead head() const {
    return status_.empty() ? head_ : ResponseHead{.id = id_, .is_ok = status_ == "200"};
  }

 private:
  std::string_view text_;
  const rapidjson::MemoryStream& stream_;
  int depth_ = 0;
  std::string key_;
  std::size_t key_end_ = 0;
  std::string_view id_;
  std::string_view status_;
  ResponseHead head_;
};

}  // namespace

std::string WithMember(std::string_view request, std::string_view member) {
  return std::string(request).insert(request.find('{') + 1, std::string(member) + ",");
}

std::string WithSymbols(const WebSocketRequest& request, const std::vector<std::string>& symbols) {
  return WriteRequest(request, "symbols",
                      [&](JsonWriter& json) { json.ListField("symbols", symbols); });
}

std::string AsFetch(std::string_view order, const std::string& id, const FundsFetch& fetch) {
  WebSocketRequest request;
  static_cast<void>(ReadWebSocketRequest(order, request));
  request.id = id;
  request.method = "order.test";
  std::string member = R"("fetch":)";
  JsonWriter::AppendQuoted(member, ToText(fetch));
  return WithMember(WriteRequest(request, {}, [](JsonWriter&) {}), member);
}

std::string WriteBalancesRequest(const std::string& id, std::uint64_t account) {
  WebSocketRequest request;
  request.id = id;
  request.method = kStreamBalancesMethod;
  return WriteRequest(request, {}, [&](JsonWriter& json) { json.Field("account", account); });
}

ResponseHead ReadResponseHead(std::string_view message) {
  rapidjson::MemoryStream stream(message.data(), message.size());
  HeadHandler handler(message, stream);
  static_cast<void>(
      rapidjson::Reader().Parse<rapidjson::kParseNumbersAsStringsFlag>(stream, handler));
  return handler.head();
}

rapidjson::Document ReadErrorData(std::string_view response) {
  const rapidjson::Document document = ParseJson(response);
  const rapidjson::Value* const error = FindJsonMember(document, "error");
  return ParseJson(error == nullptr ? "" : TextOf(*error, "data"));
}

std::vector<ClusterResponse> ReadResponses(const std::map<std::string, std::string>& texts) {
  std::vector<ClusterResponse> responses;
  for (const auto& [cluster, text] : texts) {
    const rapidjson::Document document = ParseJson(text);
    std::uint32_t status = kHttpUnavailable;
    JsonReader(document).Take("status", status);
    responses.push_back({.cluster = cluster,
                         .status = status,
                         .body = TextOf(document, status == kHttpOk ? "result" : "error"),
                         .crossings = TextOf(document, "crossings")});
  }
  return responses;
}

std::string WriteMerged(const std::map<std::string, std::string>& texts,
                        const MergedRead::Merged& merged) {
  const std::string& like =
      std::next(texts.begin(), static_cast<std::ptrdiff_t>(merged.like))->second;
  return JsonObject([&](JsonWriter& json) {
    json.RawField("id", ReadResponseHead(like).id);
    json.Field("status", merged.status);
    json.RawField(merged.status == kHttpOk ? "result" : "error", merged.body);
    if (const std::string limits = TextOf(ParseJson(like), "rateLimits"); !limits.empty()) {
      json.RawField("rateLimits", limits);
    }
  });
}

std::string WriteUnavailable(const std::string& id, const std::string& error) {
  return JsonObject([&](JsonWriter& json) {
    json.RawField("id", id);
    json.Field("status", kHttpUnavailable);
    json.RawField("error", error);
  });
}

}  // namespace lockstep
