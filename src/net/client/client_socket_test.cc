#include "net/client/client_socket.h"

#include <gtest/gtest.h>
#include <poll.h>
#include <pthread.h>
#include <sys/socket.h>

#include <array>
#include <atomic>
#include <chrono>
#include <csignal>
#include <string_view>
#include <thread>
#include <vector>

#include "base/os/posix_file.h"
#include "net/client/resolve.h"
#include "testing/support/local_listener.h"

namespace lockstep {
namespace {

using testing_support::LocalListener;
using Progress = ClientSocket::Progress;

SocketAddress AddressOf(const LocalListener& listener) {
  return Resolve({.host = "127.0.0.1", .port = listener.port()}).value();
}

// Waits until the connection is established or has failed.
Progress Connect(ClientSocket& socket) {
  for (;;) {
    const Progress progress = socket.Connect();
    if (progress == Progress::kDone ||
        (progress == Progress::kFailed && !socket.TryNextAddress())) {
      return progress;
    }
    if (progress == Progress::kWouldBlock) {
      EXPECT_TRUE(socket.Wait(POLLIN, 10'000));
    }
  }
}

TEST(ClientSocketTest, TriesAllAddressesOfAHost) {
  const LocalListener closed(LocalListener::kRefuses);
  const LocalListener open;
  auto socket = ClientSocket::Begin({.host = "x", .port = 1},
                                    {AddressOf(closed), AddressOf(closed), AddressOf(open)});
  ASSERT_TRUE(socket);
  ASSERT_EQ(Connect(*socket), Progress::kDone) << socket->error();
  EXPECT_EQ(socket->Write("hello").bytes, 5U);
  const FileDescriptor peer = open.Accept();
  std::array<char, 8> bytes{};
  EXPECT_EQ(recv(peer.get(), bytes.data(), bytes.size(), 0), 5);
  EXPECT_EQ(std::string_view(bytes.data()), "hello");
  EXPECT_FALSE(socket->TryNextAddress()) << "already connected";
  EXPECT_EQ(socket->Read(bytes).progress, Progress::kWouldBlock);
}

TEST(ClientSocketTest, SignalsNeitherEndNorExtendAWait) {
  const LocalListener open;
  auto socket = ClientSocket::Begin({.host = "x", .port = 1}, {AddressOf(open)});
  ASSERT_TRUE(socket);
  ASSERT_EQ(Connect(*socket), Progress::kDone) << socket->error();
  const FileDescriptor peer = open.Accept();
  const auto previous = std::signal(SIGUSR1, [](int) {});
  std::atomic<bool> is_done = false;
  std::thread interrupter([&is_done, waiter = pthread_self()] {
    while (!is_done) {
      pthread_kill(waiter, SIGUSR1);
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
  });
  const auto start = std::chrono::steady_clock::now();
  EXPECT_FALSE(socket->Wait(POLLIN, 200));
  EXPECT_GE(std::chrono::steady_clock::now() - start, std::chrono::milliseconds(200));
  EXPECT_EQ(send(peer.get(), "x", 1, 0), 1);
  EXPECT_TRUE(socket->Wait(POLLIN, 60'000));
  is_done = true;
  interrupter.join();
  std::signal(SIGUSR1, previous);
}

TEST(ClientSocketTest, ReportsTheErrorWhenAllAddressesFail) {
  const LocalListener closed(LocalListener::kRefuses);
  auto socket =
      ClientSocket::Begin({.host = "host", .port = 7}, {AddressOf(closed), AddressOf(closed)});
  ASSERT_TRUE(socket);
  EXPECT_EQ(Connect(*socket), Progress::kFailed);
  EXPECT_EQ(socket->WhyNotConnected(), "connect to host:7: Connection refused");
  EXPECT_FALSE(socket->is_refused()) << "set only for TLS failures";
}

}  // namespace
}  // namespace lockstep
