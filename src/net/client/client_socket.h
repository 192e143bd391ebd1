// One connection that this process begins, plain or in TLS 1.3. No call of it blocks.
//
// Use: call Connect whenever the socket is ready for something, until kDone; then Read and Write. A
// host may have several addresses: after a failed Connect, TryNextAddress goes on with the next one.
// Errors: kFailed, with the reason in error(); the connection cannot be used any more.
// Threads: one at a time.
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

namespace lockstep {

class ClientSocket {
 public:
  enum class Progress : std::uint8_t { kDone, kWaits, kFailed };
  struct Moved {
    Progress progress;  // kWaits: the socket gives or takes no more now
    std::size_t bytes;
  };

  // Begins to connect to the first of `addresses`, which are those of `server`. If the server's
  // scheme means TLS, it must show a certificate for its host that trust.h accepts.
  // kInvalidArgument: there is no certificate to trust.
  [[nodiscard]] static Result<ClientSocket> Begin(const Address& server,
                                                  std::vector<SocketAddress> addresses);
  // The same with all addresses of the server. The look-up of its name may wait. Errors: also those of
  // ResolveAll.
  [[nodiscard]] static Result<ClientSocket> Begin(const Address& server);
  ClientSocket(ClientSocket&&) = default;
  ClientSocket& operator=(ClientSocket&&) = default;
  ~ClientSocket() { Close(); }

  [[nodiscard]] Progress Connect();
  // After a failed Connect: begins again with the next address, on another descriptor. False: there
  // is none, or the server has been reached.
  [[nodiscard]] bool TryNextAddress();

  // kFailed: the end, in order or not. There may be more to read until kWaits.
  [[nodiscard]] Moved Read(std::span<char> into);
  // After kWaits, give the bytes that were not taken again, from the first of them on.
  [[nodiscard]] Moved Write(std::string_view bytes);
  // The socket has something to do when its descriptor can be written: call Connect, or Read.
  [[nodiscard]] bool WantsToWrite() const;
  // Waits until the descriptor is ready for one of `events`: POLLIN, POLLOUT (poll.h); also until it
  // can be written if WantsToWrite. False: `timeout_ms` has passed.
  [[nodiscard]] bool Wait(short events, std::int64_t timeout_ms) const;

  // After kFailed: why, for a person.
  [[nodiscard]] const std::string& error() const { return error_; }
  // The same for a failed Connect, with the server's host and port.
  [[nodiscard]] std::string WhyNotConnected() const;
  // The handshake of TLS has failed: the server does not speak it, or is not trusted.
  [[nodiscard]] bool is_refused() const { return is_refused_; }
  // The server's certificate is not trusted, or is for another host.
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
  std::shared_ptr<SSL_CTX> trust_;  // null: plain
  FileDescriptor socket_;
  std::unique_ptr<TlsSession> tls_;  // null: plain, or not connected yet
  std::string error_;
  bool is_connected_ = false;  // handshakes may follow
  bool is_refused_ = false;
};

}  // namespace lockstep
