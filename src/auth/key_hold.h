// Rejects the Auth service's keys and tokens after a start, until any revocations that the store
// has lost are restored (docs/recover/timelines.md).
//
// The Coordinator or an operator ends the hold, but their own key may be on hold too. So their
// requests carry a pass, which only a process with the feed's secret can compute.
// Threads: call Begin before any request is served; any thread may call the other methods.
#pragma once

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

// Binance has no code for the hold, so the operator's commands recognise this text.
inline constexpr char kOnHoldText[] =
    "Nothing was done: the exchange has restarted and is checking its API keys. Retry the same "
    "request.";

class HoldPass {
 public:
  explicit HoldPass(const MasterKey& secret) : key_(secret.Derive("lockstep pass 1")) {}

  [[nodiscard]] std::string For(std::string_view signature) const {
    return HexEncode(HmacSha256Key(key_.bytes()).Sign({AsBytes(signature)}));
  }
  [[nodiscard]] bool Verify(std::string_view pass, std::string_view signature) const {
    Mac mac{};
    const auto is_by = [&](const MasterKey* key) {
      return key != nullptr && HmacSha256Key(key->bytes()).Verify({AsBytes(signature)}, mac);
    };
    return HexDecode(pass, mac) && (is_by(&key_) || is_by(key_.second()));
  }

 private:
  MasterKey key_;
};

class KeyHold {
 public:
  // `keys` must outlive this object.
  KeyHold(const KeyStore& keys, const MasterKey& secret) : keys_(keys), pass_(secret) {}

  // Every signed request calls `is_on`, so it must be cheap once the revocations are back.
  void Begin(std::function<bool()> is_on) { is_on_ = std::move(is_on); }
  [[nodiscard]] bool IsOn() const { return is_on_ && is_on_(); }
  // `name` is an API key or a token's session.
  [[nodiscard]] bool Covers(std::string_view name) const {
    return IsOn() && keys_.Find(name) != nullptr;
  }
  [[nodiscard]] const HoldPass& pass() const { return pass_; }

 private:
  const KeyStore& keys_;
  const HoldPass pass_;
  std::function<bool()> is_on_;
};

[[nodiscard]] inline bool IsOnHold(const KeyStore& keys, std::string_view name) {
  const KeyHold* const hold = keys.hold();
  return hold != nullptr && hold->Covers(name);
}

}  // namespace lockstep
