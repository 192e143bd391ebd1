#include "gateway/streams/stream_mailbox.h"

#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace lockstep {
namespace {

TEST(StreamMailboxTest, CountsASharedMessageOnceAndNamesThoseWhoMissOne) {
  StreamMailbox mailbox(150'000);
  const StreamMessage large{.stream = "!ticker@arr", .payload = std::string(100'000, 'x')};
  const auto shared = std::make_shared<const StreamMessage>(large);
  for (std::uint64_t id = 1; id <= 12; ++id) {
    EXPECT_EQ(mailbox.Put(std::array{SubscriberId(id)},
                          id <= 10 ? shared : std::make_shared<const StreamMessage>(large)),
              id == 1);
  }
  std::vector<StreamMailbox::Pending> taken;
  EXPECT_EQ(mailbox.Take(taken), StreamMailbox::SubscriberSet{12});
  EXPECT_EQ(taken.size(), 11U);
  EXPECT_TRUE(mailbox.Put(std::array{SubscriberId(1)}, shared));
}

}  // namespace
}  // namespace lockstep
