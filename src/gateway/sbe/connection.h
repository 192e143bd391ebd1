// One connection of the binary gateway: moves bytes between its socket and its Session.
//
// The session's whole queue is written with one gather call; the remainder waits until the socket
// is writable. To close, the connection flushes the queue and shuts down its sending side. It then
// discards input until the peer closes or GatewayLimits::linger_ns has passed. Otherwise the kernel
// would reset the connection, and the peer would lose the last message.
// Lifetime: shared by the server's tables and by pending work.
// Threads: the gateway's I/O thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "gateway/sbe/session.h"
#include "net/accepted_socket.h"
#include "net/connection_table.h"
#include "net/tcp_connection.h"

namespace lockstep {

class Connection;

class ConnectionOwner {
 public:
  virtual ~ConnectionOwner() = default;
  // The session accepts no more messages, so cancel on disconnect is due. Called once.
  virtual void OnSessionEnded(Connection& connection) = 0;
  // The socket is closed. The owner must keep the connection until this call has returned.
  virtual void OnClosed(Connection& connection) = 0;
};

class Connection final : public TcpConnection, public SessionTransport {
 public:
  Connection(AcceptedSocket accepted, ConnectionTable& table, SessionId id,
             SessionServices& services, ConnectionOwner& owner);

  // Sends the Challenge and starts reading. Call once, after adding the connection to the table.
  void Start();
  void Flush() override;
  [[nodiscard]] std::string PeerAddress() const override { return peer(); }
  void OnTick();
  // The linger period has expired.
  void OnDeadline(std::int64_t /*now_ns*/) override { Close(); }
  [[nodiscard]] std::size_t BacklogBytes() const override { return session_.outbound().size(); }

  [[nodiscard]] Session& session() { return session_; }

 private:
  void OnReadable() override;
  void OnWritable() override;
  void OnClose() override;
  // Resumes reading once the customer's share has admitted the messages that were already read.
  void ContinueInput();
  // Writes until the queue is empty or the socket is full. False: the connection is broken.
  [[nodiscard]] bool WriteQueued();
  void BeginClosing();
  void EndSession();

  SessionServices& services_;
  ConnectionOwner& owner_;
  Session session_;
  bool is_blocked_ = false;  // the socket's send buffer is full
  bool session_ended_ = false;
  bool sending_shut_ = false;
};

}  // namespace lockstep
