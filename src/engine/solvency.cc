// What rules 8 add to the engine's state besides the contracts, and the check that no fund and no fee
// account has paid money that it did not have: docs/solvency.md.
#include <algorithm>
#include <string_view>
#include <vector>

#include "engine/engine_core.h"
#include "engine/perpetual/liquidation/insurance_funds.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

std::string_view NameIn(const char (&name)[16]) { return {name, std::ranges::find(name, '\0')}; }

}  // namespace

void MatchingEngine::Impl::BeginSafeguards() {
  for (std::uint32_t asset = 1; asset <= asset_count_; ++asset) {
    ledger_.SetFeeFloor(asset, std::min<std::int64_t>(0, ledger_.Totals(asset).fees));
  }
  if (contracts_ != nullptr) {
    contracts_->BeginSafeguards();
  }
}

bool MatchingEngine::Impl::WriteSolvency(SnapshotWriter& writer) const {
  for (std::uint32_t asset = 1; asset <= asset_count_; ++asset) {
    if (!writer.Write(BytesOf(ledger_.Totals(asset).fee_floor))) {
      return false;
    }
  }
  return applied_numbers_.Write(writer, source_count_);
}

Status MatchingEngine::Impl::LoadSolvency(SnapshotReader& reader) {
  for (std::uint32_t asset = 1; asset <= asset_count_; ++asset) {
    std::int64_t floor = 0;
    if (Status status = ReadRecord(reader, floor); !status.ok()) {
      return status;
    }
    ledger_.SetFeeFloor(asset, floor);
  }
  return applied_numbers_.Read(reader, source_count_);
}

std::vector<Debt> MatchingEngine::Impl::Debts() const {
  std::vector<Debt> debts;
  for (std::uint32_t asset = 1; asset <= asset_count_; ++asset) {
    const AssetTotals& totals = ledger_.Totals(asset);
    if (totals.fees < 0) {
      debts.push_back({.debtor = Debt::Debtor::kSpotFees,
                       .contract = {},
                       .asset = NameIn(assets_[asset].name),
                       .scale = assets_[asset].scale,
                       .amount = -totals.fees,
                       .is_new = rules_ >= kRulesOfSolvency && totals.fees < totals.fee_floor});
    }
  }
  if (contracts_ != nullptr) {
    contracts_->AppendDebts(debts);
  }
  return debts;
}

void MatchingEngine::Impl::Contracts::AppendDebts(std::vector<Debt>& debts) const {
  const bool has_safeguards = engine_.rules() >= kRulesOfSolvency;
  const std::string_view money = NameIn(engine_.assets_[asset_].name);
  if (const Int128 fees = state_.sums().fees; fees < 0) {
    debts.push_back({.debtor = Debt::Debtor::kFuturesFees,
                     .contract = {},
                     .asset = money,
                     .scale = kContractScale,
                     .amount = ToAmount(-fees),
                     .is_new = has_safeguards && fees < state_.fee_floor});
  }
  // In the middle of a second, a fund may have a deficit that it will recover.
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_ && !awaits_funds_; ++slot) {
    const std::int64_t debt = IsContract(slot) ? -EquityOfFund(state_, slot) : 0;
    if (debt > 0) {
      debts.push_back({.debtor = Debt::Debtor::kFund,
                       .contract = NameIn(engine_.symbols_[slot].record.name),
                       .asset = money,
                       .scale = kContractScale,
                       .amount = debt,
                       .is_new = has_safeguards && debt > state_.Contract(slot).old_debt});
    }
  }
}

std::vector<Debt> MatchingEngine::Debts() const { return impl_->Debts(); }

}  // namespace lockstep
