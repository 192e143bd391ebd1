// Replays a LOBSTER message file without balances, and prints the trades with the recorded order ids.
//
//  tape < GOOG_2012-06-21_message_10.csv
#include <lockstep/engine.h>

#include <cstdint>
#include <iostream>
#include <unordered_map>

using namespace lockstep::engine;

namespace {

struct Printer : Listener {
  void OnOrder(const OrderUpdate& update) override { quantity[update.client_id] = update.quantity; }
  void OnTrade(const Trade& trade) override {
    std::cout << trade.buyer_client_id << " bought " << trade.quantity << " from "
              << trade.seller_client_id << " at " << trade.price << '\n';
  }
  std::unordered_map<std::uint64_t, std::int64_t> quantity;  // by recorded order id
};

}  // namespace

int main() {
  Printer printer;
  Engine engine(printer, Wallets::kOutside);
  if (!engine.CreateAsset({1, "STOCK", 0}).ok() || !engine.CreateAsset({2, "USD", 4}).ok() ||
      !engine.CreateMarket({1, "STOCKUSD", 1, 2, 4}).ok()) {
    return 1;
  }
  double seconds = 0;
  int type = 0;
  int side = 0;
  char comma = 0;
  for (Order order{.account = 1, .market = 1}; std::cin >> seconds >> comma >> type >> comma >>
                                               order.client_id >> comma >> order.quantity >>
                                               comma >> order.price >> comma >> side;) {
    order.side = (side == 1) == (type == 1) ? Side::kBuy : Side::kSell;
    Command command{type == 3 ? Action::kCancel : Action::kPlace, order};
    if (type == 2) {  // a partial cancel
      command.action = Action::kReduce;
      command.order.quantity = printer.quantity[order.client_id] - order.quantity;
    } else if (type == 4) {  // an execution, whose taker has no id
      command.order.client_id = 0;
      command.order.time_in_force = TimeInForce::kImmediateOrCancel;
    }
    // The file omits the orders from before the open, so their rows are skipped.
    if (type == 1 || (type <= 4 && printer.quantity[order.client_id] != 0)) {
      static_cast<void>(engine.Execute(command));
    }
  }
  std::cerr << (std::cin.eof() ? "" : "tape: a row is not six numbers with commas between them\n");
  return std::cin.eof() ? 0 : 1;
}
