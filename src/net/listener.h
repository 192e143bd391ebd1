// A listening port. It accepts connections, applies the connection limits and hands each connection
// to the port's server, after a TLS handshake if the port has a certificate.
//
// A connection over a limit is handed over too, without a slot, so that the server can explain why
// it closes it. When the process runs out of file descriptors, accepting pauses and new clients
// wait in the kernel's backlog.
// Lifetime: the owner stops the loop first, then destroys the Listener, then the loop.
// Threads: loop thread only, unless a method says otherwise.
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
  std::string address = "127.0.0.1";  // numeric, IPv4 or IPv6; "::" also accepts IPv4 clients
  std::uint16_t port = 0;             // 0: the system chooses
  std::size_t max_connections = SIZE_MAX;
  std::size_t max_connections_per_address = SIZE_MAX;
  // Whether a peer is a trusted proxy, which is exempt from the per-address limit. May be null.
  std::function<bool(std::string_view peer_address)> is_proxy = nullptr;
  // If set, the port accepts only TLS.
  CertificateFiles certificate = {};
  TlsHandshakerOptions handshaker = {};
  bool starts_suspended = false;  // see Listener::Suspend
  // A full port drops its oldest connection that has no session (TcpConnection::SetHasSession).
  bool evicts = false;
};

class Listener final : private ReadyHandler {
 public:
  using AcceptCallback = std::function<void(AcceptedSocket)>;

  // Binds the port; connections queue until Start. `counters` must outlive the Listener.
  // kInvalidArgument: `address` is not numeric, or the certificate is invalid. kIoError: the
  // address is in use or is not local.
  // Threads: any.
  [[nodiscard]] static Result<std::unique_ptr<Listener>> Open(ListenerOptions options,
                                                              IoThread& loop,
                                                              PortCounters& counters,
                                                              AcceptCallback on_accept);
  ~Listener() override;
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;

  void Start();
  // Accepts the clients that have already connected and refuses all later ones. Connections in the
  // TLS handshake are still handed over. Idempotent.
  void Close();

  // Keeps the port bound, but lets the kernel refuse all clients, including those that wait to be
  // accepted. Requires a port that listens.
  void Suspend();
  // Listens again. Requires Start. kIoError: another process has taken the port.
  [[nodiscard]] Status Resume();

  // Treats the non-blocking `socket` as a plaintext connection from `peer_address` to this port.
  void Admit(FileDescriptor socket, std::string peer_address);

  [[nodiscard]] std::uint16_t port() const { return port_; }  // any thread

 private:
  Listener(ListenerOptions options, IoThread& loop, PortCounters& counters,
           AcceptCallback on_accept);

  [[nodiscard]] Status Bind(std::uint16_t port);
  [[nodiscard]] Status ListenError() const;
  void StartAccepting();
  void OnReady(Readiness) override { AcceptPending(); }
  // Accepts one batch. With `is_last`, it ignores the time limit that protects other sockets.
  void AcceptPending(bool is_last = false);
  void OnAccepted(FileDescriptor socket, std::string peer_address);

  const ListenerOptions options_;
  IoThread& loop_;
  PortCounters& counters_;
  const AcceptCallback on_accept_;
  const std::shared_ptr<ConnectionLimits> limits_;
  FileDescriptor socket_;
  std::uint16_t port_ = 0;
  bool is_accepting_ = false;
  bool is_paused_ = false;                     // out of file descriptors
  std::unique_ptr<TlsHandshaker> handshaker_;  // null for plaintext
};

}  // namespace lockstep
