#include "sequencer/members/exit_watch.h"

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "base/os/posix_file.h"

namespace lockstep {
namespace {

class ExitWatchTest : public testing::Test {
 protected:
  void SetUp() override {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto* const generic = reinterpret_cast<sockaddr*>(&address);
    socklen_t length = sizeof(address);
    ASSERT_EQ(bind(listener_.get(), generic, length), 0);
    ASSERT_EQ(listen(listener_.get(), 8), 0);
    ASSERT_EQ(getsockname(listener_.get(), generic, &length), 0);
    ASSERT_EQ(connect(client_.get(), generic, length), 0);
    accepted_ = FileDescriptor(accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC));
  }

  FileDescriptor listener_{socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  FileDescriptor client_{socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  FileDescriptor accepted_;
};

TEST_F(ExitWatchTest, AServerThatClosesEverythingHasExited) {
  accepted_.Close();
  listener_.Close();
  EXPECT_TRUE(AwaitExit(client_.get(), -1, 60'000));
}

TEST_F(ExitWatchTest, AServerThatStillListensHasNot) {
  accepted_.Close();
  EXPECT_FALSE(AwaitExit(client_.get(), -1, 60'000));
}

TEST_F(ExitWatchTest, ARefusalAloneProvesNothing) {
  listener_.Close();
  EXPECT_FALSE(AwaitExit(client_.get(), -1, 1));
}

// A firewall that rejects packets looks like this.
TEST_F(ExitWatchTest, AResetAndARefusalProveNothing) {
  const linger reset{.l_onoff = 1, .l_linger = 0};
  ASSERT_EQ(setsockopt(accepted_.get(), SOL_SOCKET, SO_LINGER, &reset, sizeof(reset)), 0);
  listener_.Close();
  accepted_.Close();
  EXPECT_FALSE(AwaitExit(client_.get(), -1, 60'000));
}

}  // namespace
}  // namespace lockstep
