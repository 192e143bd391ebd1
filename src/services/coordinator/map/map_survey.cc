#include "services/coordinator/map/map_survey.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "base/logging.h"
#include "net/http_request.h"
#include "services/coordinator/map/map_changes.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kSurveyInterval{1'000};
constexpr std::chrono::milliseconds kSurveyTimeout{500};

}  // namespace

MapSurvey::MapSurvey(IoThread& loop, HttpClient& client, MapKeeper& keeper,
                     const NodeRegistry& registry, ClusterRecords& records)
    : loop_(loop), client_(client), keeper_(keeper), registry_(registry), records_(records) {}

void MapSurvey::Start(const std::function<void()>& done) {
  // The empty change completes after the keeper has dealt with the offers.
  AskAll([this, done] {
    keeper_.Apply([](PartitionMap&) { return Status::Ok(); },
                  [done](const Result<std::uint64_t>&) { done(); });
  });
}

void MapSurvey::AskAll(const std::function<void()>& done) {
  Round nodes;
  for (const PartitionCluster& cluster : keeper_.map().clusters) {
    for (const PartitionNode& node : cluster.nodes) {
      nodes.push_back({.cluster = cluster.name, .address = node.rest});
    }
    if (const ClusterRecord* const record = records_.Find(cluster.name);
        record != nullptr && !record->standby.empty()) {
      nodes.push_back({.cluster = cluster.name, .address = record->standby, .is_standby = true});
    }
  }
  Ask(std::move(nodes), [this, done](const Round& round) {
    std::set<std::string> clusters;
    std::size_t differing = 0;
    compared_.clear();
    for (const AskedNode& node : round) {
      if (node.has_responded) {
        clusters.insert(node.cluster);
      }
      if (node.report.cluster == node.cluster) {
        compared_.insert(node.address);
        differing += node.report.epoch != keeper_.map().epoch ? 1U : 0U;
        FollowSite(node);
      }
    }
    differing_nodes_ = differing;
    // A jump would overwrite a newer map that only a silent cluster has.
    if (clusters.size() == keeper_.map().clusters.size()) {
      keeper_.OnAllClustersAsked();
    }
    done();
    loop_.After(kSurveyInterval, [this] { AskAll([] {}); });
  });
}

void MapSurvey::AskNewNodes(const PartitionCluster& cluster,
                            const std::function<void(const Status&)>& done) {
  PartitionMap trial = keeper_.map();
  if (const Status valid = SetCluster(trial, cluster); !valid.ok()) {
    return done(valid);
  }
  Round nodes;
  for (const PartitionNode& node : cluster.nodes) {
    nodes.push_back({.cluster = cluster.name, .address = node.rest});
  }
  Ask(std::move(nodes), [this, done](const Round& round) {
    for (const AskedNode& node : round) {
      // That cluster would be credited with this one's transfers, and seem to have lost its log.
      if (!node.report.cluster.empty() && node.report.cluster != node.cluster &&
          records_.Find(node.cluster) != nullptr) {
        return done({StatusCode::kInvalidArgument,
                     node.address + " is a node of cluster " + node.report.cluster});
      }
    }
    done(Status::Ok());
  });
}

void MapSurvey::Ask(Round nodes, const std::function<void(const Round&)>& done) {
  if (nodes.empty()) {
    return done(nodes);
  }
  const auto round = std::make_shared<Round>(std::move(nodes));
  const auto left = std::make_shared<std::size_t>(round->size());
  for (AskedNode& node : *round) {
    // A node that was out of reach may have another map under the same epoch.
    const std::uint64_t from = keeper_.map().epoch + (compared_.contains(node.address) ? 1 : 0);
    client_.Send({.address = node.address,
                  .target = std::string(kNodeMapPath) + "?from=" + std::to_string(from),
                  .timeout = kSurveyTimeout},
                 [this, round, left, &node, done](const Result<HttpResult>& response) {
                   node.has_responded = response && response->status != kHttpUnavailable;
                   if (response && response->status == kHttpOk) {
                     node.report = ParseNodeMap(response->body).value_or(NodeMap());
                   }
                   if (--*left == 0) {
                     OfferMaps(*round);
                     done(*round);
                   }
                 });
  }
}

void MapSurvey::OfferMaps(const Round& round) {
  for (const AskedNode& node : round) {
    if (const auto& map = node.report.map; map && node.report.cluster == node.cluster &&
                                           *map != keeper_.map() &&
                                           MayDescendFrom(*map, keeper_.map(), node.cluster)) {
      keeper_.Offer(*map);
    }
  }
}

void MapSurvey::FollowSite(const AskedNode& node) {
  ClusterRecord* const record = records_.Find(node.cluster);
  const NodeSite& site = node.report.site;
  if (record == nullptr || (!node.is_standby && record->standby == site.standby)) {
    return;
  }
  const std::string leader = LeaderOf(node.cluster);
  if (node.address == leader) {
    record->standby = site.standby;
    return records_.Save(node.cluster);
  }
  // Only a cluster that hands out points holds its money back after a promotion with a loss.
  const PartitionCluster promoted{.name = node.cluster, .nodes = site.members};
  const PartitionCluster* const listed = keeper_.map().FindCluster(node.cluster);
  if (node.is_standby && leader.empty() && !record->point.empty() && listed != nullptr &&
      std::ranges::count(site.members, node.address, &PartitionNode::rest) != 0 &&
      std::ranges::count(listed->nodes, node.address, &PartitionNode::rest) == 0) {
    keeper_.Apply(
        [promoted, old = *listed](PartitionMap& map) {
          return std::ranges::count(map.clusters, old) == 0 ? Status::Ok()
                                                            : SetCluster(map, promoted);
        },
        [text = "cluster " + node.cluster + " now runs on its promoted standby at " +
                node.address](const Result<std::uint64_t>& epoch) {
          if (epoch) {
            WriteLog(LogLevel::kWarning, "coordinator", text);
          }
        });
  }
}

std::string MapSurvey::LeaderOf(const std::string& cluster) const {
  const NodeReports reports = registry_.Reports();
  for (const NodeReport& report : reports.nodes) {
    if (report.cluster == cluster && report.role == ReportedRole::kLeader) {
      const auto& nodes = keeper_.map().FindCluster(cluster)->nodes;
      return std::ranges::find(nodes, report.node, &PartitionNode::node)->rest;
    }
  }
  return {};
}

}  // namespace lockstep
