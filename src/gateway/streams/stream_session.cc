#include "gateway/streams/stream_session.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/ascii.h"
#include "gateway/customer_address.h"
#include "gateway/streams/stream_payload.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::string_view kTooManyStreams = "Invalid request: too many streams on this connection";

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

// Empty if any name is served: one unserved name must not cost a client its other streams.
std::string NothingServedError(const std::vector<std::string>& names, bool of_futures) {
  const auto is_served = [of_futures](const std::string& name) {
    return StreamNameError(name, of_futures).empty();
  };
  return names.empty() || std::ranges::any_of(names, is_served)
             ? std::string()
             : StreamNameError(names.front(), of_futures);
}

std::shared_ptr<const std::string> WrapperFor(std::string_view name) {
  return std::make_shared<const std::string>(R"({"stream":)" + JsonString(name) + R"(,"data":)");
}

}  // namespace

std::string NameError(const std::string& name, const StreamLimits& limits) {
  if (name.empty() || name.size() > limits.max_name_bytes) {
    return "Invalid request: invalid stream name length";
  }
  if (!HasNameCharacters(name)) {
    return "Invalid request: invalid characters in stream name";
  }
  return {};
}

StreamSession::StreamSession(SubscriberId subscriber, const StreamPath& path,
                             WebSocketChannel& channel, StreamServices& services)
    : subscriber_(subscriber),
      channel_(channel),
      services_(services),
      combined_(path.combined),
      any_cluster_(path.any_cluster),
      of_futures_(path.of_futures),
      microseconds_(path.microseconds) {
  services_.sessions.emplace(subscriber_.value(), this);
  if (std::string problem = SubscriptionError(path.names); !problem.empty()) {
    SendError({.code = 2, .text = std::move(problem), .id = "null"});
    return;
  }
  Subscribe(path.names);
  if (!path.listen_keys.empty() && services_.user_streams != nullptr) {
    OpenUserStreams(path.listen_keys);
  }
}

void StreamSession::Recount(std::size_t before, std::size_t after) {
  if (before == after) {
    return;
  }
  services_.total_streams += after - before;
  const auto held =
      services_.streams_by_address.try_emplace(CustomerKey(channel_.peer_address())).first;
  held->second += after - before;
  if (held->second == 0) {
    services_.streams_by_address.erase(held);
  }
}

void StreamSession::OnClosed() {
  services_.sessions.erase(subscriber_.value());
  Recount(names_.size(), 0);
  if (std::exchange(listen_keys_, nullptr) != nullptr) {
    services_.user_streams->Close(subscriber_);
  }
  if (services_.feed != nullptr && !names_.empty()) {
    services_.feed->ForgetStreams(subscriber_, *services_.sink);
  }
}

void StreamSession::OnText(std::string_view text, std::int64_t) {
  const auto request = ParseStreamRequest(text);
  request ? Handle(*request) : SendError(request.error());
}

bool StreamSession::IsBackPressured() const {
  constexpr std::uint64_t kBusyRequests = 64;
  if (last_request_ == 0) {
    return false;
  }
  const StreamFeed::Progress progress = services_.feed->RequestProgress();
  return progress.handled < last_request_ && progress.made - progress.handled > kBusyRequests;
}

void StreamSession::Handle(const StreamRequest& request) {
  switch (request.method) {
    case StreamMethod::kSubscribe:
    case StreamMethod::kUnsubscribe:
      ChangeSubscriptions(request);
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

void StreamSession::ChangeSubscriptions(StreamRequest request) {
  const bool subscribes = request.method == StreamMethod::kSubscribe;
  std::vector<std::string> keys;
  std::ranges::copy_if(request.names, std::back_inserter(keys), IsListenKey);
  std::erase_if(request.names, IsListenKey);
  if (subscribes) {
    std::string problem = !keys.empty() && services_.user_streams == nullptr
                              ? std::string(kNoUserStreams)
                              : SubscriptionError(request.names);
    // An edge may be of another version, and know other names.
    if (problem.empty() && keys.empty() && !any_cluster_) {
      problem = NothingServedError(request.names, of_futures_);
    }
    const std::size_t held_keys = listen_keys_ == nullptr ? 0 : listen_keys_->size();
    if (problem.empty() && held_keys + keys.size() > services_.limits.max_streams_per_connection) {
      problem = kTooManyStreams;
    }
    if (!problem.empty()) {
      return SendError({.code = 2, .text = std::move(problem), .id = request.id});
    }
    if (!keys.empty() && listen_keys_ == nullptr) {
      OpenUserStreams({});
    }
  }
  if (keys.empty() || listen_keys_ == nullptr) {
    SendResult("null", request.id);
  } else {
    std::string text = JsonObject([&](JsonWriter& json) {
      json.Field("method", subscribes ? "SUBSCRIBE" : "UNSUBSCRIBE");
      json.ListField("params", keys);
    });
    text.insert(text.size() - 1, R"(,"id":)" + request.id);
    services_.user_streams->Send(subscriber_, std::move(text));
    for (std::string& key : keys) {
      if (subscribes) {
        listen_keys_->insert(std::move(key));
      } else {
        listen_keys_->erase(key);
      }
    }
  }
  subscribes ? Subscribe(request.names) : Unsubscribe(request.names);
  if (services_.feed != nullptr) {
    last_request_ = services_.feed->RequestProgress().made;
  }
}

void StreamSession::OpenUserStreams(const std::vector<ListenKeyRequest>& keys) {
  listen_keys_ = std::make_unique<std::set<std::string>>();
  for (const ListenKeyRequest& request : keys) {
    listen_keys_->insert(request.key);
  }
  services_.user_streams->Open(subscriber_, ListenKeyQuery(keys),
                               std::string(channel_.peer_address()));
}

void StreamSession::OnUserText(std::string_view text) {
  constexpr std::string_view kData = R"(","data":)";
  if (!combined_ && text.starts_with(R"({"stream":)")) {
    text.remove_prefix(text.find(kData) + kData.size());
    text.remove_suffix(1);
  }
  channel_.SendText(std::string(text));
}

void StreamSession::SendResult(std::string_view result, std::string_view id) {
  channel_.SendText(StreamResultText(result, id));
}

void StreamSession::SendError(const StreamRequestError& error) {
  channel_.SendText(StreamErrorText(error));
}

std::string StreamSession::SubscriptionError(const std::vector<std::string>& names) const {
  std::set<std::string> added;
  for (const std::string& name : names) {
    if (std::string problem = NameError(name, services_.limits); !problem.empty()) {
      return problem;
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
    return std::string(kTooManyStreams);
  }
  if (services_.total_streams + added.size() > services_.limits.max_total_streams) {
    return "Invalid request: too many streams on this server";
  }
  // Beyond one connection's worth, an address leaves as many streams free as it holds.
  const auto held = services_.streams_by_address.find(CustomerKey(channel_.peer_address()));
  const std::size_t left =
      services_.limits.max_total_streams - services_.total_streams - added.size();
  if (services_.limits.shares_streams && held != services_.streams_by_address.end() &&
      !added.empty() &&
      held->second > std::max(left, services_.limits.max_streams_per_connection)) {
    return "Invalid request: too many streams from this address";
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
      Recount(0, 1);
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
    Recount(1, 0);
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
  if (listen_keys_ != nullptr) {
    for (const std::string& key : *listen_keys_) {
      list += list.size() == 1 ? "" : ",";
      list += JsonString(key);
    }
  }
  return list + "]";
}

void StreamSession::OnMessage(Delivery& delivery) {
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
  std::shared_ptr<const std::string> wrapper;
  if (combined_ && subscription.name == message.stream) {
    if (!delivery.wrapping) {
      delivery.wrapping = WrapperFor(message.stream);
    }
    wrapper = delivery.wrapping;
  } else if (combined_) {
    wrapper = WrapperFor(subscription.name);
  }
  const auto text_of = [&wrapper](std::shared_ptr<const std::string> payload) {
    return WebSocketText{.prefix = wrapper ? std::string_view(*wrapper) : std::string_view(),
                         .text = std::move(payload),
                         .suffix = wrapper ? "}" : "",
                         .owner = wrapper};
  };
  if (subscription.name == kAllBookTickers) {
    if (delivery.elements.empty()) {
      for (const std::string_view element : SplitTickerArray(message.payload)) {
        delivery.elements.push_back(std::make_shared<const std::string>(element));
      }
    }
    for (const auto& element : delivery.elements) {
      SendMessage(delivery, text_of(element));
    }
    return;
  }
  if (microseconds_ && !delivery.in_microseconds) {
    delivery.in_microseconds =
        std::make_shared<const std::string>(WithMicroseconds(message.payload));
  }
  WebSocketText text = text_of(
      microseconds_ ? delivery.in_microseconds
                    : std::shared_ptr<const std::string>(delivery.message, &message.payload));
  delivery.writes_now ? channel_.SendNow(std::move(text)) : SendMessage(delivery, std::move(text));
}

void StreamSession::SendMessage(const Delivery& delivery, WebSocketText text) {
  delivery.write_ns ? channel_.SendBy(std::move(text), *delivery.write_ns)
                    : channel_.Send(std::move(text));
}

}  // namespace lockstep
