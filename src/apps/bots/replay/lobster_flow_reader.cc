#include "apps/bots/replay/lobster_flow_reader.h"

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace lockstep {
namespace {

enum Column : std::uint8_t { kTime, kKind, kOrderId, kSide, kPrice, kQuantity, kFlag };

constexpr std::array<std::string_view, 6> kKinds = {"a", "r", "d", "x", "h", "t"};
constexpr std::array<TapeAction, 4> kActions = {TapeAction::kAdd, TapeAction::kReduce,
                                                TapeAction::kCancel, TapeAction::kExecute};
// Halt rows have "-" as their side.
constexpr std::array<std::string_view, 3> kSides = {"b", "s", "-"};
constexpr std::array<TableColumn, 7> kColumns = {{{.name = "ts_ns"},
                                                  {.name = "ev", .words = kKinds},
                                                  {.name = "order_id"},
                                                  {.name = "side", .words = kSides},
                                                  {.name = "price"},
                                                  {.name = "quantity"},
                                                  {.name = "flag", .may_be_missing = true}}};

}  // namespace

LobsterFlowReader::LobsterFlowReader(std::unique_ptr<LineReader> lines)
    : lines_(std::move(lines)), table_(*lines_, "lobster-flow", kColumns) {}

Result<bool> LobsterFlowReader::Next(TapeEvent& event) {
  for (;;) {
    const auto more = table_.Next();
    if (!more || !*more) {
      return more;
    }
    std::size_t kind = 0;
    LOCKSTEP_RETURN_IF_ERROR(table_.ReadWord(kKind, kind));
    if (kind >= kActions.size()) {
      continue;
    }
    LOCKSTEP_RETURN_IF_ERROR(ParseRow(kind, event));
    if (const char* const problem = Track(event); *problem != '\0') {
      return std::unexpected(
          lines_->LineError("order " + std::to_string(event.order_id) + " " + problem));
    }
    return true;
  }
}

Status LobsterFlowReader::ParseRow(std::size_t kind, TapeEvent& event) {
  std::int64_t order_id = 0;
  std::int64_t flag = 1;
  std::size_t side = 0;
  Status status = table_.ReadNumber(kTime, 0, event.timestamp_ns);
  if (status.ok()) {
    status = table_.ReadNumber(kOrderId, 0, order_id);
  }
  if (status.ok()) {
    status = table_.ReadWord(kSide, side);
  }
  if (status.ok()) {
    status = table_.ReadNumber(kPrice, 0, event.price_ticks);
  }
  if (status.ok()) {
    status = table_.ReadNumber(kQuantity, 0, event.quantity_lots);
  }
  if (status.ok() && !table_.Field(kFlag).empty()) {
    status = table_.ReadNumber(kFlag, 0, flag);
  }
  if (status.ok() && side == 2) {
    status = lines_->LineError("an order's side must be B or S");
  }
  event.action = kActions[kind];
  event.order_id = static_cast<std::uint64_t>(order_id);
  event.is_buy = side == 0;
  event.is_synthetic = flag != 0;
  return status;
}

const char* LobsterFlowReader::Track(const TapeEvent& event) {
  if (event.quantity_lots == 0 && event.action != TapeAction::kCancel) {
    return "has no quantity";
  }
  if (event.action == TapeAction::kAdd) {
    return open_.try_emplace(event.order_id, event.quantity_lots).second ? "" : "is added twice";
  }
  const auto found = open_.find(event.order_id);
  if (found == open_.end()) {
    return "is not open at this point";
  }
  if (event.action == TapeAction::kReduce) {
    found->second -= event.quantity_lots;
    return found->second > 0 ? "" : "is reduced to nothing";
  }
  if (event.action == TapeAction::kExecute) {
    found->second -= event.quantity_lots;
  }
  if (event.action == TapeAction::kCancel || found->second <= 0) {
    open_.erase(found);
  }
  return "";
}

}  // namespace lockstep
