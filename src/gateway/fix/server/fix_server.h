// The FIX gateway's ports and threads. docs/trade/fix.md describes what a client sees.
//
// Shape: each loop is a thread that serves its clients' sockets and reads the event ring. The first
// loop accepts the connections of both ports and distributes them round-robin. The market port
// always listens; the order port only while the node accepts commands.
//
// Usage:
//
//   Start()                    before the engine replays its log, because the ring needs its readers
//   Listen()                   when the exchange is ready to serve
//   BeginDrain(), AwaitDrain() on SIGTERM, while the sequencer and the engine still run
//   Stop()                     after history and market data have stopped
//
// Threads: one controlling thread; any thread may read the counters.
#pragma once

#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"
#include "base/threads/event_ring.h"
#include "gateway/cluster_counters.h"
#include "gateway/fix/session/fix_counters.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/logon.h"
#include "gateway/order_latencies.h"
#include "net/accepted_socket.h"
#include "net/listener.h"
#include "net/port_counters.h"
#include "net/tls/server_certificate.h"

namespace lockstep::fix {

class Loop;
class OrderPortGate;
struct SharedByLoops;

struct ServerConfig {
  CertificateFiles tls = {};  // empty: no TLS
  // One core for each loop, which then polls instead of sleeping; empty: no loop is pinned.
  std::vector<int> cores = {};
  // See sequencer/fast_path.h. Unset: the loops always wake the sequencer.
  std::function<bool(const std::function<void()>& poll)> fast_path = nullptr;
};

class Server {
 public:
  // There is one loop for each reader, and at least one. Call before the sequencer starts.
  Server(const ServerConfig& config, const NodeParts& parts,
         const std::vector<EventRing::Reader*>& readers);
  ~Server();
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  void Start();
  // Opens one port, once. `host` is numeric, and `number` 0 lets the system choose. Returns the
  // port's number, or the error of Listener::Open.
  [[nodiscard]] Result<std::uint16_t> Listen(Port port, const std::string& host,
                                             std::uint16_t number);

  // A storage failure closes the order port and ends its sessions, like the loss of leadership.
  void SetStorageFailed(bool has_failed);

  // Closes the ports and ends all sessions.
  void BeginDrain();
  // Returns false if a session has not finished in time.
  [[nodiscard]] bool AwaitDrain(std::int64_t timeout_ns);
  // Closes all connections and stops the threads. Idempotent.
  void Stop();

  [[nodiscard]] const Counters& counters() const;
  [[nodiscard]] const ClusterCounters& cluster_counters() const;
  [[nodiscard]] const PortCounters& port_counters() const { return port_counters_; }
  [[nodiscard]] std::vector<const OrderLatencies*> latencies() const;  // one for each loop

 private:
  // Waits until the first loop has run `work`.
  void RunOnFirstLoop(const std::function<void()>& work);
  void OnAccepted(AcceptedSocket accepted, Port port);

  const CertificateFiles tls_;
  const std::unique_ptr<SharedByLoops> shared_;
  PortCounters port_counters_;
  std::vector<std::unique_ptr<Loop>> loops_;
  std::unique_ptr<OrderPortGate> gate_;
  std::unique_ptr<Listener> order_listener_;
  std::unique_ptr<Listener> market_listener_;
  // Each port has its own round-robin counter. With one, a client that opens both ports would
  // always get the same loops.
  std::uint64_t order_connections_ = 0;
  std::uint64_t market_connections_ = 0;
  std::vector<std::future<void>> drained_;
};

}  // namespace lockstep::fix
