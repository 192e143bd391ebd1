// One HTTP/1 connection. It responds to each request before reading the next, until either side
// closes it, a limit is exceeded or it upgrades to a WebSocket. Pipelined requests and large responses
// take turns with the other connections.
//
// Threads: the connection's trading loop only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "net/accepted_socket.h"
#include "net/tcp_connection.h"
#include "net/web/allowed_origins.h"
#include "net/web/request_parser.h"
#include "net/web/route_table.h"
#include "net/web/trusted_proxies.h"
#include "net/web/web_loop.h"
#include "net/web_handler.h"

namespace lockstep {

// What an HTTP connection needs from its server. Outlives the connections.
class HttpServices {
 public:
  virtual ~HttpServices() = default;
  [[nodiscard]] virtual const RouteTable& routes() const = 0;
  // If false, only /healthz, /leaderz and /metrics are served; other requests get 503.
  [[nodiscard]] virtual bool is_serving() const = 0;
  // If true, each connection closes after its next response.
  [[nodiscard]] virtual bool is_ending() const = 0;
  // Why the process is unhealthy; nullopt if it is healthy.
  [[nodiscard]] virtual std::optional<std::string> Trouble() const = 0;
  [[nodiscard]] virtual std::string HealthNotice() const = 0;
  // Why this node is not serving orders; nullopt if it is the leader and healthy.
  [[nodiscard]] virtual std::optional<std::string> WhyNotLeading() const = 0;
  // Returns a response that rejects the request, or nullopt to let it through.
  [[nodiscard]] virtual std::optional<HttpReply> Refuse(const HttpRequest& request) const = 0;
  [[nodiscard]] virtual bool MayReadMetrics(const HttpRequest& request) const = 0;
  [[nodiscard]] virtual std::string MetricsText() const = 0;
  [[nodiscard]] virtual const TrustedProxies& proxies() const = 0;
  [[nodiscard]] virtual const AllowedOrigins& origins() const = 0;
  // The trading loop on which most route handlers run.
  [[nodiscard]] virtual WebLoop& first_loop() = 0;
  // The stream loop for the next WebSocket.
  [[nodiscard]] virtual WebLoop& NextStreamLoop() = 0;
};

class HttpConnection final : public TcpConnection {
 public:
  HttpConnection(AcceptedSocket accepted, WebLoop& loop, HttpServices& services);

  void Start();
  void OnDeadline(std::int64_t now_ns) override;
  [[nodiscard]] std::size_t BacklogBytes() const override;

  // Called by the responder of the current request.
  void Respond(HttpReply reply, std::shared_ptr<const std::string> tail = nullptr);

 private:
  enum class State : std::uint8_t { kReading, kResponding, kWriting, kLingering };

  void OnReadable() override;
  void OnWritable() override;
  void OnClose() override;

  // Handles the requests in `bytes` for one turn, and buffers the rest.
  void Process(std::string_view bytes);
  void ProcessBuffered();
  [[nodiscard]] std::size_t ParseRequest(std::string_view bytes);
  // Buffers an incomplete request. Returns false and closes the connection if it exceeds a limit.
  [[nodiscard]] bool Buffer(std::string_view rest);
  // `rest`: the bytes after the request.
  void Dispatch(std::string_view rest);
  void Handle(const WebRoute& route);
  // Responds to a request that no route could serve, whatever its path.
  [[nodiscard]] bool RespondIfUnsupported(const ParsedRequest& request);
  [[nodiscard]] bool RespondToProbe(const ParsedRequest& request);
  void RespondWithMetrics(const ParsedRequest& request);
  [[nodiscard]] std::string ClientOf(const ParsedRequest& request) const;
  void UpgradeTo(const WebRoute& route, const ParsedRequest& request, std::string_view rest);
  void HandOver(const WebRoute& route, std::string response, std::string_view rest);
  // Rejects a malformed request and closes the connection.
  void Refuse(unsigned status, std::string_view cause);
  void WriteResponse(std::string_view head, std::string body);
  // Writes `front` and then `body`, a piece in each turn.
  void WriteInTurns(std::string front, std::shared_ptr<const std::string> body);
  void WritePiece();
  void OnWritten();
  void Linger();

  [[nodiscard]] WebLoop& loop() const { return loop_; }

  WebLoop& loop_;
  HttpServices& services_;
  std::unique_ptr<RequestParser> parser_;  // null between requests
  std::string buffered_;                   // bytes that no parser has consumed
  std::string unsent_front_;
  std::shared_ptr<const std::string> unsent_body_;  // null unless the state is kWriting
  std::size_t unsent_at_ = 0;                       // in unsent_body_
  std::int64_t written_ns_ = 0;  // when the peer last accepted bytes of the response
  std::size_t held_ = 0;         // buffered bytes charged to the loop
  std::size_t discarded_ = 0;
  State state_ = State::kReading;
  bool processing_ = false;  // Process is on the call stack
  bool keep_alive_ = true;
  bool is_http_1_1_ = true;
  bool is_head_ = false;
  bool any_origin_ = false;
  const bool is_proxy_;  // the peer is a trusted proxy
};

}  // namespace lockstep
