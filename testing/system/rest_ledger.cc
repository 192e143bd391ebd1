#include "testing/system/rest_ledger.h"

namespace lockstep::testing_system {

void RestLedger::Fault(const std::string& what, std::uint64_t order_id) {
  if (fault_.empty()) {
    fault_ = "order " + std::to_string(order_id) + " " + what;
  }
}

void RestLedger::RecordPlaced(const SpotOrder& order) {
  OrderRecord& record = orders_[order.order_id];
  if (record.is_placed) {
    return Fault("was placed by two requests", order.order_id);
  }
  record.is_placed = true;
  record.placed = order;
  if (record.client_order_id.empty()) {
    record.client_order_id = order.client_order_id;
    record.quantity_e8 = order.quantity_e8;
  }
}

void RestLedger::RecordAmended(const SpotOrder& order) {
  OrderRecord& record = orders_[order.order_id];
  if (!record.client_order_id.empty() && order.quantity_e8 >= record.quantity_e8) {
    return Fault("was amended without reducing its quantity", order.order_id);
  }
  record.quantity_e8 = order.quantity_e8;
  record.client_order_id = order.client_order_id;
}

void RestLedger::RecordCancelled(const SpotOrder& order) {
  OrderRecord& record = orders_[order.order_id];
  if (record.is_cancelled) {
    return Fault("was cancelled by two requests", order.order_id);
  }
  record.is_cancelled = true;
  record.executed_when_cancelled_e8 = order.executed_e8;
}

void RestLedger::Merge(const RestLedger& other) {
  if (fault_.empty()) {
    fault_ = other.fault_;
  }
  for (const auto& [order_id, record] : other.orders_) {
    OrderRecord& known = orders_[order_id];
    if (record.is_placed) {
      if (known.is_placed) {
        Fault("was placed by two clients", order_id);
      }
      known.is_placed = true;
      known.placed = record.placed;
    }
    if (!record.client_order_id.empty()) {  // each client only amends its own orders
      known.quantity_e8 = record.quantity_e8;
      known.client_order_id = record.client_order_id;
    }
    if (record.is_cancelled) {
      if (known.is_cancelled) {
        Fault("was cancelled by two clients", order_id);
      }
      known.is_cancelled = true;
      known.executed_when_cancelled_e8 = record.executed_when_cancelled_e8;
    }
  }
}

}  // namespace lockstep::testing_system
