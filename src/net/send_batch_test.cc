#include "net/send_batch.h"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/types.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/os/posix_file.h"

namespace lockstep {
namespace {

class SendBatchTest : public testing::TestWithParam<SendBatch::Method> {
 protected:
  // Both ends block, so that only the batch's own flags keep a send from waiting.
  struct Pair {
    Pair() {
      std::array<int, 2> ends{};
      EXPECT_EQ(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()), 0);
      sender = FileDescriptor(ends[0]);
      receiver = FileDescriptor(ends[1]);
    }
    [[nodiscard]] std::string ReadAll() const {
      std::string all;
      std::array<char, 4'096> part{};
      for (;;) {
        const ssize_t got = recv(receiver.get(), part.data(), part.size(), MSG_DONTWAIT);
        if (got <= 0) {
          return all;
        }
        all.append(part.data(), static_cast<std::size_t>(got));
      }
    }

    FileDescriptor sender;
    FileDescriptor receiver;
  };

  void SetUp() override {
    if (GetParam() != SendBatch::Method::kSend && !batch_.uses_io_uring()) {
      GTEST_SKIP() << "this kernel or sandbox does not allow io_uring";
    }
  }
  void TearDown() override {
    if (!IsSkipped()) {
      EXPECT_EQ(batch_.uses_io_uring(), GetParam() != SendBatch::Method::kSend);
    }
  }
  void Add(const Pair& pair, std::string_view bytes) {
    std::ranges::copy(bytes, batch_.room().begin());
    batch_.Add(pair.sender.get(), bytes.size());
  }

  SendBatch batch_{GetParam()};
};

TEST_P(SendBatchTest, EachSocketGetsItsOwnBytesInBatchesOfEverySize) {
  const std::vector<Pair> pairs(SendBatch::kMaxSends);
  for (std::size_t count = 0; count <= pairs.size(); ++count) {
    const auto text = [count](std::size_t i) { return std::to_string(count * 7 + i * 1'001); };
    for (std::size_t i = 0; i < count; ++i) {
      Add(pairs[i], text(i));
    }
    EXPECT_EQ(batch_.room().empty(), count == SendBatch::kMaxSends);
    const std::span<const SendBatch::Outcome> outcomes = batch_.SendAll();
    ASSERT_EQ(outcomes.size(), count);
    for (std::size_t i = 0; i < count; ++i) {
      EXPECT_FALSE(outcomes[i].failed);
      EXPECT_EQ(outcomes[i].bytes, text(i).size());
      EXPECT_EQ(pairs[i].ReadAll(), text(i));
    }
  }
}

TEST_P(SendBatchTest, FullAndClosedSocketsDoNotHoldUpTheOthers) {
  const Pair full;
  Pair closed;
  const Pair healthy;
  closed.receiver.Close();
  const std::string large(100'000, 'x');
  std::size_t accepted = 0;
  for (std::size_t last = large.size(); last != 0; accepted += last) {
    Add(full, large);
    Add(closed, "lost");
    Add(healthy, "news");
    const std::span<const SendBatch::Outcome> outcomes = batch_.SendAll();
    ASSERT_FALSE(outcomes[0].failed);
    EXPECT_TRUE(outcomes[1].failed);
    EXPECT_EQ(healthy.ReadAll(), "news");
    last = outcomes[0].bytes;
  }
  EXPECT_EQ(full.ReadAll().size(), accepted);
}

INSTANTIATE_TEST_SUITE_P(Methods, SendBatchTest,
                         testing::Values(SendBatch::Method::kIoUringIfAllowed,
                                         SendBatch::Method::kSend));

}  // namespace
}  // namespace lockstep
