// Begins connections to other servers from an event loop, which it never blocks.
//
// Names of hosts are looked up on a thread of their own, which starts with the first name. Each name
// is looked up at most once a minute.
// Lifetime: destroyed after the loop has stopped; waits for the look-up under way.
// Threads: the loop's.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/threads/work_queue.h"
#include "net/address.h"
#include "net/client/client_socket.h"
#include "net/client/resolve.h"
#include "net/io_thread.h"

namespace lockstep {

class Connector {
 public:
  // Errors: those of ResolveAll and ClientSocket::Begin.
  using Begun = std::function<void(Result<ClientSocket>)>;

  explicit Connector(IoThread& loop) : loop_(loop) {}
  Connector(const Connector&) = delete;
  Connector& operator=(const Connector&) = delete;

  // Calls `begun` once on the loop, for a known address before Begin returns.
  void Begin(const Address& server, Begun begun);

  [[nodiscard]] IoThread& loop() const { return loop_; }

 private:
  using Addresses = std::vector<SocketAddress>;
  struct Known {
    Addresses addresses;
    std::int64_t until_ns = 0;
  };
  struct Waiting {
    Address server;
    Begun begun;
  };

  void LookUp(const std::string& name, const Address& server);
  void OnFound(const std::string& name, const Result<Addresses>& found);

  IoThread& loop_;
  const SystemClock clock_;
  std::map<std::string, Known> known_;                   // by host and port
  std::map<std::string, std::vector<Waiting>> waiting_;  // for the look-up of that host and port
  std::optional<WorkQueue> names_;
};

}  // namespace lockstep
