// Lets a witness's request pass only if this leader's log has the witness's point.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <functional>
#include <string_view>

#include "admin/timeline_keeper.h"
#include "gateway/api/api_call.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "protocol/timeline/log_point.h"

namespace lockstep {

class PointGate {
 public:
  // If `keeper` is null, the gate ignores all points.
  PointGate(TimelineKeeper* keeper, IoThread& loop) : keeper_(keeper), loop_(loop) {}

  // The text of the request's point. Empty if it has none, or if its sender may not move money.
  [[nodiscard]] std::string_view PointOf(const HttpRequest& request, const Identity& sender) const;
  // Calls `serve`, now or within about a second, or rejects the call. `watching` is the text of
  // kWatchingHeader.
  void Admit(std::string_view point, std::string_view watching, const ApiCall& call,
             const std::function<void()>& serve);
  // Adds the current point and timeline to the response to an admitted call.
  void Stamp(HttpReply& reply) const;

 private:
  void Try(const LogPoint& point, const ApiCall& call, const std::function<void()>& serve,
           int tries_left);

  TimelineKeeper* const keeper_;
  IoThread& loop_;
  std::size_t waiting_ = 0;
};

}  // namespace lockstep
