#include "engine/matching/waiting_orders.h"

#include "engine/memory/hash.h"
#include "engine/memory/keyed_table.h"
#include "engine/state/guard_table.h"
#include "protocol/rules.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

// Stands for the cancels that found the table full. Rejecting too many orders is the safe error.
constexpr TableKey kAllAccounts = {};

}  // namespace

void WaitingOrders::OnShortfall() {
  if (state_.rules() >= kRulesOfOrderGuards) {
    OpenGuards(state_).last_shortfall_ns = state_.clock.now_ns;
  }
}

void WaitingOrders::OnMassCancel(std::uint64_t account_id, SymbolSlot symbol, std::uint8_t side,
                                 std::uint16_t command_index) {
  if (state_.guards == nullptr || account_id == 0 || !IsRecent(state_.guards->last_shortfall_ns)) {
    return;
  }
  auto& cancels = state_.guards->recent_cancels;
  const std::uint64_t place = CommandPlace(state_.clock.log_position, command_index);
  // Two probes for each new row keep the stale rows below half of the table.
  for (std::uint64_t probe = 0; probe < 2 && !cancels.rows().empty(); ++probe) {
    const auto row = cancels.rows()[Mix(Mix(place, account_id), probe) % cancels.rows().size()];
    if (!IsRecent(row.value.time_ns)) {
      cancels.Erase(row.key);
    }
  }
  const TableKey key = {account_id, symbol, side};
  const bool fits =
      cancels.HasRoom(GuardTable::kMaxRecentCancels, 2) || cancels.Find(key) != nullptr;
  cancels.Put(fits ? key : kAllAccounts, {.place = place, .time_ns = state_.clock.now_ns});
}

bool WaitingOrders::IsCancelledSince(std::uint64_t place, std::uint64_t account_id,
                                     SymbolSlot symbol, std::uint8_t side) const {
  const auto is_later = [&](const TableKey& key) {
    const RecentCancel* const cancel = state_.guards->recent_cancels.Find(key);
    return cancel != nullptr && IsRecent(cancel->time_ns) &&
           static_cast<std::int64_t>(cancel->place - place) > 0;
  };
  return state_.guards != nullptr &&
         (is_later(kAllAccounts) || is_later({account_id, kNoSymbol, 0}) ||
          is_later({account_id, kNoSymbol, side}) || is_later({account_id, symbol, 0}) ||
          is_later({account_id, symbol, side}));
}

}  // namespace lockstep
