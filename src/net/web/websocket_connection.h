// One WebSocket on its loop. It passes messages to a session and sends the session's texts.
//
// It implements RFC 6455 itself, because Beast's stream needs one system call for each message.
// Here everything that one turn of the loop queues for a peer leaves in one gathered write, and
// SendNow needs no queue at all.
//
// Threads: the loop's; Open any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "net/accepted_socket.h"
#include "net/tcp_connection.h"
#include "net/throttle.h"
#include "net/web/request_parser.h"
#include "net/web/web_loop.h"
#include "net/web/websocket_queue.h"
#include "net/web_handler.h"
#include "net/websocket_reader.h"

namespace lockstep {

// A connection whose opening handshake was read and is not answered yet.
struct UpgradedConnection {
  AcceptedSocket connection;
  ParsedRequest request;
  std::string response;  // to the handshake
  std::string received;  // after the request
  WebSocketHandler* handler = nullptr;
  bool takes_bytes = false;
  std::uint32_t max_messages_per_second = 0;
};

class WebSocketConnection final : public TcpConnection, public WebSocketChannel {
 public:
  // Continues with the connection on `loop`.
  static void Open(WebLoop& loop, UpgradedConnection upgraded);

  WebSocketConnection(UpgradedConnection& upgraded, WebLoop& loop);
  ~WebSocketConnection() override;

  void Send(WebSocketText message) override;
  void SendNow(WebSocketText message) override;
  void Close(std::uint16_t code, std::string_view reason) override;
  [[nodiscard]] std::size_t queued_bytes() const override { return queue_.size(); }
  [[nodiscard]] std::string_view peer_address() const override { return peer(); }
  [[nodiscard]] std::size_t loop() const override { return loop_.number(); }

  // Writes the queue until it is empty or the socket is full.
  void Flush();
  void OnDeadline(std::int64_t now_ns) override;
  void EndWithLoop() override;

 private:
  enum class State : std::uint8_t {
    kOpen,
    kClosing,    // our close frame is queued or sent; the peer's has not arrived
    kLingering,  // both close frames were sent; waits until the peer closes the socket
  };

  void Start(UpgradedConnection upgraded);
  void OnReadable() override;
  void OnWritable() override;
  void OnClose() override;

  void Read(std::string received);
  // Handles the frames at the front of `bytes`; returns how many bytes were used.
  [[nodiscard]] std::size_t HandleFrames(std::span<char> bytes);
  void HandleFrame(const WebSocketReader::Result& frame);
  [[nodiscard]] bool Throttled(bool is_message, std::int64_t now_ns);
  void AnswerClose(WebSocketCode code);
  void BeginClose(WebSocketCode code, std::string_view reason, State next);
  void Queue(WebSocketOpcode opcode, std::string payload);
  void QueueChanged(std::size_t before);
  void EndSession();
  void ScheduleDeadline();
  WebLoop& loop_;
  const WebSocketOpcode message_opcode_;
  WebSocketReader reader_;
  WebSocketQueue queue_;
  std::unique_ptr<WebSocketSession> session_;
  std::string kept_;  // an incomplete frame
  std::size_t held_ = 0;
  Throttle messages_;
  Throttle frames_;
  State state_ = State::kOpen;
  bool flush_scheduled_ = false;
  bool blocked_ = false;  // the socket is full, or the handshake is not yet answered
  bool in_table_ = true;
  std::int64_t ends_at_ns_;
  std::int64_t ping_at_ns_;
  std::int64_t pong_due_ns_;
};

}  // namespace lockstep
