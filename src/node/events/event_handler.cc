#include "node/events/event_handler.h"

#include <unistd.h>

#include <cstddef>
#include <cstdint>
#include <fstream>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include "admin/timeline_keeper.h"
#include "base/os/machine_memory.h"
#include "base/time_units.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "node/config/hash_seed.h"
#include "node/events/node_logs.h"
#include "node/events/stream/event_service.h"
#include "protocol/events/event_route.h"
#include "protocol/permissions.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::uint64_t kEventsEndpoint = 4'000;  // part of the request id
constexpr std::int64_t kDefaultEventWaitMs = 1'000;
// Longer than an election, and than the time between a cluster's ticks.
constexpr std::int64_t kStalledLogNs = 2 * kNsPerSecond;

std::int64_t OwnResidentBytes() {
  std::int64_t mapped_pages = 0;
  std::int64_t resident_pages = 0;
  std::ifstream("/proc/self/statm") >> mapped_pages >> resident_pages;
  return resident_pages * sysconf(_SC_PAGESIZE);
}

EventService::Options EventOptionsOf(const EventHandler::Dependencies& deps) {
  EngineLimits engine_limits = WithSeed(deps.config.engine);
  engine_limits.prefault = false;
  // A replay needs less memory than the node without it. Replays leave a fifth to trading.
  const auto has_memory = [usable = UsableMemoryBytes()](std::size_t running, std::size_t wanted) {
    const std::int64_t each = OwnResidentBytes() / static_cast<std::int64_t>(1 + running);
    return each * static_cast<std::int64_t>(1 + wanted) <= usable / 5 * 4;
  };
  return {.logs = RetainedLogsOf(deps.config, deps.driver, deps.sequencer),
          .engine_limits = engine_limits,
          .cluster = deps.config.coordinator.cluster,
          .max_replays = deps.config.event_replays,
          .stall_ns = deps.config.members.empty() ? 0 : kStalledLogNs,
          .has_memory = has_memory,
          .find_loss = std::bind_front(&TimelineKeeper::FindLoss, &deps.timeline)};
}

void SendEventPage(HttpResponder& responder, EventPage page, bool is_json) {
  using enum EventPage::Outcome;
  HttpReply reply;
  if (page.outcome == kInvalid || page.outcome == kUnavailable) {
    const StatusCode code =
        page.outcome == kInvalid ? StatusCode::kInvalidArgument : StatusCode::kUnavailable;
    return AuditedActions::Reject(responder, AuditedActions::ErrorOf({code, std::move(page.text)}));
  }
  if (page.outcome == kDone) {
    reply.body = std::move(page.text);
    reply.content_type = is_json ? "application/x-ndjson" : "application/octet-stream";
    reply.headers.emplace_back(kNextPageHeader, std::move(page.cursor));
  } else {
    reply.status = page.outcome == kTooOld ? 410 : 409;
    reply.body = JsonObject([&](JsonWriter& json) {
      json.Field("code", page.outcome == kTooOld ? kCursorTooOldCode : kCursorForkedCode);
      json.Field("msg", page.text);
      json.Field("cursor", page.cursor);
      if (page.outcome == kForked) {
        json.Field("forkPosition", page.fork_position);
      }
    });
  }
  responder.Send(std::move(reply));
}

}  // namespace

EventHandler::EventHandler(const Dependencies& deps)
    : loop_(deps.loop),
      actions_({.clock = deps.clock,
                .keys = deps.keys,
                .audit = deps.audit,
                .loop = deps.loop,
                .endpoint = kEventsEndpoint}),
      service_(std::make_unique<EventService>(EventOptionsOf(deps), deps.clock)) {}

EventHandler::~EventHandler() = default;

void EventHandler::Stop() {
  std::unique_lock lock(mutex_);
  const std::unique_ptr<EventService> stopping = std::move(service_);
  lock.unlock();  // the loop must not wait for the service's thread
}

void EventHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  if (request.path() != kEventStreamPath || request.method() != HttpMethod::kGet) {
    return AuditedActions::Reject(*responder,
                                  MakeRouteError(request.path() == kEventStreamPath ? "GET" : ""));
  }
  actions_.Show(
      "READ_EVENTS", request, *responder, [&](ParameterReader& reader) { Read(reader, responder); },
      kPermissionEvents);
}

void EventHandler::Read(ParameterReader& reader, std::shared_ptr<HttpResponder> responder) {
  std::string cursor(reader.Mandatory("cursor"));
  const std::string_view format = reader.Optional("format").value_or("json");
  const std::int64_t wait_ms = reader.Integer("wait").value_or(kDefaultEventWaitMs);
  const bool is_json = format == "json";
  if (!is_json && format != "sbe") {
    reader.Fail(ErrorKind::kInvalidParameter, "format");
  }
  if (wait_ms > kMaxEventWaitMs) {
    reader.Fail(ErrorKind::kInvalidParameter, "wait");
  }
  reader.CheckAllRead();
  const std::scoped_lock lock(mutex_);
  if (reader.failed() || service_ == nullptr) {
    return AuditedActions::Reject(*responder,
                                  reader.error().value_or(MakeError(ErrorKind::kDisconnected)));
  }
  // The responder moves back to the loop, because only the loop may destroy it.
  auto done = [&loop = loop_, responder = std::move(responder), is_json](EventPage page) mutable {
    loop.Post([responder = std::move(responder), page = std::move(page), is_json]() mutable {
      SendEventPage(*responder, std::move(page), is_json);
    });
  };
  service_->Read({.cursor = std::move(cursor),
                  .is_json = is_json,
                  .wait_ns = wait_ms * kNsPerMs,
                  .done = std::move(done)});
}

}  // namespace lockstep
