// Starts outbound connections from an event loop without blocking it.
//
// Host names are resolved on a separate thread, which starts on first use. Results are cached for a
// minute.
// Lifetime: destroy it after the loop has stopped. The destructor waits for a lookup in progress.
// Threads: loop thread only.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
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
  // Receives the socket, or an error from ResolveAll or ClientSocket::Begin.
  using Callback = std::function<void(Result<ClientSocket>)>;

  explicit Connector(IoThread& loop) : loop_(loop) {}
  Connector(const Connector&) = delete;
  Connector& operator=(const Connector&) = delete;

  // Calls `callback` once on the loop; synchronously if the address is numeric or cached.
  void Begin(const Address& server, Callback callback);

  [[nodiscard]] IoThread& loop() const { return loop_; }

 private:
  // Counts host names, not connections: connections to one host share a lookup.
  static constexpr std::size_t kMaxLookups = 1'000;

  using Addresses = std::vector<SocketAddress>;
  struct CacheEntry {
    Addresses addresses;
    std::int64_t until_ns = 0;
  };
  struct PendingConnect {
    Address server;
    Callback callback;
  };

  void LookUp(const std::string& name, const Address& server);
  void OnResolved(const std::string& name, const Result<Addresses>& found);

  IoThread& loop_;
  const SystemClock clock_;
  std::map<std::string, CacheEntry> cache_;                     // keyed by host and port
  std::map<std::string, std::vector<PendingConnect>> waiting_;  // lookups in progress
  WorkQueue resolver_{"names", ThreadKind::kBackground, kMaxLookups,
                      WorkQueue::Start::kOnFirstTask};
};

}  // namespace lockstep
