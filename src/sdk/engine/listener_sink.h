// Collects the events of one command, and then hands them to a library's Listener.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <vector>

#include "base/event_sink.h"
#include "lockstep/engine.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/entry.h"

namespace lockstep {

class ListenerSink final : public EventSink {
 public:
  explicit ListenerSink(engine::Listener& listener) : listener_(listener) {}

  // Forgets the collected events, and collects again.
  void Begin() {
    is_discarding_ = false;
    next_ = buffer_.data();
    end_ = next_ + buffer_.size();
  }
  // Drops all events until the next Begin.
  void Discard() { is_discarding_ = true; }

  // The result names the order of the first report.
  engine::Result Deliver() {
    engine::Result result;
    std::uint32_t length = 0;
    for (const std::byte* at = buffer_.data(); at != next_; at += RecordBytes(length)) {
      std::memcpy(&length, at, sizeof(length));
      const std::span<const std::byte> event(at + kPrefixBytes, length);
      const std::uint16_t template_id = ReadMessageHeader(event).template_id;
      if (template_id == sbe::ExecutionReport::sbeTemplateId()) {
        auto report = Decode<sbe::ExecutionReport>(event);
        result.order_id = result.order_id != 0 ? result.order_id : report.orderId();
        OnReport(report);
      } else if (template_id == sbe::Reject::sbeTemplateId()) [[unlikely]] {
        result.error = sbe::RejectReason::c_str(Decode<sbe::Reject>(event).reason());
      }
    }
    return result;
  }

 private:
  static constexpr std::size_t kFirstBytes = 4'096;

  std::byte* ClaimSlowly(std::size_t /*length*/) override {
    const auto used = is_discarding_ ? 0 : static_cast<std::size_t>(next_ - buffer_.data());
    buffer_.resize(is_discarding_ ? buffer_.size() : 2 * buffer_.size());
    next_ = buffer_.data() + used;
    end_ = buffer_.data() + buffer_.size();
    return next_ + kPrefixBytes;
  }
  void CommitSlowly(std::size_t /*length*/) override {}  // there is always a free range

  void OnReport(sbe::ExecutionReport& report) {
    const auto& header = report.header();
    const auto side = static_cast<engine::Side>(report.sideRaw());
    listener_.OnOrder({.time_ns = header.timestampNs(),
                       .order = {header.account(), header.symbol(), report.orderId()},
                       .side = side,
                       .status = static_cast<engine::OrderStatus>(report.orderStatusRaw()),
                       .price = report.price(),
                       .quantity = report.quantity(),
                       .open_quantity = report.leavesQuantity(),
                       .executed_quantity = report.cumulativeQuantity()});
    if (report.execTypeRaw() != sbe::ExecType::TRADE) {
      return;
    }
    const engine::Trade::Party party{.account = header.account(),
                                     .order_id = report.orderId(),
                                     .quote = report.lastQuote(),
                                     .fee = report.fee()};
    if (report.liquidityRaw() == sbe::Liquidity::MAKER) {
      maker_ = party;
      return;
    }
    listener_.OnTrade({.time_ns = header.timestampNs(),
                       .market = header.symbol(),
                       .trade_id = report.tradeId(),
                       .price = report.lastPrice(),
                       .quantity = report.lastQuantity(),
                       .taker_side = side,
                       .buyer = side == engine::Side::kBuy ? party : maker_,
                       .seller = side == engine::Side::kBuy ? maker_ : party});
  }

  engine::Listener& listener_;
  std::vector<std::byte> buffer_ = std::vector<std::byte>(kFirstBytes);
  bool is_discarding_ = false;
  engine::Trade::Party maker_{};  // its report precedes the taker's
};

}  // namespace lockstep
