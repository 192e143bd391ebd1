#include "coordinator/action_driver.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "coordinator/action_delivery.h"

namespace lockstep {
namespace {

// How often to retry deliveries, and to look for the actions of other Coordinators.
constexpr std::chrono::milliseconds kQueueInterval{500};
constexpr std::chrono::milliseconds kProgressInterval{20};
// Longer than the deadline of ClusterCalls, so that a pending outcome usually has a reason.
constexpr std::int64_t kMaxAwaitNs = 4 * kNsPerSecond;
constexpr std::size_t kMaxStoreTasks = 4 * PartitionMap::kMaxClusters;

}  // namespace

ActionDriver::ActionDriver(IoThread& loop, const Clock& clock, RecordStore& store,
                           const MapKeeper& keeper, OperatorCalls& calls)
    : loop_(loop),
      clock_(clock),
      keeper_(keeper),
      calls_(calls),
      queue_(store),
      worker_("action-queue", ThreadKind::kBackground, kMaxStoreTasks) {
  loop_.Every(kQueueInterval, [this] {
    if (polls_in_flight_ == 0) {
      Poll();
    }
  });
}

void ActionDriver::Stop() {
  // The tasks hold responders, which only the loop may destroy.
  if (auto waiting = worker_.Stop(); !waiting.empty()) {
    loop_.Post([waiting = std::move(waiting)] {});
  }
}

template <class T>
void ActionDriver::WithQueue(std::function<Result<T>()> work,
                             std::function<void(const Result<T>&)> done) {
  const bool is_taken = worker_.TryPost([this, work = std::move(work), done]() mutable {
    loop_.Post([result = work(), callback = std::move(done)] { callback(result); });
  });
  if (!is_taken) {
    done(Error(StatusCode::kUnavailable, "too many requests are waiting for the store"));
  }
}

void ActionDriver::Follow(const PartitionMap& map) {
  members_ = {.epoch = map.epoch};
  for (const PartitionCluster& cluster : map.clusters) {
    members_.clusters.push_back(cluster.name);
  }
  Poll();
}

void ActionDriver::Poll() {
  // A failing store is slow, and serves one request at a time: leave it to the map keeper.
  if (!calls_.MaySend() || !keeper_.Problem().ok()) {
    return;
  }
  using DueList = std::vector<ActionQueue::Due>;
  ++polls_in_flight_;
  WithQueue<DueList>(
      [this, members = members_] { return queue_.Next(members); },
      [this](const Result<DueList>& list) {
        --polls_in_flight_;
        if (!list) {
          return;
        }
        // Another Coordinator may have completed a delivery that failed here.
        std::erase_if(failures_, [&](const auto& failure) {
          return std::ranges::find(*list, failure.first, &ActionQueue::Due::cluster) == list->end();
        });
        for (const ActionQueue::Due& due : *list) {
          if (busy_.insert(due.cluster).second) {
            DeliverAction(calls_, due,
                          [this, number = due.action.number](const ClusterOutcome& outcome) {
                            OnOutcome(number, outcome);
                          });
          }
        }
      });
}

void ActionDriver::OnOutcome(std::uint64_t number, const ClusterOutcome& outcome) {
  if (outcome.state == DeliveryState::kPending) {
    failures_[outcome.cluster] = outcome.response;
    loop_.After(kQueueInterval / 2, [this, cluster = outcome.cluster] { busy_.erase(cluster); });
    return;
  }
  failures_.erase(outcome.cluster);
  WithQueue<bool>([this, number, outcome] { return queue_.Conclude(number, outcome).ok(); },
                  [this, cluster = outcome.cluster](const Result<bool>& is_stored) {
                    busy_.erase(cluster);
                    if (is_stored.value_or(false)) {
                      Poll();
                    }
                  });
}

void ActionDriver::Submit(const QueuedAction& action, const OnAction& done) {
  if (members_.clusters.empty()) {
    return done(Error(StatusCode::kNotFound, "nothing was done: the map has no clusters"));
  }
  if (!calls_.HasKey()) {
    return done(Error(StatusCode::kNotFound,
                      "nothing was done: the Coordinator needs an ADMIN key in "
                      "LOCKSTEP_COORDINATOR_API_KEY and LOCKSTEP_COORDINATOR_API_SECRET"));
  }
  if (const Status problem = keeper_.Problem(); !problem.ok()) {
    return done(Error(StatusCode::kUnavailable, "nothing was done: " + problem.message()));
  }
  WithQueue<std::uint64_t>(
      [this, members = members_, action] { return queue_.Append(members, action); },
      [this, done](const Result<std::uint64_t>& number) {
        if (!number) {
          return done(Error(StatusCode::kUnavailable,
                            "it is unknown whether the action is queued; repeat the request: " +
                                number.error().message()));
        }
        Poll();
        Await(*number, clock_.MonotonicNs() + kMaxAwaitNs, done);
      });
}

void ActionDriver::Await(std::uint64_t number, std::int64_t until_ns, const OnAction& done) {
  WithQueue<QueuedAction>(
      [this, number] { return queue_.Find(number); },
      [this, number, until_ns, done](Result<QueuedAction> action) {
        if (!action) {
          done(Error(
              StatusCode::kUnavailable,
              "the action is queued, but its progress is unknown: " + action.error().message()));
        } else if (ExplainPending(*action) || clock_.MonotonicNs() >= until_ns) {
          done(action);
        } else {
          loop_.After(kProgressInterval,
                      [this, number, until_ns, done] { Await(number, until_ns, done); });
        }
      });
}

void ActionDriver::List(bool only_pending, const OnList& done) {
  using Actions = std::vector<QueuedAction>;
  WithQueue<Actions>([this, only_pending] { return queue_.List(only_pending); },
                     [this, done](Result<Actions> actions) {
                       if (actions) {
                         for (QueuedAction& action : *actions) {
                           ExplainPending(action);
                         }
                       }
                       done(actions);
                     });
}

bool ActionDriver::ExplainPending(QueuedAction& action) const {
  bool is_explained = true;
  for (ClusterOutcome& outcome : action.outcomes) {
    if (outcome.state != DeliveryState::kPending) {
      continue;
    }
    if (const auto failure = failures_.find(outcome.cluster); failure != failures_.end()) {
      outcome.response = failure->second;
    } else {
      is_explained = false;
    }
  }
  return is_explained;
}

}  // namespace lockstep
