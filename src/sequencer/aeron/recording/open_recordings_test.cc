#include "sequencer/aeron/recording/open_recordings.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <random>
#include <ranges>
#include <span>
#include <string>
#include <vector>

#include "lockstep_sbe/NewOrder.h"
#include "sequencer/aeron/jvm/aeron_options.h"
#include "sequencer/aeron/recording/aeron_frame.h"
#include "sequencer/aeron/recording/entry_packing.h"
#include "sequencer/aeron/recording/torn_write_for_test.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

constexpr std::int64_t kPage = RecordedFrame::kPage;
constexpr std::int64_t kTermBytes = 1 << 20;
constexpr std::int64_t kSegmentBytes = 4 << 20;
constexpr std::int32_t kFirstTerm = 77;
constexpr std::int64_t kOpen = -1;

void PutInt(std::vector<std::byte>& bytes, std::size_t at, std::integral auto value) {
  std::memcpy(&bytes[at], &value, sizeof(value));
}

// Simulates the directory of a killed archive with one recording, the log.
class OpenRecordingsTest : public testing::Test {
 protected:
  OpenRecordingsTest() { SetStop(kOpen); }

  [[nodiscard]] std::string SegmentPath(std::int64_t base) const {
    return directory_.Path("0-") + std::to_string(base) + ".rec";
  }
  [[nodiscard]] std::string CatalogPath() const { return directory_.Path("archive.catalog"); }

  void SetStop(std::int64_t position) {
    std::vector<std::byte> catalog(4'096);
    PutInt(catalog, 0, std::int32_t{3 << 16});  // version
    PutInt(catalog, 16, std::int32_t{64});      // alignment
    PutInt(catalog, 32, std::int32_t{160});     // bytes of the descriptor
    PutInt(catalog, 36, std::int32_t{1});       // valid
    PutInt(catalog, 64 + 48, position);
    PutInt(catalog, 64 + 56, kFirstTerm);
    PutInt(catalog, 64 + 60, static_cast<std::int32_t>(kSegmentBytes));
    PutInt(catalog, 64 + 64, static_cast<std::int32_t>(kTermBytes));
    PutInt(catalog, 64 + 68, static_cast<std::int32_t>(limits::kMaxBatchBytes));  // mtu
    std::ofstream(CatalogPath(), std::ios::binary)
        .write(reinterpret_cast<const char*>(catalog.data()),
               static_cast<std::streamsize>(catalog.size()));
  }
  [[nodiscard]] std::int64_t Stop() const {
    std::int64_t position = 0;
    std::ifstream(CatalogPath(), std::ios::binary)
        .seekg(64 + 48)
        .read(reinterpret_cast<char*>(&position), sizeof(position));
    return position;
  }

  // Writes a frame as the archive does. An empty message writes padding up to the end of the term.
  RecordedFrame Append(std::span<const std::byte> message,
                       std::uint8_t flags = AeronFrame::kUnfragmented) {
    const std::int64_t term_offset = at_ % kTermBytes;
    std::vector<std::byte> frame(32 + message.size());
    const std::int64_t length =
        message.empty() ? kTermBytes - term_offset : static_cast<std::int64_t>(frame.size());
    PutInt(frame, 0, static_cast<std::int32_t>(length));
    PutInt(frame, 5, flags);
    PutInt(frame, 6, static_cast<std::uint16_t>(message.empty() ? 0 : 1));
    PutInt(frame, 8, static_cast<std::int32_t>(term_offset));
    PutInt(frame, 20, static_cast<std::int32_t>(kFirstTerm + at_ / kTermBytes));
    std::ranges::copy(message, frame.begin() + 32);
    WriteFile(SegmentPath(at_ / kSegmentBytes * kSegmentBytes), at_ % kSegmentBytes, frame);
    const RecordedFrame written = {at_, at_ + (length + 31) / 32 * 32};
    at_ = written.end;
    return written;
  }

  static void WriteFile(const std::string& path, std::int64_t offset,
                        std::span<const std::byte> bytes) {
    if (!std::filesystem::exists(path)) {
      std::ofstream file(path);
      std::filesystem::resize_file(path, kSegmentBytes);
    }
    std::fstream file(path, std::ios::in | std::ios::out | std::ios::binary);
    file.seekp(offset);
    file.write(reinterpret_cast<const char*>(bytes.data()),
               static_cast<std::streamsize>(bytes.size()));
  }

  // Returns its last frame.
  RecordedFrame AppendEntry(int orders, std::uint32_t form) {
    std::array<std::byte, limits::kMaxBatchBytes> buffer{};
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(1, 17, random_());
    for (int i = 0; i < orders; ++i) {
      std::array<std::byte, limits::kMaxCommandBytes> command{};
      auto order = Encode<sbe::NewOrder>(command.data(), command.size());
      order.header().account(random_()).requestIdHigh(random_()).requestIdLow(random_());
      order.price(100'000 + i).quantity(static_cast<std::int64_t>(random_())).symbol(1);
      order.putClientOrderId(std::to_string(random_()));
      if (!builder.Add(std::span(command).first(kMessageHeaderBytes + order.encodedLength()))) {
        break;
      }
    }
    return AppendLogged(packer_.Pack(builder.Finish(), form));
  }
  RecordedFrame AppendLogged(std::span<const std::byte> logged) {
    std::vector<std::byte> message(32);
    PutInt(message, 0, std::uint16_t{24});
    PutInt(message, 2, std::uint16_t{1});  // SessionMessageHeader
    PutInt(message, 4, std::uint16_t{111});
    message.insert(message.end(), logged.begin(), logged.end());
    RecordedFrame last;
    for (std::size_t at = 0; at < message.size(); at += limits::kMinBatchBytes + 32) {
      const std::size_t bytes = std::min(message.size() - at, limits::kMinBatchBytes + 32);
      last = Append(std::span(message).subspan(at, bytes),
                    static_cast<std::uint8_t>(
                        (at == 0 ? AeronFrame::kFirstFragment : 0) |
                        (at + bytes == message.size() ? AeronFrame::kLastFragment : 0)));
    }
    return last;
  }

  // Writes a log that fills most of three terms, so that it is read in several chunks.
  std::vector<RecordedFrame> WriteLog(std::uint32_t form) {
    std::vector<RecordedFrame> frames;
    while (at_ < 5 * kTermBytes / 2) {
      if (kTermBytes - at_ % kTermBytes < 2 * kPage) {
        Append({});
      }
      frames.push_back(AppendEntry(static_cast<int>(random_() % 8), form));
    }
    return frames;
  }

  void EndWriteAt(std::int64_t offset) const { lockstep::EndWriteAt(SegmentPath(0), offset); }
  // Returns about fifty of the frames that cross a page boundary, the last one first.
  static std::vector<RecordedFrame> SomeAcrossPages(const std::vector<RecordedFrame>& frames) {
    std::vector<RecordedFrame> some;
    std::ranges::copy_if(frames, std::back_inserter(some),
                         [](const RecordedFrame& frame) { return frame.PageBoundary() != 0; });
    std::ranges::reverse(some);
    const std::size_t step = some.size() / 50;
    for (std::size_t i = 0; i < some.size() / step; ++i) {
      some[i] = some[i * step];
    }
    some.resize(some.size() / step);
    return some;
  }
  // Writes zeros, as on a file system without holes.
  void ZeroFrom(std::int64_t offset) {
    const std::vector<std::byte> zeros(static_cast<std::size_t>(kSegmentBytes - offset));
    WriteFile(SegmentPath(0), offset, zeros);
  }

  std::int64_t EndFound() {
    SetStop(kOpen);
    const Status closed =
        CloseRecordings(directory_.path(), 1'000'000'000, [](std::string_view) {});
    EXPECT_TRUE(closed.ok()) << closed.message();
    return Stop();
  }

  const TemporaryDirectory directory_;
  std::mt19937_64 random_{1};
  EntryPacker packer_;
  std::int64_t at_ = 0;
};

TEST_F(OpenRecordingsTest, ATornFrameIsTruncatedAtAnyPage) {
  for (const std::uint32_t form : {0U, 1U}) {
    for (const RecordedFrame& frame : SomeAcrossPages(WriteLog(form))) {
      EndWriteAt(frame.PageBoundary());
      ASSERT_EQ(EndFound(), frame.begin) << "form " << form << ", border " << frame.PageBoundary();
    }
    at_ = 0;
  }
}

TEST_F(OpenRecordingsTest, ACompleteFrameIsKeptAtAnyPage) {
  for (const std::uint32_t form : {0U, 1U}) {
    for (const RecordedFrame& frame : SomeAcrossPages(WriteLog(form))) {
      EndWriteAt(frame.end);
      ASSERT_EQ(EndFound(), frame.end) << "form " << form;
    }
    at_ = 0;
  }
}

// Without its first bytes, an entry looks like one of Aeron's messages, which have no checksum.
TEST_F(OpenRecordingsTest, AFileThatEndsWithinAFrameLosesThatFrame) {
  for (const bool is_open : {true, false}) {
    for (std::int64_t kept = 16; kept < 96; ++kept) {
      at_ = 0;
      AppendEntry(1, 1);
      const RecordedFrame cut = AppendEntry(3, 1);
      SetStop(is_open ? kOpen : AppendEntry(1, 1).end);
      std::filesystem::resize_file(SegmentPath(0), static_cast<std::uintmax_t>(cut.begin + kept));
      GapSearch gaps;
      // A header that is truncated counts as damage, and the node heals.
      const Status closed = CloseRecordings(directory_.path(), 0, [](std::string_view) {}, &gaps);
      ASSERT_TRUE(closed.ok() ? Stop() == cut.begin : kept < 32) << kept << " bytes are left";
    }
  }
}

// On a file system without holes, only the checksum shows whether an entry is complete.
TEST_F(OpenRecordingsTest, AChecksumDistinguishesZerosFromMissingData) {
  const auto frames = WriteLog(1);
  int torn = 0;
  for (auto frame = frames.rbegin(); torn < 20; ++frame) {
    if (const std::int64_t boundary = frame->PageBoundary(); boundary != 0) {
      ZeroFrom(boundary);
      ASSERT_EQ(EndFound(), frame->begin);
      ++torn;
    }
  }
}

// A copy of the file has zeros where the original has a hole.
TEST_F(OpenRecordingsTest, ATornFragmentIsLeftOutAndAWholeOneIsKept) {
  while (at_ < 20 * kPage) {
    AppendEntry(60, 1);
  }
  const std::vector<RecordedFrame> frames = FramesOf(SegmentPath(0));
  ASSERT_GT(frames.size(), 40U);
  for (const RecordedFrame& frame : std::views::reverse(frames)) {
    ASSERT_EQ(EndFound(), frame.end);
    if (const std::int64_t boundary = frame.PageBoundary(); boundary != 0) {
      WriteFile(SegmentPath(0), boundary, std::vector<std::byte>(kPage));
      ASSERT_EQ(EndFound(), frame.begin);
    }
    EndWriteAt(frame.begin);
  }
}

// The second command ends with zeros and the first does not, so the packed entry ends with zeros.
TEST_F(OpenRecordingsTest, AnEntryThatEndsInZerosIsKept) {
  std::array<std::byte, limits::kMinBatchBytes> buffer{};
  EntryBuilder builder(buffer.data(), buffer.size());
  builder.Begin(1, 17, 4);
  std::array<std::byte, 96> command{};
  std::ranges::fill(command, std::byte{9});
  ASSERT_TRUE(builder.Add(command));
  std::fill(command.end() - 64, command.end(), std::byte{0});
  ASSERT_TRUE(builder.Add(command));
  const auto logged = packer_.Pack(builder.Finish(), 0);
  // Its last 64 bytes are zero, and a page begins with them.
  const auto bytes = static_cast<std::int64_t>(kAeronHeaderBytes + logged.size());
  while (at_ + (bytes + 31) / 32 * 32 != 600 * kPage + 64) {
    const std::int64_t missing = 600 * kPage + 64 - (bytes + 31) / 32 * 32 - at_;
    std::vector<std::byte> message(static_cast<std::size_t>(std::min(missing, kPage) - 32));
    std::ranges::fill(message, std::byte{7});
    Append(message);
  }
  const RecordedFrame last = AppendLogged(logged);
  ASSERT_EQ(last.PageBoundary(), 600 * kPage);
  EXPECT_EQ(EndFound(), last.end);
  // The same bytes, but the last page was never written.
  EndWriteAt(last.PageBoundary());
  EXPECT_EQ(EndFound(), last.begin);
}

TEST_F(OpenRecordingsTest, PaddingEndsATermAndASegment) {
  AppendEntry(3, 0);
  const RecordedFrame padding = Append({});
  EXPECT_EQ(EndFound(), kTermBytes) << "only the padding's header is written";
  while (at_ < kSegmentBytes) {
    AppendEntry(3, 0);
    Append({});
  }
  EXPECT_EQ(padding.end, kTermBytes);
  EXPECT_EQ(EndFound(), kSegmentBytes);
  // The archive creates the next file as soon as one is full.
  WriteFile(SegmentPath(kSegmentBytes), 0, {});
  EXPECT_EQ(EndFound(), kSegmentBytes);
  const RecordedFrame next = AppendEntry(3, 0);
  EXPECT_EQ(EndFound(), next.end);
}

// After a power loss, the end of a full file may be missing, although the next file exists.
TEST_F(OpenRecordingsTest, AnEmptyFileDoesNotHideAGapBeforeIt) {
  RecordedFrame last;
  while (at_ < kSegmentBytes) {
    last = AppendEntry(3, 0);
    Append({});
  }
  WriteFile(SegmentPath(kSegmentBytes), 0, {});
  EndWriteAt(last.begin);
  EXPECT_EQ(EndFound(), last.begin);
  EXPECT_FALSE(std::filesystem::exists(SegmentPath(kSegmentBytes)));
}

// A kill while the archive truncates a recording: the catalog already has the new end.
TEST_F(OpenRecordingsTest, DataAfterAKnownEndIsRemoved) {
  AppendEntry(3, 0);
  const RecordedFrame last = AppendEntry(3, 0);
  at_ = kSegmentBytes;
  AppendEntry(3, 0);
  SetStop(last.begin);
  EXPECT_TRUE(CloseRecordings(directory_.path(), 0, [](std::string_view) {}).ok());
  EXPECT_EQ(Stop(), last.begin);
  EXPECT_EQ(EndFound(), last.begin) << "the old frame would come back";
  EXPECT_FALSE(std::filesystem::exists(SegmentPath(kSegmentBytes)));
}

TEST_F(OpenRecordingsTest, DamageInTheMiddleIsNotTreatedAsTheEnd) {
  AppendEntry(3, 1);
  const RecordedFrame middle = AppendEntry(3, 1);
  const RecordedFrame last = AppendEntry(3, 1);
  std::vector<char> header(32);
  std::ifstream(SegmentPath(0), std::ios::binary)
      .seekg(middle.begin)
      .read(header.data(), std::ssize(header));
  // Flip bits of the length, the type, the offset and the term. Without an error, all later frames
  // would be lost.
  for (const std::size_t byte : {0U, 1U, 2U, 3U, 7U, 8U, 9U, 20U}) {
    for (int bit = byte == 0 ? 5 : 0; bit < 8; ++bit) {
      const auto changed = static_cast<std::byte>(header[byte] ^ (1 << bit));
      const std::int64_t at = middle.begin + static_cast<std::int64_t>(byte);
      WriteFile(SegmentPath(0), at, std::array{changed});
      const Status closed = CloseRecordings(directory_.path(), 0, [](std::string_view) {});
      EXPECT_EQ(closed.code(), StatusCode::kCorruption) << byte << "." << bit;
      EXPECT_EQ(Stop(), kOpen);
      WriteFile(SegmentPath(0), at, std::array{static_cast<std::byte>(header[byte])});
    }
  }
  EXPECT_EQ(EndFound(), last.end);
}

// After a power loss, any page that the kernel had not yet written may be missing.
TEST_F(OpenRecordingsTest, AMissingPageIsTheEnd) {
  const auto frames = WriteLog(1);
  const std::int64_t page = 300 * kPage;
  const auto last =
      std::ranges::find_if(frames, [&](const RecordedFrame& frame) { return frame.end > page; });
  WriteFile(SegmentPath(0), page, std::vector<std::byte>(std::size_t{kPage}));
  EXPECT_EQ(EndFound(), last->begin);
  EXPECT_EQ(EndFound(), last->begin);
}

TEST_F(OpenRecordingsTest, AGapIsDistinguishedFromTheEnd) {
  const auto has_gap = [this] {
    GapSearch gaps;
    EXPECT_TRUE(CloseRecordings(directory_.path(), 0, [](std::string_view) {}, &gaps).ok());
    return !gaps.found.empty();
  };
  const auto frames = WriteLog(1);
  EXPECT_FALSE(has_gap());
  EXPECT_EQ(Stop(), frames.back().end);
  std::size_t lost = frames.size();
  for (const bool is_open : {false, true}) {
    lost /= 2;
    if (is_open) {
      SetStop(kOpen);
    }
    WriteFile(SegmentPath(0), frames[lost].begin, std::vector<std::byte>(std::size_t{kPage}));
    EXPECT_TRUE(has_gap());
    EXPECT_EQ(Stop(), frames[lost].begin);
    EXPECT_FALSE(has_gap());
  }
}

}  // namespace
}  // namespace lockstep
