// docs/reference/matching.md §11.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "base/limits.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "testing/model/arithmetic.h"
#include "testing/model/event_writer.h"
#include "testing/model/model_engine.h"
#include "testing/model/state.h"

namespace lockstep::model {
namespace {

using enum sbe::RejectReason::Value;
using State = sbe::TransferState;

bool IsCluster(const std::string& name) {
  return !name.empty() && name.size() <= 32 && std::ranges::all_of(name, [](char c) {
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '-' || c == '.';
  });
}

}  // namespace

PeerCluster* ModelEngine::FindCluster(const std::string& name) {
  const auto found = std::ranges::find(clusters_, name, &PeerCluster::name);
  return found == clusters_.end() ? nullptr : &*found;
}

std::size_t ModelEngine::CountTransfers(
    std::map<std::uint64_t, Transfer> PeerCluster::* kind) const {
  std::size_t count = 0;
  for (const PeerCluster& cluster : clusters_) {
    count += (cluster.*kind).size();
  }
  return count;
}

void ModelEngine::ApplyTransfer(std::uint64_t account, std::uint32_t asset, std::int64_t change,
                                std::uint64_t number) {
  Balance& balance = BalanceOf(account, asset);
  balance.free += change;
  EventAddress address = AddressOf(account, 0);
  address.private_sequence = ++accounts_.at(account).private_sequence;
  events_.BalanceUpdate(address, {asset, 0, number, change, false, balance});
}

void ModelEngine::TransferOut(std::span<const std::byte> command) {
  auto codec = Decode<sbe::TransferOut>(command);
  const std::string target = codec.getTargetAsString();
  const auto account = accounts_.find(context_.account);
  if (account == accounts_.end()) {
    return Reject(UNKNOWN_ACCOUNT);
  }
  if (account->second.status == sbe::AccountStatus::DISABLED) {
    return Reject(ACCOUNT_DISABLED);
  }
  if (!assets_.contains(codec.asset())) {
    return Reject(UNKNOWN_ASSET);
  }
  if (!IsCluster(target)) {
    return Reject(INVALID_DEFINITION);
  }
  if (codec.amount() <= 0) {
    return Reject(INVALID_AMOUNT);
  }
  const Wide free = BalanceOf(context_.account, codec.asset()).free;
  Wide amount = codec.amount();
  if (codec.mayBeLess() != 0) {
    amount = std::min(amount, free);
  }
  if (codec.mayBeLess() == 2 && rules_ >= 9) {
    amount = (amount + free) / 2;
  }
  if (amount == 0 || amount > free) {
    return Reject(INSUFFICIENT_BALANCE);
  }
  PeerCluster* cluster = FindCluster(target);
  if (cluster == nullptr && clusters_.size() >= limits_.max_sources) {
    return Reject(TOO_MANY_SOURCES);
  }
  if (CountTransfers(&PeerCluster::open) >= limits_.max_accounts ||
      !HasPlaceInQueue(cluster == nullptr ? 0 : cluster->open.size(), codec.reserved8())) {
    return Reject(EXCHANGE_FULL);
  }
  cluster = cluster == nullptr ? &clusters_.emplace_back(target) : cluster;
  const std::uint64_t number = ++cluster->last_sent;
  const Transfer transfer{.account = context_.account,
                          .asset = codec.asset(),
                          .amount = static_cast<std::int64_t>(amount),
                          .sent_position = log_position_,
                          .sent_ns = now_ns_,
                          .reason = NONE};
  cluster->open[number] = transfer;
  ApplyTransfer(context_.account, codec.asset(), -transfer.amount, number);
  events_.TransferReport(State::SENT, target, number, 0, transfer);
  outcome_.order_id = number;
  outcome_.cumulative_quantity = transfer.amount;
}

Reason ModelEngine::WhyNotCredited(const sbe::TransferIn& codec) const {
  const auto asset = assets_.find(codec.asset());
  std::string name(codec.assetName(), 16);
  name.erase(name.find_last_not_of('\0') + 1);
  if (asset == assets_.end() || asset->second.scale != codec.assetScale() ||
      !asset->second.IsKnownAs(name)) {
    return UNKNOWN_ASSET;
  }
  const auto account = accounts_.find(codec.targetAccount());
  const bool exists = account != accounts_.end();
  if ((exists ? account->second.status : codec.accountStatus()) == sbe::AccountStatus::DISABLED) {
    return ACCOUNT_DISABLED;
  }
  if (!exists && accounts_.size() >= limits_.max_accounts) {
    return EXCHANGE_FULL;
  }
  return asset->second.deposits_less_withdrawals + codec.amount() > limits::kMaxAmount
             ? INVALID_AMOUNT
             : NONE;
}

void ModelEngine::TransferIn(std::span<const std::byte> command) {
  auto codec = Decode<sbe::TransferIn>(command);
  const std::string source = codec.getSourceAsString();
  const std::uint64_t number = codec.number();
  if (!IsCluster(source) || codec.targetAccount() == 0 || number == 0 ||
      codec.settled() >= number ||
      (codec.accountStatusRaw() != sbe::AccountStatus::ACTIVE &&
       codec.accountStatusRaw() != sbe::AccountStatus::DISABLED)) {
    return Reject(INVALID_DEFINITION);
  }
  if (codec.amount() <= 0) {
    return Reject(INVALID_AMOUNT);
  }
  if (FindCluster(source) == nullptr) {
    if (clusters_.size() >= limits_.max_sources) {
      return Reject(TOO_MANY_SOURCES);
    }
    clusters_.emplace_back(source);
  }
  PeerCluster& cluster = *FindCluster(source);
  cluster.settled = std::max(cluster.settled, codec.settled());
  std::erase_if(cluster.refused, [&](const auto& entry) { return entry.first <= cluster.settled; });
  Transfer transfer{.account = codec.targetAccount(),
                    .asset = codec.asset(),
                    .amount = codec.amount(),
                    .sent_position = 0,
                    .sent_ns = 0,
                    .reason = NONE};
  State::Value state = State::NOT_NEXT;
  if (number <= cluster.settled) {
    state = State::SETTLED;
  } else if (number <= cluster.last_received) {
    state = State::CREDITED;
    const auto refused = cluster.refused.find(number);
    if (refused != cluster.refused.end()) {
      state = State::REFUSED;
      transfer.reason = refused->second.reason;
    }
    const auto& known = state == State::REFUSED ? cluster.refused : cluster.contents;
    if (const auto first = known.find(number);
        rules_ >= 9 && first != known.end() &&
        (first->second.account != transfer.account || first->second.asset != transfer.asset ||
         first->second.amount != transfer.amount)) {
      state = State::CONFLICT;
    }
  } else if (number > cluster.last_received + 1) {
    // an earlier transfer is missing
  } else if (const Reason reason = WhyNotCredited(codec); reason == NONE) {
    state = State::CREDITED;
    if (!accounts_.contains(transfer.account)) {
      AddAccount(transfer.account);
      events_.AccountDefinition(ResponseAddress(), transfer.account, sbe::AccountStatus::ACTIVE);
    }
    assets_.at(transfer.asset).deposits_less_withdrawals += transfer.amount;
    ApplyTransfer(transfer.account, transfer.asset, transfer.amount, number);
    cluster.last_received = number;
    if (rules_ >= 9) {
      cluster.contents[number] = transfer;
    }
  } else if (CountTransfers(&PeerCluster::refused) < limits_.max_accounts) {
    state = State::REFUSED;
    transfer.reason = reason;
    cluster.refused[number] = transfer;
    cluster.last_received = number;
  }
  events_.TransferReport(state, source, number, cluster.last_received + 1, transfer);
}

void ModelEngine::TransferDone(std::span<const std::byte> command) {
  auto codec = Decode<sbe::TransferDone>(command);
  EndTransfer(codec.getTargetAsString(), codec.number(), true);
}

void ModelEngine::TransferBack(std::span<const std::byte> command) {
  auto codec = Decode<sbe::TransferBack>(command);
  EndTransfer(codec.getTargetAsString(), codec.number(), false);
}

void ModelEngine::EndTransfer(const std::string& target, std::uint64_t number, bool credited) {
  PeerCluster* const cluster = FindCluster(target);
  if (cluster == nullptr || !cluster->open.contains(number)) {
    return events_.TransferReport(State::NOT_OPEN, target, number, 0,
                                  {.account = context_.account});
  }
  const Transfer transfer = cluster->open.at(number);
  cluster->open.erase(number);
  if (credited) {
    assets_.at(transfer.asset).deposits_less_withdrawals -= transfer.amount;
  } else {
    ApplyTransfer(transfer.account, transfer.asset, transfer.amount, number);
  }
  events_.TransferReport(credited ? State::FINISHED : State::RETURNED, target, number, 0, transfer);
}

std::uint32_t ModelEngine::QueryTransfers(const std::string& only, std::uint64_t after,
                                          std::uint32_t max_rows, bool& more) {
  std::uint32_t rows = 0;
  for (const PeerCluster& cluster : clusters_) {
    if (only.empty() || only == cluster.name) {
      events_.TransferPair(AddressOf(context_.account, 0), cluster);
      ++rows;
    }
  }
  std::uint32_t transfers = 0;
  for (const PeerCluster& cluster : clusters_) {
    if (!only.empty() && only != cluster.name) {
      continue;
    }
    for (const auto* kind : {&cluster.open, &cluster.refused}) {
      for (const auto& [number, transfer] : *kind) {
        if (number <= after || (context_.account != 0 && context_.account != transfer.account)) {
          continue;
        }
        if (transfers == max_rows) {
          more = true;
          return rows;
        }
        const auto account = accounts_.find(transfer.account);
        const auto asset = assets_.find(transfer.asset);
        events_.TransferRow(
            cluster.name, number, transfer, asset == assets_.end() ? Asset{} : asset->second,
            account == accounts_.end() ? sbe::AccountStatus::NONE : account->second.status);
        ++transfers;
        ++rows;
      }
    }
  }
  return rows;
}

}  // namespace lockstep::model
