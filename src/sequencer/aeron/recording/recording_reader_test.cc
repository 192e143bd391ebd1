#include "sequencer/aeron/recording/recording_reader.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <fstream>
#include <string>

#include "sequencer/aeron/recording/aeron_frame.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class RecordingReaderTest : public ::testing::Test {
 protected:
  // Returns the position after the frame.
  std::int64_t Add(const std::string& payload, std::uint8_t flags = AeronFrame::kUnfragmented,
                   std::uint16_t type = AeronFrame::kData) {
    AeronFrame frame{};
    frame.length = static_cast<std::int32_t>(sizeof(frame) + payload.size());
    frame.flags = flags;
    frame.type = type;
    frame.term_offset = static_cast<std::int32_t>(log_.size() % kFileBytes);
    log_.append(reinterpret_cast<const char*>(&frame), sizeof(frame)).append(payload);
    log_.append(static_cast<std::size_t>(frame.AlignedLength() - frame.length), '\0');
    return static_cast<std::int64_t>(log_.size());
  }

  static std::string Message(const std::string& body, char template_id = kAeronSessionMessage) {
    std::string header(32, '\0');
    header[2] = template_id;
    return header + body;
  }

  std::string ReadUntil(std::int64_t until) {
    for (std::size_t at = 0; at < log_.size(); at += kFileBytes) {
      std::ofstream(archive_.Path("3-" + std::to_string(at) + ".rec"))
          << log_.substr(at, kFileBytes);
    }
    auto reader = RecordingReader::Open(archive_.path(), 3, 0, until);
    for (std::string seen;;) {
      const auto next = reader->Next();
      if (!next || !*next) {
        return seen + (next ? "end" : "damage");
      }
      seen.append(reinterpret_cast<const char*>((*next)->logged.data()), (*next)->logged.size())
          .append(" ");
    }
  }

  static constexpr std::size_t kFileBytes = 65'536;
  TemporaryDirectory archive_;
  std::string log_;
};

TEST_F(RecordingReaderTest, JoinsFragmentsAndStopsAtTheCommittedPosition) {
  Add(Message("one"));
  Add(Message("new term", 24));
  Add(Message("abandoned"), AeronFrame::kFirstFragment);
  Add(std::string(kFileBytes - log_.size() - sizeof(AeronFrame), '\0'), AeronFrame::kUnfragmented,
      AeronFrame::kPadding);
  Add(Message("t"), AeronFrame::kFirstFragment);
  const std::int64_t between_fragments = Add("w", 0);
  const std::int64_t committed = Add("o", AeronFrame::kLastFragment);
  Add(Message("uncommitted"));
  EXPECT_EQ(ReadUntil(committed), "one two end");
  EXPECT_EQ(ReadUntil(between_fragments), "one end");
}

TEST_F(RecordingReaderTest, ReportsAGapOrATruncatedFile) {
  const std::int64_t first = Add(Message("one"));
  const std::int64_t second = Add(Message("two"));
  EXPECT_EQ(ReadUntil(second + 64), "one two damage");
  log_[static_cast<std::size_t>(first)] = '\0';
  EXPECT_EQ(ReadUntil(second), "one damage");
}

}  // namespace

}  // namespace lockstep
