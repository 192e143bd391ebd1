// The pending long polls of gateways that wait for the next key change.
//
// While at least one is pending, a thread polls the store's version: other processes may change the
// store and cannot wake this one.
// Threads: call Handle on the loop that sends the responses.
#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <string_view>
#include <thread>
#include <vector>

#include "auth/crypto/master_key.h"
#include "auth/feed/sealed_messages.h"
#include "base/threads/condition.h"
#include "base/threads/thread_kind.h"
#include "base/threads/work_queue.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/auth/feed_service.h"

namespace lockstep {

class FeedWaiters {
 public:
  FeedWaiters(FeedService& feed, MasterKey secret, IoThread& loop);
  ~FeedWaiters();
  FeedWaiters(const FeedWaiters&) = delete;
  FeedWaiters& operator=(const FeedWaiters&) = delete;

  // Handles a request for kFeedPath.
  void Handle(std::string_view query, std::shared_ptr<HttpResponder> responder);
  // Handles a gateway's report: a POST to kFeedPath.
  void HandleReport(std::string_view body, const std::shared_ptr<HttpResponder>& responder);
  void Stop();

 private:
  struct Waiter {
    FeedRequest request;
    std::int64_t until_ns;       // monotonic clock
    std::uint64_t seen_version;  // the gateway has no changes up to this version
    std::shared_ptr<HttpResponder> responder;
  };
  void Run();
  // Returns whether the waiter got its response.
  [[nodiscard]] bool Serve(Waiter& waiter, std::uint64_t version);
  void Respond(Waiter& waiter, HttpReply reply);

  FeedService& feed_;
  const MasterKey secret_;
  IoThread& loop_;
  WorkQueue reports_{"key reports", ThreadKind::kNormal, 256};
  std::mutex mutex_;
  Condition wake_;
  std::vector<Waiter> arrived_;
  bool stop_ = false;
  std::thread thread_;
};

}  // namespace lockstep
