// A router that reads the events of the real engine, which has one symbol and one funded account.
#pragma once

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>
#include <vector>

#include "engine/matching_engine.h"
#include "lockstep_sbe/BatchEnd.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "testing/market_feed/stream_fixture.h"
#include "testing/support/write_event.h"

namespace lockstep {

class EngineFixture : public StreamFixture {
 protected:
  EngineFixture() {
    Apply<sbe::ActivateRules>([](auto& c) { c.rules(kNewestRules).knownByAll(kNewestRules); });
    for (const std::uint32_t asset : {1U, 2U}) {
      Apply<sbe::CreateAsset>([&](auto& c) {
        const char name[16] = {static_cast<char>('A' + asset)};
        c.asset(asset).scale(8).putName(name);
      });
    }
    Apply<sbe::CreateSymbol>([](auto& c) {
      const char name[16] = "BTCUSDT";
      c.symbol(7).baseAsset(1).quoteAsset(2).priceScale(2).quantityScale(3);
      c.status(sbe::TradingStatus::TRADING).putName(name);
    });
    Apply<sbe::CreateAccount>([](auto& c) { c.newAccount(1); });
    for (const std::uint32_t asset : {1U, 2U}) {
      Apply<sbe::Deposit>([&](auto& c) {
        c.targetAccount(1).amount(1'000'000'000'000'000).source(1).number(asset).asset(asset);
      });
    }
  }

  void Order(sbe::Side::Value side, std::int64_t price, std::int64_t lots) {
    Apply<sbe::NewOrder>([&](auto& c) {
      c.header().account(1);
      c.symbol(7).side(side).orderType(sbe::OrderType::LIMIT).timeInForce(sbe::TimeInForce::GTC);
      c.price(price).quantity(lots).putClientOrderId("", 0);
    });
  }

  void SetStatus(sbe::TradingStatus::Value status) {
    Apply<sbe::SetSymbolStatus>([&](auto& c) { c.symbol(7).status(status); });
  }

  std::string Depth() { return QueryJson({.kind = MarketQueryKind::kDepth, .symbols = {kSymbol}}); }

  template <class Codec, class Fill>
  void Apply(const Fill& fill) {
    std::vector<std::byte> command(512);
    auto codec = Encode<Codec>(command.data(), command.size());
    std::memset(command.data() + kMessageHeaderBytes, 0, Codec::sbeBlockLength());
    fill(codec);
    command.resize(kMessageHeaderBytes + codec.encodedLength());
    std::vector<std::byte> buffer(1'024);
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(1, 1, static_cast<std::uint64_t>(position_ + 1));
    ASSERT_TRUE(builder.Add(command));
    ApplyEntry(builder.Finish());
  }

  void ApplyEntry(std::span<const std::byte> entry) {
    engine_.Apply(++position_, clock_.WallNs(), entry);
    testing_support::WriteEvent<sbe::BatchEnd>(
        ring_, [&](sbe::BatchEnd& end) { end.position(position_).timestampNs(clock_.WallNs()); });
    ring_.Publish();
    Work();
  }

  MatchingEngine engine_{EngineLimits::ForTests(), ring_};
};

}  // namespace lockstep
