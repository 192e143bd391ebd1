// Collects the events of one entry, and then hands them to the user's engine::Listener.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <exception>
#include <span>
#include <utility>
#include <vector>

#include "base/event_sink.h"
#include "lockstep/engine.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "sdk/engine/client_ids.h"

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

  // Calls the listener, and fills `results`, which must have an empty Result for each command: with
  // the order id of the command's first report, or its error. Returns whether there was a trade.
  bool Deliver(std::span<engine::Result> results) {
    bool has_traded = false;
    ForEachEvent([&](std::uint16_t template_id, std::span<const std::byte> event) {
      if (template_id == sbe::ExecutionReport::sbeTemplateId()) {
        auto report = Decode<sbe::ExecutionReport>(event);
        if (const std::size_t at = report.header().commandIndex();
            at < results.size() && results[at].order_id == 0) {
          results[at].order_id = report.orderId();
        }
        const engine::OrderUpdate update = UpdateOf(report);
        Tell([&] { listener_.OnOrder(update); });
        if (report.execTypeRaw() == sbe::ExecType::TRADE) {
          OnFill(report, update);
          has_traded = true;
        }
      } else if (template_id == sbe::Reject::sbeTemplateId()) [[unlikely]] {
        auto reject = Decode<sbe::Reject>(event);
        results[reject.header().commandIndex()].error = sbe::RejectReason::c_str(reject.reason());
      }
    });
    return has_traded;
  }

  // Throws the listener's first exception since the last call, if there was one.
  void Rethrow() {
    if (thrown_ != nullptr) [[unlikely]] {
      std::rethrow_exception(std::exchange(thrown_, nullptr));
    }
  }

  // Returns the orders that `write` reports. A delivery that is under way keeps its events.
  std::vector<engine::OrderUpdate> Collect(const auto& write) {
    std::vector<std::byte> others = std::exchange(buffer_, std::vector<std::byte>(kFirstBytes));
    Begin();
    write();
    std::vector<engine::OrderUpdate> updates;
    ForEachEvent([&](std::uint16_t /*template_id*/, std::span<const std::byte> event) {
      auto report = Decode<sbe::ExecutionReport>(event);
      updates.push_back(UpdateOf(report));
    });
    buffer_ = std::move(others);
    Begin();
    return updates;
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

  void ForEachEvent(const auto& visit) const {
    std::uint32_t length = 0;
    for (const std::byte *at = buffer_.data(), *const end = next_; at != end;
         at += RecordBytes(length)) {
      std::memcpy(&length, at, sizeof(length));
      const std::span<const std::byte> event(at + kPrefixBytes, length);
      visit(ReadMessageHeader(event).template_id, event);
    }
  }

  void Tell(const auto& call) {
    try {
      call();
    } catch (...) {
      if (std::current_exception() == nullptr) {  // the thread is being cancelled
        throw;
      }
      thrown_ = thrown_ != nullptr ? thrown_ : std::current_exception();
    }
  }

  static engine::OrderUpdate UpdateOf(sbe::ExecutionReport& report) {
    const auto& header = report.header();
    engine::OrderUpdate update{
        .time_ns = header.timestampNs(),
        .order = {header.account(), header.symbol(), report.orderId()},
        .side = static_cast<engine::Side>(report.sideRaw()),
        .status = static_cast<engine::OrderStatus>(report.orderStatusRaw()),
        .price = report.price(),
        .quantity = report.quantity(),
        .open_quantity = report.leavesQuantity(),
        .executed_quantity = report.cumulativeQuantity(),
        .client_id = ClientIdText::Parse(report.getClientOrderIdAsStringView()),
        .type = static_cast<engine::OrderType>(report.orderTypeRaw())};
    report.skipRequestClientOrderId();
    if (report.sbePosition() != report.bufferLength()) [[unlikely]] {
      const OrderAttributes attributes = AttributesOf(report, 2);
      update.stop_price = attributes.stop_price;
      update.triggered_ns = attributes.HasTrigger() ? attributes.working_ns : 0;
      update.display_quantity = attributes.display_quantity;
    }
    return update;
  }

  // The maker's report precedes the taker's.
  void OnFill(const sbe::ExecutionReport& report, const engine::OrderUpdate& update) {
    const bool buys = update.side == engine::Side::kBuy;
    (buys ? trade_.buyer : trade_.seller) = engine::Trade::Party{.account = update.order.account,
                                                                 .order_id = update.order.order_id,
                                                                 .quote = report.lastQuote(),
                                                                 .fee = report.fee()};
    (buys ? trade_.buyer_fee_asset : trade_.seller_fee_asset) = report.feeAsset();
    (buys ? trade_.buyer_client_id : trade_.seller_client_id) = update.client_id;
    if (report.liquidityRaw() != sbe::Liquidity::MAKER) {
      trade_.time_ns = update.time_ns;
      trade_.market = update.order.market;
      trade_.trade_id = report.tradeId();
      trade_.price = report.lastPrice();
      trade_.quantity = report.lastQuantity();
      trade_.taker_side = update.side;
      Tell([&] { listener_.OnTrade(trade_); });
    }
  }

  engine::Listener& listener_;
  std::vector<std::byte> buffer_ = std::vector<std::byte>(kFirstBytes);
  bool is_discarding_ = false;
  engine::Trade trade_{};
  std::exception_ptr thrown_;
};

}  // namespace lockstep
