#include "testing/three_nodes/cluster_fixture.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <string>
#include <string_view>
#include <thread>
#include <utility>

#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "client/wire.h"
#include "lockstep_sbe/ResendEnd.h"
#include "testing/launch/local_cluster.h"
#include "testing/support/account_queries.h"
#include "testing/support/directories.h"
#include "testing/support/http_get.h"
#include "testing/support/public_trades.h"
#include "testing/three_nodes/cluster_trader.h"

namespace lockstep::testing_system {
namespace {

constexpr std::int64_t kTimeoutMs = 10'000;

template <class Number>
Number ToNumber(std::string_view text, Number fallback) {
  Number value = fallback;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

}  // namespace

void ClusterTest::SetUp() {
  MakeCluster();
  StartCluster();
}

void ClusterTest::MakeCluster(LocalClusterOptions options) {
  if (options.executable.empty()) {
    options.executable = testing_support::BuildDirectory() + "/lockstep";
  }
  options.directory = directory();
  auto created = LocalCluster::Make(std::move(options));
  ASSERT_TRUE(created) << created.error().message();
  cluster_ = std::move(*created);
}

void ClusterTest::StartCluster() {
  ASSERT_NE(cluster_, nullptr);
  const Status started = cluster_->StartAll();
  ASSERT_TRUE(started.ok()) << started.message();
  ReadKeys();
}

void ClusterTest::ReadKeys() {
  const auto read = ReadKeysFile(cluster_->keys_path());
  ASSERT_TRUE(read) << read.error().message();
  keys_ = *read;
}

void ClusterTest::SwapCluster(ClusterTest& other) {
  std::swap(directory_, other.directory_);
  std::swap(cluster_, other.cluster_);
  std::swap(keys_, other.keys_);
  std::swap(traders_, other.traders_);
}

bool ClusterTest::Await(const std::function<bool()>& condition) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  // Most conditions query a node, so back off during a long wait.
  constexpr std::chrono::milliseconds kMaxPause(50);
  for (std::chrono::milliseconds pause(5); !condition();
       pause = std::min(pause * 5 / 4, kMaxPause)) {
    if (std::chrono::steady_clock::now() > deadline) {
      return false;
    }
    std::this_thread::sleep_for(pause);
  }
  return true;
}

// ---- load ----

void ClusterTest::StartTraders(double orders_per_second_each) {
  const std::uint64_t seed = std::random_device{}();
  fmt::print("traders' seed {}\n", seed);
  std::uint64_t number = 0;
  for (const Credentials* credentials :
       {&keys_->maker, &keys_->taker, &keys_->maker, &keys_->taker}) {
    traders_.push_back(std::make_unique<ClusterTrader>(
        ClusterTraderOptions{.addresses = cluster_->sbe_addresses(),
                             .credentials = *credentials,
                             .seed = seed + number++,
                             .orders_per_second = orders_per_second_each}));
  }
  ASSERT_TRUE(Await([this] {
    return std::ranges::all_of(traders_,
                               [](const auto& trader) { return trader->acknowledged() > 10; });
  })) << cluster_->Tail();
}

std::uint64_t ClusterTest::Acknowledged() const {
  std::uint64_t sum = 0;
  for (const auto& trader : traders_) {
    sum += trader->acknowledged();
  }
  return sum;
}

void ClusterTest::AwaitAcknowledged(std::uint64_t more) {
  const std::uint64_t wanted = Acknowledged() + more;
  ASSERT_TRUE(Await([&] { return Acknowledged() >= wanted; }))
      << Acknowledged() << " of " << wanted << "\n"
      << cluster_->Tail();
}

int ClusterTest::AwaitLeader(int excluded) const {
  const auto leader = cluster_->AwaitLeader(60'000, excluded);
  // A fatal assertion needs a function that returns void.
  [&] { ASSERT_TRUE(leader) << leader.error().message(); }();
  return leader.value_or(0);
}

void ClusterTest::AwaitCaughtUp(int member) {
  const auto other = StateOf((member + 1) % cluster_->size());
  ASSERT_TRUE(Await([&] {
    const auto own = StateOf(member);
    return own && own->position > 0 && (!other || own->position >= other->position);
  })) << cluster_->Tail();
}

void ClusterTest::KillAndRestartLeader() {
  const int leader = AwaitLeader();
  cluster().Kill(leader);
  AwaitLeader(leader);
  AwaitAcknowledged(100);
  const Status started = cluster().Start(leader);
  ASSERT_TRUE(started.ok()) << started.message();
  AwaitCaughtUp(leader);
}

void ClusterTest::AwaitCaughtUpWithRestarts(int member) {
  const auto other = StateOf((member + 1) % cluster_->size());
  ASSERT_TRUE(other);
  ASSERT_TRUE(Await([&] {
    if (!cluster_->IsRunning(member)) {
      fmt::print("node {} has exited:\n{}", member, cluster_->Tail(5));
      EXPECT_TRUE(cluster_->Start(member).ok());
    }
    const auto own = StateOf(member);
    return own && own->position >= other->position;
  })) << cluster_->Tail();
}

RestResponse ClusterTest::SendToLeader(const Credentials& key, RestMethod method,
                                       std::string_view path, RestParameters parameters) const {
  constexpr unsigned kRedirect = 307;
  constexpr std::uint32_t kRecvWindowMs = 60'000;
  const RestRequest request = MakeSignedRequest(method, path, std::move(parameters), key,
                                                SystemClock().WallNs() / kNsPerUs, kRecvWindowMs);
  Result<RestResponse> response = RestResponse();
  EXPECT_TRUE(Await([&] {
    response = RestClient(cluster_->http_address(AwaitLeader())).Send(request, kTimeoutMs);
    return response && response->IsDefinite() && response->status != kRedirect;
  })) << (response ? response->body : response.error().message())
      << cluster_->Tail();
  return response.value_or(RestResponse());
}

// ---- node state ----

bool ClusterTest::HasPrinted(std::string_view text) const {
  return std::ranges::any_of(cluster_->Lines(),
                             [text](const NodeLine& line) { return line.text.contains(text); });
}

void ClusterTest::AwaitLine(const std::string& text) {
  ASSERT_TRUE(Await([&] { return HasPrinted(text); })) << "no line with: " << text << "\n"
                                                       << cluster_->Tail();
}

std::optional<NodeState> ClusterTest::StateOf(int member) const {
  const HttpResponse response = HttpGet(cluster_->http_address(member), "/metrics", kTimeoutMs);
  const std::string_view line = Between(response.body, "lockstep_engine_digest{", "}");
  if (response.status != 200 || line.empty()) {
    return std::nullopt;
  }
  return NodeState{.position = ToNumber<std::int64_t>(Between(line, "position=\"", "\""), -1),
                   .digest = std::string(Between(line, "digest=\"", "\""))};
}

std::optional<double> ClusterTest::MetricOf(int member, const std::string& name) const {
  const HttpResponse response = HttpGet(cluster_->http_address(member), "/metrics", kTimeoutMs);
  const std::string_view value = Between(response.body, "\n" + name + " ", "\n");
  if (response.status != 200 || value.empty()) {
    return std::nullopt;
  }
  return ToNumber<double>(value, -1);
}

void ClusterTest::ExpectEqualDigests() {
  std::map<std::int64_t, std::map<int, std::string>> seen;
  std::string differs;
  const bool met = Await([&] {
    for (int member = 0; member < cluster_->size(); ++member) {
      const auto state = StateOf(member);
      // 0: the node has not applied anything yet.
      if (!state || state->position <= 0) {
        continue;
      }
      auto& at_position = seen[state->position];
      at_position[member] = state->digest;
      for (const auto& [other, digest] : at_position) {
        if (digest != state->digest) {
          differs = fmt::format("at position {} node {} has {}, node {} has {}", state->position,
                                member, state->digest, other, digest);
          return true;
        }
      }
      if (at_position.size() == static_cast<std::size_t>(cluster_->size())) {
        return true;
      }
    }
    return false;
  });
  EXPECT_EQ(differs, "");
  EXPECT_TRUE(met) << "the nodes were never seen at one position\n" << cluster_->Tail();
}

// ---- comparison ----

void ClusterTest::StopTraders() {
  for (const auto& trader : traders_) {
    trader->Stop();
  }
}

void ClusterTest::AbandonTraders() {
  for (const auto& trader : traders_) {
    trader->Abandon();
  }
}

bool ClusterTest::HasAllLedgerEvents(int member) {
  AbandonTraders();
  EXPECT_TRUE(cluster_->AwaitReady(member).ok());
  return std::ranges::all_of(traders_, [&](const auto& trader) {
    auto client = SbeClient::Connect(cluster_->sbe_address(member), kTimeoutMs);
    const auto logon = client ? (*client)->Logon(trader->credentials(), {}, kTimeoutMs)
                              : std::unexpected(client.error());
    EXPECT_TRUE(logon);
    if (logon && logon->private_sequence < trader->ledger().last_sequence()) {
      return false;
    }
    ReadEventsFrom(member, *trader);
    return trader->fault().empty();
  });
}

void ClusterTest::SetRate(double orders_per_second_each) {
  for (const auto& trader : traders_) {
    trader->SetRate(orders_per_second_each);
  }
}

void ClusterTest::Burst() {
  for (const auto& trader : traders_) {
    trader->Burst();
  }
}

void ClusterTest::LetTradersCatchUp(int member) {
  for (const auto& trader : traders_) {
    ReadEventsFrom(member, *trader);
  }
}

void ClusterTest::ResumeTraders() {
  for (const auto& trader : traders_) {
    trader->Resume();
  }
}

void ClusterTest::StopAndCompare() {
  StopTraders();
  std::uint64_t replayed = 0;
  std::uint64_t again = 0;
  std::int64_t longest_ns = 0;
  for (const auto& trader : traders_) {
    ASSERT_EQ(trader->fault(), "") << cluster_->Tail();
    replayed += trader->replayed();
    again += trader->counters().sent_again;
    longest_ns = std::max(longest_ns, trader->longest_wait_ns());
  }
  ExpectEqualDigests();
  for (const auto& trader : traders_) {
    CompareWithLeader(*trader);
    ASSERT_FALSE(HasFailure());
  }
  for (int member = 0; member < cluster_->size(); ++member) {
    for (const auto& trader : traders_) {
      CompareEventsOn(member, *trader);
      ASSERT_EQ(trader->fault(), "") << "node " << member;
    }
    CompareTradesOn(member);
  }
  fmt::print(
      "{} commands acknowledged, {} trades, {} resent of which {} had been executed, the "
      "longest wait {} ms\n",
      Acknowledged(), LedgerTrades().size(), again, replayed, longest_ns / 1'000'000);
}

void ClusterTest::CompareWithLeader(ClusterTrader& trader) {
  CommandBuilder commands;
  std::string failure = "no leader";
  Result<OpenOrders> orders = OpenOrders();
  Result<BalancesResponse> response = BalancesResponse();
  // The leader may change between the two queries.
  ASSERT_TRUE(Await([&] {
    const auto leader = cluster_->Leader();
    if (!leader) {
      return false;
    }
    auto client = SbeClient::Connect(cluster_->sbe_address(*leader), kTimeoutMs);
    if (!client || !(*client)->Logon(trader.credentials(),
                                     {.resend = true,
                                      .last_private_sequence = trader.ledger().last_sequence()})) {
      return false;
    }
    orders = FetchOpenOrders(**client, commands, trader.ledger());
    response = FetchBalances(**client, commands, trader.ledger());
    failure = orders ? (response ? "" : response.error().message()) : orders.error().message();
    return failure.empty();
  })) << failure
      << cluster_->Tail();
  const AccountLedger& ledger = trader.ledger();
  EXPECT_EQ(ledger.fault(), "");
  EXPECT_EQ(response->private_sequence, ledger.last_sequence());
  EXPECT_TRUE(*orders == ledger.open_orders())
      << orders->size() << " open orders, " << ledger.open_orders().size() << " in the ledger";
  EXPECT_TRUE(response->balances == ledger.balances()) << "balances differ from the ledger";
}

std::uint64_t ClusterTest::ReadEventsFrom(int member, ClusterTrader& trader) {
  const std::uint64_t last = trader.ledger().last_sequence();
  std::uint64_t last_on_node = 0;
  EXPECT_TRUE(Await([&] {
    auto client = SbeClient::Connect(cluster_->sbe_address(member), kTimeoutMs);
    if (!client) {
      return false;
    }
    const auto logon = (*client)->Logon(trader.credentials(), {.resend = true}, kTimeoutMs);
    if (!logon || logon->private_sequence < last) {
      return false;
    }
    last_on_node = logon->private_sequence;
    for (;;) {
      const auto message = (*client)->Receive(kTimeoutMs);
      if (!message) {
        return false;
      }
      if (As<sbe::ResendEnd>(*message)) {
        return true;
      }
      trader.ledger().RecordEvent(*message);
    }
  })) << "node "
      << member << " did not send its events up to " << last << "\n"
      << cluster_->Tail();
  return last_on_node;
}

// Compares all private events that the node remembers with the ledger.
void ClusterTest::CompareEventsOn(int member, ClusterTrader& trader) {
  const std::uint64_t last = trader.ledger().last_sequence();
  EXPECT_EQ(ReadEventsFrom(member, trader), last) << "node " << member;
}

bool ClusterTest::IsInLedgers(const RequestId& id) {
  return std::ranges::any_of(traders_,
                             [&id](const auto& trader) { return trader->ledger().HasSeen(id); });
}

std::map<std::uint64_t, std::int64_t> ClusterTest::LedgerTrades() {
  std::map<std::uint64_t, std::int64_t> trades;
  for (const auto& trader : traders_) {
    for (const auto& [ids, quantity_lots] : trader->ledger().fills()) {
      trades[ids.first] = quantity_lots;
    }
  }
  return trades;
}

void ClusterTest::CompareTradesOn(int member) {
  const auto expected = LedgerTrades();
  std::map<std::uint64_t, std::int64_t> found;
  std::uint64_t twice = 0;
  // History is stored a little later.
  const bool all = Await([&] {
    for (;;) {
      const std::uint64_t next = found.empty() ? 1 : found.rbegin()->first + 1;
      const auto page = TradesFrom(cluster_->http_address(member), next);
      if (!page || page->empty()) {
        break;
      }
      for (const PublicTrade& trade : *page) {
        twice += found.emplace(trade.id, trade.quantity_lots).second ? 0U : 1U;
      }
    }
    return found.size() >= expected.size();
  });
  EXPECT_TRUE(all) << "node " << member << " has " << found.size() << " trades";
  EXPECT_EQ(twice, 0U) << "node " << member;
  EXPECT_TRUE(found == expected) << "node " << member << " has " << found.size()
                                 << " trades, the ledgers " << expected.size();
}

}  // namespace lockstep::testing_system
