#include <array>
#include <bit>
#include <cstdint>
#include <cstring>
#include <span>

#include "base/int128.h"
#include "base/limits.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "engine/perpetual/risk/contract_spec.h"
#include "engine/perpetual/risk/margin_group_queue.h"
#include "engine/perpetual/risk/risk_records.h"
#include "engine/perpetual/risk/risk_snapshot.h"
#include "engine/perpetual/risk/risk_state.h"
#include "engine/perpetual/risk/risk_thresholds.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

Int128 ToInt128(const SavedWide& halves) { return std::bit_cast<Int128>(halves); }

// Calls read(record) for each record of one kind, up to the end record.
template <class T, class Read>
Status ReadAll(SnapshotReader& reader, Read&& read) {
  while (true) {
    T record{};
    Status status = ReadRecord(reader, record);
    if (!status.ok()) {
      return status;
    }
    std::uint32_t first = 0;
    std::memcpy(&first, &record, sizeof(first));
    if (first == kSavedEnd) {
      return Status::Ok();
    }
    status = read(record);
    if (!status.ok()) {
      return status;
    }
  }
}

bool IsAmount(std::int64_t amount) {
  return amount >= -limits::kMaxAmount && amount <= limits::kMaxAmount;
}

class FuturesReader {
 public:
  FuturesReader(FuturesState& state, SnapshotReader& reader) : state_(state), reader_(reader) {}

  Status Read() {
    SavedFutures futures{};
    Status status = ReadRecord(reader_, futures);
    if (!status.ok()) {
      return status;
    }
    has_totals_ = futures.version >= kFuturesVersionWithTotals;
    has_safeguards_ = futures.version >= kFuturesVersionWithSafeguards;
    has_fee_credit_ = futures.version >= kFuturesVersionWithFeeCredit;
    if (futures.version < kFuturesVersion || futures.version > kFuturesVersionWithGains) {
      return Corrupt("unknown futures state version");
    }
    if (has_totals_) {
      state_.CountRealised();
    }
    if (has_safeguards_) {
      status = ReadSolvency();
    }
    if (status.ok()) {
      status = ReadAll<SavedContract>(
          reader_, [&](const SavedContract& saved) { return AddContract(saved); });
    }
    if (status.ok()) {
      status = ReadAll<SavedFuturesAccount>(
          reader_, [&](const SavedFuturesAccount& saved) { return AddAccount(saved); });
    }
    for (std::uint32_t contract = 1; status.ok() && contract <= state_.sizes().contracts;
         ++contract) {
      if (state_.Contract(contract).Exists()) {
        status = ReadAll<SavedPosition>(
            reader_, [&](const SavedPosition& saved) { return AddPosition(contract, saved); });
      }
    }
    // Restoring has queued margin groups that were not queued in the saved state.
    state_.check_queue.Clear();
    if (status.ok()) {
      status = ReadAll<SavedMarginCheck>(
          reader_, [&](const SavedMarginCheck& saved) { return AddMarginCheck(saved); });
    }
    if (status.ok() && futures.version >= kFuturesVersionWithGains) {
      status = ReadAll<SavedUnsettledTrade>(
          reader_, [&](const SavedUnsettledTrade& saved) { return AddUnsettledTrade(saved); });
    }
    state_.next_threshold_contract = futures.next_threshold_contract;
    state_.positions_opened = futures.opened;
    state_.AddFees(ToInt128(futures.fees));
    state_.AddPaidIn(ToInt128(futures.paid_in));
    return status.ok() ? CheckSums() : status;
  }

 private:
  [[nodiscard]] bool IsAccount(std::uint32_t account) const {
    return FuturesState::IsFund(account) ? IsContract(account ^ FuturesState::FundOf(0))
                                         : account <= state_.sizes().accounts;
  }
  [[nodiscard]] bool IsContract(std::uint32_t contract) const {
    return contract != 0 && contract <= state_.sizes().contracts &&
           state_.Contract(contract).Exists();
  }

  [[nodiscard]] Status CheckSums() const {
    bool is_balanced = state_.Imbalance() == 0;
    for (std::uint32_t contract = 1; contract <= state_.sizes().contracts; ++contract) {
      const FuturesContract& market = state_.Contract(contract);
      is_balanced = is_balanced && (market.net_lots == 0 || market.is_closing);
    }
    return is_balanced ? Status::Ok() : Corrupt("the futures ledger does not balance");
  }

  Status ReadSolvency() {
    SavedSolvency saved{};
    Status status = ReadRecord(reader_, saved);
    state_.is_settled = saved.is_settled != 0;
    state_.fee_floor = ToInt128(saved.fee_floor);
    return status;
  }

  Status ReadSettlement(FuturesContract& contract) {
    SavedSettlement saved{};
    LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader_, saved));
    if (saved.settled_mark <= 0 || !IsAmount(saved.settled_mark) || !IsAmount(saved.old_debt)) {
      return Corrupt("an impossible settled mark or debt");
    }
    contract.settled_mark = saved.settled_mark;
    contract.old_debt = saved.old_debt;
    return Status::Ok();
  }

  Status AddContract(const SavedContract& saved) {
    if (saved.contract == 0 || saved.contract > state_.sizes().contracts ||
        state_.Contract(saved.contract).Exists() || saved.tier_count > saved.tiers.size()) {
      return Corrupt("a futures contract does not fit");
    }
    ContractSpec spec{.price_scale = saved.price_scale,
                      .quantity_scale = saved.quantity_scale,
                      .maker_ppm = saved.maker_ppm,
                      .taker_ppm = saved.taker_ppm,
                      .liquidation_ppm = saved.liquidation_ppm,
                      .tier_count = 0,
                      .min_notional = saved.min_notional,
                      .tiers = {}};
    std::array<MarginTier, ContractSpec::kMaxTiers> tiers{};
    for (std::uint32_t i = 0; i < saved.tier_count; ++i) {
      tiers[i] = {.floor = saved.tiers[i].floor,
                  .deduction = 0,
                  .max_leverage = saved.tiers[i].max_leverage,
                  .rate_ppm = saved.tiers[i].rate_ppm};
    }
    if (!spec.SetTiers(std::span(tiers).first(saved.tier_count)) || !spec.IsValid() ||
        saved.mark <= 0 || !IsAmount(saved.mark) || !IsAmount(saved.pot)) {
      return Corrupt("invalid contract specification");
    }
    FuturesContract& contract = state_.Contract(saved.contract);
    contract.spec = spec;
    contract.mark = saved.mark;
    contract.is_stale = saved.is_stale != 0;
    contract.is_reduce_only = saved.is_reduce_only != 0;
    contract.is_closing = saved.is_closing != 0;
    contract.is_reviewing = saved.is_reviewing != 0;
    contract.funding_index = ToInt128(saved.funding_index);
    state_.AddPot(saved.contract, saved.pot);
    state_.OpenContractAccount(FuturesState::FundOf(saved.contract), saved.contract);
    return has_safeguards_ ? ReadSettlement(contract) : Status::Ok();
  }

  Status AddAccount(const SavedFuturesAccount& saved) {
    if (!IsAccount(saved.account) || saved.account < next_account_ || !IsAmount(saved.wallet) ||
        saved.margin_status > MarginStatus::kCalled) {
      return Corrupt("a futures account does not fit");
    }
    next_account_ = saved.account + 1;
    FuturesAccount& record = state_.Account(saved.account);
    record.is_hedged = saved.is_hedged != 0;
    record.margin_status = saved.margin_status;
    state_.AddWallet(saved.account, saved.wallet);
    for (std::uint32_t i = 0; i < saved.contract_accounts; ++i) {
      SavedContractAccount contract_account{};
      Status status = ReadRecord(reader_, contract_account);
      if (!status.ok()) {
        return status;
      }
      status = AddContractAccount(saved.account, contract_account);
      if (!status.ok()) {
        return status;
      }
    }
    return Status::Ok();
  }

  Status AddContractAccount(std::uint32_t account, const SavedContractAccount& saved) {
    const bool is_fund = FuturesState::IsFund(account);
    if (!IsContract(saved.contract) ||
        (is_fund ? account != FuturesState::FundOf(saved.contract)
                 : state_.FindContractAccount(account, saved.contract) != 0 ||
                       !state_.HasRoomFor(account, saved.contract)) ||
        saved.leverage < 1) {
      return Corrupt("a futures account exceeds its limits");
    }
    const std::uint32_t slot = state_.OpenContractAccount(account, saved.contract);
    ContractAccount& contract_account = state_.ContractAccountAt(slot);
    contract_account.leverage = saved.leverage;
    contract_account.is_isolated = saved.is_isolated != 0;
    for (std::uint32_t i = 0; i < 2; ++i) {
      if (saved.open_buys[i] < 0 || saved.open_sells[i] < 0 ||
          saved.lows[i] < RiskThresholds::kNoLow || saved.highs[i] < 0 ||
          saved.margin_statuses[i] > MarginStatus::kCalled) {
        return Corrupt("invalid open notional, risk threshold or margin status");
      }
      contract_account.margin_statuses[i] = saved.margin_statuses[i];
      contract_account.positions[i].open_buys = saved.open_buys[i];
      contract_account.positions[i].open_sells = saved.open_sells[i];
      const std::uint32_t position = 2 * slot + i;
      PlaceRiskThresholds(state_, position, {.low = saved.lows[i], .high = saved.highs[i]});
    }
    if (has_fee_credit_) {
      LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader_, contract_account.fee_credit));
    }
    return contract_account.fee_credit >= 0 && IsAmount(contract_account.fee_credit)
               ? Status::Ok()
               : Corrupt("an impossible fee credit");
  }

  Status AddPosition(std::uint32_t contract, const SavedPosition& saved) {
    const std::uint32_t contract_account =
        IsAccount(saved.account) ? state_.FindContractAccount(saved.account, contract) : 0;
    const std::uint32_t last = state_.Contract(contract).last;
    if (contract_account == 0 || saved.is_short > 1 || saved.lots == 0 || !IsAmount(saved.lots) ||
        !IsAmount(saved.cost) || !IsAmount(saved.isolated) || saved.number == 0 ||
        (last != 0 && saved.number <= state_.PositionAt(last).number)) {
      return Corrupt("a position does not fit");
    }
    const std::uint32_t position = 2 * contract_account + saved.is_short;
    if (state_.PositionAt(position).lots != 0) {
      return Corrupt("a position occurs twice");
    }
    state_.positions_opened = saved.number - 1;  // AddLots then restores the position's number
    state_.AddLots(position, saved.lots, saved.cost);
    state_.AddIsolated(position, saved.isolated);
    state_.PositionAt(position).funding_index = ToInt128(saved.funding_index);
    if (saved.is_next_visit != 0) {
      state_.Contract(contract).next_visit = position;
    }
    return has_totals_ ? AddTotals(position) : Status::Ok();
  }

  Status AddTotals(std::uint32_t position) {
    SavedTotals saved{};
    LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader_, saved));
    if (!IsAmount(saved.realised)) {
      return Corrupt("a position has realised an impossible profit");
    }
    state_.PositionAt(position).realised = saved.realised;
    return Status::Ok();
  }

  Status AddMarginCheck(const SavedMarginCheck& saved) {
    MarginGroup group{.account = saved.account,
                      .contract = saved.contract,
                      .side = saved.is_short != 0 ? PositionSide::kShort : PositionSide::kBoth};
    if (FuturesState::IsFund(saved.account) || !IsAccount(saved.account)) {
      return Corrupt("a margin check names an unknown account");
    }
    std::uint32_t position = 0;
    if (saved.contract != 0) {
      position = IsContract(saved.contract)
                     ? state_.FindPosition(saved.account, saved.contract, group.side)
                     : 0;
      if (position == 0 || !state_.ContractAccountOf(position).is_isolated) {
        return Corrupt("a margin check names an unknown position");
      }
    }
    const std::uint32_t number = MarginGroupNumber(state_, group, position);
    if (state_.check_queue.Has(number)) {
      return Corrupt("a margin group is queued twice");
    }
    if (saved.list > MarginGroupQueue::List::kForced) {
      return Corrupt("a margin group is in an unknown list");
    }
    state_.check_queue.MoveTo(saved.list, number);
    return Status::Ok();
  }

  Status AddUnsettledTrade(const SavedUnsettledTrade& saved) {
    const UnsettledTrades::Row row{.gain = saved.gain,
                                   .carried = saved.carried,
                                   .early = saved.early,
                                   .account = saved.account,
                                   .contract = saved.contract,
                                   .next = 0,
                                   .settlements = saved.settlements,
                                   .is_short = saved.is_short != 0,
                                   .is_isolated = saved.is_isolated != 0};
    if (!IsAccount(row.account) || !IsContract(row.contract) || !IsAmount(row.gain) ||
        !IsAmount(row.carried) || !IsAmount(row.early) || !state_.unsettled.HasRoom() ||
        state_.unsettled.Find(row.id()) != 0) {
      return Corrupt("an unsettled trade does not fit");
    }
    state_.unsettled.Append(row);
    return Status::Ok();
  }

  FuturesState& state_;
  SnapshotReader& reader_;
  std::uint32_t next_account_ = 0;  // accounts are saved in ascending order
  bool has_totals_ = false;
  bool has_safeguards_ = false;
  bool has_fee_credit_ = false;
};

}  // namespace

Status ReadFutures(FuturesState& state, SnapshotReader& reader) {
  return FuturesReader(state, reader).Read();
}

}  // namespace lockstep
