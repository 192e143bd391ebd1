#include "auth/listen_keys.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>

namespace lockstep {
namespace {

constexpr std::int64_t kListenLifeNs = ListenKeys::kLifeNs;

TEST(ListenKeysTest, ExpiresAnHourAfterTheLastRenewal) {
  ListenKeys keys;
  const std::string key = keys.Open("alice", 100);
  EXPECT_NE(key, keys.Open("bob", 100));
  EXPECT_EQ(keys.Open("alice", 200), key);
  EXPECT_EQ(keys.Renew("alice", kListenLifeNs), key);
  EXPECT_EQ(keys.ApiKeyOf(key, 2 * kListenLifeNs - 1), "alice");
  EXPECT_EQ(keys.ApiKeyOf(key, 2 * kListenLifeNs), std::nullopt);
  EXPECT_EQ(keys.Renew("alice", 2 * kListenLifeNs), std::nullopt);
  EXPECT_NE(keys.Open("alice", 2 * kListenLifeNs), key);
  keys.Forget(2 * kListenLifeNs);
  EXPECT_EQ(keys.ChangesAfter(0, 10).rows.size(), 1U) << "bob's row has expired";
}

TEST(ListenKeysTest, AnOldRowDoesNotReviveAClosedKeyEvenIfClocksDiffer) {
  ListenKeys leader;
  ListenKeys successor;
  const std::string key = leader.Open("alice", 500);
  const ListenKeys::Changes opened = leader.ChangesAfter(0, 10);
  successor.Merge(opened.rows);
  EXPECT_EQ(successor.ApiKeyOf(key, 100), "alice");
  successor.Close("alice", 100);
  successor.Merge(opened.rows);
  leader.Merge(successor.ChangesAfter(0, 10).rows);
  EXPECT_EQ(successor.ApiKeyOf(key, 100), std::nullopt);
  EXPECT_EQ(leader.ApiKeyOf(key, 500), std::nullopt);
}

TEST(ListenKeysTest, ChangesArePaged) {
  ListenKeys keys;
  for (const char* api_key : {"a", "b", "c", "a"}) {
    keys.Close(api_key, 1);
  }
  const ListenKeys::Changes first = keys.ChangesAfter(0, 2);
  const ListenKeys::Changes second = keys.ChangesAfter(first.last, 2);
  ASSERT_EQ(first.rows.size(), 2U);
  ASSERT_EQ(second.rows.size(), 1U);
  EXPECT_EQ(second.rows[0].api_key, "a");
  EXPECT_EQ(second.last, keys.last_change());
}

TEST(ListenKeysTest, AnApiKeyInUseCanBeRenewedButIsNeverIssued) {
  ListenKeys keys;
  keys.NoteDirectUse("alice", 1);
  EXPECT_EQ(keys.Renew("alice", 2), "alice");
  const std::string key = keys.Open("alice", 3);
  EXPECT_NE(key, "alice");
  keys.NoteDirectUse("alice", 4);
  EXPECT_EQ(keys.Renew("alice", 5), key);
}

TEST(ListenKeysTest, AnUnknownApiKeyCanBeRenewedForAnHourAfterRules7) {
  ListenKeys before;
  before.NoteRules(0, 1);
  before.NoteRules(8, 1);
  EXPECT_EQ(before.Renew("alice", 2), std::nullopt);
  before.NoteRules(7, 3);
  ListenKeys restarted;
  restarted.Merge(before.ChangesAfter(0, 10).rows);
  restarted.Close("bob", 4);
  EXPECT_EQ(restarted.ApiKeyOf("", 5), std::nullopt);
  EXPECT_EQ(restarted.Renew("bob", 5), std::nullopt);
  EXPECT_EQ(restarted.Renew("alice", kListenLifeNs), "alice");
  EXPECT_EQ(restarted.Renew("alice", 2 * kListenLifeNs - 1), "alice");
  EXPECT_EQ(restarted.Renew("carol", 2 * kListenLifeNs - 1), std::nullopt);
}

}  // namespace
}  // namespace lockstep
