#include "services/edge/cluster_streams.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/time_units.h"
#include "gateway/streams/stream_path.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::int64_t kRetryNs = 100 * kNsPerMs;
// A line has stalled if it lags a message behind the other line for this long.
constexpr std::int64_t kStallNs = 700 * kNsPerMs;
constexpr std::size_t kMaxNamesPerRequest = 200;
// A node closes a connection that sends over 50 messages per second; each update sends up to two.
constexpr std::int64_t kSubscribeIntervalNs = 50 * kNsPerMs;
constexpr std::string_view kStream = R"({"stream":")";
constexpr std::string_view kData = R"(","data":)";

// {"method":"SUBSCRIBE","params":["a","b"],"id":1}
std::string BuildRequest(std::string_view method, const std::vector<std::string>& names) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("method", method);
    json.ListField("params", names);
    json.Field("id", 1);
  });
}

}  // namespace

void ClusterStreams::Add(const std::string& name) {
  for (const auto& bundle : bundles_) {
    if (bundle->streams.contains(name)) {
      return;
    }
  }
  const auto with_room = std::ranges::find_if(
      bundles_, [&](const auto& bundle) { return bundle->streams.size() < deps_.max_names; });
  Bundle& bundle = with_room == bundles_.end() ? *bundles_.emplace_back(std::make_unique<Bundle>())
                                               : **with_room;
  bundle.streams.emplace(name, RedundantStream(name));
  // The stream may have been removed just now, before the nodes were notified. Subscribe again
  // regardless, because that fetches its current value.
  for (Line& line : bundle.lines) {
    line.subscribed.erase(name);
  }
}

void ClusterStreams::Remove(const std::string& name) {
  for (const auto& bundle : bundles_) {
    bundle->streams.erase(name);
    bundle->awaiting_value.erase(name);
  }
}

void ClusterStreams::RequestValue(const std::string& name) {
  for (const auto& bundle : bundles_) {
    if (bundle->streams.contains(name)) {
      bundle->awaiting_value.insert(name);
      bundle->lines[bundle->primary].subscribed.erase(name);
    }
  }
}

void ClusterStreams::OnTick() {
  for (const auto& bundle : bundles_) {
    if (IsStalled(*bundle)) {
      OnEnd(*bundle, bundle->primary);
    }
    for (std::size_t line = 0; line < bundle->lines.size(); ++line) {
      if (bundle->lines[line].socket == nullptr && !bundle->streams.empty()) {
        Connect(*bundle, line);
      }
      if (bundle->lines[line].is_open) {
        SyncSubscriptions(*bundle, bundle->lines[line]);
      }
    }
  }
}

bool ClusterStreams::IsStalled(const Bundle& bundle) const {
  const std::int64_t since_ns = deps_.clock.MonotonicNs() - kStallNs;
  return bundle.lines[bundle.primary].socket != nullptr &&
         bundle.lines[1 - bundle.primary].is_open &&
         std::ranges::any_of(bundle.streams, [since_ns](const auto& stream) {
           return stream.second.BehindSince() < since_ns;
         });
}

void ClusterStreams::Connect(Bundle& bundle, std::size_t line) {
  Line& one = bundle.lines[line];
  if (one.retry_ns > deps_.clock.MonotonicNs()) {
    return;
  }
  std::vector<std::string> nodes = deps_.nodes();
  std::erase(nodes, bundle.lines[1 - line].address);  // the two lines use different nodes
  if (nodes.empty()) {
    return;
  }
  one.address = nodes[rotation_++ % nodes.size()];
  one.subscribed.clear();
  one.socket = std::make_unique<UpstreamSocket>(
      deps_.connector, one.address, "/stream?" + std::string(kAnyClusterParameter), "",
      UpstreamSocket::Events{
          .opened =
              [this, &bundle, line] {
                bundle.lines[line].is_open = true;
                if (!bundle.lines[bundle.primary].is_open) {
                  bundle.primary = line;
                }
                SyncSubscriptions(bundle, bundle.lines[line]);
              },
          .text = [this, &bundle, line](std::string_view text) { OnText(bundle, line, text); },
          .ended = [this, &bundle, line] { OnEnd(bundle, line); }});
}

void ClusterStreams::SyncSubscriptions(Bundle& bundle, Line& line) {
  const std::int64_t now_ns = deps_.clock.MonotonicNs();
  if (now_ns - line.subscribed_ns < kSubscribeIntervalNs) {
    return;
  }
  std::vector<std::string> added;
  std::vector<std::string> removed;
  for (const auto& [name, stream] : bundle.streams) {
    if (added.size() < kMaxNamesPerRequest && line.subscribed.insert(name).second) {
      added.push_back(name);
    }
  }
  if (line.subscribed.size() != bundle.streams.size()) {
    std::ranges::copy_if(line.subscribed, std::back_inserter(removed),
                         [&](const std::string& name) { return !bundle.streams.contains(name); });
  }
  if (!removed.empty()) {
    line.socket->Send(BuildRequest("UNSUBSCRIBE", removed));
    std::erase_if(line.subscribed,
                  [&](const auto& name) { return !bundle.streams.contains(name); });
  }
  if (!added.empty()) {
    line.socket->Send(BuildRequest("SUBSCRIBE", added));
  }
  if (!added.empty() || !removed.empty()) {
    line.subscribed_ns = now_ns;
  }
}

void ClusterStreams::OnText(Bundle& bundle, std::size_t line, std::string_view text) {
  const std::size_t data = text.find(kData);
  if (!text.starts_with(kStream) || data == std::string_view::npos) {
    return;  // a response to a request
  }
  const std::string_view name = text.substr(kStream.size(), data - kStream.size());
  const auto stream = bundle.streams.find(name);
  if (stream == bundle.streams.end()) {
    return;
  }
  const std::string_view payload =
      text.substr(data + kData.size(), text.size() - data - kData.size() - 1);
  if (line != bundle.primary) {
    stream->second.OnBackup(payload, deps_.clock.MonotonicNs());
    if (deps_.deliver_spare) {
      deps_.deliver_spare(stream->first, payload);
    }
    return;
  }
  if (auto next = stream->second.OnPrimary(payload)) {
    deps_.deliver(stream->first, std::move(*next));
  }
  if (stream->second.IsWholeValue(payload)) {
    bundle.awaiting_value.erase(stream->first);
    deps_.deliver_value(stream->first, payload);
  }
}

void ClusterStreams::OnEnd(Bundle& bundle, std::size_t line) {
  Line& ended = bundle.lines[line];
  ended.is_open = false;
  // Destroy the socket later: it is the caller.
  deps_.connector.loop().Post(
      [socket = std::shared_ptr<UpstreamSocket>(std::move(ended.socket))] {});
  ended.address.clear();
  ended.retry_ns = deps_.clock.MonotonicNs() + kRetryNs;
  if (line == bundle.primary && bundle.lines[1 - line].is_open) {
    Switch(bundle);
  }
}

void ClusterStreams::Switch(Bundle& bundle) {
  bundle.primary = 1 - bundle.primary;
  for (const std::string& name : bundle.awaiting_value) {
    bundle.lines[bundle.primary].subscribed.erase(name);
  }
  for (auto& [name, stream] : bundle.streams) {
    for (std::string& payload : stream.Switch()) {
      deps_.deliver(name, std::move(payload));
    }
  }
}

}  // namespace lockstep
