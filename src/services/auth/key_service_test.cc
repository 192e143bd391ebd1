// API keys, and the changes that gateways receive.
#include "services/auth/key_service.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "auth/crypto/ed25519.h"
#include "auth/crypto/hmac.h"
#include "auth/feed/key_change.h"
#include "auth/key_store.h"
#include "base/time_units.h"
#include "protocol/permissions.h"
#include "services/auth/feed_service.h"
#include "services/auth/service_fixture_for_test.h"
#include "services/auth/user_records.h"
#include "services/store/record_store.h"

namespace lockstep {
namespace {

using ::testing::ElementsAre;

constexpr char kPublicKey[] = "MCowBQYDK2VwAyEAPUAXw+hDiVqStwqnTRt+vJyYLM8uxJaMwM1V8Sr0Zgw=";

class KeyServiceTest : public ServiceTest {
 protected:
  KeyServiceTest() { Register(); }

  [[nodiscard]] NewApiKey Create(const KeyAttributes& attributes = {},
                                 const std::string& public_key = "") {
    const auto created = keys().Create(caller_, "alice", attributes, public_key, "");
    EXPECT_TRUE(created) << created.error().message;
    return created.value_or(NewApiKey());
  }
  int CreateCode(const KeyAttributes& attributes, const std::string& public_key = "") {
    return Code(keys().Create(caller_, "alice", attributes, public_key, ""));
  }
  // The changes since the last call.
  std::map<std::string, KeyChange> NewChanges() {
    std::map<std::string, KeyChange> changes;
    const auto response = service_->feed().Read(position_);
    EXPECT_TRUE(response);
    const auto head = ReadFeedResponse(response->bytes, [&](const KeyChange& change) {
      if (change.api_key.starts_with('@')) {
        accounts_.push_back(change.account.value());
      } else if (!ToTokenKey(change)) {
        changes[change.api_key] = change;
      }
    });
    EXPECT_TRUE(head);
    restarted_ = head->restart;
    position_ = head->position;
    return changes;
  }

  FeedPosition position_;
  std::vector<std::uint64_t> accounts_;  // accounts announced so far
  bool restarted_ = false;
};

TEST_F(KeyServiceTest, GatewaysVerifySignaturesMadeWithTheIssuedSecret) {
  const NewApiKey created = Create({.permissions = kPermissionRead | kPermissionTrade,
                                    .addresses = std::vector<std::string>{"10.0.0.0/8"}});
  EXPECT_EQ(created.key.api_key.size(), 64U);
  EXPECT_EQ(created.secret.size(), 64U);
  const auto changes = NewChanges();
  ASSERT_EQ(changes.size(), 1U);
  const auto record = ToKeyRecord(changes.at(created.key.api_key));
  ASSERT_NE(record, nullptr);
  EXPECT_EQ(record->account, AccountId(10'001));
  EXPECT_EQ(record->permissions, kPermissionRead | kPermissionTrade);
  EXPECT_TRUE(record->addresses.Admits("10.1.2.3"));
  EXPECT_FALSE(record->addresses.Admits("11.1.2.3"));
  const std::string text = "symbol=BTCUSDT";
  const auto message = std::as_bytes(std::span(text));
  const HmacSha256Key users(std::as_bytes(std::span(created.secret)));
  EXPECT_TRUE(record->hmac.Verify({message}, users.Sign({message})));
  EXPECT_TRUE(NewChanges().empty());
}

TEST_F(KeyServiceTest, AUserCanRegisterAPublicKey) {
  const NewApiKey created = Create({}, kPublicKey);
  EXPECT_TRUE(created.secret.empty());
  const auto record = ToKeyRecord(NewChanges().at(created.key.api_key));
  ASSERT_NE(record->ed25519, nullptr);
  EXPECT_EQ(*record->ed25519, ParseEd25519PublicKey(kPublicKey));
  EXPECT_EQ(CreateCode({}, "not a key"), -9101);
}

TEST_F(KeyServiceTest, RejectsInvalidOrForbiddenAttributes) {
  EXPECT_EQ(CreateCode({.permissions = kPermissionAdmin}), -9108);
  EXPECT_EQ(CreateCode({.permissions = 0}), -9101);
  EXPECT_EQ(CreateCode({.account = 1}), -9109) << "somebody else's account";
  EXPECT_EQ(CreateCode({.label = ""}), -9101);
  EXPECT_EQ(CreateCode({.addresses = std::vector<std::string>{"10.0.0.1/8"}}), -9101);
  EXPECT_EQ(CreateCode({.addresses = std::vector<std::string>(51, "::1")}), -9110);
  EXPECT_EQ(CreateCode({.expires_ms = 1}), -9101);
  EXPECT_TRUE(keys().List("alice")->empty());
  ASSERT_TRUE(users().Create(caller_, "operator", kPassword, true));
  caller_.has_password = true;
  EXPECT_EQ(Code(keys().Create(caller_, "operator", {.permissions = kPermissionAdmin}, "", "")), 0);
  EXPECT_EQ(PermissionsOf({"READ", "BORROW"}).error().code, -9101);
}

TEST_F(KeyServiceTest, RevokedKeysDoNotCountTowardsTheLimit) {
  const NewApiKey first = Create();
  for (std::size_t i = 1; i < KeyService::kMaxKeys; ++i) {
    static_cast<void>(Create());
  }
  EXPECT_EQ(CreateCode({}), -9110);
  EXPECT_EQ(Code(keys().Revoke(caller_, "alice", first.key.api_key)), 0);
  EXPECT_EQ(CreateCode({}), 0);
}

TEST_F(KeyServiceTest, ARevokedKeyStaysRevoked) {
  const NewApiKey created = Create();
  static_cast<void>(NewChanges());
  Register("bob");
  EXPECT_EQ(Code(keys().Revoke(caller_, "bob", created.key.api_key)), -9109)
      << "not the user's key";
  EXPECT_TRUE(NewChanges().empty());
  EXPECT_EQ(Code(keys().Revoke(caller_, "alice", created.key.api_key)), 0);
  EXPECT_FALSE(NewChanges().at(created.key.api_key).active);
  EXPECT_EQ(Code(keys().Revoke(caller_, "alice", created.key.api_key)), -9109);
  EXPECT_EQ(Code(keys().Change(caller_, "alice", created.key.api_key, {.label = "back"}, "")),
            -9109);
  EXPECT_TRUE(keys().List("alice")->empty());
}

TEST_F(KeyServiceTest, ChangeKeepsUnsetAttributes) {
  const NewApiKey created = Create({.label = "bot", .permissions = kPermissionRead});
  const auto changed =
      keys().Change(caller_, "alice", created.key.api_key, {.permissions = kPermissionTrade}, "");
  ASSERT_TRUE(changed);
  EXPECT_EQ(changed->label, "bot");
  const auto record = ToKeyRecord(NewChanges().at(created.key.api_key));
  EXPECT_EQ(record->permissions, kPermissionTrade);
  EXPECT_EQ(CreateCode({.permissions = kPermissionTrade}), 0);
}

TEST_F(KeyServiceTest, RotationGivesAnOverlap) {
  const NewApiKey old = Create({.label = "bot", .permissions = kPermissionTrade});
  const auto created = keys().Rotate(caller_, "alice", old.key.api_key, 60, "", "");
  ASSERT_TRUE(created);
  EXPECT_EQ(created->key.label, "bot");
  EXPECT_NE(created->secret, old.secret);
  const auto changes = NewChanges();
  EXPECT_EQ(ToKeyRecord(changes.at(old.key.api_key))->expires_ns,
            clock_.WallNs() + 60 * kNsPerSecond);
  EXPECT_EQ(ToKeyRecord(changes.at(created->key.api_key))->expires_ns, KeyRecord::kNever);
  EXPECT_EQ(Code(keys().Rotate(caller_, "alice", old.key.api_key, 604'801, "", "")), -9101);
  EXPECT_EQ(Code(keys().Rotate(caller_, "alice", old.key.api_key, 0, kPublicKey, "")), -9101);
}

TEST_F(KeyServiceTest, ARotatedKeyInheritsTheOriginalLifetime) {
  constexpr std::int64_t kDayMs = 86'400'000;
  const auto now_ms = [&] { return clock_.WallNs() / 1'000'000; };
  const NewApiKey first = Create({.expires_ms = now_ms() + 90 * kDayMs});
  clock_.AdvanceNs(89 * 86'400 * kNsPerSecond);
  const auto second = keys().Rotate(caller_, "alice", first.key.api_key, 60, "", "");
  ASSERT_TRUE(second);
  EXPECT_EQ(second->key.expires_ms, now_ms() + 90 * kDayMs);
  // Once during the overlap, and once after the old key has expired.
  for (int i = 0; i < 2; ++i) {
    const auto again = keys().Rotate(caller_, "alice", first.key.api_key, 0, "", "");
    ASSERT_TRUE(again);
    EXPECT_EQ(again->key.expires_ms, now_ms() + 90 * kDayMs);
    clock_.AdvanceNs(61 * kNsPerSecond);
  }
  const NewApiKey forever = Create();
  ASSERT_TRUE(keys().Rotate(caller_, "alice", forever.key.api_key, 60, "", ""));
  EXPECT_EQ(keys().Rotate(caller_, "alice", forever.key.api_key, 60, "", "")->key.expires_ms, 0);
}

// Gateways must still receive the other keys.
TEST_F(KeyServiceTest, ADamagedKeyIsInactiveAndDoesNotBlockTheFeed) {
  const NewApiKey damaged = Create();
  const NewApiKey good = Create();
  static_cast<void>(NewChanges());
  RecordStore& store = service_->vault().store();
  const std::string name = KeyRecordName(damaged.key.api_key);
  // Damage the master key's id, then the record's text.
  for (const std::size_t at : {std::size_t{0}, std::size_t{50}}) {
    auto record = store.Read(name).value().value();
    record.value[at] ^= std::byte{1};
    ASSERT_TRUE(store
                    .Commit(std::vector<RecordWrite>{
                        {.name = name, .value = record.value, .expected_version = record.version}})
                    .ok());
    ASSERT_EQ(Code(keys().Change(caller_, "alice", good.key.api_key,
                                 {.label = "change " + std::to_string(at)}, "")),
              0);
    const auto changes = NewChanges();
    EXPECT_FALSE(changes.at(damaged.key.api_key).active);
    EXPECT_TRUE(changes.at(good.key.api_key).active);
  }
  EXPECT_EQ(service_->vault().DamagedRecords(), 1U);
  // If no record can be decrypted, the master key is wrong, and no record is reported as damaged.
  auto first = store.Read(Vault::kFirstRecord).value().value();
  first.value[0] ^= std::byte{1};
  ASSERT_TRUE(
      store
          .Commit(std::vector<RecordWrite>{
              {.name = first.name, .value = first.value, .expected_version = first.version}})
          .ok());
  EXPECT_FALSE(service_->feed().Read({}));
}

TEST_F(KeyServiceTest, SubAccountsHaveTheirOwnKeys) {
  const auto account = users().AddAccount(caller_, "alice", "bots");
  ASSERT_TRUE(account);
  EXPECT_EQ(account->id, 10'002U);
  static_cast<void>(NewChanges());
  EXPECT_THAT(accounts_, ElementsAre(10'001, 10'002))
      << "the market opens the account before it has a key";
  const NewApiKey created = Create({.account = account->id});
  EXPECT_EQ(ToKeyRecord(NewChanges().at(created.key.api_key))->account, AccountId(10'002));
}

TEST_F(KeyServiceTest, KeysAreInactiveWhileTheirUserIsDisabled) {
  const NewApiKey created = Create();
  ASSERT_TRUE(users().SetDisabled(caller_, "alice", true));
  EXPECT_FALSE(NewChanges().at(created.key.api_key).active);
  ASSERT_TRUE(users().SetDisabled(caller_, "alice", false));
  EXPECT_TRUE(NewChanges().at(created.key.api_key).active);
}

// A request may have been authenticated just before its user was disabled.
TEST_F(KeyServiceTest, ADisabledUserGetsNoNewKeys) {
  const NewApiKey created = Create();
  ASSERT_TRUE(users().SetDisabled(caller_, "alice", true));
  EXPECT_EQ(CreateCode({}), -9108);
  EXPECT_EQ(Code(keys().Rotate(caller_, "alice", created.key.api_key, 0, "", "")), -9108);
  ASSERT_TRUE(users().SetDisabled(caller_, "alice", false));
  EXPECT_EQ(CreateCode({}), 0);
}

TEST_F(KeyServiceTest, AFeedPositionSurvivesARestartButNotARestore) {
  const NewApiKey first = Create();
  const std::string backup = directory_.Path("backup");
  service_.reset();
  std::filesystem::create_directory(backup);
  std::filesystem::copy(directory_.Path("auth.db"), backup + "/auth.db");
  Open();
  static_cast<void>(NewChanges());
  const NewApiKey second = Create();
  Open();
  EXPECT_THAT(NewChanges(), ElementsAre(testing::Key(second.key.api_key)));
  EXPECT_FALSE(restarted_);
  // The backup contains neither the second key nor the position.
  service_.reset();
  for (const char* name : {"auth.db", "auth.db-wal", "auth.db-shm"}) {
    std::filesystem::remove(directory_.Path(name));
  }
  std::filesystem::copy(backup + "/auth.db", directory_.Path("auth.db"));
  Open();
  EXPECT_TRUE(NewChanges().empty());
  EXPECT_TRUE(restarted_);
  EXPECT_THAT(NewChanges(), ElementsAre(testing::Key(first.key.api_key)));
}

// A time in microseconds is too large for a gateway's clock.
TEST_F(KeyServiceTest, AnExpiryThatWouldOverflowIsRejected) {
  const std::int64_t last_ms = INT64_MAX / 1'000'000;
  EXPECT_EQ(CreateCode({.expires_ms = last_ms + 1}), -9101);
  EXPECT_EQ(CreateCode({.expires_ms = 1'900'000'000'000'000}), -9101);
  static_cast<void>(NewChanges());
  const NewApiKey created = Create({.expires_ms = last_ms});
  EXPECT_EQ(NewChanges()[created.key.api_key].expires_ns, last_ms * 1'000'000);
}

}  // namespace
}  // namespace lockstep
