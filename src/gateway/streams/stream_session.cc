#include "gateway/streams/stream_session.h"

#include <algorithm>
#include <set>
#include <utility>

#include "base/ascii.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// Restricts the characters of stream and topic names. A name from a URL may contain any bytes, and
// ends up in error texts and in requests to other nodes.
bool HasNameCharacters(std::string_view text) {
  return std::ranges::all_of(
      text, [](char c) { return IsAlphanumeric(c) || std::string_view("@_-!+:./").contains(c); });
}

std::string OtherClusterText(const std::string& name, const PartitionCluster& owner) {
  std::string text = "Invalid request: " + name + " is served by cluster " + owner.name + ", at";
  for (const PartitionNode& node : owner.nodes) {
    text.append(" ").append(node.web_socket);
  }
  return text;
}

std::shared_ptr<const std::string> WrapperFor(std::string_view name) {
  return std::make_shared<const std::string>(R"({"stream":)" + JsonString(name) + R"(,"data":)");
}

}  // namespace

StreamSession::StreamSession(SubscriberId subscriber, const StreamPath& path,
                             WebSocketChannel& channel, StreamServices& services)
    : subscriber_(subscriber),
      channel_(channel),
      services_(services),
      combined_(path.combined),
      any_cluster_(path.any_cluster),
      of_futures_(path.of_futures) {
  services_.sessions.emplace(subscriber_.value(), this);
  if (std::string problem = SubscriptionError(path.names); !problem.empty()) {
    SendError({.code = 2, .text = std::move(problem), .id = "null"});
    return;
  }
  Subscribe(path.names);
}

void StreamSession::OnClosed() {
  services_.sessions.erase(subscriber_.value());
  services_.total_streams -= names_.size();
  if (services_.feed != nullptr && !names_.empty()) {
    services_.feed->ForgetStreams(subscriber_, *services_.sink);
  }
}

void StreamSession::OnText(std::string_view text, std::int64_t) {
  const auto request = ParseStreamRequest(text);
  request ? Handle(*request) : SendError(request.error());
}

void StreamSession::Handle(const StreamRequest& request) {
  switch (request.method) {
    case StreamMethod::kSubscribe:
      if (std::string problem = SubscriptionError(request.names); !problem.empty()) {
        SendError({.code = 2, .text = std::move(problem), .id = request.id});
        return;
      }
      SendResult("null", request.id);
      Subscribe(request.names);
      break;
    case StreamMethod::kUnsubscribe:
      SendResult("null", request.id);
      Unsubscribe(request.names);
      break;
    case StreamMethod::kListSubscriptions:
      SendResult(NamesJson(), request.id);
      break;
    case StreamMethod::kSetProperty:
      combined_ = request.combined;
      SendResult("null", request.id);
      break;
    case StreamMethod::kGetProperty:
      SendResult(combined_ ? "true" : "false", request.id);
      break;
  }
}

void StreamSession::SendResult(std::string_view result, std::string_view id) {
  std::string text = R"({"result":)";
  text += result;
  text += R"(,"id":)";
  text += id;
  text += '}';
  channel_.SendText(std::move(text));
}

void StreamSession::SendError(const StreamRequestError& error) {
  channel_.SendText(R"({"error":{"code":)" + std::to_string(error.code) + R"(,"msg":)" +
                    JsonString(error.text) + R"(},"id":)" + error.id + "}");
}

std::string StreamSession::SubscriptionError(const std::vector<std::string>& names) const {
  std::set<std::string> added;
  for (const std::string& name : names) {
    if (name.empty() || name.size() > services_.limits.max_name_bytes) {
      return "Invalid request: invalid stream name length";
    }
    if (!HasNameCharacters(name)) {
      return "Invalid request: invalid characters in stream name";
    }
    std::string feed_name = ToFeedName(name, of_futures_);
    if (services_.partition != nullptr && !any_cluster_) {
      const auto found = services_.partition->Find(SymbolOfStream(feed_name));
      if (found.place == PartitionView::Place::kElsewhere) {
        return OtherClusterText(name, *found.cluster);
      }
    }
    if (!names_.contains(feed_name)) {
      added.insert(std::move(feed_name));
    }
  }
  if (names_.size() + added.size() > services_.limits.max_streams_per_connection) {
    return "Invalid request: too many streams on this connection";
  }
  if (services_.total_streams + added.size() > services_.limits.max_total_streams) {
    return "Invalid request: too many streams on this server";
  }
  return {};
}

void StreamSession::Subscribe(const std::vector<std::string>& names) {
  std::set<std::string> requested;
  for (const std::string& name : names) {
    std::string feed_name = ToFeedName(name, of_futures_);
    if (!requested.insert(feed_name).second) {
      continue;  // a duplicate name would double the feed's work
    }
    if (names_.emplace(feed_name, Subscription{.name = name}).second) {
      ++services_.total_streams;
    }
    if (services_.feed != nullptr) {
      services_.feed->SubscribeStream(subscriber_, *services_.sink, std::move(feed_name));
    }
    if (name == kLeaderTopic && services_.leader != nullptr) {
      Delivery delivery{.message = services_.leader, .wrapping = nullptr};
      OnMessage(delivery);
    }
  }
}

void StreamSession::Unsubscribe(const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    std::string feed_name = ToFeedName(name, of_futures_);
    if (names_.erase(feed_name) == 0) {
      continue;
    }
    --services_.total_streams;
    if (services_.feed != nullptr) {
      services_.feed->UnsubscribeStream(subscriber_, *services_.sink, std::move(feed_name));
    }
  }
}

std::string StreamSession::NamesJson() const {
  std::string list = "[";
  for (const auto& [feed_name, subscription] : names_) {
    list += list.size() == 1 ? "" : ",";
    list += JsonString(subscription.name);
  }
  return list + "]";
}

void StreamSession::OnMessage(Delivery& delivery, bool is_last) {
  const StreamMessage& message = *delivery.message;
  const auto subscribed = names_.find(message.stream);
  if (subscribed == names_.end()) {
    return;  // the client unsubscribed while the message was in flight
  }
  Subscription& subscription = subscribed->second;
  // An edge fills gaps itself, from another node or cluster.
  if (subscription.last_number != 0 && message.range.first > subscription.last_number + 1 &&
      !any_cluster_) {
    channel_.Close(kCloseServiceRestart, "a stream has a gap");
    return;
  }
  subscription.last_number = message.range.last;
  WebSocketText text{
      .prefix = {}, .text = {delivery.message, &message.payload}, .suffix = {}, .owner = nullptr};
  if (combined_) {
    if (subscription.name == message.stream) {
      if (!delivery.wrapping) {
        delivery.wrapping = WrapperFor(message.stream);
      }
      text.owner = delivery.wrapping;
    } else {
      text.owner = WrapperFor(subscription.name);
    }
    text.prefix = *text.owner;
    text.suffix = "}";
  }
  is_last ? channel_.SendNow(std::move(text)) : channel_.Send(std::move(text));
}

}  // namespace lockstep
