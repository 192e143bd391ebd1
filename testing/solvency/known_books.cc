#include "testing/solvency/known_books.h"

#include <algorithm>
#include <cstdlib>

#include "base/int128.h"

namespace lockstep::solvency {

std::int64_t Shifted(std::int64_t price, std::int64_t ppm) {
  const auto exact = static_cast<std::int64_t>(Int128{price} * (kPpm + ppm) / kPpm);
  return std::max(Tick(), (exact + (ppm < 0 ? Tick() - 1 : 0)) / Tick() * Tick());
}

std::int64_t MaintenanceOf(std::int64_t value) {
  std::int64_t margin = 0;
  std::int32_t before_ppm = 0;
  for (const TierRow& tier : kTiers) {
    const std::int64_t above = std::max<std::int64_t>(0, std::abs(value) - tier.floor);
    const std::int64_t rise_ppm = tier.maintenance_ppm - before_ppm;
    margin += above / kPpm * rise_ppm + above % kPpm * rise_ppm / kPpm;
    before_ppm = tier.maintenance_ppm;
  }
  return margin;
}

Risk Trader::RiskOf(PositionKey group, const Prices& prices) const {
  Risk risk{.equity = group == kCross ? wallet : 0};
  for (const PositionKey key : kPositionKeys) {
    if (const Position& position = At(key); position.lots != 0 && MarginGroupOf(key) == group) {
      const std::int64_t value = ValueOf(position.lots, prices[key.contract]);
      risk.equity += position.margin + value - position.cost;
      risk.maintenance += MaintenanceOf(value);
    }
  }
  return risk;
}

std::int64_t Trader::Closable(std::size_t contract, int side) const {
  return std::max<std::int64_t>(0, -side * At(KeyFor(contract, side, true)).lots);
}

void Fund::Book(std::int64_t bought, std::int64_t notional) {
  const std::int64_t paid = bought > 0 ? notional : -notional;
  const std::int64_t closed =
      (bought > 0) == (lots < 0) ? std::min(std::abs(bought), std::abs(lots)) : 0;
  const auto part = [closed](std::int64_t amount, std::int64_t all) {
    return closed == 0 ? 0 : static_cast<std::int64_t>(Int128{amount} * closed / std::abs(all));
  };
  const std::int64_t loss = part(paid, bought) + part(cost, lots);
  wallet -= loss;
  cost += paid - loss;
  lots += bought;
}

std::int64_t PaidFees::Book(bool is_short, std::int64_t bought, std::int64_t fee) {
  const std::int64_t size = std::abs(bought);
  const std::int64_t closed =
      std::clamp<std::int64_t>(bought > 0 ? -lots[is_short] : lots[is_short], 0, size);
  const auto released = static_cast<std::int64_t>(
      closed == 0 ? 0 : Int128{amount} * closed / (std::abs(lots[0]) + std::abs(lots[1])));
  amount += static_cast<std::int64_t>(Int128{fee} * (size - closed) / size) - released;
  lots[is_short] += bought;
  return released;
}

std::int64_t OpenNotional::Exposure(std::int64_t value) const {
  return std::max(std::abs(value + buys), std::abs(value - sells));
}

OpenNotional KnownBooks::OpenOf(std::uint64_t account, PositionKey key) const {
  OpenNotional open;
  for (const OpenOrder& order : orders) {
    if (order.account == account && order.key == key && !order.is_reducing && !order.has_trigger) {
      (order.side > 0 ? open.buys : open.sells) += ValueOf(order.lots, order.price);
    }
  }
  return open;
}

std::int64_t KnownBooks::AvailableOf(std::uint64_t account) const {
  const Trader& trader = traders[account];
  std::int64_t available = trader.RiskOf(kCross, marks).equity;
  for (const PositionKey key : kPositionKeys) {
    const std::int64_t value = ValueOf(trader.At(key).lots, marks[key.contract]);
    const std::int64_t paid_for = trader.is_isolated[key.contract] ? std::abs(value) : 0;
    available -= (OpenOf(account, key).Exposure(value) - paid_for) / trader.leverage[key.contract];
  }
  return available;
}

}  // namespace lockstep::solvency
