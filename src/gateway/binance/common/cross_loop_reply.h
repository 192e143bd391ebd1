// The way of an answer back to the loop of its connection, from another loop.
//
// Threads: one at a time. The wrapped reply is used, and ends, on its own loop alone.
#pragma once

#include <memory>
#include <utility>

#include "gateway/api/api_call.h"
#include "net/io_thread.h"

namespace lockstep {

class DistantReply final : public ApiReply {
 public:
  // `loop`: that of `reply`. Outlives this.
  DistantReply(std::shared_ptr<ApiReply> reply, IoThread& loop)
      : reply_(std::move(reply)), loop_(loop) {}
  ~DistantReply() override {
    if (reply_ != nullptr) {
      loop_.Post([reply = std::move(reply_)] {});
    }
  }
  DistantReply(const DistantReply&) = delete;
  DistantReply& operator=(const DistantReply&) = delete;

  void Send(ApiAnswer answer) override {
    loop_.Post([reply = std::move(reply_), answer = std::move(answer)]() mutable {
      reply->Send(std::move(answer));
    });
  }

 private:
  std::shared_ptr<ApiReply> reply_;
  IoThread& loop_;
};

}  // namespace lockstep
