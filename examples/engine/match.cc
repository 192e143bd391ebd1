// Matches two orders. Prices are in cents, and quantities in whole shares.
#include <lockstep/engine.h>

#include <iostream>

using namespace lockstep::engine;

struct Printer : Listener {
  void OnTrade(const Trade& trade) override {
    std::cout << trade.buyer.account << " bought " << trade.quantity << " from "
              << trade.seller.account << " at " << trade.price << '\n';
  }
};

int main() {
  Printer printer;
  Engine engine(printer);
  for (const Result result :
       {engine.CreateAsset({.id = 1, .name = "ACME", .decimals = 0}),
        engine.CreateAsset({.id = 2, .name = "USD", .decimals = 2}),
        engine.CreateMarket({1, "ACMEUSD", 1, 2, /*price_decimals=*/2}), engine.CreateAccount(7),
        engine.CreateAccount(8), engine.Deposit(7, 1, 100), engine.Deposit(8, 2, 50'000),
        engine.Place({7, 1, Side::kSell, /*price=*/1'050, /*quantity=*/30}),
        engine.Place({8, 1, Side::kBuy, /*price=*/1'100, /*quantity=*/20})}) {
    std::cout << result.error << (result.ok() ? "" : "\n");
  }
}
