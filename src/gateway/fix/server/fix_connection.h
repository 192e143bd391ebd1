// One connection of a FIX port: verifies its Logon, then moves messages between the socket and the
// session (session/fix_session.h).
//
// To close, the connection sends its output and shuts down its sending side. It then discards input
// until the peer closes or GatewayLimits::linger_ns has passed. Otherwise the kernel would reset the
// connection, and the peer would lose the Logout.
// Lifetime: shared by its loop and by posted work. The loop calls DestroySession last.
// Threads: the loop thread.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>

#include "base/strong_id.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/logon.h"
#include "gateway/fix/session/output_buffer.h"
#include "gateway/shares/customer_pacer.h"
#include "gateway/shares/session_share.h"
#include "net/accepted_socket.h"
#include "net/tcp_connection.h"
#include "net/throttle.h"

namespace lockstep::fix {

class Loop;

class Connection final : public TcpConnection, private Transport {
 public:
  Connection(AcceptedSocket accepted, Port port, SessionId id, Loop& loop);

  // Call once, after adding the connection to the loop's table.
  void Start();
  // Hands the buffered messages to the session, then reads on or asks the loop for a retry.
  void HandleInput();
  void OnTick();
  void End(EndCause cause);
  void DestroySession();

  [[nodiscard]] Port port() const { return logon_.port; }
  // Whether everything is sent and submitted. The socket may still linger.
  [[nodiscard]] bool IsFinished() const;

 private:
  enum class State : std::uint8_t {
    kAwaitingLogon,
    kActive,
    kEnding,   // input is discarded, and the session sends its last messages
    kClosing,  // new output is discarded too
    kClosed,   // the session has had OnClosed
  };
  // The most that one read adds to an incomplete message before other connections are served.
  static constexpr std::size_t kReadBytes = std::size_t{16} << 10U;

  [[nodiscard]] OutputBuffer& output() override { return output_; }
  void Flush() override;
  void Resume() override;
  void Close() override;

  void OnReadable() override;
  void OnWritable() override;
  void OnDeadline(std::int64_t now_ns) override;
  void OnClose() override;
  [[nodiscard]] std::size_t BacklogBytes() const override { return output_.size(); }

  [[nodiscard]] bool TakesInput() const { return state_ <= State::kActive; }
  [[nodiscard]] Intake DeliverMessages();
  [[nodiscard]] Intake Deliver(const Message& message);
  void OnLogon(const Message& message);
  // Follows a verified Logon, once the customer's share admits it.
  [[nodiscard]] Intake OpenSession();
  // Records the Logon's signature as used. Returns false if the Logon may be a replay.
  bool UseUpSignature(const Message& logon);
  void OnUnreadable(Framing framing);
  void Refuse(const LogonRefusal& refusal);
  // Writes until the output is empty or the socket is full. False: the connection is broken.
  [[nodiscard]] bool WriteOutput();
  // Runs `step` from the loop, because the session may be the caller now.
  void Defer(void (Connection::*step)());
  void ReportDrained();
  void ReportClosed();

  const SessionId id_;
  Loop& loop_;
  Services& services_;
  State state_ = State::kAwaitingLogon;
  Logon logon_;
  std::uint64_t key_generation_ = 0;
  Throttle throttle_;
  CustomerPacer pacer_;
  SessionShare session_slot_;
  bool has_checked_funds_ = false;  // because the Logon found no slot
  bool is_verified_ = false;        // the Logon is valid
  bool is_admitted_ = false;        // the next message has passed the pacer
  bool is_charged_ = false;         // and the throttle
  bool is_blocked_ = false;         // the socket's send buffer is full
  bool is_sending_shut_ = false;
  bool has_tenure_ended_ = false;
  OutputBuffer output_;
  std::unique_ptr<Session> session_;  // null until the Logon is verified
  std::size_t input_begin_ = 0;
  std::size_t input_end_ = 0;
  std::array<char, kMaxIncomingBytes + kReadBytes> input_{};
};

}  // namespace lockstep::fix
