#include "services/auth/credentials/password_code.h"

#include <sodium.h>

#include <array>
#include <cstddef>
#include <string>
#include <string_view>

#include "base/ascii.h"
#include "services/auth/credentials/fingerprint.h"
#include "services/auth/credentials/totp.h"

namespace lockstep {

std::string NewPasswordCode() {
  constexpr std::size_t kGroup = 4;
  std::array<std::byte, 10> bytes{};
  randombytes_buf(bytes.data(), bytes.size());
  std::string code = Base32Encode(bytes);
  for (std::size_t at = kGroup; at < code.size(); at += kGroup + 1) {
    code.insert(at, 1, '-');
  }
  return code;
}

std::string HashOfPasswordCode(std::string_view user, std::string_view code) {
  // With the name, a guess at a stolen store hits one user rather than any of them.
  std::string text = std::string(user) + ":";
  for (const char c : code) {
    if (IsAlphanumeric(c)) {
      // The alphabet has no 0 and no 1, which people type for O and I.
      text.push_back(c == '0' ? 'o' : c == '1' ? 'i' : LowerCase(c));
    }
  }
  return Fingerprint(text).substr(0, kPasswordCodeHashDigits);
}

}  // namespace lockstep
