// A caller's numeric order id as a client order id: 16 letters from a to p, one for every four bits.
#pragma once

#include <array>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace lockstep {

class ClientIdText {
 public:
  static constexpr std::uint8_t kBytes = 16;

  explicit ClientIdText(std::uint64_t id)
      : words_{(id & kLowDigits) + kLetters, (id >> 4U & kLowDigits) + kLetters},
        size_(id == 0 ? 0 : kBytes) {}

  [[nodiscard]] const char* data() const { return reinterpret_cast<const char*>(words_.data()); }
  [[nodiscard]] std::uint8_t size() const { return size_; }

  [[nodiscard]] static std::uint64_t Parse(std::string_view text) {
    Words words{kLetters, kLetters};
    if (text.size() == sizeof(words)) {
      std::memcpy(words.data(), text.data(), sizeof(words));
    }
    return (words[0] - kLetters) | (words[1] - kLetters) << 4U;
  }

 private:
  using Words = std::array<std::uint64_t, 2>;
  static constexpr std::uint64_t kLowDigits = 0x0f0f'0f0f'0f0f'0f0f;
  static constexpr std::uint64_t kLetters = 0x6161'6161'6161'6161;

  Words words_;
  std::uint8_t size_;
};

}  // namespace lockstep
