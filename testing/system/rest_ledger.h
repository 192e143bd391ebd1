// One REST client's orders, built only from acknowledged responses.
//
// An order's record does not depend on the sequence of the responses, because an amendment only
// reduces the quantity and a cancel is final. So the ledgers of an account's clients can be merged.
// Threads: one caller at a time.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "client/rest/spot_responses.h"

namespace lockstep::testing_system {

struct OrderRecord {
  bool is_placed = false;
  SpotOrder placed;  // the new-order response, with its taker fills
  std::int64_t quantity_e8 = 0;
  std::string client_order_id;  // the newest one after an amendment
  bool is_cancelled = false;
  std::int64_t executed_when_cancelled_e8 = 0;
};

class RestLedger {
 public:
  void RecordPlaced(const SpotOrder& order);
  void RecordAmended(const SpotOrder& order);
  void RecordCancelled(const SpotOrder& order);
  // Adds everything from the other ledger. An order may be placed in one ledger and cancelled in
  // another.
  void Merge(const RestLedger& other);

  [[nodiscard]] const std::map<std::uint64_t, OrderRecord>& orders() const { return orders_; }
  // The first contradiction between two responses; empty: there is none.
  [[nodiscard]] const std::string& fault() const { return fault_; }

 private:
  void Fault(const std::string& what, std::uint64_t order_id);

  std::map<std::uint64_t, OrderRecord> orders_;
  std::string fault_;
};

// All pages of the API's responses for one account.
struct AccountView {
  std::vector<SpotOrder> orders;
  std::vector<SpotOrder> open_orders;
  std::vector<SpotTrade> trades;
  std::vector<SpotBalance> balances;
};

// An account's ledger, its initial balances, and the API's current view.
struct AccountRecords {
  std::string name;
  RestLedger ledger;
  std::vector<SpotBalance> initial_balances;
  AccountView view;
};

// Returns the first difference between the ledgers and the API's orders, open orders, trades and
// balances; empty: none. The accounts must have traded only with each other or themselves, on the
// `--dev` symbol BTCUSDT.
[[nodiscard]] std::string Reconcile(const std::vector<AccountRecords>& accounts);

}  // namespace lockstep::testing_system
