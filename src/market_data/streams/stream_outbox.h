// Collects messages while an entry is processed, then delivers them, or drops them if the entry was
// replayed. Also defines a topic: a stream name with its subscribers.
//
// Threads: the router thread.
#pragma once

#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "market_data/stream_feed.h"
#include "market_data/subscribers.h"

namespace lockstep {

struct StreamTopic {
  std::string name;  // the name used in the subscription
  Subscribers<StreamSink> subscribers;
};

class StreamOutbox {
 public:
  // Returns an empty, reused buffer for the next payload.
  [[nodiscard]] std::string& Begin() {
    text_.clear();
    return text_;
  }
  // Queues the text written since Begin as one message of `topic`, which must live until Deliver.
  void Send(const StreamTopic& topic, StreamRange range);
  // Queues a message that its stream has kept, without copying it.
  void SendKept(const StreamTopic& topic, std::shared_ptr<const StreamMessage> message) {
    messages_.push_back({.topic = &topic, .message = std::move(message)});
  }

  void Deliver();
  void Discard() { messages_.clear(); }

 private:
  struct Message {
    const StreamTopic* topic;
    std::shared_ptr<const StreamMessage> message;
  };

  std::string text_;
  std::vector<Message> messages_;
};

}  // namespace lockstep
