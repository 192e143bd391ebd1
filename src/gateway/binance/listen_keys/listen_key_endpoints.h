// POST, PUT and DELETE /fapi/v1/listenKey, and userDataStream.start, ping and stop.
//
// A response waits until the reachable nodes have the change, so the client may use its listenKey
// on any of them at once.
//
// Threads: the trading loop.
#pragma once

#include <cstdint>

#include "auth/listen_keys.h"
#include "base/clock.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "net/io_thread.h"

namespace lockstep {

class ListenKeyEndpoints {
 public:
  // All arguments must outlive this object.
  ListenKeyEndpoints(ListenKeys& keys, const Clock& clock, IoThread& trading)
      : keys_(keys), clock_(clock), trading_(trading) {}

  // Renewing fails with -1125 if the API key has no listenKey.
  void OpenOrRenew(const ApiCall& call, ParameterReader& reader);
  void Close(const ApiCall& call, ParameterReader& reader);

 private:
  // Responds once the nodes have `change`, or after `tries` more checks.
  void RespondWhenShared(const ApiCall& call, ApiResponse response, std::uint64_t change,
                         int tries);

  ListenKeys& keys_;
  const Clock& clock_;
  IoThread& trading_;
};

}  // namespace lockstep
