// The way of an answer back to the loop of its connection, from another loop.
//
// Threads: one at a time. The wrapped reply is used, and ends, on its own loop alone.
#pragma once

#include <memory>
#include <utility>

#include "gateway/api/api_call.h"
#include "net/io_thread.h"

namespace lockstep {

class CrossLoopReply final : public ApiReply {
 public:
  // `loop`: that of `reply`. Outlives this.
  CrossLoopReply(std::shared_ptr<ApiReply> reply, IoThread& loop)
      : reply_(std::move(reply)), loop_(loop) {}
  ~CrossLoopReply() override {
    if (reply_ != nullptr) {
      loop_.Post([reply = std::move(reply_)] {});
    }
  }
  CrossLoopReply(const CrossLoopReply&) = delete;
  CrossLoopReply& operator=(const CrossLoopReply&) = delete;

  void Send(ApiResponse response) override {
    loop_.Post([reply = std::move(reply_), response = std::move(response)]() mutable {
      reply->Send(std::move(response));
    });
  }

 private:
  std::shared_ptr<ApiReply> reply_;
  IoThread& loop_;
};

}  // namespace lockstep
