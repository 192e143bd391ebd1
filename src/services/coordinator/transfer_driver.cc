#include "services/coordinator/transfer_driver.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "client/rest/rest_request.h"
#include "client/routing/partition_map.h"
#include "net/http_request.h"
#include "net/io_thread.h"
#include "protocol/text/transfer_list.h"
#include "services/coordinator/cluster_witness.h"
#include "services/coordinator/operator_calls.h"

namespace lockstep {
namespace {

// An order may be waiting for its funds, but each request counts against the Coordinator's rate
// limit. So the driver sends few requests, each with many transfers.
constexpr std::chrono::milliseconds kTransferInterval{100};
constexpr std::size_t kMaxTransfers = 150;  // a node accepts bodies of up to 64 KiB

}  // namespace

TransferDriver::TransferDriver(IoThread& loop, const Clock& clock, OperatorCalls& calls,
                               ClusterWitness& witness)
    : calls_(calls),
      witness_(witness),
      shortfalls_(clock, calls, [this](const std::string& source) {
        urgent_.insert(source);
        ContinueIfUrgent(source);
      }) {
  if (calls_.MaySend()) {
    loop.Every(kTransferInterval, [this] { PollAll(); });
  }
}

void TransferDriver::Follow(const PartitionMap& map) {
  clusters_.clear();
  for (const PartitionCluster& cluster : map.clusters) {
    clusters_.push_back(cluster.name);
  }
}

void TransferDriver::PollAll() {
  if (clusters_.size() < 2) {
    return;
  }
  shortfalls_.OnInterval(clusters_);
  for (const std::string& source : clusters_) {
    PollIfIdle(source);
  }
}

void TransferDriver::PollIfIdle(const std::string& source) {
  if (polling_.insert(source).second) {
    Poll(source, "");
  }
}

// A poll passes over a pair that has a batch in progress, so this waits for those batches.
void TransferDriver::ContinueIfUrgent(const std::string& source) {
  const auto busy = in_progress_.lower_bound({source, ""});
  if (!polling_.contains(source) && (busy == in_progress_.end() || busy->first != source) &&
      urgent_.erase(source) != 0) {
    PollIfIdle(source);
  }
}

// An empty `target` selects all targets.
void TransferDriver::Poll(const std::string& source, const std::string& target) {
  RestParameters parameters;
  if (!target.empty()) {
    parameters.Add("cluster", target);
  }
  const auto release = [this, source, target] {
    if (target.empty()) {
      polling_.erase(source);
    } else {
      in_progress_.erase({source, target});
    }
  };
  calls_.Send(
      source, HttpMethod::kGet, "/admin/v1/transfers", std::move(parameters),
      [this, source, target, release](const std::string& body) {
        release();
        if (const auto list = ParseTransferList(body)) {
          OnList(source, target, *list);
          shortfalls_.OnList(source, *list);
          ContinueIfUrgent(source);
        }
      },
      [release](const std::string&) { release(); });
}

void TransferDriver::OnList(const std::string& source, const std::string& target,
                            const TransferList& list) {
  for (const ClusterPair& pair : list.clusters) {
    // A target that is not in the map may return, so the funds stay in transit.
    if (pair.open == 0 || std::ranges::find(clusters_, pair.cluster) == clusters_.end() ||
        !in_progress_.insert({source, pair.cluster}).second) {
      continue;
    }
    if (list.more && target.empty()) {
      // Transfers to one cluster may crowd those to another out of the response.
      Poll(source, pair.cluster);
      continue;
    }
    Batch batch{.source = source,
                .target = pair.cluster,
                .settled = pair.settled_sent,
                .era = witness_.era(),
                .transfers = {}};
    for (const ListedTransfer& transfer : list.transfers) {
      if (transfer.cluster == pair.cluster && !transfer.was_refused &&
          batch.transfers.size() < kMaxTransfers) {
        batch.transfers.push_back(transfer);
      }
    }
    Deliver(batch);
  }
}

void TransferDriver::Deliver(const Batch& batch) {
  RestParameters parameters;
  parameters.Add("source", batch.source);
  parameters.Add("settled", batch.settled);
  parameters.Add("list", ToJson({.clusters = {}, .transfers = batch.transfers, .more = false}));
  calls_.Send(
      batch.target, HttpMethod::kPost, "/admin/v1/transfers/in", std::move(parameters),
      [this, batch](const std::string& body) {
        const auto results = ParseTransferResults(body);
        OnDelivered(batch, results ? *results : std::vector<TransferResult>());
      },
      [this, batch](const std::string&) { in_progress_.erase({batch.source, batch.target}); });
}

void TransferDriver::OnDelivered(const Batch& batch, const std::vector<TransferResult>& results) {
  std::string credited;
  std::string rejected;
  for (const TransferResult& result : results) {
    if (result.state == "CONFLICT") {
      witness_.OnConflict(batch.source, batch.era);
      break;
    }
    if (result.state == "CREDITED" || result.state == "REFUSED") {
      std::string& list = result.state == "CREDITED" ? credited : rejected;
      list.append(list.empty() ? "" : ",").append(std::to_string(result.number));
      shortfalls_.OnReceived(batch.target, batch.source, result.number);
    }
  }
  const auto finish = [this, batch] {
    in_progress_.erase({batch.source, batch.target});
    ContinueIfUrgent(batch.source);
  };
  if (credited.empty() && rejected.empty()) {
    return finish();
  }
  RestParameters parameters;
  parameters.Add("target", batch.target);
  if (!credited.empty()) {
    parameters.Add("credited", credited);
  }
  if (!rejected.empty()) {
    parameters.Add("refused", rejected);
  }
  calls_.Send(
      batch.source, HttpMethod::kPost, "/admin/v1/transfers/end", std::move(parameters),
      [this, batch, finish](const std::string&) {
        if (batch.transfers.size() == kMaxTransfers) {
          urgent_.insert(batch.source);
        }
        finish();
      },
      [finish](const std::string&) { finish(); });
}

}  // namespace lockstep
