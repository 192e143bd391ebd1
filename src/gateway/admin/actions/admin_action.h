// One act of an operator: the commands that carry it out, their outcomes, and the answer.
//
// All commands are made before the first is sent, so the audit log announces exactly what is sent.
// If a request is wrong, its maker reports the error in the reader and the act must not be used.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_id.h"
#include "gateway/admin/actions/action_commands.h"
#include "gateway/admin/actions/admin_endpoint.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/TransferState.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"
#include "protocol/text/migration_state.h"

namespace lockstep {

// The engine's answer to one command.
struct StepOutcome {
  sbe::RejectReason::Value reason = sbe::RejectReason::NONE;
  std::int64_t position = 0;
  // The command was already carried out when the same request was sent before; only `count` is
  // known of its outcome.
  bool replayed = false;
  bool already_applied = false;           // of Deposit and Withdraw
  std::optional<BalanceOfAsset> balance;  // of Deposit and Withdraw
  std::uint64_t count = 0;                // of CancelAll: cancelled orders
  struct Transfer {
    std::uint64_t number = 0;
    std::uint64_t next = 0;  // the number that the target expects next
    sbe::TransferState::Value state = sbe::TransferState::NONE;
  };
  Transfer transfer;    // of the commands of transfers
  MigrationState move;  // of the commands that move symbols
};

struct ActionStep {
  AdminCommand command;
  AccountId account;  // in whose name the command is sent
};

struct AdminAction {
  std::vector<ActionStep> steps;
  SymbolId rules_of;  // the symbol whose rules the act replaces; none: it replaces no rules
  std::string what;   // what the act is about, for error texts: "BTCUSDT"
  // Writes the members of the answer. Called when no step was rejected.
  std::function<void(JsonWriter& json, const std::vector<StepOutcome>& outcomes)> write_response;
};

struct ActionRequest {
  AdminEndpointId endpoint;
  RequestId id;       // of the first command; the others have the next ids
  AccountId account;  // the operator's
};

// An act of one command, without its answer.
[[nodiscard]] AdminAction OneStep(const ActionRequest& request, const AdminCommand& command,
                                  std::string what);

// Requires an endpoint that is an act. `reference` outlives the act.
[[nodiscard]] AdminAction MakeAction(const ActionRequest& request, ParameterReader& reader,
                                     const ReferenceData& reference);

// The id of an act's step.
[[nodiscard]] inline RequestId StepId(const RequestId& action, std::size_t step) {
  return {.high = action.high, .low = action.low + step};
}

}  // namespace lockstep
