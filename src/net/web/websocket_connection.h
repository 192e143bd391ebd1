// One server-side WebSocket. It passes incoming messages to a session and sends the session's
// messages.
//
// It implements RFC 6455 directly, because Beast's stream needs one system call per message. Here,
// everything queued for a peer in one loop iteration goes out in one write, and SendNow bypasses
// the queue altogether.
//
// Threads: loop thread only, except that any thread may call Open.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "net/accepted_socket.h"
#include "net/send_batch.h"
#include "net/tcp_connection.h"
#include "net/throttle.h"
#include "net/web/request_parser.h"
#include "net/web/web_loop.h"
#include "net/web/websocket_queue.h"
#include "net/web_handler.h"
#include "net/websocket_reader.h"

namespace lockstep {

// A connection whose opening handshake has been read but not yet answered.
struct UpgradedConnection {
  AcceptedSocket connection;
  ParsedRequest request;
  std::string response;  // the handshake response
  std::string received;  // bytes that followed the request
  WebSocketHandler* handler = nullptr;
  bool is_binary = false;
  std::uint32_t max_messages_per_second = 0;
};

class WebSocketConnection final : public TcpConnection, public WebSocketChannel {
 public:
  // Moves the connection to `loop` and starts it there.
  static void Open(WebLoop& loop, UpgradedConnection upgraded);

  WebSocketConnection(UpgradedConnection& upgraded, WebLoop& loop);
  ~WebSocketConnection() override;

  void Send(WebSocketText message) override;
  void SendNow(WebSocketText message) override;
  void SendBy(WebSocketText message, std::int64_t write_ns) override;
  void Close(std::uint16_t code, std::string_view reason) override;
  [[nodiscard]] std::size_t queued_bytes() const override { return queue_.size(); }
  [[nodiscard]] std::string_view peer_address() const override { return peer(); }
  [[nodiscard]] std::size_t loop() const override { return loop_.number(); }

  // Carries out a scheduled flush. Copies the queue to `batch` if the bytes fit and need no
  // encryption, and returns true; OnBatchSent must then follow before any other call. Otherwise
  // writes the queue itself.
  [[nodiscard]] bool FlushInto(SendBatch& batch);
  void OnBatchSent(SendBatch::Outcome outcome);
  // Called at `write_ns`. Schedules a flush if a message from SendBy is due by then.
  void OnWriteTime(std::int64_t write_ns);
  void AnnounceShutdown();
  void OnDeadline(std::int64_t now_ns) override;
  void CloseOnShutdown() override;

 private:
  enum class State : std::uint8_t {
    kOpen,
    kClosing,    // our close frame is queued or sent; the peer's has not arrived
    kLingering,  // both sides have sent close frames; waiting for the peer's FIN
  };

  void Start(UpgradedConnection upgraded);
  void OnReadable() override;
  void OnWritable() override;
  void OnClose() override;

  void Read(std::string received);
  void AwaitTurn();
  [[nodiscard]] bool IsBackPressured() const;
  // Returns true, and begins to close, if too much is queued for the peer.
  [[nodiscard]] bool CloseIfSlow();
  // Handles the frames at the front of `bytes` for one turn; returns how many bytes were used.
  [[nodiscard]] std::size_t HandleFrames(std::span<char> bytes);
  void HandleFrame(const WebSocketReader::Result& frame);
  [[nodiscard]] bool Throttled(bool is_message, std::int64_t now_ns);
  void ReplyToClose(WebSocketCode code);
  void BeginClose(WebSocketCode code, std::string_view reason, State next);
  void Queue(WebSocketOpcode opcode, std::string payload);
  // Returns false if the connection is closing, or now closes because its peer is too slow.
  [[nodiscard]] bool QueueMessage(WebSocketText message);
  void QueueChanged(std::size_t before);
  void ScheduleFlush();
  // Writes the queue until it is empty or the socket is full.
  void Flush();
  void OnWritten(std::size_t bytes);
  [[nodiscard]] std::shared_ptr<WebSocketConnection> Self();
  void EndSession();
  void ScheduleDeadline();
  WebLoop& loop_;
  const WebSocketOpcode message_opcode_;
  WebSocketReader reader_;
  WebSocketQueue queue_;
  std::unique_ptr<WebSocketSession> session_;
  std::string buffered_;  // an incomplete frame, or frames that wait for their turn
  std::size_t held_ = 0;
  Throttle messages_;
  Throttle frames_;
  State state_ = State::kOpen;
  bool yields_ = false;  // HandleFrames has left frames for the next turn
  bool flush_scheduled_ = false;
  bool blocked_ = false;  // the socket is full, or the handshake is not yet answered
  bool in_table_ = true;
  std::int64_t write_ns_ = INT64_MAX;  // the earliest SendBy deadline since the last flush
  std::int64_t ends_at_ns_;
  std::int64_t ping_at_ns_;
  std::int64_t pong_due_ns_;
};

}  // namespace lockstep
