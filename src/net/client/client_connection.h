// Drives a ClientSocket on an event loop. A derived class implements the protocol.
//
// Shape: after Begin, the derived class receives OnConnected once, OnReceived for incoming bytes,
// and OnEnded once. There are no callbacks after Close. If a host has several addresses, each is
// tried in turn.
// Lifetime: held by shared_ptr; the owner keeps a reference until Close or OnEnded.
// Threads: loop thread only.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/status.h"
#include "net/address.h"
#include "net/client/client_socket.h"
#include "net/client/connector.h"
#include "net/io_thread.h"

namespace lockstep {

class ClientConnection : public ReadyHandler,
                         public std::enable_shared_from_this<ClientConnection> {
 public:
  ~ClientConnection() override = default;
  ClientConnection(const ClientConnection&) = delete;
  ClientConnection& operator=(const ClientConnection&) = delete;

  // OnEnded is never called before Begin has returned.
  void Begin(const Address& server);
  void Close();
  [[nodiscard]] bool is_open() const { return is_open_; }

 protected:
  explicit ClientConnection(Connector& connector) : connector_(connector) {}

  // Queues the bytes, which are sent in order once the connection is up.
  void Send(std::string_view bytes);
  // The number of bytes passed to Send that are still queued.
  [[nodiscard]] std::size_t unsent_bytes() const { return unsent_.size() - sent_; }

  virtual void OnConnected() = 0;
  virtual void OnReceived(std::string_view bytes) = 0;
  // Called after the connection has failed or ended, and the socket is closed.
  virtual void OnEnded() = 0;

  [[nodiscard]] IoThread& loop() const { return connector_.loop(); }
  [[nodiscard]] bool is_connected() const { return is_connected_; }
  // Whether the server has closed its side of the connection.
  [[nodiscard]] bool server_has_ended() const { return server_closed_; }
  // The reason, for use in OnEnded. kIoError: an established connection ended. Otherwise the server
  // has received nothing: kUnavailable, or kInvalidArgument for an unknown host name.
  [[nodiscard]] const Status& end() const { return end_; }
  // For use in OnEnded: whether TLS failed or the server's certificate is untrusted.
  [[nodiscard]] bool is_refused() const { return socket_ && socket_->is_refused(); }

 private:
  void OnReady(Readiness ready) override;
  void OnSocketCreated(Result<ClientSocket> socket);
  [[nodiscard]] bool Attach();
  // Advances the connection attempt. Returns true once connected.
  [[nodiscard]] bool Connect();
  void Write();
  void Read();
  // Reads what the server sent before the connection broke.
  void ReadToEnd();
  void End(Status why);
  void EndSoon(Status why);

  Connector& connector_;
  std::optional<ClientSocket> socket_;
  std::string unsent_;
  std::size_t sent_ = 0;  // offset into unsent_
  Status end_;
  bool is_open_ = true;
  bool is_secure_ = false;
  bool is_connected_ = false;
  bool server_closed_ = false;  // remembered, because the loop reports it only once
};

}  // namespace lockstep
