// The key copy after a crash and after damage: either all complete frames are readable, or none is.
#include "auth/feed/key_copy.h"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class KeyCopyTest : public testing::Test {
 protected:
  static constexpr std::size_t kFrames = 3;

  KeyCopyTest() {
    auto copy = KeyCopy::Create(path_, key_);
    EXPECT_TRUE(copy);
    ends_.push_back(copy->bytes());
    for (std::size_t i = 0; i < kFrames; ++i) {
      EXPECT_TRUE(copy->Append(std::vector<std::byte>(10 * i, std::byte{0x5A}), false).ok());
      ends_.push_back(copy->bytes());
    }
    EXPECT_TRUE(copy->Publish().ok());
    std::ifstream file(path_, std::ios::binary);
    whole_.assign(std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>());
  }

  // How many frames a file with these bytes contains; -1: the file is invalid.
  int FramesOf(const std::string& bytes) {
    std::ofstream(path_, std::ios::binary | std::ios::trunc) << bytes;
    int frames = 0;
    const auto copy = KeyCopy::Open(path_, key_, [&](std::span<const std::byte> plain) {
      EXPECT_EQ(plain.size(), 10U * static_cast<std::size_t>(frames));
      ++frames;
    });
    if (!copy) {
      EXPECT_EQ(copy.error().code(), StatusCode::kCorruption) << copy.error().message();
      return -1;
    }
    return frames;
  }

  TemporaryDirectory directory_;
  const std::string path_ = directory_.Path("keys.copy");
  const MasterKey key_ = MasterKey::FromHex(std::string(64, 'a')).value();
  std::vector<std::int64_t> ends_;  // end of the header and of each frame
  std::string whole_;
};

TEST_F(KeyCopyTest, AnyDamagedByteInvalidatesTheCopy) {
  ASSERT_EQ(FramesOf(whole_), static_cast<int>(kFrames));
  for (std::size_t i = 0; i < whole_.size(); ++i) {
    for (const int bit : {0x01, 0x80}) {
      std::string damaged = whole_;
      damaged[i] = static_cast<char>(damaged[i] ^ bit);
      EXPECT_EQ(FramesOf(damaged), -1) << "byte " << i;
    }
  }
}

TEST_F(KeyCopyTest, ATornLastFrameIsTruncatedAndAppendingResumes) {
  for (std::size_t size = whole_.size(); size >= static_cast<std::size_t>(ends_[0]); --size) {
    int before = 0;
    while (before < static_cast<int>(kFrames) &&
           static_cast<std::size_t>(ends_[static_cast<std::size_t>(before) + 1]) <= size) {
      ++before;
    }
    ASSERT_EQ(FramesOf(whole_.substr(0, size)), before) << size;
    auto copy = KeyCopy::Open(path_, key_, [](std::span<const std::byte>) {});
    ASSERT_TRUE(copy);
    EXPECT_EQ(copy->bytes(), ends_[static_cast<std::size_t>(before)]);
    ASSERT_TRUE(copy->Append(std::vector<std::byte>(7), false).ok());
    int frames = 0;
    ASSERT_TRUE(KeyCopy::Open(path_, key_, [&](std::span<const std::byte>) { ++frames; }));
    EXPECT_EQ(frames, before + 1) << size;
  }
}

}  // namespace
}  // namespace lockstep
