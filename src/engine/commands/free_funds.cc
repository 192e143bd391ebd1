#include "engine/commands/free_funds.h"

#include <algorithm>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/commands/perpetual_commands.h"
#include "engine/matching/mass_cancels.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/ledger.h"
#include "lockstep_sbe/HoldingChange.h"
#include "protocol/contracts.h"

namespace lockstep {

std::int64_t FreeFunds::Raise(AccountSlot account, std::uint32_t asset, std::int64_t wanted) {
  if (account == kNoAccount) {
    return 0;
  }
  const Balance& balance = state_.ledger.Of(account, asset);
  const bool is_margin = perpetuals_.is_open() && perpetuals_.state().asset() == asset;
  const auto in_wallet = [&] {
    return is_margin ? Withdrawable(perpetuals_.state().risk, account) : 0;
  };
  MassCancels& cancels = matcher_.mass_cancels();
  std::uint64_t budget = cancels.Budget();
  for (const SymbolSlot slot : state_.symbols.by_id()) {
    const Symbol& symbol = state_.symbols[slot];
    // A contract's stop orders need no margin, and protect a position.
    const OrderGroup group = symbol.is_contract ? OrderGroup::kInBook : OrderGroup::kAll;
    for (const std::uint8_t side : {kBuy, kSell}) {
      if (AcceptsCancels(state_, symbol) &&
          (symbol.is_contract ? is_margin : symbol.LockedAsset(side) == asset) &&
          balance.free + in_wallet() < wanted) {
        cancels.CancelWithin(
            budget, account,
            {.symbol = slot, .side = side, .group = static_cast<std::uint8_t>(group)},
            EndReason::CANCEL_ALL);
      }
    }
  }
  if (const std::int64_t amount = std::min(wanted - balance.free, in_wallet()); amount > 0) {
    PerpetualCommands(state_, current_, events_, perpetuals_).TransferToWallet(account, -amount);
    perpetuals_.reporter().ReportPosition(account, kNoSymbol, PositionSide::kBoth,
                                          {.what = sbe::HoldingChange::WALLET, .amount = -amount});
  }
  return std::min(wanted, balance.free);
}

}  // namespace lockstep
