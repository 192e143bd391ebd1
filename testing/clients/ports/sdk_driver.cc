// Makes one call of the SDK for each line of its input, and prints the result. binary_ports.py writes
// the lines; the first has the client's options.
#include <unistd.h>

#include <chrono>
#include <cstdint>
#include <iostream>
#include <string>
#include <syncstream>

#include "lockstep/client.h"
#include "lockstep/market_data.h"
#include "lockstep/orders.h"
#include "lockstep/wallets.h"

namespace {

namespace sdk = lockstep::sdk;

constexpr unsigned kMaxLifetimeSeconds = 120;  // so that no reader waits forever

std::string Word() {
  std::string word;
  std::cin >> word;
  return word;
}

template <class Value>
Value Number() {
  return static_cast<Value>(std::stoll(Word()));
}

void Print(const std::string& line) { std::osyncstream(std::cout) << line << '\n' << std::flush; }

void Report(const auto& response, const std::string& values = "") {
  const bool is_refused =
      response.outcome == sdk::Outcome::kRejected || response.outcome == sdk::Outcome::kInvalid;
  Print(response.ok() ? "done" + values : (is_refused ? "refused " : "failed ") + response.reason);
}

sdk::NewOrder ReadOrder() {
  sdk::NewOrder order;
  order.symbol = Word();
  order.client_order_id = Word();
  order.side = Number<sdk::Side>();
  order.type = Number<sdk::OrderType>();
  order.time_in_force = Number<sdk::TimeInForce>();
  order.self_trade_prevention = Number<sdk::SelfTradePrevention>();
  for (auto* amount : {&order.price, &order.quantity, &order.quote_quantity, &order.trigger,
                       &order.display_quantity}) {
    *amount = Word();
  }
  order.trailing_delta = Number<std::uint32_t>();
  order.peg = Number<sdk::PegPrice>();
  order.holding_side = Number<sdk::HoldingSide>();
  order.reduce_only = Number<bool>();
  order.trigger_on_mark = Number<bool>();
  order.expire_time += Number<std::chrono::seconds>();
  return order;
}

sdk::OrderAnswer CallWithOrder(sdk::Client& client, const std::string& verb) {
  const sdk::NewOrder order = ReadOrder();
  const sdk::OrderRef named{.order_id = 0, .client_order_id = order.client_order_id};
  if (verb == "place_list") {
    return client.PlaceOrderList({.orders = {ReadOrder()}, .working = order});
  }
  if (verb == "cancel") {
    return client.CancelOrderIf(order.symbol, named, Number<sdk::OrderCancelRestriction>());
  }
  if (verb == "reduce") {
    return client.ReduceOrder(order.symbol, named, order.quantity);
  }
  if (verb == "replace") {
    return client.ReplaceOrder(order.symbol, named, order.price, order.quantity);
  }
  if (verb == "cancel_replace") {
    return client.CancelReplace({.cancel = named, .order = ReadOrder()});
  }
  return client.PlaceOrder(order);
}

sdk::OrderAnswer Call(sdk::Client& client, const std::string& verb) {
  if (verb == "cancel_all") {
    return client.CancelAll(Word());
  }
  if (verb == "countdown") {
    return client.CancelAllAfter(Number<std::chrono::milliseconds>());
  }
  if (verb == "set_leverage") {
    const std::string symbol = Word();
    return client.SetLeverage(symbol, Number<int>());
  }
  if (verb == "to_futures") {
    return client.TransferToFuturesWallet(Word());
  }
  if (verb == "to_cluster") {
    const std::string target = Word();
    return client.Transfer({.asset = "USDT", .amount = Word(), .to_cluster = target});
  }
  if (verb == "to_account") {
    return client.Transfer({.kind = sdk::WalletTransfer::Kind::kBetweenAccounts,
                            .asset = "USDT",
                            .amount = Word(),
                            .to_account = Number<std::uint64_t>()});
  }
  return CallWithOrder(client, verb);
}

void PrintPrices(const auto& entries) {
  for (const auto& entry : entries) {
    Print(entry.price.ToString());
  }
}

void Watch(sdk::Client& client) {
  const std::string kind = Word();
  const std::string symbol = Word();
  if (kind == "trades") {
    client.SubscribeTrades(symbol, [](const auto& trade) { Print(trade.price.ToString()); });
  } else if (kind == "depth") {
    client.SubscribeDepth(symbol, [](const auto& change) { PrintPrices(change.levels); });
  } else if (kind == "orders") {
    client.SubscribeOrderBook(symbol, [](const auto& change) { PrintPrices(change.orders); });
  } else if (kind == "status") {
    client.SubscribeStatus(symbol, [](const auto& change) {
      Print(change.status == sdk::MarketStatus::kHalt ? "1" : "0");
    });
  } else {
    client.SubscribeMarkPrice(symbol, [](const auto& mark) { Print(mark.mark_price.ToString()); });
  }
}

void Serve(sdk::Client& client, const std::string& verb) {
  std::string values;
  if (verb == "watch") {
    Watch(client);
  } else if (verb == "open_orders") {
    const auto response = client.OpenOrders(Word());
    for (const sdk::OpenOrder& order : response.orders) {
      values += " " + order.client_order_id;
    }
    Report(response, values);
  } else if (verb == "balances") {
    const auto response = client.Balances();
    for (const sdk::Balance& balance : response.balances) {
      values += " " + balance.free.ToString();
    }
    Report(response, values);
  } else {
    Report(Call(client, verb));
  }
}

}  // namespace

int main() {
  alarm(kMaxLifetimeSeconds);
  sdk::ClientOptions options;
  options.deadline = std::chrono::seconds(60);
  options.nodes = {{.sbe = Word(), .rest = ""}};
  options.api_key = Word();
  options.api_secret = Word();
  options.cancel_on_disconnect = Number<sdk::CancelOnDisconnectScope>();
  options.after_sequence = Number<std::int64_t>();
  if (options.after_sequence >= 0) {
    options.on_execution = [](const sdk::Execution& report) { Print(report.client_order_id); };
  }
  std::string error;
  const auto client = sdk::Client::Open(options, error);
  if (client == nullptr) {
    Print("failed " + error);
    return 1;
  }
  for (std::string verb; std::cin >> verb;) {
    Serve(*client, verb);
  }
  return 0;
}
