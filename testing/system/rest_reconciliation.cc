// Reconcile compares the ledgers of all accounts with the API's responses.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "testing/system/rest_ledger.h"

namespace lockstep::testing_system {
namespace {

constexpr std::int64_t kFeeDivisor = 1'000;  // 0.1 % of the received amount, rounded down
constexpr std::int64_t kTickE8 = 1'000'000;  // prices of BTCUSDT have two decimals,
constexpr std::int64_t kLotE8 = 1'000;       // and quantities have five

// Exact, because a tick times a lot is a multiple of the quote asset's smallest unit.
std::int64_t QuoteOf(std::int64_t price_e8, std::int64_t quantity_e8) {
  return (price_e8 / kTickE8) * (quantity_e8 / kLotE8) * 10;
}

class Reconciliation {
 public:
  explicit Reconciliation(const std::vector<AccountRecords>& accounts) : accounts_(accounts) {}

  std::string Run() {
    for (const AccountRecords& records : accounts_) {
      Expect(records.ledger.fault().empty(), records.name + ": " + records.ledger.fault());
      CompareTakerSides(records);
    }
    for (const AccountRecords& records : accounts_) {
      CompareMakerSides(records);
    }
    for (const auto& [trade_id, fill] : fills_) {
      Expect(fill.makers == 1, "trade " + std::to_string(trade_id) + " has " +
                                   std::to_string(fill.makers) + " makers");
    }
    for (const AccountRecords& records : accounts_) {
      CompareOrders(records);
      CompareBalances(records);
    }
    return fault_;
  }

 private:
  // A fill from the response to the taker's order.
  struct Fill {
    SpotFill reported;
    std::uint64_t order_id;
    bool taker_is_buyer;
    int makers = 0;
  };
  struct Executed {
    std::int64_t quantity_e8 = 0;
    std::int64_t quote_e8 = 0;
  };

  void Expect(bool condition, const std::string& message) {
    if (!condition && fault_.empty()) {
      fault_ = message;
    }
  }

  void CompareTakerSides(const AccountRecords& records) {
    std::size_t reported = 0;
    for (const auto& [order_id, record] : records.ledger.orders()) {
      for (const SpotFill& fill : record.placed.fills) {
        ++reported;
        const bool is_new =
            fills_.emplace(fill.trade_id, Fill{fill, order_id, record.placed.side == "BUY"}).second;
        Expect(is_new, "trade " + std::to_string(fill.trade_id) + " was reported twice");
      }
    }
    std::size_t listed = 0;
    std::pair<std::uint64_t, std::uint64_t> last;
    for (const SpotTrade& trade : records.view.trades) {
      const std::string name = records.name + ": trade " + std::to_string(trade.trade_id);
      const std::pair key(trade.trade_id, trade.order_id);
      Expect(last < key, name + " is listed twice or out of order");
      last = key;
      CompareAmounts(name, trade);
      if (trade.is_maker) {
        continue;
      }
      ++listed;
      const auto fill = fills_.find(trade.trade_id);
      Expect(fill != fills_.end() && fill->second.order_id == trade.order_id &&
                 fill->second.taker_is_buyer == trade.is_buyer &&
                 fill->second.reported.price_e8 == trade.price_e8 &&
                 fill->second.reported.quantity_e8 == trade.quantity_e8 &&
                 fill->second.reported.commission_e8 == trade.commission_e8 &&
                 fill->second.reported.commission_asset == trade.commission_asset,
             name + " differs from the response to its taker");
    }
    Expect(reported == listed, records.name + ": " + std::to_string(reported) +
                                   " fills were reported, " + std::to_string(listed) +
                                   " are listed");
  }

  void CompareAmounts(const std::string& name, const SpotTrade& trade) {
    const std::int64_t quote = QuoteOf(trade.price_e8, trade.quantity_e8);
    const std::int64_t received = trade.is_buyer ? trade.quantity_e8 : quote;
    Expect(trade.quote_e8 == quote && trade.commission_e8 == received / kFeeDivisor &&
               trade.commission_asset == (trade.is_buyer ? "BTC" : "USDT"),
           name + " has a wrong quote quantity or commission");
  }

  void CompareMakerSides(const AccountRecords& records) {
    for (const SpotTrade& trade : records.view.trades) {
      if (!trade.is_maker) {
        continue;
      }
      const std::string name = records.name + ": trade " + std::to_string(trade.trade_id);
      const auto fill = fills_.find(trade.trade_id);
      const auto order = records.ledger.orders().find(trade.order_id);
      if (fill == fills_.end() || order == records.ledger.orders().end()) {
        Expect(false, name + " has no taker, or an unknown order");
        continue;
      }
      ++fill->second.makers;
      Expect(fill->second.taker_is_buyer != trade.is_buyer &&
                 fill->second.reported.price_e8 == trade.price_e8 &&
                 fill->second.reported.quantity_e8 == trade.quantity_e8 &&
                 order->second.placed.price_e8 == trade.price_e8 &&
                 (order->second.placed.side == "BUY") == trade.is_buyer,
             name + " differs between maker and taker");
    }
  }

  // The expected order state, derived from the ledger and the order's fills.
  static SpotOrder Expected(std::uint64_t order_id, const OrderRecord& record,
                            const Executed& executed) {
    SpotOrder order;
    order.order_id = order_id;
    order.client_order_id = record.client_order_id;
    order.side = record.placed.side;
    order.price_e8 = record.placed.price_e8;
    order.quantity_e8 = record.quantity_e8;
    order.executed_e8 = executed.quantity_e8;
    order.executed_quote_e8 = executed.quote_e8;
    if (record.is_cancelled) {
      order.status = "CANCELED";
    } else if (record.placed.status == "EXPIRED" || executed.quantity_e8 == 0) {
      order.status = record.placed.status;
    } else {
      order.status = executed.quantity_e8 == record.quantity_e8 ? "FILLED" : "PARTIALLY_FILLED";
    }
    return order;
  }

  static bool IsSame(const SpotOrder& one, const SpotOrder& other) {
    return one.order_id == other.order_id && one.client_order_id == other.client_order_id &&
           one.side == other.side && one.price_e8 == other.price_e8 &&
           one.quantity_e8 == other.quantity_e8 && one.executed_e8 == other.executed_e8 &&
           one.executed_quote_e8 == other.executed_quote_e8 && one.status == other.status;
  }

  static bool AreSame(const std::vector<SpotOrder>& some, const std::vector<SpotOrder>& others) {
    return std::equal(some.begin(), some.end(), others.begin(), others.end(), &IsSame);
  }

  void CompareOrders(const AccountRecords& records) {
    std::map<std::uint64_t, Executed> executed;
    for (const SpotTrade& trade : records.view.trades) {
      executed[trade.order_id].quantity_e8 += trade.quantity_e8;
      executed[trade.order_id].quote_e8 += trade.quote_e8;
    }
    std::vector<SpotOrder> all;
    std::vector<SpotOrder> open;
    for (const auto& [order_id, record] : records.ledger.orders()) {
      const std::string name = records.name + ": order " + std::to_string(order_id);
      Expect(record.is_placed, name + " was cancelled or amended, but never placed");
      Expect(!record.is_cancelled ||
                 record.executed_when_cancelled_e8 == executed[order_id].quantity_e8,
             name + " was filled after it was cancelled, or less than was reported");
      all.push_back(Expected(order_id, record, executed[order_id]));
      if (all.back().IsOpen()) {
        open.push_back(all.back());
      }
    }
    for (std::size_t i = 0; i < std::min(all.size(), records.view.orders.size()); ++i) {
      const SpotOrder& actual = records.view.orders[i];
      Expect(IsSame(all[i], actual), records.name + ": order " + std::to_string(actual.order_id) +
                                         " is " + actual.status + ", the ledger has " +
                                         std::to_string(all[i].order_id) + " as " + all[i].status);
    }
    Expect(AreSame(all, records.view.orders),
           records.name + ": allOrders lists " + std::to_string(records.view.orders.size()) +
               " orders, the ledger " + std::to_string(all.size()));
    Expect(AreSame(open, records.view.open_orders),
           records.name + ": openOrders lists " + std::to_string(records.view.open_orders.size()) +
               " orders, the ledger " + std::to_string(open.size()) + ", or they differ");
    for (const SpotOrder& order : open) {
      const std::int64_t leaves_e8 = order.quantity_e8 - order.executed_e8;
      const bool is_buy = order.side == "BUY";
      locked_[{records.name, is_buy ? "USDT" : "BTC"}] +=
          is_buy ? QuoteOf(order.price_e8, leaves_e8) : leaves_e8;
    }
  }

  void CompareBalances(const AccountRecords& records) {
    std::map<std::string, std::int64_t> total;
    for (const SpotBalance& first : records.initial_balances) {
      total[first.asset] = first.free_e8 + first.locked_e8;
    }
    for (const SpotTrade& trade : records.view.trades) {
      const std::int64_t sign = trade.is_buyer ? 1 : -1;
      total["BTC"] += sign * trade.quantity_e8;
      total["USDT"] -= sign * trade.quote_e8;
      total[trade.commission_asset] -= trade.commission_e8;
    }
    for (const SpotBalance& actual : records.view.balances) {
      const std::int64_t locked = locked_[{records.name, actual.asset}];
      Expect(actual.locked_e8 == locked && actual.free_e8 + actual.locked_e8 == total[actual.asset],
             records.name + ": " + actual.asset + " is " + std::to_string(actual.free_e8) + " + " +
                 std::to_string(actual.locked_e8) + " locked, the ledger has " +
                 std::to_string(total[actual.asset] - locked) + " + " + std::to_string(locked));
    }
    Expect(records.view.balances.size() == records.initial_balances.size(),
           records.name + ": an asset is missing");
  }

  const std::vector<AccountRecords>& accounts_;
  std::map<std::uint64_t, Fill> fills_;                                 // by trade id
  std::map<std::pair<std::string, std::string>, std::int64_t> locked_;  // account and asset
  std::string fault_;
};

}  // namespace

std::string Reconcile(const std::vector<AccountRecords>& accounts) {
  return Reconciliation(accounts).Run();
}

}  // namespace lockstep::testing_system
