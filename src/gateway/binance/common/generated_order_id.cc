#include "gateway/binance/common/generated_order_id.h"

#include <cstddef>
#include <string_view>

namespace lockstep {
namespace {

// Eleven digits of base 62 hold 64 bits.
constexpr std::size_t kDigitsPerHalf = 11;
constexpr std::uint64_t kGoldenRatio =
    0x9E37'79B9'7F4A'7C15;  // odd, so different salts give different ids

}  // namespace

std::string GenerateClientOrderId(const RequestId& id, std::uint64_t salt) {
  constexpr std::string_view kAlphabet =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  std::string text(2 * kDigitsPerHalf, '0');
  char* at = text.data();
  for (std::uint64_t half : {id.high, id.low ^ salt * kGoldenRatio}) {
    for (std::size_t i = 0; i < kDigitsPerHalf; ++i) {
      *at++ = kAlphabet[half % kAlphabet.size()];
      half /= kAlphabet.size();
    }
  }
  return text;
}

}  // namespace lockstep
