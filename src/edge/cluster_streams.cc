#include "edge/cluster_streams.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/time_units.h"
#include "gateway/streams/stream_path.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::int64_t kRetryNs = 100 * kNsPerMs;
// A line that lacks a message of the other line for this long has stopped.
constexpr std::int64_t kStillNs = 700 * kNsPerMs;
constexpr std::size_t kNamesAtOnce = 200;
// A node closes a connection that sends more than 50 messages a second; up to two are sent each
// time.
constexpr std::int64_t kTellEveryNs = 50 * kNsPerMs;
constexpr std::string_view kStream = R"({"stream":")";
constexpr std::string_view kData = R"(","data":)";

// {"method":"SUBSCRIBE","params":["a","b"],"id":1}
std::string RequestOf(std::string_view method, const std::vector<std::string>& names) {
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
  const auto roomy = std::ranges::find_if(
      bundles_, [&](const auto& bundle) { return bundle->streams.size() < around_.max_names; });
  Bundle& bundle =
      roomy == bundles_.end() ? *bundles_.emplace_back(std::make_unique<Bundle>()) : **roomy;
  bundle.streams.emplace(name, RedundantStream(name));
  // The stream may have been removed a moment ago, before the nodes knew it. Subscribe again in any
  // case, because that brings its present value.
  for (Line& line : bundle.lines) {
    line.told.erase(name);
  }
}

void ClusterStreams::Remove(const std::string& name) {
  for (const auto& bundle : bundles_) {
    bundle->streams.erase(name);
    bundle->asked.erase(name);
  }
}

void ClusterStreams::AskForValue(const std::string& name) {
  for (const auto& bundle : bundles_) {
    if (bundle->streams.contains(name)) {
      bundle->asked.insert(name);
      bundle->lines[bundle->first].told.erase(name);
    }
  }
}

void ClusterStreams::OnTick() {
  for (const auto& bundle : bundles_) {
    if (StandsStill(*bundle)) {
      OnEnd(*bundle, bundle->first);
    }
    for (std::size_t line = 0; line < bundle->lines.size(); ++line) {
      if (bundle->lines[line].socket == nullptr && !bundle->streams.empty()) {
        Connect(*bundle, line);
      }
      if (bundle->lines[line].is_open) {
        TellNames(*bundle, bundle->lines[line]);
      }
    }
  }
}

bool ClusterStreams::StandsStill(const Bundle& bundle) const {
  const std::int64_t since_ns = around_.clock.MonotonicNs() - kStillNs;
  return bundle.lines[bundle.first].socket != nullptr && bundle.lines[1 - bundle.first].is_open &&
         std::ranges::any_of(bundle.streams, [since_ns](const auto& stream) {
           return stream.second.BehindSince() < since_ns;
         });
}

void ClusterStreams::Connect(Bundle& bundle, std::size_t line) {
  Line& one = bundle.lines[line];
  if (one.retry_ns > around_.clock.MonotonicNs()) {
    return;
  }
  std::vector<std::string> nodes = around_.nodes();
  std::erase(nodes, bundle.lines[1 - line].address);  // the two lines use different nodes
  if (nodes.empty()) {
    return;
  }
  one.address = nodes[turn_++ % nodes.size()];
  one.told.clear();
  one.socket = std::make_unique<UpstreamSocket>(
      around_.connector, one.address, "/stream?" + std::string(kAnyClusterParameter), "",
      UpstreamSocket::Events{
          .opened =
              [this, &bundle, line] {
                bundle.lines[line].is_open = true;
                if (!bundle.lines[bundle.first].is_open) {
                  bundle.first = line;
                }
                TellNames(bundle, bundle.lines[line]);
              },
          .text = [this, &bundle, line](std::string_view text) { OnText(bundle, line, text); },
          .ended = [this, &bundle, line] { OnEnd(bundle, line); }});
}

void ClusterStreams::TellNames(Bundle& bundle, Line& line) {
  const std::int64_t now_ns = around_.clock.MonotonicNs();
  if (now_ns - line.told_ns < kTellEveryNs) {
    return;
  }
  std::vector<std::string> added;
  std::vector<std::string> removed;
  for (const auto& [name, stream] : bundle.streams) {
    if (added.size() < kNamesAtOnce && line.told.insert(name).second) {
      added.push_back(name);
    }
  }
  if (line.told.size() != bundle.streams.size()) {
    std::ranges::copy_if(line.told, std::back_inserter(removed),
                         [&](const std::string& name) { return !bundle.streams.contains(name); });
  }
  if (!removed.empty()) {
    line.socket->Send(RequestOf("UNSUBSCRIBE", removed));
    std::erase_if(line.told, [&](const auto& name) { return !bundle.streams.contains(name); });
  }
  if (!added.empty()) {
    line.socket->Send(RequestOf("SUBSCRIBE", added));
  }
  if (!added.empty() || !removed.empty()) {
    line.told_ns = now_ns;
  }
}

void ClusterStreams::OnText(Bundle& bundle, std::size_t line, std::string_view text) {
  const std::size_t data = text.find(kData);
  if (!text.starts_with(kStream) || data == std::string_view::npos) {
    return;  // the answer to a request
  }
  const std::string_view name = text.substr(kStream.size(), data - kStream.size());
  const auto stream = bundle.streams.find(name);
  if (stream == bundle.streams.end()) {
    return;
  }
  const std::string_view payload =
      text.substr(data + kData.size(), text.size() - data - kData.size() - 1);
  if (line != bundle.first) {
    stream->second.Keep(payload, around_.clock.MonotonicNs());
    if (around_.deliver_spare) {
      around_.deliver_spare(stream->first, payload);
    }
    return;
  }
  if (auto next = stream->second.Take(payload)) {
    around_.deliver(stream->first, std::move(*next));
  }
  if (stream->second.IsWholeValue(payload)) {
    bundle.asked.erase(stream->first);
    around_.deliver_value(stream->first, payload);
  }
}

void ClusterStreams::OnEnd(Bundle& bundle, std::size_t line) {
  Line& ended = bundle.lines[line];
  ended.is_open = false;
  // Destroy the socket later: it is the caller.
  around_.connector.loop().Post(
      [socket = std::shared_ptr<UpstreamSocket>(std::move(ended.socket))] {});
  ended.address.clear();
  ended.retry_ns = around_.clock.MonotonicNs() + kRetryNs;
  if (line == bundle.first && bundle.lines[1 - line].is_open) {
    Switch(bundle);
  }
}

void ClusterStreams::Switch(Bundle& bundle) {
  bundle.first = 1 - bundle.first;
  for (const std::string& name : bundle.asked) {
    bundle.lines[bundle.first].told.erase(name);
  }
  for (auto& [name, stream] : bundle.streams) {
    for (std::string& payload : stream.Switch()) {
      around_.deliver(name, std::move(payload));
    }
  }
}

}  // namespace lockstep
