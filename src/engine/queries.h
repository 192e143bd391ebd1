// Responds to queries and writes the state's image (docs/reference/matching.md, §9). Read-only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "engine/book/slots.h"
#include "engine/engine_parts.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/migration/migration_commands.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "lockstep_sbe/Query.h"

namespace lockstep {

class Queries {
 public:
  Queries(EngineParts& parts, const MigrationCommands& migrations)
      : state_(parts.state),
        current_(parts.current),
        events_(parts.events),
        reporter_(parts.state, parts.current, parts.events),
        parts_(parts),
        migrations_(migrations) {}

  // Writes the rows of one Query message, then a QueryEnd.
  void Respond(std::span<const std::byte> query);
  // Writes the rules, migrations, definitions and resting orders as events with the "image" flag.
  void WriteImage();

 private:
  QuerySummary WriteRows(sbe::Query& codec, bool is_about_migration);
  QuerySummary QueryOrder(std::uint64_t order_id, std::string_view client_id);
  QuerySummary QueryOpenOrders(std::uint64_t after, std::uint32_t max_rows);
  QuerySummary QueryBalances();
  // Writes two BalanceRows for each frozen symbol in which the account has orders.
  void WriteFrozenLocks();
  QuerySummary QueryTransfers(std::string_view cluster, std::uint64_t after,
                              std::uint32_t max_rows);
  void ReportStatus(OrderSlot slot);
  // Writes the assets, symbols, contracts and fee tiers, and returns how many.
  std::uint32_t WriteDefinitions();

  const EngineState& state_;
  CurrentCommand& current_;
  EventWriter& events_;
  Reporter reporter_;
  EngineParts& parts_;
  const MigrationCommands& migrations_;
};

}  // namespace lockstep
