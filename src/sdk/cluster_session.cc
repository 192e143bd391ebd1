#include "sdk/cluster_session.h"

#include <sys/eventfd.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>

#include "base/assert.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

// Connections and deadlines are checked at least this often.
constexpr std::int64_t kPollNs = 20'000'000;
constexpr std::chrono::milliseconds kIdle{200};

thread_local bool in_handler = false;

}  // namespace

bool ClusterSession::IsInHandler() { return in_handler; }

ClusterSession::ClusterSession(ClusterClientOptions options, Handlers handlers, bool always_listens)
    : client_(std::move(options), MakeHandlers(std::move(handlers))),
      always_listens_(always_listens),
      wake_(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {
  LOCKSTEP_ASSERT(wake_ >= 0);
  commands_.UseSequencedIds();
  listener_ = std::thread([this] { Listen(); });
}

ClusterSession::~ClusterSession() {
  Stop();
  close(wake_);
}

void ClusterSession::Stop() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
    needed_.NotifyAll();
    read_.NotifyAll();
    eventfd_write(wake_, 1);
  }
  if (listener_.joinable()) {
    listener_.join();
  }
}

ClusterClientHandlers ClusterSession::MakeHandlers(Handlers handlers) {
  return {
      .on_event = std::move(handlers.on_event),
      .on_outcome = [this](const RequestId& id, Outcome outcome,
                           std::span<const std::byte> message) { OnOutcome(id, outcome, message); },
      .last_private_sequence = std::move(handlers.last_private_sequence),
      .on_row =
          [this](const RequestId& id, std::span<const std::byte> message) {
            if (Entry* entry = Find(id)) {
              entry->operation->OnRow(message);
            }
          },
      .on_message = std::move(handlers.on_message),
      .on_migrated = std::move(handlers.on_migrated)};
}

// ---- operations ----

ClusterSession::Entry* ClusterSession::Find(const RequestId& id) {
  const auto found = std::ranges::find(entries_, id, &Entry::id);
  return found == entries_.end() ? nullptr : &*found;
}

void ClusterSession::Submit(std::shared_ptr<Operation> operation, const Build& build,
                            bool* finished) {
  const std::span<const std::byte> message = build(commands_);
  const RequestId id = commands_.last_request_id();
  entries_.push_back({.id = id, .operation = std::move(operation), .finished = finished});
  client_.Submit(id, message, entries_.back().operation->response_at());
  client_.Send();
}

void ClusterSession::OnOutcome(const RequestId& id, Outcome outcome,
                               std::span<const std::byte> message) {
  if (outcome == Outcome::kUnknown) {
    commands_.RecordUnknown(id);
  } else {
    commands_.RecordResponse(id);
  }
  const auto found = std::ranges::find(entries_, id, &Entry::id);
  if (found == entries_.end()) {
    return;
  }
  const Entry entry = std::move(*found);
  entries_.erase(found);
  const bool has_response = !message.empty();
  entry.operation->OnOutcome(outcome, message, has_response ? std::string() : client_.refusal());
  if (entry.finished != nullptr) {
    *entry.finished = true;
  } else {
    --async_operations_;
    Defer([operation = entry.operation] { operation->Done(); });
  }
}

bool ClusterSession::Run(Operation& operation, const Build& build) {
  if (in_handler) {
    return false;
  }
  Lock lock(mutex_);
  bool finished = false;
  // Points to the caller's object without owning it.
  Submit({std::shared_ptr<void>(), &operation}, build, &finished);
  while (!finished) {
    PollOrWait(lock);
  }
  WakeListener();
  return true;
}

void ClusterSession::Start(std::shared_ptr<Operation> operation, const Build& build) {
  const std::lock_guard lock(mutex_);
  ++async_operations_;
  Submit(std::move(operation), build, nullptr);
  WakeListener();
}

// ---- reading the sockets ----

void ClusterSession::PollOrWait(Lock& lock) {
  if (is_reading_) {
    ++waiting_;
    read_.Wait(lock);
    --waiting_;
  } else {
    Read(lock, kPollNs);
  }
}

void ClusterSession::Read(Lock& lock, std::int64_t max_wait_ns) {
  is_reading_ = true;
  waits_.clear();
  const std::int64_t wait_ns = client_.BeginWait(deferred_.empty() ? max_wait_ns : 0, waits_);
  waits_.push_back({.fd = wake_, .events = POLLIN, .revents = 0});
  lock.unlock();
  const timespec wait = {wait_ns / kNsPerSecond, wait_ns % kNsPerSecond};
  ppoll(waits_.data(), waits_.size(), &wait, nullptr);
  if (waits_.back().revents != 0) {
    eventfd_t ignored = 0;
    eventfd_read(wake_, &ignored);
  }
  lock.lock();
  client_.EndWait();
  if (!deferred_.empty()) {
    if (waiting_ > 0) {  // responses have arrived: wake blocked threads before the handlers run
      read_.NotifyAll();
    }
    RunDeferred(lock);
  }
  is_reading_ = false;
  if (waiting_ > 0) {
    read_.NotifyAll();
  }
}

void ClusterSession::RunDeferred(Lock& lock) {
  while (!deferred_.empty()) {
    const std::vector<std::function<void()>> now = std::exchange(deferred_, {});
    lock.unlock();
    in_handler = true;
    for (const std::function<void()>& callback : now) {
      callback();
    }
    in_handler = false;
    lock.lock();
  }
}

bool ClusterSession::NeedsListener() const {
  return always_listens_ || is_subscribed_ || async_operations_ > 0 || !deferred_.empty() ||
         !client_.IsReady();
}

void ClusterSession::WakeListener() {
  if (is_idle_ && NeedsListener()) {
    needed_.NotifyOne();
  }
}

void ClusterSession::Listen() {
  Lock lock(mutex_);
  while (!stopping_) {
    if (NeedsListener()) {
      PollOrWait(lock);
    } else {
      is_idle_ = true;
      needed_.WaitFor(lock, kIdle, [this] { return stopping_ || NeedsListener(); });
      is_idle_ = false;
      if (!is_reading_ && !stopping_) {
        Read(lock, 0);  // read heartbeats
      }
    }
  }
}

// ---- calls from other threads ----

void ClusterSession::Do(const std::function<void()>& work) {
  const std::lock_guard lock(mutex_);
  work();
  WakeListener();
  if (is_reading_ && !deferred_.empty()) {
    eventfd_write(wake_, 1);
  }
}

void ClusterSession::Subscribe(std::uint32_t symbol, std::uint8_t kind) {
  const std::lock_guard lock(mutex_);
  is_subscribed_ = true;
  client_.Subscribe(symbol, kind);
  WakeListener();
}

void ClusterSession::Unsubscribe(std::uint32_t symbol, std::uint8_t kind) {
  const std::lock_guard lock(mutex_);
  client_.Unsubscribe(symbol, kind);
}

ClusterClientCounters ClusterSession::counters() const {
  const std::lock_guard lock(mutex_);
  return client_.counters();
}

}  // namespace lockstep
