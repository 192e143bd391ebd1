#include "protocol/packing.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <random>
#include <span>
#include <vector>

namespace lockstep {
namespace {

using Bytes = std::vector<std::byte>;

void AddRecord(Bytes& records, const Bytes& record, std::size_t alignment) {
  const auto length = static_cast<std::uint32_t>(record.size());
  const std::size_t at = records.size();
  records.resize(at + alignment + (record.size() + alignment - 1) / alignment * alignment);
  std::memcpy(&records[at], &length, sizeof(length));
  std::memcpy(records.data() + at + alignment, record.data(), record.size());
}

// Builds records of a few sizes. Each differs in a few bytes from the previous one of its size.
Bytes SimilarRecords(std::size_t count, std::size_t alignment, std::mt19937_64& random) {
  std::vector<Bytes> kinds;
  for (const std::size_t size : {std::size_t{1}, std::size_t{64}, std::size_t{250},
                                 std::size_t{252}, kMaxPackedRecordBytes}) {
    kinds.emplace_back(size);
  }
  Bytes records;
  for (std::size_t i = 0; i < count; ++i) {
    Bytes& record = kinds[random() % kinds.size()];
    for (std::uint64_t changes = random() % 8; changes > 0; --changes) {
      record[random() % record.size()] = static_cast<std::byte>(random());
    }
    AddRecord(records, record, alignment);
  }
  return records;
}

Bytes Pack(const Bytes& records, std::size_t alignment) {
  Bytes packed(MaxPackedBytes(records.size()));
  packed.resize(PackRecords(records, alignment, packed));
  return packed;
}

class PackingTest : public testing::TestWithParam<std::size_t> {
 protected:
  std::mt19937_64 random_{1};
};

TEST_P(PackingTest, RoundTripsSimilarRecords) {
  for (const std::size_t count : {0U, 1U, 2U, 100U, 3U, 1'000U}) {
    const Bytes records = SimilarRecords(count, GetParam(), random_);
    const Bytes packed = Pack(records, GetParam());
    Bytes unpacked(records.size(), std::byte{1});
    EXPECT_TRUE(UnpackRecords(packed, GetParam(), unpacked));
    EXPECT_EQ(unpacked, records);
    if (count >= 100) {
      EXPECT_LT(packed.size(), records.size() / 2);
    }
  }
}

TEST_P(PackingTest, RoundTripsRandomRecords) {
  Bytes records;
  for (int i = 0; i < 200; ++i) {
    Bytes record(random_() % (kMaxPackedRecordBytes + 1));
    for (std::byte& byte : record) {
      byte = static_cast<std::byte>(random_());
    }
    AddRecord(records, record, GetParam());
  }
  Bytes unpacked(records.size());
  EXPECT_TRUE(UnpackRecords(Pack(records, GetParam()), GetParam(), unpacked));
  EXPECT_EQ(unpacked, records);
}

TEST_P(PackingTest, RejectsTruncatedInputAndSurvivesCorruption) {
  const Bytes records = SimilarRecords(20, GetParam(), random_);
  const Bytes packed = Pack(records, GetParam());
  Bytes unpacked(records.size());
  for (std::size_t size = 0; size < packed.size(); ++size) {
    // Use an exact-size copy, so that a sanitizer detects any read past the end.
    EXPECT_FALSE(
        UnpackRecords(Bytes(packed.begin(), packed.begin() + static_cast<std::ptrdiff_t>(size)),
                      GetParam(), unpacked));
  }
  for (int i = 0; i < 20'000; ++i) {
    Bytes changed = packed;
    changed[random_() % changed.size()] = static_cast<std::byte>(random_());
    Bytes other(random_() % 2 == 0 ? records.size() : random_() % 10'000);
    // The result does not matter, but there must be no out-of-bounds access.
    (void)UnpackRecords(changed, GetParam(), other);
  }
}

INSTANTIATE_TEST_SUITE_P(Alignments, PackingTest, testing::Values(4U, 8U));

}  // namespace
}  // namespace lockstep
