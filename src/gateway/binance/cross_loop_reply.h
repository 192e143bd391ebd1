// Returns a response from another loop to the loop of its connection.
//
// Threads: one at a time. The wrapped reply is used and destroyed only on its own loop.
#pragma once

#include <memory>
#include <utility>

#include "gateway/api/api_call.h"
#include "net/io_thread.h"

namespace lockstep {

class CrossLoopReply final : public ApiReply {
 public:
  // `loop` is the loop of `reply`, and must outlive this object.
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
