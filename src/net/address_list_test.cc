#include "net/address_list.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace lockstep {
namespace {

AddressList MakeList(const std::vector<std::string>& texts) {
  std::vector<AddressRange> ranges;
  for (const std::string& text : texts) {
    const auto range = ParseAddressRange(text);
    EXPECT_TRUE(range) << text;
    ranges.push_back(range.value_or(AddressRange()));
  }
  return AddressList(std::move(ranges));
}

TEST(AddressList, EmptyListAdmitsAnyAddress) {
  const AddressList list;
  EXPECT_TRUE(list.Admits("192.0.2.1"));
  EXPECT_TRUE(list.Admits(""));
}

TEST(AddressList, AdmitsOnlyListedAddresses) {
  const AddressList list = MakeList({"192.0.2.7", "198.51.100.0/23", "2001:db8:1::/48", "::1"});
  for (const char* in : {"192.0.2.7", "::ffff:192.0.2.7", "198.51.100.0", "198.51.101.255",
                         "2001:db8:1:ffff::9", "::1"}) {
    EXPECT_TRUE(list.Admits(in)) << in;
  }
  for (const char* out : {"192.0.2.8", "192.0.2.6", "198.51.99.255", "198.51.102.0",
                          "2001:db8:2::1", "::2", "", "localhost", "192.0.2.7.1"}) {
    EXPECT_FALSE(list.Admits(out)) << out;
  }
}

TEST(AddressList, Ipv4WildcardDoesNotMatchIpv6) {
  const AddressList ipv4 = MakeList({"0.0.0.0/0"});
  EXPECT_TRUE(ipv4.Admits("203.0.113.9"));
  EXPECT_FALSE(ipv4.Admits("2001:db8::1"));
  EXPECT_TRUE(MakeList({"::/0"}).Admits("2001:db8::1"));
}

TEST(AddressList, TextRoundTrips) {
  for (const char* text :
       {"192.0.2.7", "10.0.0.0/8", "0.0.0.0/0", "2001:db8::/32", "::1", "::/0"}) {
    EXPECT_EQ(AddressRangeText(ParseAddressRange(text).value()), text);
  }
}

TEST(AddressList, ExplainsInvalidRanges) {
  const auto why = [](const std::string& text) {
    const auto range = ParseAddressRange(text);
    return range ? std::string() : range.error().message();
  };
  EXPECT_EQ(why("10.0.0.1/8"), "'10.0.0.1/8' has host bits set");
  EXPECT_EQ(why("10.0.0.0/33"), "'10.0.0.0/33' needs a prefix length of 0 to 32 bits");
  EXPECT_EQ(why("10.0.0.0/"), "'10.0.0.0/' needs a prefix length of 0 to 32 bits");
  EXPECT_EQ(why("10.0.0.0/8x"), "'10.0.0.0/8x' needs a prefix length of 0 to 32 bits");
  EXPECT_EQ(why("::/129"), "'::/129' needs a prefix length of 0 to 128 bits");
  EXPECT_EQ(why("example.org"), "'example.org' is not an IPv4 or IPv6 address or network");
  EXPECT_EQ(why(""), "'' is not an IPv4 or IPv6 address or network");
}

}  // namespace
}  // namespace lockstep
