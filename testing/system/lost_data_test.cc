// Part of the data is lost: a service's store, or an exchange's log, history or audit log. The
// process must refuse to start and name the missing part. Otherwise the loss would look like a
// service without users, a map without clusters or a market without orders.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "client/rest/spot_api.h"
#include "testing/launch/local_etcd.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/limit_order.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;
using Arguments = std::vector<std::string>;

constexpr char kPassword[] = "correct horse battery\n";

class LostDataTest : public SystemTest {
 protected:
  // Starts the service and stops it.
  static void Run(const Arguments& arguments) {
    auto running = LocalExchange::Launch(Executable(), arguments);
    ASSERT_TRUE(running) << running.error().message();
    EXPECT_EQ((*running)->Terminate().value_or(-1), 0);
  }
  static void ExpectRefused(const Arguments& arguments, const std::string& lost) {
    // If the service starts anyway, the object that Launch returns kills it.
    ASSERT_FALSE(LocalExchange::Launch(Executable(), arguments))
        << "the process started despite: " << lost;
    const Finished refused = RunLockstep(arguments);
    EXPECT_EQ(refused.exit_code, 1);
    EXPECT_THAT(refused.output, HasSubstr(lost));
    EXPECT_THAT(refused.output, HasSubstr("--begin-anew"));
  }
  // Also removes SQLite's auxiliary files.
  static void Remove(const std::string& store) {
    for (const char* const end : {"", "-wal", "-shm"}) {
      std::filesystem::remove(store + end);
    }
  }
  static Arguments With(Arguments arguments, const Arguments& more) {
    arguments.insert(arguments.end(), more.begin(), more.end());
    return arguments;
  }
};

TEST_F(LostDataTest, AuthServiceDetectsALostUserStore) {
  const Arguments auth = {"auth", "--data", data()};
  const Arguments serve = With(auth, {"serve", "--listen", "127.0.0.1:0"});
  const Arguments list = With(auth, {"user", "list"});
  Run(serve);
  ASSERT_EQ(RunLockstep(With(auth, {"user", "create", "olga"}), kPassword).exit_code, 0);
  const std::string store = data() + "/auth.db";
  Remove(store);
  ExpectRefused(serve, store + " is missing");
  ExpectRefused(list, store + " is missing");
  EXPECT_FALSE(std::filesystem::exists(store));
  // With data from a version that did not write DIR/contents, only master.key reveals the loss.
  std::filesystem::remove(data() + "/contents");
  ExpectRefused(serve, store + " is missing");
  std::ofstream(store).close();
  ExpectRefused(serve, store + " is empty");

  Run(With(serve, {"--begin-anew"}));
  const Finished users = RunLockstep(list);
  EXPECT_EQ(users.exit_code, 0);
  EXPECT_EQ(users.output, "");
  // The option has no effect if the store exists.
  ASSERT_EQ(RunLockstep(With(auth, {"user", "create", "mary"}), kPassword).exit_code, 0);
  Run(With(serve, {"--begin-anew"}));
  Run(serve);
  EXPECT_THAT(RunLockstep(list).output, StartsWith("mary "));
}

TEST_F(LostDataTest, ExchangeDetectsALostUserStore) {
  const Arguments exchange = {"exchange", "--auth",      "--data", data(),
                              "--listen", "127.0.0.1:0", "--sbe",  "127.0.0.1:0"};
  Run(exchange);
  const std::string directory = data() + "/auth";
  Remove(directory + "/auth.db");
  ExpectRefused(exchange, directory + "/auth.db is missing");
  Run(With(exchange, {"--begin-anew"}));
  Run(exchange);
}

TEST_F(LostDataTest, ExchangeDetectsALostMap) {
  const Arguments before = {"exchange", "--dev",       "--data", data(),
                            "--listen", "127.0.0.1:0", "--sbe",  "127.0.0.1:0"};
  const Arguments exchange = With(before, {"--coordinator", "embedded"});
  Run(before);  // an audit log alone does not imply that there was a map
  Run(exchange);
  Remove(data() + "/coordinator.db");
  ExpectRefused(exchange, data() + "/coordinator.db is missing");
  Run(With(exchange, {"--begin-anew"}));
  Run(exchange);
}

TEST_F(LostDataTest, ServiceDetectsAnEmptyEtcd) {
  auto etcd = LocalEtcd::Start(directory() + "/etcd");
  ASSERT_TRUE(etcd) << etcd.error().message();
  const auto serve = [&](const LocalEtcd& on) {
    return Arguments{"auth",           "--data", data(),     "--etcd",
                     on.AddressList(), "serve",  "--listen", "127.0.0.1:0"};
  };
  Run(serve(**etcd));
  Run(serve(**etcd));
  auto other = LocalEtcd::Start(directory() + "/other");
  ASSERT_TRUE(other) << other.error().message();
  ExpectRefused(serve(**other), "etcd has no records under lockstep/auth/");
  Run(With(serve(**other), {"--begin-anew"}));
  Run(serve(**other));
}

TEST_F(LostDataTest, CoordinatorDetectsALostMap) {
  const Arguments coordinator = {"coordinator", "--data", data(), "--listen", "127.0.0.1:0"};
  Run(coordinator);
  const std::string store = data() + "/coordinator.db";
  Remove(store);
  ExpectRefused(coordinator, store + " is missing");
  // With data from a version that did not write DIR/contents, the audit log reveals the loss.
  std::filesystem::remove(data() + "/contents");
  ExpectRefused(coordinator, store + " is missing");
  EXPECT_FALSE(std::filesystem::exists(store));
  Run(With(coordinator, {"--begin-anew"}));
  Run(coordinator);
}

TEST_F(LostDataTest, StoreCreatedByRootBelongsToTheServiceUser) {
  if (geteuid() != 0) {
    GTEST_SKIP() << "only root can change a file's owner";
  }
  constexpr uid_t kService = 4'321;
  std::filesystem::create_directory(data());
  ASSERT_EQ(chown(data().c_str(), kService, kService), 0);
  ASSERT_EQ(RunLockstep({"auth", "--data", data(), "user", "list"}).exit_code, 0);
  for (const char* const name : {"/auth.db", "/contents"}) {
    struct stat about{};
    ASSERT_EQ(stat((data() + name).c_str(), &about), 0) << name;
    EXPECT_EQ(about.st_uid, kService) << name;
  }
}

class LostMarketTest : public LostDataTest {
 protected:
  // Takes a snapshot every second while there is activity.
  LostMarketTest() { std::ofstream(settings_) << "[snapshot]\ninterval_seconds = 1\n"; }

  [[nodiscard]] Arguments Exchange() const {
    return {"exchange", "--dev",    "--data",      data(),  "--config",
            settings_,  "--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0"};
  }
  void Start(const Arguments& more = {}) {
    auto started = LocalExchange::Launch(Executable(), With(Exchange(), more));
    ASSERT_TRUE(started) << started.error().message();
    exchange_ = std::move(*started);
    const auto keys = ReadKeysFile(data() + "/dev-keys.json");
    ASSERT_TRUE(keys);
    api_ = std::make_unique<SpotApi>(exchange_->http_address(), keys->maker);
  }
  void Stop() const { EXPECT_EQ(exchange_->Terminate().value_or(-1), 0); }

  [[nodiscard]] std::uint64_t Place() const {
    constexpr std::int64_t kE8 = 100'000'000;
    const auto order =
        api_->PlaceOrder(testing_support::LimitOrder("BUY", 50'000 * kE8, kE8 / 100));
    EXPECT_TRUE(order) << order.error().message();
    return order ? order->order_id : 0;
  }
  // Places and cancels orders until a snapshot that started after this call is complete.
  void AwaitSnapshot() const {
    for (int i = 0; i < 2; ++i) {
      for (const std::string before = NewestSnapshot(); NewestSnapshot() == before;) {
        ASSERT_TRUE(api_->CancelOrder("BTCUSDT", Place()));
      }
    }
  }
  [[nodiscard]] std::string NewestSnapshot() const {
    std::string newest;
    std::error_code none_yet;
    for (const auto& file : std::filesystem::directory_iterator(data() + "/snapshots", none_yet)) {
      if (file.path().extension() == ".snapshot") {
        newest = std::max(newest, file.path().string());
      }
    }
    return newest;
  }
  void Lose(const std::string& part) const {
    ASSERT_GT(std::filesystem::remove_all(data() + "/" + part), 0U);
  }
  // A response holds at most 1,000 orders, so start the query at this order.
  [[nodiscard]] bool IsNewest(std::uint64_t order) const {
    const auto orders = api_->AllOrders("BTCUSDT", order);
    return orders && orders->size() == 1 && orders->front().order_id == order;
  }
  [[nodiscard]] SpotApi& api() const { return *api_; }
  [[nodiscard]] LocalExchange& exchange() const { return *exchange_; }

 private:
  const std::string settings_ = directory() + "/exchange.toml";
  std::unique_ptr<LocalExchange> exchange_;
  std::unique_ptr<SpotApi> api_;
};

TEST_F(LostMarketTest, LostLogIsNotReplacedByAnEmptyOne) {
  Start();
  ASSERT_FALSE(HasFatalFailure());
  AwaitSnapshot();
  ASSERT_FALSE(HasFatalFailure());
  exchange().Kill();
  Lose("journal");
  const std::string lost = "the log in " + data() + "/journal is missing";
  ExpectRefused(Exchange(), lost);
  // Without `contents`, as in data from an old version, the snapshots and history reveal the loss.
  Lose("contents");
  ExpectRefused(Exchange(), lost);
  Lose("snapshots");
  ExpectRefused(Exchange(), lost);
  EXPECT_FALSE(std::filesystem::exists(data() + "/journal"));
}

TEST_F(LostMarketTest, MarketResumesFromItsSnapshotIfTheOperatorConfirms) {
  Start();
  ASSERT_FALSE(HasFatalFailure());
  const std::uint64_t order = Place();
  AwaitSnapshot();
  ASSERT_FALSE(HasFatalFailure());
  exchange().Kill();
  Lose("journal");
  Start({"--begin-anew"});
  ASSERT_FALSE(HasFatalFailure());
  EXPECT_TRUE(api().CancelOrder("BTCUSDT", order)) << "the snapshot must contain the order";
  const std::uint64_t next = Place();
  EXPECT_GT(next, order);
  EXPECT_TRUE(IsNewest(next)) << "history must continue";
  Stop();

  // The new log does not reach back to the start of the market.
  Lose("history");
  ExpectRefused(Exchange(), data() + "/history is missing");
  Start({"--begin-anew"});
  ASSERT_FALSE(HasFatalFailure());
  EXPECT_TRUE(IsNewest(next)) << "the log must contain the order";
  Stop();
  Start();
  ASSERT_FALSE(HasFatalFailure());
  EXPECT_TRUE(IsNewest(next));
}

TEST_F(LostMarketTest, HistoryIsRebuiltFromACompleteLog) {
  Start();
  ASSERT_FALSE(HasFatalFailure());
  const std::uint64_t order = Place();
  ASSERT_TRUE(api().CancelOrder("BTCUSDT", order));
  AwaitSnapshot();
  ASSERT_FALSE(HasFatalFailure());
  const std::size_t orders = api().AllOrders("BTCUSDT", 0)->size();
  Stop();
  Lose("history");
  Start();
  ASSERT_FALSE(HasFatalFailure());
  const auto all = api().AllOrders("BTCUSDT", 0);
  ASSERT_TRUE(all) << all.error().message();
  EXPECT_EQ(all->size(), orders);
  EXPECT_EQ(all->front().order_id, order);
}

TEST_F(LostMarketTest, LostAuditLogIsNotSilentlyRecreated) {
  Run(Exchange());
  Lose("audit.log");
  ExpectRefused(Exchange(), data() + "/audit.log is missing");
  EXPECT_FALSE(std::filesystem::exists(data() + "/audit.log"));
  Run(With(Exchange(), {"--begin-anew"}));
  Run(Exchange());
}

}  // namespace
}  // namespace lockstep::testing_system
