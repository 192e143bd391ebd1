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
  if (listed_.phase == Phase::kSettled && to != listed_.owner) {
    ++listed_.number;
    listed_.from = listed_.owner;
    listed_.to = to;
    listed_.phase = Phase::kMoving;
  }
}

void MigrationBook::NameTarget(std::uint64_t number) {
  if (listed_.number == number && listed_.phase == Phase::kMoving) {
    listed_.owner = listed_.to;
    listed_.phase = Phase::kNamed;
    changed_();
  }
}

void MigrationBook::Settle(std::uint64_t number) {
  if (listed_.number != number || listed_.phase == Phase::kSettled) {
    return;
  }
  listed_.phase = Phase::kSettled;
  if (said_[listed_.owner].role != Role::OPEN) {
    verdict_.Fail("the map gives symbol " + std::to_string(kMovingSymbol) + " to cluster " +
                  listed_.owner + ", which does not trade it");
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
  Said& said = said_[cluster];
  const Said before = said;
  said = {.role = codec.role(),
          .number = codec.number(),
          .hash = codec.hash(),
          .parts = codec.parts(),
          .was_refused = is_refused};
  const auto open = std::ranges::count_if(said_, [](const auto& known) {
    return known.second.role == Role::OPEN || known.second.role == Role::LEAVING;
  });
  if (open > 1) {
    verdict_.Fail("two clusters trade symbol " + std::to_string(kMovingSymbol) + " after move " +
                  std::to_string(codec.number()) + " in cluster " + cluster);
  }
  if (template_id == sbe::ImportChunk::sbeTemplateId()) {
    auto chunk = Decode<sbe::ImportChunk>(command);
    if (said.role == Role::COMING && chunk.number() == said.number && !is_refused) {
      OnPart(cluster, std::as_bytes(std::span(std::as_const(chunk).part(), kSymbolPartBytes)));
    }
    return {};
  }
  std::vector<MigratedOrder> moved;
  if (before.role == Role::COMING && said.role == Role::OPEN) {
    for (const auto& [id, order] : copied_[cluster]) {
      moved.push_back(order);
      arrived_[id] = {said.number, order};
    }
  }
  if (said.role != Role::COMING) {
    copied_[cluster].clear();
  }
  // The last orders have left. Only those of the book have an event of their own.
  if (before.role == Role::AWAY && before.parts != 0 && said.parts == 0) {
    for (const auto& [id, arrived] : arrived_) {
      if (arrived.first == said.number && arrived.second.stage != 0) {
        moved.push_back(arrived.second);
        moved.back().locked = -moved.back().locked;
      }
    }
  }
  return moved;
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
  const std::uint64_t move = Decode<sbe::MoveSymbol>(command).number();
  const auto arrived = arrived_.find(order_id);
  if (arrived == arrived_.end() || arrived->second.first != move) {
    verdict_.Fail("order " + std::to_string(order_id) + " has left cluster " + cluster +
                  " with move " + std::to_string(move) + ", but has arrived nowhere");
    return {};
  }
  return arrived->second.second;
}

std::string MigrationBook::Missing() const {
  return listed_.phase == Phase::kSettled
             ? std::string()
             : "the end of move " + std::to_string(listed_.number) + " to cluster " + listed_.to;
}

}  // namespace lockstep::simulation
