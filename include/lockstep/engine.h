// The exchange's matching engine, inside your own program: spot markets, with or without balances.
// Link with Lockstep::engine. docs/trade/library.md has an introduction, and
// docs/reference/matching.md the rules.
//
// Units: all numbers are integers. A price counts 10^-price_decimals of the quote asset, a quantity
// 10^-quantity_decimals of the base asset, and an amount 10^-decimals of its asset. You choose the ids
// of assets, markets and accounts; 0 is not an id.
// Determinism: the same calls give the same results and events, on every machine.
// Threads: one at a time for each Engine. It starts no thread, and uses no clock, file or socket.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

#pragma GCC visibility push(default)
namespace lockstep::engine {

// A call that fails changes nothing.
struct [[nodiscard]] Result {
  std::string_view error;      // such as "INSUFFICIENT_BALANCE"; empty: success. Never dangles
  std::uint64_t order_id = 0;  // from Place; unique within its market

  [[nodiscard]] bool ok() const { return error.empty(); }
};

enum class Wallets : std::uint8_t {
  kInside,  // the engine keeps balances, and refuses an order that lacks funds
  // Your program keeps the balances, and books each Trade. Every account may trade without
  // CreateAccount. Deposit and Withdraw get the error NO_BALANCES.
  kOutside,
};

// An engine's limits, with their defaults. Memory is used only as needed. 0 keeps a limit.
struct Capacity {
  std::uint32_t accounts = 0;         // 262,144
  std::uint32_t assets = 0;           // 64; at most 16,384
  std::uint32_t markets = 0;          // 256; at most 16,384
  std::uint32_t orders = 0;           // 2,097,152 open ones
  std::uint32_t account_markets = 0;  // 1,048,576 pairs of an account and a market that it has used
};

struct Asset {
  std::uint32_t id = 0;
  std::string_view name = {};  // up to 16 capital letters and digits
  int decimals = 8;            // 0 to 8
};

struct Market {
  std::uint32_t id = 0;
  std::string_view name = {};
  std::uint32_t base = 0;  // an asset's id
  std::uint32_t quote = 0;
  int price_decimals = 0;
  int quantity_decimals = 0;
  // Millionths of what a side receives. Negative: a rebate, which comes out of the other side's fee.
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
  std::int64_t tick = 1;  // every price must be a multiple of this
  std::int64_t step = 1;  // every quantity must be a multiple of this
};

enum class Side : std::uint8_t { kBuy = 1, kSell = 2 };
// A stop order waits outside the book until a trade reaches its stop price, and needs an earlier trade.
enum class OrderType : std::uint8_t {
  kLimit = 1,
  kMarket = 2,
  kLimitMaker = 3,
  kStopLoss = 4,  // a buy waits for a rise, a sell for a fall
  kStopLossLimit = 5,
  kTakeProfit = 6,  // a buy waits for a fall, a sell for a rise
  kTakeProfitLimit = 7,
};
enum class TimeInForce : std::uint8_t {
  kGoodTillCancel = 1,
  kImmediateOrCancel = 2,
  kFillOrKill = 3
};
enum class SelfTradePrevention : std::uint8_t {
  kNone,
  kExpireTaker,
  kExpireMaker,
  kExpireBoth,
  kDecrement
};

// The ABI tag keeps Place working for programs compiled with the shorter Order of release 0.4.
struct [[gnu::abi_tag("v2")]] Order {
  std::uint64_t account = 0;
  std::uint32_t market = 0;
  Side side = Side::kBuy;
  std::int64_t price = 0;  // 0 for kMarket, kStopLoss and kTakeProfit
  std::int64_t quantity = 0;
  OrderType type = OrderType::kLimit;
  TimeInForce time_in_force = TimeInForce::kGoodTillCancel;  // what remains of a kMarket expires
  SelfTradePrevention self_trade_prevention = SelfTradePrevention::kNone;
  // Your own id, unique among the account's open orders in the market; 0: none.
  std::uint64_t client_id = 0;
  std::int64_t stop_price = 0;
  std::int64_t display_quantity = 0;  // an iceberg shows this much at a time, in at most 100 parts
  std::int64_t quote_amount = 0;      // what a kMarket order without a quantity spends or receives
};

enum class Action : std::uint8_t { kPlace, kCancel, kReplace, kReduce };

// A call of Place, Cancel, Replace or Reduce, as a value. The last three read only the order's
// account, market, client id, price and quantity.
struct Command {
  Action action = Action::kPlace;
  Order order = {};
  std::uint64_t order_id = 0;  // the order to change; 0: order.client_id identifies it
};

struct OrderRef {
  std::uint64_t account = 0;
  std::uint32_t market = 0;
  std::uint64_t order_id = 0;
};

enum class OrderStatus : std::uint8_t {
  kNew = 1,
  kPartiallyFilled,
  kFilled,
  kCanceled,
  kExpired,
  kExpiredInMatch,  // by self-trade prevention
};

// An order after a change.
struct OrderUpdate {
  std::int64_t time_ns;
  OrderRef order;
  Side side;
  OrderStatus status;
  std::int64_t price;
  std::int64_t quantity;
  std::int64_t open_quantity;
  std::int64_t executed_quantity;
  std::uint64_t client_id = 0;
  OrderType type = OrderType::kLimit;
  std::int64_t stop_price = 0;
  std::int64_t triggered_ns = 0;  // when a stop order was triggered; until then 0
  std::int64_t display_quantity = 0;
};

struct Trade {
  struct Party {
    std::uint64_t account;
    std::uint64_t order_id;
    std::int64_t quote;  // paid or received, before the fee
    std::int64_t fee;    // in the fee asset below; negative: a rebate
  };

  std::int64_t time_ns;
  std::uint32_t market;
  std::uint64_t trade_id;
  std::int64_t price;
  std::int64_t quantity;
  Side taker_side;
  Party buyer;
  Party seller;
  // A fee is in the asset that the side receives, and a rebate in the asset that it pays.
  std::uint32_t buyer_fee_asset = 0;
  std::uint32_t seller_fee_asset = 0;
  std::uint64_t buyer_client_id = 0;
  std::uint64_t seller_client_id = 0;
};

// Receives a call's events in order, after the whole call has taken effect and before it returns.
// A listener may read the engine; a call that would change it gets the error CALLED_FROM_LISTENER.
// If a method throws, the call still delivers all other events, and then throws the first exception.
class Listener {
 public:
  virtual ~Listener() = default;
  virtual void OnOrder(const OrderUpdate& /*update*/) {}
  virtual void OnTrade(const Trade& /*trade*/) {}
};

struct Level {
  std::int64_t price;
  std::int64_t quantity;  // without the hidden parts of icebergs
  std::uint32_t orders;
};

struct Balance {
  std::int64_t free = 0;
  std::int64_t locked = 0;  // by open orders
};

class Engine {
 public:
  // `listener` must outlive the engine.
  explicit Engine(Listener& listener);
  Engine(Listener& listener, Wallets wallets);
  ~Engine();
  Engine(const Engine&) = delete;
  Engine& operator=(const Engine&) = delete;

  // The time of the following calls, since 1970 and before 2100. It begins at 0, and cannot go back.
  Result SetTime(std::int64_t time_ns);
  Result SetCapacity(const Capacity& capacity);

  Result CreateAsset(const Asset& asset);
  Result CreateMarket(const Market& market);
  Result CreateAccount(std::uint64_t account);
  Result Deposit(std::uint64_t account, std::uint32_t asset, std::int64_t amount);
  Result Withdraw(std::uint64_t account, std::uint32_t asset, std::int64_t amount);

  Result Place(const Order& order);
  Result Cancel(const OrderRef& order);
  // Sets a new price, a new total quantity, or both; 0 keeps a value. The order loses its priority.
  Result Replace(const OrderRef& order, std::int64_t price, std::int64_t quantity = 0);
  // Sets a smaller total quantity. The order keeps its priority.
  Result Reduce(const OrderRef& order, std::int64_t quantity);
  Result Execute(const Command& command);
  // Like Execute for each command, but faster on a large book. Events arrive for up to 32 commands
  // at a time. Fails only if `results` is shorter than `commands` (TOO_FEW_RESULTS).
  Result ExecuteAll(std::span<const Command> commands, std::span<Result> results);

  // The best prices first. An unknown market, account or asset reads as empty.
  [[nodiscard]] std::vector<Level> ReadBook(std::uint32_t market, Side side,
                                            std::size_t levels) const;
  [[nodiscard]] Balance ReadBalance(std::uint64_t account, std::uint32_t asset) const;
  // The open orders by order id, including waiting stops. Account 0: those of all accounts.
  [[nodiscard]] std::vector<OrderUpdate> ReadOrders(std::uint32_t market,
                                                    std::uint64_t account = 0) const;

  // The whole state, including the time, with a checksum. Every later version can load it.
  [[nodiscard]] std::vector<std::byte> Save() const;
  // Replaces the whole state, without events. Errors: DAMAGED_STATE, NEWER_STATE, OTHER_WALLETS.
  Result Load(std::span<const std::byte> state);

 private:
  class __attribute__((visibility("hidden"))) Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep::engine
#pragma GCC visibility pop
