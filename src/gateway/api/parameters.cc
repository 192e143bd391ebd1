#include "gateway/api/parameters.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/os/text_encoding.h"

namespace lockstep {
namespace {

bool IsPlain(std::string_view text) {
  return !HasByte(text, [](auto c) { return (c == '%') | (c == '+') | (c >= 0x80); });
}

// Most names differ in length or in the first letter, which saves the memcmp call.
bool IsSameName(std::string_view left, std::string_view right) {
  return left.size() == right.size() &&
         (left.empty() || (left.front() == right.front() && left == right));
}

std::uint64_t BitOf(std::string_view name) {
  const std::size_t hash = name.empty()
                               ? 0
                               : 5 * name.size() + static_cast<std::uint8_t>(name.front()) +
                                     3 * std::size_t{static_cast<std::uint8_t>(name.back())};
  return std::uint64_t{1} << hash % 64;
}

}  // namespace

void Parameters::Add(std::string_view name, std::string_view value) {
  list_.push_back({.name = name, .value = value, .was_read = false});
  names_ |= BitOf(name);
}

void Parameters::Rename(Parameter& parameter, std::string_view name) {
  parameter.name = name;
  names_ |= BitOf(name);
}

void Parameters::RemoveEmpty() {
  list_.erase(std::ranges::remove(list_, std::string_view(), &Parameter::value).begin(),
              list_.end());
}

std::optional<std::string_view> Parameters::Decode(std::string_view text) {
  std::string decoded;
  decoded.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '+') {
      decoded.push_back(' ');
    } else if (text[i] != '%') {
      decoded.push_back(text[i]);
    } else {
      const int high = i + 2 < text.size() ? HexDigit(text[i + 1]) : -1;
      const int low = high < 0 ? -1 : HexDigit(text[i + 2]);
      if (low < 0) {
        return std::nullopt;
      }
      decoded.push_back(static_cast<char>(high * 16 + low));
      i += 2;
    }
  }
  if (FindInvalidUtf8(decoded) != std::string_view::npos) {
    return std::nullopt;
  }
  return buffers_.emplace_back(std::move(decoded));
}

std::optional<ApiError> Parameters::AddUrlEncoded(std::string_view text) {
  const std::size_t earlier = list_.size();
  const bool is_plain = IsPlain(text);
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('&'), text.size());
    const std::string_view pair = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (pair.empty()) {
      continue;
    }
    const std::size_t equals = std::min(pair.find('='), pair.size());
    std::optional name = pair.substr(0, equals);
    std::optional value = pair.substr(std::min(equals + 1, pair.size()));
    if (!is_plain) {
      name = Decode(*name);
      value = Decode(*value);
    }
    if (!name || !value) {
      return MakeError(ErrorKind::kIllegalEncoding);
    }
    const Parameter* const known = Find(*name);
    if (known == nullptr) {
      if (list_.size() == kMaxParameters) {
        return MakeError(ErrorKind::kTooManyParameters);
      }
      Add(*name, *value);
    } else if (static_cast<std::size_t>(known - list_.data()) >= earlier) {
      return MakeError(ErrorKind::kDuplicateParameter);
    }
  }
  return std::nullopt;
}

std::optional<ApiError> Parameters::AddUrlEncoded(std::string_view query, std::string_view body) {
  std::optional<ApiError> error = AddUrlEncoded(query);
  return error ? error : AddUrlEncoded(body);
}

bool Parameters::AddCopy(std::string_view name, std::string_view value) {
  if (list_.size() == kMaxParameters || Has(name)) {
    return false;
  }
  const std::string_view kept_name = buffers_.emplace_back(name);
  const std::string_view kept_value = buffers_.emplace_back(value);
  Add(kept_name, kept_value);
  return true;
}

Parameters Parameters::Copy() const {
  Parameters copy;
  for (const Parameter& parameter : list_) {
    if (copy.AddCopy(parameter.name, parameter.value)) {
      copy.list_.back().was_read = parameter.was_read;
    }
  }
  return copy;
}

Parameter* Parameters::Find(std::string_view name) {
  if ((names_ & BitOf(name)) == 0) {
    return nullptr;
  }
  for (Parameter& parameter : list_) {
    if (IsSameName(parameter.name, name)) {
      return &parameter;
    }
  }
  return nullptr;
}

bool Parameters::Has(std::string_view name) const {
  return (names_ & BitOf(name)) != 0 &&
         std::ranges::any_of(list_, [name](const Parameter& parameter) {
           return IsSameName(parameter.name, name);
         });
}

}  // namespace lockstep
