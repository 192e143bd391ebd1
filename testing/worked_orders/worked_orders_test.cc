// Runs the worked examples of conditional orders on the engine. In the file, quantities have three
// decimals, prices two and assets eight.
#include <fmt/format.h>
#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <cmath>
#include <cstdint>
#include <cstring>
#include <deque>
#include <fstream>
#include <iterator>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/matching_engine.h"
#include "lockstep_sbe/AuctionReport.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/commands.h"
#include "protocol/order_attributes.h"
#include "protocol/query_kind.h"
#include "protocol/rules.h"
#include "testing/support/memory_snapshot.h"
#include "testing/support/shared_file.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kSymbol = 1;
constexpr std::uint32_t kBase = 1;
constexpr std::uint32_t kQuote = 2;

std::int64_t Scaled(const rapidjson::Value& value, int scale) {
  return std::llround(std::stod(value.GetString()) * std::pow(10, scale));
}

std::string Decimal(std::int64_t value, int scale) {
  const auto unit = static_cast<std::int64_t>(std::pow(10, scale));
  return fmt::format("{}.{:0{}}", value / unit, value % unit, scale);
}

class Sink final : public EventSink {
 public:
  std::byte* ClaimSlowly(std::size_t length) override {
    events.emplace_back(length);
    return events.back().data();
  }
  void CommitSlowly(std::size_t length) override { events.back().resize(length); }

  std::deque<std::vector<std::byte>> events;
};

class Market {
 public:
  Market(const rapidjson::Value& setting, std::uint32_t rules) : limits_(EngineLimits::ForTests()) {
    if (setting.HasMember("burst")) {
      limits_.starts_in_entry = setting["burst"].GetUint();
    }
    engine_ = std::make_unique<MatchingEngine>(limits_, sink_);
    Send<sbe::ActivateRules>(0, [&](auto& c) { c.rules(rules).knownByAll(rules); });
    for (const auto& [asset, name] : {std::pair(kBase, "BTC"), std::pair(kQuote, "USDT")}) {
      Send<sbe::CreateAsset>(0, [&](auto& c) {
        char text[16] = {};
        std::strncpy(text, name, sizeof(text) - 1);
        c.asset(asset).scale(8).putName(text);
      });
    }
    const auto fee = [&](const char* name) {
      return setting.HasMember(name) ? setting[name].GetInt() : 0;
    };
    Send<sbe::CreateSymbol>(0, [&](auto& c) {
      char name[16] = "BTCUSDT";
      c.symbol(kSymbol).baseAsset(kBase).quoteAsset(kQuote).priceScale(2).quantityScale(3);
      c.makerFeePpm(fee("maker")).takerFeePpm(fee("taker")).status(sbe::TradingStatus::TRADING);
      c.putName(name);
    });
    // The last price comes from a trade.
    for (const std::uint64_t account : {98U, 99U}) {
      Deposit(account, kBase, 1'000'000'000'000);
      Deposit(account, kQuote, 100'000'000'000'000);
    }
    const std::int64_t last = Scaled(setting["last"], 2);
    for (const auto& [account, side] : {std::pair(98U, "SELL"), std::pair(99U, "BUY")}) {
      Order(account, side, "LIMIT", 1, last, 0, "GTC");
    }
    before_ = 2;
    if (setting.HasMember("range")) {  // in basis points
      Send<sbe::SetSymbolRules>(0, [&](auto& c) {
        c.symbol(kSymbol).makerFeePpm(fee("maker")).takerFeePpm(fee("taker"));
        c.filters().priceRangePpm(setting["range"].GetUint() * 100);
      });
    }
  }

  void Deposit(std::uint64_t account, std::uint32_t asset, std::int64_t amount) {
    Send<sbe::CreateAccount>(0, [&](auto& c) { c.newAccount(account); });
    Send<sbe::Deposit>(0, [&](auto& c) {
      c.targetAccount(account).amount(amount).source(1).number(++deposits_).asset(asset);
    });
  }

  void Order(std::uint64_t account, std::string_view side, std::string_view type, std::int64_t lots,
             std::int64_t price, std::int64_t stop, std::string_view tif, std::uint32_t delta = 0,
             std::int64_t display = 0, std::string_view stp = "NONE") {
    const OrderAttributes attributes{.stop_price = stop,
                                     .working_ns = 0,
                                     .trailing_ns = 0,
                                     .trailing_delta = delta,
                                     .peg = 0,
                                     .reserved = {},
                                     .list_id = 0,
                                     .display_quantity = display,
                                     .named_price = 0};
    Send<sbe::NewOrder>(account, [&](auto& c) {
      c.symbol(kSymbol).price(price).quantity(lots);
      c.side(side == "BUY" ? sbe::Side::BUY : sbe::Side::SELL);
      c.orderType(static_cast<sbe::OrderType::Value>(TypeOf(type)));
      c.timeInForce(tif == "IOC" || type == "MARKET" ? sbe::TimeInForce::IOC
                    : tif == "FOK"                   ? sbe::TimeInForce::FOK
                                                     : sbe::TimeInForce::GTC);
      c.selfTradePrevention(stp == "DECREMENT" ? sbe::SelfTradePrevention::DECREMENT
                                               : sbe::SelfTradePrevention::NONE);
      c.putClientOrderId("", 0);
      if (c.orderTypeRaw() > sbe::OrderType::LIMIT_MAKER || display != 0) {
        c.putTerms(reinterpret_cast<const char*>(&attributes), sizeof(attributes));
      }
    });
  }

  void List(std::uint64_t account, const rapidjson::Value* working, const rapidjson::Value& legs) {
    Send<sbe::PlaceOrderList>(account, [&](auto& c) {
      c.symbol(kSymbol);
      if (working != nullptr) {
        PutListed(*working, c.working());
      }
      PutListed(legs[0], c.first());
      if (legs.Size() == 2) {
        PutListed(legs[1], c.second());
      }
      c.putListClientOrderId("", 0).putWorkingClientOrderId("", 0);
      c.putFirstClientOrderId("", 0).putSecondClientOrderId("", 0);
    });
  }

  void Cancel(std::uint64_t account, std::uint64_t order) {
    Send<sbe::CancelOrder>(account, [&](auto& c) {
      c.symbol(kSymbol).orderId(order + before_);
      c.putOrigClientOrderId("", 0).putClientOrderId("", 0);
    });
  }

  void Amend(std::uint64_t account, std::uint64_t order, std::int64_t lots) {
    Send<sbe::AmendOrder>(account, [&](auto& c) {
      c.symbol(kSymbol).orderId(order + before_).newQuantity(lots);
      c.putOrigClientOrderId("", 0).putClientOrderId("", 0);
    });
  }

  void SetPhase(std::string_view phase) {
    Send<sbe::SetSymbolStatus>(0, [&](auto& c) {
      c.symbol(kSymbol).status(phase == "CALL" ? sbe::TradingStatus::AUCTION
                                               : sbe::TradingStatus::HALT);
    });
  }

  // Applies an entry at `ns` after the start.
  void PassTime(std::int64_t ns) {
    now_ns_ = kStartNs + ns - 1;
    Send<sbe::Tick>(0, [](auto& /*codec*/) {});
  }

  // The events since the last call, in the examples' notation. Order list reports come last.
  std::vector<std::string> Events() {
    std::vector<std::string> texts;
    std::vector<std::string> lists;
    std::set<std::uint64_t> used_up;  // makers whose visible quantity was hit
    for (const std::vector<std::byte>& event : sink_.events) {
      switch (ReadMessageHeader(event).template_id) {
        case sbe::Reject::sbeTemplateId():
          texts.push_back(fmt::format(
              "REJECT {}", sbe::RejectReason::c_str(Decode<sbe::Reject>(event).reason())));
          break;
        case sbe::Trade::sbeTemplateId(): {
          const auto codec = Decode<sbe::Trade>(event);
          texts.push_back(fmt::format("TRADE {} at {}: {} takes {}", Decimal(codec.quantity(), 3),
                                      Decimal(codec.price(), 2), codec.takerOrderId() - before_,
                                      codec.makerOrderId() - before_));
          used_up.insert(codec.makerOrderId());
          break;
        }
        case sbe::BookUpdate::sbeTemplateId(): {
          const auto codec = Decode<sbe::BookUpdate>(event);
          if (codec.action() == sbe::BookAction::REMOVE) {
            used_up.insert(codec.orderId());
          } else if (codec.action() == sbe::BookAction::ADD && used_up.contains(codec.orderId())) {
            texts.push_back(fmt::format("REFILL {}", codec.orderId() - before_));
          }
          break;
        }
        case sbe::ExecutionReport::sbeTemplateId(): {
          const auto codec = Decode<sbe::ExecutionReport>(event);
          const std::uint64_t order = codec.orderId() - before_;
          if (codec.execType() == sbe::ExecType::NEW) {
            const OrderAttributes attributes = AttributesOf(event, 2);
            const bool is_conditional =
                codec.orderType() > sbe::OrderType::LIMIT_MAKER || attributes.list_id != 0;
            const bool works = !is_conditional || attributes.working_ns != 0;
            texts.push_back(fmt::format("NEW {}{}", order, works ? "" : ", waits"));
          } else if (codec.execType() == sbe::ExecType::REPLACED) {
            texts.push_back(fmt::format("REPLACED {}", order));
          } else if (codec.execType() == sbe::ExecType::TRADE_PREVENTION) {
            texts.push_back(fmt::format("TRADE_PREVENTION {}", order));
          } else if (codec.execType() != sbe::ExecType::TRADE) {
            texts.push_back(
                fmt::format("{} {}", sbe::OrderStatus::c_str(codec.orderStatus()), order));
          }
          break;
        }
        case sbe::SymbolDefinition::sbeTemplateId():
          if (Decode<sbe::SymbolDefinition>(event).status() == sbe::TradingStatus::HALT) {
            texts.emplace_back("PHASE HALT");
          }
          break;
        case sbe::AuctionReport::sbeTemplateId(): {
          const auto codec = Decode<sbe::AuctionReport>(event);
          if (codec.state() == sbe::AuctionState::DONE) {
            texts.push_back(fmt::format("PHASE TRADING {} {}", Decimal(codec.price(), 2),
                                        Decimal(codec.quantity(), 3)));
          } else if (codec.state() != sbe::AuctionState::COLLECTING) {
            texts.emplace_back("PHASE CALL");
          }
          break;
        }
        case sbe::OrderListReport::sbeTemplateId():
          lists.push_back(fmt::format(
              "LIST {}",
              sbe::OrderListStatus::c_str(Decode<sbe::OrderListReport>(event).listStatus())));
          break;
        default:
          break;
      }
    }
    sink_.events.clear();
    texts.insert(texts.end(), lists.begin(), lists.end());
    return texts;
  }

  std::string Balance(std::uint64_t account, std::uint32_t asset) {
    std::vector<std::byte> query(256);
    auto codec = Encode<sbe::Query>(query.data(), query.size());
    std::memset(query.data() + kMessageHeaderBytes, 0, sbe::Query::sbeBlockLength());
    codec.header().account(account);
    codec.kind(static_cast<std::uint8_t>(QueryKind::kBalances)).putOrigClientOrderId("", 0);
    query.resize(kMessageHeaderBytes + codec.encodedLength());
    engine_->Query(query);
    std::string text = "0.00000000 free, 0.00000000 locked";
    for (const std::vector<std::byte>& event : sink_.events) {
      if (ReadMessageHeader(event).template_id == sbe::BalanceRow::sbeTemplateId()) {
        const auto row = Decode<sbe::BalanceRow>(event);
        if (row.asset() == asset) {
          text =
              fmt::format("{} free, {} locked", Decimal(row.free(), 8), Decimal(row.locked(), 8));
        }
      }
    }
    sink_.events.clear();
    return text;
  }

  // Simulates a process restart from a snapshot.
  void Restart() {
    testing_support::MemorySnapshot snapshot;
    ASSERT_TRUE(engine_->WriteSnapshot(snapshot));
    const std::uint64_t digest = engine_->Digest();
    engine_ = std::make_unique<MatchingEngine>(limits_, sink_);
    const Status loaded = engine_->LoadSnapshot(snapshot);
    ASSERT_TRUE(loaded.ok()) << loaded.message();
    EXPECT_EQ(engine_->Digest(), digest);
    sink_.events.clear();
  }

  [[nodiscard]] Status Audit() const { return engine_->Audit(); }

 private:
  static void PutListed(const rapidjson::Value& order, sbe::ListedOrder& listed) {
    const auto price = [&](const char* name) {
      return order.HasMember(name) ? Scaled(order[name], 2) : 0;
    };
    listed.price(price("price"))
        .quantity(Scaled(order["quantity"], 3))
        .stopPrice(price("stop"))
        .side(order["side"].GetString() == std::string_view("BUY") ? sbe::Side::BUY
                                                                   : sbe::Side::SELL)
        .orderType(TypeOf(order["type"].GetString()))
        .timeInForce(sbe::TimeInForce::GTC);
  }

  static std::uint8_t TypeOf(std::string_view name) {
    static const std::map<std::string_view, std::uint8_t> types = {
        {"LIMIT", 1},           {"MARKET", 2},      {"LIMIT_MAKER", 3},      {"STOP_LOSS", 4},
        {"STOP_LOSS_LIMIT", 5}, {"TAKE_PROFIT", 6}, {"TAKE_PROFIT_LIMIT", 7}};
    return types.at(name);
  }

  template <class Codec, class Fill>
  void Send(std::uint64_t account, Fill&& fill) {
    std::vector<std::byte> command(512);
    auto codec = Encode<Codec>(command.data(), command.size());
    std::memset(command.data() + kMessageHeaderBytes, 0, Codec::sbeBlockLength());
    codec.header().account(account);
    fill(codec);
    command.resize(kMessageHeaderBytes + codec.encodedLength());
    std::vector<std::byte> buffer(2'048);
    EntryBuilder builder(buffer.data(), buffer.size());
    ++position_;
    builder.Begin(1, 1, static_cast<std::uint64_t>(position_));
    ASSERT_TRUE(builder.Add(command));
    engine_->Apply(position_, ++now_ns_, builder.Finish());
  }

  Sink sink_;
  EngineLimits limits_;
  std::unique_ptr<MatchingEngine> engine_;
  std::int64_t position_ = 0;
  // On a minute boundary.
  static constexpr std::int64_t kStartNs = 600'000'000'000;
  std::int64_t now_ns_ = kStartNs;
  std::uint64_t deposits_ = 0;
  std::uint64_t before_ = 0;  // setup orders, which the example does not count
};

std::uint64_t AccountOf(const rapidjson::Value& name) {
  static const std::map<std::string_view, std::uint64_t> accounts = {
      {"ann", 1}, {"bob", 2}, {"cid", 3}, {"mia", 4}, {"max", 5}};
  return accounts.at(name.GetString());
}

std::vector<std::string> Expected(const rapidjson::Value& events) {
  std::vector<std::string> texts;
  std::vector<std::string> lists;
  for (const rapidjson::Value& event : events.GetArray()) {
    const std::string_view what = event["x"].GetString();
    if (what == "NEW") {
      texts.push_back(fmt::format("NEW {}{}", event["order"].GetInt(),
                                  event["working"].GetBool() ? "" : ", waits"));
    } else if (what == "TRADE") {
      texts.push_back(fmt::format("TRADE {} at {}: {} takes {}", event["quantity"].GetString(),
                                  event["price"].GetString(), event["taker"].GetInt(),
                                  event["maker"].GetInt()));
    } else if (what == "REJECT") {
      texts.push_back(fmt::format("REJECT {}", event["reason"].GetString()));
    } else if (what == "PHASE") {
      const std::string_view phase = event["phase"].GetString();
      texts.push_back(phase == "TRADING"
                          ? fmt::format("PHASE TRADING {} {}", event["price"].GetString(),
                                        event["volume"].GetString())
                          : fmt::format("PHASE {}", phase));
    } else if (what == "LIST") {
      lists.push_back(fmt::format("LIST {}", event["status"].GetString()));
    } else {
      texts.push_back(fmt::format("{} {}", what, event["order"].GetInt()));
    }
  }
  texts.insert(texts.end(), lists.begin(), lists.end());
  return texts;
}

void RunStep(Market& market, const rapidjson::Value& step) {
  const std::string_view what = step["do"].GetString();
  const auto price = [&](const char* name) {
    return step.HasMember(name) ? Scaled(step[name], 2) : 0;
  };
  if (what == "deposit") {
    market.Deposit(AccountOf(step["account"]), kBase, Scaled(step["BTC"], 8));
    market.Deposit(AccountOf(step["account"]), kQuote, Scaled(step["USDT"], 8));
  } else if (what == "order") {
    market.Order(AccountOf(step["account"]), step["side"].GetString(), step["type"].GetString(),
                 Scaled(step["quantity"], 3), price("price"), price("stop"),
                 step.HasMember("tif") ? step["tif"].GetString() : "GTC",
                 step.HasMember("delta") ? step["delta"].GetUint() : 0,
                 step.HasMember("display") ? Scaled(step["display"], 3) : 0,
                 step.HasMember("stp") ? step["stp"].GetString() : "NONE");
  } else if (what == "trade") {
    market.Order(4, "SELL", "LIMIT", 1, price("price"), 0, "GTC");
    market.Order(5, "BUY", "LIMIT", 1, price("price"), 0, "IOC");
  } else if (what == "list") {
    market.List(AccountOf(step["account"]), step.HasMember("working") ? &step["working"] : nullptr,
                step["legs"]);
  } else if (what == "cancel") {
    market.Cancel(AccountOf(step["account"]), step["order"].GetUint64());
  } else if (what == "amend") {
    market.Amend(AccountOf(step["account"]), step["order"].GetUint64(),
                 Scaled(step["quantity"], 3));
  } else if (what == "phase") {
    market.SetPhase(step["phase"].GetString());
  } else if (what == "time") {
    market.PassTime(step["seconds"].GetInt64() * 1'000'000'000 +
                    (step.HasMember("nanoseconds") ? step["nanoseconds"].GetInt64() : 999));
  } else if (what == "restart") {
    market.Restart();
  } else {
    FAIL() << "unknown step " << what;
  }
}

class WorkedOrders : public ::testing::TestWithParam<int> {};

TEST_P(WorkedOrders, ProduceTheExpectedEvents) {
  const std::string path = testing_system::SharedFile("data/orders/examples.json");
  if (path.empty()) {
    GTEST_SKIP() << "the worked examples are missing: put them at ../shared/data/orders";
  }
  std::ifstream file(path);
  const std::string text{std::istreambuf_iterator<char>(file), {}};
  rapidjson::Document document;
  ASSERT_FALSE(document.Parse(text.c_str()).HasParseError());
  for (const rapidjson::Value& example : document["examples"].GetArray()) {
    if (example["id"].GetInt() != GetParam()) {
      continue;
    }
    // Example 8 shows a STOP_LOSS whose remainder rests, as it does under older rules.
    Market market(example["setting"], GetParam() == 8 ? kRulesOfMarketStops - 1 : kNewestRules);
    for (const rapidjson::Value& step : example["steps"].GetArray()) {
      static_cast<void>(market.Events());
      RunStep(market, step);
      if (step.HasMember("events")) {
        EXPECT_EQ(market.Events(), Expected(step["events"]));
      }
      market.Restart();  // must change nothing
      const Status audit = market.Audit();
      ASSERT_TRUE(audit.ok()) << audit.message();
    }
    for (const auto& [name, assets] : example["balances"].GetObject()) {
      for (const auto& [asset, balance] : assets.GetObject()) {
        const std::uint32_t id = std::string_view(asset.GetString()) == "BTC" ? kBase : kQuote;
        EXPECT_EQ(market.Balance(AccountOf(name), id),
                  fmt::format("{} free, {} locked", balance["free"].GetString(),
                              balance["locked"].GetString()));
      }
    }
    return;
  }
  FAIL() << "there is no such example";
}

INSTANTIATE_TEST_SUITE_P(All, WorkedOrders, ::testing::Range(1, 35));

}  // namespace
}  // namespace lockstep
