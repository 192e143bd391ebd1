// Runs a port's TLS handshakes on a dedicated thread. A handshake costs as much as a hundred orders
// and anyone can start one, so the loop that serves orders never runs it.
//
// The thread also checks the certificate files once a second and uses changed files for new
// connections. Each port has its own handshaker, so a flood on one port does not delay logons on
// another.
// Lifetime: the destructor stops the thread; `on_done` may be called until then.
// Threads: any thread may call Enqueue.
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
  // The max number of concurrent handshakes for connections over the port's limits.
  std::size_t reserved_connections = 32;
  // Builds the response to a peer that sends plaintext HTTP; runs on the handshake thread. If null,
  // such a peer is simply disconnected.
  std::function<std::string()> plaintext_response = nullptr;
  bool sends_session_ticket = true;  // lets a client resume its TLS session
};

class TlsHandshaker {
 public:
  using DoneCallback = std::function<void(AcceptedSocket)>;  // runs on the handshake thread

  // `counters` must outlive the handshaker.
  TlsHandshaker(std::unique_ptr<ServerCertificate> certificate, TlsHandshakerOptions options,
                PortCounters& counters, DoneCallback on_done);
  ~TlsHandshaker();
  TlsHandshaker(const TlsHandshaker&) = delete;
  TlsHandshaker& operator=(const TlsHandshaker&) = delete;

  void Start();
  void Enqueue(AcceptedSocket connection);

 private:
  class Handshake;

  void Begin(AcceptedSocket connection);
  void CheckFiles();

  const std::unique_ptr<ServerCertificate> certificate_;
  const TlsHandshakerOptions options_;
  PortCounters& counters_;
  const DoneCallback on_done_;
  const SystemClock clock_;
  IoThread thread_;
  ConnectionTable table_;
  ReservedConnections reserved_;
};

}  // namespace lockstep
