#include "testing/fairness/small_market.h"

#include <algorithm>
#include <stdexcept>

#include "engine/queries.h"
#include "engine/snapshot/auditor.h"
#include "engine/snapshot/snapshot_loader.h"
#include "engine/snapshot/snapshot_saver.h"
#include "protocol/entry.h"
#include "protocol/text/text.h"
#include "testing/support/commands.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep::testing {
namespace {

void Require(const std::string& error) {
  if (!error.empty()) {
    throw std::runtime_error(error);
  }
}

}  // namespace

SmallMarket::SmallMarket(std::uint32_t omitted_fair_limits)
    : engine_({.max_accounts = 1'024,
               .max_assets = 2,
               .max_symbols = 32,
               .max_orders = 2'048,
               .max_account_symbols = 1'024,
               .max_requests = 16'384,
               .max_sources = 4,
               .fills_per_order = kMaxFills,
               .cancels_in_entry = kMaxCancels,
               .stops_of_customer = kMaxStops,
               .contract_orders_of_account = 120,
               .reducing_orders_of_pair = kMaxReducing,
               .liquidation_reports_in_entry = kMaxFills,
               .omitted_fair_limits = omitted_fair_limits,
               .writes_postings = false},
              sink_) {
  Send("activate_rules rules={0} known_by_all={0}", kNewestRules);
  Require(RefusalIn(
      Apply({"create_asset asset=1 name=BASE scale=8", "create_asset asset=2 name=QUOTE scale=8",
             "set_custody_terms asset=2 network=N daily_count=100_000 withdraw_enabled=1"})));
  for (int symbol = 1; symbol < kFirstContract + kContracts; ++symbol) {
    Require(RefusalIn(Send("create_symbol symbol={0} name=S{0}{1} base=1 quote_asset=2 trading",
                           symbol, symbol < kFirstContract ? "" : ".P")));
    if (symbol >= kFirstContract) {
      Require(RefusalIn(
          Send("set_contract symbol={0} mark=100_00000000 fund={0} hours=8 cap=300_000 leverage=20 "
               "rate=10_000 feed=91 weight=1 feed2=92 weight2=1 feed3=93 weight3=1",
               symbol)));
    }
  }
  for (int second = 0; second < 10; ++second) {
    Require(RefusalIn(NextSecond()));
  }
}

SmallMarket::Events SmallMarket::Apply(const std::vector<std::string>& lines) {
  std::vector<Command> commands;
  for (const std::string& line : lines) {
    auto command = CommandFromText(line);
    Require(command ? "" : line + ": " + command.error().message());
    commands.push_back(*std::move(command));
  }
  auto entry = Entry(commands);
  Encode<sbe::EntryHeader>(entry.data(), entry.size()).bootId(boot_id_);
  engine_.Apply(++position_, now_ns_, entry);
  Events events = sink_.Take();
  max_events_ = std::max(max_events_, events.size());
  return events;
}

SmallMarket::Events SmallMarket::Query(const std::string& fields) {
  Queries(engine_.parts(), engine_.migrations())
      .Respond(CommandFromText("query " + fields).value());
  return sink_.Take();
}

SmallMarket::Events SmallMarket::ApplyHaltingEntry() {
  engine_.Apply(++position_, now_ns_, HaltingEntry());
  return sink_.Take();
}

SmallMarket::Events SmallMarket::Drain() {
  Events all;
  for (int ticks = 0; HasWork(); ++ticks) {
    Require(ticks < 100'000 ? "" : "the engine's work does not end");
    const Events events = Send("tick");
    all.insert(all.end(), events.begin(), events.end());
  }
  return all;
}

SmallMarket::Events SmallMarket::NextSecond(std::int64_t last_index) {
  std::vector<std::string> prices;
  for (int symbol = kFirstContract; symbol < kFirstContract + kContracts; ++symbol) {
    for (const int feed : {91, 92, 93}) {
      prices.push_back(fmt::format(
          "post_price account={0} symbol={1} number={2} request={2} feed_time={3} "
          "price={4}",
          feed, symbol, Serial(), now_ns_, symbol == kLastContract ? last_index : kIndex));
    }
  }
  Events events = Apply(prices);
  now_ns_ += kNsPerSecond;
  return events;
}

SmallMarket::Events SmallMarket::Fund(std::uint64_t account, std::uint64_t owner) {
  const auto deposit = [&](int asset) {
    return fmt::format(
        "deposit target={0} asset={1} amount=100_000_000_00000000 source=1 number={2} request={2} "
        "flags=16 main={3}",
        account, asset, Serial(), owner);
  };
  return Apply({deposit(1), deposit(2),
                fmt::format("change_holding account={} wallet value=1_000_000_00000000", account)});
}

void SmallMarket::Reload() {
  EngineParts& parts = engine_.parts();
  Require(Auditor(parts.state, parts.requests, parts.perpetuals).Audit().message());
  testing_support::MemorySnapshot snapshot;
  Require(SnapshotSaver(parts.state, parts.requests, parts.perpetuals).Save(snapshot)
              ? ""
              : "no snapshot");
  parts.Reset();
  SnapshotHeader header{};
  Require(ReadSnapshotHeader(snapshot, kNewestRules, header).message());
  Require(SnapshotLoader(parts.state, parts.requests, parts.perpetuals)
              .Load(header, snapshot)
              .message());
}

std::size_t Count(const SmallMarket::Events& events, std::string_view line) {
  return static_cast<std::size_t>(std::ranges::count_if(events, [&](const auto& event) {
    const auto difference = DifferenceFromText(line, event);
    Require(difference ? "" : difference.error().message());
    return difference->empty();
  }));
}

std::string RefusalIn(const SmallMarket::Events& events) {
  for (const auto& event : events) {
    std::string text = ToText(event);
    if (text.starts_with("reject ") || text.starts_with("session refused")) {
      return text;
    }
  }
  return {};
}

}  // namespace lockstep::testing
