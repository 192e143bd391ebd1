// Tests the key feed's table and on-disk copy while the service works, fails, recovers, or has been
// replaced.
#include "auth/feed/key_feed.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <condition_variable>
#include <fstream>
#include <iterator>
#include <map>
#include <mutex>
#include <vector>

#include "auth/feed/sealed_messages.h"
#include "base/time_units.h"
#include "testing/support/temporary_directory.h"
#include "testing/support/token_signer.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

// A mock of the service as the feed sees it: the newest state of each key, with a version.
class Service {
 public:
  void Put(const std::string& api_key, std::uint64_t account, bool active = true) {
    const std::lock_guard lock(mutex_);
    KeyChange change;
    change.api_key = api_key;
    change.active = active;
    change.account = AccountId(account);
    change.hmac.fill(std::byte{0x5A});
    keys_[api_key] = {++version_, change};
    changed_.notify_all();
  }
  void PutAny(const KeyChange& change) {
    const std::lock_guard lock(mutex_);
    keys_[change.api_key] = {++version_, change};
    changed_.notify_all();
  }
  // The service serves `requests` more requests, then sends one malformed response.
  void CorruptResponseAfter(int requests) {
    const std::lock_guard lock(mutex_);
    good_responses_ = requests;
  }
  void SetDown(bool is_down) {
    const std::lock_guard lock(mutex_);
    is_down_ = is_down;
    changed_.notify_all();
  }
  // The service loses its history and some of its keys.
  void StartOver() {
    const std::lock_guard lock(mutex_);
    keys_.clear();
    version_ = 0;
    ++history_;
    changed_.notify_all();
  }

  // Release 0.3 takes no reports.
  void SetTakesReports(bool takes_reports) {
    const std::lock_guard lock(mutex_);
    takes_reports_ = takes_reports;
  }
  // Keeps its own version of a key. services/auth/store_repair_test.cc tests the real rules.
  Result<ReportResponse> Take(const GatewayReport& report) {
    const std::lock_guard lock(mutex_);
    if (is_down_ || !takes_reports_) {
      return Error(StatusCode::kUnavailable, "it takes no reports");
    }
    for (const KeyChange& change : report.changes) {
      keys_.try_emplace(change.api_key, ++version_, change);
    }
    return ReportResponse{
        .position = {.version = version_, .store_version = version_, .store_commit = history_},
        .has_gone_back = true};
  }

  Result<std::vector<std::byte>> Fetch(const FeedPosition& known, std::int64_t wait_ms) {
    std::unique_lock lock(mutex_);
    const auto is_due = [&] {
      return is_down_ || version_ > known.version ||
             (known.version != 0 && known.store_commit != history_);
    };
    changed_.wait_for(lock, std::chrono::milliseconds(wait_ms), is_due);
    if (is_down_) {
      return Error(StatusCode::kUnavailable, "it is down");
    }
    std::vector<std::byte> response;
    if (good_responses_ == 0) {
      good_responses_ = -1;
      return response;
    }
    good_responses_ -= good_responses_ > 0 ? 1 : 0;
    FeedHead head{
        .position = {.version = version_, .store_version = version_, .store_commit = history_}};
    if (known.version != 0 && known.store_commit != history_) {
      head.restart = true;
      AppendFeedHead(response, head);
      return response;
    }
    std::map<std::uint64_t, KeyChange> changes;
    for (const auto& [name, state] : keys_) {
      if (state.first > known.version) {
        changes.emplace(state.first, state.second);
      }
    }
    constexpr std::size_t kPage = 3;
    head.more = changes.size() > kPage;
    if (head.more) {
      changes.erase(std::next(changes.begin(), kPage), changes.end());
      head.position.version = changes.rbegin()->first;
    }
    head.count = static_cast<std::uint32_t>(changes.size());
    AppendFeedHead(response, head);
    for (const auto& [version, change] : changes) {
      AppendKeyChange(response, change);
    }
    return response;
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::map<std::string, std::pair<std::uint64_t, KeyChange>> keys_;
  std::uint64_t version_ = 0;
  std::uint64_t history_ = 1;
  bool is_down_ = false;
  bool takes_reports_ = true;
  int good_responses_ = -1;  // good responses before the malformed one; -1: no limit
};

class Source final : public KeySource {
 public:
  explicit Source(Service& service) : service_(service) {}
  Result<std::vector<std::byte>> Fetch(const FeedPosition& known, std::int64_t wait_ms) override {
    return service_.Fetch(known, wait_ms);
  }
  Result<ReportResponse> Report(const GatewayReport& report) override {
    return service_.Take(report);
  }

 private:
  Service& service_;
};

class KeyFeedTest : public testing::Test {
 protected:
  [[nodiscard]] std::unique_ptr<KeyFeed> Start() {
    KeyFeed::Options options;
    options.copy_path = directory_.Path("keys.copy");
    options.log_line = [this](LogLevel /*level*/, const std::string& line) {
      const std::lock_guard lock(mutex_);
      log_ += line + "\n";
      changed_.notify_all();
    };
    options.on_change = [this](const KeyChange& change) {
      const std::lock_guard lock(mutex_);
      changes_.push_back(change.api_key);
    };
    options.on_late_account = [this](AccountId account) { late_.push_back(account.value()); };
    return std::make_unique<KeyFeed>(std::move(options), MasterKey::FromHex(key_).value(),
                                     std::make_unique<Source>(service_), clock_);
  }
  // Waits until the feed logs a line that contains `text`.
  void AwaitLine(const std::string& text) {
    std::unique_lock lock(mutex_);
    ASSERT_TRUE(
        changed_.wait_for(lock, std::chrono::seconds(20), [&] { return log_.contains(text); }))
        << text << " in " << log_;
    log_.clear();
  }
  // Waits until the feed knows the key, or no longer knows it.
  static void AwaitKey(const KeyFeed& feed, const std::string& api_key, bool is_present) {
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    while ((feed.keys().Find(api_key) != nullptr) != is_present) {
      ASSERT_LT(std::chrono::steady_clock::now(), end) << api_key;
      std::this_thread::yield();
    }
  }
  [[nodiscard]] std::string CopyBytes() const {
    std::ifstream file(directory_.Path("keys.copy"), std::ios::binary);
    return {std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>()};
  }

  TemporaryDirectory directory_;
  std::string key_ = std::string(64, 'a');
  SimulatedClock clock_{1'000 * kNsPerSecond};
  Service service_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::string log_;
  std::vector<std::string> changes_;
  std::vector<std::uint64_t> late_;
};

TEST_F(KeyFeedTest, HasAllKeysAfterFirstContactAndFollowsChanges) {
  for (int i = 0; i < 10; ++i) {  // several pages
    service_.Put("key" + std::to_string(i), static_cast<std::uint64_t>(i) + 1);
  }
  const auto feed = Start();
  ASSERT_TRUE(feed->AwaitContact(20'000));
  EXPECT_EQ(feed->GetSummary().keys, 10U);
  EXPECT_EQ(feed->keys().Find("key3")->account, AccountId(4));
  service_.Put("key3", 4, false);
  AwaitKey(*feed, "key3", false);
  service_.Put("new", 77);
  AwaitKey(*feed, "new", true);
  feed->Stop();
  EXPECT_EQ(changes_.size(), 12U);
}

TEST_F(KeyFeedTest, AccountsStayRegisteredWithoutKeysAndWithoutTheService) {
  const auto expect_range = [](const KeyFeed& feed, std::uint64_t first, std::uint64_t last) {
    for (std::uint64_t account = 0; account < 20; ++account) {
      EXPECT_EQ(feed.keys().IsRegistered(AccountId(account)), account >= first && account <= last)
          << account;
    }
  };
  service_.Put(AccountChangeName(11), 11, false);
  service_.Put("no account", 0, false);
  {
    const auto feed = Start();
    ASSERT_TRUE(feed->AwaitContact(20'000));
    expect_range(*feed, 11, 11);
    service_.Put(AccountChangeName(12), 12, false);
    service_.Put("key", 12);
    AwaitKey(*feed, "key", true);
    expect_range(*feed, 11, 12);
  }
  service_.SetDown(true);
  const auto feed = Start();
  expect_range(*feed, 11, 12);
  clock_.AdvanceNs(25 * 3'600 * kNsPerSecond);
  AwaitKey(*feed, "key", false);
  expect_range(*feed, 11, 12);
}

TEST_F(KeyFeedTest, StartsFromItsCopyWhileTheServiceIsDown) {
  service_.Put("kept", 1);
  service_.Put("revoked", 2);
  {
    const auto feed = Start();
    ASSERT_TRUE(feed->AwaitContact(20'000));
    service_.Put("revoked", 2, false);
    AwaitKey(*feed, "revoked", false);
  }
  service_.SetDown(true);
  const auto feed = Start();
  EXPECT_FALSE(feed->AwaitContact(20'000));
  ASSERT_NE(feed->keys().Find("kept"), nullptr);
  EXPECT_EQ(feed->keys().Find("revoked"), nullptr) << "a revocation outlives the process";
  clock_.AdvanceNs(6 * kNsPerSecond);
  AwaitLine("has not responded for 6 s");
  EXPECT_NE(feed->keys().Find("kept"), nullptr);
  // After reconnecting, the feed receives only the changes that it missed.
  changes_.clear();
  service_.Put("kept", 1, false);
  service_.Put("while cut off", 3);
  service_.SetDown(false);
  AwaitLine("is responding again");
  AwaitKey(*feed, "kept", false);
  AwaitKey(*feed, "while cut off", true);
  feed->Stop();
  EXPECT_THAT(changes_, testing::UnorderedElementsAre("kept", "while cut off"));
}

// Tokens are still accepted, except for ended sessions.
TEST_F(KeyFeedTest, VerifiesTokensFromItsCopyWhileTheServiceIsDown) {
  const testing_support::TokenSigner signer("k1");
  const std::int64_t now_s = clock_.WallNs() / kNsPerSecond;
  const auto token = [&](const std::string& session) {
    return signer.Sign({.user = "alice",
                        .session = session,
                        .account = AccountId(1),
                        .permissions = kPermissionRead,
                        .issued_s = now_s,
                        .expires_s = now_s + kTokenLifeS});
  };
  const std::string kept = token("00000000000000aa");
  const std::string ended = token("00000000000000bb");
  const auto accepts = [&](const KeyFeed& feed, const std::string& one) {
    return feed.keys().FindBearer(one, clock_.WallNs()).has_value();
  };
  service_.PutAny(
      {.api_key = TokenKeyChangeName("k1"), .active = true, .ed25519 = signer.key().key});
  {
    const auto feed = Start();
    ASSERT_TRUE(feed->AwaitContact(20'000));
    EXPECT_EQ(feed->GetSummary().keys, 0U);
    EXPECT_TRUE(accepts(*feed, kept));
    EXPECT_TRUE(accepts(*feed, ended));
    service_.PutAny({.api_key = EndedSessionsChangeName(
                         {.ended_ms = now_s * 1'000, .sessions = {"00000000000000bb"}})});
    service_.Put("behind it", 1);
    AwaitKey(*feed, "behind it", true);
    EXPECT_FALSE(accepts(*feed, ended));
  }
  service_.SetDown(true);
  const auto feed = Start();
  EXPECT_FALSE(feed->AwaitContact(20'000));
  EXPECT_TRUE(accepts(*feed, kept));
  EXPECT_FALSE(accepts(*feed, ended));
  clock_.AdvanceNs(25 * 3'600 * kNsPerSecond);
  AwaitLine("they can only cancel orders");
  EXPECT_FALSE(accepts(*feed, kept));
}

TEST(KeyChangeNames, IdentifyTheKindOfChange) {
  const EndedSessions ended{.ended_ms = 1'800'000'000'123, .sessions = {"aa", "bb", "cc"}};
  const std::string name = EndedSessionsChangeName(ended);
  EXPECT_EQ(name, "~01800000000123.aa,bb,cc");
  const auto read = ToEndedSessions({.api_key = name});
  ASSERT_TRUE(read);
  EXPECT_EQ(read->ended_ms, ended.ended_ms);
  EXPECT_EQ(read->sessions, ended.sessions);
  EXPECT_FALSE(ToEndedSessions({.api_key = "aa"}));
  EXPECT_TRUE(ToEndedSessions({.api_key = "~"})->sessions.empty());
  EXPECT_EQ(ToTokenKey({.api_key = TokenKeyChangeName("k1")})->id, "k1");
  EXPECT_FALSE(ToTokenKey({.api_key = "k1"}));
}

// The process may have exited after writing the copy but before opening the account.
TEST_F(KeyFeedTest, AccountsFromJustBeforeShutdownAreReportedAgain) {
  service_.Put("early", 1);
  {
    const auto feed = Start();
    ASSERT_TRUE(feed->AwaitContact(20'000));
    clock_.AdvanceNs(3'600 * kNsPerSecond);
    service_.Put("between", 2);  // may complete a request from an hour ago
    AwaitKey(*feed, "between", true);
    service_.Put("late", 3);
    AwaitKey(*feed, "late", true);
  }
  EXPECT_TRUE(late_.empty());
  service_.SetDown(true);
  const auto feed = Start();
  EXPECT_THAT(late_, testing::Contains(3U));
  EXPECT_THAT(late_, testing::Not(testing::Contains(1U)));
}

TEST_F(KeyFeedTest, AfterADayWithoutContactKeysOnlyCancelAndHalt) {
  constexpr std::uint32_t kAll = kPermissionRead | kPermissionTrade | kPermissionWithdraw;
  service_.PutAny({.api_key = "key", .active = true, .account = AccountId(1), .permissions = kAll});
  service_.PutAny(
      {.api_key = "admin", .active = true, .account = AccountId(2), .permissions = kAllRoles});
  service_.Put("reader", 1);
  const auto feed = Start();
  ASSERT_TRUE(feed->AwaitContact(20'000));
  service_.SetDown(true);
  clock_.AdvanceNs(23 * 3'600 * kNsPerSecond);
  AwaitLine("the known keys stay valid");
  EXPECT_EQ(feed->keys().Find("key")->permissions, kAll);
  const std::uint64_t generation = feed->keys().generation();
  clock_.AdvanceNs(2 * 3'600 * kNsPerSecond);
  AwaitLine("they can only cancel orders");
  EXPECT_NE(feed->keys().generation(), generation) << "open sessions check their keys again";
  EXPECT_EQ(feed->keys().Find("key")->permissions, kPermissionCancel);
  EXPECT_EQ(feed->keys().Find("admin")->permissions, kPermissionHalt);
  EXPECT_EQ(feed->keys().Find("reader"), nullptr);
  service_.SetDown(false);
  AwaitKey(*feed, "reader", true);
  EXPECT_EQ(feed->keys().Find("key")->permissions, kAll);
}

TEST_F(KeyFeedTest, DoesNotTrustACopyThatIsTooOld) {
  service_.Put("key", 1);
  {
    ASSERT_TRUE(Start()->AwaitContact(20'000));
  }
  service_.SetDown(true);
  clock_.AdvanceNs(25 * 3'600 * kNsPerSecond);
  const auto feed = Start();
  EXPECT_EQ(feed->keys().Find("key"), nullptr);
  AwaitLine("they can only cancel orders");
}

TEST_F(KeyFeedTest, IgnoresAnotherHistoryUntilItHasTakenOverTheKeys) {
  service_.Put("old", 1);
  const auto feed = Start();
  ASSERT_TRUE(feed->AwaitContact(20'000));
  service_.SetTakesReports(false);
  service_.StartOver();
  service_.Put("new", 2);
  clock_.AdvanceNs(6 * kNsPerSecond);
  AwaitLine("cannot be repaired");
  EXPECT_NE(feed->keys().Find("old"), nullptr);
  EXPECT_EQ(feed->keys().Find("new"), nullptr);
  service_.SetTakesReports(true);
  AwaitKey(*feed, "new", true);
  EXPECT_NE(feed->keys().Find("old"), nullptr);
}

TEST_F(KeyFeedTest, ARepairSurvivesAFailureAtAnyStep) {
  service_.Put("old", 1);
  const auto feed = Start();
  ASSERT_TRUE(feed->AwaitContact(20'000));
  for (int step = 1; step < 5; ++step) {
    const std::string key = "new" + std::to_string(step);
    service_.CorruptResponseAfter(step);
    service_.StartOver();
    service_.Put(key, 2);
    AwaitKey(*feed, key, true);
    EXPECT_NE(feed->keys().Find("old"), nullptr);
  }
}

TEST_F(KeyFeedTest, IgnoresACopyThatIsDamagedOrHasAnotherMasterKey) {
  for (int i = 0; i < 10; ++i) {
    service_.Put("key" + std::to_string(i), 1);
  }
  {
    ASSERT_TRUE(Start()->AwaitContact(20'000));
  }
  const std::string good = CopyBytes();
  EXPECT_FALSE(good.contains("key1"));
  EXPECT_FALSE(good.contains(std::string(16, 0x5A)));
  service_.SetDown(true);
  const auto start_with = [&](const std::string& bytes) {
    std::ofstream(directory_.Path("keys.copy"), std::ios::binary | std::ios::trunc) << bytes;
    const auto feed = Start();
    return feed->GetSummary().keys;
  };
  std::string bad = good;
  bad[60] = static_cast<char>(bad[60] ^ 1);
  EXPECT_EQ(start_with(bad), 0U);
  EXPECT_EQ(start_with("something else"), 0U);
  EXPECT_EQ(start_with(good.substr(0, good.size() - 5)), 9U) << "a torn tail is removed";
  EXPECT_EQ(start_with(good), 10U);
  key_ = std::string(64, 'b');
  EXPECT_EQ(start_with(good), 0U);
}

TEST(FeedMessages, UnsealOnlyWithTheRightSecretAndRequest) {
  const MasterKey secret = MasterKey::Random().value();
  const MasterKey other = MasterKey::Random().value();
  const FeedRequest request =
      MakeFeedRequest({.version = 7, .store_version = 9, .store_commit = 11}, 500);
  const std::string text = SealFeedRequest(secret, request);
  const auto opened = UnsealFeedRequest(secret, text);
  ASSERT_TRUE(opened);
  EXPECT_EQ(opened->known, request.known);
  EXPECT_EQ(opened->challenge, request.challenge);
  EXPECT_EQ(opened->wait_ms, 500U);
  EXPECT_FALSE(UnsealFeedRequest(other, text));
  EXPECT_FALSE(UnsealFeedRequest(secret, text.substr(1)));
  EXPECT_FALSE(UnsealFeedRequest(secret, ""));

  const std::vector<std::byte> plain(100, std::byte{1});
  const auto sealed = SealFeedResponse(secret, request, plain);
  EXPECT_EQ(UnsealFeedResponse(secret, request, sealed), plain);
  // The response is replayed for the next request.
  EXPECT_FALSE(UnsealFeedResponse(secret, MakeFeedRequest(request.known, 500), sealed));
  EXPECT_FALSE(UnsealFeedResponse(other, request, sealed));
  // A request is not a valid response.
  EXPECT_FALSE(UnsealFeedResponse(secret, request, std::as_bytes(std::span(text))));
}

}  // namespace
}  // namespace lockstep
