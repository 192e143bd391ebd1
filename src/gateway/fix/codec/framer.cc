#include "gateway/fix/codec/framer.h"

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "base/ascii.h"
#include "gateway/fix/codec/tags.h"

namespace lockstep::fix {
namespace {

constexpr std::string_view kMessageStart = "8=FIX";
constexpr std::string_view kLengthStart = "\0019=";
constexpr std::size_t kMaxStartBytes = 16;  // enough for FIXT.1.1

// Skips to the next byte that may start a message.
Framed SkipGarbage(std::string_view input) {
  std::size_t next = 1;
  while (!kMessageStart.starts_with(input.substr(next, kMessageStart.size()))) {
    ++next;
  }
  return {Framing::kGarbled, next};
}

// `at` is the first digit of BodyLength.
Framed FrameFromLength(std::string_view input, std::size_t at, std::size_t max_bytes) {
  std::size_t length = 0;
  for (; at < input.size() && IsDigit(input[at]); ++at) {
    length = length * 10 + static_cast<std::size_t>(input[at] - '0');
    if (length > max_bytes) {
      return {Framing::kTooLarge};
    }
  }
  if (at == input.size()) {
    return {};
  }
  if (input[at] != kSoh || length == 0) {
    return SkipGarbage(input);
  }
  const std::size_t last_soh = at + length;
  const std::size_t size = last_soh + 1 + kTrailerBytes;
  if (size > input.size()) {
    return {size > max_bytes ? Framing::kTooLarge : Framing::kIncomplete};
  }
  if (!input.substr(last_soh).starts_with(kTrailerStart)) {
    const std::size_t trailer = input.find(kTrailerStart, last_soh);
    return trailer == std::string_view::npos ? Framed{} : Framed{Framing::kGarbled, trailer};
  }
  const int sum = CheckSumOf({input.data(), last_soh + 1});
  const char* digits = input.data() + last_soh + kTrailerStart.size();
  if (digits[0] != '0' + sum / 100 || digits[1] != '0' + sum / 10 % 10 ||
      digits[2] != '0' + sum % 10 || digits[3] != kSoh) {
    return {Framing::kGarbled, last_soh};
  }
  return {Framing::kMessage, size};
}

Framed FrameFromStart(std::string_view input, std::size_t max_bytes) {
  if (input.starts_with(kUsualStart)) {
    return FrameFromLength(input, kUsualStart.size(), max_bytes);
  }
  if (!kMessageStart.starts_with(input.substr(0, kMessageStart.size()))) {
    return SkipGarbage(input);
  }
  const std::size_t length_start = input.substr(0, kMaxStartBytes).find(kLengthStart);
  if (length_start == std::string_view::npos) {
    return input.size() < kMaxStartBytes ? Framed{} : SkipGarbage(input);
  }
  return FrameFromLength(input, length_start + kLengthStart.size(), max_bytes);
}

}  // namespace

Framed FrameMessage(std::string_view input, std::size_t max_bytes) {
  const Framed framed = FrameFromStart(input.substr(0, max_bytes), max_bytes);
  if (framed.result == Framing::kIncomplete && input.size() >= max_bytes) {
    return {Framing::kTooLarge};
  }
  return framed;
}

std::uint8_t CheckSumOf(std::string_view bytes) {
  using Lanes [[gnu::vector_size(16)]] = std::uint8_t;
  constexpr Lanes kLaneNumbers = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15};
  const auto load = [&](std::size_t at) {
    Lanes lanes;
    std::memcpy(&lanes, bytes.data() + at, sizeof lanes);
    return lanes;
  };
  std::uint8_t sum = 0;
  if (bytes.size() < sizeof(Lanes)) {
    for (const char c : bytes) {
      sum += static_cast<std::uint8_t>(c);
    }
    return sum;
  }
  const auto odd_bytes = static_cast<std::uint8_t>(bytes.size() % sizeof(Lanes));
  Lanes sums = load(0) & reinterpret_cast<Lanes>(kLaneNumbers < odd_bytes);
  for (std::size_t at = odd_bytes; at < bytes.size(); at += sizeof(Lanes)) {
    sums += load(at);
  }
  for (std::size_t lane = 0; lane < sizeof(Lanes); ++lane) {
    sum += sums[lane];
  }
  return sum;
}

}  // namespace lockstep::fix
