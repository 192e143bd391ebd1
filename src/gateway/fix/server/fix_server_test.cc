// The cases that a real node has no setting for. testing/clients/test_fix_ports.py has the others.
#include "gateway/fix/server/fix_server.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <string_view>

#include "auth/crypto/base64.h"
#include "auth/crypto/hmac.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/strings.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "base/time_units.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/session/logon.h"
#include "testing/support/one_key.h"
#include "testing/support/raw_connection.h"

namespace lockstep::fix {
namespace {

constexpr std::uint32_t kRate = 100;
constexpr std::string_view kSecret = "secret";

// Has no engine, so no rules are active. Time passes only when the test says so.
class FixServerTest : public ::testing::Test {
 public:
  FixServerTest() { server.Start(); }

  std::uint16_t Listen(Port port) { return server.Listen(port, "127.0.0.1", 0).value(); }

  std::string_view Finish(std::uint64_t number) {
    return writer.Finish({"FIRM", "LOCKSTEP", number, clock.WallNs()});
  }

  std::string_view SignedLogon() {
    Message header;
    writer.Begin(MsgType::kLogon);
    EXPECT_TRUE(header.Parse(Finish(1)));
    const std::string text = SignedTextOf(header);
    const std::string signature =
        Base64Encode(HmacSha256Key(AsBytes(kSecret)).Sign({AsBytes(text)}), Base64Form::kStandard);
    writer.Begin(MsgType::kLogon).Int(tag::kEncryptMethod, 0).Int(tag::kHeartBtInt, 30);
    writer.Int(tag::kRawDataLength, signature.size()).Text(tag::kRawData, signature);
    writer.Char(tag::kResetSeqNumFlag, 'Y').Text(tag::kUsername, "key");
    return Finish(1);
  }

  SimulatedClock clock{1'800'000'000 * kNsPerSecond};
  testing_support::OneKey keys{"key", AccountId(1), kPermissionRead | kPermissionTrade, kSecret};
  IngressRing commands{65'536};
  EventRing events{65'536, INT64_MAX, nullptr};
  MessageWriter writer{Dialect::kStandard};
  Server server{{},
                {.clock = clock,
                 .keys = keys,
                 .commands = commands,
                 .queries = commands,
                 .limits = {.max_messages_per_second = kRate}},
                {&events.Attach()}};
};

TEST_F(FixServerTest, TheMessageRatePausesInputAndLosesNothing) {
  constexpr std::uint32_t kRequests = 5 * kRate;  // more than one read
  const auto field = [](std::uint32_t id) { return "112=" + std::to_string(id) + kSoh; };
  testing_support::RawConnection client(Listen(Port::kMarket));
  std::string burst(SignedLogon());
  for (std::uint32_t id = 1; id <= kRequests; ++id) {
    writer.Begin(MsgType::kTestRequest).Int(tag::kTestReqId, id);
    burst += Finish(id + 1);
  }
  ASSERT_TRUE(client.Send(burst));

  for (std::uint32_t last = kRate; last <= kRequests; last += kRate) {
    const std::string responses = client.ReadUntil(field(last));
    for (std::uint32_t id = last - kRate + 1; id <= last; ++id) {
      ASSERT_TRUE(responses.contains(field(id))) << id;
    }
    ASSERT_EQ(server.counters().messages_received.load(), last);
    clock.AdvanceNs(kNsPerSecond);
  }
}

TEST_F(FixServerTest, ADurableLogonIsRefusedUnderOlderRules) {
  testing_support::RawConnection client(Listen(Port::kOrder));
  ASSERT_TRUE(client.Send(SignedLogon()));
  const std::string response = client.ReadToEnd();
  EXPECT_TRUE(response.contains("Durable sessions need rules 8")) << response;
  EXPECT_TRUE(commands.Empty());
}

}  // namespace
}  // namespace lockstep::fix
