// HMAC-SHA256 (RFC 2104, FIPS 198-1) with one key and many messages.
//
// Shape: 64 bytes, the chaining values after the inner and the outer padded key block. They are
// computed once, so a message costs no key schedule.
// Secrecy: the holder of the values can sign, but cannot derive the secret from them. Therefore
// gateways receive the values, not the secret. The destructor wipes them.
// Cost: about 200 ns for 120 bytes with SHA instructions.
// Threads: immutable after construction.
#pragma once

#include <array>
#include <cstddef>
#include <initializer_list>
#include <span>

namespace lockstep {

using Mac = std::array<std::byte, 32>;

class HmacSha256Key {
 public:
  using Values = std::array<std::byte, 64>;  // inner, then outer; in the machine's byte order

  // The secret may have any length; one of more than 64 bytes is hashed first, as the RFC requires.
  explicit HmacSha256Key(std::span<const std::byte> secret);
  // Takes the result of another key's values().
  explicit HmacSha256Key(const Values& values) : values_(values) {}
  ~HmacSha256Key();
  HmacSha256Key(const HmacSha256Key&) = delete;
  HmacSha256Key& operator=(const HmacSha256Key&) = delete;

  // Returns the MAC of the concatenated parts.
  [[nodiscard]] Mac Sign(std::initializer_list<std::span<const std::byte>> parts) const;

  // Whether `mac` is the MAC of the concatenated parts. Compares in constant time.
  [[nodiscard]] bool Verify(std::initializer_list<std::span<const std::byte>> parts,
                            const Mac& mac) const;

  [[nodiscard]] const Values& values() const { return values_; }

 private:
  Values values_;
};

}  // namespace lockstep
