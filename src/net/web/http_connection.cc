#include "net/web/http_connection.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/counter.h"
#include "base/status.h"
#include "net/accepted_socket.h"
#include "net/tcp_connection.h"
#include "net/web/request_parser.h"
#include "net/web/response_head.h"
#include "net/web/route_table.h"
#include "net/web/web_loop.h"
#include "net/web/websocket_connection.h"
#include "net/web/websocket_handshake.h"
#include "net/web_handler.h"

namespace lockstep {
namespace {

constexpr std::string_view kPlainText = "text/plain; charset=utf-8";
constexpr std::string_view kPrometheusText = "text/plain; version=0.0.4; charset=utf-8";
constexpr std::string_view kContinue = "HTTP/1.1 100 Continue\r\n\r\n";
// Binance's codes: DISCONNECTED, UNKNOWN and UNAUTHORIZED.
constexpr int kCodeUnavailable = -1001;
constexpr int kCodeUnknown = -1000;
constexpr int kCodeUnauthorized = -1002;
// A peer that sends more than this after our last answer does not read that answer.
constexpr std::size_t kMaxDiscarded = std::size_t{1} << 20U;

class Responder final : public HttpResponder {
 public:
  // `home`: the connection's loop, if the handler runs on another one.
  explicit Responder(std::weak_ptr<HttpConnection> connection, IoThread* home = nullptr)
      : connection_(std::move(connection)), home_(home) {}
  ~Responder() override { Send(MakeErrorReply(500, kCodeUnknown, "no answer was made")); }
  Responder(const Responder&) = delete;
  Responder& operator=(const Responder&) = delete;

  void Send(HttpReply reply) override {
    if (home_ != nullptr) {
      SendHome(std::move(reply));
    } else if (const auto connection = std::exchange(connection_, {}).lock()) {
      connection->Answer(std::move(reply));
    }
  }

 private:
  // Does not lock the pointer here: the connection must end on its own loop. While it exists, so
  // does that loop.
  void SendHome(HttpReply reply) {
    if (auto connection = std::exchange(connection_, {}); !connection.expired()) {
      home_->Post([connection = std::move(connection), reply = std::move(reply)]() mutable {
        if (const auto alive = connection.lock()) {
          alive->Answer(std::move(reply));
        }
      });
    }
  }

  std::weak_ptr<HttpConnection> connection_;
  IoThread* const home_;
};

HttpReply PlainText(unsigned status, std::string text) {
  HttpReply reply;
  reply.status = status;
  reply.body = std::move(text);
  reply.content_type = kPlainText;
  return reply;
}

// Browsers send some orders without a preflight, and hide the answer unless the server lets the
// page read it. The page's user would then place the order again. So an allowed page may send every
// request and read every answer, and any other page reads that nothing was done. Browsers add no
// cookies or passwords to requests here, so a page can only do what its own key or token allows.
HttpReply Preflight() {
  HttpReply reply;
  reply.status = 204;
  reply.headers = {{"Allow", "GET, HEAD, POST, PUT, DELETE, OPTIONS"},
                   {"Access-Control-Allow-Methods", "GET, HEAD, POST, PUT, DELETE"},
                   // Libraries add their own fields; "*" means all fields but Authorization.
                   {"Access-Control-Allow-Headers",
                    "X-MBX-APIKEY, Authorization, X-MBX-TIME-UNIT, Content-Type, *"},
                   {"Access-Control-Max-Age", "86400"}};
  return reply;
}

// Whether pages get permission to read the answer. Answers to reads have it even if the request had
// no Origin, because a cache may give them to a page later.
bool IsForPages(const HttpRequest& request) {
  const bool is_read =
      request.method() == HttpMethod::kGet || request.method() == HttpMethod::kHead;
  return request.path() != "/metrics" && (is_read || !request.Header("Origin").empty());
}

HttpReply NotForThisPage() {
  return MakeErrorReply(403, kCodeUnauthorized,
                        "Nothing was done: pages of this origin may only read public data here "
                        "(allowed_origins).");
}

HttpReply ReadOnly() {
  HttpReply reply = PlainText(405, "GET and HEAD alone\n");
  reply.headers = {{"Allow", "GET, HEAD"}};
  return reply;
}

HttpReply TooManyConnections() {
  return MakeErrorReply(503, kCodeUnavailable, "Too many connections.");
}

std::string_view TextOfRefusal(unsigned status) {
  switch (status) {
    case 413:
      return "The body is too large.";
    case 431:
      return "The header is too large.";
    case 505:
      return "HTTP/1.0 or HTTP/1.1.";
    default:
      return "This is not HTTP.";
  }
}

}  // namespace

HttpConnection::HttpConnection(AcceptedSocket accepted, WebLoop& loop, HttpServices& services)
    : TcpConnection(std::move(accepted), loop),
      loop_(loop),
      services_(services),
      is_of_proxy_(services.proxies().Trusts(peer())) {}

void HttpConnection::Start() {
  SetDeadline(loop().NowNs() + loop().limits().request_timeout_ns);
  // The first request has usually arrived together with the connection.
  OnReadable();
}

void HttpConnection::OnDeadline(std::int64_t) {
  if (state_ != State::kLingering) {
    Count(loop().counters().timeouts);
  }
  Close();
}

void HttpConnection::OnClose() {
  parser_.reset();
  static_cast<void>(loop().Hold(held_, 0));
  loop().Remove(*this);
}

// ---- in ----

void HttpConnection::OnReadable() {
  const ReadResult read = Read(loop().scratch());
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
  if (kept_.empty()) {
    Process(bytes);
  } else {
    kept_ += bytes;
    ProcessKept();
  }
}

void HttpConnection::ProcessKept() {
  const std::string bytes = std::exchange(kept_, {});
  Process(bytes);
}

void HttpConnection::Process(std::string_view bytes) {
  processing_ = true;
  while (state_ == State::kReading && is_open() && !bytes.empty()) {
    bytes.remove_prefix(TakeRequest(bytes));
    if (parser_ && parser_->state() == RequestParser::State::kNeedsMore) {
      break;
    }
  }
  processing_ = false;
  if (!is_open() || state_ == State::kLingering) {
    return;
  }
  if (Keep(bytes) && state_ == State::kReading) {
    AwaitReadable();
  }
}

std::size_t HttpConnection::TakeRequest(std::string_view bytes) {
  const bool is_first_part = !parser_;
  if (is_first_part) {
    parser_ = loop().TakeParser();
  }
  const std::size_t taken = parser_->Feed(bytes);
  switch (parser_->state()) {
    case RequestParser::State::kComplete:
      Dispatch(bytes.substr(taken));
      if (parser_) {
        loop().ReturnParser(std::move(parser_));
      }
      break;
    case RequestParser::State::kBad:
      Refuse(parser_->bad_status());
      break;
    case RequestParser::State::kNeedsMore:
      if (is_first_part) {
        SetDeadline(loop().NowNs() + loop().limits().request_timeout_ns);
      }
      if (parser_->TakeExpectation()) {
        iovec part{.iov_base = const_cast<char*>(kContinue.data()), .iov_len = kContinue.size()};
        if (Write(std::span(&part, 1)).bytes != kContinue.size()) {
          Close();  // it has not read earlier answers
        }
      }
      break;
  }
  return taken;
}

bool HttpConnection::Keep(std::string_view rest) {
  // No other bound covers chunk extensions and trailers.
  if (parser_ && rest.size() > loop().limits().max_header_bytes + loop().scratch().size()) {
    Refuse(431);
    return false;
  }
  kept_.assign(rest);
  if (!loop().Hold(held_, kept_.capacity() + (parser_ ? parser_->held_bytes() : 0))) {
    Count(loop().counters().held_over_bound);
    Close();
    return false;
  }
  return true;
}

// ---- what a request means ----

void HttpConnection::Dispatch(std::string_view rest) {
  if (is_of_proxy_) {
    parser_->SetOrigin(ClientOf(parser_->request()), loop().WallNs(), loop().number());
  } else {
    parser_->SetOrigin(peer(), loop().WallNs(), loop().number());
  }
  const ParsedRequest& request = parser_->request();
  Count(loop().counters().requests);
  state_ = State::kAnswering;
  SetDeadline(loop().NowNs() + loop().limits().response_timeout_ns);
  is_http_1_1_ = request.is_http_1_1();
  is_head_ = request.method() == HttpMethod::kHead;
  any_origin_ = false;
  // Past the bound of connections each connection gets one answer.
  keep_alive_ = request.keep_alive() && has_place();
  if (!request.has_known_version()) {
    Refuse(505);
    return;
  }
  if (AnswerProbe(request)) {
    return;
  }
  if (!services_.origins().Admits(request)) {
    any_origin_ = request.method() != HttpMethod::kOptions;  // a preflight gives no permission
    Answer(NotForThisPage());
    return;
  }
  const WebRoute* route = services_.routes().Find(request.path());
  // Before the limits are checked, because a page cannot read why its preflight was refused.
  if (route != nullptr && has_place() && request.method() == HttpMethod::kOptions) {
    any_origin_ = true;
    Answer(Preflight());
    return;
  }
  any_origin_ = IsForPages(request);
  if (auto refused = services_.Refuse(request)) {
    Answer(std::move(*refused));
    return;
  }
  if (request.path() == "/metrics") {
    AnswerMetrics(request);
    return;
  }
  const bool serves = services_.is_serving() || (route != nullptr && route->always_serves);
  if (!has_place() || !serves) {
    Answer(has_place() ? MakeErrorReply(503, kCodeUnavailable,
                                        "The exchange is not serving yet or any more.")
                       : TooManyConnections());
  } else if (route == nullptr) {
    Answer(MakeErrorReply(404, kCodeUnknown, "There is nothing at this path."));
  } else if (route->websocket != nullptr && AsksForWebSocket(request)) {
    UpgradeTo(*route, request, rest);
  } else if (route->http != nullptr) {
    Handle(*route);
  } else {
    HttpReply reply = MakeErrorReply(426, kCodeUnknown, "This path is for WebSockets.");
    reply.headers = {{"Upgrade", "websocket"}};
    Answer(std::move(reply));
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

bool HttpConnection::AnswerProbe(const ParsedRequest& request) {
  const bool leader = request.path() == "/leaderz";
  if (!leader && request.path() != "/healthz") {
    return false;
  }
  if (request.method() != HttpMethod::kGet && !is_head_) {
    Answer(ReadOnly());
    return true;
  }
  const std::optional<std::string> trouble =
      leader ? services_.WhyNotLeading() : services_.Trouble();
  Answer(trouble ? PlainText(503, *trouble + "\n") : PlainText(200, leader ? "leader\n" : "ok\n"));
  return true;
}

void HttpConnection::AnswerMetrics(const ParsedRequest& request) {
  if (request.method() != HttpMethod::kGet && !is_head_) {
    Answer(ReadOnly());
    return;
  }
  HttpReply reply = PlainText(200, services_.MetricsText());
  reply.content_type = kPrometheusText;
  Answer(std::move(reply));
}

std::string HttpConnection::ClientOf(const ParsedRequest& request) const {
  return services_.proxies().ClientOf(peer(), request.AllOf("X-Forwarded-For"));
}

void HttpConnection::UpgradeTo(const WebRoute& route, const ParsedRequest& request,
                               std::string_view rest) {
  if (auto refused = route.websocket->Refuse(request)) {
    Answer(std::move(*refused));
    return;
  }
  auto accepted = AcceptWebSocket(request, loop().Date());
  if (accepted && is_of_proxy_ && !CountFor(request.peer_address())) {
    Answer(TooManyConnections());
    return;
  }
  if (accepted) {
    HandOver(route, std::move(*accepted), rest);
    return;
  }
  const bool version = accepted.error().code() == StatusCode::kUnimplemented;
  HttpReply reply = MakeErrorReply(version ? 426 : 400, kCodeUnknown, accepted.error().message());
  reply.headers = {{"Sec-WebSocket-Version", "13"}};
  Answer(std::move(reply));
}

void HttpConnection::HandOver(const WebRoute& route, std::string response, std::string_view rest) {
  ParsedRequest request = parser_->TakeRequest();
  WebLoop& trading = route.on_each_loop ? loop() : services_.first_loop();
  WebLoop& to = route.websocket_loop == WebLoopName::kStream ? services_.NextStreamLoop() : trading;
  AcceptedSocket connection = Release();
  connection.peer_address = request.peer_address();  // behind a proxy, the client's
  WebSocketConnection::Open(to, {.connection = std::move(connection),
                                 .request = std::move(request),
                                 .response = std::move(response),
                                 .received = std::string(rest),
                                 .handler = route.websocket,
                                 .takes_bytes = route.takes_bytes,
                                 .max_messages_per_second = route.max_messages_per_second});
}

void HttpConnection::Refuse(unsigned status) {
  Count(loop().counters().malformed);
  state_ = State::kAnswering;
  keep_alive_ = false;
  is_head_ = false;
  parser_.reset();
  Answer(MakeErrorReply(status, kCodeUnknown, TextOfRefusal(status)));
}

// ---- out ----

void HttpConnection::Answer(HttpReply reply) {
  if (!is_open() || state_ != State::kAnswering) {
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
                      .date = loop().Date()});
  WriteResponse(head, is_head_ ? std::string() : std::move(reply.body));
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
  if (written.bytes < head.size()) {
    unsent_ = std::string(head.substr(written.bytes)) + body;
    unsent_at_ = 0;
  } else {
    unsent_at_ = written.bytes - head.size();
    unsent_ = std::move(body);
  }
  state_ = State::kWriting;
  SetDeadline(loop().NowNs() + loop().limits().write_timeout_ns);
  AwaitWritable();
}

void HttpConnection::OnWritable() {
  iovec rest{unsent_.data() + unsent_at_, unsent_.size() - unsent_at_};
  const WriteResult written = Write(std::span(&rest, 1));
  if (written.failed) {
    Close();
    return;
  }
  unsent_at_ += written.bytes;
  if (written.bytes > 0) {
    SetDeadline(loop().NowNs() + loop().limits().write_timeout_ns);
  }
  if (unsent_at_ < unsent_.size()) {
    AwaitWritable();
    return;
  }
  unsent_ = {};
  OnWritten();
}

void HttpConnection::OnWritten() {
  if (!keep_alive_) {
    Linger();
    return;
  }
  state_ = State::kReading;
  SetDeadline(loop().NowNs() + loop().limits().idle_timeout_ns);
  if (processing_) {
    return;  // Process continues by itself
  }
  if (kept_.empty()) {
    AwaitReadable();
    return;
  }
  // Posted, because this may run while another connection's request is handled.
  loop().thread().Post([self = shared_from_this(), this] {
    if (is_open() && state_ == State::kReading) {
      ProcessKept();
    }
  });
}

void HttpConnection::Linger() {
  state_ = State::kLingering;
  kept_ = {};
  static_cast<void>(loop().Hold(held_, 0));
  ShutDownSending();
  SetDeadline(loop().NowNs() + loop().limits().linger_ns);
  AwaitReadable();
}

}  // namespace lockstep
