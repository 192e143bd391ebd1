// Finds in history the order that a request names. The engine knows only open orders, and only by
// their current ids.
//
// Threads: the history thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/strong_id.h"
#include "gateway/fix/standard/order_reports.h"
#include "gateway/fix/standard/request_note.h"
#include "history/api/history.h"

namespace lockstep::fix {

// The lookup tries order_id, client_id and first_id in this order, and takes the first match.
struct OrderName {
  // Requires the note of a cancel, a replace or a status request.
  OrderName(AccountId owner, const RequestNote& note);

  AccountId account;
  SymbolId symbol;
  OrderId order_id;
  std::string client_id;
  std::string first_id;
};

// The order as it is now.
[[nodiscard]] std::optional<StoredOrder> FindNamedOrder(const HistoryView& view,
                                                        const OrderName& name);

// The order as it was after the log entry of that time, whatever has happened since.
// Cost: a few reads, or a short scan of earlier orders if the client id was used again later.
// A scan sets `has_scanned`.
[[nodiscard]] OrderState FindOrderState(const HistoryView& view, const OrderName& name,
                                        std::int64_t time_ns, bool& has_scanned);

}  // namespace lockstep::fix
