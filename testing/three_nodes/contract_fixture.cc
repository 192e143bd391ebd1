#include "testing/three_nodes/contract_fixture.h"

#include <sched.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <utility>

#include "base/clock.h"
#include "base/os/plain_text.h"
#include "base/time_units.h"
#include "client/wire.h"
#include "engine/matching_engine.h"
#include "gateway/event_headers.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/Reject.h"
#include "sequencer/journal/journal_sequencer.h"
#include "sequencer/state_machine_driver.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/commands.h"
#include "testing/support/directories.h"
#include "testing/support/public_trades.h"

namespace lockstep::testing_system {
namespace {

using testing::Bytes;
using What = sbe::HoldingChange;

// The ids that `lockstep exchange --dev --dev-feeds` creates.
constexpr std::uint32_t kDevUsdt = 1;
constexpr std::uint32_t kDevBtc = 2;
constexpr std::uint64_t kDevMaker = 1;
constexpr std::uint32_t kFirstDevFeed = 901;

constexpr std::uint32_t kContractId = 3;
constexpr std::uint64_t kFirstMember = 10'000;
constexpr std::int64_t kWholeUsdt = 100'000'000;
constexpr std::int64_t kQuotedLots = 100'000'000;

// Appends to the journal of an exchange that is not running.
class LogAppender {
 public:
  explicit LogAppender(const std::string& data) {
    JournalOptions options;
    options.directory = data;
    options.sync = SyncPolicy::kNone;
    options.clock = &clock_;
    log_ = std::make_unique<JournalSequencer>(std::move(options));
    const Status recovered = log_->Recover(driver_);
    EXPECT_TRUE(recovered.ok()) << recovered.message();
    reader_.Poll([](std::span<const std::byte>) {}, SIZE_MAX);
  }

  void Send(const std::vector<testing::Command>& commands) {
    while (!log_->Append(testing::Entry(commands))) {
      ASSERT_FALSE(log_->storage_failed()) << log_->StorageError();
      sched_yield();  // the next segment is not ready
    }
    log_->Commit();
    log_->ApplyCommitted(driver_, 1);
    reader_.Poll(
        [](std::span<const std::byte> event) {
          const auto reject = As<sbe::Reject>(event);
          EXPECT_FALSE(reject) << NameOfReason(reject->reasonRaw());
        },
        SIZE_MAX);
  }

 private:
  SystemClock clock_;
  EventRing events_{std::size_t{64} << 20U, INT64_MAX / 2, [] {}};
  EventRing::Reader& reader_ = events_.Attach();
  MatchingEngine engine_{EngineLimits(), events_};
  StateMachineDriver driver_{engine_, events_, clock_};
  std::unique_ptr<JournalSequencer> log_;
};

testing::Command Post(std::uint32_t feed, std::uint64_t number, std::int64_t price) {
  return Bytes(testing::PostPrice{.feed = kFirstDevFeed + feed,
                                  .symbol = kContractId,
                                  .number = number,
                                  .feed_time_ns = INT64_MAX,  // so the arrival time applies
                                  .price = price * kWholeUsdt,
                                  .origin = {.request_high = 1, .request_low = number}});
}

testing::Command Quote(std::uint8_t side, std::int64_t price, std::uint64_t request) {
  return Bytes(testing::NewOrder{.account = kDevMaker,
                                 .symbol = kContractId,
                                 .side = side,
                                 .price = (price + (side == testing::kBuy ? -1 : 1)) * 100,
                                 .quantity = kQuotedLots,
                                 .origin = {.request_high = 1, .request_low = request}});
}

std::vector<testing::Command> Fund(std::uint64_t account, std::int64_t usdt) {
  return {Bytes(testing::AdjustBalance{.target = account,
                                       .asset = kDevUsdt,
                                       .amount = usdt * kWholeUsdt,
                                       .source = 7,
                                       .number = account}),
          Bytes(testing::ChangeHolding{
              .account = account, .change = What::WALLET, .value = usdt * kWholeUsdt})};
}

}  // namespace

void ContractTest::WriteLog(const std::string& data, const std::vector<CrowdMember>& crowd,
                            std::int64_t price) {
  LogAppender log(data);
  log.Send({Bytes(testing::CreateSymbol{.symbol = kContractId,
                                        .name = kContractName,
                                        .base_asset = kDevBtc,
                                        .quote_asset = kDevUsdt,
                                        .price_scale = 2,
                                        .quantity_scale = 3,
                                        .rules = {.maker_fee_ppm = 200, .taker_fee_ppm = 500}}),
            Bytes(testing::SetContract{.symbol = kContractId,
                                       .first_mark = price * kWholeUsdt,
                                       .fund = 2'000,
                                       .hours = 1,
                                       .first_feed = kFirstDevFeed})});
  log.Send(Fund(kDevMaker, 10'000'000'000));
  const auto post = [&] {
    ++last_request_;
    log.Send({Post(0, last_request_, price), Post(1, last_request_, price),
              Post(2, last_request_, price)});
  };
  // A new index is trusted after 3 s.
  for (int second = 0; second < 5; ++second) {
    post();
    sleep(1);
  }
  post();
  log.Send({Quote(testing::kBuy, price, ++last_request_),
            Quote(testing::kSell, price, ++last_request_)});
  std::uint64_t account = kFirstMember;
  for (const CrowdMember& member : crowd) {
    const auto set = [&](std::uint8_t what, std::int64_t value) {
      return Bytes(testing::ChangeHolding{
          .account = account, .symbol = kContractId, .change = what, .value = value});
    };
    std::vector<testing::Command> commands = Fund(++account, 500);
    commands.insert(commands.begin(), Bytes(testing::CreateAccount{.target = account}));
    commands.push_back(set(What::LEVERAGE, member.leverage));
    if (member.is_isolated) {
      commands.push_back(set(What::MARGIN_TYPE, 1));
    }
    commands.push_back(
        Bytes(testing::NewOrder{.account = account,
                                .symbol = kContractId,
                                .side = member.lots > 0 ? testing::kBuy : testing::kSell,
                                .type = testing::kMarket,
                                .time_in_force = testing::kIoc,
                                .quantity = std::abs(member.lots)}));
    log.Send(commands);
    ASSERT_FALSE(HasFailure());
    if (account % 1'000 == 0) {
      post();
    }
  }
}

void ContractTest::Start(const std::vector<CrowdMember>& crowd, std::int64_t price) {
  clock_ = testing_support::SettableClock::Make(directory());
  if (clock_ == nullptr) {
    GTEST_SKIP() << "no C compiler is available";
  }
  MakeCluster({.executable = clock_->executable(), .command = {"node", "--dev", "--dev-feeds"}});
  const std::string data = directory() + "/exchange";
  std::ofstream(data + ".toml") << "[exchange]\nkeys = \"" << directory() << "/keys\"\n";
  auto exchange = LocalExchange::Start(testing_support::BuildDirectory() + "/lockstep", data,
                                       {"--config", data + ".toml", "--dev-feeds"});
  ASSERT_TRUE(exchange) << exchange.error().message();
  ASSERT_TRUE((*exchange)->Terminate());
  ReadKeys();
  WriteLog(data, crowd, price);
  ASSERT_FALSE(HasFailure());
  const Finished result = RunCluster("seed --from-journal " + data + " " + directory() + "/seed");
  ASSERT_EQ(result.exit_code, 0) << result.output;
  for (int member = 0; member < kNodes; ++member) {
    const Finished restored =
        RunCluster("restore " + directory() + "/seed --config " + cluster().settings_path(member));
    ASSERT_EQ(restored.exit_code, 0) << restored.output;
  }
  StartCluster();
  ASSERT_FALSE(HasFatalFailure());

  const auto session = [&](Credentials key) {
    ClusterClientOptions options{.nodes = {},
                                 .credentials = std::move(key),
                                 .standby = false,
                                 .deadline_ms = 60'000,
                                 .host = &host_};
    for (const std::string& address : cluster().sbe_addresses()) {
      options.nodes.emplace_back(address);
    }
    ClusterClientHandlers handlers;
    handlers.on_outcome = [this](const RequestId&, Outcome outcome,
                                 std::span<const std::byte> response) {
      // While the index is stale, the maker's orders are rejected.
      ASSERT_LE(outcome, Outcome::kReplayed);
      is_quoted_ = is_quoted_ || As<sbe::ExecutionReport>(response);
      log_ns_ = std::max(log_ns_, EventHeaderOf(response).timestampNs());
    };
    return std::make_unique<ClusterClient>(std::move(options), std::move(handlers));
  };
  maker_ = session(keys().maker);
  for (std::uint32_t feed = kFirstDevFeed; feed < kFirstDevFeed + 3; ++feed) {
    const auto key = ReadTextFile(directory() + "/keys/feed-" + std::to_string(feed) + ".json");
    ASSERT_TRUE(key) << key.error().message();
    feeds_.push_back(session({std::string(Between(*key, R"("apiKey":")", "\"")),
                              std::string(Between(*key, R"("secretKey":")", "\""))}));
  }
  // Startup may have taken so long that the index is stale.
  ASSERT_TRUE(Await([&] {
    MoveMarket(price, true);
    return is_quoted_;
  }));
}

std::unique_ptr<sdk::Client> ContractTest::Connect(const Credentials& key,
                                                   sdk::ClientOptions options) const {
  for (int member = 0; member < kNodes; ++member) {
    options.nodes.push_back(
        {.sbe = cluster().sbe_address(member), .rest = cluster().http_address(member)});
  }
  options.api_key = key.api_key;
  options.api_secret = key.api_secret;
  options.deadline = std::chrono::seconds(30);
  std::string error;
  auto client = sdk::Client::Open(std::move(options), error);
  EXPECT_NE(client, nullptr) << error;
  return client;
}

// A new leader continues from the old leader's log time, and may need a while to reach its own
// clock.
void ContractTest::MoveMarket(std::int64_t price, bool has_book) {
  ASSERT_TRUE(Await([&] {
    const std::int64_t machine_ns = host_.WallNs();
    SendPrices(price, has_book);
    return HasFailure() || log_ns_ > machine_ns - kNsPerMs;
  }));
}

void ContractTest::SendPrices(std::int64_t price, bool has_book) {
  const std::uint64_t number = ++last_request_;
  std::vector<ClusterClient*> sessions = {maker_.get()};
  for (std::uint32_t feed = 0; feed < feeds_.size(); ++feed) {
    feeds_[feed]->Submit({1, number}, Post(feed, number, price));
    sessions.push_back(feeds_[feed].get());
  }
  maker_->Submit({1, number},
                 Bytes(testing::CancelAll{.symbol = kContractId,
                                          .origin = {.request_high = 1, .request_low = number}}));
  for (const std::uint8_t side : {testing::kBuy, testing::kSell}) {
    if (has_book) {
      ++last_request_;
      maker_->Submit({1, last_request_}, Quote(side, price, last_request_));
    }
  }
  for (ClusterClient* session : sessions) {
    session->Send();
  }
  for (ClusterClient* session : sessions) {
    while (session->in_flight() != 0) {
      session->Poll(10);
    }
  }
}

void ContractTest::Skip(std::int64_t seconds) { clock_->SetSlept(host_.ahead_seconds += seconds); }

bool ContractTest::AwaitAt(std::int64_t price, bool has_book,
                           const std::function<bool()>& condition) {
  return Await([&] {
    MoveMarket(price, has_book);
    Skip(1);
    return condition();
  });
}

void ContractTest::KillLeader() {
  RestartKilled();
  cluster().Kill(AwaitLeader());
}

void ContractTest::RestartKilled() {
  for (int member = 0; member < kNodes; ++member) {
    if (!cluster().IsRunning(member)) {
      ASSERT_TRUE(cluster().Start(member).ok());
      AwaitCaughtUp(member);
    }
  }
}

}  // namespace lockstep::testing_system
