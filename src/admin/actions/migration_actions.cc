#include "admin/actions/migration_actions.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/actions/packed_parts.h"
#include "base/hex.h"
#include "base/strings.h"
#include "lockstep_sbe/MoveStep.h"
#include "protocol/symbol_parts.h"
#include "protocol/text/migration_state.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxListedParts = 200;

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

std::vector<SymbolPartBytes> ReadParts(ParameterReader& reader) {
  if (const auto packed = reader.Optional("packed")) {
    auto parts = UnpackParts(*packed, ReadNumber(reader, "count", true));
    if (!parts) {
      reader.Fail(ErrorKind::kInvalidParameter, "packed");
    }
    return std::move(parts).value_or(std::vector<SymbolPartBytes>());
  }
  const std::string_view list = reader.Mandatory("list");
  std::vector<SymbolPartBytes> parts(list.size() / (2 * kSymbolPartBytes));
  if (parts.size() > kMaxListedParts ||
      !HexDecode(list, std::as_writable_bytes(std::span(parts)))) {
    reader.Fail(ErrorKind::kInvalidParameter, "list");
  }
  return parts;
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
  const std::vector<SymbolPartBytes> parts = ReadParts(reader);
  AdminAction action;
  action.steps.reserve(parts.size());
  for (const SymbolPartBytes& part : parts) {
    RequestId id = StepId(request.id, action.steps.size());
    // Past rows and results are safe to repeat, and millions of remembered ones would leave the
    // customers no room. With this flag, the engine remembers nothing and responds with a high of 0.
    const SymbolPartKind kind = KindOfPart(part);
    const bool is_repeatable = kind == SymbolPartKind::kHistory || kind == SymbolPartKind::kRequest;
    id.high = is_repeatable ? 0 : id.high;
    action.steps.push_back({.command = AdminCommand::ImportPart(import, part, id),
                            .account = request.account,
                            .flags = is_repeatable ? kCommandHasWaited : std::uint16_t{0}});
  }
  action.what = "symbol " + std::to_string(import.symbol);
  action.write_response = WriteFinalState;
  return action;
}

}  // namespace lockstep
