#include "net/tls_handshaker.h"

#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include <chrono>
#include <utility>

#include "base/counter.h"
#include "base/logging.h"
#include "base/threads/thread_kind.h"
#include "net/tcp_connection.h"
#include "net/tls/tls_session.h"

namespace lockstep {
namespace {

constexpr std::chrono::seconds kReloadInterval{1};
constexpr std::chrono::milliseconds kDeadlineInterval{100};

// Whether the peer has started a handshake and then closed its side, so that it can never finish.
bool IsAbandoned(int socket) {
  constexpr char kHandshakeRecord = 22;  // RFC 8446 §5.1
  pollfd closed{.fd = socket, .events = POLLRDHUP, .revents = 0};
  char first = 0;
  return poll(&closed, 1, 0) == 1 && recv(socket, &first, 1, MSG_PEEK | MSG_DONTWAIT) == 1 &&
         first == kHandshakeRecord;
}

}  // namespace

class TlsHandshaker::Handshake final : public TcpConnection {
 public:
  Handshake(AcceptedSocket connection, TlsHandshaker& handshaker)
      : TcpConnection(std::move(connection), handshaker.table_), handshaker_(handshaker) {
    SetDeadline(table().NowNs() + handshaker_.options_.timeout_ns);
  }

  void OnReadable() override {
    switch (ContinueHandshake()) {
      case TlsSession::Progress::kWouldBlock:
        AwaitReadable();
        return;
      case TlsSession::Progress::kDone:
        Count(handshaker_.counters_.tls_handshakes);
        Finish();
        return;
      case TlsSession::Progress::kFailed:
        Count(handshaker_.counters_.tls_handshakes_failed);
        Fail();
        return;
    }
  }
  void OnWritable() override {}
  void OnClose() override { table().Remove(*this); }
  void OnDeadline(std::int64_t /*now_ns*/) override {
    Count(handshaker_.counters_.timeouts);
    Close();
  }

 private:
  void Finish() {
    AcceptedSocket connection = Release();
    if (!handshaker_.options_.sends_session_ticket) {
      // No data carries the ACK of the handshake's end. Under Nagle's algorithm, the client's first
      // message would wait 40 ms for a delayed ACK.
      constexpr int kOn = 1;
      setsockopt(connection.socket.get(), SOL_TCP, TCP_QUICKACK, &kOn, sizeof(kOn));
    }
    handshaker_.on_done_(std::move(connection));
  }

  void Fail() {
    if (!tls()->PeerSpeaksHttp() || !handshaker_.options_.plaintext_response) {
      Close();
      return;
    }
    AcceptedSocket connection = Release();
    connection.tls.reset();
    CloseWithMessage(std::move(connection), handshaker_.options_.plaintext_response());
  }

  TlsHandshaker& handshaker_;
};

TlsHandshaker::TlsHandshaker(std::unique_ptr<ServerCertificate> certificate,
                             TlsHandshakerOptions options, PortCounters& counters,
                             DoneCallback on_done)
    : certificate_(std::move(certificate)),
      options_(std::move(options)),
      counters_(counters),
      on_done_(std::move(on_done)),
      thread_(options_.thread_name),
      table_(thread_, clock_,
             {.connections_open = counters.connections_open,
              .bytes_received = counters.bytes_received,
              .bytes_sent = counters.bytes_sent}),
      reserved_(options_.reserved_connections) {
  counters_.tls_certificate_expires_s.store(static_cast<std::uint64_t>(certificate_->expires_s()));
}

TlsHandshaker::~TlsHandshaker() {
  thread_.Stop();
  table_.CloseConnections();
}

void TlsHandshaker::Start() {
  thread_.Post([this] { ConfigureThread(options_.thread_name, ThreadKind::kBackground); });
  table_.CheckDeadlinesEvery(kDeadlineInterval);
  thread_.Every(kReloadInterval, [this] { CheckFiles(); });
  thread_.Start();
}

void TlsHandshaker::Enqueue(AcceptedSocket connection) {
  // Shared, because posted work must be copyable.
  thread_.Post([this, shared = std::make_shared<AcceptedSocket>(std::move(connection))] {
    Begin(std::move(*shared));
  });
}

void TlsHandshaker::Begin(AcceptedSocket connection) {
  // On a busy machine, clients time out in the queue and reconnect. If the thread still signed for
  // each of them, it might never reach a client that is waiting.
  if (IsAbandoned(connection.socket.get())) {
    Count(counters_.tls_handshakes_failed);
    return;
  }
  connection.tls = certificate_->Accept(connection.socket.get());
  if (!options_.sends_session_ticket) {
    connection.tls->SendNoSessionTicket();
  }
  const auto handshake = std::make_shared<Handshake>(std::move(connection), *this);
  table_.Add(handshake);
  if (!handshake->has_slot()) {
    reserved_.Remember(handshake);
  }
  if (handshake->is_open()) {
    handshake->OnReadable();
  }
}

void TlsHandshaker::CheckFiles() {
  const auto reloaded = certificate_->ReloadIfChanged();
  if (!reloaded) {
    Count(counters_.tls_certificates_refused);
    WriteLog(LogLevel::kWarning, options_.thread_name,
             "the changed certificate is refused, the old one stays in use: " +
                 reloaded.error().message());
  } else if (*reloaded) {
    WriteLog(LogLevel::kInfo, options_.thread_name, "new connections get the changed certificate");
    counters_.tls_certificate_expires_s.store(
        static_cast<std::uint64_t>(certificate_->expires_s()));
  }
}

}  // namespace lockstep
