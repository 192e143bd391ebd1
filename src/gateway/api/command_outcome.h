// What the engine did with one command, collected from its events.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "history/api/history.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/RejectReason.h"

namespace lockstep {

// The order as it is after a report.
[[nodiscard]] StoredOrder OrderOf(sbe::ExecutionReport& report);

struct Replayed {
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

// What an order needs in addition to the free balance.
struct MissingFunds {
  AssetId asset;
  std::int64_t units = 0;
};

struct SentTransfer {
  std::uint64_t number = 0;
  std::int64_t amount = 0;
};

// What a ChangeHolding has left.
struct ChangedPosition {
  int leverage = 0;
  std::int64_t position = 0;  // of the log entry
};

struct CommandOutcome {
  std::optional<StoredOrderList> list;  // that the command was about
  std::vector<StoredOrderList> ended_lists;
  std::vector<StoredOrder> listed;  // orders of any list, by id, as the command has left them
  std::optional<StoredOrder> placed;
  std::vector<StoredFill> fills;  // of `placed`
  std::vector<StoredOrder> cancelled;
  std::optional<StoredOrder> amended;
  std::uint64_t execution_id = 0;  // for an amend
  std::vector<sbe::RejectReason::Value> rejects;
  std::optional<Replayed> replayed;
  std::optional<MissingFunds> missing;  // then the order may come again
  std::optional<SentTransfer> transfer;
  std::optional<ChangedPosition> holding;
  bool has_posted = false;  // a price

  // Adds one private event of the command. Events are added in their order.
  void Add(std::uint16_t template_id, std::span<const std::byte> message);
  [[nodiscard]] bool WasRejected() const { return !rejects.empty(); }

 private:
  void AddReport(sbe::ExecutionReport& report);
};

}  // namespace lockstep
