#include "protocol/text/text_schema.h"

#include <cctype>
#include <type_traits>

#include "lockstep_sbe/text_form/codecs.h"
#include "protocol/contracts.h"  // IWYU pragma: keep

namespace lockstep::text {
namespace {

// The codec's c_str throws for an unknown value. The generator checks that an enum has no gaps, so
// a comparison with the last value is enough.
template <class Enum, typename Enum::Value kLast>
std::string NameOf(std::uint64_t value) {
  if (value > static_cast<std::uint64_t>(kLast)) {
    return {};
  }
  std::string name = Enum::c_str(static_cast<typename Enum::Value>(value));
  for (char& c : name) {
    c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  }
  return name;
}

// The name of a template id, for the key `command` of Reject and RequestReplayed.
std::string TemplateName(std::uint64_t value) {
  const MessageText* message =
      value <= UINT16_MAX ? FindByTemplate(static_cast<std::uint16_t>(value)) : nullptr;
  return message == nullptr ? std::string() : std::string(message->word);
}

using enum FieldKind;

template <class Integer>
constexpr FieldKind KindOf() {
  static_assert(sizeof(Integer) >= (std::is_signed_v<Integer> ? 4 : 2));
  if (std::is_signed_v<Integer>) {
    return sizeof(Integer) == 4 ? kInt32 : kInt64;
  }
  return sizeof(Integer) == 2 ? kUint16 : sizeof(Integer) == 4 ? kUint32 : kUint64;
}

#define AT(Message, field) sbe::Message::field##EncodingOffset()

constexpr Field kCommandHeader[] = {
    {"request", AT(CommandHeader, requestIdHigh), kRequestId},
    {"session", AT(CommandHeader, originSession), kUint64},
    {"node", AT(CommandHeader, originNode), kUint16},
    {"received", AT(CommandHeader, gatewayReceivedNs), kInt64},
    {"flags", AT(CommandHeader, flags), kUint16},
    {"main", AT(CommandHeader, reserved), kUint32},
};

constexpr Field kEventHeader[] = {
    {"symseq", AT(EventHeader, symbolSequence), kUint64},
    {"position", AT(EventHeader, position), kInt64},
    {"command_index", AT(EventHeader, commandIndex), kUint16},
    {"index", AT(EventHeader, eventIndex), kUint32},
    {"flags", AT(EventHeader, flags), kUint16},
    {"time", AT(EventHeader, timestampNs), kInt64},
};

constexpr std::size_t kReply = sbe::EventHeader::encodedLength();
constexpr Field kReplyHeader[] = {
    {"seq", kReply + AT(ReplyHeader, privateSequence), kUint64},
    {"request", kReply + AT(ReplyHeader, requestIdHigh), kRequestId},
    {"session", kReply + AT(ReplyHeader, originSession), kUint64},
    {"node", kReply + AT(ReplyHeader, originNode), kUint16},
    {"symseq", AT(EventHeader, symbolSequence), kUint64},
    {"position", AT(EventHeader, position), kInt64},
    {"command_index", AT(EventHeader, commandIndex), kUint16},
    {"index", AT(EventHeader, eventIndex), kUint32},
    {"flags", AT(EventHeader, flags), kUint16},
    {"time", AT(EventHeader, timestampNs), kInt64},
    {"received", kReply + AT(ReplyHeader, receivedNs), kInt64},
    {"matched", kReply + AT(ReplyHeader, matchedNs), kInt64},
    {"sent", kReply + AT(ReplyHeader, sentNs), kInt64},
};

constexpr Field kFilters[] = {
    {"min_price", AT(SymbolFilters, minPrice), kInt64},
    {"max_price", AT(SymbolFilters, maxPrice), kInt64},
    {"tick", AT(SymbolFilters, tickMultiple), kInt64},
    {"min_qty", AT(SymbolFilters, minQuantity), kInt64},
    {"max_qty", AT(SymbolFilters, maxQuantity), kInt64},
    {"lot", AT(SymbolFilters, lotMultiple), kInt64},
    {"min_notional", AT(SymbolFilters, minNotional), kInt64},
    {"max_notional", AT(SymbolFilters, maxNotional), kInt64},
    {"bid_up", AT(SymbolFilters, bidMultiplierUpPpm), kUint32},
    {"bid_down", AT(SymbolFilters, bidMultiplierDownPpm), kUint32},
    {"ask_up", AT(SymbolFilters, askMultiplierUpPpm), kUint32},
    {"ask_down", AT(SymbolFilters, askMultiplierDownPpm), kUint32},
    {"max_open", AT(SymbolFilters, maxOpenOrders), kUint32},
    {"range", AT(SymbolFilters, priceRangePpm), kUint32},
};

// Whether OrderAttributes may follow the text fields.
template <class Codec>
concept HasAttributes = requires(Codec codec) { codec.termsLength(); };

template <class Codec>
constexpr MessageText Message(std::string_view word, std::span<const Field> prologue,
                              std::span<const Field> fields, std::span<const std::string_view> data,
                              std::size_t filters) {
  // A ReplaceOrder may omit its last text.
  constexpr std::size_t kOptional =
      Codec::sbeTemplateId() == sbe::ReplaceOrder::sbeTemplateId() ? 1 : 0;
  return {word,
          ShapeOf<Codec>(static_cast<std::uint8_t>(data.size() - kOptional)),
          static_cast<std::uint16_t>(filters),
          prologue,
          fields,
          data,
          HasAttributes<Codec>};
}

// Defines kMessages.
#include "lockstep_sbe/text_form/tables.inc"

#undef AT

}  // namespace

const MessageText* FindByTemplate(std::uint16_t template_id) {
  for (const MessageText& message : kMessages) {
    if (message.shape.template_id == template_id) {
      return &message;
    }
  }
  return nullptr;
}

const MessageText* FindByWord(std::string_view word) {
  for (const MessageText& message : kMessages) {
    if (message.word == word) {
      return &message;
    }
  }
  return nullptr;
}

std::span<const Field> FilterFields() { return kFilters; }

}  // namespace lockstep::text
