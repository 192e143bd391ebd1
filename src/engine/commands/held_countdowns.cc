#include "engine/commands/held_countdowns.h"

#include <algorithm>
#include <cstddef>

#include "engine/config/pool_sizes.h"
#include "engine/state/current_command.h"
#include "engine/state/guard_table.h"
#include "engine/state/migration_table.h"
#include "engine/state/pair_table.h"
#include "lockstep_sbe/SymbolRole.h"
#include "protocol/rules.h"

namespace lockstep {

void HeldCountdowns::ForEachMigrated(AccountSlot account, const auto& visit) {
  if (state_.rules() < kRulesOfOrderGuards) {
    return;
  }
  for (std::uint32_t slot = 1; slot <= state_.migrations.count(); ++slot) {
    const SymbolMigration& migration = state_.migrations[slot];
    const SymbolSlot symbol = state_.symbols.Find(migration.symbol);
    const std::uint32_t pair = state_.orders.pairs.Find(account, symbol);
    if (pair != 0 && !state_.symbols[symbol].is_contract) {
      visit(pair, migration.role);
    }
  }
}

// From the last row to the first, because the last row fills the place of an erased one.
void HeldCountdowns::TakeAll(SymbolSlot symbol, const auto& visit) {
  if (state_.guards == nullptr) {
    return;
  }
  auto& renewals = state_.guards->renewals;
  for (std::size_t i = renewals.rows().size(); i-- != 0;) {
    if (const TableKey key = renewals.rows()[i].key; key[1] == symbol) {
      renewals.Erase(key);
    }
  }
  auto& countdowns = state_.guards->countdowns;
  for (std::size_t i = countdowns.rows().size(); i-- != 0;) {
    const auto [key, held] = countdowns.rows()[i];
    const auto pair = static_cast<std::uint32_t>(key[0]);
    if (state_.orders.pairs[pair].symbol == symbol) {
      countdowns.Erase(key);
      visit(pair, held);
    }
  }
}

// Without room, a renewal is not noted, and the next one replaces the deadline that it has missed.
void HeldCountdowns::NoteRenewal(const TableKey& key, std::int64_t ends_ns) {
  auto& renewals = OpenGuards(state_).renewals;
  const std::int64_t now_ns = state_.clock.now_ns;
  const CountdownRenewal* const last = renewals.Find(key);
  const bool is_in_time = last != nullptr && (last->ends_ns == 0 || last->ends_ns > now_ns);
  if (last != nullptr || renewals.HasRoom(state_.Capacity(Pool::kAccountSymbols))) {
    renewals.Put(key, {.renewed_ns = now_ns,
                       .ends_ns = ends_ns,
                       .since_ns = is_in_time ? last->since_ns : now_ns});
  }
}

void HeldCountdowns::OnRenewal(std::uint64_t account_id, std::int64_t ends_ns) {
  if (state_.rules() < kRulesOfOrderGuards) {
    return;
  }
  for (std::uint32_t slot = 1; slot <= state_.migrations.count(); ++slot) {
    const SymbolMigration& migration = state_.migrations[slot];
    const SymbolSlot symbol = state_.symbols.Find(migration.symbol);
    if (symbol != kNoSymbol && migration.role != sbe::SymbolRole::OPEN &&
        migration.role != sbe::SymbolRole::AWAY) {
      NoteRenewal({account_id, symbol}, ends_ns);
    }
  }
  if (state_.guards == nullptr) {
    return;
  }
  const AccountSlot account = state_.accounts.Find(account_id);
  auto& countdowns = state_.guards->countdowns;
  ForEachMigrated(account, [&](std::uint32_t pair, std::uint8_t /*role*/) {
    state_.SetCountdown(account, pair, 0);
    // A renewal that comes too late saves no order.
    const HeldCountdown* const held = countdowns.Find({pair});
    if (held != nullptr && (held->ends_ns == 0 || held->ends_ns > state_.clock.now_ns)) {
      countdowns.Update(held, {.ends_ns = ends_ns, .is_part = held->is_part});
    }
  });
}

void HeldCountdowns::OnExpiry(AccountSlot account) {
  ForEachMigrated(account, [&](std::uint32_t pair, std::uint8_t role) {
    if (role == sbe::SymbolRole::FROZEN || role == sbe::SymbolRole::COMING) {
      Expire(pair);
    }
  });
}

void HeldCountdowns::OnDisconnect(AccountSlot account) {
  ForEachMigrated(account, [&](std::uint32_t pair, std::uint8_t role) {
    if (role == sbe::SymbolRole::FROZEN) {
      Expire(pair);
    }
  });
}

void HeldCountdowns::Expire(std::uint32_t pair) {
  if (state_.orders.pairs[pair].open_count != 0) {
    auto& countdowns = OpenGuards(state_).countdowns;
    const HeldCountdown* const held = countdowns.Find({pair});
    countdowns.Put(
        {pair}, {.ends_ns = state_.clock.now_ns, .is_part = held == nullptr ? 0 : held->is_part});
  }
}

void HeldCountdowns::Hold(SymbolSlot symbol) {
  if (state_.rules() < kRulesOfOrderGuards || state_.countdowns.count() == 0) {
    return;
  }
  const PairTable& pairs = state_.orders.pairs;
  for (const std::uint32_t pair : pairs.slots()) {
    if (pairs[pair].symbol != symbol) {
      continue;
    }
    const AccountSlot account = pairs[pair].account;
    const auto end_of = [&](std::uint32_t scope) {
      const std::int64_t ends_ns = state_.countdowns.EndsNs(state_.CountdownSlot(account, scope));
      return ends_ns == 0 ? INT64_MAX : ends_ns;
    };
    const std::int64_t first_ns = std::min(end_of(0), end_of(pair));
    state_.SetCountdown(account, pair, 0);
    if (first_ns != INT64_MAX && pairs[pair].open_count != 0) {
      OpenGuards(state_).countdowns.Put({pair}, {.ends_ns = first_ns, .is_part = 1});
    }
  }
}

// Without the pair, the copy also lacks the account's orders, and its hash will differ.
void HeldCountdowns::Import(SymbolSlot symbol, const MigratedCountdown& part) {
  const std::uint32_t pair = state_.orders.pairs.Find(state_.accounts.Find(part.account), symbol);
  if (pair == 0) {
    return;
  }
  GuardTable& table = OpenGuards(state_);
  const CountdownRenewal* const own = table.renewals.Find({part.account, symbol});
  const bool is_overtaken = own != nullptr && own->renewed_ns > part.renewed_ns &&
                            (part.ends_ns == 0 || own->since_ns < part.ends_ns);
  table.countdowns.Put({pair},
                       {.ends_ns = is_overtaken ? own->ends_ns : part.ends_ns, .is_part = 1});
}

MigratedCountdown ExportCountdown(const EngineState& state, std::uint32_t pair) {
  const std::uint64_t account_id = state.accounts[state.orders.pairs[pair].account].id;
  const std::int64_t ends_ns = state.guards->countdowns.Find({pair})->ends_ns;
  const CountdownRenewal* const renewal =
      state.guards->renewals.Find({account_id, state.orders.pairs[pair].symbol});
  const std::int64_t renewed_ns = renewal == nullptr ? 0 : renewal->renewed_ns;
  const bool has_expired = ends_ns != 0 && ends_ns <= state.clock.now_ns;
  return {.account = account_id,
          .ends_ns = ends_ns,
          .renewed_ns = has_expired ? INT64_MAX : renewed_ns};
}

void HeldCountdowns::Resume(SymbolSlot symbol, MassCancels& cancels) {
  std::uint64_t budget = cancels.Budget();
  TakeAll(symbol, [&](std::uint32_t pair, const HeldCountdown& held) {
    const AccountSlot account = state_.orders.pairs[pair].account;
    if (held.ends_ns > state_.clock.now_ns) {
      state_.SetCountdown(account, pair, held.ends_ns);
    } else if (held.ends_ns != 0) {
      cancels.CancelWithin(budget, account, {.symbol = symbol}, EndReason::DISCONNECT);
    }
  });
}

std::uint32_t HeldCountdowns::Drop(SymbolSlot symbol) {
  std::uint32_t parts = 0;
  TakeAll(symbol, [&](std::uint32_t /*pair*/, const HeldCountdown& held) {
    parts += held.is_part != 0 ? 1U : 0U;
  });
  return parts;
}

}  // namespace lockstep
