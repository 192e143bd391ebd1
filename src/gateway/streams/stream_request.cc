#include "gateway/streams/stream_request.h"

#include <rapidjson/encodings.h>
#include <rapidjson/error/en.h>
#include <rapidjson/memorystream.h>
#include <rapidjson/rapidjson.h>
#include <rapidjson/reader.h>

#include <array>
#include <cstddef>
#include <utility>

#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// Valid requests are nested at most 2 deep.
constexpr int kMaxDepth = 16;
// A UUID needs 36 bytes.
constexpr std::size_t kMaxIdBytes = 128;
constexpr std::size_t kMaxIdDigits = 20;

struct JsonValue {
  enum class Kind : std::uint8_t { kAbsent, kNull, kBool, kNumber, kString, kArray, kObject };
  Kind kind = Kind::kAbsent;
  bool boolean = false;
  std::string text = {};  // a number verbatim, a string decoded
};

// Collects the three relevant fields while the reader validates the whole text. The reader is
// iterative, so nothing recurses.
class Collector : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, Collector> {
 public:
  using Kind = JsonValue::Kind;

  bool Null() { return Collect({.kind = Kind::kNull}); }
  bool Bool(bool value) { return Collect({.kind = Kind::kBool, .boolean = value}); }
  bool RawNumber(const char* text, rapidjson::SizeType length, bool) {
    return Collect({.kind = Kind::kNumber, .text = std::string(text, length)});
  }
  bool String(const char* text, rapidjson::SizeType length, bool) {
    return Collect({.kind = Kind::kString, .text = std::string(text, length)});
  }
  bool Key(const char* text, rapidjson::SizeType length, bool) {
    if (depth_ == 1) {
      key_.assign(text, length);
    }
    return true;
  }
  bool StartObject() { return Enter({.kind = Kind::kObject}); }
  bool EndObject(rapidjson::SizeType) { return Leave(); }
  bool StartArray() { return Enter({.kind = Kind::kArray}); }
  bool EndArray(rapidjson::SizeType) { return Leave(); }

  JsonValue root;
  JsonValue method;
  JsonValue id;
  JsonValue params;
  std::vector<JsonValue> elements;  // of params

 private:
  bool Collect(JsonValue value) {
    if (depth_ == 0) {
      root = std::move(value);
    } else if (depth_ == 1 && root.kind == Kind::kObject) {
      if (key_ == "method") {
        method = std::move(value);
      } else if (key_ == "id") {
        id = std::move(value);
      } else if (key_ == "params") {
        params = std::move(value);
        elements.clear();
      }
    } else if (depth_ == 2 && key_ == "params" && params.kind == Kind::kArray) {
      elements.push_back(std::move(value));
    }
    return true;
  }
  bool Enter(JsonValue value) {
    Collect(std::move(value));
    return ++depth_ <= kMaxDepth;
  }
  bool Leave() {
    --depth_;
    return true;
  }

  int depth_ = 0;
  std::string key_;  // the current key of the outermost object
};

using Kind = JsonValue::Kind;

bool IsInteger(std::string_view text) {
  if (text.starts_with('-')) {
    text.remove_prefix(1);
  }
  return text.size() <= kMaxIdDigits && text.find_first_not_of("0123456789") == text.npos;
}

// Returns the id as the response echoes it, or nullopt if the id is invalid.
std::optional<std::string> ToResponseId(const JsonValue& id) {
  switch (id.kind) {
    case Kind::kAbsent:
    case Kind::kNull:
      return "null";
    case Kind::kNumber:
      return IsInteger(id.text) ? std::optional(id.text) : std::nullopt;
    case Kind::kString:
      return id.text.size() <= kMaxIdBytes ? std::optional(JsonString(id.text)) : std::nullopt;
    default:
      return std::nullopt;
  }
}

std::optional<StreamMethod> ParseMethod(std::string_view name) {
  constexpr std::array<std::pair<std::string_view, StreamMethod>, 5> kMethods = {
      {{"SUBSCRIBE", StreamMethod::kSubscribe},
       {"UNSUBSCRIBE", StreamMethod::kUnsubscribe},
       {"LIST_SUBSCRIPTIONS", StreamMethod::kListSubscriptions},
       {"SET_PROPERTY", StreamMethod::kSetProperty},
       {"GET_PROPERTY", StreamMethod::kGetProperty}}};
  for (const auto& [text, method] : kMethods) {
    if (text == name) {
      return method;
    }
  }
  return std::nullopt;
}

// Moves the parameters into `request`, or returns why they are invalid for the method.
std::optional<StreamRequestError> ReadParameters(Collector& collected, StreamRequest& request) {
  const auto error = [&](int code, std::string text) {
    return StreamRequestError{.code = code, .text = std::move(text), .id = request.id};
  };
  std::vector<JsonValue>& elements = collected.elements;
  const bool names =
      request.method == StreamMethod::kSubscribe || request.method == StreamMethod::kUnsubscribe;
  if (request.method == StreamMethod::kListSubscriptions) {
    return std::nullopt;
  }
  if (collected.params.kind == Kind::kAbsent) {
    return error(2, "Invalid request: missing field `params`");
  }
  if (collected.params.kind != Kind::kArray) {
    return error(2, "Invalid request: params must be an array");
  }
  if (names) {
    for (JsonValue& element : elements) {
      if (element.kind != Kind::kString) {
        return error(2, "Invalid request: a stream name must be a string");
      }
      request.names.push_back(std::move(element.text));
    }
    return std::nullopt;
  }
  const std::size_t expected_count = request.method == StreamMethod::kSetProperty ? 2 : 1;
  if (elements.size() != expected_count) {
    return error(2, elements.size() > expected_count ? "Invalid request: too many parameters"
                                                     : "Invalid request: too few parameters");
  }
  if (elements[0].kind != Kind::kString) {
    return error(2, "Invalid request: property name must be a string");
  }
  if (elements[0].text != "combined") {
    return error(0, "Unknown property");
  }
  if (expected_count == 2) {
    if (elements[1].kind != Kind::kBool) {
      return error(1, "Invalid value type: expected Boolean");
    }
    request.combined = elements[1].boolean;
  }
  return std::nullopt;
}

}  // namespace

std::expected<StreamRequest, StreamRequestError> ParseStreamRequest(std::string_view text) {
  Collector collected;
  rapidjson::Reader reader;
  rapidjson::MemoryStream stream(text.data(), text.size());
  constexpr unsigned kFlags =
      rapidjson::kParseIterativeFlag | rapidjson::kParseNumbersAsStringsFlag;
  const rapidjson::ParseResult parsed = reader.Parse<kFlags>(stream, collected);
  if (parsed.IsError() && parsed.Code() != rapidjson::kParseErrorTermination) {
    return std::unexpected(StreamRequestError{
        .code = 3,
        .text = std::string("Invalid JSON: ") + rapidjson::GetParseError_En(parsed.Code()) +
                " At byte " + std::to_string(parsed.Offset()) + "."});
  }
  const auto error = [](std::string why, std::string id = "null") {
    return std::unexpected(StreamRequestError{
        .code = 2, .text = "Invalid request: " + std::move(why), .id = std::move(id)});
  };
  if (parsed.IsError()) {
    return error("nested too deeply");
  }
  if (collected.root.kind != Kind::kObject) {
    return error("not an object");
  }
  std::optional<std::string> id = ToResponseId(collected.id);
  if (!id) {
    return error("request ID must be an integer, a short string or null");
  }
  StreamRequest request;
  request.id = std::move(*id);
  if (collected.method.kind == Kind::kAbsent) {
    return error("missing field `method`", request.id);
  }
  if (collected.method.kind != Kind::kString) {
    return error("method must be a string", request.id);
  }
  const std::optional<StreamMethod> method = ParseMethod(collected.method.text);
  if (!method) {
    return error(
        "unknown variant, expected one of `SUBSCRIBE`, `UNSUBSCRIBE`, "
        "`LIST_SUBSCRIPTIONS`, `SET_PROPERTY`, `GET_PROPERTY`",
        request.id);
  }
  request.method = *method;
  if (auto problem = ReadParameters(collected, request)) {
    return std::unexpected(std::move(*problem));
  }
  return request;
}

std::string StreamResultText(std::string_view result_json, std::string_view id) {
  return std::string(R"({"result":)").append(result_json).append(R"(,"id":)").append(id) + '}';
}

std::string StreamErrorText(const StreamRequestError& error) {
  return R"({"error":{"code":)" + std::to_string(error.code) + R"(,"msg":)" +
         JsonString(error.text) + R"(},"id":)" + error.id + "}";
}

}  // namespace lockstep
