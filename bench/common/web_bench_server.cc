#include "bench/common/web_bench_server.h"

#include <cstddef>
#include <expected>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <ranges>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "market_data/feed.h"
#include "market_data/stream_feed.h"
#include "net/web/route_table.h"
#include "net/web/web_limits.h"
#include "net/web/web_server.h"
#include "net/web_handler.h"

namespace lockstep {

void BenchFeed::SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) {
  const std::lock_guard lock(mutex_);
  name_ = std::move(name);
  count_ += subscribers_.Add(subscriber, sink) ? 1U : 0U;
}

void BenchFeed::ForgetStreams(SubscriberId subscriber, StreamSink& sink) {
  const std::lock_guard lock(mutex_);
  count_ -= subscribers_.Remove(subscriber, sink) ? 1U : 0U;
}

void BenchFeed::Ask(MarketQuery, std::function<void(std::string)> response) { response("{}"); }

void BenchFeed::Publish(std::string payload) {
  const std::lock_guard lock(mutex_);
  const auto message = std::make_shared<const StreamMessage>(name_, std::move(payload));
  subscribers_.Visit([&](StreamSink& sink, std::span<const SubscriberId> subscribers) {
    sink.DeliverStream(subscribers, message);
  });
}

std::size_t BenchFeed::subscribers() const {
  const std::lock_guard lock(mutex_);
  return count_;
}

void WebBenchServer::EmptyResponse::Handle(const HttpRequest&,
                                           std::shared_ptr<HttpResponder> responder) {
  responder->Send({.body = "{}"});
}

WebBenchServer::WebBenchServer(int loops) {
  std::vector<WebSocketHandler*> handlers;
  for (int i = 0; i < loops; ++i) {
    trading_.push_back(std::make_unique<IoThread>("trading"));
    streams_.push_back(std::make_unique<IoThread>("streams"));
    sessions_.push_back(std::make_unique<StreamSessions>(*streams_.back(), &feed_));
    handlers.push_back(sessions_.back().get());
  }
  stream_handler_ = std::make_unique<WebSocketHandlersByLoop>(std::move(handlers));
}

Result<std::unique_ptr<WebBenchServer>> WebBenchServer::Start(int loops) {
  std::unique_ptr<WebBenchServer> bench(new WebBenchServer(loops));
  const auto all_but_first = [](const auto& threads) {
    std::vector<IoThread*> more;
    for (const auto& thread : threads | std::views::drop(1)) {
      more.push_back(thread.get());
    }
    return more;
  };
  auto server = WebServer::Start(
      {.port = 0, .limits = {.max_connections_per_address = WebLimits().max_connections}},
      {.clock = bench->clock_,
       .trading = *bench->trading_.front(),
       .stream = *bench->streams_.front(),
       .metrics = bench->metrics_,
       .trouble = [] { return std::optional<std::string>(); },
       .more_trading = all_but_first(bench->trading_),
       .more_streams = all_but_first(bench->streams_)},
      {{.path = "/api", .http = &bench->handler_, .on_each_loop = true},
       {.path = "/ws",
        .websocket = bench->stream_handler_.get(),
        .websocket_loop = WebLoopName::kStream}});
  if (!server) {
    return std::unexpected(server.error());
  }
  bench->server_ = std::move(*server);
  bench->server_->SetServing(true);
  for (int i = 0; i < loops; ++i) {
    bench->trading_[static_cast<std::size_t>(i)]->Start();
    bench->streams_[static_cast<std::size_t>(i)]->Start();
  }
  return bench;
}

WebBenchServer::~WebBenchServer() {
  for (const auto* const threads : {&trading_, &streams_}) {
    for (const auto& thread : *threads) {
      thread->Stop();
    }
  }
  server_.reset();
}

}  // namespace lockstep
