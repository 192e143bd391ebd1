#include "net/web/http_connection.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "base/ascii.h"
#include "base/counter.h"
#include "base/status.h"
#include "base/threads/turn_timer.h"
#include "net/discard_body.h"
#include "net/web/response_head.h"
#include "net/web/websocket_connection.h"
#include "net/web/websocket_handshake.h"

namespace lockstep {
namespace {

constexpr std::string_view kPlainText = "text/plain; charset=utf-8";
constexpr std::string_view kPrometheusText = "text/plain; version=0.0.4; charset=utf-8";
constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
// Binance's codes: DISCONNECTED and UNAUTHORIZED.
constexpr int kCodeUnavailable = -1001;
constexpr int kCodeUnauthorized = -1002;
// A peer that sends more than this after the final response is not going to read it.
constexpr std::size_t kMaxDiscarded = std::size_t{1} << 20U;
// The kernel copies this much in about one turn.
constexpr std::size_t kResponsePieceBytes = std::size_t{256} << 10U;

std::shared_ptr<const std::string> ShareLongBody(std::string body) {
  return {new std::string(std::move(body)), [](std::string* unused) {
            DiscardBody(std::move(*unused));
            delete unused;
          }};
}

class Responder final : public HttpResponder {
 public:
  // `owner_loop` is the connection's loop, if the handler runs on a different one.
  explicit Responder(std::weak_ptr<HttpConnection> connection, IoThread* owner_loop = nullptr)
      : connection_(std::move(connection)), owner_loop_(owner_loop) {}
  ~Responder() override {
    if (!connection_.expired()) {
      Send(MakeErrorReply(500, kCodeUnknown, "The handler sent no response."));
    }
  }
  Responder(const Responder&) = delete;
  Responder& operator=(const Responder&) = delete;

  void Send(HttpReply reply) override {
    if (owner_loop_ != nullptr) {
      SendOnOwnerLoop(std::move(reply));
    } else if (const auto connection = std::exchange(connection_, {}).lock()) {
      connection->Respond(std::move(reply));
    } else {
      DiscardBody(std::move(reply.body));
    }
  }
  void SendWithTail(HttpReply reply, const std::shared_ptr<const std::string>& tail) override {
    if (owner_loop_ != nullptr) {
      HttpResponder::SendWithTail(std::move(reply), tail);
    } else if (const auto connection = std::exchange(connection_, {}).lock()) {
      connection->Respond(std::move(reply), tail);
    }
  }

 private:
  // Does not lock the weak pointer here, because the connection must be destroyed on its own loop.
  // That loop lives at least as long as the connection.
  void SendOnOwnerLoop(HttpReply reply) {
    if (auto connection = std::exchange(connection_, {}); !connection.expired()) {
      owner_loop_->Post([connection = std::move(connection), reply = std::move(reply)]() mutable {
        if (const auto alive = connection.lock()) {
          alive->Respond(std::move(reply));
        }
      });
    }
  }

  std::weak_ptr<HttpConnection> connection_;
  IoThread* const owner_loop_;
};

HttpReply PlainText(unsigned status, std::string text) {
  HttpReply reply;
  reply.status = status;
  reply.body = std::move(text);
  reply.content_type = kPlainText;
  return reply;
}

// Browsers send some orders without a preflight, and hide the response unless the server lets the
// page read it. The user would then place the order again. An allowed page may therefore send any
// request and read any response, and any other page can read that nothing was done. Browsers attach
// no cookies or passwords here, so a page can do only what its own key or token allows.
HttpReply Preflight() {
  HttpReply reply;
  reply.status = 204;
  reply.headers = {{"Allow", "GET, HEAD, POST, PUT, DELETE, OPTIONS"},
                   {"Access-Control-Allow-Methods", "GET, HEAD, POST, PUT, DELETE"},
                   // Libraries add their own headers; "*" covers every header except Authorization.
                   {"Access-Control-Allow-Headers",
                    "X-MBX-APIKEY, Authorization, X-MBX-TIME-UNIT, Content-Type, *"},
                   {"Access-Control-Max-Age", "86400"}};
  return reply;
}

// Whether the response gets CORS headers. Responses to reads get them even without an Origin,
// because a cache may later serve them to a page.
bool NeedsCorsHeaders(const HttpRequest& request) {
  const bool is_read = request.method() == HttpMethod::kGet;
  return request.path() != "/metrics" && (is_read || !request.Header("Origin").empty());
}

HttpReply OriginForbidden() {
  return MakeErrorReply(403, kCodeUnauthorized,
                        "Nothing was done: pages of this origin may only read public data here "
                        "(allowed_origins).");
}

HttpReply MethodNotAllowed() {
  HttpReply reply = PlainText(405, "Only GET and HEAD are allowed.\n");
  reply.headers = {{"Allow", "GET, HEAD"}};
  return reply;
}

HttpReply TooManyConnections() {
  return MakeErrorReply(503, kCodeUnavailable, "Too many connections.");
}

HttpReply UpgradeRequired(std::string_view text) {
  HttpReply reply = MakeErrorReply(426, kCodeUnknown, text);
  reply.headers = {{"Upgrade", "websocket"}, {"Connection", "Upgrade"}};
  return reply;
}

}  // namespace

HttpConnection::HttpConnection(AcceptedSocket accepted, WebLoop& loop, HttpServices& services)
    : TcpConnection(std::move(accepted), loop),
      loop_(loop),
      services_(services),
      is_proxy_(services.proxies().Trusts(peer())) {}

void HttpConnection::Start() {
  SetDeadline(loop().NowNs() + loop().limits().request_timeout_ns);
  // The first request usually arrives together with the connection.
  OnReadable();
}

void HttpConnection::OnDeadline(std::int64_t) {
  if (state_ != State::kLingering) {
    Count(loop().counters().timeouts);
  }
  Close();
}

// The connections that share a body each count their part of it.
std::size_t HttpConnection::BacklogBytes() const {
  const auto owners = static_cast<std::size_t>(unsent_body_.use_count());
  return owners == 0 ? 0 : unsent_front_.size() + unsent_body_->size() / owners;
}

void HttpConnection::OnClose() {
  unsent_body_.reset();
  parser_.reset();
  static_cast<void>(loop().Hold(held_, 0));
  loop().Remove(*this);
}

// ---- input ----

void HttpConnection::OnReadable() {
  const ReadResult read = Read(loop().ReadRoom());
  if (read.state == ReadState::kEnded) {
    Close();
    return;
  }
  if (read.state == ReadState::kNothing) {
    AwaitReadable();
    return;
  }
  if (state_ == State::kLingering) {
    discarded_ += read.bytes;
    discarded_ > kMaxDiscarded ? Close() : AwaitReadable();
    return;
  }
  const std::string_view bytes(loop().scratch().data(), read.bytes);
  if (buffered_.empty()) {
    Process(bytes);
  } else {
    buffered_ += bytes;
    ProcessBuffered();
  }
}

void HttpConnection::ProcessBuffered() {
  const std::string bytes = std::exchange(buffered_, {});
  Process(bytes);
}

void HttpConnection::Process(std::string_view bytes) {
  processing_ = true;
  const TurnTimer turn;
  bool yields = false;
  while (!yields && state_ == State::kReading && is_open() && !bytes.empty()) {
    bytes.remove_prefix(ParseRequest(bytes));
    if (parser_ && parser_->state() == RequestParser::State::kNeedsMore) {
      break;
    }
    yields = !bytes.empty() && turn.IsOver();
  }
  processing_ = false;
  if (!is_open() || state_ == State::kLingering) {
    return;
  }
  if (!Buffer(bytes) || state_ != State::kReading) {
    return;
  }
  if (yields) {
    loop().thread().Defer([self = shared_from_this(), this] { ProcessBuffered(); });
  } else {
    AwaitReadable();
  }
}

std::size_t HttpConnection::ParseRequest(std::string_view bytes) {
  const bool is_first_part = !parser_;
  if (is_first_part) {
    parser_ = loop().TakeParser();
  }
  const std::size_t consumed = parser_->Feed(bytes);
  switch (parser_->state()) {
    case RequestParser::State::kComplete:
      Dispatch(bytes.substr(consumed));
      if (parser_) {
        loop().ReturnParser(std::move(parser_));
      }
      break;
    case RequestParser::State::kBad:
      Refuse(parser_->bad_status(), parser_->bad_cause());
      break;
    case RequestParser::State::kNeedsMore:
      if (!parser_->has_begun() && consumed == bytes.size()) {
        loop().ReturnParser(std::move(parser_));  // after an empty line, the connection is idle
        break;
      }
      if (is_first_part) {
        SetDeadline(loop().NowNs() + loop().limits().request_timeout_ns);
      }
      if (parser_->ConsumeExpectContinue()) {
        iovec part{.iov_base = const_cast<char*>(kContinue.data()), .iov_len = kContinue.size()};
        if (Write(std::span(&part, 1)).bytes != kContinue.size()) {
          Close();  // the peer has not read earlier responses
        }
      }
      break;
  }
  return consumed;
}

bool HttpConnection::Buffer(std::string_view rest) {
  // No other limit covers chunk extensions and trailers.
  if (parser_ && rest.size() > loop().limits().max_header_bytes + loop().scratch().size()) {
    Refuse(431, "The header is too large.");
    return false;
  }
  buffered_.assign(rest);
  if (!loop().Hold(held_, buffered_.capacity() + (parser_ ? parser_->held_bytes() : 0))) {
    Count(loop().counters().held_over_bound);
    Close();
    return false;
  }
  return true;
}

// ---- dispatch ----

void HttpConnection::Dispatch(std::string_view rest) {
  if (is_proxy_) {
    parser_->SetOrigin(ClientOf(parser_->request()), loop().WallNs(), loop().number());
  } else {
    parser_->SetOrigin(peer(), loop().WallNs(), loop().number());
  }
  const ParsedRequest& request = parser_->request();
  Count(loop().counters().requests);
  state_ = State::kResponding;
  SetDeadline(loop().NowNs() + loop().limits().response_timeout_ns);
  is_http_1_1_ = request.is_http_1_1();
  is_head_ = request.is_head();
  any_origin_ = false;
  // A connection over the limit gets only one response.
  keep_alive_ = request.keep_alive() && has_slot();
  if (RespondIfUnsupported(request) || RespondToProbe(request)) {
    return;
  }
  if (!services_.origins().Admits(request)) {
    any_origin_ = request.method() != HttpMethod::kOptions;  // deny the preflight
    Respond(OriginForbidden());
    return;
  }
  const WebRoute* route = services_.routes().Find(request.path());
  // Respond before checking rate limits, because a page cannot see why its preflight failed.
  if ((route != nullptr || request.path() == "*") && has_slot() &&
      request.method() == HttpMethod::kOptions) {
    any_origin_ = true;
    Respond(Preflight());
    return;
  }
  any_origin_ = NeedsCorsHeaders(request);
  if (auto rejection = services_.Refuse(request)) {
    Respond(std::move(*rejection));
    return;
  }
  if (request.path() == "/metrics") {
    RespondWithMetrics(request);
    return;
  }
  const bool serves = services_.is_serving() || (route != nullptr && route->always_serves);
  if ((!has_slot() && (route == nullptr || !route->is_reserved)) || !serves) {
    Respond(has_slot()
                ? MakeErrorReply(503, kCodeUnavailable,
                                 "The exchange is not serving: it is starting or shutting down.")
                : TooManyConnections());
  } else if (route == nullptr) {
    Respond(MakeErrorReply(404, kCodeUnknown, "There is nothing at this path."));
  } else if (route->websocket != nullptr && IsWebSocketUpgrade(request)) {
    UpgradeTo(*route, request, rest);
  } else if (route->http != nullptr) {
    Handle(*route);
  } else {
    Respond(UpgradeRequired("This path is for WebSockets."));
  }
}

void HttpConnection::Handle(const WebRoute& route) {
  const auto self = std::static_pointer_cast<HttpConnection>(shared_from_this());
  WebLoop& first = services_.first_loop();
  if (route.on_each_loop || &first == &loop()) {
    route.http->Handle(parser_->request(), std::make_shared<Responder>(self));
    return;
  }
  first.thread().Post([handler = route.http,
                       request = std::make_shared<const ParsedRequest>(parser_->TakeRequest()),
                       responder = std::make_shared<Responder>(self, &loop().thread())] {
    handler->Handle(*request, responder);
  });
}

bool HttpConnection::RespondIfUnsupported(const ParsedRequest& request) {
  if (!request.has_valid_host()) {
    Refuse(400, "The request's Host headers differ.");
    return true;
  }
  const std::string scheme = LowerCase(request.scheme());
  const bool needs_tls = scheme == "https" || scheme == "wss";
  if (request.method() == HttpMethod::kOther) {
    keep_alive_ = false;  // the bytes after a CONNECT are not HTTP
    Respond(MakeErrorReply(501, kCodeUnknown,
                           "Only GET, HEAD, POST, PUT, DELETE and OPTIONS are supported."));
  } else if (!scheme.empty() && scheme != "http" && scheme != "ws" && !needs_tls) {
    Respond(MakeErrorReply(421, kCodeUnknown, "The URL's scheme must be http or https."));
  } else if (needs_tls && tls() == nullptr && !is_proxy_) {
    Respond(MakeErrorReply(421, kCodeUnknown, "This port has no TLS: use http:// or ws://."));
  } else if (request.method() == HttpMethod::kPut && !request.Header("Content-Range").empty()) {
    Respond(MakeErrorReply(400, kCodeUnknown, "A PUT with Content-Range is not supported."));
  } else {
    return false;
  }
  return true;
}

bool HttpConnection::RespondToProbe(const ParsedRequest& request) {
  const bool leader = request.path() == "/leaderz";
  if (!leader && request.path() != "/healthz") {
    return false;
  }
  if (request.method() != HttpMethod::kGet) {
    Respond(MethodNotAllowed());
    return true;
  }
  const std::optional<std::string> trouble =
      leader ? services_.WhyNotLeading() : services_.Trouble();
  Respond(trouble ? PlainText(503, *trouble + "\n")
                  : PlainText(200, leader ? "leader\n" : "ok\n" + services_.HealthNotice()));
  return true;
}

void HttpConnection::RespondWithMetrics(const ParsedRequest& request) {
  if (request.method() != HttpMethod::kGet) {
    Respond(MethodNotAllowed());
    return;
  }
  if (!services_.MayReadMetrics(request)) {
    Respond(MakeErrorReply(403, kCodeUnauthorized,
                           "Metrics are for operators and for the internal_addresses."));
    return;
  }
  HttpReply reply = PlainText(200, services_.MetricsText());
  reply.content_type = kPrometheusText;
  Respond(std::move(reply));
}

std::string HttpConnection::ClientOf(const ParsedRequest& request) const {
  return services_.proxies().ClientOf(peer(), request.CombinedHeader("X-Forwarded-For"));
}

void HttpConnection::UpgradeTo(const WebRoute& route, const ParsedRequest& request,
                               std::string_view rest) {
  if (auto rejection = route.websocket->Refuse(request)) {
    Respond(std::move(*rejection));
    return;
  }
  auto accepted = AcceptWebSocket(request, loop().Date());
  if (accepted && is_proxy_ && !ChargeTo(request.peer_address())) {
    Respond(TooManyConnections());
    return;
  }
  if (accepted) {
    HandOver(route, std::move(*accepted), rest);
    return;
  }
  const std::string& cause = accepted.error().message();
  HttpReply reply = accepted.error().code() == StatusCode::kUnimplemented
                        ? UpgradeRequired(cause)
                        : MakeErrorReply(400, kCodeUnknown, cause);
  reply.headers.emplace_back("Sec-WebSocket-Version", "13");
  Respond(std::move(reply));
}

void HttpConnection::HandOver(const WebRoute& route, std::string response, std::string_view rest) {
  ParsedRequest request = parser_->TakeRequest();
  WebLoop& trading = route.on_each_loop ? loop() : services_.first_loop();
  WebLoop& to = route.websocket_loop == WebLoopName::kStream ? services_.NextStreamLoop() : trading;
  AcceptedSocket connection = Release();
  connection.peer_address = request.peer_address();  // the client's address, even via a proxy
  WebSocketConnection::Open(to, {.connection = std::move(connection),
                                 .request = std::move(request),
                                 .response = std::move(response),
                                 .received = std::string(rest),
                                 .handler = route.websocket,
                                 .is_binary = route.is_binary,
                                 .max_messages_per_second = route.max_messages_per_second});
}

void HttpConnection::Refuse(unsigned status, std::string_view cause) {
  Count(loop().counters().malformed);
  state_ = State::kResponding;
  keep_alive_ = false;
  is_head_ = parser_->request().is_head();
  parser_.reset();
  Respond(MakeErrorReply(status, kCodeUnknown, cause));
}

// ---- output ----

void HttpConnection::Respond(HttpReply reply, std::shared_ptr<const std::string> tail) {
  if (!is_open() || state_ != State::kResponding) {
    return;
  }
  WebCounters& counters = loop().counters();
  Count(reply.status < 300   ? counters.responses_2xx
        : reply.status < 400 ? counters.responses_3xx
        : reply.status < 500 ? counters.responses_4xx
                             : counters.responses_5xx);
  keep_alive_ = keep_alive_ && !reply.close && !services_.is_ending();
  std::string& head = loop().head();
  head.clear();
  AppendResponseHead(head, reply,
                     {.is_http_1_1 = is_http_1_1_,
                      .keep_alive = keep_alive_,
                      .any_origin = any_origin_,
                      .date = loop().Date(),
                      .tail_bytes = tail == nullptr ? 0 : tail->size()});
  if (is_head_ || !HasContent(reply.status)) {
    WriteResponse(head, {});
  } else if (tail != nullptr) {
    WriteInTurns(head + reply.body, std::move(tail));
  } else if (reply.body.size() > kResponsePieceBytes) {
    WriteInTurns(head, ShareLongBody(std::move(reply.body)));
  } else {
    WriteResponse(head, std::move(reply.body));
  }
}

void HttpConnection::WriteResponse(std::string_view head, std::string body) {
  std::array<iovec, 2> parts = {iovec{const_cast<char*>(head.data()), head.size()},
                                iovec{body.data(), body.size()}};
  const WriteResult written = Write(parts);
  if (written.failed) {
    Close();
    return;
  }
  if (written.bytes == head.size() + body.size()) {
    OnWritten();
    return;
  }
  const std::size_t of_head = std::min(written.bytes, head.size());
  WriteInTurns(std::string(head.substr(of_head)),
               std::make_shared<const std::string>(body.substr(written.bytes - of_head)));
}

void HttpConnection::WriteInTurns(std::string front, std::shared_ptr<const std::string> body) {
  unsent_front_ = std::move(front);
  unsent_body_ = std::move(body);
  unsent_at_ = 0;
  written_ns_ = loop().NowNs();
  state_ = State::kWriting;
  OnWritable();
  loop().AddBacklog(BacklogBytes());
}

void HttpConnection::OnWritable() {
  SetDeadline(INT64_MAX);  // the wait for a turn is not the client's fault
  loop().thread().Defer([self = shared_from_this(), this] {
    if (is_open()) {
      WritePiece();
    }
  });
}

void HttpConnection::WritePiece() {
  const std::string_view piece =
      std::string_view(*unsent_body_).substr(unsent_at_, kResponsePieceBytes);
  std::array<iovec, 2> parts = {iovec{unsent_front_.data(), unsent_front_.size()},
                                iovec{const_cast<char*>(piece.data()), piece.size()}};
  const std::size_t offered = unsent_front_.size() + piece.size();
  const WriteResult written = Write(parts);
  if (written.failed) {
    Close();
    return;
  }
  const std::size_t of_front = std::min(written.bytes, unsent_front_.size());
  unsent_front_.erase(0, of_front);
  unsent_at_ += written.bytes - of_front;
  if (written.bytes > 0) {
    written_ns_ = loop().NowNs();
  }
  if (written.bytes < offered) {
    SetDeadline(written_ns_ + loop().limits().write_timeout_ns);
    AwaitWritable();
  } else if (unsent_at_ < unsent_body_->size()) {
    OnWritable();
  } else {
    unsent_body_.reset();
    OnWritten();
  }
}

void HttpConnection::OnWritten() {
  if (!keep_alive_) {
    Linger();
    return;
  }
  state_ = State::kReading;
  SetDeadline(loop().NowNs() + loop().limits().idle_timeout_ns);
  if (processing_) {
    return;  // Process continues with the next request
  }
  if (buffered_.empty()) {
    AwaitReadable();
    return;
  }
  // Posted, because this may run while another connection's request is being handled.
  loop().thread().Post([self = shared_from_this(), this] {
    if (is_open() && state_ == State::kReading) {
      ProcessBuffered();
    }
  });
}

void HttpConnection::Linger() {
  state_ = State::kLingering;
  buffered_ = {};
  static_cast<void>(loop().Hold(held_, 0));
  ShutDownSending();
  SetDeadline(loop().NowNs() + loop().limits().linger_ns);
  AwaitReadable();
}

}  // namespace lockstep
