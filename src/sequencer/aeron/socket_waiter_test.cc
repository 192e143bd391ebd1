#include "sequencer/aeron/socket_waiter.h"

#include <gtest/gtest.h>
#include <sys/eventfd.h>
#include <sys/socket.h>

#include <array>
#include <cstdint>

#include "base/os/posix_file.h"
#include "testing/support/loopback.h"

namespace lockstep {
namespace {

constexpr std::int64_t kLongNs = 60'000'000'000;

class SocketWaiterTest : public testing::Test {
 protected:
  SocketWaiterTest() {
    const std::uint16_t port = BindToLoopback(socket_.get());
    EXPECT_TRUE(ConnectToLoopback(socket_.get(), port));  // to itself
    port_ = port;
    waiter_.Watch(socket_.get(), port);
  }

  FileDescriptor socket_{socket(AF_INET, SOCK_DGRAM, 0)};
  SocketWaiter::Ports port_ = 0;
  SocketWaiter waiter_;
  std::array<char, 4> bytes_{};
};

TEST_F(SocketWaiterTest, ReportsDatagramsUntilTheyAreRead) {
  EXPECT_EQ(waiter_.Readable(), 0);
  ASSERT_EQ(send(socket_.get(), "ping", 4, 0), 4);
  EXPECT_TRUE(waiter_.Wait(-1, kLongNs));
  EXPECT_EQ(waiter_.Readable(), port_);
  EXPECT_EQ(waiter_.Readable(), port_);
  ASSERT_EQ(recv(socket_.get(), bytes_.data(), bytes_.size(), 0), 4);
  EXPECT_EQ(waiter_.Readable(), 0);
}

TEST_F(SocketWaiterTest, WakesOnAnotherDescriptorWithoutReportingAPort) {
  const FileDescriptor other(eventfd(1, 0));
  EXPECT_FALSE(waiter_.Wait(other.get(), INT64_MAX));
  EXPECT_EQ(waiter_.Readable(), 0);
}

}  // namespace
}  // namespace lockstep
