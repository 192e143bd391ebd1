// Gateways that have asked for changes of keys and are waiting for the next one.
//
// While at least one waits, a thread polls the store's version: other processes may change it and
// cannot wake this one.
// Threads: call Take on the loop that answers.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string_view>
#include <thread>
#include <vector>

#include "auth/crypto/master_key.h"
#include "auth/feed/sealed_messages.h"
#include "auth_service/feed_service.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

class FeedWaiters {
 public:
  FeedWaiters(FeedService& desk, MasterKey secret, IoThread& loop);
  ~FeedWaiters();
  FeedWaiters(const FeedWaiters&) = delete;
  FeedWaiters& operator=(const FeedWaiters&) = delete;

  // Takes a request for kFeedPath.
  void Take(std::string_view query, std::shared_ptr<HttpResponder> responder);
  void Stop();

 private:
  struct Waiter {
    FeedRequest question;
    std::int64_t until_ns;       // monotonic clock
    std::uint64_t seen_version;  // there is nothing for this gateway up to this version
    std::shared_ptr<HttpResponder> responder;
  };
  void Run();
  // Returns whether the waiter has been answered.
  [[nodiscard]] bool Serve(Waiter& waiter, std::uint64_t version);
  void Answer(Waiter& waiter, HttpReply reply);

  FeedService& desk_;
  const MasterKey secret_;
  IoThread& loop_;
  std::mutex mutex_;
  std::condition_variable wake_;
  std::vector<Waiter> arrived_;
  bool stop_ = false;
  std::thread thread_;
};

}  // namespace lockstep
