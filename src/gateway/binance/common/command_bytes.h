// Encodes requests as SBE commands. The ingress adapter fills in the header, except the request id.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/limits.h"
#include "gateway/binance/common/order_request.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"

namespace lockstep {

class CommandBytes {
 public:
  CommandBytes() = default;
  [[nodiscard]] std::span<std::byte> bytes() { return std::span(buffer_).first(size_); }
  [[nodiscard]] std::span<const std::byte> bytes() const { return std::span(buffer_).first(size_); }

  static CommandBytes Place(const PlaceRequest& request, const RequestId& id);
  static CommandBytes Cancel(const CancelRequest& request, const RequestId& id);
  // `side` selects only buy or only sell orders; NONE selects both.
  static CommandBytes CancelAll(SymbolId symbol, sbe::Side::Value side, const RequestId& id,
                                OrderGroup group = OrderGroup::kAll);
  static CommandBytes Replace(const ReplaceRequest& request, const RequestId& id);
  static CommandBytes CancelAllAfter(std::uint32_t countdown_ms, const RequestId& id,
                                     SymbolId contract = SymbolId(0));
  static CommandBytes Amend(const AmendRequest& request, const RequestId& id);
  static CommandBytes CancelReplace(const CancelReplaceRequest& request, const RequestId& id);
  static CommandBytes PlaceList(const PlaceListRequest& request, const RequestId& id);
  static CommandBytes CancelList(const CancelListRequest& request, const RequestId& id);
  static CommandBytes TransferOut(const TransferRequest& request, const RequestId& id);
  static CommandBytes PostPrice(const PriceRequest& request, const RequestId& id);
  static CommandBytes ChangeHolding(const PositionRequest& request, const RequestId& id);
  // Any other command. `fill(codec)` sets its fields, and must write all its data fields.
  template <class Codec>
  static CommandBytes Of(const RequestId& id, const auto& fill) {
    CommandBytes command;
    auto codec = command.Begin<Codec>(id);
    fill(codec);
    command.End(codec);
    return command;
  }

 private:
  template <class Codec>
  Codec Begin(const RequestId& id);
  template <class Codec>
  void End(const Codec& codec);

  std::array<std::byte, limits::kMaxCommandBytes> buffer_{};
  std::size_t size_ = 0;
};

template <class Codec>
Codec CommandBytes::Begin(const RequestId& id) {
  // The buffer is zeroed, so reserved and unset fields are 0.
  Codec codec = Encode<Codec>(buffer_.data(), buffer_.size());
  codec.header().requestIdHigh(id.high).requestIdLow(id.low);
  return codec;
}

template <class Codec>
void CommandBytes::End(const Codec& codec) {
  size_ = kMessageHeaderBytes + static_cast<std::size_t>(codec.encodedLength());
}

}  // namespace lockstep
