// Sends a migrating symbol's parts to the target, while the next ones are read from the source.
// One request is in flight at a time, so the parts keep their order.
//
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <utility>
#include <vector>

#include "admin/actions/packed_parts.h"
#include "client/rest/rest_request.h"

namespace lockstep {

class PartSender {
 public:
  using Next = std::function<void()>;
  // Starts an import request with these parameters. Call OnResponse when it has ended.
  using Post = std::function<void(RestParameters parts)>;

  // `packs`: whether the target accepts packed parts.
  PartSender(bool packs, Post post) : packs_(packs), post_(std::move(post)) {}

  // The last part must end a row.
  void Add(std::span<const SymbolPartBytes> parts);
  // Sends only full requests. Calls `next` once there is room for another page from the source.
  void AwaitRoom(Next next);
  // Sends everything. Calls `next` once the target has accepted it.
  void Flush(Next next);
  void OnResponse();
  // Sends and calls nothing from now on.
  void Stop();
  [[nodiscard]] bool is_in_flight() const { return is_in_flight_; }

 private:
  void Continue();
  [[nodiscard]] std::size_t MaxParts() const;
  [[nodiscard]] RestParameters TakeRequest();

  const bool packs_;
  const Post post_;
  std::vector<SymbolPartBytes> unsent_;
  std::vector<Next> awaiting_room_;
  Next on_flushed_;
  bool is_in_flight_ = false;
  bool is_stopped_ = false;
};

}  // namespace lockstep
