#include "auth/key_table.h"

#include <gtest/gtest.h>

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <random>
#include <string>
#include <thread>

namespace lockstep {
namespace {

std::shared_ptr<KeyRecord> Record(std::uint64_t account) {
  return std::make_shared<KeyRecord>(AccountId(account), kPermissionRead, true, "secret");
}

TEST(KeyTable, FindsWhatWasPutAndForgetsWhatWasErased) {
  KeyTable table;
  EXPECT_EQ(table.Find("a"), nullptr);
  table.Put("a", Record(1));
  table.Put("b", Record(2));
  const std::uint64_t before = table.generation();
  table.Put("a", Record(3));
  EXPECT_GT(table.generation(), before);
  EXPECT_EQ(table.size(), 2U);
  EXPECT_EQ(table.Find("a")->account, AccountId(3));
  const auto held = table.Find("b");
  table.Erase("b");
  EXPECT_EQ(table.Find("b"), nullptr);
  EXPECT_EQ(held->account, AccountId(2)) << "a record in use stays valid";
  EXPECT_EQ(table.size(), 1U);
  EXPECT_EQ(table.Find(std::string(kMaxApiKeyBytes + 1, 'a')), nullptr);
}

TEST(KeyTable, MatchesAPlainMapUnderRandomChanges) {
  std::mt19937 random(7);
  KeyTable table;
  std::map<std::string, std::uint64_t> plain;
  for (int step = 0; step < 200'000; ++step) {
    // Few names for each of the 64 maps, so that the maps fill, wrap around and become empty again.
    const std::string name = std::to_string(random() % 3'000);
    const bool erase = random() % 100 < (step / 20'000 % 2 == 0 ? 30U : 70U);
    if (erase) {
      table.Erase(name);
      plain.erase(name);
    } else {
      const std::uint64_t account = random() % 1'000 + 1;
      table.Put(name, Record(account));
      plain[name] = account;
    }
    ASSERT_EQ(table.size(), plain.size());
  }
  for (int i = 0; i < 3'000; ++i) {
    const std::string name = std::to_string(i);
    const auto found = table.Find(name);
    const auto expected = plain.find(name);
    ASSERT_EQ(found == nullptr, expected == plain.end()) << name;
    ASSERT_TRUE(found == nullptr || found->account == AccountId(expected->second)) << name;
  }
}

TEST(KeyTable, KeysExpire) {
  KeyTable table;
  const auto put = [&](const char* name, std::int64_t expires_ns) {
    auto record = Record(1);
    record->expires_ns = expires_ns;
    table.Put(name, std::move(record));
  };
  put("soon", 100);
  put("late", 200);
  put("prolonged", 100);
  put("prolonged", 300);
  table.Put("never", Record(1));
  const std::uint64_t before = table.generation();
  table.Expire(99);
  EXPECT_EQ(table.generation(), before);
  table.Expire(100);
  EXPECT_GT(table.generation(), before);
  EXPECT_EQ(table.Find("soon"), nullptr);
  EXPECT_NE(table.Find("late"), nullptr);
  EXPECT_NE(table.Find("prolonged"), nullptr);
  table.Expire(1'000);
  EXPECT_EQ(table.size(), 1U);
  EXPECT_NE(table.Find("never"), nullptr);
}

TEST(KeyTable, IsReplacedDuringConcurrentLookups) {
  KeyTable table;
  for (int i = 0; i < 1'000; ++i) {
    table.Put("old" + std::to_string(i), Record(1));
  }
  table.Put("both", Record(1));
  std::atomic<bool> stop{false};
  std::thread reader([&] {
    while (!stop) {
      ASSERT_NE(table.Find("both"), nullptr);
    }
  });
  for (std::uint64_t round = 2; round < 50; ++round) {
    KeyTable next;
    next.Put("both", Record(round));
    table.Replace(next);
    ASSERT_EQ(table.Find("both")->account, AccountId(round));
  }
  stop = true;
  reader.join();
  EXPECT_EQ(table.size(), 1U);
  EXPECT_EQ(table.Find("old1"), nullptr);
}

}  // namespace
}  // namespace lockstep
