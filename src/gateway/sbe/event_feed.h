// Tracks which of its account's numbered events a session has been sent, and which come next.
//
// A session is live when it has been sent everything up to the newest event; each new event then
// goes out immediately. A session is not live during a resend or while its client reads too slowly.
// Pump then fills the queue from the store, first with the resend and then with the events that
// arrived meanwhile, until the session is live again. No event is skipped or sent twice.
//
// Threads: the gateway's I/O thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "base/clock.h"
#include "gateway/private_event_store.h"
#include "gateway/sbe/outbound_queue.h"

namespace lockstep {

class EventFeed {
 public:
  EventFeed(const PrivateEventStore& store, const Clock& clock, std::size_t window_bytes)
      : store_(store), clock_(clock), window_bytes_(window_bytes) {}

  // Starts the feed with the account's events after `last_sequence`.
  void Begin(AccountId account, std::uint64_t last_sequence);

  // Resends events `from` to `to`, then a ResendEnd. A `to` of 0 means the newest event sent.
  // Returns false if a resend is already in progress.
  [[nodiscard]] bool StartResend(std::uint64_t from, std::uint64_t to);

  // Whether to send this event immediately; if so, it counts as sent. The store already has it.
  [[nodiscard]] bool TakeLive(std::uint64_t sequence);

  // Fills `queue` up to the window. Returns false if the client was so slow that the store has
  // evicted unsent events.
  [[nodiscard]] bool Pump(OutboundQueue& queue);

  // Queues one event for a session without READ, which gets no private sequence numbers.
  static void AppendWithoutNumber(std::span<const std::byte> framed, OutboundQueue& queue);

 private:
  struct Resend {
    std::uint64_t from;
    std::uint64_t to;
    std::uint64_t next;
    std::uint64_t first_available;
    std::uint64_t sent;
  };

  std::uint64_t Copy(std::uint64_t from, std::uint64_t to, OutboundQueue& queue) const;

  const PrivateEventStore& store_;
  const Clock& clock_;
  std::size_t window_bytes_;
  AccountId account_;
  std::uint64_t next_live_ = 1;
  std::optional<Resend> resend_;
};

}  // namespace lockstep
