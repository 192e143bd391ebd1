#include "auth/feed/key_feed.h"

#include <algorithm>
#include <chrono>
#include <deque>
#include <utility>
#include <vector>

#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/seal.h"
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
      fresh_ns_(clock.MonotonicNs()) {
  LoadCopy();
  thread_ = std::thread([this] { Run(); });
}

KeyFeed::~KeyFeed() { Stop(); }

void KeyFeed::Stop() { StopThread(thread_, mutex_, stop_, changed_); }

void KeyFeed::Log(const std::string& text) const {
  if (options_.log_line) {
    options_.log_line(text);
  }
}

KeyFeed::Summary KeyFeed::GetSummary() const {
  return {.keys = known_.key_count(),
          .version = version_.load(),
          .age_ns = clock_.MonotonicNs() - fresh_ns_.load()};
}

bool KeyFeed::AwaitContact(std::int64_t timeout_ms) {
  std::unique_lock lock(mutex_);
  changed_.wait_for(lock, std::chrono::milliseconds(timeout_ms),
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
  changed_.notify_all();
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
      Log("keys: the copy on disk cannot be used: " + copy.error().message());
    }
    return;
  }
  copy_ = std::move(*copy);
  initial_bytes_ = copy_->bytes();
  version_ = position_.version;
  // If the clock was set back, the age would be negative: treat it as 0.
  const std::int64_t age_ns = std::max<std::int64_t>(clock_.WallNs() - contact_wall_ns, 0);
  fresh_ns_ = clock_.MonotonicNs() - age_ns;
  known_.Expire(clock_.WallNs());
  Log("keys: loaded " + std::to_string(known_.key_count()) + " from the copy on disk, which is " +
      Seconds(age_ns) + " old");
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
  changed_.wait_for(lock, kRetry, [this] { return stop_; });
}

void KeyFeed::Step() {
  if (resync_ == nullptr && !copy_ && clock_.MonotonicNs() - written_ns_ > kWriteFreshnessNs) {
    StartResync();
  }
  if (resync_ == nullptr || position_.version != 0) {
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
    Log("keys: the Auth service's store does not match the keys known here: reading all "
        "keys again");
    position_ = {};
    StartResync();
  } else {
    AdvancePosition(*head, requested_ns);
    Persist(*response, requested_wall_ns, head->count != 0);
  }
  Wipe(*response);
}

void KeyFeed::AdvancePosition(const FeedHead& head, std::int64_t requested_ns) {
  position_ = head.position;
  version_ = position_.version;
  if (head.more) {
    return;
  }
  fresh_ns_ = requested_ns;
  if (std::exchange(alarmed_, false)) {
    Log("keys: the Auth service is responding again");
  }
  RecordContact(Contact::kMade);
}

void KeyFeed::OnFailure(const Status& status) {
  CheckAge(status.message());
  RecordContact(Contact::kFailed);
  Pause();
}

void KeyFeed::CheckAge(const std::string& reason) {
  const std::int64_t age_ns = clock_.MonotonicNs() - fresh_ns_.load();
  if (age_ns > options_.max_age_ns && (known_.key_count() != 0 || position_.version != 0)) {
    known_.Clear();
    position_ = {};
    copy_.reset();
    alarmed_ = true;
    Log("keys: the known keys are " + Seconds(age_ns) +
        " old: keys of the Auth service are not accepted until it responds (" + reason + ")");
  } else if (age_ns > options_.alarm_age_ns && !alarmed_) {
    Log("keys: the Auth service has not responded for " + Seconds(age_ns) +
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
    Log("keys: the copy cannot be written and is removed: " + written.message());
    copy_->Remove();
    copy_.reset();
  } else if (resync_ == nullptr && copy_->bytes() > 2 * initial_bytes_ + kGrowthBytes) {
    StartResync();
  }
}

void KeyFeed::StartResync() {
  auto copy = KeyCopy::Create(options_.copy_path, key_);
  written_ns_ = clock_.MonotonicNs();
  if (!copy) {
    Log("keys: there is no copy on disk: " + copy.error().message());
    if (position_.version != 0) {
      return;  // the keys in memory are still complete
    }
  }
  resync_ = std::make_unique<Resync>();
  if (copy) {
    resync_->copy = std::move(*copy);
  }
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
  const bool is_first = position_.version == 0;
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
    OnFailure(head ? Status(StatusCode::kUnavailable, "its store has changed its history")
                   : head.error());
    return;
  }
  resync.position = head->position;
  if (resync.copy) {
    if (Status written = WriteFrame(*resync.copy, requested_wall_ns, *response, false);
        !written.ok()) {
      Log("keys: there is no copy on disk: " + written.message());
      resync.copy->Remove();
      resync.copy.reset();
    }
  }
  Wipe(*response);
  if (head->more) {
    return;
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
