#include "gateway/fix/session/output_buffer.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <random>
#include <string>
#include <string_view>

namespace lockstep::fix {
namespace {

TEST(OutputBufferTest, RecordsHoldWholeMessagesWhateverTheSocketTakes) {
  std::mt19937 random(1);
  OutputBuffer output;
  output.KeepRecords();
  std::string appended;
  std::string sent;
  for (int step = 0; step < 10'000 || !output.empty(); ++step) {
    if (step < 10'000 && (output.empty() || random() % 3 != 0)) {
      const std::size_t bytes = random() % (step % 10 == 0 ? 9'000U : 900U);
      const std::string message = std::string(bytes, static_cast<char>('a' + step % 26)) + "|";
      output.Append(message);
      appended += message;
      continue;
    }
    const std::string_view record = output.Front();
    ASSERT_TRUE(record.ends_with('|'));
    ASSERT_TRUE(record.size() <= OutputBuffer::kMaxRecordBytes ||
                record.find('|') == record.size() - 1);
    const std::size_t taken = random() % 2 == 0 ? record.size() : random() % record.size();
    sent += record.substr(0, taken);
    output.Consume(taken);
  }
  EXPECT_TRUE(sent == appended);
}

TEST(OutputBufferTest, SealKeepsOnlyEarlierMessages) {
  OutputBuffer output;
  output.Append("logout");
  output.Seal();
  output.Append("report");
  EXPECT_EQ(output.Front(), "logout");
}

TEST(OutputBufferTest, DrainedIsDueOnceForEachRequest) {
  OutputBuffer output;
  EXPECT_FALSE(output.TakeDrained());
  output.Append("window");
  output.RequestDrained();
  EXPECT_FALSE(output.TakeDrained());
  output.Consume(output.size());
  EXPECT_TRUE(output.TakeDrained());
  EXPECT_FALSE(output.TakeDrained());
}

}  // namespace
}  // namespace lockstep::fix
