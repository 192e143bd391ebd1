#include "auth/crypto/plain_bytes.h"

#include "base/assert.h"

namespace lockstep {

void AppendBytes(std::vector<std::byte>& to, std::span<const std::byte> bytes) {
  to.insert(to.end(), bytes.begin(), bytes.end());
}

void AppendText(std::vector<std::byte>& to, std::string_view text) {
  LOCKSTEP_ASSERT(text.size() <= UINT16_MAX);
  AppendNumber(to, static_cast<std::uint16_t>(text.size()));
  AppendBytes(to, std::as_bytes(std::span(text)));
}

}  // namespace lockstep
