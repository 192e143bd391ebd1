#include "gateway/binance/futures/account_positions.h"

#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "protocol/entry.h"

namespace lockstep {

bool AccountPositions::Add(std::uint16_t template_id, std::span<const std::byte> event) {
  if (template_id == sbe::FuturesWalletRow::sbeTemplateId()) {
    const auto row = Decode<sbe::FuturesWalletRow>(event);
    asset = AssetId(row.asset());
    wallet = row.wallet();
    available = row.available();
    withdrawable = row.withdrawable();
    is_hedged = row.isHedged() != 0;
    return true;
  }
  if (template_id != sbe::HoldingRow::sbeTemplateId()) {
    return false;
  }
  auto row = Decode<sbe::HoldingRow>(event);
  rows.push_back({.symbol = SymbolId(row.header().symbol()),
                  .side = row.side(),
                  .quantity = row.quantity(),
                  .cost = row.cost(),
                  .average_price = row.averagePrice(),
                  .isolated_margin = row.isolatedMargin(),
                  .mark = row.mark(),
                  .value = row.value(),
                  .profit = row.profit(),
                  .initial_margin = row.initialMargin(),
                  .order_margin = row.orderMargin(),
                  .maintenance_margin = row.maintenanceMargin(),
                  .liquidation_price = row.liquidationPrice(),
                  .open_buys = row.openBuys(),
                  .open_sells = row.openSells(),
                  .leverage = row.leverage(),
                  .is_isolated = row.isIsolated() != 0,
                  .deleveraging_rank = row.deleveragingRank()});
  return true;
}

}  // namespace lockstep
