// A ClientSocket on an event loop, which moves the bytes of one protocol in both directions.
//
// Shape: the derived class is the protocol. After Begin it gets OnConnected once, OnReceived for
// bytes that arrive, and OnEnded once; nothing after Close. If a host has several addresses, each is
// tried in turn.
// Lifetime: owned by shared pointers; the owner keeps one until Close or OnEnded.
// Threads: the loop's.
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

  // The bytes are sent in order, once the server is connected.
  void Send(std::string_view bytes);
  // Of what was given to Send.
  [[nodiscard]] std::size_t unsent_bytes() const { return unsent_.size() - sent_; }

  virtual void OnConnected() = 0;
  virtual void OnReceived(std::string_view bytes) = 0;
  // The connection could not be made or has ended, and is closed.
  virtual void OnEnded() = 0;

  [[nodiscard]] IoThread& loop() const { return connector_.loop(); }
  [[nodiscard]] bool is_connected() const { return is_connected_; }
  // The server sends no more than what has arrived.
  [[nodiscard]] bool server_has_ended() const { return server_has_ended_; }
  // In OnEnded: the reason. kIoError: the connection has ended. Otherwise it was never made, and the
  // server has received nothing: kUnavailable, or kInvalidArgument for an unknown name.
  [[nodiscard]] const Status& end() const { return end_; }
  // In OnEnded: TLS has failed, or the server's certificate is not trusted.
  [[nodiscard]] bool is_refused() const { return socket_ && socket_->is_refused(); }

 private:
  void OnReady(Readiness ready) override;
  void OnBegun(Result<ClientSocket> socket);
  [[nodiscard]] bool Attach();
  // Goes on with connecting. True: the server is connected.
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
  std::size_t sent_ = 0;  // of unsent_
  Status end_;
  bool is_open_ = true;
  bool is_connected_ = false;
  bool server_has_ended_ = false;  // the loop does not repeat this
};

}  // namespace lockstep
