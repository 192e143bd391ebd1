// One cluster for many threads: a ClusterClient, the thread that currently reads its sockets, and
// the operations that wait for an answer.
//
// Only one thread at a time reads the sockets. A thread that waits for an answer does this itself
// if no other thread does; so a single caller's round trip involves no other thread. The session's
// own thread reads while something is expected for which no thread waits: answers for handlers,
// events, market data. Users' handlers run on the reading thread, in order and without the lock.
// Threads: any, except where a comment says otherwise.
#pragma once

#include <poll.h>

#include <condition_variable>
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
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/requests_in_flight.h"

namespace lockstep {

// A user's request that has no answer yet. All functions except Done are called with the session's
// lock held.
class Operation {
 public:
  Operation() = default;
  virtual ~Operation() = default;
  Operation(const Operation&) = delete;
  Operation& operator=(const Operation&) = delete;

  [[nodiscard]] virtual AnswerAt response_at() const { return AnswerAt::kFirstEvent; }
  virtual void TakeRow(std::span<const std::byte> /*row*/) {}
  // `refusal`: why nodes refuse this client, if they do.
  virtual void TakeOutcome(Outcome outcome, std::span<const std::byte> message,
                           const std::string& refusal) = 0;
  // Calls the user's handler, if no thread waits.
  virtual void Done() {}
};

class ClusterSession {
 public:
  // Returns the message that will be sent at once.
  using Build = std::function<std::span<const std::byte>(CommandBuilder&)>;

  // Called with the lock held. They may call functions that need it.
  struct Handlers {
    std::function<void(std::size_t node, std::span<const std::byte> message)> on_event;
    std::function<void(std::size_t node, std::span<const std::byte> message)> on_message;
    std::function<std::optional<std::uint64_t>()> last_private_sequence;
    std::function<void(std::uint32_t symbol, std::span<const std::byte> redirect)> on_moved;
  };

  // `always_listens`: events are expected even if no operation is open.
  ClusterSession(ClusterClientOptions options, Handlers handlers, bool always_listens);
  ~ClusterSession();
  ClusterSession(const ClusterSession&) = delete;
  ClusterSession& operator=(const ClusterSession&) = delete;

  // After this returns, no handler is called; open operations get no answer. Idempotent.
  void Stop();

  // Sends the message and waits for the answer. False: this thread is running a handler and would
  // wait for itself; nothing was sent.
  [[nodiscard]] bool Run(Operation& operation, const Build& build);
  // Sends the message and returns; Done is called later.
  void Start(std::shared_ptr<Operation> operation, const Build& build);

  void Subscribe(std::uint32_t symbol, std::uint8_t kind);
  void Unsubscribe(std::uint32_t symbol, std::uint8_t kind);
  [[nodiscard]] ClusterClientCounters counters() const;

  // Runs `work` with the lock held, then calls the handlers that it has queued.
  void Do(const std::function<void()>& work);

  // ---- with the lock held: in handlers, operations and Do ----

  // Calls `tell` soon, without the lock.
  void Tell(std::function<void()> tell) { untold_.push_back(std::move(tell)); }
  [[nodiscard]] ClusterClient& client() { return client_; }

  // Whether this thread is running a user's handler.
  [[nodiscard]] static bool IsInHandler();

 private:
  struct Entry {
    RequestId id;
    std::shared_ptr<Operation> operation;
    bool* finished;  // for the thread that waits; null: none does
  };
  using Lock = std::unique_lock<std::mutex>;

  [[nodiscard]] ClusterClientHandlers MakeHandlers(Handlers handlers);
  void Submit(std::shared_ptr<Operation> operation, const Build& build, bool* finished);
  void TakeOutcome(const RequestId& id, Outcome outcome, std::span<const std::byte> message);
  [[nodiscard]] Entry* Find(const RequestId& id);
  // Reads the sockets for one turn, or waits for the end of another thread's turn.
  void TakeTurn(Lock& lock);
  void Read(Lock& lock, std::int64_t longest_ns);
  void TellAll(Lock& lock);
  [[nodiscard]] bool NeedsListener() const;
  void WakeListener();
  void Listen();

  mutable std::mutex mutex_;
  std::condition_variable read_;    // a turn has ended
  std::condition_variable needed_;  // the session's own thread has work
  ClusterClient client_;
  CommandBuilder commands_;
  std::deque<Entry> entries_;  // in the order in which they were sent
  std::vector<std::function<void()>> untold_;
  std::vector<pollfd> waits_;  // used only by the reading thread
  const bool always_listens_;
  bool is_subscribed_ = false;
  std::size_t nobody_waits_ = 0;  // number of operations for which no thread waits
  int waiting_ = 0;               // number of threads that wait for the end of a turn
  bool is_read_ = false;          // a thread is reading the sockets
  bool is_idle_ = false;          // the session's own thread is sleeping
  bool stopping_ = false;
  int wake_;  // eventfd: ends the reading thread's wait
  std::thread listener_;
};

}  // namespace lockstep
