#include "auth/feed/key_feed.h"

#include <sodium.h>

#include <algorithm>
#include <chrono>
#include <deque>
#include <utility>
#include <vector>

#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/seal.h"
#include "auth/feed/gateway_report.h"
#include "auth/feed/lost_changes.h"
#include "base/threads/stop_thread.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

// How often an unchanged copy records that it is still up to date. Each record takes about a
// hundred bytes.
constexpr std::int64_t kWriteFreshnessNs = 10 * kNsPerSecond;
// Rewrite the copy when it exceeds twice its initial size plus this.
constexpr std::int64_t kGrowthBytes = std::int64_t{1} << 20U;
constexpr std::chrono::milliseconds kRetry{100};
// A change that arrived within this time before the process exited may not have taken effect.
constexpr std::int64_t kLateNs = 600 * kNsPerSecond;

std::string Seconds(std::int64_t ns) { return std::to_string(ns / kNsPerSecond) + " s"; }

Status HistoryChanged() { return {StatusCode::kUnavailable, "its store has changed its history"}; }

// Asks for all keys, but only from a store whose history contains this position.
FeedPosition FromFirstKey(FeedPosition position) {
  position.version = 0;
  return position;
}

bool IsRestart(std::span<const std::byte> response) {
  const auto head = ReadFeedResponse(response, [](const KeyChange& /*change*/) {});
  return !head || head->restart;
}

// Writes one frame of the copy: the time of the request, and the response.
Status WriteFrame(KeyCopy& copy, std::int64_t requested_wall_ns,
                  std::span<const std::byte> response, bool durable) {
  std::vector<std::byte> frame;
  AppendNumber(frame, requested_wall_ns);
  AppendBytes(frame, response);
  Status written = copy.Append(frame, durable);
  Wipe(frame);
  return written;
}

}  // namespace

KeyFeed::KeyFeed(Options options, MasterKey key, std::unique_ptr<KeySource> source,
                 const Clock& clock)
    : options_(std::move(options)),
      key_(std::move(key)),
      source_(std::move(source)),
      clock_(clock),
      known_(options_.request_reservation) {
  known_.SetSynced(clock.MonotonicNs());
  LoadCopy();
  thread_ = std::thread([this] { Run(); });
}

KeyFeed::~KeyFeed() { Stop(); }

void KeyFeed::Stop() { StopThread(thread_, mutex_, stop_, changed_); }

void KeyFeed::Log(LogLevel level, const std::string& text) const {
  if (options_.log_line) {
    options_.log_line(level, text);
  }
}

KeyFeed::Summary KeyFeed::GetSummary() const {
  return {.keys = known_.key_count(),
          .version = version_.load(),
          .age_ns = clock_.MonotonicNs() - known_.synced_ns(),
          .gone_back_ns = gone_back_ns_.load()};
}

bool KeyFeed::AwaitContact(std::int64_t timeout_ms) {
  std::unique_lock lock(mutex_);
  changed_.WaitFor(lock, std::chrono::milliseconds(timeout_ms),
                   [this] { return contact_ != Contact::kNone || stop_; });
  return contact_ == Contact::kMade;
}

void KeyFeed::RecordContact(Contact contact) {
  {
    const std::lock_guard lock(mutex_);
    if (contact_ == contact) {
      return;
    }
    contact_ = contact;
  }
  changed_.NotifyAll();
}

void KeyFeed::LoadCopy() {
  std::int64_t contact_wall_ns = 0;
  std::deque<std::pair<std::int64_t, AccountId>> late;
  const auto on_frame = [&](std::span<const std::byte> frame) {
    contact_wall_ns = PlainReader(frame).Take<std::int64_t>();
    while (!late.empty() && late.front().first < contact_wall_ns - kLateNs) {
      late.pop_front();
    }
    const auto head =
        ReadFeedResponse(frame.subspan(sizeof(contact_wall_ns)), [&](const KeyChange& change) {
          known_.Apply(change);
          late.emplace_back(contact_wall_ns, change.account);
        });
    position_ = head ? head->position : FeedPosition();
  };
  auto copy = KeyCopy::Open(options_.copy_path, key_, on_frame);
  if (!copy) {
    known_.Clear();
    position_ = {};
    if (copy.error().code() != StatusCode::kNotFound) {
      Log(LogLevel::kWarning, "the copy on disk cannot be used: " + copy.error().message());
    }
    return;
  }
  copy_ = std::move(*copy);
  initial_bytes_ = copy_->bytes();
  version_ = position_.version;
  // If the clock was set back, the age would be negative: treat it as 0.
  const std::int64_t age_ns = std::max<std::int64_t>(clock_.WallNs() - contact_wall_ns, 0);
  known_.SetSynced(clock_.MonotonicNs() - age_ns);
  known_.Expire(clock_.WallNs());
  Log(LogLevel::kInfo, "loaded " + std::to_string(known_.key_count()) +
                           " from the copy on disk, which is " + Seconds(age_ns) + " old");
  CheckAge("no request yet");
  if (options_.on_late_account) {
    for (const auto& [requested_wall_ns, account] : late) {
      options_.on_late_account(account);
    }
  }
}

void KeyFeed::Run() {
  ConfigureThread("key feed", ThreadKind::kLowLatency);
  for (;;) {
    {
      const std::lock_guard lock(mutex_);
      if (stop_) {
        return;
      }
    }
    Step();
    known_.Expire(clock_.WallNs());
  }
}

void KeyFeed::Pause() {
  std::unique_lock lock(mutex_);
  changed_.WaitFor(lock, kRetry, [this] { return stop_; });
}

void KeyFeed::Step() {
  if (resync_ == nullptr && !copy_ && clock_.MonotonicNs() - written_ns_ > kWriteFreshnessNs) {
    StartResync();
  }
  if (resync_ == nullptr || (position_.version != 0 && !resync_->repaired)) {
    FetchChanges();
  }
  if (resync_ != nullptr) {
    FetchResyncPage();
  }
}

void KeyFeed::FetchChanges() {
  const std::int64_t requested_ns = clock_.MonotonicNs();
  const std::int64_t requested_wall_ns = clock_.WallNs();
  auto response = source_->Fetch(position_, resync_ == nullptr ? options_.wait_ms : 0);
  if (!response) {
    OnFailure(response.error());
    return;
  }
  const auto head = ReadFeedResponse(*response, [this](const KeyChange& change) {
    if (options_.on_change) {
      options_.on_change(change);
    }
    known_.Apply(change);
  });
  if (!head) {
    OnFailure(head.error());
  } else if (head->restart) {
    resync_.reset();
    if (const auto repaired = RepairStore()) {
      StartResync(*repaired);
    } else {
      OnFailure({repaired.error().code(),
                 "its store does not match the keys known here, and "
                 "cannot be repaired: " +
                     repaired.error().message()});
    }
  } else {
    AdvancePosition(*head, requested_ns);
    Persist(*response, requested_wall_ns, head->count != 0);
  }
  Wipe(*response);
}

Result<std::vector<KeyChange>> KeyFeed::FindLostChanges(const FeedPosition& store) {
  if (!copy_) {
    return Error(StatusCode::kIoError, "this node has no copy on disk");
  }
  LostChanges lost;
  const auto copy = KeyCopy::Open(options_.copy_path, key_, [&](std::span<const std::byte> frame) {
    static_cast<void>(
        ReadFeedResponse(frame.subspan(sizeof(std::int64_t)), [&](const KeyChange& change) {
          lost.AddKnown(change);
        }).has_value());
  });
  if (!copy) {
    return std::unexpected(copy.error());
  }
  for (FeedHead head{.position = FromFirstKey(store), .more = true}; head.more;) {
    const auto response = source_->Fetch(head.position, 0);
    const auto next =
        response
            ? ReadFeedResponse(*response, [&](const KeyChange& change) { lost.AddStored(change); })
            : std::unexpected(response.error());
    if (!next || next->restart) {
      return std::unexpected(next ? HistoryChanged() : next.error());
    }
    head = *next;
  }
  return lost.Find();
}

Result<FeedPosition> KeyFeed::RepairStore() {
  GatewayReport report{.kind = GatewayReport::Kind::kRepair,
                       .known = position_,
                       .contact_ms = (clock_.WallNs() - GetSummary().age_ns) / kNsPerMs,
                       .last_account = known_.last_account()};
  // The first report has no changes, so that the service stops reissuing ids as soon as possible.
  auto response = source_->Report(report);
  if (!response) {
    return std::unexpected(response.error());
  }
  const FeedPosition first = response->position;
  const bool has_gone_back = response->has_gone_back;
  if (has_gone_back) {
    gone_back_ns_ = clock_.WallNs();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lost, FindLostChanges(first));
  for (std::span rest(lost); !rest.empty(); rest = rest.subspan(report.changes.size())) {
    const auto page = rest.first(std::min(rest.size(), GatewayReport::kMaxChanges));
    report.previous = response->position;
    report.changes.assign(page.begin(), page.end());
    randombytes_buf(&report.id, sizeof(report.id));
    response = source_->Report(report);
    if (!response) {
      return std::unexpected(response.error());
    }
  }
  // The store that was compared must be the one that has taken all reports. A service of 0.4 does
  // not check that.
  const auto check = source_->Fetch({.version = response->position.version,
                                     .store_version = first.store_version,
                                     .store_commit = first.store_commit},
                                    0);
  if (!check || IsRestart(*check)) {
    return std::unexpected(check ? HistoryChanged() : check.error());
  }
  Log(has_gone_back ? LogLevel::kError : LogLevel::kInfo,
      has_gone_back ? "THE AUTH SERVICE'S STORE HAS GONE BACK: it is restored, empty or "
                      "another one. It has taken over " +
                          std::to_string(lost.size()) +
                          " changes from this node, but users and passwords may be lost "
                          "(docs/operate/auth.md)"
                    : "the Auth service no longer remembers this node's position: reading "
                      "all keys again");
  return response->position;
}

void KeyFeed::AdvancePosition(const FeedHead& head, std::int64_t requested_ns) {
  position_ = head.position;
  version_ = position_.version;
  if (head.more) {
    return;
  }
  known_.SetSynced(requested_ns);
  known_.SetStale(false);
  if (std::exchange(alarmed_, false)) {
    Log(LogLevel::kInfo, "the Auth service is responding again");
  }
  RecordContact(Contact::kMade);
}

void KeyFeed::OnFailure(const Status& status) {
  CheckAge(status.message());
  RecordContact(Contact::kFailed);
  Pause();
}

void KeyFeed::CheckAge(const std::string& reason) {
  const std::int64_t age_ns = clock_.MonotonicNs() - known_.synced_ns();
  if (age_ns > options_.max_age_ns && position_.version != 0 && !known_.is_stale()) {
    known_.SetStale(true);
    alarmed_ = true;
    Log(LogLevel::kError,
        "the known keys are " + Seconds(age_ns) +
            " old: they can only cancel orders and halt markets until the Auth service responds (" +
            reason + ")");
  } else if (age_ns > options_.alarm_age_ns && !alarmed_) {
    Log(LogLevel::kWarning, "the Auth service has not responded for " + Seconds(age_ns) +
                                ": the known keys stay valid (" + reason + ")");
    alarmed_ = true;
  }
}

void KeyFeed::Persist(std::span<const std::byte> response, std::int64_t requested_wall_ns,
                      bool durable) {
  if (!copy_ || (!durable && clock_.MonotonicNs() - written_ns_ < kWriteFreshnessNs)) {
    return;
  }
  const Status written = WriteFrame(*copy_, requested_wall_ns, response, durable);
  written_ns_ = clock_.MonotonicNs();
  if (!written.ok()) {
    Log(LogLevel::kWarning, "the copy cannot be written and is removed: " + written.message());
    copy_->Remove();
    copy_.reset();
  } else if (resync_ == nullptr && copy_->bytes() > 2 * initial_bytes_ + kGrowthBytes) {
    StartResync();
  }
}

void KeyFeed::StartResync(std::optional<FeedPosition> repaired) {
  auto copy = KeyCopy::Create(options_.copy_path, key_);
  written_ns_ = clock_.MonotonicNs();
  if (!copy) {
    Log(LogLevel::kWarning, "there is no copy on disk: " + copy.error().message());
    if (position_.version != 0 && !repaired) {
      return;  // the keys in memory are still complete
    }
  }
  resync_ = std::make_unique<Resync>();
  resync_->position = FromFirstKey(repaired.value_or(position_));
  resync_->repaired = repaired;
  if (copy) {
    resync_->copy = std::move(*copy);
  }
}

Status KeyFeed::CheckHistory(const Resync& resync) {
  FeedPosition base = resync.repaired.value_or(position_);
  if (base.version == 0) {
    return Status::Ok();
  }
  base.version = std::max<std::uint64_t>(resync.position.version, 1);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, source_->Fetch(base, 0));
  return IsRestart(response) ? HistoryChanged() : Status::Ok();
}

void KeyFeed::FetchResyncPage() {
  Resync& resync = *resync_;
  const std::int64_t requested_ns = clock_.MonotonicNs();
  const std::int64_t requested_wall_ns = clock_.WallNs();
  auto response = source_->Fetch(resync.position, 0);
  if (!response) {
    OnFailure(response.error());
    return;
  }
  const bool is_first = position_.version == 0 || resync.repaired;
  const auto head = ReadFeedResponse(*response, [&](const KeyChange& change) {
    if (is_first && options_.on_change) {
      options_.on_change(change);
    }
    resync.known.Apply(change);
  });
  if (!head || head->restart) {
    resync_.reset();
    if (position_.version == 0) {
      // Start over: changes alone would not remove keys that the service no longer has.
      StartResync();
    }
    OnFailure(head ? HistoryChanged() : head.error());
    return;
  }
  resync.position = head->position;
  if (resync.copy) {
    if (Status written = WriteFrame(*resync.copy, requested_wall_ns, *response, false);
        !written.ok()) {
      Log(LogLevel::kWarning, "there is no copy on disk: " + written.message());
      resync.copy->Remove();
      resync.copy.reset();
    }
  }
  Wipe(*response);
  if (head->more) {
    return;
  }
  if (const Status same = CheckHistory(resync); !same.ok()) {
    resync_.reset();
    return OnFailure(same);
  }
  if (resync.copy && !resync.copy->Publish().ok()) {
    resync.copy.reset();
  }
  known_.Replace(resync.known);
  copy_ = std::move(resync.copy);
  initial_bytes_ = copy_ ? copy_->bytes() : 0;
  AdvancePosition(*head, requested_ns);
  resync_.reset();
}

}  // namespace lockstep
