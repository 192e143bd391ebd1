// A non-blocking outbound connection, in plaintext or TLS.
//
// Usage: call Connect each time the socket becomes ready, until it returns kDone; then Read and
// Write. If Connect fails, TryNextAddress moves on to the host's next address.
// Errors: kFailed, with the reason in error(). The connection is then unusable.
// Threads: not thread-safe.
#pragma once

#include <openssl/types.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "net/address.h"
#include "net/client/resolve.h"
#include "net/tls/tls_session.h"
#include "net/tls/trust.h"

namespace lockstep {

class ClientSocket {
 public:
  enum class Progress : std::uint8_t { kDone, kWouldBlock, kFailed };
  struct IoResult {
    Progress progress;  // kWouldBlock: the socket cannot transfer more now
    std::size_t bytes;
  };

  // Starts connecting to the first of `addresses`, the resolved addresses of `server`. If the
  // scheme implies TLS, the server must present a certificate for its host that trust.h accepts.
  // kInvalidArgument: no trusted certificates could be loaded.
  [[nodiscard]] static Result<ClientSocket> Begin(const Address& server,
                                                  std::vector<SocketAddress> addresses,
                                                  ServerKind kind = ServerKind::kOwn);
  // Resolves `server` first, which may block. Can also return the errors of ResolveAll.
  [[nodiscard]] static Result<ClientSocket> Begin(const Address& server,
                                                  ServerKind kind = ServerKind::kOwn);
  ClientSocket(ClientSocket&&) = default;
  ClientSocket& operator=(ClientSocket&&) = default;
  ~ClientSocket() { Close(); }

  [[nodiscard]] Progress Connect();
  // After a failed Connect, starts over with the next address, on a new descriptor. Returns false
  // if no address is left or the TCP connection was already established.
  [[nodiscard]] bool TryNextAddress();

  // kFailed means that the connection ended, cleanly or not. Keep reading until kWouldBlock.
  [[nodiscard]] IoResult Read(std::span<char> into);
  // After kWouldBlock, call again starting at the first byte that was not accepted.
  [[nodiscard]] IoResult Write(std::string_view bytes);
  // If true, call Connect or Read when the descriptor becomes writable.
  [[nodiscard]] bool WantsToWrite() const;
  // Waits for one of `events` (POLLIN, POLLOUT), and also for writability if WantsToWrite. Returns
  // false on timeout. A signal does not end the wait.
  [[nodiscard]] bool Wait(short events, std::int64_t timeout_ms) const;

  // A human-readable reason for kFailed.
  [[nodiscard]] const std::string& error() const { return error_; }
  // The reason for a failed Connect, including the server's host and port.
  [[nodiscard]] std::string WhyNotConnected() const;
  // Whether the TLS handshake failed: the server does not support TLS or is untrusted.
  [[nodiscard]] bool is_refused() const { return is_refused_; }
  // Whether the server's certificate is untrusted or is for another host.
  [[nodiscard]] bool is_untrusted() const { return tls_ != nullptr && tls_->PeerIsUntrusted(); }

  [[nodiscard]] int descriptor() const { return socket_.get(); }
  [[nodiscard]] bool IsOpen() const { return socket_.IsOpen(); }
  void Close();

 private:
  ClientSocket(Address server, std::vector<SocketAddress> addresses,
               std::shared_ptr<SSL_CTX> trust);
  Progress Fail(std::string why);
  [[nodiscard]] Progress ConnectTcp();

  Address server_;
  std::vector<SocketAddress> addresses_;
  std::size_t next_address_ = 0;
  std::shared_ptr<SSL_CTX> trust_;  // null for plaintext
  FileDescriptor socket_;
  std::unique_ptr<TlsSession> tls_;  // null for plaintext, or until connected
  std::string error_;
  bool is_connected_ = false;  // TCP only; the TLS handshake may still be pending
  bool is_refused_ = false;
};

}  // namespace lockstep
