#include "testing/simulation/migration_book.h"

#include <algorithm>

#include "lockstep_sbe/ImportAhead.h"
#include "lockstep_sbe/ImportChunk.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/MoveSymbol.h"
#include "protocol/entry.h"

namespace lockstep::simulation {

using Role = sbe::SymbolRole;

void MigrationBook::Begin(const std::string& to) {
  if (record_.phase == Phase::kSettled && to != record_.owner) {
    ++record_.number;
    record_.from = record_.owner;
    record_.to = to;
    record_.phase = Phase::kMigrating;
  }
}

void MigrationBook::AssignTarget(std::uint64_t number) {
  if (record_.number == number && record_.phase == Phase::kMigrating) {
    record_.owner = record_.to;
    record_.phase = Phase::kAssigned;
    changed_();
  }
}

void MigrationBook::Settle(std::uint64_t number) {
  if (record_.number != number || record_.phase == Phase::kSettled) {
    return;
  }
  record_.phase = Phase::kSettled;
  if (states_[record_.owner].role != Role::OPEN) {
    verdict_.Fail("the map assigns symbol " + std::to_string(kMigratingSymbol) + " to cluster " +
                  record_.owner + ", which does not trade it");
  }
}

std::vector<MigratedOrder> MigrationBook::OnReport(const std::string& cluster,
                                                   std::span<const std::byte> command,
                                                   std::span<const std::byte> report) {
  auto codec = Decode<sbe::MoveReport>(report);
  const bool is_refused = codec.reason() != sbe::RejectReason::NONE;
  const std::uint16_t template_id = ReadMessageHeader(command).template_id;
  if (template_id == sbe::ImportAhead::sbeTemplateId()) {
    if (!is_refused) {
      const char* const part = Decode<sbe::ImportAhead>(command).part();
      remembered_[cluster].insert(
          KeyOf(PartAs<MigratedRequest>(std::as_bytes(std::span(part, kSymbolPartBytes)))));
    }
    return {};
  }
  SymbolState& state = states_[cluster];
  const SymbolState before = state;
  state = {.role = codec.role(),
           .number = codec.number(),
           .hash = codec.hash(),
           .parts = codec.parts(),
           .was_refused = is_refused};
  const auto open = std::ranges::count_if(states_, [](const auto& known) {
    return known.second.role == Role::OPEN || known.second.role == Role::LEAVING;
  });
  if (open > 1) {
    verdict_.Fail("two clusters trade symbol " + std::to_string(kMigratingSymbol) +
                  " after migration " + std::to_string(codec.number()) + " in cluster " + cluster);
  }
  if (template_id == sbe::ImportChunk::sbeTemplateId()) {
    auto chunk = Decode<sbe::ImportChunk>(command);
    if (state.role == Role::COMING && chunk.number() == state.number && !is_refused) {
      OnPart(cluster, std::as_bytes(std::span(std::as_const(chunk).part(), kSymbolPartBytes)));
    }
    return {};
  }
  std::vector<MigratedOrder> migrated;
  if (before.role == Role::COMING && state.role == Role::OPEN) {
    for (const auto& [id, order] : copied_[cluster]) {
      migrated.push_back(order);
      arrived_[id] = {state.number, order};
    }
  }
  if (state.role != Role::COMING) {
    copied_[cluster].clear();
  }
  // The last orders have left. Only orders in the book get their own event.
  if (before.role == Role::AWAY && before.parts != 0 && state.parts == 0) {
    for (const auto& [id, arrived] : arrived_) {
      if (arrived.first == state.number && arrived.second.stage != 0) {
        migrated.push_back(arrived.second);
        migrated.back().locked = -migrated.back().locked;
      }
    }
  }
  return migrated;
}

void MigrationBook::OnPart(const std::string& cluster, std::span<const std::byte> part) {
  if (KindOfPart(part) == MigratedOrder::kKind) {
    const auto order = PartAs<MigratedOrder>(part);
    if (order.leaves_lots != 0) {
      copied_[cluster][order.id] = order;
    }
  }
}

MigratedOrder MigrationBook::OnDeparture(const std::string& cluster,
                                         std::span<const std::byte> command,
                                         std::uint64_t order_id) {
  if (copied_[cluster].erase(order_id) != 0) {
    return {};  // it was only a copy
  }
  const std::uint64_t migration = Decode<sbe::MoveSymbol>(command).number();
  const auto arrived = arrived_.find(order_id);
  if (arrived == arrived_.end() || arrived->second.first != migration) {
    verdict_.Fail("order " + std::to_string(order_id) + " has left cluster " + cluster +
                  " in migration " + std::to_string(migration) + ", but never arrived");
    return {};
  }
  return arrived->second.second;
}

std::string MigrationBook::Missing() const {
  return record_.phase == Phase::kSettled
             ? std::string()
             : "the end of migration " + std::to_string(record_.number) + " to cluster " +
                   record_.to;
}

}  // namespace lockstep::simulation
