// The result of one command, collected from the engine's events.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "history/api/history.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/custody.h"

namespace lockstep {

// Returns the state of the order after the report.
[[nodiscard]] StoredOrder ToStoredOrder(sbe::ExecutionReport& report);

// The engine's record of a request that it has already executed.
struct ReplayedRequest {
  RequestId id = {};
  std::int64_t first_position = 0;
  std::uint16_t first_command_index = 0;
  std::uint16_t command_template_id = 0;
  OrderId order_id;
  std::int64_t cumulative_quantity = 0;
  std::int64_t cumulative_quote = 0;
  sbe::RejectReason::Value reason = sbe::RejectReason::NONE;
  sbe::OrderStatus::Value status = sbe::OrderStatus::NONE;
  sbe::RejectReason::Value cancel_reason = sbe::RejectReason::NONE;  // for a cancelReplace
};

struct SentTransfer {
  std::uint64_t number = 0;
  std::int64_t amount = 0;
  std::uint16_t timeline_tag = 0;
};

// The result of a ChangeHolding command.
struct ChangedPosition {
  int leverage = 0;
  std::int64_t log_position = 0;
};

struct CommandOutcome {
  std::optional<StoredOrderList> list;  // the order list that the command placed or cancelled
  std::vector<StoredOrderList> ended_lists;
  std::vector<StoredOrder> listed;  // the final state of orders in any list, sorted by id
  std::optional<StoredOrder> placed;
  std::vector<StoredFill> fills;  // of `placed`
  std::vector<StoredOrder> cancelled;
  std::optional<std::uint64_t> cancelled_count;  // of all parts of a CancelAll, once it has ended
  std::optional<StoredOrder> amended;
  std::uint64_t execution_id = 0;  // for an amend
  std::vector<sbe::RejectReason::Value> rejects;
  std::optional<ReplayedRequest> replayed;
  std::optional<SentTransfer> transfer;
  std::optional<ChangedPosition> position_change;
  bool has_posted_price = false;
  std::shared_ptr<const PaymentAddress> address;  // on the heap, to keep orders in flight small
  std::uint64_t payment_id = 0;                   // of a withdrawal or an internal transfer

  // Adds one of the command's private events. Call it in event order.
  void Add(std::uint16_t template_id, std::span<const std::byte> message);
  [[nodiscard]] bool WasRejected() const { return !rejects.empty(); }
  [[nodiscard]] bool EndsCancelAll() const { return cancelled_count || replayed || WasRejected(); }

 private:
  void AddReport(sbe::ExecutionReport& report);
};

}  // namespace lockstep
