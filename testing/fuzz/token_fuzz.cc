// Fuzzes access tokens. The input replaces the claims JSON that the Auth service writes. Checks
// that nothing is accepted without a signature, that accepted claims contain everything that a
// gateway needs, and that the input itself is never accepted as a token.
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "auth/key_store.h"
#include "auth/token.h"
#include "base/assert.h"
#include "testing/support/token_signer.h"

namespace lockstep {
namespace {

constexpr std::int64_t kNowS = 1'800'000'000;
constexpr std::uint32_t kKnownPermissions = kPermissionRead | kPermissionTrade |
                                            kPermissionTransfer | kPermissionFeed |
                                            kPermissionWithdraw | kAllRoles;
constexpr std::string_view kHeader = R"({"alg":"EdDSA","typ":"JWT","kid":"k1"})";

void RunOne(std::string_view input) {
  static const testing_support::TokenSigner signer("k1");
  static const testing_support::TokenSigner stranger("k1");
  static const TokenVerifier verifier({signer.key()});
  LOCKSTEP_ASSERT(!verifier.Verify(input, kNowS));
  LOCKSTEP_ASSERT(!verifier.Verify(stranger.Sign(kHeader, input), kNowS));
  if (const auto claims = verifier.Verify(signer.Sign(kHeader, input), kNowS)) {
    LOCKSTEP_ASSERT(claims->expires_s > kNowS);
    LOCKSTEP_ASSERT((claims->permissions & ~kKnownPermissions) == 0);
  }
}

}  // namespace
}  // namespace lockstep

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  lockstep::RunOne({reinterpret_cast<const char*>(data), size});
  return 0;
}
