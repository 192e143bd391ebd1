// Replays a day of NASDAQ orders from a LOBSTER message file, and prints the trades and balances.
//
//  replay < GOOG_2012-06-21_message_10.csv
//
// A row is: seconds after midnight, type, order id, size, price in 1/10,000 USD, side (1 buy, -1 sell).
// Account 1 places the recorded orders, and account 2 takes what the recorded executions took.
#include <lockstep/engine.h>

#include <cstdint>
#include <iostream>
#include <optional>
#include <sstream>
#include <string>
#include <unordered_map>

using namespace lockstep::engine;

namespace {

constexpr std::uint32_t kStock = 1;
constexpr std::uint32_t kUsd = 2;
constexpr std::uint32_t kMarket = 1;
constexpr std::uint64_t kMaker = 1;
constexpr std::uint64_t kTaker = 2;

struct Row {
  double seconds = 0;
  int type =
      0;  // 1 new, 2 partial cancel, 3 cancel, 4 execution; the others do not change the book
  std::uint64_t order_id = 0;
  std::int64_t size = 0;
  std::int64_t price = 0;
  int side = 0;
};

// Also reads a row that a spreadsheet has saved with quotes, semicolons or tabs.
std::optional<Row> ParseRow(std::string line) {
  const bool has_decimal_comma = line.find_first_of(";\t") != std::string::npos;
  for (char& c : line) {
    c = c == ',' && has_decimal_comma ? '.' : c == ',' || c == ';' || c == '"' ? ' ' : c;
  }
  Row row;
  std::istringstream cells(line);
  cells >> row.seconds >> row.type >> row.order_id >> row.size >> row.price >> row.side;
  const bool is_valid = cells && row.seconds >= 0 && row.seconds < 86'400 && row.size >= 0;
  return is_valid && (row.side == 1 || row.side == -1) ? std::optional(row) : std::nullopt;
}

class Replay : Listener {
 public:
  Result Open() {
    Result failure;
    for (const Result result : {engine_.CreateAsset({.id = kStock, .name = "STOCK", .decimals = 4}),
                                engine_.CreateAsset({.id = kUsd, .name = "USD", .decimals = 4}),
                                engine_.CreateMarket({.id = kMarket,
                                                      .name = "STOCKUSD",
                                                      .base = kStock,
                                                      .quote = kUsd,
                                                      .price_decimals = 4,
                                                      .maker_fee_ppm = 100,
                                                      .taker_fee_ppm = 300}),
                                engine_.CreateAccount(kMaker), engine_.CreateAccount(kTaker)}) {
      failure = result.ok() ? failure : result;
    }
    for (const std::uint64_t account : {kMaker, kTaker}) {
      for (const std::uint32_t asset : {kStock, kUsd}) {
        failure = failure.ok() ? engine_.Deposit(account, asset, 100'000'000'000'000) : failure;
      }
    }
    return failure;
  }

  Result Apply(const Row& row) {
    if (const Result set = engine_.SetTime(static_cast<std::int64_t>(row.seconds * 1e9));
        !set.ok()) {
      return set;
    }
    const Side side = row.side == 1 ? Side::kBuy : Side::kSell;
    if (row.type == 1) {
      const Result placed = engine_.Place({kMaker, kMarket, side, row.price, row.size});
      ids_[row.order_id] = placed.order_id;
      return placed;
    }
    // The file omits the orders from before the open, and those far from the best prices.
    const auto open = open_.find(ids_[row.order_id]);
    if (open == open_.end() || row.type > 4) {
      return {};
    }
    const OrderUpdate order = open->second;
    if (row.type == 4) {
      return engine_.Place({.account = kTaker,
                            .market = kMarket,
                            .side = side == Side::kBuy ? Side::kSell : Side::kBuy,
                            .price = row.price,
                            .quantity = row.size,
                            .time_in_force = TimeInForce::kImmediateOrCancel});
    }
    return row.type == 2 && row.size < order.open_quantity
               ? engine_.Reduce(order.order, order.quantity - row.size)
               : engine_.Cancel(order.order);
  }

  void PrintBalances() const {
    for (const std::uint64_t account : {kMaker, kTaker}) {
      for (const std::uint32_t asset : {kStock, kUsd}) {
        const Balance balance = engine_.ReadBalance(account, asset);
        std::cout << "balance " << account << (asset == kStock ? " STOCK " : " USD ")
                  << balance.free << ' ' << balance.locked << '\n';
      }
    }
  }

 private:
  void OnOrder(const OrderUpdate& update) override {
    if (update.open_quantity == 0) {
      open_.erase(update.order.order_id);
    } else {
      open_.insert_or_assign(update.order.order_id, update);
    }
  }
  void OnTrade(const Trade& trade) override {
    std::cout << "trade " << trade.trade_id << ' ' << trade.price << ' ' << trade.quantity << '\n';
  }

  Engine engine_{*this};
  std::unordered_map<std::uint64_t, std::uint64_t> ids_;  // the engine's id for each recorded one
  std::unordered_map<std::uint64_t, OrderUpdate> open_;
};

}  // namespace

int main() {
  Replay replay;
  Result result = replay.Open();
  long number = 0;
  for (std::string line; result.ok() && std::getline(std::cin, line);) {
    if (++number == 1 && line.starts_with("\xEF\xBB\xBF")) {
      line.erase(0, 3);
    }
    if (line.find_first_not_of(" ,;\"\t\r") != std::string::npos) {
      const std::optional<Row> row = ParseRow(line);
      result = row ? replay.Apply(*row) : Result{"not six numbers in UTF-8, as LOBSTER has them"};
    }
  }
  if (!result.ok()) {
    std::cerr << "replay: line " << number << ": " << result.error << '\n';
    return 1;
  }
  replay.PrintBalances();
}
