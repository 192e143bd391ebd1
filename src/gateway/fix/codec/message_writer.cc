#include "gateway/fix/codec/message_writer.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <initializer_list>
#include <string_view>

#include "base/assert.h"
#include "base/int128.h"
#include "base/power_of_ten.h"
#include "base/time_units.h"
#include "gateway/fix/codec/bytes_in_word.h"
#include "gateway/fix/codec/field_values.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/tags.h"
#include "protocol/decimal.h"

// Each Put function returns the end of its text, and may overwrite eight bytes beyond it.
namespace lockstep::fix {
namespace {

constexpr std::size_t kFirstBufferBytes = 2048;
constexpr std::size_t kNumberFieldRoom = 80;
constexpr std::size_t kMaxWrittenCompId = 64;
constexpr int kMaxWrittenScale = 18;
constexpr std::uint64_t kEightDigits = 100'000'000;

// The eight digits of a value below 10^8, one in each byte.
inline std::uint64_t SpreadDigits(std::uint64_t value) {
  const std::uint64_t fours = value / 10'000 | (value % 10'000) << 32;
  const std::uint64_t hundreds = (fours * 10'486 >> 20) & 0x7f'0000'007f;  // each half / 100
  const std::uint64_t pairs = (fours - hundreds * 100) << 16 | hundreds;
  const std::uint64_t tens = (pairs * 103 >> 10) & 0x000f'000f'000f'000f;  // each quarter / 10
  return (pairs - tens * 10) << 8 | tens;
}

// Writes the last `count` of eight spread digits. The count is at least 1.
inline char* PutDigits(char* out, std::uint64_t digits, int count) {
  digits = (digits | kEachByte * '0') >> ((64 - 8 * count) & 63);
  std::memcpy(out, &digits, sizeof digits);
  return out + count;
}

char* PutLarge(char* out, std::uint64_t value);

inline char* PutUnsigned(char* out, std::uint64_t value) {
  if (value < 10) {
    *out = static_cast<char>('0' + value);
    return out + 1;
  }
  if (value >= kEightDigits) {
    return PutLarge(out, value);
  }
  const std::uint64_t digits = SpreadDigits(value);
  return PutDigits(out, digits, 8 - std::countr_zero(digits) / 8);
}

[[gnu::noinline]] char* PutLarge(char* out, std::uint64_t value) {
  return PutDigits(PutUnsigned(out, value / kEightDigits), SpreadDigits(value % kEightDigits), 8);
}

// The units are 10^-8.
char* PutShortDecimal(char* out, std::uint64_t units, Dialect dialect) {
  out = PutUnsigned(out, units / kEightDigits);
  const bool trims = dialect == Dialect::kStandard;
  if (trims && units % kEightDigits == 0) {
    return out;
  }
  *out++ = '.';
  const std::uint64_t digits = SpreadDigits(units % kEightDigits);
  return PutDigits(out, digits, kTextDecimals) - (trims ? std::countl_zero(digits) / 8 : 0);
}

[[gnu::noinline]] char* PutAnyDecimal(char* out, Int128 units, int scale, Dialect dialect) {
  LOCKSTEP_ASSERT(scale >= 0 && scale <= kMaxWrittenScale);
  auto magnitude = static_cast<UInt128>(units);
  if (units < 0) {
    *out++ = '-';
    magnitude = -magnitude;
  }
  std::array<char, 40> digits{};
  digits.fill('0');
  char* const end = digits.data() + digits.size();
  char* first = end;
  for (; magnitude != 0; magnitude /= kEightDigits) {
    first -= 8;
    PutDigits(first, SpreadDigits(static_cast<std::uint64_t>(magnitude % kEightDigits)), 8);
  }
  char* const point = end - scale;
  first = std::find_if(std::min(first, point - 1), point - 1, [](char c) { return c != '0'; });
  out = std::copy(first, point, out);
  *out++ = '.';
  const char* const shortest = out + (dialect == Dialect::kBinance ? kTextDecimals : 0);
  out = std::fill_n(std::copy(point, end, out), std::max(0, kTextDecimals - scale), '0');
  while (out > shortest && out[-1] == '0') {
    --out;
  }
  return out[-1] == '.' ? out - 1 : out;
}

// Copies whole words, of which the last may overlap the others. Returns false if it saw a SOH.
template <class Word>
bool CopyWords(char* out, std::string_view text) {
  const auto copy = [&](std::size_t at) {
    Word word = 0;
    std::memcpy(&word, text.data() + at, sizeof word);
    std::memcpy(out + at, &word, sizeof word);
    return SohBits(word);
  };
  const std::size_t last = text.size() - sizeof(Word);
  std::uint64_t found = copy(last);
  for (std::size_t at = 0; at < last; at += sizeof(Word)) {
    found |= copy(at);
  }
  return found == 0;
}

inline char* PutText(char* out, std::string_view text) {
  if (text.size() >= 8 ? CopyWords<std::uint64_t>(out, text)
                       : text.size() >= 4 && CopyWords<std::uint32_t>(out, text)) {
    return out + text.size();
  }
  return std::replace_copy(text.begin(), text.end(), out, kSoh, '?');
}

// Ends a field and starts the next one.
inline char* PutNextTag(char* out, TagText field) {
  *out = kSoh;
  return field.WriteTo(out + 1);
}

}  // namespace

MessageWriter::MessageWriter(Dialect dialect) : dialect_(dialect), buffer_(kFirstBufferBytes) {
  WriteSecond(minute_text_.data(), 0);
}

void MessageWriter::Grow(std::size_t bytes) { buffer_.resize(2 * bytes); }

inline char* MessageWriter::Room(std::size_t text_bytes) {
  if (const std::size_t needed = end_ + kNumberFieldRoom + text_bytes; needed > buffer_.size()) {
    Grow(needed);
  }
  return buffer_.data() + end_;
}

inline MessageWriter& MessageWriter::EndField(char* out) {
  *out = kSoh;
  end_ = static_cast<std::size_t>(out + 1 - buffer_.data());
  return *this;
}

MessageWriter& MessageWriter::Text(TagText field, std::string_view value) {
  return value.empty() ? *this : EndField(PutText(field.WriteTo(Room(value.size())), value));
}

MessageWriter& MessageWriter::Joined(TagText field, std::initializer_list<std::string_view> parts) {
  std::size_t size = 0;
  for (const std::string_view part : parts) {
    size += part.size();
  }
  char* out = field.WriteTo(Room(size));
  for (const std::string_view part : parts) {
    out = PutText(out, part);
  }
  return size == 0 ? *this : EndField(out);
}

MessageWriter& MessageWriter::Char(TagText field, char value) {
  char* out = field.WriteTo(Room());
  *out = value == kSoh ? '?' : value;
  return value == '\0' ? *this : EndField(out + 1);
}

MessageWriter& MessageWriter::Signed(TagText field, std::int64_t value) {
  const auto bits = static_cast<std::uint64_t>(value);
  char* out = field.WriteTo(Room());
  *out = '-';
  return EndField(value < 0 ? PutUnsigned(out + 1, -bits) : PutUnsigned(out, bits));
}

MessageWriter& MessageWriter::Unsigned(TagText field, std::uint64_t value) {
  return EndField(PutUnsigned(field.WriteTo(Room()), value));
}

MessageWriter& MessageWriter::IdPair(TagText field, std::uint64_t first, std::uint64_t second,
                                     std::string_view prefix) {
  char* out = field.WriteTo(Room(prefix.size()));
  out = PutUnsigned(prefix.empty() ? out : PutText(out, prefix), first);
  *out = '-';
  return EndField(PutUnsigned(out + 1, second));
}

MessageWriter& MessageWriter::Decimal(TagText field, Int128 units, int scale) {
  static constexpr auto kToEightDecimals = [] {
    std::array<std::uint64_t, kTextDecimals + 1> factors{};
    for (std::size_t i = 0; i < factors.size(); ++i) {
      factors[i] = PowerOfTen<std::uint64_t>(kTextDecimals - static_cast<int>(i));
    }
    return factors;
  }();
  char* out = field.WriteTo(Room());
  const auto index = static_cast<std::size_t>(scale);
  std::uint64_t scaled = 0;
  if (units >> 64 != 0 || index >= kToEightDecimals.size() ||
      __builtin_mul_overflow(static_cast<std::uint64_t>(units), kToEightDecimals[index], &scaled)) {
    return EndField(PutAnyDecimal(out, units, scale, dialect_));
  }
  return EndField(PutShortDecimal(out, scaled, dialect_));
}

char* MessageWriter::PutTime(char* out, std::int64_t time_ns) {
  constexpr std::uint64_t kMicrosInMinute = kNsPerMinute / kNsPerUs;
  const auto micros = static_cast<std::uint64_t>(std::max<std::int64_t>(time_ns, 0) / kNsPerUs);
  if (micros - minute_ * kMicrosInMinute >= kMicrosInMinute) {
    minute_ = micros / kMicrosInMinute;
    WriteSecond(minute_text_.data(), minute_ * 60);
  }
  const std::uint64_t digits = SpreadDigits(micros - minute_ * kMicrosInMinute);  // SSssssss
  std::memcpy(out, minute_text_.data(), kSecondChars);
  PutDigits(out + kSecondChars - 2, digits, 8);
  out[kSecondChars] = '.';
  PutDigits(out + kSecondChars + 1, digits, 6);
  return out + (dialect_ == Dialect::kBinance ? kMicroChars : kMilliChars);
}

MessageWriter& MessageWriter::Time(TagText field, std::int64_t time_ns) {
  return EndField(PutTime(field.WriteTo(Room()), time_ns));
}

MessageWriter& MessageWriter::DateOnly(TagText field, std::int64_t time_ns) {
  char* out = field.WriteTo(Room());
  PutTime(out, time_ns);
  return EndField(out + kDateChars);
}

MessageWriter& MessageWriter::TimeOnly(TagText field, std::int64_t time_ns) {
  char* out = field.WriteTo(Room());
  return EndField(std::copy(out + kDateChars + 1, PutTime(out, time_ns), out));
}

MessageWriter& MessageWriter::Raw(std::string_view fields) {
  std::ranges::copy(fields, Room(fields.size()));
  end_ += fields.size();
  return *this;
}

std::string_view MessageWriter::Finish(const Header& header) {
  char* const body_end = Room();
  // The header's length is not known yet: write it at the buffer's start, then move it.
  char* const draft = buffer_.data();
  char* out = PutNextTag(draft, tag::kMsgType);
  for (auto packed = static_cast<std::uint32_t>(type_); packed != 0; packed >>= 8) {
    *out++ = static_cast<char>(packed);
  }
  out = PutUnsigned(PutNextTag(out, tag::kMsgSeqNum), header.number);
  out = PutText(PutNextTag(out, tag::kSenderCompId), header.sender.substr(0, kMaxWrittenCompId));
  out = PutTime(PutNextTag(out, tag::kSendingTime), header.sending_time_ns);
  out = PutText(PutNextTag(out, tag::kTargetCompId), header.target.substr(0, kMaxWrittenCompId));
  if (header.original_time_ns != 0) {
    out = PutText(PutNextTag(out, tag::kPossDupFlag), "Y");
    out = PutTime(PutNextTag(out, tag::kOrigSendingTime),
                  std::min(header.original_time_ns, header.sending_time_ns));
  }
  *out++ = kSoh;
  char* begin = std::copy_backward(draft, out, draft + kHeaderRoom);
  for (auto length = static_cast<std::size_t>(body_end - begin - 1); length != 0; length /= 10) {
    *--begin = static_cast<char>('0' + length % 10);
  }
  begin -= kUsualStart.size();
  std::ranges::copy(kUsualStart, begin);
  const unsigned sum = CheckSumOf({begin, body_end});
  out = TagText(tag::kCheckSum).WriteTo(body_end);
  *out++ = static_cast<char>('0' + sum / 100);
  *out++ = static_cast<char>('0' + sum / 10 % 10);
  *out++ = static_cast<char>('0' + sum % 10);
  *out++ = kSoh;
  return {begin, out};
}

}  // namespace lockstep::fix
