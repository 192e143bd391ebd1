#include "net/tls_handshaker.h"

#include <gtest/gtest.h>
#include <openssl/ssl.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "base/os/posix_file.h"
#include "net/accepted_socket.h"
#include "net/port_counters.h"
#include "net/tls/server_certificate.h"
#include "testing/support/temporary_directory.h"
#include "testing/support/test_certificate.h"

namespace lockstep {
namespace {

std::string ClientHello() {
  const std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> context(SSL_CTX_new(TLS_client_method()),
                                                                  SSL_CTX_free);
  const std::unique_ptr<SSL, decltype(&SSL_free)> session(SSL_new(context.get()), SSL_free);
  BIO* const sent = BIO_new(BIO_s_mem());
  SSL_set_bio(session.get(), BIO_new(BIO_s_mem()), sent);
  SSL_connect(session.get());
  std::string hello(BIO_ctrl_pending(sent), '\0');
  BIO_read(sent, hello.data(), static_cast<int>(hello.size()));
  return hello;
}

// Queues a connection on which `request` has arrived, and returns the client's end.
FileDescriptor QueueClient(TlsHandshaker& handshaker, std::string_view request) {
  std::array<int, 2> ends{};
  EXPECT_EQ(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()), 0);
  EXPECT_EQ(send(ends[0], request.data(), request.size(), 0), std::ssize(request));
  AcceptedSocket accepted;
  accepted.socket = FileDescriptor(ends[1]);
  handshaker.Enqueue(std::move(accepted));
  return FileDescriptor(ends[0]);
}

// Empty: the server closed the connection without a response.
std::string FirstByteFor(const FileDescriptor& client) {
  pollfd readable{.fd = client.get(), .events = POLLIN, .revents = 0};
  EXPECT_EQ(poll(&readable, 1, 60'000), 1);
  std::string first(1, '\0');
  return recv(client.get(), first.data(), 1, 0) == 1 ? first : "";
}

TEST(TlsHandshakerTest, SkipsClientsThatGaveUpWhileQueued) {
  const TemporaryDirectory directory;
  testing_support::WriteCertificate(directory.path(), "server");
  auto certificate = ServerCertificate::Load(
      {.chain = directory.Path("chain.pem"), .key = directory.Path("key.pem")});
  ASSERT_TRUE(certificate);
  PortCounters counters;
  TlsHandshaker handshaker(std::move(*certificate), {.plaintext_response = [] { return "!"; }},
                           counters, [](const AcceptedSocket&) {});
  const FileDescriptor departed = QueueClient(handshaker, ClientHello());
  const FileDescriptor plaintext = QueueClient(handshaker, "GET / HTTP/1.0\r\n\r\n");
  const FileDescriptor waiting = QueueClient(handshaker, ClientHello());
  shutdown(departed.get(), SHUT_WR);
  shutdown(plaintext.get(), SHUT_WR);
  handshaker.Start();

  EXPECT_EQ(FirstByteFor(departed), "");
  EXPECT_EQ(FirstByteFor(plaintext), "!");
  EXPECT_EQ(FirstByteFor(waiting), "\x16") << "a ServerHello";
  EXPECT_EQ(counters.tls_handshakes_failed.load(), 2U);
}

}  // namespace
}  // namespace lockstep
