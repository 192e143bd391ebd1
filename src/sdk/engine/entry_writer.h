// Encodes calls of the engine library as the commands of one log entry.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <utility>

#include "base/limits.h"
#include "lockstep/engine.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "sdk/engine/client_ids.h"

namespace lockstep {

class EntryWriter {
 public:
  static constexpr std::size_t kMaxCommands = 32;

  // `flags`: for each command's header.
  explicit EntryWriter(std::uint16_t flags) : flags_(flags) {
    EntryBuilder(bytes_.data(), bytes_.size()).Begin(0, 0, 0);
  }

  // `fill` sets the command's fields. The others are 0.
  template <class Codec>
  void Add(std::uint64_t account, const auto& fill) {
    std::byte* const command = bytes_.data() + size_ + kCommandPrefixBytes;
    std::memset(command, 0, kMessageHeaderBytes + Codec::sbeBlockLength());
    auto codec = Encode<Codec>(command, limits::kMaxCommandBytes);
    codec.header().account(account).flags(flags_);
    fill(codec);
    const auto length = static_cast<std::uint32_t>(kMessageHeaderBytes + codec.encodedLength());
    std::memcpy(command - kCommandPrefixBytes, &length, sizeof(length));
    size_ += (kCommandPrefixBytes + length + 3) & ~std::size_t{3};
    ++count_;
  }

  void Add(const engine::Command& command) {
    const engine::Order& order = command.order;
    const ClientIdText name(command.order_id == 0 ? order.client_id : 0);
    const auto name_order = [&](auto& codec) {
      codec.symbol(order.market).orderId(command.order_id);
      PutName(codec, name);
    };
    switch (command.action) {
      case engine::Action::kPlace:
        return Add(order);
      case engine::Action::kCancel:
        return Add<sbe::CancelOrder>(order.account, [&](sbe::CancelOrder& codec) {
          name_order(codec);
          codec.putClientOrderId("", 0);
        });
      case engine::Action::kReplace:
        return Add<sbe::ReplaceOrder>(order.account, [&](sbe::ReplaceOrder& codec) {
          name_order(codec.newPrice(order.price).newQuantity(order.quantity));
        });
      case engine::Action::kReduce:
        return Add<sbe::AmendOrder>(order.account, [&](sbe::AmendOrder& codec) {
          name_order(codec.newQuantity(order.quantity));
          codec.putClientOrderId("", 0);
        });
    }
    Add<sbe::CreateAsset>(0, [](auto& /*codec*/) {});  // gets INVALID_DEFINITION
  }

  void Add(const engine::Order& order) {
    using enum engine::TimeInForce;
    const bool expires =
        order.type == engine::OrderType::kMarket && order.time_in_force == kGoodTillCancel;
    Add<sbe::NewOrder>(order.account, [&](sbe::NewOrder& codec) {
      codec.symbol(order.market).price(order.price).quantity(order.quantity);
      codec.quoteQuantity(order.quote_amount).side(static_cast<sbe::Side::Value>(order.side));
      codec.orderType(static_cast<sbe::OrderType::Value>(order.type));
      codec.timeInForce(
          static_cast<sbe::TimeInForce::Value>(expires ? kImmediateOrCancel : order.time_in_force));
      codec.selfTradePrevention(
          static_cast<sbe::SelfTradePrevention::Value>(order.self_trade_prevention));
      PutName(codec, ClientIdText(order.client_id));
      if ((order.stop_price | order.display_quantity) != 0) [[unlikely]] {
        if (order.stop_price != 0 && order.type < engine::OrderType::kStopLoss) {
          codec.orderType(sbe::OrderType::NONE);  // or the engine would ignore that price
        }
        AppendAttributes(
            {.stop_price = order.stop_price, .display_quantity = order.display_quantity}, codec);
      }
    });
  }

  // Returns the entry, which is valid until the next Add, and begins a new one.
  std::span<const std::byte> Finish() {
    Decode<sbe::EntryHeader>(bytes_).commandCount(std::exchange(count_, 0));
    return std::span(bytes_).first(std::exchange(size_, kEntryHeaderBytes));
  }

 private:
  // Writes the next data field. Copying a fixed size is much faster than the codec's way.
  static void PutName(auto& codec, const ClientIdText& name) {
    char* const field = codec.buffer() + codec.sbePosition();
    field[0] = static_cast<char>(name.size());
    std::memcpy(field + 1, name.data(), ClientIdText::kBytes);
    codec.sbePosition(codec.sbePosition() + 1 + name.size());
  }

  const std::uint16_t flags_;
  std::uint32_t count_ = 0;
  std::size_t size_ = kEntryHeaderBytes;
  alignas(8)
      std::array<std::byte, kEntryHeaderBytes + kMaxCommands*(kCommandPrefixBytes +
                                                              limits::kMaxCommandBytes)> bytes_{};
};

}  // namespace lockstep
