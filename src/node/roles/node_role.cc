#include "node/roles/node_role.h"

#include <filesystem>
#include <system_error>

#include "base/os/data_directory.h"
#include "base/os/shell_command.h"
#include "node/promotion/promotion_record.h"
#include "node/recovery/node_heal.h"
#include "node/standby/standby_log.h"
#include "sequencer/snapshot_file.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

Status CheckSettingsFor(ServerCommand command, const ExchangeConfig& config) {
  if (command == ServerCommand::kNode && config.members.empty()) {
    return {StatusCode::kInvalidArgument,
            "a node's settings must contain [cluster] with member and [[cluster.members]]"};
  }
  if (command == ServerCommand::kExchange && !config.members.empty()) {
    return {StatusCode::kInvalidArgument,
            "these are the settings of a cluster's node: start it with `" + ProgramCommand() +
                " node" + SameOption("--config") + SameOption("--data") + "`"};
  }
  if (config.data_directory.empty()) {
    return {StatusCode::kInvalidArgument, "no data directory: --data or [exchange] data"};
  }
  // A member that already has a map keeps it, or an upgrade would stop that node.
  if (std::error_code unreadable;
      config.coordinator.service == CoordinatorConfig::kEmbedded && config.members.size() > 1 &&
      !std::filesystem::exists(data_part::kCoordinatorStore.In(config.data_directory),
                               unreadable)) {
    return {StatusCode::kInvalidArgument,
            "a cluster of several members cannot embed the Coordinator, because each node would "
            "have a map of its own. Run `lockstep coordinator --home NODES`, and name it in "
            "[coordinator] service (docs/operate/clusters.md)"};
  }
  return CheckAuthPlacement(config);
}

}  // namespace

Result<std::unique_ptr<NodeRole>> ChooseRole(ServerCommand command, ExchangeConfig config) {
  LOCKSTEP_RETURN_IF_ERROR(ApplyPromotion(config));
  LOCKSTEP_RETURN_IF_ERROR(CheckSettingsFor(command, config));
  if (config.members.empty()) {
    return MakeStandaloneRole(std::move(config));
  }
  if (config.is_standby) {
    return MakeStandbyRole(std::move(config));
  }
  return MakeMemberRole(std::move(config));
}

Status NodeRole::RefuseStandbyData() const {
  const std::string& data = config_.data_directory;
  if (IsStandbyDirectory(data)) {
    LOCKSTEP_RETURN_IF_ERROR(FinishReseed(data));  // may complete a promotion
  }
  if (IsStandbyDirectory(data)) {
    return {StatusCode::kInvalidArgument,
            data + " holds a standby's data: promote it first (docs/recover/standby.md)"};
  }
  return Status::Ok();
}

Status NodeRole::RecoverLog(Sequencer& sequencer, std::int64_t republish_bytes) const {
  parts().driver.SetSilentUpTo(parts().history.stored_position() - republish_bytes);
  LOCKSTEP_RETURN_IF_ERROR(sequencer.Recover(parts().driver));
  // The log after the snapshot may be empty.
  const SnapshotStore snapshots(data_part::kSnapshots.In(config_.data_directory), nullptr);
  if (const auto newest =
          SnapshotFileReader::Open(snapshots.PathOf(sequencer.snapshot_position()))) {
    parts().clock.Observe(newest->metadata().written_ns);
  }
  return Status::Ok();
}

}  // namespace lockstep
