// A thread-safe session with one cluster: a ClusterClient, the thread that currently reads its
// sockets, and the pending operations.
//
// Only one thread at a time reads the sockets. A thread that blocks on a response reads them itself
// unless another thread already does, so a single caller's round trip involves no other thread. The
// session's own thread reads while data is expected that no thread blocks on: asynchronous
// responses, events, market data. User handlers run on the reading thread, in order and without the
// lock.
// Threads: any, except where a comment says otherwise.
#pragma once

#include <poll.h>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "base/threads/condition.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/requests_in_flight.h"

namespace lockstep {

// A pending user request. All methods except Done are called with the session's lock held.
class Operation {
 public:
  Operation() = default;
  virtual ~Operation() = default;
  Operation(const Operation&) = delete;
  Operation& operator=(const Operation&) = delete;

  [[nodiscard]] virtual ResponseAt response_at() const { return ResponseAt::kFirstEvent; }
  virtual void OnRow(std::span<const std::byte> /*row*/) {}
  // `refusal`: why nodes refuse this client's connection, if they do.
  virtual void OnOutcome(Outcome outcome, std::span<const std::byte> message,
                         const std::string& refusal) = 0;
  // Calls the user's handler; only for asynchronous operations.
  virtual void Done() {}
};

class ClusterSession {
 public:
  // Returns the message, which is sent immediately.
  using Build = std::function<std::span<const std::byte>(CommandBuilder&)>;

  // Called with the lock held, so they may call methods that require it.
  struct Handlers {
    std::function<void(std::size_t node, std::span<const std::byte> message)> on_event;
    std::function<void(std::size_t node, std::span<const std::byte> message)> on_message;
    std::function<std::optional<std::uint64_t>()> last_private_sequence;
    std::function<void(std::uint32_t symbol, std::span<const std::byte> redirect)> on_migrated;
  };

  // `always_listens`: events are expected even if no operation is pending.
  ClusterSession(ClusterClientOptions options, Handlers handlers, bool always_listens);
  ~ClusterSession();
  ClusterSession(const ClusterSession&) = delete;
  ClusterSession& operator=(const ClusterSession&) = delete;

  // After this returns, no handler is called, and pending operations get no response. Idempotent.
  void Stop();

  // Sends the message and blocks until the response arrives. Returns false without sending if this
  // thread is running a handler, because it would deadlock.
  [[nodiscard]] bool Run(Operation& operation, const Build& build);
  // Sends the message and returns; Done is called later.
  void Start(std::shared_ptr<Operation> operation, const Build& build);

  void Subscribe(std::uint32_t symbol, std::uint8_t kind);
  void Unsubscribe(std::uint32_t symbol, std::uint8_t kind);
  [[nodiscard]] ClusterClientCounters counters() const;

  // Runs `work` with the lock held, then calls the handlers that it has queued.
  void Do(const std::function<void()>& work);

  // ---- with the lock held: in handlers, operations and Do ----

  // Queues `callback` to run soon, without the lock.
  void Defer(std::function<void()> callback) { deferred_.push_back(std::move(callback)); }
  [[nodiscard]] std::size_t deferred() const { return deferred_.size(); }
  // Makes the session's own thread read from now on, as Subscribe does.
  void KeepListening() { is_subscribed_ = true; }
  [[nodiscard]] ClusterClient& client() { return client_; }

  // Whether this thread is running a user handler.
  [[nodiscard]] static bool IsInHandler();

 private:
  struct Entry {
    RequestId id;
    std::shared_ptr<Operation> operation;
    bool* finished;  // the blocked thread's flag; null: the operation is asynchronous
  };
  using Lock = std::unique_lock<std::mutex>;

  [[nodiscard]] ClusterClientHandlers MakeHandlers(Handlers handlers);
  void Submit(std::shared_ptr<Operation> operation, const Build& build, bool* finished);
  void OnOutcome(const RequestId& id, Outcome outcome, std::span<const std::byte> message);
  [[nodiscard]] Entry* Find(const RequestId& id);
  // Polls the sockets once, or waits until another thread's poll ends.
  void PollOrWait(Lock& lock);
  void Read(Lock& lock, std::int64_t max_wait_ns);
  void RunDeferred(Lock& lock);
  [[nodiscard]] bool NeedsListener() const;
  void WakeListener();
  void Listen();

  mutable std::mutex mutex_;
  Condition read_;    // a poll has ended
  Condition needed_;  // the session's own thread has work
  ClusterClient client_;
  CommandBuilder commands_;
  std::deque<Entry> entries_;  // in send order
  std::vector<std::function<void()>> deferred_;
  std::vector<pollfd> waits_;  // used only by the reading thread
  const bool always_listens_;
  bool is_subscribed_ = false;
  std::size_t async_operations_ = 0;  // pending operations that no thread blocks on
  int waiting_ = 0;                   // threads that wait for a poll to end
  bool is_reading_ = false;           // a thread is reading the sockets
  bool is_idle_ = false;              // the session's own thread is sleeping
  bool stopping_ = false;
  int wake_;  // eventfd that interrupts the reading thread's poll
  std::thread listener_;
};

}  // namespace lockstep
