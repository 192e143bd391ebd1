#include "sequencer/sequencer_thread.h"

#include <gtest/gtest.h>

#include <string>

#include "sequencer/memory_sequencer_for_test.h"

namespace lockstep {
namespace {

class SequencerThreadTest : public MemorySequencerTest {
 protected:
  void WriteQuietly(const std::string& command) {
    ASSERT_TRUE(ingress_.TryWriteQuietly(CommandBytes(command)));
  }

  Batcher batcher_{{.origin_node = 3, .boot_id = 77}, ingress_, sequencer_, driver_, clock_};
  SequencerThread thread_{{.entries_per_commit = 2}, batcher_, sequencer_, ingress_, clock_};
};

// While a gateway is still writing, its commands wait to share one commit with later commands.
TEST_F(SequencerThreadTest, AppendsOnlyAfterANotification) {
  WriteQuietly("first");
  EXPECT_EQ(thread_.DoWork(), 0U);
  WriteQuietly("second");
  EXPECT_EQ(thread_.DoWork(), 0U);
  ingress_.NotifyReader();
  EXPECT_NE(thread_.DoWork(), 0U);
  EXPECT_EQ(thread_.commits(), 1U);
  EXPECT_EQ(batcher_.commands_appended(), 2U);
  WriteQuietly("third");
  EXPECT_EQ(thread_.DoWork(), 0U);
}

// One notification is enough for all waiting commands, however many commits they need.
TEST_F(SequencerThreadTest, ContinuesUntilTheRingIsDrained) {
  const std::string large(200, 'x');
  constexpr std::uint64_t kCommands = 200;  // more than fit into two entries
  for (std::uint64_t i = 0; i < kCommands; ++i) {
    WriteQuietly(large);
  }
  ingress_.NotifyReader();
  while (thread_.DoWork() != 0) {
  }
  EXPECT_EQ(batcher_.commands_appended(), kCommands);
  EXPECT_GT(thread_.commits(), 1U);
}

// A gateway wrote a command while this node was leader, but was delayed before it could notify the
// sequencer. The command must not be logged when the node leads again, because the client has been
// informed that it was not executed.
TEST_F(SequencerThreadTest, DropsUnnotifiedCommandsWhenTheIngressEpochEnds) {
  Leadership leadership;
  Batcher batcher({.origin_node = 3, .boot_id = 77, .leadership = &leadership}, ingress_,
                  sequencer_, driver_, clock_);
  SequencerThread thread({.entries_per_commit = 2}, batcher, sequencer_, ingress_, clock_);
  leadership.Open(1);
  thread.DoWork();
  WriteQuietly("from the first epoch");
  leadership.Close();
  thread.DoWork();
  leadership.Open(2);
  ingress_.NotifyReader();
  thread.DoWork();
  EXPECT_EQ(batcher.commands_dropped(), 1U);
  EXPECT_EQ(batcher.commands_appended(), 0U);
}

}  // namespace
}  // namespace lockstep
