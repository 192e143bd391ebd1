#include "engine/perpetual/risk/risk_snapshot.h"

#include <algorithm>
#include <bit>
#include <span>

#include "engine/perpetual/risk/risk_thresholds.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

// Writes the end record of a sequence.
template <class T>
bool WriteEnd(SnapshotWriter& writer) {
  std::array<std::uint32_t, sizeof(T) / sizeof(std::uint32_t)> words{};
  words[0] = kSavedEnd;
  return writer.Write(std::as_bytes(std::span(words)));
}

SavedWide Halves(Int128 wide) { return std::bit_cast<SavedWide>(wide); }

bool WriteContract(const FuturesState& state, std::uint32_t number, SnapshotWriter& writer) {
  const FuturesContract& contract = state.Contract(number);
  const ContractSpec& spec = contract.spec;
  SavedContract saved{.contract = number,
                      .price_scale = spec.price_scale,
                      .quantity_scale = spec.quantity_scale,
                      .maker_ppm = spec.maker_ppm,
                      .taker_ppm = spec.taker_ppm,
                      .liquidation_ppm = spec.liquidation_ppm,
                      .tier_count = spec.tier_count,
                      .is_stale = contract.is_stale,
                      .is_reduce_only = contract.is_reduce_only,
                      .is_closing = contract.is_closing,
                      .is_reviewing = contract.is_reviewing,
                      .min_notional = spec.min_notional,
                      .tiers = {},
                      .mark = contract.mark,
                      .pot = contract.pot,
                      .funding_index = Halves(contract.funding_index)};
  for (std::uint32_t i = 0; i < spec.tier_count; ++i) {
    saved.tiers[i] = {.floor = spec.tiers[i].floor,
                      .max_leverage = spec.tiers[i].max_leverage,
                      .rate_ppm = spec.tiers[i].rate_ppm};
  }
  return WriteRecord(writer, saved) &&
         (!state.safeguards().HasAny() ||
          WriteRecord(writer, SavedSettlement{.settled_mark = contract.settled_mark,
                                              .old_debt = contract.old_debt}));
}

bool WriteContractAccount(const FuturesState& state, std::uint32_t slot, SnapshotWriter& writer) {
  const ContractAccount& contract_account = state.ContractAccountAt(slot);
  SavedContractAccount saved{.contract = contract_account.contract,
                             .leverage = contract_account.leverage,
                             .is_isolated = contract_account.is_isolated,
                             .margin_statuses = contract_account.margin_statuses,
                             .reserved = {},
                             .open_buys = {},
                             .open_sells = {},
                             .lows = {},
                             .highs = {}};
  for (std::uint32_t i = 0; i < 2; ++i) {
    const PriceHeaps::Entry* const low = state.lows.Find(contract_account.contract, 2 * slot + i);
    const PriceHeaps::Entry* const high = state.highs.Find(contract_account.contract, 2 * slot + i);
    saved.open_buys[i] = contract_account.positions[i].open_buys;
    saved.open_sells[i] = contract_account.positions[i].open_sells;
    saved.lows[i] = low == nullptr ? RiskThresholds::kNoLow : -low->key;
    saved.highs[i] = high == nullptr ? RiskThresholds::kNoHigh : high->key;
  }
  return WriteRecord(writer, saved) &&
         (!state.Has(Safeguard::kFeeCredit) || WriteRecord(writer, contract_account.fee_credit));
}

bool WriteAccount(const FuturesState& state, std::uint32_t account, SnapshotWriter& writer) {
  const FuturesAccount& record = state.Account(account);
  if (record.wallet == 0 && record.contract_accounts == 0 && !record.is_hedged &&
      record.margin_status == MarginStatus::kHealthy) {
    return true;
  }
  bool is_written =
      WriteRecord(writer, SavedFuturesAccount{.account = account,
                                              .contract_accounts = record.contract_accounts,
                                              .is_hedged = record.is_hedged,
                                              .margin_status = record.margin_status,
                                              .wallet = record.wallet});
  std::uint32_t oldest = record.first_contract_account;
  while (oldest != 0 && state.ContractAccountAt(oldest).next != 0) {
    oldest = state.ContractAccountAt(oldest).next;
  }
  for (; is_written && oldest != 0; oldest = state.ContractAccountAt(oldest).previous) {
    is_written = WriteContractAccount(state, oldest, writer);
  }
  return is_written;
}

bool WritePositions(const FuturesState& state, std::uint32_t contract, SnapshotWriter& writer) {
  std::uint32_t position = state.Contract(contract).first;
  for (; position != 0; position = state.PositionAt(position).next) {
    const Position& record = state.PositionAt(position);
    if (!WriteRecord(writer,
                     SavedPosition{.account = state.ContractAccountOf(position).account,
                                   .is_short = static_cast<std::uint16_t>(position % 2),
                                   .is_next_visit = state.Contract(contract).next_visit == position,
                                   .lots = record.lots,
                                   .cost = record.cost,
                                   .isolated = record.isolated,
                                   .number = record.number,
                                   .funding_index = Halves(record.funding_index)})) {
      return false;
    }
    if (state.counts_realised() && !WriteRecord(writer, SavedTotals{.realised = record.realised})) {
      return false;
    }
  }
  return WriteEnd<SavedPosition>(writer);
}

bool WriteMarginChecks(const FuturesState& state, SnapshotWriter& writer) {
  bool is_written = true;
  for (const MarginGroupQueue::List list : MarginGroupQueue::kLists) {
    state.check_queue.ForEach(list, [&](std::uint32_t number) {
      const MarginGroup group = MarginGroupByNumber(state, number);
      is_written =
          is_written &&
          WriteRecord(writer, SavedMarginCheck{.account = group.account,
                                               .contract = group.contract,
                                               .is_short = group.side == PositionSide::kShort,
                                               .list = list,
                                               .reserved = {}});
      return is_written;
    });
  }
  return is_written && WriteEnd<SavedMarginCheck>(writer);
}

bool WriteUnsettledTrades(const FuturesState& state, SnapshotWriter& writer) {
  const auto write = [&](const UnsettledTrades::Row& row) {
    return WriteRecord(writer, SavedUnsettledTrade{.account = row.account,
                                                   .contract = row.contract,
                                                   .gain = row.gain,
                                                   .carried = row.carried,
                                                   .early = row.early,
                                                   .settlements = row.settlements,
                                                   .is_short = row.is_short,
                                                   .is_isolated = row.is_isolated,
                                                   .reserved = {}});
  };
  return std::ranges::all_of(state.unsettled.rows(), write) &&
         WriteEnd<SavedUnsettledTrade>(writer);
}

}  // namespace

bool WriteFutures(const FuturesState& state, SnapshotWriter& writer) {
  const std::uint32_t contracts = static_cast<std::uint32_t>(state.sizes().contracts);
  const std::uint32_t version = state.safeguards().TracksGains()   ? kFuturesVersionWithGains
                                : state.Has(Safeguard::kFeeCredit) ? kFuturesVersionWithFeeCredit
                                : state.safeguards().HasAny()      ? kFuturesVersionWithSafeguards
                                : state.counts_realised()          ? kFuturesVersionWithTotals
                                                                   : kFuturesVersion;
  bool is_written =
      WriteRecord(writer, SavedFutures{.version = version,
                                       .next_threshold_contract = state.next_threshold_contract,
                                       .opened = state.positions_opened,
                                       .fees = Halves(state.sums().fees),
                                       .paid_in = Halves(state.sums().paid_in)});
  if (is_written && version >= kFuturesVersionWithSafeguards) {
    is_written = WriteRecord(writer, SavedSolvency{.is_settled = state.is_settled ? 1U : 0U,
                                                   .fee_floor = Halves(state.fee_floor)});
  }
  for (std::uint32_t contract = 1; is_written && contract <= contracts; ++contract) {
    is_written = !state.Contract(contract).Exists() || WriteContract(state, contract, writer);
  }
  is_written = is_written && WriteEnd<SavedContract>(writer);
  for (std::uint32_t account = 0; is_written && account <= state.sizes().accounts; ++account) {
    is_written = WriteAccount(state, account, writer);
  }
  for (std::uint32_t contract = 1; is_written && contract <= contracts; ++contract) {
    is_written = WriteAccount(state, FuturesState::FundOf(contract), writer);
  }
  is_written = is_written && WriteEnd<SavedFuturesAccount>(writer);
  for (std::uint32_t contract = 1; is_written && contract <= contracts; ++contract) {
    is_written = !state.Contract(contract).Exists() || WritePositions(state, contract, writer);
  }
  return is_written && WriteMarginChecks(state, writer) &&
         (version < kFuturesVersionWithGains || WriteUnsettledTrades(state, writer));
}

}  // namespace lockstep
