// Tests against real etcd servers, which are killed, paused and restarted.
#include "services/store/etcd/etcd_client.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <cstddef>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "testing/launch/local_etcd.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class EtcdTest : public ::testing::Test {
 protected:
  void StartEtcd(std::size_t members) {
    auto etcd = LocalEtcd::Start(directory_.path(), members);
    ASSERT_TRUE(etcd) << etcd.error().message();
    etcd_ = std::move(*etcd);
  }
  [[nodiscard]] std::unique_ptr<EtcdClient> Client(std::int64_t retry_timeout_ms = 20'000) const {
    return std::make_unique<EtcdClient>(EtcdOptions{.members = etcd_->addresses(),
                                                    .mark_prefix = "marks/",
                                                    .retry_timeout_ms = retry_timeout_ms},
                                        clock_);
  }
  // Increments the number at `key`. Returns false if another client changed it concurrently.
  static bool Increment(EtcdClient& client, const std::string& key) {
    const auto read = client.Read({.keys = {.key = key}});
    EXPECT_TRUE(read) << read.error().message();
    const EtcdRecord old = read && !read->records.empty() ? read->records[0] : EtcdRecord();
    const int next = old.value.empty() ? 1 : std::stoi(old.value) + 1;
    const auto done = client.Commit(std::vector<EtcdCondition>{{key, old.modified}},
                                    std::vector<EtcdWrite>{{key, std::to_string(next)}});
    EXPECT_TRUE(done) << done.error().message();
    return done && done->done;
  }

  const TemporaryDirectory directory_;
  const SystemClock clock_;
  std::unique_ptr<LocalEtcd> etcd_;
};

TEST_F(EtcdTest, WritesAllOrNothing) {
  ASSERT_NO_FATAL_FAILURE(StartEtcd(1));
  const auto client = Client();
  const std::string bytes("a\0\xFF\n\"", 5);
  const auto written =
      client->Commit({}, std::vector<EtcdWrite>{{"a/1", bytes}, {"a/2", "two"}, {"b/1", "other"}});
  ASSERT_TRUE(written) << written.error().message();
  EXPECT_TRUE(written->done);
  const auto failed =
      client->Commit(std::vector<EtcdCondition>{{"a/1", written->revision}, {"a/2", 0}},
                     std::vector<EtcdWrite>{{"a/1", {}}, {"a/3", "three"}});
  ASSERT_TRUE(failed);
  EXPECT_FALSE(failed->done);
  const auto all = client->Read({.keys = KeysWithPrefix("a/")});
  ASSERT_TRUE(all);
  ASSERT_EQ(all->records.size(), 2U);
  EXPECT_EQ(all->records[0].value, bytes);
  EXPECT_EQ(all->records[1].modified, written->revision);
  const auto deleted = client->Commit(std::vector<EtcdCondition>{{"a/1", written->revision}},
                                      std::vector<EtcdWrite>{{"a/1", {}}, {"a/2", "new"}});
  ASSERT_TRUE(deleted && deleted->done);
  const auto changed = client->Read({.keys = KeysWithPrefix(""),
                                     .limit = 1,
                                     .modified_since = deleted->revision,
                                     .by_revision = true});
  ASSERT_TRUE(changed && changed->records.size() == 1);
  EXPECT_EQ(changed->records[0].key, "a/2");
  const auto before = client->Read({.keys = {.key = "a/1"}, .at = written->revision});
  EXPECT_TRUE(before && before->records.size() == 1);
  const auto never = client->Read({.keys = {.key = "a/1"}, .at = 1'000'000});
  ASSERT_FALSE(never);
  EXPECT_EQ(never.error().code(), StatusCode::kNotFound);
}

TEST_F(EtcdTest, WatchesFromAGivenRevision) {
  ASSERT_NO_FATAL_FAILURE(StartEtcd(1));
  const auto client = Client();
  const auto first = client->Commit({}, std::vector<EtcdWrite>{{"w/1", "one"}, {"x", "no"}});
  ASSERT_TRUE(first);
  auto watch = client->Watch(KeysWithPrefix("w/"), first->revision);
  ASSERT_TRUE(watch) << watch.error().message();
  auto events = (*watch)->Next(20'000);
  ASSERT_TRUE(events && events->size() == 1);
  EXPECT_EQ((*events)[0].record.value, "one");
  events = (*watch)->Next(0);
  EXPECT_TRUE(events && events->empty());
  ASSERT_TRUE(client->Commit({}, std::vector<EtcdWrite>{{"w/1", {}}}));
  events = (*watch)->Next(20'000);
  ASSERT_TRUE(events && events->size() == 1);
  EXPECT_TRUE((*events)[0].deleted);
  EXPECT_EQ((*events)[0].record.key, "w/1");
  etcd_->Kill(0);
  EXPECT_FALSE((*watch)->Next(20'000));
}

TEST_F(EtcdTest, ReportsUnavailableWhenAllMembersAreDown) {
  ASSERT_NO_FATAL_FAILURE(StartEtcd(1));
  ASSERT_TRUE(Client()->Commit({}, std::vector<EtcdWrite>{{"a", "1"}}));
  const auto client = Client(100);
  etcd_->Kill(0);
  const auto failed = client->Read({.keys = {.key = "a"}});
  ASSERT_FALSE(failed);
  EXPECT_EQ(failed.error().code(), StatusCode::kUnavailable);
  EXPECT_FALSE(client->Watch({.key = "a"}, 0));
  ASSERT_TRUE(etcd_->Restart(0).ok());
  const auto read = client->Read({.keys = {.key = "a"}});
  EXPECT_TRUE(read && read->records.size() == 1) << "committed data must be there";
}

// A rolling upgrade of etcd: the members shut down cleanly and restart, one at a time.
TEST_F(EtcdTest, NoCommitFailsDuringARollingRestart) {
  ASSERT_NO_FATAL_FAILURE(StartEtcd(3));
  std::atomic<bool> restarted{false};
  std::atomic<int> counted{0};
  const auto count = [&](const std::string& key) {
    const auto client = Client();
    int own = 0;
    while (!restarted && !HasFailure()) {
      own += Increment(*client, key) ? 1 : 0;
      ++counted;
    }
    const auto read = client->Read({.keys = {.key = key}});
    ASSERT_TRUE(read && read->records.size() == 1);
    EXPECT_EQ(read->records[0].value, std::to_string(own));
  };
  std::vector<std::thread> clients;
  for (const char* const key : {"a", "b", "c", "d"}) {
    clients.emplace_back(count, key);
  }
  for (std::size_t member = 0; member < 3; ++member) {
    // Stop each member while it is serving requests.
    const int before = counted;
    while (counted < before + 50 && !HasFailure()) {
      std::this_thread::yield();
    }
    EXPECT_TRUE(etcd_->Stop(member).ok());
    EXPECT_TRUE(etcd_->Restart(member).ok());
  }
  restarted = true;
  for (std::thread& client : clients) {
    client.join();
  }
}

TEST_F(EtcdTest, StoppingMemberEndsAWatchCleanly) {
  ASSERT_NO_FATAL_FAILURE(StartEtcd(1));
  auto watch = Client()->Watch(KeysWithPrefix("w/"), 0);
  ASSERT_TRUE(watch) << watch.error().message();
  std::thread stopping([&] { EXPECT_TRUE(etcd_->Stop(0).ok()); });
  const auto events = (*watch)->Next(60'000);
  stopping.join();
  ASSERT_FALSE(events);
  EXPECT_NE(events.error().code(), StatusCode::kCorruption) << events.error().message();
}

// A stopped container's name does not resolve until it restarts.
TEST_F(EtcdTest, SkipsAMemberWhoseNameDoesNotResolve) {
  ASSERT_NO_FATAL_FAILURE(StartEtcd(1));
  // The label is too long for DNS, so no name server is queried.
  const std::string unknown = std::string(64, 'x') + ":2379";
  EtcdClient client({.members = {unknown, etcd_->addresses()[0]}, .mark_prefix = "marks/"}, clock_);
  const auto done = client.Commit({}, std::vector<EtcdWrite>{{"a", "1"}});
  EXPECT_TRUE(done) << done.error().message();
  EtcdClient unresolvable({.members = {unknown}, .mark_prefix = "marks/"}, clock_);
  const auto read = unresolvable.Read({.keys = {.key = "a"}});
  ASSERT_FALSE(read);
  EXPECT_EQ(read.error().code(), StatusCode::kInvalidArgument);
}

TEST_F(EtcdTest, ReportsPermanentErrorsImmediately) {
  ASSERT_NO_FATAL_FAILURE(StartEtcd(1));
  // Permanent errors must not wait for the retry timeout.
  const auto client = Client(600'000);
  const auto too_large =
      client->Commit({}, std::vector<EtcdWrite>{{"a", std::string(std::size_t{2} << 20U, 'x')}});
  ASSERT_FALSE(too_large);
  EXPECT_EQ(too_large.error().code(), StatusCode::kIoError);
  const auto too_many = client->Commit({}, std::vector<EtcdWrite>(200, EtcdWrite{"a", "1"}));
  ASSERT_FALSE(too_many);
  EXPECT_EQ(too_many.error().code(), StatusCode::kIoError);
}

// Two clients increment a counter while members are killed and paused. A transaction that executed
// twice or arrived late would increment it twice.
TEST_F(EtcdTest, CommitsOnceWhileMembersFail) {
  ASSERT_NO_FATAL_FAILURE(StartEtcd(3));
  constexpr int kEach = 300;
  const auto count = [&] {
    const auto client = Client();
    for (int done = 0; done < kEach;) {
      done += Increment(*client, "n") ? 1 : 0;
      if (HasFailure()) {
        return;
      }
    }
  };
  std::thread one(count);
  std::thread other(count);
  for (std::size_t member = 0; member < 3; ++member) {
    etcd_->Kill(member);
    EXPECT_TRUE(etcd_->Restart(member).ok());
    etcd_->Pause(member);
    // If this member was the leader, the others elect a new one and respond.
    EXPECT_TRUE(Client()->Commit({}, std::vector<EtcdWrite>{{"paused", "yes"}}));
    etcd_->Resume(member);
  }
  one.join();
  other.join();
  const auto read = Client()->Read({.keys = {.key = "n"}});
  ASSERT_TRUE(read && read->records.size() == 1);
  EXPECT_EQ(read->records[0].value, std::to_string(2 * kEach));
}

}  // namespace
}  // namespace lockstep
