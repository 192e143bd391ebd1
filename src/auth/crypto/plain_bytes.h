// Serialises numbers and strings: the plaintext of data that is sealed later.
//
// Shape: numbers are little-endian and unaligned; a string is a uint16 length and its bytes.
// Writing appends to a vector; reading consumes the front of a view.
#pragma once

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

static_assert(std::endian::native == std::endian::little,
              "numbers are written in the machine's byte order");

void AppendBytes(std::vector<std::byte>& to, std::span<const std::byte> bytes);

template <class Number>
void AppendNumber(std::vector<std::byte>& to, Number number) {
  AppendBytes(to, std::as_bytes(std::span(&number, 1)));
}

void AppendText(std::vector<std::byte>& to, std::string_view text);

// If the input is truncated, the failing read and all later ones return zero or empty, and ok() is
// false.
class PlainReader {
 public:
  explicit PlainReader(std::span<const std::byte> bytes) : bytes_(bytes) {}

  template <class Number>
  Number Take() {
    Number number{};
    TakeInto(std::as_writable_bytes(std::span(&number, 1)));
    return number;
  }

  // Fills `to`, or leaves it unchanged if too few bytes are left.
  void TakeInto(std::span<std::byte> to) {
    if (bytes_.size() < to.size()) {
      ok_ = false;
      bytes_ = {};
      return;
    }
    std::ranges::copy(bytes_.first(to.size()), to.begin());
    bytes_ = bytes_.subspan(to.size());
  }

  std::string TakeText() {
    std::string text(Take<std::uint16_t>(), '\0');
    if (bytes_.size() < text.size()) {
      text.clear();
      ok_ = false;
      bytes_ = {};
    }
    TakeInto(std::as_writable_bytes(std::span(text)));
    return text;
  }

  [[nodiscard]] bool ok() const { return ok_; }
  [[nodiscard]] bool AtEnd() const { return bytes_.empty(); }

 private:
  std::span<const std::byte> bytes_;
  bool ok_ = true;
};

}  // namespace lockstep
