#include "net/tls/tls_session.h"

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <new>
#include <utility>

#include "base/assert.h"
#include "net/tls/trust.h"

namespace lockstep {
namespace {

// The largest payload of a record.
constexpr std::size_t kRecordBytes = SSL3_RT_MAX_PLAIN_LENGTH;
// Limits a peer that triggers protocol messages (key updates) and never reads them.
constexpr std::size_t kMaxUnsentTlsBytes = std::size_t{256} << 10U;

bool WouldBlock(int error) { return error == EAGAIN || error == EWOULDBLOCK; }

}  // namespace

// A BIO that always reports a full write to OpenSSL and buffers what the socket does not accept.
// Otherwise OpenSSL would require the same bytes again on the next write.
struct TlsSession::Transport {
  static int Write(BIO* bio, const char* bytes, int size) {
    auto& session = *static_cast<TlsSession*>(BIO_get_data(bio));
    std::string_view rest(bytes, static_cast<std::size_t>(size));
    while (session.unsent_.empty() && !rest.empty()) {
      const ssize_t sent =
          send(session.socket_, rest.data(), rest.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
      if (sent >= 0) {
        rest.remove_prefix(static_cast<std::size_t>(sent));
      } else if (WouldBlock(errno)) {
        break;
      } else if (errno != EINTR) {
        session.broken_ = true;
        return -1;
      }
    }
    if (session.unsent_.size() + rest.size() > kMaxUnsentTlsBytes) {
      session.broken_ = true;
      return -1;
    }
    session.unsent_.append(rest);
    return size;
  }

  static int Read(BIO* bio, char* into, int size) {
    auto& session = *static_cast<TlsSession*>(BIO_get_data(bio));
    BIO_clear_retry_flags(bio);
    ssize_t got = 0;
    do {
      got = recv(session.socket_, into, static_cast<std::size_t>(size), MSG_DONTWAIT);
    } while (got < 0 && errno == EINTR);
    session.socket_empty_ = got < size;
    if (got < 0 && WouldBlock(errno)) {
      BIO_set_retry_read(bio);
    }
    return static_cast<int>(got);
  }

  static long Control(BIO*, int command, long, void*) { return command == BIO_CTRL_FLUSH ? 1 : 0; }

  static int Create(BIO* bio) {
    BIO_set_init(bio, 1);
    return 1;
  }

  static BIO* Make(TlsSession& session) {
    static BIO_METHOD* const shared_method = [] {
      BIO_METHOD* method = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "lockstep");
      LOCKSTEP_ASSERT(method != nullptr);
      BIO_meth_set_write(method, Write);
      BIO_meth_set_read(method, Read);
      BIO_meth_set_ctrl(method, Control);
      BIO_meth_set_create(method, Create);
      return method;
    }();
    BIO* bio = BIO_new(shared_method);
    if (bio != nullptr) {
      BIO_set_data(bio, &session);
    }
    return bio;
  }
};

void TlsSession::Free::operator()(SSL* ssl) const { SSL_free(ssl); }

TlsSession::TlsSession(SSL_CTX& settings, int socket, Side side)
    : ssl_(SSL_new(&settings)), socket_(socket) {
  BIO* const bio = ssl_ == nullptr ? nullptr : Transport::Make(*this);
  if (bio == nullptr) {
    throw std::bad_alloc();
  }
  SSL_set_bio(ssl_.get(), bio, bio);
  side == Side::kServer ? SSL_set_accept_state(ssl_.get()) : SSL_set_connect_state(ssl_.get());
}

void TlsSession::SendNoSessionTicket() { SSL_set_num_tickets(ssl_.get(), 0); }

TlsSession::~TlsSession() = default;

TlsSession::Progress TlsSession::ClassifyError(int result) {
  const int kind = SSL_get_error(ssl_.get(), result);
  if (kind == SSL_ERROR_WANT_READ && !broken_) {
    return Progress::kWouldBlock;
  }
  if (kind == SSL_ERROR_SSL) {
    const unsigned long why = ERR_peek_last_error();
    const int reason = ERR_GET_REASON(why);
    peer_speaks_http_ = reason == SSL_R_HTTP_REQUEST || reason == SSL_R_HTTPS_PROXY_REQUEST;
    if (reason != SSL_R_UNEXPECTED_EOF_WHILE_READING) {
      const char* const text = ERR_reason_error_string(why);
      error_ = text == nullptr ? "TLS failed" : text;
      peer_is_untrusted_ = reason == SSL_R_CERTIFICATE_VERIFY_FAILED;
      if (peer_is_untrusted_) {
        error_ +=
            std::string(": ") + X509_verify_cert_error_string(SSL_get_verify_result(ssl_.get()));
      }
    }
  }
  // After SSL_ERROR_ZERO_RETURN this end may still send.
  broken_ = broken_ || kind != SSL_ERROR_ZERO_RETURN;
  return Progress::kFailed;
}

void TlsSession::ExpectHost(const std::string& host) { lockstep::ExpectHost(*ssl_, host); }

TlsSession::Progress TlsSession::ContinueHandshake() {
  ERR_clear_error();
  const int result = SSL_do_handshake(ssl_.get());
  return result == 1 && !broken_ ? Progress::kDone : ClassifyError(result);
}

TlsSession::ReadResult TlsSession::Read(std::span<char> into) {
  std::size_t got = 0;
  ERR_clear_error();
  const int result = SSL_read_ex(ssl_.get(), into.data(), into.size(), &got);
  if (result == 1) {
    return {.progress = Progress::kDone, .bytes = got};
  }
  return {.progress = ClassifyError(result), .bytes = 0};
}

bool TlsSession::MayHaveMoreData() const {
  return !socket_empty_ || SSL_has_pending(ssl_.get()) == 1;
}

bool TlsSession::Flush() {
  std::size_t sent = 0;
  while (sent < unsent_.size() && !broken_) {
    const ssize_t accepted =
        send(socket_, unsent_.data() + sent, unsent_.size() - sent, MSG_DONTWAIT | MSG_NOSIGNAL);
    if (accepted >= 0) {
      sent += static_cast<std::size_t>(accepted);
    } else if (WouldBlock(errno)) {
      break;
    } else if (errno != EINTR) {
      broken_ = true;
    }
  }
  if (sent == unsent_.size()) {
    unsent_ = {};
  } else {
    unsent_.erase(0, sent);
  }
  return !broken_;
}

bool TlsSession::SendRecord(const char* bytes, std::size_t size) {
  ERR_clear_error();
  std::size_t written = 0;
  const int result = SSL_write_ex(ssl_.get(), bytes, size, &written);
  if (result != 1) {
    static_cast<void>(ClassifyError(result));
    broken_ = true;
  }
  return !broken_;
}

TlsSession::WriteResult TlsSession::Write(std::span<const iovec> parts) {
  if (!Flush()) {
    return {.failed = true, .bytes = 0};
  }
  if (HasUnsent()) {
    return {.failed = false, .bytes = 0};
  }
  std::array<char, kRecordBytes> record;  // NOLINT(cppcoreguidelines-pro-type-member-init)
  std::size_t filled = 0;
  std::size_t accepted = 0;
  // The withheld byte has now reached the socket.
  std::size_t skip = std::exchange(withholds_, false) ? 1 : 0;
  const auto send_record = [&] {
    const bool sent = filled == 0 || SendRecord(record.data(), filled);
    accepted += std::exchange(filled, 0);
    return sent;
  };
  for (const iovec& part : parts) {
    std::span<const char> rest(static_cast<const char*>(part.iov_base), part.iov_len);
    const std::size_t skipped = std::min(skip, rest.size());
    rest = rest.subspan(skipped);
    skip -= skipped;
    accepted += skipped;
    bool at_message_start = skipped == 0;
    while (!rest.empty()) {
      // The withheld byte must not be the only byte of its message.
      const std::size_t room = kRecordBytes - filled;
      if (room == 0 || (room == 1 && at_message_start && rest.size() > 1)) {
        if (!send_record()) {
          return {.failed = true, .bytes = 0};
        }
        if (HasUnsent()) {
          withholds_ = true;
          return {.failed = false, .bytes = accepted - 1};
        }
        continue;
      }
      const std::size_t size = std::min(room, rest.size());
      std::memcpy(record.data() + filled, rest.data(), size);
      filled += size;
      rest = rest.subspan(size);
      at_message_start = false;
    }
  }
  if (!send_record()) {
    return {.failed = true, .bytes = 0};
  }
  withholds_ = HasUnsent();
  return {.failed = false, .bytes = withholds_ ? accepted - 1 : accepted};
}

void TlsSession::SendCloseNotify() {
  const bool already_sent = (SSL_get_shutdown(ssl_.get()) & SSL_SENT_SHUTDOWN) != 0;
  if (!broken_ && !already_sent && SSL_is_init_finished(ssl_.get()) == 1) {
    ERR_clear_error();
    SSL_shutdown(ssl_.get());
  }
}

}  // namespace lockstep
