// sdk::events::Reader: fetches pages of the event stream from whichever node has them.
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <variant>

#include "base/clock.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "lockstep/events.h"
#include "protocol/events/event_route.h"
#include "protocol/events/event_sbe.h"
#include "protocol/text/json_reader.h"

namespace lockstep::sdk::events {
namespace {

constexpr std::chrono::milliseconds kPauseAfterAllNodes(100);
// Beyond the node's own wait. A node may have to load a snapshot first.
constexpr std::int64_t kResponseGraceMs = 10'000;
constexpr std::uint32_t kPageRecvWindowMs = 30'000;

Page FailedPage(PageOutcome outcome, std::string reason) {
  Page page;
  page.outcome = outcome;
  page.reason = std::move(reason);
  return page;
}

Page DecodePage(std::string_view frames) {
  Page page;
  while (!frames.empty()) {
    Event event;
    const auto is_known = TakeEventFrame(frames, event);
    if (!is_known) {
      return FailedPage(PageOutcome::kUnavailable, is_known.error().message());
    }
    if (auto* const end = std::get_if<Cursor>(&event.body)) {
      page.outcome = PageOutcome::kDone;
      page.position = event.position;
      page.time_ns = event.time_ns;
      page.end = std::move(*end);
      return page;
    }
    if (*is_known) {
      page.events.push_back(std::move(event));
    }
  }
  return FailedPage(PageOutcome::kUnavailable, "the page has no cursor");
}

Page RefusedPage(const RestResponse& response) {
  const rapidjson::Document document = ParseJson(response.body);
  const JsonReader error(document);
  Page page = FailedPage(PageOutcome::kUnavailable, "HTTP " + std::to_string(response.status));
  std::int64_t code = 0;
  error.Take("code", code);
  error.Take("msg", page.reason);
  error.Take("cursor", page.end.cursor);
  error.Take("forkPosition", page.position);
  if (code == kCursorTooOldCode || code == kCursorForkedCode) {
    page.outcome = code == kCursorTooOldCode ? PageOutcome::kTooOld : PageOutcome::kForked;
  } else if (response.status == 400 || response.status == 401 || response.status == 404) {
    page.outcome = PageOutcome::kRefused;
  }
  return page;
}

}  // namespace

class Reader::Impl {
 public:
  explicit Impl(ReaderOptions options) : options_(std::move(options)) {}

  void Seek(std::string cursor) { options_.cursor = std::move(cursor); }

  // One node may lack a part of the log, or a new key. So such a refusal counts only if no node
  // serves the page, and a gap only once the silent nodes have had until the deadline.
  Page Next() {
    if (options_.nodes.empty()) {
      return FailedPage(PageOutcome::kRefused, "no node is given");
    }
    const auto give_up = std::chrono::steady_clock::now() + options_.deadline;
    for (;;) {
      std::optional<Page> refusal;
      std::optional<Page> failure;
      for (std::size_t tried = 0; tried < options_.nodes.size(); ++tried) {
        Page page = Fetch();
        if (page.ok()) {
          options_.cursor = page.end.cursor;
        }
        if (page.ok() || page.outcome == PageOutcome::kForked) {
          return page;
        }
        page.reason = options_.nodes[node_] + ": " + page.reason;
        (page.outcome == PageOutcome::kUnavailable ? failure : refusal) = std::move(page);
        node_ = (node_ + 1) % options_.nodes.size();
        connection_.reset();
      }
      if (!failure || std::chrono::steady_clock::now() >= give_up) {
        return refusal ? *refusal : failure.value_or(Page());
      }
      std::this_thread::sleep_for(kPauseAfterAllNodes);
    }
  }

 private:
  Page Fetch() {
    if (connection_ == nullptr) {
      connection_ = std::make_unique<RestClient>(options_.nodes[node_]);
    }
    const std::int64_t wait_ms = options_.wait.count();
    RestParameters parameters;
    parameters.Add("cursor", options_.cursor).Add("format", "sbe");
    parameters.Add("wait", std::to_string(wait_ms));
    const auto response = connection_->Send(
        MakeSignedRequest(RestMethod::kGet, kEventStreamPath, std::move(parameters),
                          {.api_key = options_.api_key, .api_secret = options_.api_secret},
                          SystemClock().WallNs() / kNsPerUs, kPageRecvWindowMs),
        std::clamp<std::int64_t>(wait_ms, 0, kMaxEventWaitMs) + kResponseGraceMs);
    if (!response) {
      const bool is_invalid = response.error().code() == StatusCode::kInvalidArgument;
      return FailedPage(is_invalid ? PageOutcome::kRefused : PageOutcome::kUnavailable,
                        response.error().message());
    }
    return response->status == 200 ? DecodePage(response->body) : RefusedPage(*response);
  }

  ReaderOptions options_;
  std::size_t node_ = 0;
  std::unique_ptr<RestClient> connection_;
};

Reader::Reader(ReaderOptions options) : impl_(std::make_unique<Impl>(std::move(options))) {}
Reader::~Reader() = default;

Page Reader::Next() { return impl_->Next(); }
void Reader::Seek(std::string cursor) { impl_->Seek(std::move(cursor)); }

}  // namespace lockstep::sdk::events
