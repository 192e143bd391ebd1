// The RecordStore contract, tested against SQLite, a real etcd and an engine.
#include "services/store/record_store.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "services/store/etcd_store.h"
#include "services/store/record_node_for_test.h"
#include "services/store/sqlite_store.h"
#include "testing/launch/local_etcd.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

std::vector<std::byte> Bytes(std::string_view text) {
  const auto bytes = std::as_bytes(std::span(text));
  return {bytes.begin(), bytes.end()};
}
std::vector<std::string> Names(const std::vector<StoredRecord>& records) {
  std::vector<std::string> names;
  names.reserve(records.size());
  for (const StoredRecord& record : records) {
    names.push_back(record.name);
  }
  return names;
}

class RecordStoreTest : public ::testing::TestWithParam<std::string> {
 protected:
  void SetUp() override {
    if (GetParam() == "etcd") {
      auto etcd = LocalEtcd::Start(directory_.path());
      ASSERT_TRUE(etcd) << etcd.error().message();
      etcd_ = std::move(*etcd);
    }
    if (GetParam() == "log") {
      node_ = std::make_unique<RecordNode>();
    }
    store_ = Open();
  }
  // A second store on the same data, as another process would open it.
  [[nodiscard]] std::unique_ptr<RecordStore> Open() const {
    if (node_ != nullptr) {
      return node_->Open();
    }
    if (etcd_ != nullptr) {
      return std::make_unique<EtcdStore>(EtcdLocation{.members = etcd_->addresses()}, clock_);
    }
    return std::move(SqliteStore::Open(directory_.Path("auth.db")).value());
  }
  // Writes the value, whatever version the record has.
  void Put(const std::string& name, const std::string& value) const {
    const auto known = store_->Read(name);
    ASSERT_TRUE(known) << known.error().message();
    const std::uint64_t version = *known ? (*known)->version : 0;
    const Status done = store_->Commit(std::vector<RecordWrite>{
        {.name = name, .value = Bytes(value), .expected_version = version}});
    ASSERT_TRUE(done.ok()) << done.message();
  }
  [[nodiscard]] StorePoint Last() const { return store_->Last().value(); }

  const TemporaryDirectory directory_;
  const SystemClock clock_;
  std::unique_ptr<LocalEtcd> etcd_;
  std::unique_ptr<RecordNode> node_;
  std::unique_ptr<RecordStore> store_;
};

TEST_P(RecordStoreTest, CommitsAllOrNothing) {
  EXPECT_EQ(Last().version, 0U);
  ASSERT_TRUE(store_
                  ->Commit(std::vector<RecordWrite>{{.name = "key/a", .value = Bytes("1")},
                                                    {.name = "key/b", .value = Bytes("2")}})
                  .ok());
  const auto a = store_->Read("key/a");
  ASSERT_TRUE(a && *a);
  EXPECT_EQ((*a)->value, Bytes("1"));
  const auto other = Open();
  const Status rejected = other->Commit(
      std::vector<RecordWrite>{{.name = "key/c", .value = Bytes("3")},
                               {.name = "key/b", .value = Bytes("4"), .expected_version = 0}});
  EXPECT_EQ(rejected.code(), StatusCode::kAlreadyExists);
  EXPECT_EQ(store_->Read("key/c").value(), std::nullopt);
  ASSERT_TRUE(other
                  ->Commit(std::vector<RecordWrite>{
                      {.name = "key/a", .value = std::nullopt, .expected_version = (*a)->version}})
                  .ok());
  EXPECT_EQ(store_->Read("key/a").value(), std::nullopt);
  EXPECT_EQ(Last(), other->Last().value());
}

TEST_P(RecordStoreTest, ListsByName) {
  for (const char* name : {"user/b", "key/c", "key/a", "key/b", "lasts"}) {
    Put(name, "value");
  }
  EXPECT_THAT(Names(store_->List("key/", "", 10).value()), ElementsAre("key/a", "key/b", "key/c"));
  EXPECT_THAT(Names(store_->List("key/", "key/a", 1).value()), ElementsAre("key/b"));
  EXPECT_THAT(Names(store_->List("", "key/c", 10).value()), ElementsAre("lasts", "user/b"));
  EXPECT_THAT(Names(store_->List("none/", "", 10).value()), IsEmpty());
}

TEST_P(RecordStoreTest, ListsChangedRecords) {
  Put("key/a", "1");
  Put("key/b", "1");
  const StorePoint before = Last();
  Put("key/a", "2");
  Put("user/x", "1");
  Put("key/c", "1");
  Put("key/a", "3");
  const auto changed = store_->ListChanged("key/", before.version, 1'000);
  ASSERT_TRUE(changed) << changed.error().message();
  EXPECT_THAT(Names(changed->records), ElementsAre("key/c", "key/a"));
  EXPECT_EQ(changed->records[1].value, Bytes("3"));
  EXPECT_FALSE(changed->more);
  EXPECT_THAT(store_->ListChanged("key/", Last().version, 1'000)->records, IsEmpty());
  EXPECT_THAT(Names(store_->ListChanged("key/", 0, 1'000)->records),
              ElementsAre("key/b", "key/c", "key/a"));
}

// A page never splits a commit, whatever its size.
TEST_P(RecordStoreTest, PagesThroughAllChanges) {
  constexpr int kCommits = 12;
  for (int commit = 0; commit < kCommits; ++commit) {
    std::vector<RecordWrite> writes;
    writes.reserve(RecordStore::kMaxWrites);
    for (std::size_t i = 0; i < RecordStore::kMaxWrites; ++i) {
      writes.push_back({.name = "key/" + std::to_string(commit) + "-" + std::to_string(i),
                        .value = Bytes("value")});
    }
    ASSERT_TRUE(store_->Commit(writes).ok());
  }
  std::size_t records = 0;
  std::uint64_t version = 0;
  for (bool more = true; more;) {
    const auto page = store_->ListChanged("key/", version, 250);
    ASSERT_TRUE(page) << page.error().message();
    ASSERT_FALSE(page->records.empty());
    records += page->records.size();
    version = page->records.back().version;
    more = page->more;
  }
  EXPECT_EQ(records, kCommits * RecordStore::kMaxWrites);
}

TEST_P(RecordStoreTest, RecognizesPointsInItsHistory) {
  Put("key/a", "1");
  const StorePoint first = Last();
  Put("key/a", "2");
  const StorePoint second = Last();
  EXPECT_NE(first, second);
  EXPECT_TRUE(store_->WasAt(first).value());
  EXPECT_TRUE(store_->WasAt(second).value());
  EXPECT_FALSE(store_->WasAt({.version = first.version, .commit = second.commit}).value());
  EXPECT_FALSE(store_->WasAt({.version = second.version + 1, .commit = second.commit}).value());
}

INSTANTIATE_TEST_SUITE_P(Stores, RecordStoreTest, ::testing::Values("sqlite", "etcd", "log"),
                         [](const auto& param_info) { return param_info.param; });

}  // namespace
}  // namespace lockstep
