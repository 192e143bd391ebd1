#include "protocol/wire/from_client.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string_view>

#include "base/limits.h"
#include "lockstep_sbe/CancelOrder.h"
#include "lockstep_sbe/CancelReplace.h"
#include "lockstep_sbe/CreateSymbol.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/PlaceOrderList.h"
#include "lockstep_sbe/ReplaceOrder.h"
#include "lockstep_sbe/SetContract.h"
#include "lockstep_sbe/SetSymbolRules.h"
#include "lockstep_sbe_v2/CancelOrder.h"
#include "lockstep_sbe_v2/CancelReplace.h"
#include "lockstep_sbe_v2/CreateSymbol.h"
#include "lockstep_sbe_v2/GroupSizeEncoding.h"
#include "lockstep_sbe_v2/NewOrder.h"
#include "lockstep_sbe_v2/OrderType.h"
#include "lockstep_sbe_v2/PegType.h"
#include "lockstep_sbe_v2/PlaceOrderList.h"
#include "lockstep_sbe_v2/ReplaceOrder.h"
#include "lockstep_sbe_v2/SetContract.h"
#include "lockstep_sbe_v2/SetSymbolRules.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/shape.h"
#include "protocol/symbol_limits.h"
#include "protocol/wire/translation.h"
#include "protocol/wire/wire_version.h"

namespace lockstep {
namespace {

constexpr std::string_view kTruncatedText = "message shorter than its fields";
// The engine would ignore these fields, and place the order at once.
constexpr std::string_view kIgnoredTriggerText =
    "stopPrice and trailingDelta need a STOP_LOSS or TAKE_PROFIT order type";

struct Translated {
  std::size_t size = 0;
  std::string_view error = {};
};

// An invalid peg stays invalid, so that the engine gives its usual verdict.
std::uint8_t PegByteOf(std::uint8_t type, std::uint8_t offset) {
  constexpr std::uint8_t kInvalid = 255;
  static_assert(!Peg::IsValid(kInvalid));
  if (type == sbe::v2::PegType::NONE) {
    return offset == 0 ? 0 : kInvalid;
  }
  return type <= sbe::v2::PegType::MARKET && offset <= Peg::kMaxOffset
             ? Peg{.is_opposite = type == sbe::v2::PegType::MARKET, .offset = offset}.Byte()
             : kInvalid;
}

template <class Order>
bool HasIgnoredTrigger(const Order& order) {
  return (order.stopPrice() != 0 || order.trailingDelta() != 0) &&
         order.orderTypeRaw() < sbe::v2::OrderType::STOP_LOSS;
}

template <class From, class To, int kStrings>
Translated TranslateOrder(std::span<const std::byte> message, std::span<std::byte> buffer) {
  Translation<From, To> order(message, buffer);
  const From& from = order.from;
  if (HasIgnoredTrigger(from)) {
    return {.error = kIgnoredTriggerText};
  }
  order.CopyStrings(kStrings);
  AppendAttributes({.stop_price = from.stopPrice(),
                    .trailing_delta = from.trailingDelta(),
                    .peg = PegByteOf(from.pegTypeRaw(), from.pegOffset()),
                    .display_quantity = from.displayQuantity(),
                    .holding_side = from.holdingSideRaw(),
                    .reduce_only = from.reduceOnly(),
                    .on_mark = from.triggerOnMark(),
                    .post_only = from.postOnly(),
                    .price_protect = from.priceProtect(),
                    .ends_with_position = from.endsWithPosition(),
                    .expires_s = from.expireTimeSeconds(),
                    .strategy = {from.strategyId(), from.strategyType()}},
                   order.to);
  return {order.size()};
}

Translated TranslateCancel(std::span<const std::byte> message, std::span<std::byte> buffer) {
  Translation<sbe::v2::CancelOrder, sbe::CancelOrder> cancel(message, buffer);
  cancel.to.reserved(cancel.from.restrictionRaw());
  cancel.CopyStrings(2);
  return {cancel.size()};
}

Translated TranslateReplace(std::span<const std::byte> message, std::span<std::byte> buffer) {
  Translation<sbe::v2::ReplaceOrder, sbe::ReplaceOrder> replace(message, buffer);
  replace.to.peg(PegByteOf(replace.from.pegTypeRaw(), replace.from.pegOffset())).reserved(0);
  replace.CopyStrings(1);
  replace.CopyStrings(replace.from.clientOrderIdLength() == 0 ? 0 : 1);
  return {replace.size()};
}

Translated TranslateList(std::span<const std::byte> message, std::span<std::byte> buffer) {
  static_assert(kMessageHeaderBytes + sbe::v2::PlaceOrderList::sbeBlockLength() +
                    4 * (1 + limits::kMaxClientOrderIdBytes) <=
                limits::kMaxCommandBytes);
  Translation<sbe::v2::PlaceOrderList, sbe::PlaceOrderList> list(
      message, buffer, sbe::PlaceOrderList::workingPegEncodingOffset());
  sbe::v2::PlaceOrderList& from = list.from;
  if (HasIgnoredTrigger(from.working()) || HasIgnoredTrigger(from.first()) ||
      HasIgnoredTrigger(from.second())) {
    return {.error = kIgnoredTriggerText};
  }
  list.to.workingPeg(PegByteOf(from.workingPegTypeRaw(), from.workingPegOffset()))
      .firstPeg(PegByteOf(from.firstPegTypeRaw(), from.firstPegOffset()))
      .secondPeg(PegByteOf(from.secondPegTypeRaw(), from.secondPegOffset()));
  list.CopyStrings(4);
  AppendLabels({{{from.workingStrategyId(), from.workingStrategyType()},
                 {from.firstStrategyId(), from.firstStrategyType()},
                 {from.secondStrategyId(), from.secondStrategyType()}}},
               list.to);
  return {list.size()};
}

template <class From, class To>
Translated TranslateLimits(std::span<const std::byte> message, std::span<std::byte> buffer) {
  Translation<From, To> symbol(message, buffer);
  PutLimits(symbol.to, {.max_position = symbol.from.maxPosition(),
                        .max_trigger_orders = symbol.from.maxTriggerOrders(),
                        .max_icebergs = symbol.from.maxIcebergs(),
                        .max_order_lists = symbol.from.maxOrderLists(),
                        .reserved = 0});
  return {symbol.size()};
}

// Moves the repeating group at the start of `rest` into a table of Rows. Returns an error, if any.
template <class Group, class Rows>
std::string_view TakeGroup(std::span<const std::byte>& rest, char* table) {
  constexpr std::size_t kRowBytes = sizeof(typename Rows::value_type);
  static_assert(Group::sbeBlockLength() == kRowBytes);
  if (rest.size() < Group::sbeHeaderSize()) {
    return kTruncatedText;
  }
  const sbe::v2::GroupSizeEncoding dimensions(SbeBuffer(rest.data()), rest.size());
  const std::size_t stride = dimensions.blockLength();
  const std::size_t count = dimensions.numInGroup();
  rest = rest.subspan(Group::sbeHeaderSize());
  if (stride < kRowBytes || stride * count > rest.size()) {
    return kTruncatedText;
  }
  if (count * kRowBytes > sizeof(Rows)) {
    return "a contract has at most 12 tiers and 9 feeds";
  }
  for (std::size_t row = 0; row < count; ++row, rest = rest.subspan(stride)) {
    std::memcpy(table + row * kRowBytes, rest.data(), kRowBytes);
  }
  return {};
}

Translated TranslateSetContract(std::span<const std::byte> message, std::span<std::byte> buffer) {
  using From = sbe::v2::SetContract;
  Translation<From, sbe::SetContract> contract(message, buffer);
  std::span<const std::byte> rest = message.subspan(contract.from.sbePosition());
  std::string_view error = TakeGroup<From::Tiers, TierRows>(rest, contract.to.tiers());
  if (error.empty()) {
    error = TakeGroup<From::Feeds, FeedRows>(rest, contract.to.feeds());
  }
  return {contract.size(), error};
}

struct Translator {
  MessageShape shape;
  Translated (*translate)(std::span<const std::byte> message, std::span<std::byte> buffer);
};

constexpr Translator kTranslators[] = {
    {ShapeOf<sbe::v2::NewOrder>(1), TranslateOrder<sbe::v2::NewOrder, sbe::NewOrder, 1>},
    {ShapeOf<sbe::v2::CancelOrder>(2), TranslateCancel},
    {ShapeOf<sbe::v2::ReplaceOrder>(2), TranslateReplace},
    {ShapeOf<sbe::v2::CancelReplace>(2),
     TranslateOrder<sbe::v2::CancelReplace, sbe::CancelReplace, 2>},
    {ShapeOf<sbe::v2::PlaceOrderList>(4), TranslateList},
    {ShapeOf<sbe::v2::CreateSymbol>(0), TranslateLimits<sbe::v2::CreateSymbol, sbe::CreateSymbol>},
    {ShapeOf<sbe::v2::SetSymbolRules>(0),
     TranslateLimits<sbe::v2::SetSymbolRules, sbe::SetSymbolRules>},
    {ShapeOf<sbe::v2::SetContract>(0), TranslateSetContract},
};

}  // namespace

FromClient::FromClient(std::span<std::byte> input) : message_(input) {
  static_assert(kMessageHeaderBytes + sbe::PlaceOrderList::sbeBlockLength() + std::size_t{4} * 255 +
                    1 + sizeof(ListLabels) <=
                sizeof(buffer_));
  const MessageHeaderView header = ReadMessageHeader(input);
  const std::span translators(kTranslators);
  const auto translator = std::ranges::find(
      translators, header.template_id, [](const Translator& one) { return one.shape.template_id; });
  if (translator == translators.end() || header.schema_id != sbe::NewOrder::sbeSchemaId()) {
    SetWireVersion(input, WireVersion::kOne);
  } else if (CheckShape(input, translator->shape) != ShapeError::kNone) {
    error_ = kTruncatedText;
  } else if (const Translated result = translator->translate(input, buffer_);
             !result.error.empty()) {
    error_ = result.error;
  } else if (result.size > limits::kMaxCommandBytes) {
    error_ = "a client order id is too long";
  } else {
    message_ = std::span(buffer_).first(result.size);
  }
}

bool FromClient::is_truncated() const { return error_ == kTruncatedText; }

}  // namespace lockstep
