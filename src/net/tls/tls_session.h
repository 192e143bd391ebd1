// One end of a TLS 1.3 connection over a socket that does not block.
//
// Shape: owns OpenSSL's state, not the socket, which must outlive it. Never blocks: bytes that the
// socket does not accept (one record, and messages of the protocol itself) are kept, and sent first at
// the next call. Between messages a session holds about 10 KB.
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
  enum class Progress : std::uint8_t { kDone, kWaits, kFailed };
  struct ReadResult {
    Progress progress;  // kWaits: nothing to read now; kFailed: the end, in order or not
    std::size_t bytes;
  };
  struct WriteResult {
    bool failed;
    // Fewer than given: the socket is full. When it accepts more, call again with the rest, from the
    // first byte that was not counted. The caller may free counted bytes. The last byte that OpenSSL
    // has taken is not counted until the socket has it.
    std::size_t bytes;
  };

  TlsSession(SSL_CTX& settings, int socket, Side side);
  ~TlsSession();
  TlsSession(const TlsSession&) = delete;
  TlsSession& operator=(const TlsSession&) = delete;

  // For a client, before the handshake: see ExpectHost in trust.h.
  void ExpectHost(const std::string& host);
  // Goes on with the handshake, which comes first. kWaits: call it again when the socket is readable.
  [[nodiscard]] Progress ShakeHands();
  // After a failed handshake: the peer speaks HTTP without TLS.
  [[nodiscard]] bool PeerSpeaksHttp() const { return peer_speaks_http_; }
  // After a failed handshake: the peer's certificate is not trusted, or is for another host.
  [[nodiscard]] bool PeerIsUntrusted() const { return peer_is_untrusted_; }
  // After a failed handshake or read: why, for a person. Empty: the peer closed the connection.
  [[nodiscard]] const std::string& error() const { return error_; }

  [[nodiscard]] ReadResult Read(std::span<char> into);
  // There may be more to read although the socket does not become readable again.
  [[nodiscard]] bool MayHoldMore() const;

  // The first part of a message has more than one byte (the count above relies on it).
  [[nodiscard]] WriteResult Write(std::span<const iovec> parts);
  // Sends what is kept. False: the connection is broken.
  [[nodiscard]] bool Flush();
  [[nodiscard]] bool HasUnsent() const { return !unsent_.empty(); }

  // Before the handshake: for more settings.
  [[nodiscard]] SSL& settings() { return *ssl_; }

  // Tells the peer that this end sends no more.
  void SayGoodbye();

 private:
  struct Transport;  // connects OpenSSL to the socket

  [[nodiscard]] Progress Judge(int result);
  [[nodiscard]] bool SendRecord(const char* bytes, std::size_t size);

  struct Free {
    void operator()(SSL* ssl) const;
  };
  std::unique_ptr<SSL, Free> ssl_;
  int socket_;
  std::string unsent_;         // encrypted
  bool withholds_ = false;     // a byte, see WriteResult
  bool socket_empty_ = false;  // the last read took all that was there
  bool broken_ = false;
  bool peer_speaks_http_ = false;
  bool peer_is_untrusted_ = false;
  std::string error_;
};

}  // namespace lockstep
