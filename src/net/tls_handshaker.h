// Where the connections of a port that speaks TLS shake hands, on a thread of its own. A handshake
// costs as much as a hundred orders, and strangers can ask for it, so the loop that serves orders
// never does it.
//
// The thread also checks the certificate's files once a second and uses changed ones for new
// connections. Each port has its own door, so a flood at one port does not delay logons at another.
// Lifetime: the destructor ends the thread; `enter` may be called until then.
// Threads: Knock any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "base/clock.h"
#include "net/accepted_socket.h"
#include "net/connection_table.h"
#include "net/io_thread.h"
#include "net/port_counters.h"
#include "net/reserved_connections.h"
#include "net/tls/server_certificate.h"

namespace lockstep {

struct TlsHandshakerOptions {
  const char* thread_name = "tls";  // 15 characters at most
  // A connection that has not finished its handshake after this time is closed.
  std::int64_t timeout_ns = 10'000'000'000;
  // Handshakes at a time of connections past the bounds of the port.
  std::size_t reserved_connections = 32;
  // Makes the last words to a peer that speaks HTTP without TLS. On the door's thread. Null: such a
  // peer is closed like any other that fails.
  std::function<std::string()> answer_to_http = nullptr;
};

class TlsHandshaker {
 public:
  using Enter = std::function<void(AcceptedSocket)>;  // on the door's thread

  // `counters` outlive it.
  TlsHandshaker(std::unique_ptr<ServerCertificate> certificate, TlsHandshakerOptions options,
                PortCounters& counters, Enter enter);
  ~TlsHandshaker();
  TlsHandshaker(const TlsHandshaker&) = delete;
  TlsHandshaker& operator=(const TlsHandshaker&) = delete;

  void Start();
  void Knock(AcceptedSocket connection);

 private:
  class Handshake;

  void Begin(AcceptedSocket connection);
  void CheckFiles();

  const std::unique_ptr<ServerCertificate> certificate_;
  const TlsHandshakerOptions options_;
  PortCounters& counters_;
  const Enter enter_;
  const SystemClock clock_;
  IoThread thread_;
  ConnectionTable table_;
  ReservedConnections reserved_;
};

}  // namespace lockstep
