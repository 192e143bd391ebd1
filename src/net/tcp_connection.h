// One accepted connection on an event loop. Reads and writes are attempted immediately and never
// block; the loop notifies the connection when it can continue. A derived class implements the
// protocol.
//
// Lifetime: the loop's ConnectionTable owns the connection until it is closed.
// Threads: loop thread only.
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

  // Called by the table's timer when the deadline has passed.
  virtual void OnDeadline(std::int64_t now_ns) = 0;
  // Called after the loop has stopped. Closes the connection and runs any deferred cleanup now.
  virtual void CloseOnShutdown() { Close(); }
  // The bytes of unsent output, as ConnectionTable::ShedBacklog counts them.
  [[nodiscard]] virtual std::size_t BacklogBytes() const { return 0; }
  // Closes the connection immediately. Idempotent.
  void Close();
  [[nodiscard]] bool is_open() const { return open_; }
  // False if the connection was accepted over one of the port's limits.
  [[nodiscard]] bool has_slot() const { return slot_.granted(); }

 protected:
  enum class ReadState : std::uint8_t { kBytes, kNothing, kEnded };
  struct ReadResult {
    ReadState state;
    std::size_t bytes;
  };
  struct WriteResult {
    bool failed;
    std::size_t bytes;  // fewer than requested if the socket is full
  };

  virtual void OnReadable() = 0;
  virtual void OnWritable() = 0;
  // Called after the socket is closed. Must remove the connection from its table, now or later.
  virtual void OnClose() = 0;

  // After a read, AwaitReadable requests an OnReadable call as soon as more data is available.
  [[nodiscard]] ReadResult Read(std::span<char> into);
  void AwaitReadable();
  // After a short write, AwaitWritable requests an OnWritable call.
  [[nodiscard]] WriteResult Write(std::span<iovec> parts);
  void AwaitWritable();
  // Half-closes the connection: nothing more will be written.
  void ShutDownSending();
  // Transfers the socket to another owner and marks this connection as closed.
  [[nodiscard]] AcceptedSocket Release();

  // See ConnectionLimits::Slot::ChargeTo.
  [[nodiscard]] bool ChargeTo(std::string_view client) { return slot_.ChargeTo(client); }

  // See ListenerOptions::evicts.
  void SetHasSession(bool has_session) {
    has_session ? slot_.ForbidEviction() : slot_.AllowEviction(socket_.get());
  }

  void SetDeadline(std::int64_t monotonic_ns);
  [[nodiscard]] int descriptor() const { return socket_.get(); }
  [[nodiscard]] ConnectionTable& table() const { return table_; }
  [[nodiscard]] const std::string& peer() const { return peer_address_; }
  [[nodiscard]] TlsSession* tls() const { return tls_.get(); }
  [[nodiscard]] TlsSession::Progress ContinueHandshake();

 private:
  friend class ConnectionTable;  // deadline_ns_, index_, Attach, peer

  static constexpr std::size_t kNotInTable = SIZE_MAX;

  void Attach();
  void OnReady(Readiness ready) override;
  void ReadSoon();
  [[nodiscard]] ReadResult ReadSecure(std::span<char> into);
  [[nodiscard]] WriteResult WriteSecure(std::span<iovec> parts);

  ConnectionTable& table_;
  FileDescriptor socket_;
  std::string peer_address_;
  ConnectionSlot slot_;
  std::unique_ptr<TlsSession> tls_;  // null for plaintext
  std::int64_t deadline_ns_ = INT64_MAX;
  std::size_t index_ = kNotInTable;
  bool open_ = true;
  bool may_read_ = false;   // data may be pending that the loop will not report again
  bool has_ended_ = false;  // the loop will not report EOF again
  bool awaiting_readable_ = false;
  bool awaiting_writable_ = false;
};

}  // namespace lockstep
