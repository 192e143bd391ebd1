#include "services/coordinator/map/map_readers.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string_view>
#include <utility>

#include "base/time_units.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

constexpr std::int64_t kMaxWaitMs = 60'000;
constexpr auto kTick = std::chrono::milliseconds(50);

std::string ToETag(std::uint64_t epoch) { return '"' + std::to_string(epoch) + '"'; }

}  // namespace

class MapReaders::Stream final : public WebSocketSession {
 public:
  Stream(MapReaders& owner, WebSocketChannel& channel) : owner_(owner), channel_(&channel) {
    owner_.streams_.insert(channel_);
  }
  void OnText(std::string_view /*text*/, std::int64_t /*received_ns*/) override {}
  void OnClosed() override { owner_.streams_.erase(channel_); }

 private:
  MapReaders& owner_;
  WebSocketChannel* channel_;
};

MapReaders::MapReaders(IoThread& loop, const Clock& clock, const MapKeeper& keeper,
                       const NodeRegistry& registry)
    : clock_(clock),
      keeper_(keeper),
      registry_(registry),
      map_json_(std::make_shared<const std::string>(ToJson(PartitionMap()))) {
  loop.Every(kTick, [this] { CheckWaiters(); });
}

void MapReaders::OnMap(const PartitionMap& map) {
  epoch_ = map.epoch;
  map_json_ = std::make_shared<const std::string>(ToJson(map));
  for (WebSocketChannel* const stream : streams_) {
    stream->Send({.prefix = {}, .text = map_json_, .suffix = {}, .owner = nullptr});
  }
  CheckWaiters();
}

void MapReaders::OnReports() { CheckWaiters(); }

void MapReaders::HandleMap(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  if (request.Header("If-None-Match") == ToETag(epoch_)) {
    return responder->Send({.status = kHttpNotModified, .body = {}});
  }
  Handle(request, std::move(responder), true);
}

void MapReaders::HandleNodes(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  Handle(request, std::move(responder), false);
}

void MapReaders::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder,
                        bool wants_map) {
  Parameters parameters;
  const ReferenceData no_symbols;
  std::optional<ApiError> error = parameters.AddUrlEncoded(request.query());
  ParameterReader reader(parameters, no_symbols);
  const auto known = reader.Integer(wants_map ? "epoch" : "version");
  const std::int64_t wait_ms = std::min(reader.Integer("waitMs").value_or(0), kMaxWaitMs);
  reader.CheckAllRead();
  if (!error) {
    error = reader.error();
  }
  if (error) {
    HttpReply rejection{.status = error->status, .body = {}};
    AppendErrorJson(rejection.body, *error);
    return responder->Send(std::move(rejection));
  }
  if (!known || static_cast<std::uint64_t>(*known) != Newest(wants_map)) {
    return SendNewest(wants_map, *responder);
  }
  waiters_.push_back({.wants_map = wants_map,
                      .known = static_cast<std::uint64_t>(*known),
                      .until_ns = clock_.MonotonicNs() + wait_ms * kNsPerMs,
                      .responder = std::move(responder)});
  CheckWaiters();
}

std::uint64_t MapReaders::Newest(bool wants_map) const {
  return wants_map ? epoch_ : registry_.Reports().version;
}

std::string MapReaders::ReportsJson() const {
  NodeReports reports = registry_.Reports();
  reports.map_may_be_old = !keeper_.Problem().ok();
  return ToJson(reports);
}

void MapReaders::SendNewest(bool wants_map, HttpResponder& responder) const {
  HttpReply reply{.status = 200, .body = wants_map ? *map_json_ : ReportsJson()};
  if (wants_map) {
    reply.headers.emplace_back("ETag", ToETag(epoch_));
  }
  responder.Send(std::move(reply));
}

void MapReaders::CheckWaiters() {
  if (waiters_.empty()) {
    return;
  }
  const std::int64_t now_ns = clock_.MonotonicNs();
  const std::uint64_t version = Newest(false);
  std::erase_if(waiters_, [&](const Waiter& waiter) {
    if (waiter.known != (waiter.wants_map ? epoch_ : version)) {
      SendNewest(waiter.wants_map, *waiter.responder);
    } else if (waiter.until_ns > now_ns) {
      return false;
    } else if (waiter.wants_map) {
      waiter.responder->Send({.status = kHttpNotModified, .body = {}});
    } else {
      SendNewest(false, *waiter.responder);  // the ages and log positions have changed
    }
    return true;
  });
}

std::unique_ptr<WebSocketSession> MapReaders::Open(const HttpRequest& /*request*/,
                                                   WebSocketChannel& channel) {
  channel.Send({.prefix = {}, .text = map_json_, .suffix = {}, .owner = nullptr});
  return std::make_unique<Stream>(*this, channel);
}

}  // namespace lockstep
