#include "services/edge/redundant_stream.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "gateway/streams/stream_payload.h"
#include "services/edge/stream_numbers.h"

namespace lockstep {
namespace {

constexpr std::string_view kSymbol = "\"s\":\"";
// Two messages with the same value differ only in these members: timestamps and book update ids.
constexpr std::array<std::string_view, 5> kVolatileKeys = {
    "\"E\":", "\"O\":", "\"C\":", "\"u\":", "\"lastUpdateId\":"};

std::string_view SymbolOf(std::string_view element) {
  const std::size_t at = element.find(kSymbol);
  const std::string_view rest =
      at == std::string_view::npos ? std::string_view() : element.substr(at + kSymbol.size());
  return rest.substr(0, rest.find('"'));
}

// [a,b,…]
std::string JoinArray(const std::vector<std::string>& elements) {
  std::string array = "[";
  for (const std::string& element : elements) {
    array.append(array.size() == 1 ? "" : ",").append(element);
  }
  return array + "]";
}

}  // namespace

RedundantStream::RedundantStream(std::string_view name) : is_periodic_(name.contains("markPrice")) {
  const std::string_view kind = name.substr(name.find('@') + 1);
  if (name.contains("forceOrder")) {
    form_ = Form::kEvents;
    key_ = "\"E\":";
    is_exact_ = false;
  } else if (name.starts_with('!')) {
    form_ = Form::kArray;
    part_name_ = is_periodic_                      ? "@markPrice"
                 : name.starts_with("!bookTicker") ? "@bookTicker"
                                                   : "@value";
  } else if (const std::string_view key = SequenceKeyOf(name); !key.empty()) {
    form_ = key == kLastUpdateKey ? Form::kDiffs : Form::kEvents;
    key_ = key;
  } else if (kind == "bookTicker") {
    form_ = Form::kBestPrices;
    key_ = "\"u\":";
  } else if (kind.starts_with("depth")) {
    key_ = name.contains(".p@") ? "\"u\":" : "\"lastUpdateId\":";
  } else {
    key_ = "\"E\":";
    is_exact_ = is_periodic_;  // a mark price carries engine time
  }
}

std::string RedundantStream::ValueOf(std::string_view payload) const {
  std::string value(payload);
  if (is_periodic_) {
    return value;
  }
  for (const std::string_view key : kVolatileKeys) {
    if (const std::size_t at = value.find(key); at != std::string::npos) {
      const std::size_t digits = at + key.size();
      value.erase(digits, value.find_first_not_of("0123456789", digits) - digits);
    }
  }
  return value;
}

std::int64_t RedundantStream::BehindSince() const {
  return buffered_.empty() || form_ == Form::kValue ? INT64_MAX : buffered_.front().arrived_ns;
}

bool RedundantStream::IsWholeValue(std::string_view payload) const {
  return form_ == Form::kArray ? SplitTickerArray(payload).size() == parts_.size()
                               : IsValueStream();
}

RedundantStream& RedundantStream::PartOf(std::string_view element) {
  auto& part = parts_[std::string(SymbolOf(element))];
  if (part == nullptr) {
    part = std::make_unique<RedundantStream>(part_name_);
  }
  return *part;
}

std::string RedundantStream::Next(std::int64_t number, std::string payload) {
  if (form_ == Form::kDiffs) {
    BeginAfter(last_, payload);
  }
  last_ = number;
  return payload;
}

std::optional<std::string> RedundantStream::OnPrimary(std::string_view payload) {
  if (form_ == Form::kArray) {
    std::vector<std::string> changed;
    for (const std::string_view element : SplitTickerArray(payload)) {
      if (auto next = PartOf(element).OnPrimary(element)) {
        changed.push_back(std::move(*next));
      }
    }
    return changed.empty() ? std::nullopt : std::optional(JoinArray(changed));
  }
  const std::int64_t number = NumberIn(payload, key_);
  if (number == 0) {
    return std::string(payload);
  }
  if (is_exact_ && number <= last_) {
    return std::nullopt;
  }
  while (!buffered_.empty() && buffered_.front().number <= number) {
    buffered_.pop_front();
  }
  if (IsValueStream()) {
    std::string value = ValueOf(payload);
    // The other line may have started with the same value and a later number.
    if (!buffered_.empty() && ValueOf(buffered_.front().payload) == value) {
      buffered_.pop_front();
    }
    if (value == last_value_) {
      last_ = number;
      return std::nullopt;
    }
    last_value_ = std::move(value);
  }
  return Next(number, std::string(payload));
}

void RedundantStream::OnBackup(std::string_view payload, std::int64_t now_ns) {
  if (form_ == Form::kArray) {
    for (const std::string_view element : SplitTickerArray(payload)) {
      PartOf(element).OnBackup(element, now_ns);
    }
    return;
  }
  const std::int64_t number = NumberIn(payload, key_);
  if (number <= last_) {
    return;
  }
  if (IsValueStream()) {
    if (ValueOf(payload) == (buffered_.empty() ? last_value_ : ValueOf(buffered_.back().payload))) {
      return;
    }
    if (form_ == Form::kValue) {
      buffered_.clear();  // only the newest value matters
    }
  }
  buffered_.push_back({.number = number, .arrived_ns = now_ns, .payload = std::string(payload)});
  if (buffered_.size() > kMaxBuffered) {
    buffered_.pop_front();
  }
}

std::vector<std::string> RedundantStream::Switch() {
  std::vector<std::string> next;
  for (const auto& [symbol, part] : parts_) {
    std::ranges::move(part->Switch(), std::back_inserter(next));
  }
  if (!next.empty()) {
    return {JoinArray(next)};
  }
  for (Buffered& buffered : std::exchange(buffered_, {})) {
    if (IsValueStream()) {
      std::string value = ValueOf(buffered.payload);
      if (value == last_value_) {
        continue;
      }
      last_value_ = std::move(value);
    }
    next.push_back(Next(buffered.number, std::move(buffered.payload)));
  }
  return next;
}

}  // namespace lockstep
