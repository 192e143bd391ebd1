#include "admin/actions/migration_actions.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/hex.h"
#include "base/strings.h"
#include "lockstep_sbe/MoveStep.h"
#include "protocol/symbol_parts.h"
#include "protocol/text/migration_state.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

// Keeps one action from filling the command ring.
constexpr std::size_t kMaxPartsPerAction = 200;
constexpr std::size_t kPartDigits = 2 * kSymbolPartBytes;

std::uint64_t ReadNumber(ParameterReader& reader, std::string_view name, bool is_required) {
  const std::string_view text =
      is_required ? reader.Mandatory(name) : reader.Optional(name).value_or("0");
  std::uint64_t number = 0;
  if (!ParseExact(text, number)) {
    reader.Fail(ErrorKind::kInvalidParameter, name);
  }
  return number;
}

sbe::MoveStep::Value ReadStep(ParameterReader& reader) {
  const std::string_view name = reader.Mandatory("step");
  for (const auto step :
       {sbe::MoveStep::EXPORT_AHEAD, sbe::MoveStep::EXPORT_SYMBOL, sbe::MoveStep::OPEN_IMPORTED,
        sbe::MoveStep::IMPORT_BACK, sbe::MoveStep::EXPORT_BACK, sbe::MoveStep::EXPORT_DONE}) {
    if (name == sbe::MoveStep::c_str(step)) {
      return step;
    }
  }
  reader.Fail(ErrorKind::kInvalidParameter, "step");
  return sbe::MoveStep::NONE;
}

// Writes the state after the last command, with the first reject reason of any part.
void WriteFinalState(JsonWriter& json, const std::vector<StepOutcome>& outcomes) {
  MigrationState state = outcomes.back().migration;
  for (const StepOutcome& outcome : outcomes) {
    if (!outcome.migration.reason.empty() && outcome.migration.reason != "NONE") {
      state.reason = outcome.migration.reason;
      break;
    }
  }
  WriteMigrationState(json, state);
}

}  // namespace

AdminAction MakeMigrationStep(const ActionRequest& request, ParameterReader& reader) {
  const MigrationStepRequest step{
      .symbol = static_cast<std::uint32_t>(ReadNumber(reader, "symbolId", true)),
      .number = ReadNumber(reader, "number", true),
      .step = ReadStep(reader),
      .cluster = std::string(reader.Mandatory("cluster")),
      .parts = static_cast<std::uint32_t>(ReadNumber(reader, "parts", false)),
      .hash = ReadNumber(reader, "hash", false)};
  if (!IsClusterName(step.cluster)) {
    reader.Fail(ErrorKind::kInvalidParameter, "cluster");
  }
  AdminAction action;
  action.steps.push_back(
      {.command = AdminCommand::MoveSymbol(step, request.id), .account = request.account});
  action.what = "symbol " + std::to_string(step.symbol);
  action.write_response = WriteFinalState;
  return action;
}

AdminAction MakeMigrationImport(const ActionRequest& request, ParameterReader& reader) {
  const ImportRequest import{
      .symbol = static_cast<std::uint32_t>(ReadNumber(reader, "symbolId", true)),
      .number = ReadNumber(reader, "number", true),
      .copier = static_cast<std::uint32_t>(ReadNumber(reader, "copier", false))};
  std::string_view list = reader.Mandatory("list");
  if (list.size() % kPartDigits != 0 || list.size() / kPartDigits > kMaxPartsPerAction) {
    reader.Fail(ErrorKind::kInvalidParameter, "list");
    return {};
  }
  AdminAction action;
  for (; !list.empty(); list.remove_prefix(kPartDigits)) {
    std::array<std::byte, kSymbolPartBytes> part{};
    if (!HexDecode(list.substr(0, kPartDigits), part)) {
      reader.Fail(ErrorKind::kInvalidParameter, "list");
      return {};
    }
    const RequestId id = StepId(request.id, action.steps.size());
    action.steps.push_back(
        {.command = AdminCommand::ImportPart(import, part, id), .account = request.account});
  }
  action.what = "symbol " + std::to_string(import.symbol);
  action.write_response = WriteFinalState;
  return action;
}

}  // namespace lockstep
