// Passwords as argon2id hashes. A check takes the same time for known and unknown users.
//
// The text of a hash contains its algorithm, parameters and salt, so the parameters can be raised
// later; NeedsRehash finds hashes with old parameters. It also finds those of an import
// (foreign_password.h), whose checks take their own time.
// Cost: tens of milliseconds and PasswordCost::memory_bytes for each hash or check.
// Errors: std::bad_alloc if that memory is not available, whether or not the password is correct.
// Threads: any.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep {

struct PasswordCost {
  // libsodium's "interactive" setting: two passes over 64 MiB. OWASP asks for at least 19 MiB.
  std::uint64_t passes = 2;
  std::size_t memory_bytes = std::size_t{64} << 20U;
};

class PasswordHasher {
 public:
  explicit PasswordHasher(const PasswordCost& cost);

  [[nodiscard]] std::string Hash(std::string_view password) const;
  // An empty `hash` stands for an unknown user: Verify does the same work and returns false.
  [[nodiscard]] bool Verify(std::string_view hash, std::string_view password) const;
  [[nodiscard]] bool NeedsRehash(const std::string& hash) const;
  // How often argon2id has run so far, for hashes and checks.
  [[nodiscard]] std::uint64_t runs() const { return runs_.load(); }

 private:
  mutable std::atomic<std::uint64_t> runs_{0};
  PasswordCost cost_;
};

}  // namespace lockstep
