#include "gateway/binance/common/read_turns.h"

#include <gtest/gtest.h>

#include <cstddef>

namespace lockstep {
namespace {

TEST(ReadTurnsTest, AFloodDelaysOnlyItsSender) {
  ReadTurns turns;
  std::size_t sent = 0;
  std::size_t started = 0;
  while (turns.Begin("greedy", [&started, sent] { EXPECT_EQ(started++, sent); })) {
    ++sent;
  }
  EXPECT_EQ(sent, ReadTurns::kMaxRunning + ReadTurns::kMaxWaiting);
  EXPECT_EQ(started, ReadTurns::kMaxRunning);

  bool is_served = false;
  EXPECT_TRUE(turns.Begin("honest", [&] { is_served = true; }));
  EXPECT_TRUE(is_served);

  for (std::size_t ended = 0; ended < started; ++ended) {
    ASSERT_LE(started - ended, ReadTurns::kMaxRunning);
    turns.End("greedy");
  }
  EXPECT_EQ(started, sent);
}

}  // namespace
}  // namespace lockstep
