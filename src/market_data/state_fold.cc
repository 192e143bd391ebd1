#include "market_data/state_fold.h"

#include <utility>

#include "lockstep_sbe/AuctionReport.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/symbol_limits.h"

namespace lockstep {

StateFold::Row& StateFold::Touch(std::uint32_t symbol, std::span<const std::byte> message) {
  Row& row = rows_[symbol];
  auto any_event = Decode<sbe::AuctionReport>(message);
  const sbe::EventHeader& header = any_event.header();
  if ((header.flags() & kEventImage) != 0 && header.position() < row.position) {
    row = {};  // an older snapshot replaces a damaged one
  }
  row.position = header.position();
  if (!std::exchange(row.is_touched, true)) {
    touched_.emplace_back(symbol);
  }
  return row;
}

void StateFold::ApplyDefinition(std::span<const std::byte> message) {
  const auto definition = Decode<sbe::SymbolDefinition>(message);
  Row& row = Touch(definition.symbol(), message);
  row.logged.status = definition.status();
  if (!row.is_contract) {
    row.logged.delist_ns = DelistNsOf(message);
  }
}

void StateFold::ApplyContract(std::span<const std::byte> message) {
  const auto contract = Decode<sbe::ContractDefinition>(message);
  Row& row = Touch(contract.symbol(), message);
  row.is_contract = true;
  row.logged.delist_ns = contract.closesNs();
}

void StateFold::ApplyAuction(std::span<const std::byte> message) {
  auto report = Decode<sbe::AuctionReport>(message);
  const SymbolId symbol(report.header().symbol());
  Row& row = Touch(symbol.value(), message);
  if (row.logged.auction.state == sbe::AuctionState::DONE) {
    RecordChange(symbol, row);  // the next auction starts in the entry that ended the last
  }
  row.logged.auction = {.state = report.state(),
                        .price_ticks = report.price(),
                        .quantity_lots = report.quantity(),
                        .surplus_lots = report.surplus(),
                        .earliest_end_ns = report.earliestEndNs()};
}

void StateFold::ApplyMigration(std::span<const std::byte> message) {
  auto report = Decode<sbe::MoveReport>(message);
  if (report.number() == 0) {
    return;  // the response to a query about a symbol that has never migrated
  }
  TradingState& logged = Touch(report.symbol(), message).logged;
  logged.role = report.role();
  logged.migration = report.number();
  logged.cluster = report.getClusterAsString();
}

TradingState StateFold::StateOf(SymbolId symbol) const {
  using Role = sbe::SymbolRole;
  TradingState state = rows_.at(symbol.value()).logged;
  if (state.role != Role::FROZEN && state.role != Role::AWAY) {
    state.cluster.clear();
  }
  // Copying ahead is no news: the migration begins for the market with the freeze.
  if (state.role == Role::LEAVING) {
    state.role = Role::OPEN;
    --state.migration;
  } else if (state.role == Role::COMING) {
    state.role = Role::AWAY;
  }
  if (state.role != Role::OPEN) {
    state.status = sbe::TradingStatus::CLOSED;
  }
  if (state.status != sbe::TradingStatus::AUCTION &&
      state.auction.state != sbe::AuctionState::DONE) {
    state.auction = {};
  }
  return state;
}

void StateFold::RecordChange(SymbolId symbol, Row& row) {
  TradingState state = StateOf(symbol);
  const bool was_here = row.published.status != sbe::TradingStatus::NONE &&
                        row.published.role != sbe::SymbolRole::AWAY;
  row.published.migration = state.migration;  // a new number alone is no news
  if (state != row.published && (was_here || state.role != sbe::SymbolRole::AWAY)) {
    changes_.push_back({symbol, state});
  }
  if (state.status != sbe::TradingStatus::AUCTION) {
    row.logged.auction = state.auction = {};
  }
  row.published = std::move(state);
}

std::vector<StateFold::Change> StateFold::EndEntry() {
  for (const SymbolId symbol : touched_) {
    Row& row = rows_.at(symbol.value());
    row.is_touched = false;
    if (row.logged.status != sbe::TradingStatus::NONE) {
      RecordChange(symbol, row);
    }
  }
  touched_.clear();
  return std::exchange(changes_, {});
}

}  // namespace lockstep
