// The way out: hands private events from the event ring to the sessions that they concern.
//
// A reply cannot leave before its command is committed: the ring is the only source of replies, and
// the engine applies only committed commands.
//
// Rules:
// - An event with a private sequence goes to every session of its account. If another account's
//   session caused it (an admin's deposit), it goes to that session too.
// - An event without one goes to the session that caused it.
// - The events of a log entry are held until its BatchEnd, which brings matchedNs. The answer to a
//   query is held until its QueryEnd, and its matchedNs is 0.
// - Numbered events are first kept in the PrivateEventStore, if there is one. Those of a replay are
//   kept but not sent.
// - The observer sees every event of the ring, public ones too, before the sessions do.
//
// Threads: the gateway's I/O thread, which also reads the ring.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "base/clock.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "gateway/order_latencies.h"
#include "gateway/private_event_store.h"
#include "protocol/frame.h"

namespace lockstep {

// One framed private event, with what its routing needs. Valid during the call that passes it.
struct PrivateEvent {
  std::uint16_t template_id;
  std::uint16_t command_index;
  bool answers_query;  // part of the answer to a Query: never numbered
  bool own;            // caused by the session that it is handed to
  std::int64_t position;
  AccountId account;
  std::uint64_t private_sequence;  // 0: not numbered
  std::span<const std::byte> framed;

  [[nodiscard]] std::span<const std::byte> message() const {
    return framed.subspan(kFrameHeaderBytes);
  }
};

// Receives events. OnPrivateEvent must not add or remove sessions; it may Join its own.
class EgressSession {
 public:
  virtual ~EgressSession() = default;

  virtual void OnPrivateEvent(const PrivateEvent& event) = 0;

  // Called once after the last event of a poll: write to the socket now.
  virtual void FlushEvents() = 0;
};

// Sees all events of the ring, on the same thread.
class EventObserver {
 public:
  virtual ~EventObserver() = default;
  virtual void OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) = 0;
};

class EgressPublisher {
 public:
  // `store` null: nothing is kept for resend. `observer` may be null.
  EgressPublisher(EventRing::Reader& reader, PrivateEventStore* store, const Clock& clock,
                  NodeId node, EventObserver* observer = nullptr);

  // From now on the session gets the events that its own messages cause.
  void Register(SessionId id, EgressSession& session);
  // From now on the session also gets the numbered events of its account. Once for each session,
  // after Register.
  void Join(SessionId id, AccountId account);
  void Remove(SessionId id);

  // Handles up to `limit` events of the ring, then flushes each session that got any. Returns the
  // number of events handled.
  std::size_t Poll(std::size_t limit);

  // Of the commands of the sessions here. Any thread.
  [[nodiscard]] const OrderLatencies& latencies() const { return latencies_; }

 private:
  struct Pending {
    PrivateEvent event;  // `framed` is set when the batch is complete: the buffer may move before
    std::uint64_t origin_session;
    std::size_t offset;
    std::size_t length;
  };
  struct Registered {
    EgressSession* session = nullptr;
    AccountId account;  // none until Join
    bool touched = false;
  };

  void OnEvent(std::span<const std::byte> message);
  void Hold(std::uint16_t template_id, std::span<const std::byte> message);
  void Release(const EntryLatencies::Stamps& stamps, bool answers_query, bool replaying);
  void Route(PrivateEvent& event, std::uint64_t origin_session);
  void Hand(Registered& to, const PrivateEvent& event);

  EventRing::Reader& reader_;
  PrivateEventStore* store_;
  const Clock& clock_;
  NodeId node_;
  EventObserver* observer_;
  std::unordered_map<std::uint64_t, Registered> sessions_;
  std::unordered_map<std::uint64_t, std::vector<std::uint64_t>> sessions_of_account_;
  std::vector<std::byte> held_bytes_;
  std::vector<Pending> held_;
  std::vector<Registered*> touched_;
  OrderLatencies latencies_;
};

}  // namespace lockstep
