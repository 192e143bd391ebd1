#include "protocol/packing.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <cstring>
#include <utility>

#include "base/assert.h"

namespace lockstep {
namespace {

constexpr std::size_t kWord = sizeof(std::uint32_t);
constexpr std::size_t kBits = 32;
constexpr std::size_t kMaxWords = kMaxPackedRecordBytes / kWord;
static_assert(kMaxPackedRecordBytes % 8 == 0);

std::uint32_t WordAt(const std::byte* at) {
  std::uint32_t word = 0;
  std::memcpy(&word, at, kWord);
  return word;
}

void PutWord(std::byte* at, std::uint32_t word) { std::memcpy(at, &word, kWord); }

constexpr std::size_t WordCount(std::size_t length, std::size_t alignment) {
  return (length + alignment - 1) / alignment * (alignment / kWord);
}
constexpr std::size_t MaskCount(std::size_t words) { return (words + kBits - 1) / kBits; }

// Remembers the last record of each size.
class LastOfSize {
 public:
  const std::byte* Exchange(std::size_t words, const std::byte* record) {
    const std::byte* const last = std::exchange(last_[words], record);
    return last == nullptr ? kZeros.data() : last;
  }

 private:
  static constexpr std::array<std::byte, kMaxWords * kWord> kZeros{};
  std::array<const std::byte*, kMaxWords + 1> last_{};
};

constexpr std::array<std::uint32_t, kBits> kBit = [] {
  std::array<std::uint32_t, kBits> bits{};
  for (std::uint32_t i = 0; i < kBits; ++i) {
    bits[i] = std::uint32_t{1} << i;
  }
  return bits;
}();

// Returns a mask with one bit for each of `count` words (at most kBits), set where they differ.
// At -O2, GCC vectorizes only a loop of a fixed length, so the words are compared in groups.
std::uint32_t Differences(const std::byte* record, const std::byte* last, std::size_t count) {
  std::uint32_t mask = 0;
  constexpr std::size_t kGroup = 8;
  std::size_t i = 0;
  for (; i + kGroup <= count; i += kGroup) {
    const std::byte* const ours = record + i * kWord;
    const std::byte* const theirs = last + i * kWord;
    std::uint32_t group = 0;
    for (std::size_t j = 0; j < kGroup; ++j) {
      const bool differs = WordAt(ours + j * kWord) != WordAt(theirs + j * kWord);
      group |= -static_cast<std::uint32_t>(differs) & kBit[j];
    }
    mask |= group << i;
  }
  for (; i < count; ++i) {
    mask |= WordAt(record + i * kWord) != WordAt(last + i * kWord) ? kBit[i] : 0;
  }
  return mask;
}

// Writes the masks, then the words of `record` that differ from `last`. Returns the end of the
// written bytes.
std::byte* PackOne(const std::byte* record, const std::byte* last, std::size_t words,
                   std::byte* to) {
  std::byte* mask_at = to;
  to += MaskCount(words) * kWord;
  for (std::size_t first = 0; first < words; first += kBits, mask_at += kWord) {
    const std::byte* const from = record + first * kWord;
    std::uint32_t mask = Differences(from, last + first * kWord, std::min(kBits, words - first));
    PutWord(mask_at, mask);
    for (; mask != 0; mask &= mask - 1, to += kWord) {
      PutWord(to, WordAt(from + static_cast<std::size_t>(std::countr_zero(mask)) * kWord));
    }
  }
  return to;
}

}  // namespace

std::size_t PackRecords(std::span<const std::byte> records, std::size_t alignment,
                        std::span<std::byte> packed) {
  LOCKSTEP_ASSERT(packed.size() >= MaxPackedBytes(records.size()));
  LastOfSize last_of_size;
  std::byte* to = packed.data();
  for (std::size_t at = 0; at < records.size();) {
    const std::uint32_t length = WordAt(&records[at]);
    const std::size_t words = WordCount(length, alignment);
    LOCKSTEP_ASSERT(length <= kMaxPackedRecordBytes &&
                    alignment + words * kWord <= records.size() - at);
    const std::byte* const record = records.data() + at + alignment;
    PutWord(to, length);
    to = PackOne(record, last_of_size.Exchange(words, record), words, to + kWord);
    at += alignment + words * kWord;
  }
  return static_cast<std::size_t>(to - packed.data());
}

bool UnpackRecords(std::span<const std::byte> packed, std::size_t alignment,
                   std::span<std::byte> records) {
  LastOfSize last_of_size;
  const std::byte* from = packed.data();
  const std::byte* const end = from + packed.size();
  const auto has = [&](std::size_t words) {
    return static_cast<std::size_t>(end - from) >= words * kWord;
  };
  for (std::size_t at = 0; at < records.size();) {
    if (!has(1) || records.size() - at < alignment) {
      return false;
    }
    const std::uint32_t length = WordAt(from);
    const std::size_t words = WordCount(length, alignment);
    const std::byte* mask_at = from + kWord;
    if (length > kMaxPackedRecordBytes || words * kWord > records.size() - at - alignment ||
        !has(1 + MaskCount(words))) {
      return false;
    }
    from = mask_at + MaskCount(words) * kWord;
    std::memset(&records[at], 0, alignment);
    PutWord(&records[at], length);
    std::byte* const record = records.data() + at + alignment;
    std::memcpy(record, last_of_size.Exchange(words, record), words * kWord);
    for (std::size_t first = 0; first < words; first += kBits, mask_at += kWord) {
      std::uint32_t mask = WordAt(mask_at);
      if (!has(static_cast<std::size_t>(std::popcount(mask))) ||
          (words - first < kBits && mask >> (words - first) != 0)) {
        return false;
      }
      for (; mask != 0; mask &= mask - 1, from += kWord) {
        const std::size_t i = first + static_cast<std::size_t>(std::countr_zero(mask));
        std::memcpy(record + i * kWord, from, kWord);
      }
    }
    at += alignment + words * kWord;
  }
  return from == end;
}

}  // namespace lockstep
