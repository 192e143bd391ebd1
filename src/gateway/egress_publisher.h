// Egress: routes private events from the event ring to the sessions that they concern.
//
// A response cannot leave before its command is committed: the ring is the only source of
// responses, and the engine applies only committed commands.
//
// Rules:
// - An event with a private sequence goes to every session of its account. If another account's
//   session caused the event (an admin's deposit), that session gets it too.
// - An event without a private sequence goes to the session that caused it.
// - A log entry's events are held until its BatchEnd, which carries matchedNs. A query response is
//   held until its QueryEnd, and its matchedNs is 0.
// - Numbered events first go into the PrivateEventStore, if there is one. Replayed events are
//   stored but not sent.
// - The observer sees every ring event, including public ones, before the sessions do.
//
// Threads: the gateway's I/O thread, which also reads the ring.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <unordered_map>
#include <vector>

#include "base/clock.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "gateway/order_latencies.h"
#include "gateway/outcome_meter.h"
#include "gateway/private_event_store.h"
#include "protocol/frame.h"

namespace lockstep {

// One framed private event and its routing fields. Valid only during the call that passes it.
struct PrivateEvent {
  std::uint16_t template_id;
  std::uint16_t command_index;
  bool is_query_response;  // part of a query response, so never numbered
  bool own;                // caused by the receiving session
  std::int64_t position;
  AccountId account;
  std::uint64_t private_sequence;  // 0: not numbered
  std::span<const std::byte> framed;
  bool is_transfer = false;  // a BalanceUpdate for a transfer between clusters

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
  // With a null `store`, nothing is kept for resend. `observer` may be null.
  EgressPublisher(EventRing::Reader& reader, PrivateEventStore* store, const Clock& clock,
                  NodeId node, EventObserver* observer = nullptr);

  // Subscribes the session to the events that its own messages cause.
  void Register(SessionId id, EgressSession& session);
  // Also subscribes the session to its account's numbered events. Call once, after Register.
  void Join(SessionId id, AccountId account);
  void Remove(SessionId id);

  // From now on, also routes SessionEvents. POSITION_CHANGED and CLOSED go to the whole account.
  void DeliverSessionEvents() { delivers_session_events_ = true; }

  // From now on, refunds or charges each response to its customer's share. `shares` may be null.
  void SetShares(CustomerShares* shares) {
    if (shares != nullptr) {
      meter_.emplace(*shares);
    }
  }

  // Handles up to `limit` ring events, then flushes each session that received any. Returns the
  // number of events handled.
  std::size_t Poll(std::size_t limit);

  // Touches a little more of the memory that an order at the fill limit needs. Page faults would
  // otherwise take most of that order's time. Call it on the loop's tick.
  void Prefault();

  // Whether any session has joined an account, and so gets events that it has not caused.
  [[nodiscard]] bool HasJoinedSessions() const { return !sessions_of_account_.empty(); }

  // Latencies of these sessions' commands. Any thread may read them.
  [[nodiscard]] const OrderLatencies& latencies() const { return latencies_; }

 private:
  struct Pending {
    PrivateEvent event;  // `framed` is set when the batch ends: the buffer may move until then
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
  void Release(const EntryLatencies::Stamps& stamps, bool is_query_response, bool replaying);
  void Route(PrivateEvent& event, std::uint64_t origin_session);
  void Deliver(Registered& to, const PrivateEvent& event);

  EventRing::Reader& reader_;
  PrivateEventStore* store_;
  const Clock& clock_;
  NodeId node_;
  EventObserver* observer_;
  std::optional<OutcomeMeter> meter_;
  bool delivers_session_events_ = false;
  std::unordered_map<std::uint64_t, Registered> sessions_;
  std::unordered_map<std::uint64_t, std::vector<std::uint64_t>> sessions_of_account_;
  std::vector<std::byte> held_bytes_;
  std::vector<Pending> held_;
  std::size_t prefaulted_event_bytes_ = 0;    // of held_bytes_
  std::size_t prefaulted_pending_bytes_ = 0;  // of held_
  std::vector<Registered*> touched_;
  OrderLatencies latencies_;
};

}  // namespace lockstep
