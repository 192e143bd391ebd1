#include "protocol/text/text.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <expected>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "base/strings.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/PlaceOrderList.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/operator_stamp.h"
#include "protocol/order_attributes.h"
#include "protocol/position_totals.h"
#include "protocol/sessions.h"
#include "protocol/shape.h"
#include "protocol/symbol_limits.h"
#include "protocol/text/text_schema.h"
#include "protocol/trailing_record.h"

namespace lockstep {
namespace {

using text::Field;
using text::FieldKind;
using text::MessageText;

constexpr std::string_view kRawWord = "raw";
// Separates a SessionStep from the command that it executes.
constexpr std::string_view kExecutes = " > ";
constexpr std::string_view kHexDigits = "0123456789abcdef";

// A field of a trailing record: OrderAttributes, ListLabels, DefinitionTrailer, PositionTotals,
// FuturesFees or OperatorStamp.
struct TrailerField {
  std::string_view key;
  std::size_t offset;
  std::size_t bytes;
};
constexpr std::array<TrailerField, 20> kAttributes = {
    {{.key = "trigger", .offset = offsetof(OrderAttributes, stop_price), .bytes = 8},
     {.key = "working", .offset = offsetof(OrderAttributes, working_ns), .bytes = 8},
     {.key = "trailing", .offset = offsetof(OrderAttributes, trailing_ns), .bytes = 8},
     {.key = "delta", .offset = offsetof(OrderAttributes, trailing_delta), .bytes = 4},
     {.key = "list", .offset = offsetof(OrderAttributes, list_id), .bytes = 8},
     {.key = "display", .offset = offsetof(OrderAttributes, display_quantity), .bytes = 8},
     {.key = "peg", .offset = offsetof(OrderAttributes, peg), .bytes = 1},
     {.key = "named", .offset = offsetof(OrderAttributes, named_price), .bytes = 8},
     {.key = "holding", .offset = offsetof(OrderAttributes, holding_side), .bytes = 1},
     {.key = "reduce_only", .offset = offsetof(OrderAttributes, reduce_only), .bytes = 1},
     {.key = "on_mark", .offset = offsetof(OrderAttributes, on_mark), .bytes = 1},
     {.key = "post_only", .offset = offsetof(OrderAttributes, post_only), .bytes = 1},
     {.key = "protect", .offset = offsetof(OrderAttributes, price_protect), .bytes = 1},
     {.key = "with_position", .offset = offsetof(OrderAttributes, ends_with_position), .bytes = 1},
     {.key = "expires", .offset = offsetof(OrderAttributes, expires_s), .bytes = 8},
     {.key = "strategy", .offset = offsetof(OrderAttributes, strategy), .bytes = 8},
     {.key = "strategy_type", .offset = offsetof(OrderAttributes, strategy) + 8, .bytes = 8},
     {.key = "forced", .offset = offsetof(OrderAttributes, is_forced), .bytes = 1},
     {.key = "profit", .offset = offsetof(OrderAttributes, profit), .bytes = 8},
     {.key = "other_order", .offset = offsetof(OrderAttributes, other_order_id), .bytes = 8}}};

constexpr std::array<TrailerField, 6> kListLabels = {
    {{.key = "working_strategy", .offset = 0, .bytes = 8},
     {.key = "working_strategy_type", .offset = 8, .bytes = 8},
     {.key = "first_strategy", .offset = 16, .bytes = 8},
     {.key = "first_strategy_type", .offset = 24, .bytes = 8},
     {.key = "second_strategy", .offset = 32, .bytes = 8},
     {.key = "second_strategy_type", .offset = 40, .bytes = 8}}};

constexpr std::array<TrailerField, 5> kLimits = {
    {{.key = "max_position", .offset = offsetof(SymbolLimits, max_position), .bytes = 8},
     {.key = "max_triggers", .offset = offsetof(SymbolLimits, max_trigger_orders), .bytes = 4},
     {.key = "max_icebergs", .offset = offsetof(SymbolLimits, max_icebergs), .bytes = 4},
     {.key = "max_lists", .offset = offsetof(SymbolLimits, max_order_lists), .bytes = 4},
     {.key = "delist", .offset = offsetof(DefinitionTrailer, delist_ns), .bytes = 8}}};

constexpr std::array<TrailerField, 1> kTotals = {
    {{.key = "realised", .offset = offsetof(PositionTotals, realised), .bytes = 8}}};

constexpr std::array<TrailerField, 3> kFuturesFees = {
    {{.key = "futures_fees", .offset = offsetof(FuturesFees, is_set), .bytes = 8},
     {.key = "futures_maker_fee", .offset = offsetof(FuturesFees, maker_ppm), .bytes = 8},
     {.key = "futures_taker_fee", .offset = offsetof(FuturesFees, taker_ppm), .bytes = 8}}};

constexpr std::array<TrailerField, 4> kStamp = {
    {{.key = "operator", .offset = offsetof(OperatorStamp, main_account), .bytes = 8},
     {.key = "threshold", .offset = offsetof(OperatorStamp, threshold), .bytes = 8},
     {.key = "action", .offset = offsetof(OperatorStamp, action), .bytes = 8},
     {.key = "action_high", .offset = offsetof(OperatorStamp, action_high), .bytes = 8}}};

// Large enough for any trailing record.
using Trailer = std::array<std::byte, std::max(sizeof(OrderAttributes), sizeof(DefinitionTrailer))>;

bool IsOrderList(const MessageText& message) {
  return message.shape.template_id == sbe::PlaceOrderList::sbeTemplateId();
}

bool MayHaveStamp(const MessageText& message) {
  const std::uint16_t id = message.shape.template_id;
  return id == sbe::Deposit::sbeTemplateId() || id == sbe::Withdraw::sbeTemplateId() ||
         id == sbe::CreditDeposit::sbeTemplateId() || id == sbe::CollectFunds::sbeTemplateId() ||
         id == sbe::CreditExactDeposit::sbeTemplateId() ||
         id == sbe::ReverseDeposit::sbeTemplateId() || id == sbe::TimelineStep::sbeTemplateId() ||
         id == sbe::ApproveOpening::sbeTemplateId() || id == sbe::ApproveAction::sbeTemplateId();
}

std::span<const TrailerField> TrailerFields(const MessageText& message) {
  if (MayHaveStamp(message)) {
    return kStamp;
  }
  if (message.shape.template_id == sbe::HoldingUpdate::sbeTemplateId()) {
    return kTotals;
  }
  if (message.shape.template_id == sbe::AccountTerms::sbeTemplateId()) {
    return kFuturesFees;
  }
  if (IsOrderList(message)) {
    return kListLabels;
  }
  return message.is_extended                    ? std::span<const TrailerField>(kAttributes)
         : message.block_offset_of_filters != 0 ? std::span<const TrailerField>(kLimits)
                                                : std::span<const TrailerField>();
}

std::int64_t ValueOf(const TrailerField& item, const Trailer& trailer) {
  std::int64_t value = 0;
  std::memcpy(&value, trailer.data() + item.offset, item.bytes);
  return value;
}

// Returns how many bytes of the trailing record a message carries.
std::size_t SizeOf(const Trailer& trailer, const MessageText& message) {
  if (MayHaveStamp(message)) {
    return sizeof(OperatorStamp);
  }
  if (message.shape.template_id == sbe::AccountTerms::sbeTemplateId()) {
    return sizeof(FuturesFees);
  }
  if (IsOrderList(message)) {
    return sizeof(ListLabels);
  }
  if (!message.is_extended) {
    return ValueOf(kLimits.back(), trailer) == 0 ? sizeof(SymbolLimits) : sizeof(DefinitionTrailer);
  }
  const auto order = std::bit_cast<OrderAttributes>(trailer);
  return message.shape.template_id == sbe::ExecutionReport::sbeTemplateId()
             ? order.Bytes()
             : order.BytesInCommand();
}

// ---- values of single fields ----

struct Value {
  std::uint64_t low = 0;   // any number, in two's complement; lower half of a request id
  std::uint64_t high = 0;  // upper half of a request id
  std::string characters;  // names and data fields

  friend bool operator==(const Value&, const Value&) = default;
};

std::size_t FieldBytes(FieldKind kind) {
  switch (kind) {
    case FieldKind::kUint8:
      return 1;
    case FieldKind::kUint16:
      return 2;
    case FieldKind::kUint32:
    case FieldKind::kInt32:
      return 4;
    case FieldKind::kUint64:
    case FieldKind::kInt64:
      return 8;
    case FieldKind::kRequestId:
    case FieldKind::kName16:
      return 16;
  }
  return 0;
}

bool IsSigned(FieldKind kind) { return kind == FieldKind::kInt32 || kind == FieldKind::kInt64; }

Value Load(FieldKind kind, const std::byte* at) {
  Value value;
  if (kind == FieldKind::kName16) {
    value.characters.assign(reinterpret_cast<const char*>(at), 16);
    value.characters.resize(value.characters.find_last_not_of('\0') + 1);
  } else if (kind == FieldKind::kRequestId) {
    std::memcpy(&value.high, at, 8);
    std::memcpy(&value.low, at + 8, 8);
  } else if (kind == FieldKind::kInt32) {
    std::int32_t number = 0;
    std::memcpy(&number, at, 4);
    value.low = static_cast<std::uint64_t>(std::int64_t{number});
  } else {
    std::memcpy(&value.low, at, FieldBytes(kind));
  }
  return value;
}

// Requires that the value fits, which ParseValue has checked.
void Store(FieldKind kind, const Value& value, std::byte* at) {
  if (kind == FieldKind::kName16) {
    std::memset(at, 0, 16);
    std::memcpy(at, value.characters.data(), value.characters.size());
  } else if (kind == FieldKind::kRequestId) {
    std::memcpy(at, &value.high, 8);
    std::memcpy(at + 8, &value.low, 8);
  } else {
    std::memcpy(at, &value.low, FieldBytes(kind));
  }
}

std::string Escape(std::string_view raw) {
  std::string result;
  for (const char c : raw) {
    if (c > ' ' && c <= '~' && c != '%') {
      result += c;
    } else {
      const auto byte = static_cast<unsigned char>(c);
      result += {'%', kHexDigits[byte >> 4U], kHexDigits[byte & 15U]};
    }
  }
  return result;
}

// Converts hex digits to bytes. Returns false for an invalid digit or an odd number of digits.
bool FromHex(std::string_view digits, std::string& bytes) {
  if (digits.size() % 2 != 0) {
    return false;
  }
  for (std::size_t i = 0; i < digits.size(); i += 2) {
    const auto high = kHexDigits.find(digits[i]);
    const auto low = kHexDigits.find(digits[i + 1]);
    if (high == std::string_view::npos || low == std::string_view::npos) {
      return false;
    }
    bytes += static_cast<char>(high * 16 + low);
  }
  return true;
}

bool Unescape(std::string_view escaped, std::string& raw) {
  for (std::size_t i = 0; i < escaped.size(); ++i) {
    if (escaped[i] != '%') {
      raw += escaped[i];
      continue;
    }
    if (escaped.size() - i < 3 || !FromHex(escaped.substr(i + 1, 2), raw)) {
      return false;
    }
    i += 2;
  }
  return true;
}

std::string Print(const Field& field, const Value& value) {
  switch (field.kind) {
    case FieldKind::kName16:
      return Escape(value.characters);
    case FieldKind::kRequestId:
      return (value.high == 0 ? std::string() : std::to_string(value.high) + ":") +
             std::to_string(value.low);
    default:
      break;
  }
  if (field.enum_name != nullptr) {
    if (std::string name = field.enum_name(value.low); !name.empty()) {
      return name;
    }
  }
  return IsSigned(field.kind) ? std::to_string(static_cast<std::int64_t>(value.low))
                              : std::to_string(value.low);
}

template <class Number>
bool ParseNumber(std::string_view written, Number& number) {
  std::string digits;
  for (const char c : written) {
    if (c != '_') {
      digits += c;
    }
  }
  return ParseExact(digits, number);
}

// Finds an enum's value by its name. The enums have at most 256 values.
bool ParseName(text::EnumName name_of, std::string_view name, std::uint64_t& value) {
  for (std::uint64_t candidate = 0; candidate < 256; ++candidate) {
    if (name_of(candidate) == name) {
      value = candidate;
      return !name.empty();
    }
  }
  return false;
}

bool ParseValue(const Field& field, std::string_view written, Value& value) {
  if (field.kind == FieldKind::kName16) {
    return Unescape(written, value.characters) && value.characters.size() <= 16;
  }
  if (field.kind == FieldKind::kRequestId) {
    const auto colon = written.find(':');
    if (colon == std::string_view::npos) {
      return ParseNumber(written, value.low);
    }
    return ParseNumber(written.substr(0, colon), value.high) &&
           ParseNumber(written.substr(colon + 1), value.low);
  }
  if (field.enum_name != nullptr && ParseName(field.enum_name, written, value.low)) {
    return true;
  }
  if (IsSigned(field.kind)) {
    std::int64_t number = 0;
    const bool ok = ParseNumber(written, number) && (field.kind == FieldKind::kInt64 ||
                                                     (number >= INT32_MIN && number <= INT32_MAX));
    value.low = static_cast<std::uint64_t>(number);
    return ok;
  }
  const std::size_t bits = FieldBytes(field.kind) * 8;
  return ParseNumber(written, value.low) && (bits == 64 || value.low >> bits == 0);
}

// ---- whole lines ----

// Calls visit(field) for every field, including those of the filters, in the order of the text
// form.
template <class Visit>
void ForEachField(const MessageText& message, Visit&& visit) {
  for (const Field& field : message.fields) {
    visit(field);
  }
  if (message.block_offset_of_filters != 0) {
    for (Field field : text::FilterFields()) {
      field.offset += message.block_offset_of_filters;
      visit(field);
    }
  }
}

template <class Visit>
void ForEachHeaderField(const MessageText& message, Visit&& visit) {
  for (const Field& field : message.prologue) {
    visit(field);
  }
}

// One parsed line.
struct Line {
  const MessageText* message = nullptr;
  std::vector<std::pair<Field, Value>> fields;
  std::vector<std::pair<std::size_t, std::string>> data;  // index of the data field
  std::vector<std::pair<TrailerField, std::int64_t>> trailer;
};

std::vector<std::string_view> SplitWords(std::string_view line) {
  std::vector<std::string_view> words;
  while (true) {
    const auto start = line.find_first_not_of(" \t\r");
    if (start == std::string_view::npos) {
      return words;
    }
    line.remove_prefix(start);
    const auto end = line.find_first_of(" \t\r");
    words.push_back(line.substr(0, end));
    line.remove_prefix(words.back().size());
  }
}

Status UnknownWord(std::string_view word, std::string_view line, std::string_view why) {
  return {StatusCode::kInvalidArgument,
          "'" + std::string(word) + "' " + std::string(why) + ", in: " + std::string(line)};
}

Status ParseBareWord(std::string_view word, std::string_view text_line, Line& line) {
  bool found = false;
  ForEachField(*line.message, [&](const Field& field) {
    Value value;
    if (!found && field.bare && ParseName(field.enum_name, word, value.low) && value.low != 0) {
      line.fields.emplace_back(field, value);
      found = true;
    }
  });
  return found ? Status::Ok() : UnknownWord(word, text_line, "is neither a value nor a key");
}

Status ParseItem(std::string_view word, std::string_view text_line, Line& line) {
  const auto equals = word.find('=');
  if (equals == std::string_view::npos) {
    return ParseBareWord(word, text_line, line);
  }
  const std::string_view key = word.substr(0, equals);
  const std::string_view written = word.substr(equals + 1);
  bool found = false;
  Status status;
  const auto try_field = [&](const Field& field) {
    if (found || field.key != key) {
      return;
    }
    found = true;
    Value value;
    if (!ParseValue(field, written, value)) {
      status = UnknownWord(word, text_line, "has a value that does not fit");
    }
    line.fields.emplace_back(field, value);
  };
  ForEachField(*line.message, try_field);
  ForEachHeaderField(*line.message, try_field);
  for (std::size_t i = 0; !found && i < line.message->data_keys.size(); ++i) {
    if (line.message->data_keys[i] == key) {
      found = true;
      std::string raw;
      if (!Unescape(written, raw) || raw.size() > 254) {
        status = UnknownWord(word, text_line, "has a value that does not fit");
      }
      line.data.emplace_back(i, std::move(raw));
    }
  }
  const std::span<const TrailerField> trailer = TrailerFields(*line.message);
  const auto item = std::ranges::find(trailer, key, &TrailerField::key);
  if (!found && item != trailer.end()) {
    std::int64_t number = 0;
    found = true;
    if (!ParseNumber(written, number)) {
      status = UnknownWord(word, text_line, "has a value that does not fit");
    }
    line.trailer.emplace_back(*item, number);
  }
  return found ? status : UnknownWord(key, text_line, "is not a key of this message");
}

Result<Line> ParseLine(std::string_view text_line) {
  const auto words = SplitWords(text_line);
  if (words.empty()) {
    return Error(StatusCode::kInvalidArgument, "an empty line is not a message");
  }
  Line line;
  line.message = text::FindByWord(words[0]);
  if (line.message == nullptr) {
    return std::unexpected(UnknownWord(words[0], text_line, "is not a message"));
  }
  for (std::size_t i = 1; i < words.size(); ++i) {
    LOCKSTEP_RETURN_IF_ERROR(ParseItem(words[i], text_line, line));
  }
  return line;
}

// Requires a well-formed message.
std::vector<std::string> LoadData(const MessageText& message, std::span<const std::byte> bytes) {
  std::vector<std::string> data(message.data_keys.size());
  for (std::size_t i = 0; i < data.size(); ++i) {
    data[i] = TrailingField(bytes, static_cast<int>(i));
  }
  return data;
}

// Returns the message's field table, or null if the bytes match no known template.
const MessageText* Recognize(std::span<const std::byte> bytes) {
  if (bytes.size() < kMessageHeaderBytes) {
    return nullptr;
  }
  const MessageHeaderView header = ReadMessageHeader(bytes);
  const MessageText* message = text::FindByTemplate(header.template_id);
  if (message == nullptr || header.schema_id != sbe::EntryHeader::sbeSchemaId() ||
      CheckShape(bytes, message->shape) != ShapeError::kNone) {
    return nullptr;
  }
  return message;
}

std::string PrintMessage(std::span<const std::byte> bytes, std::size_t first_data_field = 0) {
  const MessageText* message = Recognize(bytes);
  if (message == nullptr) {
    std::string result = std::string(kRawWord) + " hex=";
    for (const std::byte b : bytes) {
      const auto byte = std::to_integer<unsigned>(b);
      result += {kHexDigits[byte >> 4U], kHexDigits[byte & 15U]};
    }
    return result;
  }
  std::string result(message->word);
  const auto print = [&](const Field& field) {
    const Value value = Load(field.kind, bytes.data() + kMessageHeaderBytes + field.offset);
    if (value == Value{}) {
      return;
    }
    const bool named = field.enum_name != nullptr && !field.enum_name(value.low).empty();
    result += ' ';
    if (!field.bare || !named) {
      result += std::string(field.key) + '=';
    }
    result += Print(field, value);
  };
  ForEachField(*message, print);
  const std::vector<std::string> data = LoadData(*message, bytes);
  for (std::size_t i = first_data_field; i < data.size(); ++i) {
    if (!data[i].empty()) {
      result += ' ' + std::string(message->data_keys[i]) + '=' + Escape(data[i]);
    }
  }
  const auto trailer = TrailingRecord<Trailer>(bytes, message->shape.data_fields);
  for (const TrailerField& item : TrailerFields(*message)) {
    if (const std::int64_t value = ValueOf(item, trailer); value != 0) {
      result += ' ' + std::string(item.key) + '=' + std::to_string(value);
    }
  }
  ForEachHeaderField(*message, print);
  return result;
}

Result<std::vector<std::byte>> ParseMessage(std::string_view text_line) {
  const auto words = SplitWords(text_line);
  if (words.size() == 2 && words[0] == kRawWord && words[1].starts_with("hex=")) {
    std::string raw;
    if (!FromHex(words[1].substr(4), raw)) {
      return std::unexpected(UnknownWord(words[1], text_line, "is not hexadecimal"));
    }
    const auto bytes = std::as_bytes(std::span(raw));
    return std::vector<std::byte>(bytes.begin(), bytes.end());
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto line, ParseLine(text_line));
  const MessageText& message = *line.message;
  const MessageHeaderView header{message.shape.block_length, message.shape.template_id,
                                 sbe::EntryHeader::sbeSchemaId(),
                                 sbe::EntryHeader::sbeSchemaVersion()};
  std::vector<std::byte> bytes(kMessageHeaderBytes + message.shape.block_length);
  std::memcpy(bytes.data(), &header, sizeof(header));
  for (const auto& [field, value] : line.fields) {
    Store(field.kind, value, bytes.data() + kMessageHeaderBytes + field.offset);
  }
  std::vector<std::string> data(message.data_keys.size());
  for (auto& [index, raw] : line.data) {
    data[index] = std::move(raw);
  }
  if (data.size() > message.shape.data_fields && data.back().empty()) {
    data.pop_back();
  }
  for (const std::string& raw : data) {
    bytes.push_back(static_cast<std::byte>(raw.size()));
    const auto characters = std::as_bytes(std::span(raw));
    bytes.insert(bytes.end(), characters.begin(), characters.end());
  }
  if (!line.trailer.empty()) {
    Trailer trailer{};
    for (const auto& [item, value] : line.trailer) {
      std::memcpy(trailer.data() + item.offset, &value, item.bytes);
    }
    const auto given = std::span(trailer).first(SizeOf(trailer, message));
    bytes.push_back(static_cast<std::byte>(given.size()));
    bytes.insert(bytes.end(), given.begin(), given.end());
  }
  return bytes;
}

}  // namespace

std::string ToText(std::span<const std::byte> bytes) {
  const MessageText* message = Recognize(bytes);
  if (message != nullptr && message->shape.template_id == sbe::SessionStep::sbeTemplateId()) {
    if (const SessionStep step = DecodeSessionStep(bytes); step.kind == StepKind::EXECUTE) {
      return PrintMessage(bytes, 1) + std::string(kExecutes) + PrintMessage(step.payload);
    }
  }
  return PrintMessage(bytes);
}

Result<std::vector<std::byte>> CommandFromText(std::string_view text_line) {
  const std::size_t end = text_line.find(kExecutes);
  if (end == std::string_view::npos) {
    return ParseMessage(text_line);
  }
  auto payload = ParseMessage(text_line.substr(end + kExecutes.size()));
  if (!payload) {
    return payload;
  }
  return ParseMessage(std::string(text_line.substr(0, end)) +
                      " payload=" + Escape({SbeBuffer(payload->data()), payload->size()}));
}

Result<std::string> DifferenceFromText(std::string_view text_line,
                                       std::span<const std::byte> bytes) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto line, ParseLine(text_line));
  const MessageText* message = Recognize(bytes);
  if (message != line.message) {
    return "expected a " + std::string(line.message->word);
  }
  for (const auto& [field, expected] : line.fields) {
    const Value value = Load(field.kind, bytes.data() + kMessageHeaderBytes + field.offset);
    if (value != expected) {
      return std::string(field.key) + " should be " + Print(field, expected) + ", is " +
             Print(field, value);
    }
  }
  const std::vector<std::string> data = LoadData(*message, bytes);
  for (const auto& [index, expected] : line.data) {
    if (data[index] != expected) {
      return std::string(message->data_keys[index]) + " should be '" + Escape(expected) +
             "', is '" + Escape(data[index]) + "'";
    }
  }
  const auto trailer = TrailingRecord<Trailer>(bytes, message->shape.data_fields);
  for (const auto& [item, expected] : line.trailer) {
    if (const std::int64_t value = ValueOf(item, trailer); value != expected) {
      return std::string(item.key) + " should be " + std::to_string(expected) + ", is " +
             std::to_string(value);
    }
  }
  return std::string();
}

}  // namespace lockstep
