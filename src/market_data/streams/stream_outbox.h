// Collects messages while an entry is processed. Sends them when it is complete, or drops them if
// it was a replayed one. Also defines a topic: a name with its subscribers.
//
// Threads: the router's.
#pragma once

#include <memory>
#include <string>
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
  // An empty string for the next payload; its memory is reused.
  [[nodiscard]] std::string& Begin() {
    text_.clear();
    return text_;
  }
  // Adds the text written since Begin as a whole message of `topic`, which must live until Deliver.
  void Send(const StreamTopic& topic, StreamRange range);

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
