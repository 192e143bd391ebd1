#include "services/edge/cluster_socket.h"

#include <chrono>
#include <utility>

namespace lockstep {
namespace {

constexpr auto kRetry = std::chrono::milliseconds(50);

}  // namespace

ClusterSocket::ClusterSocket(const Dependencies& deps, std::string cluster, std::string path,
                             std::string client, std::int64_t timeout_ns, Events events)
    : deps_(deps),
      cluster_(std::move(cluster)),
      path_(std::move(path)),
      client_(std::move(client)),
      events_(std::make_shared<const Events>(std::move(events))),
      until_ns_(timeout_ns == kNoTimeout ? kNoTimeout : deps.clock.MonotonicNs() + timeout_ns) {}

void ClusterSocket::Connect() {
  if (is_closed_) {
    return;
  }
  const auto state = deps_.state();
  const PartitionCluster* const found =
      state == nullptr ? nullptr : state->map().FindCluster(cluster_);
  if (found == nullptr || deps_.clock.MonotonicNs() >= until_ns_) {
    return End();
  }
  // Alternate between the Coordinator's leader hint and each node in turn.
  const PartitionNode& node = tries_ % 2 == 0 ? *state->BestNode(cluster_, tries_)
                                              : found->nodes[tries_ / 2 % found->nodes.size()];
  ++tries_;
  socket_ = std::make_unique<UpstreamSocket>(
      deps_.upstream, node.web_socket, path_, client_,
      UpstreamSocket::Events{.opened = [this] { OnOpen(); },
                             .text =
                                 [this](std::string_view text) {
                                   deps_.trading.Post([events = events_, text = std::string(text)] {
                                     events->text(text);
                                   });
                                 },
                             .ended = [this] { OnEnd(); },
                             .refused = [this](std::string_view body) { OnRefused(body); }});
}

void ClusterSocket::Send(std::string text) {
  if (is_open_) {
    if (!is_closed_) {
      socket_->Send(text);
    }
  } else {
    waiting_.push_back(std::move(text));
  }
}

void ClusterSocket::Close() {
  is_closed_ = true;
  socket_.reset();
}

void ClusterSocket::OnOpen() {
  is_open_ = true;
  for (const std::string& text : std::exchange(waiting_, {})) {
    socket_->Send(text);
  }
  if (events_->opened) {
    deps_.trading.Post([events = events_] { events->opened(); });
  }
}

void ClusterSocket::OnRefused(std::string_view body) {
  if (events_->refused) {
    is_refused_ = true;
    deps_.trading.Post([events = events_, text = std::string(body)] { events->refused(text); });
  }
}

void ClusterSocket::OnEnd() {
  if (is_open_ || is_refused_) {
    return End();
  }
  deps_.upstream.loop().After(kRetry, [self = shared_from_this()] { self->Connect(); });
}

void ClusterSocket::End() {
  if (std::exchange(is_closed_, true)) {
    return;
  }
  // Destroy the socket later: it may be the caller.
  deps_.upstream.loop().Post([socket = std::shared_ptr<UpstreamSocket>(std::move(socket_))] {});
  deps_.trading.Post([events = events_, was_open = is_open_] { events->ended(was_open); });
}

}  // namespace lockstep
