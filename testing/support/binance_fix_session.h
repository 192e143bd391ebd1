// A session of Binance's FIX dialect on a leader without sockets or an engine. The test decides
// which commands get events. BTCUSDT is symbol 1, and the contract BTCUSDT.P is symbol 2.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>

#include "base/assert.h"
#include "base/clock.h"
#include "base/leadership.h"
#include "gateway/fix/binance/binance_session.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/session/fix_services.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "protocol/entry.h"
#include "protocol/frame.h"
#include "testing/support/one_key.h"

namespace lockstep::fix {

struct BinanceSessionRig final : Transport {
  BinanceSessionRig() {
    DefineSymbol(1, "BTCUSDT");
    DefineSymbol(2, "BTCUSDT.P");
    std::array<std::byte, 2048> contract{};
    Encode<sbe::ContractDefinition>(contract.data(), contract.size()).symbol(2);
    services.reference.Apply(contract);
    leadership.Open(1);
    session = MakeBinanceSession({SessionId(1), services, *this, logon});
    services.egress.Register(SessionId(1), *session);
    session->Start();
    sent.Consume(sent.size());
  }

  OutputBuffer& output() override { return sent; }
  void Flush() override {}
  void Close() override { sent.Seal(); }

  void DefineSymbol(std::uint32_t id, std::string_view name) {
    std::array<std::byte, kMessageHeaderBytes + sbe::SymbolDefinition::sbeBlockLength()> bytes{};
    Encode<sbe::SymbolDefinition>(bytes.data(), bytes.size()).symbol(id).putName(name);
    services.reference.Apply(bytes);
  }

  // Sends a D, F or XCN. All its client order ids are `id`.
  Intake Request(MsgType type, std::string_view id, bool only_if_new = false) {
    writer.Begin(type).Text(tag::kClOrdId, id).Text(tag::kSymbol, "BTCUSDT");
    if (type != MsgType::kOrderCancelRequest) {
      writer.Char(tag::kSide, '1').Char(tag::kOrdType, '1').Int(tag::kOrderQty, 1);
    }
    if (type != MsgType::kNewOrderSingle) {
      writer.Text(tag::kOrigClOrdId, id);
    }
    if (type == MsgType::kCancelAndNewOrder) {
      writer.Int(tag::kCancelReplaceMode, 1).Text(tag::kCancelClOrdId, id);
    }
    if (only_if_new) {
      writer.Int(tag::kCancelRestrictions, 1);
    }
    const bool is_parsed = message.Parse(writer.Finish({"FIRM", "SPOT", next_number}));
    LOCKSTEP_ASSERT(is_parsed);
    const Intake intake = session->OnMessage(message);
    next_number += intake == Intake::kTaken ? 1U : 0U;
    return intake;
  }

  // Takes the oldest command, if any, and reports a new order in response. Does not flush.
  void Report(std::string_view id, std::uint32_t symbol = 1) {
    std::array<std::byte, 512> frame{};
    auto report =
        Encode<sbe::ExecutionReport>(&frame[kFrameHeaderBytes], frame.size() - kFrameHeaderBytes);
    report.header().symbol(symbol);
    report.execType(sbe::ExecType::NEW).side(sbe::Side::BUY).putClientOrderId(id);
    const auto respond = [&](std::span<const std::byte> command) {
      auto order = Decode<sbe::NewOrder>(command);  // every command has the same header
      report.reply()
          .requestIdHigh(order.header().requestIdHigh())
          .requestIdLow(order.header().requestIdLow());
      return true;
    };
    PrivateEvent event{};
    event.template_id = sbe::ExecutionReport::sbeTemplateId();
    event.own = commands.Read(respond, 1) == 1;
    event.framed = frame;
    session->OnPrivateEvent(event);
  }

  // Answers the status query of the request that waits.
  void AnswerQuery(sbe::OrderStatus::Value status) {
    std::array<std::byte, 512> frame{};
    auto report =
        Encode<sbe::ExecutionReport>(&frame[kFrameHeaderBytes], frame.size() - kFrameHeaderBytes);
    report.orderStatus(status).reply().requestIdLow(next_number);
    PrivateEvent event{};
    event.is_query_response = true;
    event.framed = frame;
    for (const auto id : {sbe::ExecutionReport::sbeTemplateId(), sbe::QueryEnd::sbeTemplateId()}) {
      event.template_id = id;  // both begin with the same headers
      session->OnPrivateEvent(event);
    }
  }

  SimulatedClock clock{0};
  testing_support::OneKey keys{"key", AccountId(1), kPermissionTrade, "secret"};
  IngressRing commands{1 << 16};
  IngressRing queries{1 << 16};
  EventRing events{1 << 20, INT64_MAX, nullptr};
  Leadership leadership;
  ClusterMembership cluster{leadership, {}, 1};
  Counters counters;
  ClusterCounters cluster_counters;
  Services services{
      {.clock = clock, .keys = keys, .commands = commands, .queries = queries, .cluster = &cluster},
      events.Attach(),
      counters,
      cluster_counters,
      nullptr};
  Logon logon{.dialect = Dialect::kBinance,
              .client_comp_id = "FIRM",
              .server_comp_id = "SPOT",
              .account = AccountId(1)};
  OutputBuffer sent;
  std::unique_ptr<Session> session;
  MessageWriter writer{Dialect::kBinance};
  Message message;
  std::uint64_t next_number = 2;
};

}  // namespace lockstep::fix
