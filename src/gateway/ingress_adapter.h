// The way in: turns a checked client message into a command or a query on its ingress ring.
//
// The client chooses only the request id of the message's header. The gateway overwrites all other
// fields in place: node, session, account, time of receipt. When a ring is full the call returns
// false and nothing waits. The readers of the rings are woken at the end of the loop's turn, so
// they take everything that came in this turn as one log entry with one sync.
//
// Threads: one gateway's I/O thread; the rings accept several writers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <utility>

#include "base/strong_id.h"
#include "base/threads/ingress_ring.h"

namespace lockstep {

// The sender, for the message's header.
struct Origin {
  SessionId session;
  AccountId account;
  std::uint16_t flags = 0;  // of CommandHeader
};

class IngressAdapter {
 public:
  // Calls its argument on the I/O thread when the work that is ready now has been done, or soon in
  // any case.
  using AfterTurn = std::function<void(std::function<void()>)>;

  // Without `after_turn`, each message wakes the readers.
  IngressAdapter(IngressRing& commands, IngressRing& queries, NodeId node,
                 AfterTurn after_turn = nullptr)
      : commands_(commands), queries_(queries), node_(node), after_turn_(std::move(after_turn)) {}

  // `message`: its shape has been checked against kCommandShapes. False: the ring is full.
  [[nodiscard]] bool SubmitCommand(std::span<std::byte> message, const Origin& origin,
                                   std::int64_t received_ns);

  // `message`: a Query whose shape has been checked. False: the ring is full.
  [[nodiscard]] bool SubmitQuery(std::span<std::byte> message, const Origin& origin,
                                 std::int64_t received_ns);

  // CancelAll for every symbol, with reason DISCONNECT. False: the ring is full.
  [[nodiscard]] bool SubmitDisconnectCancel(const Origin& origin, std::int64_t received_ns);

  // A query whose QueryEnd tells the account's last private sequence. False: the ring is full.
  [[nodiscard]] bool SubmitSequenceQuery(const Origin& origin, std::int64_t received_ns);

 private:
  // After this many messages the readers are woken at once, not at the end of the turn.
  static constexpr int kMaxUntold = 32;

  void StampHeader(std::span<std::byte> message, const Origin& origin, std::int64_t received_ns);
  [[nodiscard]] bool Write(IngressRing& ring, std::span<const std::byte> message);
  void WakeReaders();

  IngressRing& commands_;
  IngressRing& queries_;
  NodeId node_;
  AfterTurn after_turn_;
  int untold_ = 0;
  bool turn_end_awaited_ = false;
};

}  // namespace lockstep
