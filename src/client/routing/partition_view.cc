#include "client/routing/partition_view.h"

#include <utility>

#include "client/routing/shortfall_board.h"
#include "lockstep_sbe/MoveReport.h"
#include "protocol/entry.h"

namespace lockstep {

PartitionView::PartitionView(std::string own)
    : own_(std::move(own)), shortfalls_(std::make_unique<ShortfallBoard>()) {}

PartitionView::~PartitionView() = default;

void PartitionView::Set(std::shared_ptr<const PartitionState> state) {
  const std::lock_guard lock(mutex_);
  shortfalls_->set_has_sources(state != nullptr && state->map().clusters.size() > 1);
  state_.swap(state);
}

std::shared_ptr<const PartitionState> PartitionView::state() const {
  const std::lock_guard lock(mutex_);
  return state_;
}

void PartitionView::OnMoveReport(std::span<const std::byte> report) {
  using Role = sbe::SymbolRole;
  auto codec = Decode<sbe::MoveReport>(report);
  const Role::Value role = codec.role();
  const std::lock_guard lock(mutex_);
  // A symbol that is still being imported belongs to the cluster that the map lists.
  const bool is_frozen = role == Role::FROZEN;
  std::string owner = role == Role::AWAY ? codec.getClusterAsString() : std::string();
  if (role == Role::OPEN || role == Role::LEAVING || is_frozen) {
    owner = own_;
  }
  in_log_[codec.symbol()] = {.owner = std::move(owner), .is_frozen = is_frozen};
  has_migrations_.store(true, std::memory_order_release);
}

PartitionView::InLog PartitionView::FindInLog(std::uint32_t symbol_id) const {
  if (!has_migrations_.load(std::memory_order_acquire)) {
    return {};
  }
  const std::lock_guard lock(mutex_);
  const auto known = in_log_.find(symbol_id);
  return known == in_log_.end() ? InLog() : known->second;
}

template <class Key>
PartitionView::Found PartitionView::FindBy(const Key& key) const {
  Found found;
  found.state = state();
  if (found.state == nullptr || found.state->map().epoch == 0) {
    return found;
  }
  const PlacedSymbol* const symbol = found.state->FindSymbol(key);
  if (symbol == nullptr) {
    found.place = Place::kNowhere;
    return found;
  }
  const InLog in_log = FindInLog(symbol->id);
  found.is_migrating = in_log.is_frozen;
  // If the migration's target has since been removed from the map, the map is newer than the log.
  const bool log_decides =
      !in_log.owner.empty() &&
      (in_log.owner == own_ || found.state->map().FindCluster(in_log.owner) != nullptr);
  const std::string& owner = log_decides ? in_log.owner : symbol->cluster;
  if (owner == own_) {
    found.place = Place::kHere;
  } else {
    found.place = Place::kElsewhere;
    found.cluster = found.state->map().FindCluster(owner);
    found.node = found.state->BestNode(owner, rotation_.fetch_add(1));
  }
  return found;
}

PartitionView::Found PartitionView::Find(std::string_view symbol) const { return FindBy(symbol); }
PartitionView::Found PartitionView::Find(std::uint32_t symbol_id) const {
  return FindBy(symbol_id);
}

std::string OwnerJsonMembers(const PartitionView::Found& found) {
  // Names and addresses need no JSON escaping.
  return "\"cluster\":\"" + found.cluster->name +
         "\",\"epoch\":" + std::to_string(found.state->map().epoch) +
         ",\"nodes\":" + ToJson(found.cluster->nodes);
}

}  // namespace lockstep
