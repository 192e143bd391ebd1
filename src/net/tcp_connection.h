// One accepted connection on its loop. Reads and writes are tried at once and never block; the loop
// notifies the connection when there is more to do. A derived class gives the bytes their meaning.
//
// Lifetime: the loop's table holds it until it is closed.
// Threads: the loop's.
#pragma once

#include <sys/uio.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "net/accepted_socket.h"
#include "net/connection_table.h"
#include "net/io_thread.h"
#include "net/tls/tls_session.h"

namespace lockstep {

class TcpConnection : public std::enable_shared_from_this<TcpConnection>, private ReadyHandler {
 public:
  TcpConnection(AcceptedSocket accepted, ConnectionTable& table);
  ~TcpConnection() override;
  TcpConnection(const TcpConnection&) = delete;
  TcpConnection& operator=(const TcpConnection&) = delete;

  [[nodiscard]] std::int64_t deadline_ns() const { return deadline_ns_; }
  // Called by the table's tick when the deadline has passed.
  virtual void OnDeadline(std::int64_t now_ns) = 0;
  // The loop has ended: closes, and does at once what a close leaves for later.
  virtual void EndWithLoop() { Close(); }
  // Ends the connection at once. Idempotent.
  void Close();
  [[nodiscard]] bool is_open() const { return open_; }
  // False: accepted past a bound of the port.
  [[nodiscard]] bool has_place() const { return place_.granted(); }

 protected:
  enum class ReadState : std::uint8_t { kBytes, kNothing, kEnded };
  struct ReadResult {
    ReadState state;
    std::size_t bytes;
  };
  struct WriteResult {
    bool failed;
    std::size_t bytes;  // fewer than given: the socket takes no more now
  };

  virtual void OnReadable() = 0;
  virtual void OnWritable() = 0;
  // The socket has just been closed. Removes the connection from its table, now or later.
  virtual void OnClose() = 0;

  // After a read, AwaitReadable asks for OnReadable once there is more, which may be at once.
  [[nodiscard]] ReadResult Read(std::span<char> into);
  void AwaitReadable();
  // After a write that took fewer bytes than given, AwaitWritable asks for OnWritable.
  [[nodiscard]] WriteResult Write(std::span<iovec> parts);
  void AwaitWritable();
  // Tells the peer that no more will be written.
  void ShutDownSending();
  // Gives the socket to another owner; this connection is closed from here on.
  [[nodiscard]] AcceptedSocket Release();

  // See ConnectionPlace. `client`: numeric.
  [[nodiscard]] bool CountFor(std::string_view client) { return place_.CountFor(client); }

  void SetDeadline(std::int64_t monotonic_ns) { deadline_ns_ = monotonic_ns; }
  [[nodiscard]] ConnectionTable& table() const { return table_; }
  [[nodiscard]] const std::string& peer() const { return peer_address_; }
  [[nodiscard]] TlsSession* tls() const { return tls_.get(); }
  // Continues the handshake of tls().
  [[nodiscard]] TlsSession::Progress ShakeHands();

 private:
  friend class ConnectionTable;  // index_, Attach

  void Attach();
  void OnReady(Readiness ready) override;
  void ReadSoon();
  [[nodiscard]] ReadResult ReadSecure(std::span<char> into);
  [[nodiscard]] WriteResult WriteSecure(std::span<iovec> parts);

  ConnectionTable& table_;
  FileDescriptor socket_;
  std::string peer_address_;
  ConnectionPlace place_;
  std::unique_ptr<TlsSession> tls_;  // null: bytes travel as they are
  std::int64_t deadline_ns_ = INT64_MAX;
  std::size_t index_ = 0;
  bool open_ = true;
  bool may_read_ = false;   // there may be bytes of which the loop will not notify again
  bool has_ended_ = false;  // the loop will not notify of the end again
  bool awaiting_readable_ = false;
  bool awaiting_writable_ = false;
};

}  // namespace lockstep
