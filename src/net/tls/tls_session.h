// One end of a TLS connection over a non-blocking socket.
//
// Shape: owns OpenSSL's state but not the socket, which must outlive the session. Never blocks: it
// buffers what the socket does not accept (one record, plus protocol messages) and sends that first
// on the next call. An idle session holds about 10 KB.
// Threads: one at a time; may move between threads.
#pragma once

#include <openssl/types.h>
#include <sys/uio.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>

namespace lockstep {

class TlsSession {
 public:
  enum class Side : std::uint8_t { kServer, kClient };
  enum class Progress : std::uint8_t { kDone, kWouldBlock, kFailed };
  struct ReadResult {
    Progress progress;  // kWouldBlock: no data yet; kFailed: closed, cleanly or not
    std::size_t bytes;
  };
  struct WriteResult {
    bool failed;
    // Fewer than requested if the socket is full; when it has room, call again from the first
    // uncounted byte. The caller may free counted bytes. The last byte that OpenSSL has consumed is
    // withheld from the count until it reaches the socket.
    std::size_t bytes;
  };

  TlsSession(SSL_CTX& settings, int socket, Side side);
  ~TlsSession();
  TlsSession(const TlsSession&) = delete;
  TlsSession& operator=(const TlsSession&) = delete;

  // Servers may call this before the handshake. The client then cannot resume the session.
  void SendNoSessionTicket();
  // Clients call this before the handshake: see ExpectHost in trust.h.
  void ExpectHost(const std::string& host);
  // Advances the handshake, which must finish first. On kWouldBlock, call again when readable.
  [[nodiscard]] Progress ContinueHandshake();
  // After a failed handshake: whether the peer sent plaintext HTTP.
  [[nodiscard]] bool PeerSpeaksHttp() const { return peer_speaks_http_; }
  // After a failed handshake: whether the peer's certificate is untrusted or is for another host.
  [[nodiscard]] bool PeerIsUntrusted() const { return peer_is_untrusted_; }
  // A human-readable reason for a failed handshake or read; empty if the peer just disconnected.
  [[nodiscard]] const std::string& error() const { return error_; }

  [[nodiscard]] ReadResult Read(std::span<char> into);
  // Whether more data may be readable without another readiness event from the socket.
  [[nodiscard]] bool MayHaveMoreData() const;

  // The first part of a message must be longer than one byte; WriteResult's count relies on it.
  [[nodiscard]] WriteResult Write(std::span<const iovec> parts);
  // Sends buffered bytes. Returns false if the connection is broken.
  [[nodiscard]] bool Flush();
  [[nodiscard]] bool HasUnsent() const { return !unsent_.empty(); }

  // For additional configuration before the handshake.
  [[nodiscard]] SSL& settings() { return *ssl_; }

  void SendCloseNotify();

 private:
  struct Transport;  // connects OpenSSL to the socket

  [[nodiscard]] Progress ClassifyError(int result);
  [[nodiscard]] bool SendRecord(const char* bytes, std::size_t size);

  struct Free {
    void operator()(SSL* ssl) const;
  };
  std::unique_ptr<SSL, Free> ssl_;
  int socket_;
  std::string unsent_;         // ciphertext
  bool withholds_ = false;     // one byte is uncounted: see WriteResult
  bool socket_empty_ = false;  // the last read drained the socket
  bool broken_ = false;
  bool peer_speaks_http_ = false;
  bool peer_is_untrusted_ = false;
  std::string error_;
};

}  // namespace lockstep
