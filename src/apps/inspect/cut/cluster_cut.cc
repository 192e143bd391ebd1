#include "apps/inspect/cut/cluster_cut.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "lockstep_sbe/SymbolRole.h"

namespace lockstep {
namespace {

using Peer = BalanceSheet::Peer;
using Migration = BalanceSheet::Migration;

// Returns cut.size() if there is no such cluster.
std::size_t IndexOf(ClusterCut cut, std::string_view name) {
  return static_cast<std::size_t>(std::ranges::find(cut, name, &ClusterSheet::name) - cut.begin());
}

const Peer& PeerOf(const ClusterSheet& cluster, std::string_view name) {
  static const Peer none{};
  const auto found = std::ranges::find(cluster.sheet.peers, name, &Peer::cluster);
  return found == cluster.sheet.peers.end() ? none : *found;
}

Migration MigrationOf(const ClusterSheet& cluster, std::uint32_t symbol) {
  const auto found = std::ranges::find(cluster.sheet.migrations, symbol, &Migration::symbol);
  if (found != cluster.sheet.migrations.end()) {
    return *found;
  }
  const bool is_listed = std::ranges::count(cluster.symbols, symbol) != 0;
  return {.symbol = symbol,
          .number = 0,
          .cluster = {},
          .role = is_listed ? sbe::SymbolRole::OPEN : sbe::SymbolRole::AWAY,
          .parts = 0};
}

Status CheckPartner(ClusterCut cut, const ClusterSheet& cluster, const std::string& partner) {
  if (partner.empty()) {
    return Status::Ok();
  }
  if (partner == cluster.name) {
    return {StatusCode::kInvalidArgument,
            "the data given as " + partner + " belongs to another cluster"};
  }
  if (IndexOf(cut, partner) == cut.size()) {
    return {StatusCode::kInvalidArgument,
            "cluster " + partner + " is missing: give each cluster as NAME=DIRECTORY or NAME=URL"};
  }
  return Status::Ok();
}

std::optional<CutLag> FindTransferLag(ClusterCut cut, std::size_t source, std::size_t target) {
  const Peer& sent = PeerOf(cut[source], cut[target].name);
  const Peer& received = PeerOf(cut[target], cut[source].name);
  const std::string transfer = "a transfer from " + cut[source].name + " to " + cut[target].name;
  if (received.last_received > sent.last_sent) {
    return CutLag{source, transfer + " has arrived, but has not been sent"};
  }
  // The target forgets whether it refused a settled transfer.
  if (!sent.open.empty() && sent.open.front().number <= received.settled) {
    return CutLag{source, transfer + " is settled, but still open"};
  }
  const auto in_transit = std::ranges::count_if(
      sent.open, [&](const auto& open) { return open.number > received.last_received; });
  if (static_cast<std::uint64_t>(in_transit) != sent.last_sent - received.last_received) {
    return CutLag{target, transfer + " has ended, but has not arrived"};
  }
  return std::nullopt;
}

bool LocksFunds(const Migration& migration) {
  return migration.role != sbe::SymbolRole::AWAY && migration.role != sbe::SymbolRole::COMING;
}

// The funds of a symbol's orders must be on exactly one cluster.
std::optional<CutLag> FindMigrationLag(ClusterCut cut, std::size_t index, const Migration& own) {
  const std::string orders = "the orders of migrating symbol " + std::to_string(own.symbol);
  if (own.role == sbe::SymbolRole::AWAY && own.parts != 0) {
    return CutLag{index, orders + " still lock funds on " + cut[index].name};
  }
  bool has_holder = LocksFunds(own);
  bool is_latest = true;
  for (std::size_t i = 0; i < cut.size(); ++i) {
    const Migration other = MigrationOf(cut[i], own.symbol);
    const bool is_earlier = other.number < own.number ||
                            (other.number == own.number && other.role != sbe::SymbolRole::OPEN);
    if (i != index && is_earlier && LocksFunds(own) && LocksFunds(other)) {
      return CutLag{i, orders + " are on two clusters"};
    }
    has_holder = has_holder || LocksFunds(other);
    is_latest = is_latest && other.number <= own.number;
  }
  const bool is_lost = !has_holder && is_latest;
  if (is_lost && own.role == sbe::SymbolRole::COMING) {
    return CutLag{index, orders + " are on no cluster"};
  }
  if (own.cluster.empty()) {
    return std::nullopt;
  }
  const std::size_t partner = IndexOf(cut, own.cluster);
  if (is_lost) {
    return CutLag{partner, orders + " are on no cluster"};
  }
  // A migration, even an aborted one, opens the symbol only after the partner has taken a step.
  if (own.role == sbe::SymbolRole::OPEN &&
      MigrationOf(cut[partner], own.symbol).number < own.number) {
    return CutLag{partner, orders + " have arrived, but have not left"};
  }
  return std::nullopt;
}

}  // namespace

Result<std::optional<CutLag>> FindLag(ClusterCut cut) {
  for (const ClusterSheet& cluster : cut) {
    for (const Peer& peer : cluster.sheet.peers) {
      LOCKSTEP_RETURN_IF_ERROR(CheckPartner(cut, cluster, peer.cluster));
    }
    for (const Migration& migration : cluster.sheet.migrations) {
      LOCKSTEP_RETURN_IF_ERROR(CheckPartner(cut, cluster, migration.cluster));
    }
  }
  for (std::size_t index = 0; index < cut.size(); ++index) {
    for (std::size_t target = 0; target < cut.size(); ++target) {
      if (auto lag = FindTransferLag(cut, index, target)) {
        return lag;
      }
    }
    for (const Migration& migration : cut[index].sheet.migrations) {
      if (auto lag = FindMigrationLag(cut, index, migration)) {
        return lag;
      }
    }
  }
  return std::optional<CutLag>();
}

bool IsCredited(ClusterCut cut, std::string_view source, std::string_view target,
                std::uint64_t number) {
  const std::size_t index = IndexOf(cut, target);
  if (index == cut.size()) {
    return false;
  }
  const Peer& received = PeerOf(cut[index], source);
  return number <= received.last_received && std::ranges::count(received.refused, number) == 0;
}

}  // namespace lockstep
