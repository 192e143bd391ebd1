#include "net/web/web_server_impl.h"

#include <algorithm>
#include <chrono>
#include <string_view>
#include <thread>
#include <utility>

#include "base/clock.h"
#include "base/counter.h"
#include "base/os/descriptor_limit.h"
#include "base/status.h"
#include "net/web/http_date.h"
#include "net/web/response_head.h"
#include "net/web/route_table.h"
#include "net/web_handler.h"

namespace lockstep {
namespace {

// File descriptors for the rest of the process: the log, the history, the binary gateway.
constexpr std::size_t kOtherDescriptors = 2'048;

WebServerOptions ClampToDescriptorLimit(WebServerOptions options) {
  const std::size_t descriptors = RaiseDescriptorLimit();
  if (descriptors != 0) {
    const std::size_t available =
        descriptors > 2 * kOtherDescriptors ? descriptors - kOtherDescriptors : descriptors / 2;
    options.limits.max_connections = std::min(options.limits.max_connections, available);
  }
  return options;
}

std::string TlsRequiredResponse(const Clock& clock) {
  const HttpReply reply =
      MakeErrorReply(400, kCodeUnknown, "This port speaks TLS: use https:// or wss://.");
  HttpDate date;
  std::string text;
  AppendResponseHead(text, reply,
                     {.is_http_1_1 = true,
                      .keep_alive = false,
                      .any_origin = false,
                      .date = date.At(clock.WallNs())});
  return text + reply.body;
}

}  // namespace

WebServer::Impl::Impl(const WebServerOptions& options, const WebServices& services,
                      std::vector<WebRoute> routes)
    : options_(ClampToDescriptorLimit(options)),
      services_(services),
      routes_(std::move(routes)),
      trading_(MakeLoops(services.trading, services.more_trading)),
      streams_(MakeLoops(services.stream, services.more_streams)),
      reserved_(options_.limits.reserved_connections) {}

WebServer::Impl::~Impl() {
  listener_.reset();
  for (const Loops* const loops : {&trading_, &streams_}) {
    for (const auto& loop : *loops) {
      loop->CloseAll();
    }
  }
}

WebServer::Impl::Loops WebServer::Impl::MakeLoops(IoThread& first,
                                                  const std::vector<IoThread*>& more) {
  Loops loops;
  const auto add = [&](IoThread& thread) {
    loops.push_back(std::make_unique<WebLoop>(loops.size(), thread, services_.clock,
                                              options_.limits, counters_));
  };
  add(first);
  for (IoThread* const thread : more) {
    add(*thread);
  }
  return loops;
}

Status WebServer::Impl::Listen() {
  const WebLimits& limits = options_.limits;
  auto listener = Listener::Open(
      {.address = options_.address,
       .port = options_.port,
       .max_connections = limits.max_connections,
       .max_connections_per_address = limits.max_connections_per_address,
       .is_proxy = [this](std::string_view peer) { return proxies().Trusts(peer); },
       .certificate = options_.tls,
       .handshaker = {.timeout_ns = limits.request_timeout_ns,
                      .reserved_connections = limits.reserved_connections,
                      .plaintext_response =
                          [&clock = services_.clock] { return TlsRequiredResponse(clock); }}},
      services_.trading, counters_,
      [this](AcceptedSocket accepted) { OnAccepted(std::move(accepted)); });
  if (!listener) {
    return listener.error();
  }
  listener_ = std::move(*listener);
  return Status::Ok();
}

void WebServer::Impl::PostToEachLoop(void (WebLoop::*work)()) {
  for (const Loops* const loops : {&trading_, &streams_}) {
    for (const auto& loop : *loops) {
      loop->thread().Post([&loop = *loop, work] { (loop.*work)(); });
    }
  }
}

void WebServer::Impl::Run() {
  PostToEachLoop(&WebLoop::StartTicking);
  services_.trading.Post([this] { listener_->Start(); });
}

void WebServer::Impl::SetEnding() {
  ending_.store(true, std::memory_order_relaxed);
  PostToEachLoop(&WebLoop::AnnounceShutdown);
}

void WebServer::Impl::CloseWebSockets() {
  PostToEachLoop(&WebLoop::CloseWebSockets);
  const std::int64_t give_up_ns = SystemClock().MonotonicNs() + options_.limits.linger_ns;
  while (counters_.websockets_open.load() != 0 && SystemClock().MonotonicNs() < give_up_ns) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}

void WebServer::Impl::StopAccepting() {
  services_.trading.Post([this] { listener_->Close(); });
}

std::optional<std::string> WebServer::Impl::WhyNotLeading() const {
  if (auto trouble = services_.trouble()) {
    return trouble;
  }
  if (!is_serving()) {
    return "not serving";
  }
  return services_.why_not_leading ? services_.why_not_leading() : std::nullopt;
}

void WebServer::Impl::OnAccepted(AcceptedSocket accepted) {
  WebLoop& loop =
      accepted.slot.granted() ? *trading_[next_trading_++ % trading_.size()] : first_loop();
  if (&loop == &first_loop()) {
    Serve(std::move(accepted), loop);
    return;
  }
  // Shared, because posted work must be copyable.
  loop.thread().Post([this, &loop, shared = std::make_shared<AcceptedSocket>(std::move(accepted))] {
    Serve(std::move(*shared), loop);
  });
}

void WebServer::Impl::Serve(AcceptedSocket accepted, WebLoop& loop) {
  auto connection = std::make_shared<HttpConnection>(std::move(accepted), loop, *this);
  loop.Add(connection);
  if (!connection->has_slot()) {
    Count(counters_.connections_over_bound);
    reserved_.Remember(connection);
  }
  connection->Start();
}

}  // namespace lockstep
