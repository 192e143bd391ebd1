// Drives one engine through the steps of a migration, and audits its state after each command.
#pragma once

#include <gtest/gtest.h>

#include <cstring>
#include <deque>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/matching_engine.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/SymbolPart.h"
#include "protocol/commands.h"
#include "protocol/order_attributes.h"
#include "protocol/query_kind.h"
#include "protocol/rules.h"
#include "protocol/symbol_limits.h"
#include "protocol/symbol_parts.h"

namespace lockstep::testing_migration {

using Role = sbe::SymbolRole;
using Step = sbe::MoveStep;
using Reason = sbe::RejectReason;

inline constexpr std::uint32_t kSymbol = 7;

class MemorySink final : public EventSink {
 public:
  std::byte* ClaimSlowly(std::size_t length) override {
    events.emplace_back(length);
    return events.back().data();
  }
  void CommitSlowly(std::size_t length) override { events.back().resize(length); }

  // The first event of this kind since the last command.
  template <class Codec>
  [[nodiscard]] std::optional<Codec> First() {
    for (std::vector<std::byte>& event : events) {
      if (ReadMessageHeader(event).template_id == Codec::sbeTemplateId()) {
        return Decode<Codec>(event);
      }
    }
    return std::nullopt;
  }

  std::deque<std::vector<std::byte>> events;
};

struct Report {
  Role::Value role;
  std::uint64_t number;
  std::uint32_t parts;
  std::uint64_t hash;
  Reason::Value reason;
};

// One cluster: an engine and its log.
class Cluster {
 public:
  explicit Cluster(EngineLimits limits = EngineLimits::ForTests()) : engine_(limits, sink_) {
    Send<sbe::ActivateRules>(
        [](auto& c) { c.rules(kRulesOfIcebergs).knownByAll(kRulesOfIcebergs); });
    for (const std::uint32_t asset : {1U, 2U}) {
      Send<sbe::CreateAsset>([&](auto& c) {
        char name[16] = {'A', static_cast<char>('0' + asset)};
        c.asset(asset).scale(8).putName(name);
      });
    }
  }

  template <class Codec, class Fill>
  void Send(Fill&& fill) {
    std::vector<std::byte> command(512);
    auto codec = Encode<Codec>(command.data(), command.size());
    std::memset(command.data() + kMessageHeaderBytes, 0, Codec::sbeBlockLength());
    fill(codec);
    command.resize(kMessageHeaderBytes + codec.encodedLength());
    std::vector<std::byte> buffer(2048);
    EntryBuilder builder(buffer.data(), buffer.size());
    ++log_position_;
    builder.Begin(1, boot_id_, static_cast<std::uint64_t>(log_position_));
    ASSERT_TRUE(builder.Add(command));
    sink_.events.clear();
    engine_.Apply(log_position_, log_position_ * 1'000, builder.Finish());
    const Status audit = engine_.Audit();
    ASSERT_TRUE(audit.ok()) << audit.message();
  }

  // As after a failover or a restart.
  void ChangeWriter() { ++boot_id_; }

  // A position counts as a microsecond.
  void PassSecond() {
    log_position_ += 1'000'000;
    Send<sbe::Tick>([](auto&) {});
  }

  void OpenMarket() {
    Send<sbe::CreateSymbol>([&](auto& c) {
      char name[16] = "A1A2";
      c.symbol(kSymbol).baseAsset(1).quoteAsset(2).makerFeePpm(1'000).takerFeePpm(2'000);
      c.priceScale(2).quantityScale(5).status(sbe::TradingStatus::TRADING).putName(name);
      c.filters().maxPrice(1'000'000);
    });
  }
  void AddTrader(std::uint64_t account) {
    Send<sbe::CreateAccount>([&](auto& c) { c.newAccount(account); });
    for (const std::uint32_t asset : {1U, 2U}) {
      Send<sbe::Deposit>([&](auto& c) {
        c.targetAccount(account).amount(1'000'000'000'000).source(1).number(++deposit_);
        c.asset(asset);
      });
    }
  }

  struct Id {
    std::uint64_t high;
    std::uint64_t low;
    std::uint16_t flags = 0;
  };
  void Order(std::uint64_t account, Id id, sbe::Side::Value side, std::int64_t price,
             std::int64_t quantity, std::string_view client_id = {}) {
    Send<sbe::NewOrder>([&](auto& c) {
      c.header().account(account).requestIdHigh(id.high).requestIdLow(id.low).flags(id.flags);
      c.symbol(kSymbol).side(side).orderType(sbe::OrderType::LIMIT);
      c.timeInForce(sbe::TimeInForce::GTC).price(price).quantity(quantity);
      c.putClientOrderId(client_id.data(), static_cast<std::uint8_t>(client_id.size()));
    });
  }

  // A conditional sell order.
  void StopOrder(std::uint64_t account, Id id, sbe::OrderType::Value type, std::int64_t trigger,
                 std::int64_t price) {
    Send<sbe::NewOrder>([&](auto& c) {
      c.header().account(account).requestIdHigh(id.high).requestIdLow(id.low);
      c.symbol(kSymbol).side(sbe::Side::SELL).orderType(type).timeInForce(sbe::TimeInForce::GTC);
      c.price(price).quantity(1).putClientOrderId("", 0);
      c.putTerms(reinterpret_cast<const char*>(&trigger), sizeof(trigger));
    });
    ASSERT_EQ(Rejected(), Reason::NONE);
  }

  // A sell order that shows three lots at a time.
  void Iceberg(std::uint64_t account, Id id, std::int64_t price, std::int64_t quantity) {
    Send<sbe::NewOrder>([&](auto& c) {
      c.header().account(account).requestIdHigh(id.high).requestIdLow(id.low);
      c.symbol(kSymbol).side(sbe::Side::SELL).orderType(sbe::OrderType::LIMIT);
      c.timeInForce(sbe::TimeInForce::GTC).price(price).quantity(quantity);
      c.putClientOrderId("", 0);
      OrderAttributes attributes{};
      attributes.display_quantity = 3;
      c.putTerms(reinterpret_cast<const char*>(&attributes), attributes.BytesInCommand());
    });
    ASSERT_EQ(Rejected(), Reason::NONE);
  }
  void SetStatus(sbe::TradingStatus::Value status) {
    Send<sbe::SetSymbolStatus>([&](auto& c) { c.symbol(kSymbol).status(status); });
    ASSERT_EQ(Rejected(), Reason::NONE);
  }

  // An OCO pair that sells ten lots at 110 or below 90. With `entry`, a buy at 95 must fill first.
  void Bracket(std::uint64_t account, Id id, std::string_view name, bool entry) {
    Send<sbe::PlaceOrderList>([&](auto& c) {
      const auto fill = [](sbe::ListedOrder& order, sbe::OrderType::Value type) -> auto& {
        return order.side(sbe::Side::SELL)
            .orderType(type)
            .quantity(10)
            .timeInForce(sbe::TimeInForce::GTC);
      };
      c.header().account(account).requestIdHigh(id.high).requestIdLow(id.low);
      c.symbol(kSymbol);
      if (entry) {
        fill(c.working(), sbe::OrderType::LIMIT).side(sbe::Side::BUY).price(95);
      }
      fill(c.first(), sbe::OrderType::STOP_LOSS).stopPrice(90);
      fill(c.second(), sbe::OrderType::LIMIT_MAKER).price(110);
      c.putListClientOrderId(name.data(), static_cast<std::uint8_t>(name.size()));
      c.putWorkingClientOrderId("", 0).putFirstClientOrderId("", 0).putSecondClientOrderId("", 0);
    });
    ASSERT_EQ(Rejected(), Reason::NONE);
  }

  Report Migrate(Step::Value step, std::uint64_t number, const Report& frozen = {}) {
    Send<sbe::MoveSymbol>([&](auto& c) {
      c.number(number).symbol(kSymbol).step(step).parts(frozen.parts).hash(frozen.hash);
      c.putCluster("other", 5);
    });
    return ReadReport();
  }
  Report Import(std::uint64_t number, const std::vector<char>& part, std::uint32_t copier = 0) {
    Send<sbe::ImportChunk>(
        [&](auto& c) { c.number(number).symbol(kSymbol).copier(copier).putPart(part.data()); });
    return ReadReport();
  }
  Report ImportRequest(const std::vector<char>& part) {
    Send<sbe::ImportAhead>([&](auto& c) { c.symbol(kSymbol).putPart(part.data()); });
    return ReadReport();
  }

  // All rows of a query, read in small pages.
  std::vector<std::vector<char>> Read(QueryKind kind) {
    std::vector<std::vector<char>> parts;
    std::uint64_t after = 0;
    bool more = true;
    while (more) {
      std::vector<std::byte> query(512);
      auto codec = Encode<sbe::Query>(query.data(), query.size());
      std::memset(query.data() + kMessageHeaderBytes, 0, sbe::Query::sbeBlockLength());
      codec.symbol(kSymbol).afterOrderId(after).maxRows(2).kind(static_cast<std::uint8_t>(kind));
      codec.putOrigClientOrderId("", 0);
      sink_.events.clear();
      engine_.Query(query);
      for (std::vector<std::byte>& event : sink_.events) {
        if (ReadMessageHeader(event).template_id == sbe::SymbolPart::sbeTemplateId()) {
          auto row = Decode<sbe::SymbolPart>(event);
          parts.emplace_back(row.part(), row.part() + kSymbolPartBytes);
          after = row.place();
        }
      }
      more = sink_.First<sbe::QueryEnd>()->more() != 0;
    }
    return parts;
  }

  MatchingEngine& engine() { return engine_; }
  MemorySink& sink() { return sink_; }
  Reason::Value Rejected() {
    auto reject = sink_.First<sbe::Reject>();
    return reject ? reject->reason() : Reason::NONE;
  }

 private:
  Report ReadReport() {
    auto report = sink_.First<sbe::MoveReport>();
    EXPECT_TRUE(report.has_value()) << Rejected();
    return report ? Report{.role = report->role(),
                           .number = report->number(),
                           .parts = report->parts(),
                           .hash = report->hash(),
                           .reason = report->reason()}
                  : Report{};
  }

  MemorySink sink_;
  MatchingEngine engine_;
  std::int64_t log_position_ = 0;
  std::uint64_t deposit_ = 0;
  std::uint64_t boot_id_ = 1;
};

}  // namespace lockstep::testing_migration
