// Reads the members of one JSON object and remembers the first that is missing or has the wrong
// type, so the caller can read a whole record and check for errors once.
//
// Lifetime: must not outlive the document.
// Threads: not thread-safe.
#pragma once

#include <rapidjson/document.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

// RapidJSON parses, copies and writes values recursively, so this limit protects the stack.
inline constexpr int kMaxJsonDepth = 64;

// The document has a parse error unless `text` is exactly one JSON value within kMaxJsonDepth.
[[nodiscard]] rapidjson::Document ParseJson(std::string_view text);
// The same, but returns whether the text was valid.
[[nodiscard]] bool ParseJson(std::string_view text, rapidjson::Document& document);

// For a message from other software, whose unknown members are ignored. Numbers become strings with
// their original digits. Any depth is accepted, so never copy or serialize the document's values.
[[nodiscard]] rapidjson::Document ParseForeignJson(std::string_view text);

[[nodiscard]] std::string SerializeJson(const rapidjson::Value& value);

[[nodiscard]] inline std::string_view JsonStringView(const rapidjson::Value& string) {
  return {string.GetString(), string.GetStringLength()};
}

// Returns null if `object` is not an object, or has no such member.
[[nodiscard]] inline const rapidjson::Value* FindJsonMember(const rapidjson::Value& object,
                                                            const char* name) {
  if (!object.IsObject()) {
    return nullptr;
  }
  const auto found = object.FindMember(name);
  return found == object.MemberEnd() ? nullptr : &found->value;
}

// Returns empty if the member is missing or is not a string.
[[nodiscard]] inline std::string_view FindJsonString(const rapidjson::Value& object,
                                                     const char* name) {
  const rapidjson::Value* const value = FindJsonMember(object, name);
  return value != nullptr && value->IsString() ? JsonStringView(*value) : std::string_view();
}

class JsonReader {
 public:
  explicit JsonReader(const rapidjson::Value& object) : object_(object) {}

  // ---- required members ----

  // Returns null if there is no such member.
  const rapidjson::Value* Find(const char* name) {
    const rapidjson::Value* const value = Lookup(name);
    return value == nullptr ? MarkMissing(name) : value;
  }
  std::string Text(const char* name) {
    const rapidjson::Value* value = Find(name);
    if (value == nullptr || !value->IsString()) {
      MarkMissing(name);
      return {};
    }
    return {value->GetString(), value->GetStringLength()};
  }
  std::int64_t Number(const char* name) {
    const rapidjson::Value* value = Find(name);
    if (value == nullptr || !value->IsInt64()) {
      MarkMissing(name);
      return 0;
    }
    return value->GetInt64();
  }
  bool Flag(const char* name) {
    const rapidjson::Value* value = Find(name);
    return value != nullptr && value->IsBool() && value->GetBool();
  }
  // Calls `visit(reader)` for each object in an array. If an object lacks a member, wrong() reports
  // it as "name.member".
  template <class Visit>
  void ForEach(const char* name, const Visit& visit) {
    ForEachOf(Find(name), name, visit);
  }
  // Like ForEach, for an array that the caller has already found.
  template <class Visit>
  void ForEachOf(const rapidjson::Value* list, const char* name, const Visit& visit) {
    if (list == nullptr || !list->IsArray()) {
      MarkMissing(name);
      return;
    }
    for (const rapidjson::Value& element : list->GetArray()) {
      JsonReader reader(element);
      visit(reader);
      if (wrong_.empty() && !reader.wrong_.empty()) {
        wrong_ = std::string(name) + "." + reader.wrong_;
      }
    }
  }

  // ---- optional members: `to` stays unchanged if the member is missing ----

  void Take(const char* name, std::string& to) const {
    if (const auto* const value = Lookup(name); value != nullptr && value->IsString()) {
      to.assign(value->GetString(), value->GetStringLength());
    }
  }
  void Take(const char* name, std::int64_t& to) const {
    if (const auto* const value = Lookup(name); value != nullptr && value->IsInt64()) {
      to = value->GetInt64();
    }
  }
  void Take(const char* name, std::uint64_t& to) const {
    if (const auto* const value = Lookup(name); value != nullptr && value->IsUint64()) {
      to = value->GetUint64();
    }
  }
  void Take(const char* name, std::uint32_t& to) const {
    if (const auto* const value = Lookup(name); value != nullptr && value->IsUint()) {
      to = value->GetUint();
    }
  }
  void Take(const char* name, bool& to) const {
    if (const auto* const value = Lookup(name); value != nullptr && value->IsBool()) {
      to = value->GetBool();
    }
  }
  void Take(const char* name, std::vector<std::string>& to) const {
    if (const auto* const value = Lookup(name); value != nullptr && value->IsArray()) {
      for (const rapidjson::Value& element : value->GetArray()) {
        to.emplace_back(element.IsString() ? element.GetString() : "");
      }
    }
  }

  template <class Read>
  void TakeEach(const char* name, const Read& read) const {
    if (const auto* const value = Lookup(name); value != nullptr && value->IsArray()) {
      for (const rapidjson::Value& element : value->GetArray()) {
        read(JsonReader(element));
      }
    }
  }

  // The first missing or invalid required member; empty if there is none.
  [[nodiscard]] const std::string& wrong() const { return wrong_; }

 private:
  [[nodiscard]] const rapidjson::Value* Lookup(const char* name) const {
    return FindJsonMember(object_, name);
  }
  const rapidjson::Value* MarkMissing(const char* name) {
    wrong_ = wrong_.empty() ? name : wrong_;
    return nullptr;
  }

  const rapidjson::Value& object_;
  std::string wrong_;
};

// Reads a record. An error from `read(reader, record)` takes precedence over missing members.
// kCorruption: `text` is not a JSON object or lacks a required member; the message calls it `what`.
template <class Record, class Read>
[[nodiscard]] Result<Record> ReadJson(std::string_view text, std::string_view what,
                                      const Read& read) {
  rapidjson::Document document;
  if (!ParseJson(text, document) || !document.IsObject()) {
    return Error(StatusCode::kCorruption, std::string(what) + " is not a JSON object");
  }
  JsonReader reader(document);
  Record record;
  LOCKSTEP_RETURN_IF_ERROR(read(reader, record));
  if (!reader.wrong().empty()) {
    return Error(StatusCode::kCorruption, std::string(what) + " has no valid " + reader.wrong());
  }
  return record;
}

}  // namespace lockstep
