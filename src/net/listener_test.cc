#include "net/listener.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/socket.h>

#include <array>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "testing/support/raw_connection.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing_support::RawConnection;
using Limit = ConnectionLimits::Limit;

// The tests step the port's loop manually, so that nothing depends on timing.
class ListenerTest : public testing::Test {
 protected:
  void Open(ListenerOptions options = {}) {
    auto listener = Listener::Open(
        std::move(options), loop_, counters_,
        [this](AcceptedSocket accepted) { accepted_.push_back(std::move(accepted)); });
    ASSERT_TRUE(listener) << listener.error().message();
    listener_ = std::move(*listener);
    listener_->Start();
  }
  void AwaitAccepted(std::size_t count) {
    while (accepted_.size() < count) {
      loop_.Turn(true);
    }
  }
  [[nodiscard]] std::vector<Limit> Reached() const {
    std::vector<Limit> reached;
    reached.reserve(accepted_.size());
    for (const AcceptedSocket& accepted : accepted_) {
      reached.push_back(accepted.slot.reached());
    }
    return reached;
  }

  IoThread loop_;
  PortCounters counters_;
  std::vector<AcceptedSocket> accepted_;
  std::unique_ptr<Listener> listener_;
};

TEST_F(ListenerTest, ConnectionOverALimitGetsNoSlot) {
  Open({.max_connections = 3, .max_connections_per_address = 2});
  const std::array<RawConnection, 3> clients{RawConnection(listener_->port()),
                                             RawConnection(listener_->port()),
                                             RawConnection(listener_->port())};
  AwaitAccepted(3);
  EXPECT_THAT(Reached(), ElementsAre(Limit::kNone, Limit::kNone, Limit::kPerAddress));
  EXPECT_FALSE(accepted_[2].slot.granted());
  // The same limits apply to connections that the process admits itself.
  listener_->Admit(FileDescriptor(), "192.0.2.1");
  listener_->Admit(FileDescriptor(), "192.0.2.2");
  EXPECT_EQ(accepted_[3].slot.reached(), Limit::kNone);
  EXPECT_EQ(accepted_[4].slot.reached(), Limit::kTotal);
  accepted_.clear();
  listener_->Admit(FileDescriptor(), "192.0.2.2");
  EXPECT_TRUE(accepted_[0].slot.granted());
}

TEST_F(ListenerTest, SuspendedPortListensAgainAtTheSameNumber) {
  Open({.starts_suspended = true});
  for (std::size_t round = 1; round <= 3; ++round) {
    ASSERT_TRUE(listener_->Resume().ok());
    const RawConnection client(listener_->port());
    AwaitAccepted(round);
    listener_->Suspend();
  }
}

TEST_F(ListenerTest, ResumeFailsOnlyWhileAnotherSocketListens) {
  Open({.starts_suspended = true});
  {
    const auto other = Listener::Open({.port = listener_->port()}, loop_, counters_, nullptr);
    ASSERT_TRUE(other) << other.error().message();
    EXPECT_THAT(listener_->Resume().message(), HasSubstr("cannot listen on 127.0.0.1"));
  }
  ASSERT_TRUE(listener_->Resume().ok());
  const RawConnection client(listener_->port());
  AwaitAccepted(1);
}

TEST_F(ListenerTest, ProxyIsExemptFromThePerAddressLimit) {
  Open({.max_connections_per_address = 1,
        .is_proxy = [](std::string_view peer) { return peer == "127.0.0.1"; }});
  const std::array<RawConnection, 2> clients{RawConnection(listener_->port()),
                                             RawConnection(listener_->port())};
  AwaitAccepted(2);
  EXPECT_TRUE(accepted_[0].slot.ChargeTo("192.0.2.1"));
  EXPECT_FALSE(accepted_[1].slot.ChargeTo("192.0.2.1"));
  EXPECT_FALSE(accepted_[1].slot.ChargeTo("no address"));
  EXPECT_TRUE(accepted_[1].slot.ChargeTo("192.0.2.2"));
}

TEST_F(ListenerTest, LimitsIpv6ByNetworkAndIpv4ByAddress) {
  Open({.max_connections_per_address = 1});
  for (const char* const peer : {"2001:db8:0:1::1", "2001:db8:0:1:ffff::2", "2001:db8:0:2::1",
                                 "192.0.2.1", "192.0.2.2", "192.0.2.1"}) {
    listener_->Admit(FileDescriptor(), peer);
  }
  EXPECT_THAT(Reached(), ElementsAre(Limit::kNone, Limit::kPerAddress, Limit::kNone, Limit::kNone,
                                     Limit::kNone, Limit::kPerAddress));
}

TEST_F(ListenerTest, ReportsPlainIpv4AddressOnADualStackPort) {
  const bool has_ipv6 = FileDescriptor(socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0)).IsOpen();
  Open({.address = has_ipv6 ? "::" : "0.0.0.0"});
  const RawConnection client(listener_->port());
  AwaitAccepted(1);
  EXPECT_EQ(accepted_[0].peer_address, "127.0.0.1");
}

TEST_F(ListenerTest, CloseAcceptsAlreadyConnectedClients) {
  Open();
  const std::array<RawConnection, 2> clients{RawConnection(listener_->port()),
                                             RawConnection(listener_->port())};
  listener_->Close();
  EXPECT_EQ(accepted_.size(), 2U);
  // The port is free for another server.
  Open({.port = listener_->port()});
}

TEST_F(ListenerTest, AnErrorNamesTheAddress) {
  Open();
  const auto why = [&](ListenerOptions options) {
    const auto listener =
        Listener::Open(std::move(options), loop_, counters_, [](const AcceptedSocket&) {});
    return listener ? Status::Ok() : listener.error();
  };
  EXPECT_EQ(why({.address = "localhost"}).code(), StatusCode::kInvalidArgument);
  EXPECT_THAT(why({.address = "localhost"}).message(), HasSubstr("'localhost'"));
  const std::uint16_t port = listener_->port();
  EXPECT_EQ(why({.port = port}).code(), StatusCode::kIoError);
  EXPECT_THAT(why({.port = port}).message(), HasSubstr("127.0.0.1:" + std::to_string(port)));
}

}  // namespace
}  // namespace lockstep
