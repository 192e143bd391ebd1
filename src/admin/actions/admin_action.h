// One admin action: the commands that carry it out, their outcomes, and the response.
//
// All commands are built before the first is sent, so the audit log announces exactly what is sent.
// For an invalid request, the builder records the error in the reader; discard the action.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "admin/actions/action_commands.h"
#include "admin/api/admin_endpoint.h"
#include "base/strong_id.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/TransferState.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"
#include "protocol/text/migration_state.h"

namespace lockstep {

class PartitionView;

// The engine's response to one command.
struct StepOutcome {
  sbe::RejectReason::Value reason = sbe::RejectReason::NONE;
  std::int64_t position = 0;
  // An earlier copy of the same request already executed the command; only `count` is known.
  bool replayed = false;
  bool already_applied = false;         // for Deposit and Withdraw
  std::optional<AssetBalance> balance;  // for Deposit and Withdraw
  std::uint64_t count = 0;  // cancelled orders, remaining positions, sent units or a PaymentState
  struct Transfer {
    std::uint64_t number = 0;
    std::uint64_t next = 0;  // the number that the target expects next
    sbe::TransferState::Value state = sbe::TransferState::NONE;
  };
  Transfer transfer;                  // for transfer commands
  MigrationState migration;           // for migration commands
  std::uint64_t payment_id = 0;       // for deposits and withdrawals
  std::uint64_t payment_account = 0;  // 0: the outcome is replayed
  std::int64_t shortfall = 0;         // of a reversed deposit
};

struct ActionStep {
  AdminCommand command;
  AccountId account;        // on whose behalf the command is sent
  std::uint16_t flags = 0;  // of the command's header
};

struct AdminAction {
  std::vector<ActionStep> steps;
  // Names the settings that the action reads and replaces, if any. Two such actions cannot overlap.
  std::string replaces;
  std::string what;  // the action's subject, for error texts: "BTCUSDT"
  // Writes the response's JSON members. Called only if no step was rejected.
  std::function<void(JsonWriter& json, const std::vector<StepOutcome>& outcomes)> write_response;
  // Optional: returns an error for a step's outcome, instead of the usual one or of a success.
  std::function<std::optional<ApiError>(const StepOutcome& outcome)> explain;
  // The first step is an ApproveAction, and the others wait for its success. The functions above
  // do not see its outcome.
  bool begins_with_approval = false;
  bool tolerates_rejects = false;  // write_response is called all the same, and reports them
};

struct ActionRequest {
  AdminEndpointId endpoint;
  RequestId id;            // the steps' ids derive from it: see StepId
  AccountId account;       // the operator's account
  AccountId main_account;  // identifies the operator, who may have several accounts
  std::int64_t received_ns = 0;
  const PartitionView* partition = nullptr;  // null: there are no other clusters
  bool allows_max_position_per_cluster = true;
};

// Builds a single-command action, without a response writer.
[[nodiscard]] AdminAction OneStep(const ActionRequest& request, const AdminCommand& command,
                                  std::string what);

// The endpoint must not be read-only. `reference` must outlive the action.
[[nodiscard]] AdminAction MakeAction(const ActionRequest& request, ParameterReader& reader,
                                     const ReferenceData& reference);

// Returns the request id of an action's step. A retry must give each step the same number.
[[nodiscard]] inline RequestId StepId(const RequestId& action, std::size_t step) {
  return {.high = action.high, .low = action.low + step};
}

}  // namespace lockstep
