// Reads the members of one JSON object and remembers the first one that is missing or has a wrong
// type. So the caller reads a whole record first and checks once.
//
// Lifetime: that of the document.
// Threads: one at a time.
#pragma once

#include <rapidjson/document.h>

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"

namespace lockstep {

class JsonReader {
 public:
  explicit JsonReader(const rapidjson::Value& object) : object_(object) {}

  // ---- required members ----

  // Null: there is no such member.
  const rapidjson::Value* Find(const char* name) {
    const rapidjson::Value* const value = Look(name);
    return value == nullptr ? Miss(name) : value;
  }
  std::string Text(const char* name) {
    const rapidjson::Value* value = Find(name);
    if (value == nullptr || !value->IsString()) {
      Miss(name);
      return {};
    }
    return {value->GetString(), value->GetStringLength()};
  }
  std::int64_t Number(const char* name) {
    const rapidjson::Value* value = Find(name);
    if (value == nullptr || !value->IsInt64()) {
      Miss(name);
      return 0;
    }
    return value->GetInt64();
  }
  bool Flag(const char* name) {
    const rapidjson::Value* value = Find(name);
    return value != nullptr && value->IsBool() && value->GetBool();
  }
  // Calls `take(reader)` for each object of a list. If one of them lacks a member, wrong() names it
  // as "name.member".
  template <class Take>
  void ForEach(const char* name, const Take& take) {
    ForEachOf(Find(name), name, take);
  }
  // The same for a list that the caller has already found.
  template <class Take>
  void ForEachOf(const rapidjson::Value* list, const char* name, const Take& take) {
    if (list == nullptr || !list->IsArray()) {
      Miss(name);
      return;
    }
    for (const rapidjson::Value& one : list->GetArray()) {
      JsonReader reader(one);
      take(reader);
      if (wrong_.empty() && !reader.wrong_.empty()) {
        wrong_ = std::string(name) + "." + reader.wrong_;
      }
    }
  }

  // ---- optional members: `to` stays unchanged if the member is missing ----

  void Take(const char* name, std::string& to) const {
    if (const auto* const value = Look(name); value != nullptr && value->IsString()) {
      to.assign(value->GetString(), value->GetStringLength());
    }
  }
  void Take(const char* name, std::int64_t& to) const {
    if (const auto* const value = Look(name); value != nullptr && value->IsInt64()) {
      to = value->GetInt64();
    }
  }
  void Take(const char* name, std::uint64_t& to) const {
    if (const auto* const value = Look(name); value != nullptr && value->IsUint64()) {
      to = value->GetUint64();
    }
  }
  void Take(const char* name, std::uint32_t& to) const {
    if (const auto* const value = Look(name); value != nullptr && value->IsUint()) {
      to = value->GetUint();
    }
  }
  void Take(const char* name, bool& to) const {
    if (const auto* const value = Look(name); value != nullptr && value->IsBool()) {
      to = value->GetBool();
    }
  }
  void Take(const char* name, std::vector<std::string>& to) const {
    if (const auto* const value = Look(name); value != nullptr && value->IsArray()) {
      for (const rapidjson::Value& one : value->GetArray()) {
        to.emplace_back(one.IsString() ? one.GetString() : "");
      }
    }
  }

  template <class Read>
  void TakeEach(const char* name, const Read& read) const {
    if (const auto* const value = Look(name); value != nullptr && value->IsArray()) {
      for (const rapidjson::Value& one : value->GetArray()) {
        read(JsonReader(one));
      }
    }
  }

  // Empty: all required members were there and valid.
  [[nodiscard]] const std::string& wrong() const { return wrong_; }

 private:
  [[nodiscard]] const rapidjson::Value* Look(const char* name) const {
    if (!object_.IsObject()) {
      return nullptr;
    }
    const auto found = object_.FindMember(name);
    return found == object_.MemberEnd() ? nullptr : &found->value;
  }
  const rapidjson::Value* Miss(const char* name) {
    wrong_ = wrong_.empty() ? name : wrong_;
    return nullptr;
  }

  const rapidjson::Value& object_;
  std::string wrong_;
};

// Reads a record. `read(reader, record)` returns its own Status; an error there takes precedence
// over missing members.
// kCorruption: `text` is not a JSON object or lacks a required member. `what` names the text in the
// message.
template <class Record, class Read>
[[nodiscard]] Result<Record> ReadJson(std::string_view text, std::string_view what,
                                      const Read& read) {
  rapidjson::Document document;
  document.Parse(text.data(), text.size());
  if (document.HasParseError() || !document.IsObject()) {
    return Error(StatusCode::kCorruption, std::string(what) + " is not a JSON object");
  }
  JsonReader reader(document);
  Record record;
  if (Status own = read(reader, record); !own.ok()) {
    return std::unexpected(std::move(own));
  }
  if (!reader.wrong().empty()) {
    return Error(StatusCode::kCorruption, std::string(what) + " has no valid " + reader.wrong());
  }
  return record;
}

}  // namespace lockstep
