// Extends ConnectionTable with what a loop's HTTP connections and WebSockets share: scratch buffers
// for use within one iteration, and the totals that have limits.
//
// Lifetime: outlives its connections.
// Threads: the loop thread, or any single thread after the loop has stopped.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "net/connection_table.h"
#include "net/io_thread.h"
#include "net/send_batch.h"
#include "net/web/http_date.h"
#include "net/web/request_parser.h"
#include "net/web/web_counters.h"
#include "net/web/web_limits.h"

namespace lockstep {

class WebSocketConnection;

class WebLoop final : public ConnectionTable {
 public:
  // `number` is the loop's index among the server's loops of the same kind.
  WebLoop(std::size_t number, IoThread& thread, const Clock& clock, const WebLimits& limits,
          WebCounters& counters);
  ~WebLoop();
  WebLoop(const WebLoop&) = delete;
  WebLoop& operator=(const WebLoop&) = delete;

  // Call on the loop thread.
  void StartTicking();

  // Sends each WebSocket its shutdown notice, also those that open later.
  void AnnounceShutdown();
  [[nodiscard]] bool is_ending() const { return is_ending_; }
  // Starts the closing handshake of each WebSocket.
  void CloseWebSockets();

  // Call after the loop has stopped.
  void CloseAll();

  // Flushes the connection at the end of this iteration, so that everything queued during the
  // iteration goes out in one system call.
  void FlushSoon(std::shared_ptr<WebSocketConnection> connection);
  // Calls the connection's OnWriteTime at `write_ns` on the system's monotonic clock.
  void FlushAt(std::int64_t write_ns, std::shared_ptr<WebSocketConnection> connection);

  [[nodiscard]] std::unique_ptr<RequestParser> TakeParser();
  void ReturnParser(std::unique_ptr<RequestParser> parser);

  // The scratch buffer for response headers.
  [[nodiscard]] std::string& head() { return head_; }
  // The value for the Date header. Valid until the next call.
  [[nodiscard]] std::string_view Date() { return date_.At(WallNs()); }

  // Updates a connection's count of buffered input from `held` to `now_held` bytes. Returns false
  // if the count grew beyond a small allowance and the loop's total is over the limit.
  [[nodiscard]] bool Hold(std::size_t& held, std::size_t now_held);
  // The part of the scratch buffer that one read may fill. It is small while the loop has buffered
  // much input, so that waiting requests stay in the kernel's socket buffers.
  [[nodiscard]] std::span<char> ReadRoom();
  // Reports the memory of an HTTP response that was not sent at once. May close any HTTP connection.
  void AddBacklog(std::size_t bytes);
  std::size_t outbound_bytes = 0;  // queued in all WebSockets

  [[nodiscard]] std::size_t number() const { return number_; }
  [[nodiscard]] const WebLimits& limits() const { return limits_; }
  [[nodiscard]] WebCounters& counters() { return counters_; }

 private:
  using Connections = std::vector<std::shared_ptr<WebSocketConnection>>;

  [[nodiscard]] Connections WebSockets() const;
  void FlushPending();
  void SendBatched(SendBatch& batch);

  const std::size_t number_;
  const WebLimits& limits_;
  WebCounters& counters_;
  Connections to_flush_;
  Connections flushing_;
  std::map<std::int64_t, Connections> waiting_;  // by write time; each entry has a timer
  std::optional<SendBatch> batch_;               // made on first use
  std::vector<WebSocketConnection*> batched_;    // in the order of batch_
  std::vector<std::unique_ptr<RequestParser>> spare_parsers_;
  std::string head_;
  HttpDate date_;
  bool is_ending_ = false;
  std::size_t held_bytes_ = 0;
  std::size_t unchecked_backlog_bytes_ = 0;  // added since the last ShedBacklog
};

}  // namespace lockstep
