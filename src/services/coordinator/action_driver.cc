#include "services/coordinator/action_driver.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "base/limits.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "client/rest/rest_request.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "protocol/text/account_list.h"
#include "protocol/timeline/continuity_guards.h"
#include "services/coordinator/action_delivery.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

// How often to retry deliveries, and to look for the actions of other Coordinators.
constexpr std::chrono::milliseconds kQueueInterval{500};
constexpr std::chrono::milliseconds kProgressInterval{20};
// Longer than the deadline of ClusterCalls, so that a pending outcome usually has a reason.
constexpr std::int64_t kMaxAwaitNs = 4 * kNsPerSecond;
constexpr std::chrono::milliseconds kTimeToConclude{1'000};
constexpr std::size_t kMaxStoreTasks = 4 * PartitionMap::kMaxClusters;
// The other half of a cluster's memory covers the request's recvWindow.
constexpr std::int64_t kMaxRedeliveryMs = limits::kRequestMemoryNs / kNsPerMs / 2;
constexpr char kInterruptedDelivery[] =
    R"({"code":-1007,"msg":"An outage interrupted the action: execution status unknown. )"
    R"(Check the account, and repeat the command if necessary."})";

// A second execution would hit the account's newer orders or positions.
bool IsUnsafeToRepeat(const QueuedAction& action) {
  return action.endpoint->id == AdminEndpointId::kCancelOrders ||
         action.endpoint->id == AdminEndpointId::kClosePositions;
}

QueuedAction StatusAction(std::uint64_t account, const char* status, std::int64_t time_ms) {
  return {.time_ms = time_ms,
          .endpoint = FindAdminEndpoint(HttpMethod::kPut, "/admin/v1/account/status").endpoint,
          .parameters = {{"accountId", std::to_string(account)}, {"status", status}},
          .nonce = NewNonce()};
}

QueuedAction FreezeOf(std::uint64_t account, std::int64_t time_ms) {
  return StatusAction(account, "DISABLED", time_ms);
}

// An operator unfreezes a customer's accounts one by one, which must not be undone halfway. So only
// a new freeze of the first account overrides earlier decisions on the others, and it is stored last.
Status QueueFreezes(ActionQueue& queue, const FrozenCustomer& customer, std::uint64_t mark,
                    std::int64_t now_ms) {
  const QueuedAction freeze = FreezeOf(customer.account, now_ms);
  LOCKSTEP_ASSIGN_OR_RETURN(const bool is_new, queue.LacksFreeze(freeze, mark));
  for (const std::uint64_t other : customer.other_accounts) {
    LOCKSTEP_RETURN_IF_ERROR(queue.RecoverFreeze(FreezeOf(other, now_ms), is_new ? mark : 0));
  }
  return queue.RecoverFreeze(freeze, mark);
}

// The list may be older than a restriction that another Coordinator has queued. It is not if the
// cluster had executed that restriction before the list was read.
Status QueueRestrictions(ActionQueue& queue, std::set<std::uint64_t> accounts, std::uint64_t mark,
                         std::int64_t now_ms) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto restricted, queue.Restricted(mark));
  for (const std::uint64_t account : restricted) {
    if (accounts.erase(account) == 0) {
      LOCKSTEP_RETURN_IF_ERROR(queue.Release(StatusAction(account, "UNRESTRICTED", now_ms), mark));
    }
  }
  for (const std::uint64_t account : accounts) {
    LOCKSTEP_RETURN_IF_ERROR(queue.Restrict(StatusAction(account, "RESTRICTED", now_ms)));
  }
  return Status::Ok();
}

}  // namespace

ActionDriver::ActionDriver(IoThread& loop, const Clock& clock, RecordStore& store,
                           const MapKeeper& keeper, OperatorCalls& calls, ClusterWitness& witness)
    : loop_(loop),
      clock_(clock),
      keeper_(keeper),
      calls_(calls),
      witness_(witness),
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
  if (members_.epoch == 0 || !calls_.MaySend() || !keeper_.Problem().ok()) {
    return;
  }
  using DueList = std::vector<ActionQueue::Due>;
  ++polls_in_flight_;
  WithQueue<DueList>([this, members = members_] { return queue_.Next(members); },
                     [this](const Result<DueList>& list) {
                       --polls_in_flight_;
                       if (list) {
                         OnDue(*list);
                       }
                     });
}

void ActionDriver::OnDue(const std::vector<ActionQueue::Due>& list) {
  // Another Coordinator may have completed a delivery that failed here.
  std::erase_if(failures_, [&](const auto& failure) {
    const auto due = std::ranges::find(list, failure.first, &ActionQueue::Due::cluster);
    return due == list.end() || !due->action;
  });
  std::int64_t oldest_ms = INT64_MAX;
  timelines_.clear();
  marks_.clear();
  for (const ActionQueue::Due& due : list) {
    timelines_[due.cluster] = due.expected.timeline;
    marks_[due.cluster] = due.expected.mark;
    oldest_ms = due.action ? std::min(oldest_ms, due.action->time_ms) : oldest_ms;
    // The witness's facts may be older than the queue, so they are only a reason to ask.
    const auto seen = witness_.latest().find(due.cluster);
    const bool may_differ =
        seen != witness_.latest().end() && (seen->second->state.id != due.expected.timeline ||
                                            seen->second->state.last_action != due.expected.mark);
    if ((due.action || may_differ) && busy_.insert(due.cluster).second) {
      ReadActionProgress(
          calls_, due.cluster, [this, due](const auto& found) { Serve(due, found); },
          [this, due](const ClusterOutcome& failure) {
            due.action&& MustSkipProgress(*due.action, failure) ? Deliver(due, false)
                                                                : Pause(failure);
          });
    }
  }
  oldest_pending_ms_ = oldest_ms;
  witness_.OnQueue(list);
}

void ActionDriver::Serve(const ActionQueue::Due& due,
                         const std::optional<ActionQueue::Progress>& found) {
  const ActionQueue::Progress progress = found.value_or(ActionQueue::Progress());
  if (progress != due.expected) {
    // Another Coordinator may just have delivered the action, and only it knows the outcome.
    const bool is_delivered = due.action && progress.mark == due.action->Mark();
    return loop_.After(is_delivered ? kTimeToConclude : std::chrono::milliseconds(0),
                       [this, due, progress] { Review(due, progress); });
  }
  if (!due.action) {
    busy_.erase(due.cluster);
    return;
  }
  if (found && due.action->Mark() > found->mark && IsUnsafeToRepeat(*due.action)) {
    return DeliverAtMostOnce(due);
  }
  Deliver(due, found.has_value());
}

void ActionDriver::DeliverAtMostOnce(const ActionQueue::Due& due) {
  const auto on_recorded = [this, due](const Result<std::int64_t>& first_ms) {
    if (!first_ms) {
      busy_.erase(due.cluster);
    } else if (clock_.WallNs() / kNsPerMs - *first_ms < kMaxRedeliveryMs) {
      Deliver(due, true);
    } else {
      const ClusterOutcome unknown{.cluster = due.cluster,
                                   .state = DeliveryState::kRefused,
                                   .response = kInterruptedDelivery};
      Store(due.cluster,
            [this, due, unknown] { return queue_.Conclude(*due.action, unknown, due.expected); });
    }
  };
  const std::int64_t now_ms = clock_.WallNs() / kNsPerMs;
  WithQueue<std::int64_t>([this, due, now_ms] { return queue_.RecordAttempt(due, now_ms); },
                          on_recorded);
}

void ActionDriver::Deliver(const ActionQueue::Due& due, bool logs_marks) {
  ActionQueue::Progress progress = due.expected;
  progress.mark = std::max(progress.mark, logs_marks ? due.action->Mark() : 0);
  DeliverAction(calls_, due, logs_marks,
                [this, action = *due.action, progress](const ClusterOutcome& outcome) {
                  if (outcome.state == DeliveryState::kPending) {
                    return Pause(outcome);
                  }
                  Store(outcome.cluster, [this, action, outcome, progress] {
                    return queue_.Conclude(action, outcome, progress);
                  });
                });
}

void ActionDriver::Review(const ActionQueue::Due& due, const ActionQueue::Progress& found) {
  WithQueue<bool>(
      [this, due, found] {
        return found.mark <= due.expected.mark ? true : queue_.Knows(found.mark);
      },
      [this, due, found](const Result<bool>& is_known) {
        if (!is_known) {
          busy_.erase(due.cluster);
        } else if (*is_known || !HasGuard(ContinuityGuard::kRepeatFreezes)) {
          Store(due.cluster, [this, due, found] { return queue_.Align(due, found); });
        } else {
          RecoverFreezes(due, found, 0);
        }
      });
}

void ActionDriver::RecoverFreezes(const ActionQueue::Due& due, const ActionQueue::Progress& found,
                                  std::uint64_t from) {
  const auto on_page = [this, due, found](const HttpResult& response) {
    const auto page = ParseAccountList(response.body);
    if (!page) {
      return Pause({.cluster = due.cluster});
    }
    const auto recover = [this, found, page, now_ms = clock_.WallNs() / kNsPerMs] {
      return std::ranges::all_of(page->accounts, [&](const ListedAccount& account) {
        return queue_.RecoverFreeze(FreezeOf(account.id, now_ms), found.mark).ok();
      });
    };
    WithQueue<bool>(recover, [this, due, found, next = page->next](const Result<bool>& is_stored) {
      if (!is_stored.value_or(false)) {
        busy_.erase(due.cluster);
      } else if (next != 0) {
        RecoverFreezes(due, found, next);
      } else {
        Store(due.cluster, [this, due, found] { return queue_.Align(due, found); });
      }
    });
  };
  calls_.Call(due.cluster, HttpMethod::kGet, kAccountListPath,
              RestParameters().Add("disabled", "true").Add("from", from), on_page);
}

void ActionDriver::SpreadFreezes(std::vector<FrozenCustomer> customers, std::uint64_t mark,
                                 const std::function<void(bool)>& done) {
  WithQueue<bool>(
      [this, customers = std::move(customers), mark, now_ms = clock_.WallNs() / kNsPerMs] {
        return std::ranges::all_of(customers, [&](const FrozenCustomer& customer) {
          return QueueFreezes(queue_, customer, mark, now_ms).ok();
        });
      },
      [this, done](const Result<bool>& is_stored) {
        Poll();
        done(is_stored.value_or(false));
      });
}

void ActionDriver::SpreadRestrictions(std::set<std::uint64_t> accounts, std::uint64_t mark,
                                      const std::function<void(bool)>& done) {
  WithQueue<bool>(
      [this, accounts = std::move(accounts), mark, now_ms = clock_.WallNs() / kNsPerMs] {
        return QueueRestrictions(queue_, accounts, mark, now_ms).ok();
      },
      [this, done](const Result<bool>& is_stored) {
        Poll();
        done(is_stored.value_or(false));
      });
}

void ActionDriver::SpreadDecisions(
    const std::string& cluster, std::uint64_t mark, std::vector<AccountDecision> decisions,
    const std::function<void(const std::vector<AccountDecision>&)>& done) {
  using Decisions = std::vector<AccountDecision>;
  WithQueue<Decisions>(
      [this, cluster, mark, decisions = std::move(decisions), now_ms = clock_.WallNs() / kNsPerMs] {
        Decisions settled;
        for (const AccountDecision& decision : decisions) {
          QueuedAction action =
              StatusAction(decision.account, decision.is_frozen ? "DISABLED" : "ACTIVE", now_ms);
          action.origin = {.cluster = cluster, .changed_ns = decision.changed_ns};
          const Result<bool> is_settled = queue_.AdoptStatus(action, mark);
          if (!is_settled) {
            break;
          }
          if (*is_settled) {
            settled.push_back(decision);
          }
        }
        return settled;
      },
      [this, done](const Result<Decisions>& settled) {
        Poll();
        done(settled.value_or(Decisions()));
      });
}

void ActionDriver::Store(const std::string& cluster, const std::function<Status()>& change) {
  failures_.erase(cluster);
  WithQueue<bool>([change] { return change().ok(); },
                  [this, cluster](const Result<bool>& is_stored) {
                    busy_.erase(cluster);
                    if (is_stored.value_or(false)) {
                      Poll();
                    }
                  });
}

void ActionDriver::Pause(const ClusterOutcome& pending) {
  failures_[pending.cluster] = pending.response;
  loop_.After(kQueueInterval / 2, [this, cluster = pending.cluster] { busy_.erase(cluster); });
}

double ActionDriver::OldestPendingSeconds() const {
  const std::int64_t now_ms = clock_.WallNs() / kNsPerMs;
  return static_cast<double>(now_ms - std::min(now_ms, oldest_pending_ms_.load())) / 1e3;
}

void ActionDriver::Submit(const QueuedAction& action, const OnAction& done) {
  if (members_.epoch != keeper_.map().epoch && keeper_.Problem().ok()) {
    // The Coordinator is still asking the nodes for their maps.
    return loop_.After(kProgressInterval, [this, action, done] { Submit(action, done); });
  }
  if (keeper_.map().clusters.empty()) {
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
