#include "bench/gateway/fix_order_cost.h"

#include <cstddef>
#include <cstdint>
#include <ctime>
#include <string>
#include <string_view>
#include <vector>

#include "base/limits.h"
#include "base/status.h"
#include "base/time_units.h"
#include "bench/gateway/fix_load.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/standard/order_reports.h"
#include "gateway/fix/standard/order_requests.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "protocol/entry.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

constexpr std::int64_t kSampleTimeNs = 1'795'514'400'123'000'000;
constexpr std::string_view kSampleOrderName = "order-0123456789";
constexpr std::uint64_t kSampleNumber = 123'456;

// Fields that `fill` leaves out are 0 or empty.
template <class Codec, class Fill>
std::vector<std::byte> SampleEvent(Fill fill) {
  std::vector<std::byte> bytes(limits::kMaxEventBytes);
  auto event = Encode<Codec>(bytes.data(), bytes.size());
  fill(event);
  return bytes;
}

ReferenceData SampleMarket() {
  ReferenceData reference;
  reference.Apply(SampleEvent<sbe::RulesActivated>([](auto& event) { event.rules(kNewestRules); }));
  for (const std::uint32_t asset : {1U, 2U}) {
    reference.Apply(
        SampleEvent<sbe::AssetDefinition>([&](auto& event) { event.asset(asset).scale(8); }));
  }
  reference.Apply(SampleEvent<sbe::SymbolDefinition>([](auto& event) {
    event.symbol(1).baseAsset(1).quoteAsset(2).priceScale(2).quantityScale(5);
    event.status(sbe::TradingStatus::TRADING).putName(FixLoad::kSymbolName);
  }));
  return reference;
}

}  // namespace

std::string SampleFixOrder() {
  fix::MessageWriter writer(fix::Dialect::kStandard);
  FixLoad::WriteOrder(writer, kSampleOrderName, kSampleTimeNs);
  return std::string(
      writer.Finish({FixLoad::kSender, FixLoad::kTarget, kSampleNumber, kSampleTimeNs}));
}

Result<double> MeasureFixOrderCost(std::uint64_t orders) {
  const ReferenceData reference = SampleMarket();
  const std::string order = SampleFixOrder();
  const auto report = SampleEvent<sbe::ExecutionReport>([](auto& event) {
    event.header().timestampNs(kSampleTimeNs).account(1).symbol(1);
    event.orderId(kSampleNumber)
        .executionId(kSampleNumber)
        .price(100'025)
        .quantity(1'000)
        .leavesQuantity(1'000);
    event.execType(sbe::ExecType::NEW).orderStatus(sbe::OrderStatus::NEW).side(sbe::Side::BUY);
    event.orderType(sbe::OrderType::LIMIT).timeInForce(sbe::TimeInForce::GTC);
    event.putClientOrderId(kSampleOrderName);
  });
  fix::Message message;
  fix::OrderStep step;
  fix::MessageWriter writer(fix::Dialect::kStandard);
  const std::clock_t start = std::clock();
  for (std::uint64_t number = 1; number <= orders; ++number) {
    if (!message.Parse({order.data(), fix::FrameMessage(order).size}) ||
        fix::Validate(message, fix::Dialect::kStandard) || !message.Int(fix::tag::kMsgSeqNum)) {
      return Error(StatusCode::kInvalidArgument, "the sample order is invalid");
    }
    const std::int64_t time_ns = message.TimeNs(fix::tag::kSendingTime).value_or(0);
    fix::TranslateRequest(message, {.reference = reference}, step);
    if (step.payload().empty() || !fix::WriteExecutionReport(report, reference, writer) ||
        writer.Finish({FixLoad::kTarget, FixLoad::kSender, number, time_ns}).empty()) {
      return Error(StatusCode::kInvalidArgument, "the sample order was refused");
    }
  }
  return static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC * kNsPerSecond /
         static_cast<double>(orders);
}

}  // namespace lockstep
