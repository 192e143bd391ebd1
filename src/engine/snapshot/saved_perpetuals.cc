// Perpetual contracts in a snapshot, in the digest, and in the audit.
//
// A snapshot has SavedContracts, then a SavedContract for each one, then what
// engine/perpetual/risk/risk_snapshot.h describes, then a SavedContractOrder for each open order, contract by contract.
#include <cstdint>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "engine/state/order_visits.h"  // IWYU pragma: keep
#include "engine/perpetual/risk/risk_snapshot.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

struct SavedContracts {
  std::uint32_t has_work;
  std::uint32_t awaits_funds;
};

struct SavedContractOrder {
  std::uint64_t id;
  std::uint64_t other_id;
  std::uint32_t side;
  std::uint16_t is_reducing;
  std::uint16_t is_on_mark;
};

Status Broken(const char* what) {
  return {StatusCode::kCorruption, std::string("audit: perpetual contracts: ") + what};
}

}  // namespace

std::uint32_t MatchingEngine::Impl::Contracts::count() const {
  std::uint32_t count = 0;
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    count += IsContract(slot) ? 1U : 0U;
  }
  return count;
}

std::uint64_t MatchingEngine::Impl::Contracts::Digest() const {
  std::uint64_t digest = state_.digest();
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    if (IsContract(slot)) {
      const Contract& contract = contracts_[slot];
      if (state_.safeguards().HasAny()) {
        digest += Mix(slot, static_cast<std::uint64_t>(state_.Contract(slot).settled_mark));
      }
      digest += Mix(slot, static_cast<std::uint64_t>(state_.Contract(slot).mark),
                    static_cast<std::uint64_t>(contract.prices.index())) +
                Mix(contract.fund, static_cast<std::uint64_t>(contract.closes_ns));
    }
  }
  return digest;
}

bool MatchingEngine::Impl::Contracts::Write(SnapshotWriter& writer) const {
  if (!writer.Write(BytesOf(SavedContracts{has_work_ ? 1U : 0U, awaits_funds_ ? 1U : 0U}))) {
    return false;
  }
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    if (IsContract(slot) &&
        !(writer.Write(BytesOf(std::uint64_t{slot})) && writer.Write(BytesOf(contracts_[slot])))) {
      return false;
    }
  }
  if (!WriteFutures(state_, writer)) {
    return false;
  }
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    const auto write = [&](std::uint32_t order) {
      return writer.Write(BytesOf(SavedContractOrder{
          .id = engine_.book_.orders[order].id,
          .other_id = orders_[order].other_id,
          .side = static_cast<std::uint32_t>(orders_[order].side),
          .is_reducing = static_cast<std::uint16_t>(orders_[order].is_reducing),
          .is_on_mark = static_cast<std::uint16_t>(engine_.trails_[order].is_on_mark)}));
    };
    if (IsContract(slot) && !engine_.ForEachOpen(engine_.symbols_[slot], write)) {
      return false;
    }
  }
  return true;
}

Status MatchingEngine::Impl::Contracts::Read(SnapshotReader& reader, std::uint32_t count) {
  SavedContracts saved{};
  if (Status status = ReadRecord(reader, saved); !status.ok()) {
    return status;
  }
  has_work_ = saved.has_work != 0;
  awaits_funds_ = saved.awaits_funds != 0;
  for (std::uint32_t i = 0; i < count; ++i) {
    std::uint64_t slot = 0;
    Contract contract{};
    if (Status status = ReadRecord(reader, slot); !status.ok()) {
      return status;
    }
    if (Status status = ReadRecord(reader, contract); !status.ok()) {
      return status;
    }
    if (slot == 0 || slot > engine_.symbol_count_ || IsContract(static_cast<std::uint32_t>(slot)) ||
        contract.fund == 0 || contract.fund > engine_.account_count_) {
      return Corrupt("invalid contract");
    }
    const std::uint32_t asset = engine_.symbols_[slot].record.quote_asset;
    if (asset_ != 0 && asset_ != asset) {
      return Corrupt("contracts with different money");
    }
    asset_ = asset;
    contracts_[slot] = contract;
    MakeContract(static_cast<std::uint32_t>(slot));
  }
  if (Status status = ReadFutures(state_, reader); !status.ok()) {
    return status;
  }
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    if (IsContract(slot)) {
      if (Status status = ReadOrders(reader, slot); !status.ok()) {
        return status;
      }
    }
  }
  return Status::Ok();
}

// Until now, all triggers seem to wait for a trade. So the orders are not in the order of the records.
Status MatchingEngine::Impl::Contracts::ReadOrders(SnapshotReader& reader, std::uint32_t contract) {
  if (!state_.Contract(contract).Exists()) {
    return Corrupt("a contract without terms");
  }
  Symbol& symbol = engine_.symbols_[contract];
  std::uint32_t count = 0;
  engine_.ForEachOpen(symbol, [&](std::uint32_t) { return ++count != 0; });
  for (; count != 0; --count) {
    SavedContractOrder saved{};
    if (Status status = ReadRecord(reader, saved); !status.ok()) {
      return status;
    }
    const std::uint32_t slot = engine_.FindOrder(contract, saved.id);
    const Order& order = engine_.book_.orders[slot];
    if (slot == 0 || engine_.trails_[slot].is_on_mark || saved.side > 2 || !order.is_extended ||
        order.HasTrigger() == (order.stage == Stage::kBook) || engine_.trails_[slot].delta != 0 ||
        (saved.is_on_mark != 0 && !order.HasTrigger())) {
      return Corrupt("invalid order of a contract");
    }
    orders_[slot] = {.profit = 0,
                     .funding = 0,
                     .other_id = saved.other_id,
                     .side = static_cast<HoldingSide>(saved.side),
                     .is_reducing = saved.is_reducing != 0,
                     .is_forced = false};
    reducing_[order.account_symbol] += orders_[slot].is_reducing ? 1U : 0U;
    ++open_orders_[order.account];
    engine_.trails_[slot].is_on_mark = saved.is_on_mark != 0;
    if (saved.is_on_mark != 0 && order.stage == Stage::kWaiting) {
      engine_.triggers_.Remove(symbol.TreeOf(order), slot);
      engine_.triggers_.Add(symbol.TreeOf(order, true), slot);
    }
  }
  return Status::Ok();
}

Status MatchingEngine::Impl::Contracts::Audit() const {
  if (state_.Imbalance() != 0) {
    return Broken("the sum of all money is not what came in");
  }
  if (state_.Has(Safeguard::kRebateCap) && state_.sums().fees < state_.fee_floor) {
    return Broken("the fee account has paid more rebates than it has got fees");
  }
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    if (!IsContract(slot)) {
      continue;
    }
    if (state_.Contract(slot).net_lots != 0 && !state_.Contract(slot).is_closing) {
      return Broken("more was bought than sold");
    }
    Int128 open = 0;  // of all orders, by the holdings that count them
    for (std::uint32_t account = 1; account <= engine_.account_count_; ++account) {
      const std::uint32_t contract_account = state_.FindContractAccount(account, slot);
      for (std::uint32_t holding = 2 * contract_account;
           contract_account != 0 && holding < 2 * contract_account + 2; ++holding) {
        open +=
            Int128{state_.PositionAt(holding).open_buys} + state_.PositionAt(holding).open_sells;
      }
    }
    engine_.ForEachResting(engine_.symbols_[slot], [&](std::uint32_t order) {
      const Order& one = engine_.book_.orders[order];
      open -= orders_[order].is_reducing
                  ? 0
                  : state_.Contract(slot).terms.Notional(one.leaves_lots, one.price_ticks);
      return true;
    });
    if (open != 0) {
      return Broken("the open orders of the holdings are not those of the book");
    }
  }
  return Status::Ok();
}

}  // namespace lockstep
