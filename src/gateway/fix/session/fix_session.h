// The contract between a FIX connection and the session that its Logon has opened.
//
// The connection frames and parses input, verifies the first Logon, limits the message rate, checks
// that the key stays valid, and drops a slow reader. The session does everything else, including
// validation, sequence numbers, heartbeats and the response to the Logon.
//
// Lifetime: a session outlives its socket until it IsSettled, and its Transport outlives it.
// Threads: the loop thread.
#pragma once

#include <cstdint>
#include <string_view>

#include "base/strong_id.h"
#include "base/time_units.h"
#include "gateway/egress_publisher.h"
#include "gateway/fix/session/logon.h"
#include "gateway/fix/session/output_buffer.h"

namespace lockstep::fix {

class Message;
struct Services;

// A session's connection. No method calls back into the session.
class Transport {
 public:
  virtual ~Transport() = default;

  // Output is discarded after Close, and once the socket is gone.
  [[nodiscard]] virtual OutputBuffer& output() = 0;
  // Writes the output. The connection does so itself after each of its calls to the session, so
  // only FlushEvents, OnResolution and posted work need to call this.
  virtual void Flush() = 0;
  // Offers the message that got kNotNow again, without the usual wait.
  virtual void Resume() {}
  // Stops reading, sends the queued output and closes the socket. OnClosed follows. Idempotent.
  virtual void Close() = 0;
};

// The arguments of every session's constructor. The references outlive the session.
struct SessionContext {
  SessionId id;
  Services& services;
  Transport& transport;
  const Logon& logon;
};

enum class Intake : std::uint8_t {
  kTaken,
  // The connection stops reading. It offers the same message again after the next events, or
  // after a millisecond.
  kNotNow,
};

enum class EndCause : std::uint8_t {
  // Order port only: the node has lost its leadership or its storage. The session must submit
  // nothing more.
  kTenureEnded,
  kShuttingDown,  // commands still work
  kKeyRevoked,    // or it has lost a permission, or no longer admits this address
  kMessageTooLarge,
};

// The text for a Logout.
[[nodiscard]] constexpr std::string_view TextOf(EndCause cause) {
  switch (cause) {
    case EndCause::kTenureEnded:
      return "This node no longer accepts orders.";
    case EndCause::kShuttingDown:
      return "This node is shutting down.";
    case EndCause::kKeyRevoked:
      return "The API key has been revoked or restricted.";
    case EndCause::kMessageTooLarge:
      return "The message is too large.";
  }
  return {};
}

// The connection registers the session with the EgressPublisher before Start, and removes it
// before destroying it. The session joins its account itself.
class Session : public EgressSession {
 public:
  // Handles the verified Logon. Called once, first.
  virtual void Start() = 0;

  // Handles a later message, which is framed and parsed but not validated. The message is valid
  // only during the call.
  [[nodiscard]] virtual Intake OnMessage(const Message& message) = 0;
  // The connection has skipped bytes that are not a message.
  virtual void OnGarbled() {}

  // Called every kGatewayTick, also after OnClosed.
  virtual void OnTick() = 0;
  // The output has become empty. Called once for each OutputBuffer::RequestDrained.
  virtual void OnDrained() {}

  // No more messages follow. The session calls Transport::Close, now or once it has sent what it
  // owes; after kMaxEndingNs the connection closes anyway. kTenureEnded may follow another cause
  // or OnClosed.
  virtual void End(EndCause cause) = 0;
  // Nothing more is read or sent, whichever side has closed. Called once. Events still arrive.
  virtual void OnClosed() = 0;
  // After OnClosed: whether the session has nothing left to submit or await. After kTenureEnded, a
  // closed session is destroyed in any case.
  [[nodiscard]] virtual bool IsSettled() const { return true; }
};

// After the Logon: how far SendingTime may be from the node's clock, in either direction.
inline constexpr std::int64_t kSendingTimeToleranceNs = 120 * kNsPerSecond;
// Longer than CommandsInFlight holds a command.
inline constexpr std::int64_t kMaxEndingNs = 3'000'000'000;

}  // namespace lockstep::fix
