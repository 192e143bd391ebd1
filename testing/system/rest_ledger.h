// The orders of one REST client, built only from acknowledged answers.
//
// The facts about an order do not depend on the order of the answers, because an amendment only
// reduces the quantity and a cancel is final. So the ledgers of several clients of one account can
// be merged.
// Threads: one caller at a time.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "client/rest/spot_responses.h"

namespace lockstep::testing_system {

struct OrderFacts {
  bool is_placed = false;
  SpotOrder placed;  // from the answer to placing it, with its fills as taker
  std::int64_t quantity_e8 = 0;
  std::string client_order_id;  // the newest one after an amendment
  bool is_cancelled = false;
  std::int64_t executed_when_cancelled_e8 = 0;
};

class RestLedger {
 public:
  void TakePlaced(const SpotOrder& order);
  void TakeAmended(const SpotOrder& order);
  void TakeCancelled(const SpotOrder& order);
  // Adds everything from the other ledger. An order may be placed in one ledger and cancelled in
  // another.
  void Merge(const RestLedger& other);

  [[nodiscard]] const std::map<std::uint64_t, OrderFacts>& orders() const { return orders_; }
  // The first contradiction between two answers; empty: there is none.
  [[nodiscard]] const std::string& fault() const { return fault_; }

 private:
  void Fault(const std::string& what, std::uint64_t order_id);

  std::map<std::uint64_t, OrderFacts> orders_;
  std::string fault_;
};

// All pages of the API's answers about one account.
struct AccountView {
  std::vector<SpotOrder> orders;
  std::vector<SpotOrder> open_orders;
  std::vector<SpotTrade> trades;
  std::vector<SpotBalance> balances;
};

// An account's ledger, its initial balances, and the API's present answers.
struct AccountBooks {
  std::string name;
  RestLedger ledger;
  std::vector<SpotBalance> first_balances;
  AccountView view;
};

// Returns the first difference between the ledgers and the API's orders, open orders, trades and
// balances; empty: none. The accounts must only have traded with each other or themselves, on
// BTCUSDT of `--dev`.
[[nodiscard]] std::string CompareBooks(const std::vector<AccountBooks>& accounts);

}  // namespace lockstep::testing_system
