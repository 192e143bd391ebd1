#include "gateway/rate_limit/address_bans.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/time_units.h"
#include "gateway/customer_address.h"

namespace lockstep {
namespace {

constexpr std::int64_t kMinuteNs = 60 * kNsPerSecond;
constexpr std::int64_t kHourNs = 60 * kMinuteNs;
constexpr std::uint32_t kMaxRejections = 100;
constexpr std::int64_t kStartNs = 1'800'000'000 * kNsPerSecond;

class AddressBansTest : public testing::Test {
 protected:
  // Records rejections at `now_ns` until a ban starts. Returns its length in minutes; 0: no ban.
  std::int64_t Offend(const std::string& address, std::int64_t now_ns,
                      std::uint32_t times = kMaxRejections) {
    for (std::uint32_t i = 0; i < times; ++i) {
      if (bans_.RecordRejection(address, now_ns)) {
        return (bans_.BannedUntil(address, now_ns) - now_ns) / kMinuteNs;
      }
    }
    return 0;
  }

  AddressBans bans_{kMaxRejections};
};

TEST_F(AddressBansTest, RepeatedBansGrowAndResetAfterADay) {
  std::int64_t now_ns = kStartNs;
  std::vector<std::int64_t> minutes;
  for (int i = 0; i < 8; ++i) {
    minutes.push_back(Offend("1.2.3.4", now_ns));
    now_ns = bans_.BannedUntil("1.2.3.4", now_ns);
    EXPECT_EQ(bans_.BannedUntil("1.2.3.4", now_ns), 0) << "the ban has expired";
  }
  EXPECT_EQ(minutes, std::vector<std::int64_t>({2, 8, 32, 128, 512, 2'048, 4'320, 4'320}));
  EXPECT_EQ(Offend("1.2.3.4", now_ns + 25 * kHourNs), 2);
  EXPECT_EQ(bans_.BannedUntil("1.2.3.5", now_ns), 0);
}

TEST_F(AddressBansTest, AQuietMinuteResetsTheCount) {
  for (int minute = 0; minute < 10; ++minute) {
    EXPECT_EQ(Offend("a", kStartNs + minute * 61 * kNsPerSecond, kMaxRejections - 1), 0);
  }
}

TEST_F(AddressBansTest, TheTableIsBoundedAndEvictsExpiredEntries) {
  for (std::size_t i = 0; i < AddressBans::kMaxTracked; ++i) {
    EXPECT_FALSE(bans_.RecordRejection(std::to_string(i), kStartNs));
  }
  EXPECT_EQ(Offend("late", kStartNs + kNsPerSecond), 0) << "a full table bans no new address";
  EXPECT_EQ(Offend("7", kStartNs + kNsPerSecond, kMaxRejections), 2);
  EXPECT_EQ(Offend("late", kStartNs + 2 * kMinuteNs), 2) << "the others have been quiet";
}

TEST(CustomerAddress, AnIpv6CustomerIsAWholeSubnet) {
  EXPECT_EQ(CustomerKey("2001:db8:1:2::1"), CustomerKey("2001:db8:1:2:ffff::9"));
  EXPECT_NE(CustomerKey("2001:db8:1:2::1"), CustomerKey("2001:db8:1:3::1"));
  EXPECT_EQ(CustomerKey("fe80::1%eth0"), CustomerKey("fe80::2"));
  EXPECT_EQ(CustomerKey("10.0.0.1"), "10.0.0.1");
  EXPECT_NE(CustomerKey("::ffff:10.0.0.1"), CustomerKey("::ffff:10.0.0.2"));
}

}  // namespace
}  // namespace lockstep
