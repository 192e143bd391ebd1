#include "node/node_partition.h"

#include <utility>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "net/address.h"
#include "store/open_store.h"

namespace lockstep {

NodePartition::NodePartition(const ExchangeConfig& config, const Clock& clock)
    : config_(config.coordinator),
      directory_(config.data_directory),
      begin_anew_(config.begin_anew),
      clock_(clock),
      view_(config_.service.empty() ? nullptr : std::make_unique<PartitionView>(config_.cluster)) {}

Result<std::vector<WebRoute>> NodePartition::MakeCoordinator(const Host& host) {
  if (config_.service != CoordinatorConfig::kEmbedded) {
    return std::vector<WebRoute>();
  }
  const StoreLocation place{.directory = directory_,
                            .file = data_part::kCoordinatorStore.name,
                            .begin_anew = begin_anew_};
  LOCKSTEP_ASSIGN_OR_RETURN(store_, OpenRecordStore(place, clock_));
  LOCKSTEP_RETURN_IF_ERROR(RegisterRecordStore(place, *store_));
  coordinator_ =
      std::make_unique<Coordinator>(Coordinator::Dependencies{.clock = clock_,
                                                              .keys = host.keys,
                                                              .audit = host.audit,
                                                              .loop = host.loop,
                                                              .store = *store_,
                                                              .operator_key = host.operator_key});
  LOCKSTEP_RETURN_IF_ERROR(coordinator_->Start());
  return coordinator_->Routes();
}

Status NodePartition::Follow(const std::string& own_http) {
  if (view_ == nullptr) {
    return Status::Ok();
  }
  auto coordinators = ParseAddressList(coordinator_ == nullptr ? config_.service : own_http);
  if (!coordinators) {
    return {coordinators.error().code(), "coordinator.service: " + coordinators.error().message()};
  }
  PartitionFollower::Options options{
      .coordinators = std::move(*coordinators),
      .copy_path = data_part::kPartitionMap.In(directory_),
      .log_line = [](LogLevel level,
                     const std::string& line) { WriteLog(level, "clusters", line); },
      .on_change =
          [this](std::shared_ptr<const PartitionState> state) { view_->Set(std::move(state)); }};
  LOCKSTEP_ASSIGN_OR_RETURN(follower_, PartitionFollower::Start(std::move(options), clock_));
  return Status::Ok();
}

void NodePartition::Begin(const PartitionCluster& own,
                          const std::map<SymbolId, SymbolInfo>& symbols) {
  if (coordinator_ == nullptr) {
    return;
  }
  std::vector<PlacedSymbol> placed;
  placed.reserve(symbols.size());
  for (const auto& [id, symbol] : symbols) {
    placed.push_back({.symbol = symbol.name,
                      .market = std::string(symbol.perpetual ? kPerpetualMarket : "SPOT"),
                      .id = id.value(),
                      .cluster = own.name});
  }
  coordinator_->Begin(own, std::move(placed));
}

void NodePartition::Stop() {
  if (follower_ != nullptr) {
    follower_->Stop();
  }
  if (coordinator_ != nullptr) {
    coordinator_->Stop();
  }
}

}  // namespace lockstep
