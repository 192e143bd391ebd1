#include "apps/inspect/cut/consolidation.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/int128.h"
#include "engine/balance_sheet.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/custody.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

// Sorts by account, and adds up each account's rows.
void MergeAccounts(std::vector<Liability>& rows) {
  std::ranges::sort(rows, {}, &Liability::account);
  std::size_t kept = 0;
  for (const Liability row : rows) {
    if (kept != 0 && rows[kept - 1].account == row.account) {
      rows[kept - 1].amount += row.amount;
    } else {
      rows[kept++] = row;
    }
  }
  rows.resize(kept);
}

class Consolidator {
 public:
  Status AddCluster(ClusterCut cut, const ClusterSheet& cluster) {
    std::map<std::uint32_t, ConsolidatedAsset*> by_id;
    for (const AssetInfo& info : cluster.assets) {
      const auto former = cluster.former_names.find(info.id);
      ConsolidatedAsset& asset = Match(
          info, former == cluster.former_names.end() ? std::vector<std::string>() : former->second);
      if (asset.owed.scale != info.scale) {
        return {StatusCode::kInvalidArgument,
                info.name + " has another scale on cluster " + cluster.name};
      }
      by_id[info.id.value()] = &asset;
    }
    for (const BalanceSheet::Line& line : cluster.sheet.lines) {
      AddLine(*by_id.at(line.asset), line);
    }
    for (const Payment& withdrawal : cluster.sheet.withdrawals) {
      ConsolidatedAsset& asset = *by_id.at(withdrawal.asset);
      Owe(asset, asset.withdrawals, withdrawal.account, withdrawal.amount + withdrawal.fee);
      Add(asset.claimed, withdrawal.state == sbe::PaymentState::CLAIMED ? withdrawal.amount : 0);
    }
    for (const auto& [id, uncredited] : cluster.sheet.uncredited) {
      ConsolidatedAsset& asset = *by_id.at(id);
      Add(asset.held, uncredited.held);
      Add(asset.dust.units,
          uncredited.dust_units + (asset.dust.dust + uncredited.dust) / kDustPerUnit);
      asset.dust.dust = (asset.dust.dust + uncredited.dust) % kDustPerUnit;
    }
    for (const BalanceSheet::Peer& peer : cluster.sheet.peers) {
      for (const BalanceSheet::OpenTransfer& transfer : peer.open) {
        ConsolidatedAsset& asset = *by_id.at(transfer.asset);
        if (IsCredited(cut, cluster.name, peer.cluster, transfer.number)) {
          Add(asset.net_deposits, -transfer.amount);  // both clusters count it
        } else {
          Owe(asset, asset.in_transit, transfer.account, transfer.amount);
        }
      }
    }
    return has_overflowed_ ? Status(StatusCode::kInvalidArgument,
                                    "an asset's total over all clusters exceeds 63 bits")
                           : Status::Ok();
  }

  std::vector<ConsolidatedAsset> Finish() {
    std::vector<ConsolidatedAsset> assets;
    for (ConsolidatedAsset& asset : assets_) {
      MergeAccounts(asset.owed.accounts);
      assets.push_back(std::move(asset));
    }
    std::ranges::sort(assets, {}, [](const auto& asset) { return asset.owed.asset; });
    return assets;
  }

 private:
  // Returns the asset that shares a name with this one, or else a new one.
  ConsolidatedAsset& Match(const AssetInfo& info, std::vector<std::string> names) {
    names.insert(names.begin(), info.name);
    const auto known =
        std::ranges::find_if(names, [&](const auto& name) { return by_name_.contains(name); });
    ConsolidatedAsset& asset =
        known != names.end()
            ? *by_name_.at(*known)
            : assets_.emplace_back(ConsolidatedAsset{.owed = {.asset = {}, .scale = info.scale}});
    if (!asset.names.contains(info.name)) {
      asset.owed.asset = info.name;  // this cluster is ahead of the others
    }
    for (const std::string& name : names) {
      if (by_name_.emplace(name, &asset).second) {
        asset.names.insert(name);
      }
    }
    return asset;
  }

  void Add(std::int64_t& total, std::int64_t amount) {
    has_overflowed_ = __builtin_add_overflow(total, amount, &total) || has_overflowed_;
  }

  void Owe(ConsolidatedAsset& asset, std::int64_t& part, std::uint64_t account,
           std::int64_t amount) {
    if (amount > 0) {
      Add(part, amount);
      Add(asset.liabilities, amount);
      asset.owed.accounts.push_back({.account = account, .amount = amount});
    }
  }

  void AddLine(ConsolidatedAsset& asset, const BalanceSheet::Line& line) {
    std::int64_t equity = line.amount;
    Add(equity, line.unrealised);
    switch (line.book) {
      case sbe::LedgerBook::SPOT:
        return Owe(asset, asset.spot, line.account, equity);
      case sbe::LedgerBook::FUTURES:
        return Owe(asset, asset.futures, line.account, equity);
      case sbe::LedgerBook::INSURANCE:
        return Add(asset.insurance, equity);
      case sbe::LedgerBook::SPOT_FEES:
      case sbe::LedgerBook::FUTURES_FEES:
        return Add(asset.fees, equity);
      case sbe::LedgerBook::CUSTODY:
        return Add(asset.net_deposits, -equity);
      default:  // the other books are the totals of withdrawals, transfers and unrealised PnL
        return;
    }
  }

  std::deque<ConsolidatedAsset> assets_;
  std::map<std::string, ConsolidatedAsset*> by_name_;
  bool has_overflowed_ = false;
};

}  // namespace

ExactAmount ConsolidatedAsset::CustodyDifference(ExactAmount balance) const {
  const auto in_dust = [](Int128 units, std::int64_t rest) { return units * kDustPerUnit + rest; };
  // Liabilities exceed the net deposits if losses have outrun the fees and insurance funds.
  const Int128 needed =
      in_dust(Int128{std::max(net_deposits, liabilities)} + held + dust.units, dust.dust);
  const Int128 has = in_dust(balance.units, balance.dust);
  const Int128 difference = has - std::clamp(has, needed - in_dust(claimed, 0), needed);
  const Int128 rest = (difference % kDustPerUnit + kDustPerUnit) % kDustPerUnit;
  const Int128 units = std::max<Int128>((difference - rest) / kDustPerUnit, -INT64_MAX);
  return {static_cast<std::int64_t>(units), static_cast<std::int64_t>(rest)};
}

Result<std::vector<ConsolidatedAsset>> Consolidate(ClusterCut cut) {
  Consolidator consolidator;
  for (const ClusterSheet& cluster : cut) {
    LOCKSTEP_RETURN_IF_ERROR(consolidator.AddCluster(cut, cluster));
  }
  return consolidator.Finish();
}

}  // namespace lockstep
