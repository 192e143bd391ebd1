// Holds back the Auth service's keys and tokens after a start, until lost revocations have returned
// (docs/timelines.md).
//
// The Coordinator ends the hold, and its key may be among those. So its requests carry a pass, which
// only a process with the feed's secret can compute.
// Threads: call Begin before any request is served; any thread may call the other methods.
#pragma once

#include <atomic>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include "auth/crypto/hmac.h"
#include "auth/crypto/master_key.h"
#include "auth/key_store.h"
#include "base/hex.h"
#include "base/strings.h"

namespace lockstep {

inline constexpr std::string_view kPassHeader = "X-Lockstep-Pass";
// Binance has no code for the hold, so the operator's commands recognise this text.
inline constexpr char kOnHoldText[] =
    "Nothing was done: the exchange has restarted and is checking its API keys. Retry the same "
    "request.";

class KeyHold {
 public:
  // `keys` must outlive this object.
  KeyHold(const KeyStore& keys, const MasterKey& secret)
      : keys_(keys), pass_key_(HmacSha256Key(secret.bytes()).Sign({AsBytes("lockstep pass 1")})) {}

  // The hold ends permanently when `lasts` first returns false: a running process forgets no revocation.
  void Begin(std::function<bool()> lasts) {
    lasts_ = std::move(lasts);
    is_on_ = true;
  }
  [[nodiscard]] bool IsOn() const {
    if (is_on_ && !lasts_()) {
      is_on_ = false;
    }
    return is_on_;
  }
  // `name` is an API key or a token's session.
  [[nodiscard]] bool Covers(std::string_view name) const {
    return IsOn() && keys_.Find(name) != nullptr;
  }

  [[nodiscard]] std::string PassFor(std::string_view signature) const {
    return HexEncode(pass_key_.Sign({AsBytes(signature)}));
  }
  [[nodiscard]] bool IsPass(std::string_view pass, std::string_view signature) const {
    Mac mac{};
    return HexDecode(pass, mac) && pass_key_.Verify({AsBytes(signature)}, mac);
  }

 private:
  const KeyStore& keys_;
  const HmacSha256Key pass_key_;
  std::function<bool()> lasts_;
  mutable std::atomic<bool> is_on_{false};
};

[[nodiscard]] inline bool IsOnHold(const KeyStore& keys, std::string_view name) {
  const KeyHold* const hold = keys.hold();
  return hold != nullptr && hold->Covers(name);
}

}  // namespace lockstep
