#include "services/coordinator/action_queue.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strings.h"
#include "base/time_units.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"
#include "protocol/timeline/continuity_guards.h"

namespace lockstep {
namespace {

constexpr char kHeadRecord[] = "action-queue";
constexpr char kActionRecords[] = "action/";
constexpr std::string_view kDebtorRecords = "action-debtor/";
// Longer than any recvWindow, so a signed request is a duplicate for as long as it is valid.
constexpr std::int64_t kDuplicateWindowMs = 120'000;

struct QueuePlace {
  std::uint64_t joined = 0;  // the last number when the cluster joined
  std::uint64_t passed = 0;  // the cluster awaits no action up to this number
  ActionQueue::Progress progress = {};
  std::uint64_t lost_mark = 0;  // the highest mark that the cluster had before it went back
  std::uint64_t tried = 0;      // the number of the last action with a recorded attempt
  std::int64_t tried_ms = 0;    // the time of its first attempt

  friend bool operator==(const QueuePlace&, const QueuePlace&) = default;
};

// Every commit writes the head, so its version serializes all changes to the queue.
struct QueueHead {
  std::uint64_t version = 0;
  std::uint64_t epoch = 0;
  std::uint64_t last = 0;
  std::map<std::string, QueuePlace> places;  // by cluster
};

// These names sort by number.
std::string ActionRecordName(std::uint64_t number) {
  constexpr std::size_t kDigits = 20;
  const std::string digits = std::to_string(number);
  return std::string(kActionRecords).append(kDigits - digits.size(), '0').append(digits);
}

// A restriction leaves an operator's decision as it is, so it has a record of its own.
bool IsAboutDebt(const QueuedAction& action) {
  return action.IsRestriction() || action.AccountStatus() == "UNRESTRICTED";
}

std::string StatusRecordName(const QueuedAction& action) {
  if (IsAboutDebt(action)) {
    return std::string(kDebtorRecords) + action.parameters.at("accountId");
  }
  return action.endpoint->id == AdminEndpointId::kSymbolStatus
             ? "action-status/markets"
             : "action-status/" + action.parameters.at("accountId");
}

std::string_view RecordText(const StoredRecord& record) {
  return {reinterpret_cast<const char*>(record.value.data()), record.value.size()};
}

RecordWrite TextWrite(std::string name, std::string_view text, std::uint64_t version) {
  const auto bytes = AsBytes(text);
  return {.name = std::move(name),
          .value = std::vector(bytes.begin(), bytes.end()),
          .expected_version = version};
}

// A missing record is empty and has version 0.
Result<StoredRecord> ReadOrEmpty(RecordStore& store, const std::string& name) {
  const auto record = store.Read(name);
  return record ? Result<StoredRecord>(record->value_or(StoredRecord()))
                : std::unexpected(record.error());
}

Result<QueuedAction> ReadAction(RecordStore& store, std::uint64_t number) {
  const auto record = ReadOrEmpty(store, ActionRecordName(number));
  return record ? ParseQueuedAction(RecordText(*record)) : std::unexpected(record.error());
}

std::uint64_t NumberIn(std::string_view text) {
  std::uint64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

// The last action that set the status of the same account as `action`.
Result<std::optional<QueuedAction>> ReadLatestStatus(RecordStore& store,
                                                     const QueuedAction& action) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto record, ReadOrEmpty(store, StatusRecordName(action)));
  if (RecordText(record).empty()) {
    return std::nullopt;
  }
  return ReadAction(store, NumberIn(RecordText(record)));
}

Result<QueueHead> ReadHead(RecordStore& store) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto record, ReadOrEmpty(store, kHeadRecord));
  if (record.version == 0) {
    return QueueHead();
  }
  return ReadJson<QueueHead>(RecordText(record), "the action queue",
                             [&](JsonReader& reader, QueueHead& head) {
                               head.version = record.version;
                               reader.Take("epoch", head.epoch);
                               reader.Take("last", head.last);
                               reader.ForEach("clusters", [&](JsonReader& one) {
                                 QueuePlace& place = head.places[one.Text("cluster")];
                                 one.Take("joined", place.joined);
                                 one.Take("passed", place.passed);
                                 one.Take("timeline", place.progress.timeline);
                                 one.Take("mark", place.progress.mark);
                                 one.Take("lostMark", place.lost_mark);
                                 one.Take("tried", place.tried);
                                 one.Take("triedTime", place.tried_ms);
                               });
                               return Status::Ok();
                             });
}

std::string HeadJson(const QueueHead& head) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("epoch", head.epoch);
    json.Field("last", head.last);
    json.ObjectsField("clusters", head.places, [&](const auto& entry) {
      json.Field("cluster", entry.first);
      json.Field("joined", entry.second.joined);
      json.Field("passed", entry.second.passed);
      json.Field("timeline", entry.second.progress.timeline);
      json.Field("mark", entry.second.progress.mark);
      json.Field("lostMark", entry.second.lost_mark);
      json.Field("tried", entry.second.tried);
      json.Field("triedTime", entry.second.tried_ms);
    });
  });
}

using RecordWrites = std::vector<RecordWrite>;

// Commits what `change` does to the head and adds to the writes. Starts over after a conflict.
Status ChangeQueue(RecordStore& store,
                   const std::function<Status(QueueHead&, RecordWrites&)>& change) {
  for (;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto before, ReadHead(store));
    QueueHead head = before;
    RecordWrites writes;
    LOCKSTEP_RETURN_IF_ERROR(change(head, writes));
    if (writes.empty() && head.places == before.places) {
      return Status::Ok();
    }
    writes.push_back(TextWrite(kHeadRecord, HeadJson(head), head.version));
    if (Status status = store.Commit(writes); status.code() != StatusCode::kAlreadyExists) {
      return status;
    }
  }
}

void AdoptMembers(QueueHead& head, const ActionQueue::Members& members) {
  if (members.epoch <= head.epoch) {
    return;
  }
  head.epoch = members.epoch;
  std::erase_if(head.places, [&](const auto& entry) {
    return std::ranges::find(members.clusters, entry.first) == members.clusters.end();
  });
  for (const std::string& cluster : members.clusters) {
    head.places.try_emplace(cluster, QueuePlace{.joined = head.last});
  }
}

bool IsLostHalt(const QueuePlace& place, const QueuedAction& action) {
  return action.endpoint->id == AdminEndpointId::kSymbolStatus && action.Mark() != 0 &&
         action.Mark() <= place.lost_mark && action.parameters.at("status") != "TRADING";
}

// Whether the cluster at `place` has yet to receive the action.
Result<bool> Awaits(RecordStore& store, const QueuePlace& place, const QueuedAction& action) {
  if (action.number <= place.passed || action.number > place.joined) {
    return action.number > place.passed;
  }
  if (action.Mark() != 0 && action.Mark() <= place.progress.mark) {
    return false;
  }
  if (action.endpoint->id == AdminEndpointId::kCreateAsset ||
      action.endpoint->id == AdminEndpointId::kRenameAsset) {
    // A definition that was only refused would conflict with the other clusters' assets.
    return action.HasOutcome(DeliveryState::kDone) || !action.HasOutcome(DeliveryState::kRefused);
  }
  if (!action.IsFreeze() && !action.IsRestriction() && !IsLostHalt(place, action)) {
    return false;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto latest, ReadOrEmpty(store, StatusRecordName(action)));
  return RecordText(latest) == std::to_string(action.number);
}

void SetOutcome(QueuedAction& action, const ClusterOutcome& outcome) {
  std::erase_if(action.outcomes,
                [&](const ClusterOutcome& one) { return one.cluster == outcome.cluster; });
  action.outcomes.push_back(outcome);
  std::ranges::sort(action.outcomes, {}, &ClusterOutcome::cluster);
}

Result<QueuedAction> ReadProgress(RecordStore& store, const QueueHead& head, std::uint64_t number) {
  auto action = ReadAction(store, number);
  if (!action) {
    return action;
  }
  QueuedAction progress = *action;
  for (const auto& [cluster, place] : head.places) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto awaits, Awaits(store, place, *action));
    if (awaits) {
      SetOutcome(progress, {.cluster = cluster});
    }
  }
  return progress;
}

// Returns the number of the recent action that `action` duplicates; 0: there is none.
Result<std::uint64_t> FindOriginal(RecordStore& store, std::uint64_t last,
                                   const QueuedAction& action) {
  while (last > 0) {
    const std::uint64_t count = std::min(last, ActionQueue::kPage);
    last -= count;
    LOCKSTEP_ASSIGN_OR_RETURN(const auto page,
                              store.List(kActionRecords, ActionRecordName(last), count));
    for (const StoredRecord& record : page) {
      const auto earlier = ParseQueuedAction(RecordText(record));
      if (!earlier || earlier->time_ms < action.time_ms - kDuplicateWindowMs) {
        last = 0;  // all earlier pages are too old
      } else if (earlier->request == action.request && earlier->parameters == action.parameters) {
        return earlier->number;
      }
    }
  }
  return 0;
}

Status AddAction(RecordStore& store, QueueHead& head, RecordWrites& writes, QueuedAction& action) {
  if (head.last != 0) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto previous, ReadAction(store, head.last));
    action.time_ms = std::max(action.time_ms, previous.time_ms + 1);
  }
  for (const auto& [cluster, place] : head.places) {
    action.time_ms = std::max(action.time_ms, static_cast<std::int64_t>(place.progress.mark + 1));
  }
  action.is_ordered = true;
  action.number = ++head.last;
  writes.push_back(TextWrite(ActionRecordName(action.number), ToJson(action), 0));
  if ((action.endpoint->id == AdminEndpointId::kAccountStatus && !IsAboutDebt(action)) ||
      action.endpoint->id == AdminEndpointId::kSymbolStatus) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto latest, ReadOrEmpty(store, StatusRecordName(action)));
    writes.push_back(
        TextWrite(StatusRecordName(action), std::to_string(action.number), latest.version));
  }
  return Status::Ok();
}

}  // namespace

Result<std::uint64_t> ActionQueue::Append(const Members& members, QueuedAction action) {
  const Status status = ChangeQueue(store_, [&](QueueHead& head, RecordWrites& writes) -> Status {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto original, FindOriginal(store_, head.last, action));
    if (original != 0) {
      action.number = original;
      return Status::Ok();
    }
    AdoptMembers(head, members);
    LOCKSTEP_ASSIGN_OR_RETURN(action.store_timeline, store_.Timeline());
    return AddAction(store_, head, writes, action);
  });
  return status.ok() ? Result<std::uint64_t>(action.number) : std::unexpected(status);
}

Result<std::vector<ActionQueue::Due>> ActionQueue::Next(const Members& members) {
  std::vector<Due> due;
  const Status status = ChangeQueue(store_, [&](QueueHead& head, RecordWrites&) -> Status {
    due.clear();
    AdoptMembers(head, members);
    for (auto& [cluster, place] : head.places) {
      due.push_back({.cluster = cluster, .expected = place.progress});
      for (; place.passed < head.last; ++place.passed) {
        const auto action = ReadAction(store_, place.passed + 1);
        LOCKSTEP_ASSIGN_OR_RETURN(const auto awaits, action ? Awaits(store_, place, *action)
                                                            : std::unexpected(action.error()));
        if (awaits) {
          due.back().action = *action;
          due.back().needs_only_mark = action->origin.cluster == cluster &&
                                       action->origin.timeline == place.progress.timeline &&
                                       action->number > place.joined;
          break;
        }
      }
    }
    return Status::Ok();
  });
  if (!status.ok()) {
    return std::unexpected(status);
  }
  return due;
}

Result<std::int64_t> ActionQueue::RecordAttempt(const Due& due, std::int64_t now_ms) {
  std::int64_t first_ms = 0;
  const Status status = ChangeQueue(store_, [&](QueueHead& head, RecordWrites&) -> Status {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto action, ReadAction(store_, due.action->number));
    const auto entry = head.places.find(due.cluster);
    if (entry == head.places.end() || entry->second.passed + 1 != action.number ||
        action.nonce != due.action->nonce) {
      return {StatusCode::kNotFound, "the action is no longer due"};
    }
    QueuePlace& place = entry->second;
    if (place.tried != action.number) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto timeline, store_.Timeline());
      place.tried = action.number;
      place.tried_ms = timeline == action.store_timeline ? now_ms : action.time_ms;
    }
    first_ms = place.tried_ms;
    return Status::Ok();
  });
  return status.ok() ? Result<std::int64_t>(first_ms) : std::unexpected(status);
}

Status ActionQueue::Conclude(const QueuedAction& sent, const ClusterOutcome& outcome,
                             const Progress& progress) {
  const std::uint64_t number = sent.number;
  return ChangeQueue(store_, [&](QueueHead& head, RecordWrites& writes) -> Status {
    const auto place = head.places.find(outcome.cluster);
    if (place == head.places.end() || place->second.passed + 1 != number ||
        place->second.progress.timeline != progress.timeline) {
      return Status::Ok();
    }
    const auto record = ReadOrEmpty(store_, ActionRecordName(number));
    LOCKSTEP_ASSIGN_OR_RETURN(auto action, record ? ParseQueuedAction(RecordText(*record))
                                                  : std::unexpected(record.error()));
    if (action.nonce != sent.nonce) {
      return Status::Ok();  // the store has gone back, and has reused the number
    }
    place->second.passed = number;
    place->second.progress = progress;
    SetOutcome(action, outcome);
    writes.push_back(TextWrite(ActionRecordName(number), ToJson(action), record->version));
    return Status::Ok();
  });
}

Status ActionQueue::Align(const Due& due, const Progress& found) {
  return ChangeQueue(store_, [&](QueueHead& head, RecordWrites&) {
    const auto entry = head.places.find(due.cluster);
    if (entry == head.places.end() || entry->second.progress != due.expected) {
      return Status::Ok();
    }
    QueuePlace& place = entry->second;
    if ((found.timeline != due.expected.timeline || found.mark < due.expected.mark) &&
        HasGuard(ContinuityGuard::kRepeatFreezes)) {
      place.joined = std::max(place.joined, place.passed);
      place.passed = 0;
      place.lost_mark = std::max(place.lost_mark, place.progress.mark);
    }
    place.progress = found;
    return Status::Ok();
  });
}

Result<bool> ActionQueue::Knows(std::uint64_t mark) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto head, ReadHead(store_));
  for (std::uint64_t number = head.last; number > 0; --number) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto action, ReadAction(store_, number));
    if (std::cmp_equal(action.time_ms, mark)) {
      return true;
    }
    if (action.is_ordered && action.Mark() < mark) {
      break;
    }
  }
  return false;
}

Result<bool> ActionQueue::LacksFreeze(const QueuedAction& freeze, std::uint64_t mark) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto latest, ReadLatestStatus(store_, freeze));
  return !latest || (!latest->IsFreeze() && std::cmp_less_equal(latest->time_ms, mark));
}

Status ActionQueue::RecoverFreeze(QueuedAction freeze, std::uint64_t mark) {
  freeze.time_ms = std::max(freeze.time_ms, static_cast<std::int64_t>(mark + 1));
  return ChangeQueue(store_, [&](QueueHead& head, RecordWrites& writes) -> Status {
    LOCKSTEP_ASSIGN_OR_RETURN(const bool is_lacking, LacksFreeze(freeze, mark));
    return is_lacking ? AddAction(store_, head, writes, freeze) : Status::Ok();
  });
}

Result<bool> ActionQueue::AdoptStatus(QueuedAction action, std::uint64_t mark) {
  bool is_settled = false;
  const Status status = ChangeQueue(store_, [&](QueueHead& head, RecordWrites& writes) -> Status {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto latest, ReadLatestStatus(store_, action));
    is_settled = (latest && latest->IsFreeze()) == action.IsFreeze();
    const auto entry = head.places.find(action.origin.cluster);
    // With another mark, the cluster has moved on since, or either side has lost actions.
    if (is_settled || entry == head.places.end() || entry->second.progress.mark != mark) {
      return Status::Ok();
    }
    if (latest) {
      LOCKSTEP_ASSIGN_OR_RETURN(const bool awaits, Awaits(store_, entry->second, *latest));
      const std::int64_t decided_ns = latest->origin.cluster == action.origin.cluster
                                          ? latest->origin.changed_ns
                                          : latest->time_ms * kNsPerMs;
      if (awaits || action.origin.changed_ns <= decided_ns) {
        is_settled = !awaits;
        return Status::Ok();
      }
    }
    is_settled = true;
    action.origin.timeline = entry->second.progress.timeline;
    return AddAction(store_, head, writes, action);
  });
  return status.ok() ? Result<bool>(is_settled) : std::unexpected(status);
}

Status ActionQueue::Restrict(QueuedAction restriction) {
  return ChangeQueue(store_, [&](QueueHead& head, RecordWrites& writes) -> Status {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto record,
                              ReadOrEmpty(store_, StatusRecordName(restriction)));
    if (record.version == 0) {
      LOCKSTEP_RETURN_IF_ERROR(AddAction(store_, head, writes, restriction));
      writes.push_back(
          TextWrite(StatusRecordName(restriction), std::to_string(restriction.number), 0));
    }
    return Status::Ok();
  });
}

Result<std::vector<std::uint64_t>> ActionQueue::Restricted(std::uint64_t mark) {
  std::vector<std::uint64_t> accounts;
  for (std::string after;;) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto page,
                              store_.List(std::string(kDebtorRecords), after, kPage));
    for (const StoredRecord& record : page) {
      LOCKSTEP_ASSIGN_OR_RETURN(const auto action,
                                ReadAction(store_, NumberIn(RecordText(record))));
      if (action.Mark() <= mark) {
        accounts.push_back(NumberIn(action.parameters.at("accountId")));
      }
    }
    if (page.size() < kPage) {
      return accounts;
    }
    after = page.back().name;
  }
}

Status ActionQueue::Release(QueuedAction release, std::uint64_t mark) {
  return ChangeQueue(store_, [&](QueueHead& head, RecordWrites& writes) -> Status {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto record, ReadOrEmpty(store_, StatusRecordName(release)));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto restriction, ReadLatestStatus(store_, release));
    if (!restriction || restriction->Mark() > mark) {
      return Status::Ok();
    }
    writes.push_back({.name = StatusRecordName(release), .expected_version = record.version});
    return AddAction(store_, head, writes, release);
  });
}

Result<QueuedAction> ActionQueue::Find(std::uint64_t number) {
  const auto head = ReadHead(store_);
  return head ? ReadProgress(store_, *head, number) : std::unexpected(head.error());
}

Result<std::vector<QueuedAction>> ActionQueue::List(bool only_pending) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto head, ReadHead(store_));
  std::uint64_t passed = head.last;
  for (const auto& [cluster, place] : head.places) {
    passed = std::min(passed, place.passed);
  }
  std::vector<QueuedAction> actions;
  std::uint64_t number = only_pending ? passed : head.last - std::min(head.last, kPage);
  while (number < head.last && actions.size() < kPage) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto action, ReadProgress(store_, head, ++number));
    if (!only_pending || action.HasOutcome(DeliveryState::kPending)) {
      actions.push_back(std::move(action));
    }
  }
  return actions;
}

}  // namespace lockstep
