#include "apps/bots/replay/bitstamp_reader.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "base/os/text_encoding.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

enum Column : std::uint8_t { kId, kTime, kVenueTime, kPrice, kVolume, kAction, kDirection };

constexpr int kPriceScale = 2;
constexpr int kAmountScale = 8;
constexpr std::array<std::string_view, 3> kActionWords = {"created", "changed", "deleted"};
constexpr std::array<TapeAction, 3> kActions = {TapeAction::kAdd, TapeAction::kChange,
                                                TapeAction::kCancel};
constexpr std::array<std::string_view, 2> kDirections = {"bid", "ask"};
constexpr std::array<TableColumn, 7> kColumns = {
    {{.name = "id"},
     {.name = "timestamp"},
     {.name = "exchange.timestamp", .may_be_missing = true},
     {.name = "price"},
     {.name = "volume"},
     {.name = "action", .words = kActionWords},
     {.name = "direction", .words = kDirections}}};

constexpr std::string_view kOrderEvent = "order_";

// Returns the member's text exactly as written, or "" if it is absent. Prefers "<name>_str", which
// holds the exact value of a number.
std::string_view MemberText(const rapidjson::Value& object, const char* name) {
  for (const std::string& one : {std::string(name) + "_str", std::string(name)}) {
    const auto member = object.FindMember(one.c_str());
    if (member != object.MemberEnd() && member->value.IsString()) {
      return {member->value.GetString(), member->value.GetStringLength()};
    }
  }
  return {};
}

std::string FieldErrorText(const char* name, std::string_view text, std::string_view why) {
  return std::string(name) + " '" + PrintableText(text) + "' " + std::string(why);
}

std::string ReadNumber(const rapidjson::Value& object, const char* name, int scale,
                       std::int64_t& value) {
  const std::string_view text = MemberText(object, name);
  const std::string_view problem = ParseNumber(text, scale, DecimalSign::kPoint, value);
  return problem.empty() ? std::string() : FieldErrorText(name, text, problem);
}

// The text before the JSON: a timestamp and an event name, only a timestamp, or nothing.
struct Prefix {
  std::string_view time;
  std::string_view name;
};

Prefix ParsePrefix(std::string_view text) {
  Prefix prefix;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of(" \t"), text.size());
    const std::string_view word = text.substr(0, end);
    if (!word.empty()) {
      (word.front() >= '0' && word.front() <= '9' ? prefix.time : prefix.name) = word;
    }
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return prefix;
}

// Events that are not about a single order. Connection events start with "bts:".
bool IsOther(std::string_view event) {
  return event == "trade" || event == "order_book" || event.starts_with("bts:");
}

}  // namespace

BitstampReader::BitstampReader(std::unique_ptr<LineReader> lines)
    : lines_(std::move(lines)), table_(*lines_, "bitstamp-l3", kColumns) {}

Status BitstampReader::DetectFormat() {
  std::string_view line;
  do {
    const auto more = lines_->Next(line);
    if (!more || !*more) {
      return more ? Status::Ok() : more.error();
    }
  } while (line.find_first_not_of(" \t") == std::string_view::npos);
  format_ = line.contains('{') ? Format::kLog : Format::kTable;
  lines_->Repeat();
  return Status::Ok();
}

Result<bool> BitstampReader::Next(TapeEvent& event) {
  if (format_ == Format::kUnknown) {
    LOCKSTEP_RETURN_IF_ERROR(DetectFormat());
  }
  if (format_ == Format::kTable) {
    const auto more = table_.Next();
    if (!more || !*more) {
      return more;
    }
    const Status status = ParseRow(event);
    return status.ok() ? Result<bool>(true) : std::unexpected(status);
  }
  std::string_view line;
  for (;;) {
    const auto more = lines_->Next(line);
    if (!more || !*more) {
      return more;
    }
    bool is_order = false;
    if (const std::string problem = ParseLine(line, event, is_order); !problem.empty()) {
      return std::unexpected(lines_->LineError(problem));
    }
    if (is_order) {
      return true;
    }
  }
}

Status BitstampReader::ParseRow(TapeEvent& event) {
  std::int64_t order_id = 0;
  std::size_t action = 0;
  std::size_t direction = 0;
  Status status = table_.ReadNumber(kId, 0, order_id);
  if (status.ok()) {
    status = table_.ReadTime(kTime, event.timestamp_ns);
  }
  if (status.ok()) {
    status = table_.ReadNumber(kPrice, kPriceScale, event.price_ticks);
  }
  if (status.ok()) {
    status = table_.ReadNumber(kVolume, 0, event.quantity_lots);
  }
  if (status.ok()) {
    status = table_.ReadWord(kAction, action);
  }
  if (status.ok()) {
    status = table_.ReadWord(kDirection, direction);
  }
  event.order_id = static_cast<std::uint64_t>(order_id);
  event.action = kActions[action];
  event.is_buy = direction == 0;
  return status;
}

std::string BitstampReader::ParseLine(std::string_view line, TapeEvent& event, bool& is_order) {
  const std::size_t brace = std::min(line.find('{'), line.size());
  Prefix prefix = ParsePrefix(line.substr(0, brace));
  if ((brace == line.size() && prefix.time.empty() && prefix.name.empty()) ||
      IsOther(prefix.name)) {
    return {};  // skip without parsing: a book snapshot is long and not needed
  }
  const rapidjson::Document document = ParseForeignJson(line.substr(brace));
  if (document.HasParseError() || !document.IsObject()) {
    return "'" + PrintableText(line) +
           "' is not a line of bitstamp-l3: it contains no complete JSON object";
  }
  const rapidjson::Value* order = &document;
  if (const auto data = document.FindMember("data");
      prefix.name.empty() && data != document.MemberEnd()) {
    prefix.name = MemberText(document, "event");
    order = &data->value;
    if (IsOther(prefix.name)) {
      return {};
    }
  }
  const auto word = std::ranges::find(
      kActionWords, prefix.name.substr(std::min(kOrderEvent.size(), prefix.name.size())));
  if (!prefix.name.starts_with(kOrderEvent) || word == kActionWords.end() || !order->IsObject()) {
    return "the event '" + PrintableText(prefix.name) +
           "' is not one of order_created, order_changed, order_deleted";
  }
  event.action = kActions[static_cast<std::size_t>(word - kActionWords.begin())];
  if (prefix.time.empty()) {
    prefix.time = MemberText(*order, "microtimestamp");
  }
  std::int64_t order_id = 0;
  std::int64_t order_type = 0;
  if (const std::string_view problem =
          ParseTime(prefix.time, DecimalSign::kPoint, event.timestamp_ns);
      !problem.empty()) {
    return FieldErrorText("the time", prefix.time, problem);
  }
  std::string problem = ReadNumber(*order, "id", 0, order_id);
  if (problem.empty()) {
    problem = ReadNumber(*order, "price", kPriceScale, event.price_ticks);
  }
  if (problem.empty()) {
    problem = ReadNumber(*order, "amount", kAmountScale, event.quantity_lots);
  }
  if (problem.empty()) {
    problem = ReadNumber(*order, "order_type", 0, order_type);
  }
  event.order_id = static_cast<std::uint64_t>(order_id);
  event.is_buy = order_type == 0;
  is_order = true;
  return problem;
}

}  // namespace lockstep
