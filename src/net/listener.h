// One port: accepts its connections within their bounds and hands them to the server of the port,
// after the TLS handshake if the port has a certificate.
//
// A connection past a bound is handed over as well, without a place, so that the server can say why
// it ends the connection. When the process has no file descriptor left, accepting pauses and new
// clients wait in the system's queue.
// Lifetime: the owner stops the loop first, then destroys the Listener, then the loop.
// Threads: the loop's, unless a method says otherwise.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "net/accepted_socket.h"
#include "net/connection_limits.h"
#include "net/io_thread.h"
#include "net/port_counters.h"
#include "net/tls/server_certificate.h"
#include "net/tls_handshaker.h"

namespace lockstep {

struct ListenerOptions {
  std::string address = "127.0.0.1";  // numeric, IPv4 or IPv6; "::" takes IPv4 clients as well
  std::uint16_t port = 0;             // 0: the system chooses
  std::size_t max_connections = SIZE_MAX;
  std::size_t max_connections_per_address = SIZE_MAX;
  // Whether a peer is a trusted proxy, whose connections count for no address. Null: no peer is.
  std::function<bool(std::string_view peer_address)> is_proxy = nullptr;
  // Given: the port speaks TLS 1.3 and nothing else.
  CertificateFiles certificate = {};
  TlsHandshakerOptions door = {};
};

class Listener final : private ReadyHandler {
 public:
  using Welcome = std::function<void(AcceptedSocket)>;

  // Reserves the port; connections wait until Start. `counters` outlive the Listener.
  // kInvalidArgument: `address` is not numeric, or the certificate is wrong; kIoError: the address
  // is in use, or not an address of this machine.
  // Threads: any.
  [[nodiscard]] static Result<std::unique_ptr<Listener>> Open(ListenerOptions options,
                                                              IoThread& loop,
                                                              PortCounters& counters,
                                                              Welcome welcome);
  ~Listener() override;
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;

  void Start();
  // Accepts the clients that are connected already and refuses all later ones. Connections in the
  // TLS handshake are still handed over. Idempotent.
  void Close();

  // Handles `socket`, which does not block, like a connection that `peer_address` has made to the
  // port, without TLS.
  void Admit(FileDescriptor socket, std::string peer_address);

  [[nodiscard]] std::uint16_t port() const { return port_; }  // any thread

 private:
  Listener(ListenerOptions options, IoThread& loop, PortCounters& counters, Welcome welcome);

  [[nodiscard]] Status Bind();
  void OnReady(Readiness) override { AcceptWaiting(); }
  void AcceptWaiting();
  void OnAccepted(FileDescriptor socket, std::string peer_address);

  const ListenerOptions options_;
  IoThread& loop_;
  PortCounters& counters_;
  const Welcome welcome_;
  const std::shared_ptr<ConnectionLimits> places_;
  FileDescriptor socket_;
  std::uint16_t port_ = 0;
  bool is_accepting_ = false;
  bool is_pausing_ = false;              // no file descriptor was left
  std::unique_ptr<TlsHandshaker> door_;  // null: without TLS
};

}  // namespace lockstep
