#include "engine/commands/listing_commands.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/time_units.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/checks/definition_checks.h"
#include "engine/state/asset_table.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/order_visits.h"
#include "protocol/commands.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

// The engine counts seconds in 32 bits.
constexpr std::int64_t kLatestDelistingNs = std::int64_t{UINT32_MAX} * kNsPerSecond;

}  // namespace

RejectReason ListingCommands::RenameAsset(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::RenameAsset>(command);
  AssetTable& assets = state_.assets;
  const std::uint32_t slot = assets.Find(codec.asset());
  if (slot == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  Asset renamed = assets[slot];
  codec.getName(renamed.name, sizeof(renamed.name));
  if (!IsValidPaddedName(renamed.name)) {
    return RejectReason::INVALID_DEFINITION;
  }
  const std::uint32_t namesake = assets.FindByName(renamed.name);
  if (namesake != 0 && namesake != slot) {
    return RejectReason::ALREADY_EXISTS;
  }
  if (namesake == 0 && assets.FormerNames(slot).size() == kMaxFormerNames) {
    return RejectReason::EXCHANGE_FULL;
  }
  if (!std::ranges::equal(renamed.name, assets[slot].name)) {
    assets.Rename(slot, std::to_array(renamed.name));
  }
  reporter_.events().WriteAssetDefinition(renamed);
  return RejectReason::NONE;
}

RejectReason ListingCommands::DelistSymbol(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::DelistSymbol>(command);
  if (current_.parties.symbol == kNoSymbol) {
    return RejectReason::UNKNOWN_SYMBOL;
  }
  Symbol& symbol = state_.symbols[current_.parties.symbol];
  const std::int64_t delist_ns = codec.delistNs();
  if (symbol.is_contract || codec.relists() > 1 || delist_ns < 0 ||
      delist_ns > kLatestDelistingNs) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (state_.migrations.IsElsewhere(symbol.record.id)) {
    return RejectReason::SYMBOL_MOVES;
  }
  const std::int64_t now_ns = state_.clock.now_ns;
  const bool is_delisted = symbol.IsDelistedAt(now_ns);
  if (codec.relists() != 0) {
    state_.symbols.SetDelisting(symbol, 0);
    SetPending(symbol, false);
  } else if (delist_ns <= now_ns) {
    state_.symbols.SetDelisting(symbol, is_delisted ? symbol.delist_ns : now_ns);
    reporter_.Unsolicited([&] {
      Close(symbol);
      CancelOrders(symbol);
    });
  } else if (is_delisted) {
    return RejectReason::MARKET_CLOSED;
  } else {
    state_.symbols.SetDelisting(symbol,
                                (delist_ns + kNsPerSecond - 1) / kNsPerSecond * kNsPerSecond);
  }
  reporter_.PublishDefinition(symbol);  // the response is a command's last event
  return RejectReason::NONE;
}

void ListingCommands::OnSecond() {
  SymbolTable& symbols = state_.symbols;
  const std::int64_t now_ns = state_.clock.now_ns;
  if (symbols.next_delisting_ns() > now_ns) {
    return;
  }
  std::int64_t next_ns = INT64_MAX;
  for (const SymbolSlot slot : symbols.by_id()) {
    Symbol& symbol = symbols[slot];
    if (symbol.delist_ns > now_ns) {
      next_ns = std::min(next_ns, symbol.delist_ns);
    } else if (symbol.delist_ns != 0 && !state_.migrations.IsElsewhere(symbol.record.id)) {
      if (!symbol.IsClosed()) {
        Close(symbol);
        reporter_.PublishDefinition(symbol);
      }
      // Only a replica that has just loaded a snapshot sees a symbol again, so that must change nothing.
      if (FirstOpenOrder(state_.orders, symbol) != kNoOrder) {
        SetPending(symbol, true);
      }
    }
  }
  symbols.set_next_delisting_ns(next_ns);
}

void ListingCommands::ContinueDelisting() {
  const auto rows = state_.pending->delistings.rows();
  if (!rows.empty()) {
    const auto& first =
        *std::ranges::min_element(rows, {}, [](const auto& row) { return row.key[0]; });
    CancelOrders(state_.symbols[state_.symbols.Find(static_cast<std::uint32_t>(first.key[0]))]);
  }
}

void ListingCommands::Close(Symbol& symbol) {
  matcher_.auctions().AbandonUncrossing(symbol);
  state_.symbols.SetStatus(symbol, sbe::TradingStatus::CLOSED);
  ForgetClosure(state_, symbol.record.id);
}

void ListingCommands::CancelOrders(const Symbol& symbol) {
  OrderSlot order = FirstOpenOrder(state_.orders, symbol);
  for (std::uint64_t budget = matcher_.mass_cancels().Budget(); order != kNoOrder && budget != 0;
       --budget) {
    matcher_.Cancel(order, EndReason::DELISTED);
    order = FirstOpenOrder(state_.orders, symbol);
  }
  SetPending(symbol, order != kNoOrder);
}

void ListingCommands::SetPending(const Symbol& symbol, bool is_pending) {
  const TableKey key = {symbol.record.id};
  if (is_pending) {
    state_.OpenPendingWork().delistings.Put(key, 0);
  } else if (state_.HasPendingWork() && state_.pending->delistings.Find(key) != nullptr) {
    state_.pending->delistings.Erase(key);
  }
}

}  // namespace lockstep
