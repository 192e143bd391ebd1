// Writes JSON into a string, including the commas.
//
// Shape: the caller closes every object and array that it opens. Keys are trusted constants and are
// written verbatim; string values are escaped. Times are in milliseconds, or in microseconds if the
// client requests them.
#pragma once

#include <algorithm>
#include <charconv>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/ascii.h"
#include "protocol/decimal.h"

namespace lockstep {

class JsonWriter {
 public:
  explicit JsonWriter(std::string& out, bool microseconds = false)
      : out_(out), microseconds_(microseconds) {}

  void BeginObject() { Open('{'); }
  void EndObject() { Close('}'); }
  void BeginArray() { Open('['); }
  void EndArray() { Close(']'); }
  void BeginObject(std::string_view key) {
    Key(key);
    BeginObject();
  }
  void BeginArray(std::string_view key) {
    Key(key);
    BeginArray();
  }

  void Key(std::string_view key) {
    Put(key, {}, false);
    comma_ = false;
  }

  void Value(std::string_view text) { PutText({}, text); }
  void Value(const char* text) { Value(std::string_view(text)); }
  void Value(const std::string& text) { Value(std::string_view(text)); }
  void Value(bool value) { Raw(value ? "true" : "false"); }
  void Value(std::integral auto value) { PutInteger({}, value); }
  void Null() { Raw("null"); }
  // Appends text that is already a JSON value.
  void Raw(std::string_view value) {
    Comma();
    out_.append(value);
  }
  // "1.50000000"
  void Decimal(std::int64_t units, int scale) { PutDecimal({}, units, scale); }
  void Time(std::int64_t ns) { Value(TimeOf(ns)); }

  template <class Type>
  void Field(std::string_view key, const Type& value) {
    if constexpr (std::convertible_to<Type, std::string_view>) {
      PutText(key, value);
    } else if constexpr (std::integral<Type> && !std::same_as<Type, bool>) {
      PutInteger(key, value);
    } else {
      Key(key);
      Value(value);
    }
  }
  void RawField(std::string_view key, std::string_view value) { Put(key, value, false); }
  void DecimalField(std::string_view key, std::int64_t units, int scale) {
    PutDecimal(key, units, scale);
  }
  void TimeField(std::string_view key, std::int64_t ns) { PutInteger(key, TimeOf(ns)); }

  // Writes an array. `write(item)` writes the value of each element.
  void List(const auto& items, const auto& write) {
    BeginArray();
    for (const auto& item : items) {
      write(item);
    }
    EndArray();
  }
  void ListField(std::string_view key, const auto& items, const auto& write) {
    Key(key);
    List(items, write);
  }
  void ListField(std::string_view key, const auto& values) {
    ListField(key, values, [&](const auto& value) { Value(value); });
  }
  // Writes an array of objects. `write(item)` writes the members of each object.
  void Objects(const auto& items, const auto& write) {
    List(items, [&](const auto& item) {
      BeginObject();
      write(item);
      EndObject();
    });
  }
  void ObjectsField(std::string_view key, const auto& items, const auto& write) {
    Key(key);
    Objects(items, write);
  }

  // Appends `text` in quotes. Valid UTF-8 outside ASCII stays unchanged.
  static void AppendQuoted(std::string& out, std::string_view text) {
    constexpr std::string_view kHex = "0123456789abcdef";
    out.push_back('"');
    if (IsPlain(text)) {
      out.append(text);
      out.push_back('"');
      return;
    }
    for (const char c : text) {
      if (c == '"' || c == '\\') {
        out.push_back('\\');
        out.push_back(c);
      } else if (static_cast<unsigned char>(c) < 0x20) {
        out.append("\\u00");
        out.push_back(kHex[static_cast<unsigned char>(c) >> 4U]);
        out.push_back(kHex[static_cast<unsigned char>(c) & 0xFU]);
      } else {
        out.push_back(c);
      }
    }
    out.push_back('"');
  }

 private:
  void Comma() {
    if (comma_) {
      out_.push_back(',');
    }
    comma_ = true;
  }
  static bool IsPlain(std::string_view text) {
    return !HasByte(text, [](auto c) { return (c == '"') | (c == '\\') | (c < 0x20); });
  }
  [[nodiscard]] std::int64_t TimeOf(std::int64_t ns) const {
    return microseconds_ ? ns / 1'000 : ns / 1'000'000;
  }

  // These append a value, after its key if there is one.
  using OptionalKey = std::optional<std::string_view>;
  [[gnu::noinline]] void PutText(OptionalKey key, std::string_view text) {
    if (IsPlain(text)) {
      return Put(key, text, true);
    }
    Put(key, {}, false);
    AppendQuoted(out_, text);
  }
  void PutInteger(OptionalKey key, std::integral auto value) {
    char text[24];
    Put(key, {text, std::to_chars(text, text + sizeof(text), value).ptr}, false);
  }
  void PutDecimal(OptionalKey key, std::int64_t units, int scale) {
    DecimalBuffer buffer;
    Put(key, FormatDecimal(units, scale, buffer), true);
  }
  // `text` must need no escapes. One append is much cheaper than several.
  [[gnu::flatten, gnu::noinline]] void Put(OptionalKey key, std::string_view text, bool is_quoted) {
    const std::size_t begin = out_.size();
    const std::size_t max_bytes = begin + key.value_or("").size() + text.size() + 6;
    out_.resize_and_overwrite(max_bytes, [&](char* data, std::size_t /*size*/) {
      char* at = data + begin;
      const auto put_if = [&at](bool is_wanted, char c) {
        *at = c;
        at += is_wanted ? 1 : 0;
      };
      put_if(comma_, ',');
      if (key) {
        *at++ = '"';
        at = std::ranges::copy(*key, at).out;
        *at++ = '"';
        *at++ = ':';
      }
      put_if(is_quoted, '"');
      at = std::ranges::copy(text, at).out;
      put_if(is_quoted, '"');
      return static_cast<std::size_t>(at - data);
    });
    comma_ = true;
  }
  void Open(char bracket) {
    Comma();
    out_.push_back(bracket);
    comma_ = false;
  }
  void Close(char bracket) {
    out_.push_back(bracket);
    comma_ = true;
  }

  std::string& out_;
  bool microseconds_;
  bool comma_ = false;
};

// Returns `text` as a JSON string, in quotes.
[[nodiscard]] inline std::string JsonString(std::string_view text) {
  std::string quoted;
  JsonWriter::AppendQuoted(quoted, text);
  return quoted;
}

// Returns one object as text; `write` receives the JsonWriter and writes the members.
template <class Write>
[[nodiscard]] std::string JsonObject(const Write& write) {
  std::string text;
  JsonWriter json(text);
  json.BeginObject();
  write(json);
  json.EndObject();
  return text;
}

}  // namespace lockstep
