#include "gateway/fix/codec/message.h"

#ifdef __SSE2__
#include <emmintrin.h>
#endif

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <span>
#include <string_view>

#include "base/ascii.h"
#include "gateway/fix/codec/bytes_in_word.h"
#include "gateway/fix/codec/dictionary.h"
#include "gateway/fix/codec/field_values.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/tags.h"

namespace lockstep::fix {
namespace {

constexpr std::size_t kMaxTagDigits = 9;
constexpr std::size_t kBlockBytes = 64;
constexpr std::uint8_t kLatestStart = std::numeric_limits<std::uint8_t>::max();

// Reads a tag and moves `at` past its "=". Returns false if there is none.
bool ReadTag(const char* text, std::size_t& at, Tag& number) {
  if (text[at + 2] == '=' && IsDigit(text[at]) && IsDigit(text[at + 1])) [[likely]] {
    number = static_cast<Tag>((text[at] - '0') * 10 + (text[at + 1] - '0'));
    at += 3;
    return true;
  }
  const bool is_negative = text[at] == '-';
  at += is_negative ? 1 : 0;
  const std::size_t start = at;
  for (; IsDigit(text[at]); ++at) {
    number = number * 10 + static_cast<Tag>(text[at] - '0');
  }
  const bool is_tag = at > start && at - start <= kMaxTagDigits && text[at] == '=';
  ++at;
  number = is_negative ? -number : number;
  return is_tag;
}

// Bit i is set if the byte at `block` + i is a SOH. May miss the last seven bytes of the text.
// Inlined, it would take the registers of the loop over the fields.
[[gnu::noinline]] std::uint64_t SohsOfBlock(std::string_view text, std::size_t block) {
  std::uint64_t sohs = 0;
#ifdef __SSE2__
  if (text.size() >= kBlockBytes) {
    const std::size_t start = std::min(block, text.size() - kBlockBytes);
#pragma GCC unroll 4
    for (std::size_t i = 0; i < kBlockBytes; i += sizeof(__m128i)) {
      const __m128i bytes = _mm_loadu_si128(reinterpret_cast<const __m128i*>(&text[start + i]));
      const int found = _mm_movemask_epi8(_mm_cmpeq_epi8(bytes, _mm_set1_epi8(kSoh)));
      sohs |= static_cast<std::uint64_t>(found) << i;
    }
    return sohs >> (block - start);
  }
#endif
  const std::size_t size = std::min(kBlockBytes, text.size() - block);
  for (std::size_t i = 0; i + sizeof(sohs) <= size; i += sizeof(sohs)) {
    sohs |= SohMask(LoadWord(&text[block + i])) << i;
  }
  return sohs;
}

// A data field may contain a SOH.
bool HoldsData(Tag number) {
  static constexpr StandardTags kDataTags{89,  91,  96,  213, 349, 351, 353, 355,
                                          357, 359, 361, 363, 365, 446, 619, 622};
  if (number < tag::kSignature) [[likely]] {
    return false;
  }
  return kDataTags.Has(number);
}

// Where the data from `at` ends by the length in the previous field, or else `first_soh`.
[[gnu::cold, gnu::noinline]] std::size_t EndOfData(std::string_view text, const Field& previous,
                                                   Tag number, std::size_t at,
                                                   std::size_t first_soh) {
  const auto length =
      static_cast<std::size_t>(ParseInt(text.substr(previous.offset, previous.size)).value_or(0));
  const bool has_length =
      previous.tag == LengthTagOf(number) && length < text.size() - at && text[at + length] == kSoh;
  return has_length ? at + length : first_soh;
}

Field FieldBetween(Tag number, std::size_t begin, std::size_t end) {
  return {number, static_cast<std::uint16_t>(begin), static_cast<std::uint16_t>(end - begin)};
}

// Stores the fields before the trailer, and returns their number; 0 if they are garbled or too many.
// The SOHs are found a block at a time, so that no field must wait for the scan of the previous one.
std::size_t SplitFields(std::string_view bytes, std::span<Field> fields) {
  const std::size_t trailer = bytes.size() - kTrailerBytes;
  auto next = fields.begin();
  for (std::size_t at = 0, block = 0; at < trailer; block = std::max(at, block + kBlockBytes)) {
    for (std::uint64_t sohs = SohsOfBlock(bytes, block); sohs != 0 && at < trailer;
         sohs &= sohs - 1) {
      std::size_t end = block + static_cast<std::size_t>(std::countr_zero(sohs));
      Tag number = 0;
      if (next == fields.end() || !ReadTag(bytes.data(), at, number)) {
        return 0;
      }
      if (HoldsData(number) && next != fields.begin()) [[unlikely]] {
        end = EndOfData(bytes.substr(0, trailer), next[-1], number, at, end);
        // The lowest bit then stands for the SOH that ends the data.
        sohs = end - block < kBlockBytes ? sohs >> (end - block) << (end - block) : 0;
      }
      *next++ = FieldBetween(number, at, end);
      at = end + 1;
    }
  }
  return static_cast<std::size_t>(next - fields.begin());
}

// The number of fields before the first field's tag comes again.
std::size_t FirstEntrySize(std::span<const Field> fields) {
  std::size_t size = std::min<std::size_t>(1, fields.size());
  while (size < fields.size() && fields[size].tag != fields[0].tag) {
    ++size;
  }
  return size;
}

}  // namespace

GroupEntries Fields::Group(Tag count_tag) const {
  GroupEntries entries;
  if (const Field* count = Find(count_tag)) {
    entries.rest_.text_ = text_;
    entries.rest_.fields_ = {count + 1, fields_.data() + fields_.size()};
    entries.left_ = static_cast<std::size_t>(
        std::clamp<std::int64_t>(ParseInt(ValueOf(*count)).value_or(0), 0,
                                 static_cast<std::int64_t>(entries.rest_.fields_.size())));
  }
  return entries;
}

Fields GroupEntries::operator*() const {
  Fields entry = rest_;
  entry.fields_ = rest_.fields_.first(FirstEntrySize(rest_.fields_));
  return entry;
}

GroupEntries& GroupEntries::operator++() {
  rest_.fields_ = rest_.fields_.subspan(FirstEntrySize(rest_.fields_));
  --left_;
  return *this;
}

bool Message::Parse(std::string_view bytes) {
  fields_ = {};
  type_ = MsgType::kNone;
  bytes_ = bytes;
  // The SOH before the trailer stops each scan, and the trailer makes it safe to read whole words.
  const std::size_t trailer = bytes.size() - kTrailerBytes;
  if (bytes.size() <= kTrailerBytes || bytes.size() > std::numeric_limits<std::uint16_t>::max() ||
      !bytes.substr(trailer - 1).starts_with(kTrailerStart)) {
    return false;
  }
  text_ = bytes.data();
  std::size_t count = SplitFields(bytes, std::span(storage_).first(kMaxFields - 1));
  if (count < 3 || storage_[0].tag != tag::kBeginString || storage_[1].tag != tag::kBodyLength ||
      storage_[2].tag != tag::kMsgType) {
    return false;
  }
  storage_[count++] =
      FieldBetween(tag::kCheckSum, trailer - 1 + kTrailerStart.size(), bytes.size() - 1);
  bucket_starts_.fill(kLatestStart);
  for (std::size_t i = std::min<std::size_t>(count, kLatestStart); i-- != 0;) {
    bucket_starts_[storage_[i].tag % kBuckets] = static_cast<std::uint8_t>(i);
  }
  fields_ = {storage_.data(), count};
  starts_ = bucket_starts_.data();
  type_ = MsgType{PackMsgType(ValueOf(storage_[2]))};
  return true;
}

}  // namespace lockstep::fix
