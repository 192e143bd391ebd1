// A ByteStream over a real socket. The connection uses TCP, TLS, or a WebSocket on the node's HTTP
// port for clients that cannot reach the binary port.
//
// Read also responds to WebSocket pings, so call it at least once a minute.
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "client/byte_stream.h"
#include "net/client/client_socket.h"
#include "net/client/websocket_client.h"

namespace lockstep {

class SocketStream final : public ByteStream {
 public:
  // See ClientHost::Connect.
  [[nodiscard]] static Result<std::unique_ptr<ByteStream>> Begin(const std::string& address);

  [[nodiscard]] Result<std::size_t> Write(std::span<const std::byte> bytes) override;
  [[nodiscard]] Result<std::size_t> Read(std::span<std::byte> bytes) override;
  [[nodiscard]] int fd() const override { return socket_.descriptor(); }
  [[nodiscard]] bool HasUnsent() const override;
  [[nodiscard]] bool Wait(bool for_write, std::int64_t timeout_ms) const override;

 private:
  SocketStream(ClientSocket socket, std::string address)
      : socket_(std::move(socket)), address_(std::move(address)) {}

  // Continues to connect. Returns false if the server has not responded yet.
  [[nodiscard]] Result<bool> IsConnected();
  [[nodiscard]] Status Broken() const;  // the socket's error
  [[nodiscard]] Status Ended() const;   // why the WebSocket ended
  [[nodiscard]] Result<std::size_t> WriteSocket(std::string_view bytes);
  [[nodiscard]] Result<std::size_t> ReadSocket(std::span<char> bytes);
  // Writes as many of the WebSocket's queued bytes as the socket accepts.
  [[nodiscard]] Status Flush();
  [[nodiscard]] Result<std::size_t> ReadMessages(std::span<char> bytes);

  ClientSocket socket_;
  const std::string address_;
  std::optional<WebSocketClient> websocket_;
  std::string_view message_;  // the rest of the WebSocket's last message
  bool is_connected_ = false;
};

}  // namespace lockstep
