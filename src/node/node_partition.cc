#include "node/node_partition.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "net/address.h"
#include "services/store/open_store.h"

namespace lockstep {
namespace {

// A Coordinator rejects the entry of an invalid address.
PartitionNode MapEntryOf(const ClusterMember& member, bool has_tls) {
  const Address http = ParseAddress(member.rest).value_or(Address());
  return NodeAt(member.id, http.HostAndPort(),
                ParseAddress(member.sbe).value_or(Address()).HostAndPort(),
                http.scheme.empty() ? has_tls : http.IsSecure());
}

NodeSite SiteOf(const ExchangeConfig& config) {
  NodeSite site;
  if (config.is_standby) {
    return site;
  }
  for (const ClusterMember& member : config.members) {
    site.members.push_back(MapEntryOf(member, !config.tls.empty()));
  }
  if (const auto& standby = config.standby) {
    site.standby = MapEntryOf(*standby, !config.tls.empty()).rest;
  }
  return site;
}

}  // namespace

NodePartition::NodePartition(const ExchangeConfig& config, const Clock& clock)
    : config_(config.coordinator),
      directory_(config.data_directory),
      begin_anew_(config.begin_anew),
      clock_(clock),
      view_(config_.service.empty() ? nullptr : std::make_unique<PartitionView>(config_.cluster)),
      map_handler_(view_ == nullptr ? nullptr
                                    : std::make_unique<NodeMapHandler>(*view_, SiteOf(config))) {}

Result<std::vector<WebRoute>> NodePartition::MakeCoordinator(const Host& host) {
  std::vector<WebRoute> routes;
  if (map_handler_ != nullptr) {
    routes.push_back({.path = kNodeMapPath, .http = map_handler_.get(), .always_serves = true});
  }
  if (config_.service != CoordinatorConfig::kEmbedded) {
    return routes;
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
  coordinator_->AddMetrics(host.metrics);
  std::ranges::move(coordinator_->Routes(), std::back_inserter(routes));
  return routes;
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
  if (const auto cached = view_->state();
      cached && cached->map().FindCluster(own.name) != nullptr) {
    coordinator_->Offer(cached->map());
  }
  coordinator_->Begin(own, placed);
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
