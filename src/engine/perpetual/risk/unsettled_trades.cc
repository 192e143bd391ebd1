#include "engine/perpetual/risk/unsettled_trades.h"

#include <algorithm>

#include "base/assert.h"
#include "engine/memory/hash.h"
#include "engine/perpetual/pricing/rounding.h"

namespace lockstep {
namespace {

std::uint64_t DigestKeyOf(const PositionId& id) {
  return Mix(std::uint64_t{id.account} << 32U | id.contract, id.is_short ? 1 : 0) | 1;
}

// Linear in the gain, so that a trade changes it with one multiplication.
std::uint64_t DigestOfRow(const UnsettledTrades::Row& row) {
  return (static_cast<std::uint64_t>(row.gain) + 3 * static_cast<std::uint64_t>(row.carried) +
          5 * static_cast<std::uint64_t>(row.early) + 7 * std::uint64_t{row.settlements}) *
         DigestKeyOf(row.id());
}

}  // namespace

std::size_t UnsettledTrades::ArenaBytes(const Sizes& sizes) {
  return Arena::BytesFor<Row>(sizes.rows + 1) +
         Arena::BytesFor<std::uint32_t>(sizes.accounts + sizes.contracts + 1) +
         Arena::BytesFor<Carried>(sizes.contracts + 1);
}

UnsettledTrades::UnsettledTrades(Arena& arena, const Sizes& sizes)
    : sizes_(sizes),
      rows_(arena.ArrayInTurn<Row>(sizes.rows + 1)),
      newest_(arena.Array<std::uint32_t>(sizes.accounts + sizes.contracts + 1)),
      carried_(arena.Array<Carried>(sizes.contracts + 1)) {}

void UnsettledTrades::Reset() {
  count_ = 0;
  digest_ = 0;
}

std::uint32_t UnsettledTrades::Add(const PositionId& id, bool is_isolated, std::int64_t gain) {
  std::uint32_t row = Find(id);
  if (row == 0) {
    Append({.gain = 0,
            .carried = 0,
            .early = 0,
            .account = id.account,
            .contract = id.contract,
            .next = 0,
            .settlements = 0,
            .is_short = id.is_short,
            .is_isolated = is_isolated});
    row = count_;
  }
  const std::int64_t sum = ToAmount(Int128{rows_[row].gain} + gain);
  digest_ += static_cast<std::uint64_t>(sum - rows_[row].gain) * DigestKeyOf(id);
  rows_[row].gain = sum;
  rows_[row].is_isolated = is_isolated;
  return row;
}

void UnsettledTrades::AddEarly(std::uint32_t row, std::int64_t gain, std::uint8_t settlements) {
  digest_ -= DigestOfRow(rows_[row]);
  rows_[row].early = ToAmount(Int128{rows_[row].early} + gain);
  rows_[row].settlements = settlements;
  digest_ += DigestOfRow(rows_[row]);
}

void UnsettledTrades::Append(const Row& row) {
  LOCKSTEP_ASSERT(HasRoom());
  Row& added = rows_[++count_] = row;
  added.next = newest_[IndexOf(added.account)];
  newest_[IndexOf(added.account)] = count_;
  digest_ += DigestOfRow(added);
}

void UnsettledTrades::BeginSettlement() {
  for (const Row& row : rows()) {
    newest_[IndexOf(row.account)] = 0;
    carried_[row.contract] = {};
  }
}

void UnsettledTrades::Carry(Row& row, std::int64_t carried) {
  row.gain = 0;
  row.early = 0;
  row.carried = carried;
  Carried& sums = carried_[row.contract];
  sums.gains += std::max<std::int64_t>(0, carried);
  sums.losses -= std::min<std::int64_t>(0, carried);
  sums.is_settled = true;
}

void UnsettledTrades::EndSettlement() {
  const std::span<const Row> all = rows();
  Reset();
  for (Row row : all) {
    const Carried& sums = carried_[row.contract];
    if (row.carried > 0 && sums.gains > sums.losses) {
      row.carried = ToAmount(Int128{row.carried} * ToAmount(sums.losses) / sums.gains);
    }
    if (!sums.is_settled || row.carried != 0) {
      row.settlements = static_cast<std::uint8_t>(row.settlements - (sums.is_settled ? 1 : 0));
      Append(row);
    }
  }
}

}  // namespace lockstep
