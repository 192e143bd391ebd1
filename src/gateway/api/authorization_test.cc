// Ed25519 keys, address whitelists and key expiry.
// testing/binance_api/signing_test.cc tests the rest through the whole gateway.
#include "gateway/api/authorization.h"

#include <gtest/gtest.h>
#include <sodium.h>

#include <array>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "auth/crypto/base64.h"
#include "auth/key_table.h"
#include "base/clock.h"
#include "base/hex.h"
#include "base/os/smooth_clock.h"
#include "gateway/api/parameters.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

constexpr std::int64_t kNowNs = 1'800'000'000'000'000'000;
constexpr char kApiKey[] = "abc";
constexpr char kText[] = "symbol=BTCUSDT&timestamp=1800000000000";
constexpr int kRejectedKey = -2015;
constexpr int kInvalidSignature = -1022;
constexpr int kOutsideWindow = -1021;

std::span<const std::byte> Bytes(std::string_view text) { return std::as_bytes(std::span(text)); }

class AuthorizationTest : public testing::Test {
 protected:
  AuthorizationTest() {
    EXPECT_GE(sodium_init(), 0);
    crypto_sign_ed25519_keypair(reinterpret_cast<unsigned char*>(public_key_.data()),
                                secret_key_.data());
  }

  void Put(AddressList addresses, std::int64_t expires_ns = KeyRecord::kNever,
           bool by_ed25519 = false) {
    auto record = std::make_shared<KeyRecord>(AccountId(7), kPermissionTrade, true, "secret");
    record->addresses = std::move(addresses);
    record->expires_ns = expires_ns;
    if (by_ed25519) {
      record->ed25519 = std::make_unique<const Ed25519PublicKey>(public_key_);
    }
    keys_.Put(kApiKey, std::move(record));
  }
  [[nodiscard]] std::string SignByEd25519(std::string_view text) const {
    Ed25519Signature signature;
    crypto_sign_ed25519_detached(reinterpret_cast<unsigned char*>(signature.data()), nullptr,
                                 reinterpret_cast<const unsigned char*>(text.data()), text.size(),
                                 secret_key_.data());
    return Base64Encode(signature, Base64Form::kStandard);
  }
  static std::string SignByHmac(std::string_view text) {
    return HexEncode(HmacSha256Key(Bytes("secret")).Sign({Bytes(text)}));
  }
  // Returns the error code, or 0 if the request is accepted.
  int Check(const std::string& signature, std::string_view peer = {},
            std::int64_t wall_ns = kNowNs) {
    const std::string query = std::string(kText) + "&signature=" + signature;
    Parameters parameters;
    EXPECT_FALSE(parameters.AddUrlEncoded(query));
    const ReferenceData reference;
    ParameterReader reader(parameters, reference);
    const auto identity =
        Authorization(keys_, clock_)
            .Check(FindSignedText(query, {}), {.api_key = kApiKey},
                   {.permissions = kPermissionTrade, .endpoint = 1, .peer = peer}, wall_ns, reader);
    if (identity) {
      EXPECT_EQ(identity->account, AccountId(7));
      request_id_ = identity->request_id;
    }
    return identity ? 0 : identity.error().code;
  }

  Ed25519PublicKey public_key_{};
  std::array<unsigned char, crypto_sign_ed25519_SECRETKEYBYTES> secret_key_{};
  KeyTable keys_;
  SimulatedClock machine_{kNowNs};
  SmoothClock clock_{machine_};
  RequestId request_id_;
};

std::string Escaped(const std::string& text) {
  std::string escaped;
  for (const char c : text) {
    escaped += c == '+' ? "%2B" : c == '/' ? "%2f" : c == '=' ? "%3D" : std::string(1, c);
  }
  return escaped;
}

TEST_F(AuthorizationTest, AcceptsAnEd25519SignatureWithOrWithoutEscapes) {
  Put({}, KeyRecord::kNever, true);
  const std::string signature = SignByEd25519(kText);
  EXPECT_EQ(Check(Escaped(signature)), 0);
  const RequestId id = request_id_;
  EXPECT_FALSE(id.IsNone());
  EXPECT_EQ(Check(signature), 0) << "clients forget to escape";
  EXPECT_EQ(request_id_, id) << "the same bytes are the same request";
  EXPECT_EQ(Check(Escaped(SignByEd25519("other text"))), kInvalidSignature);
  EXPECT_EQ(Check(SignByHmac(kText)), kInvalidSignature);
  for (const std::string& bad :
       {std::string("AAAA"), signature + "AAAA", std::string(10'000, 'A')}) {
    EXPECT_EQ(Check(bad), kInvalidSignature) << bad.substr(0, 100);
  }
}

TEST_F(AuthorizationTest, EnforcesTheAddressWhitelist) {
  Put(AddressList({ParseAddressRange("10.0.0.0/24").value()}));
  const std::string signature = SignByHmac(kText);
  EXPECT_EQ(Check(signature, "10.0.0.9"), 0);
  EXPECT_EQ(Check(signature, "10.0.1.9"), kRejectedKey);
  EXPECT_EQ(Check(signature), kRejectedKey) << "an unknown address matches no whitelist";
  EXPECT_EQ(Check(SignByHmac("other"), "10.0.1.9"), kInvalidSignature)
      << "a client without the secret learns nothing about the whitelist";
  Put({});
  EXPECT_EQ(Check(signature), 0);
}

TEST_F(AuthorizationTest, AcceptsATimestampThatMatchesEitherClock) {
  constexpr std::int64_t kHourNs = 3'600'000'000'000;
  Put({});
  const std::string signature = SignByHmac(kText);
  machine_.StepWallNs(kHourNs);
  EXPECT_EQ(Check(signature), 0) << "the machine's clock was stepped forward, and is wrong";
  machine_.StepWallNs(-2 * kHourNs);
  EXPECT_EQ(Check(signature), 0) << "… or back";
  EXPECT_EQ(Check(signature, {}, kNowNs + kHourNs), 0) << "… and is right";
  machine_.StepWallNs(kHourNs / 2);
  EXPECT_EQ(Check(signature, {}, kNowNs + kHourNs), kOutsideWindow) << "stale by both clocks";
}

TEST_F(AuthorizationTest, RejectsAnExpiredKey) {
  Put({}, kNowNs + 1);
  EXPECT_EQ(Check(SignByHmac(kText)), 0);
  Put({}, kNowNs);
  EXPECT_EQ(Check(SignByHmac(kText)), kRejectedKey);
}

}  // namespace
}  // namespace lockstep
