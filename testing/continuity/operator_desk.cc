#include "testing/continuity/operator_desk.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <map>
#include <string_view>

#include "admin/api/admin_response.h"
#include "base/assert.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/rest/rest_request.h"
#include "client/routing/partition_map.h"
#include "services/coordinator/reconcile_procedure.h"
#include "testing/continuity/host.h"
#include "testing/continuity/http_network.h"
#include "testing/continuity/scheduler.h"

namespace lockstep::continuity {

Reply OperatorDesk::AskCoordinator(HttpMethod method, const std::string& target) {
  Reply reply = Signed(asks_second_coordinator_ ? "coordinator2" : "coordinator1", method, target);
  asks_second_coordinator_ ^= !reply.ok();
  return reply;
}

void OperatorDesk::OpenExchange() {
  using enum HttpMethod;
  const auto send = [this](const std::string& host, HttpMethod method, const std::string& target) {
    world_.Insist(target, [&] { return Signed(host, method, target); });
  };
  for (ClusterSites& cluster : world_.clusters) {
    world_.Insist("the first map", [&] { return Announce(cluster); });
    send(cluster.host().name(), kPost, "/admin/v1/asset?asset=USDT&scale=8&assetId=1");
    send(cluster.host().name(), kPost, "/admin/v1/asset?asset=BTC&scale=8&assetId=2");
    send(cluster.host().name(), kPost, "/admin/v1/account?accountId=1");
  }
  send("coordinator1", kPut, "/coordinator/v1/cluster/custody?cluster=A");
  for (ClusterSites& cluster : world_.clusters) {
    const std::string symbol = std::string(3, cluster.name()[0]) + "USDT";
    world_.Insist(symbol,
                  [&] { return List(cluster.name() == "F" ? symbol + ".P" : symbol, cluster); });
    Adjust(cluster.name(), 10'000);
  }
  RepeatAdjustments();
  for (const int account : {2, 3}) {
    send("f1", kPost, fmt::format("/admin/v1/account?accountId={}", account));
  }
  send("f1", kPut, "/admin/v1/contract?symbol=FFFUSDT.P&fundAccountId=4&firstMark=1&feeds=1,2,3");
  for (const char* const asset : {"USDT", "BTC"}) {
    send("a1", kPut,
         fmt::format("/admin/v1/custody/terms?asset={}&network=PLAY&approvalAbove=1000&"
                     "addressDelaySeconds=0",
                     asset));
  }
  StartIndex();
  send("f1", kPost, "/sapi/v1/futures/transfer?asset=USDT&type=1&amount=1000");
}

void OperatorDesk::StartIndex() {
  world_.Insist("a price", [this] { return PostPrice(); });
  for (int second = 0; second < 4; ++second) {
    Sim().Skip(kNsPerSecond);
    SleepMs(0);
  }
}

Reply OperatorDesk::PostPrice() {
  Reply reply;
  for (const char* const feed : {"operator", "feed2", "feed3"}) {
    reply = Signed(world_.clusters[2].host().name(), HttpMethod::kPost,
                   "/fapi/v1/feedPrice?symbol=FFFUSDT&price=1", {feed, "secret"});
  }
  return reply;
}

Reply OperatorDesk::List(const std::string& symbol, ClusterSites& cluster) {
  const std::int64_t since_ns = Sim().now_ns();
  Reply reply = AskCoordinator(
      HttpMethod::kPost,
      fmt::format("/admin/v1/symbol?symbol={}&baseAsset=BTC&quoteAsset=USDT&priceScale=2&"
                  "quantityScale=2&makerFee=0&takerFee=0&symbolId={}&cluster={}",
                  symbol, ++symbols_, cluster.name()));
  if (reply.ok()) {
    world_.told.listings.push_back({.symbol = symbol,
                                    .market = {.logs = {cluster.LastEntry(since_ns)}},
                                    .placement = {.records = world_.home().LastEntry(since_ns)}});
  }
  return reply;
}

void OperatorDesk::Adjust(const std::string& cluster, std::int64_t coins) {
  auto& all = world_.told.adjustments;
  all.push_back(
      {fmt::format("/admin/v1/{}?accountId=1&asset=USDT&amount={}&source={}&number=1&cluster={}",
                   coins > 0 ? "deposit" : "withdrawal", std::abs(coins), all.size() + 1, cluster),
       coins});
  all.back().is_confirmed = AskCoordinator(HttpMethod::kPost, all.back().request).ok();
}

void OperatorDesk::RepeatAdjustments() {
  for (auto& one : world_.told.adjustments) {
    if (!one.is_confirmed || world_.went_behind_offsite) {
      world_.Insist("an adjustment",
                    [&] { return AskCoordinator(HttpMethod::kPost, one.request); });
      one.is_confirmed = true;
    }
  }
}

void OperatorDesk::Freeze() {
  const auto& users = world_.told.users;
  const std::uint64_t account =
      std::next(users.begin(), Sim().Between(1, std::ssize(users)) - 1)->first;
  const std::int64_t since_ns = Sim().now_ns();
  const Reply reply =
      AskCoordinator(HttpMethod::kPut,
                     fmt::format("/admin/v1/account/status?accountId={}&status=DISABLED", account));
  if (reply["complete"] == "true") {
    world_.report.Count("freeze");
    Knowers& knowers = world_.told.freezes[account];
    knowers.records = world_.home().LastEntry(since_ns);
    for (const ClusterSites& cluster : world_.clusters) {
      knowers.logs.push_back(cluster.LastEntry(since_ns));
    }
  }
}

void OperatorDesk::Migrate(const std::string& symbol, const std::string& to) {
  PlaceOrder("edge", kOperatorKey, symbol, true, 50);  // so that funds migrate too
  AskCoordinator(HttpMethod::kPost,
                 fmt::format("/coordinator/v1/move?symbol={}&to={}", symbol, to));
}

void OperatorDesk::CancelEverywhere() {
  AskCoordinator(HttpMethod::kDelete, "/admin/v1/account/orders?accountId=1");
}

void OperatorDesk::Act() {
  ClusterSites& spot = world_.clusters[Sim().OneIn(2) ? 0 : 1];
  const std::int64_t choice = Sim().Between(0, 9);
  if (choice < 4) {
    Migrate(Sim().OneIn(2) ? "AAAUSDT" : "BBBUSDT", spot.name());
  } else if (choice < 6 && world_.told.adjustments.size() < 10) {
    Adjust(spot.name(), Sim().OneIn(2) ? 7 : -3);
  } else if (choice == 6 && world_.told.freezes.empty()) {
    Freeze();
  } else if (choice == 7) {
    CancelEverywhere();
  } else if (const std::string symbol = fmt::format("NEW{}USDT", symbols_);
             choice == 8 && symbols_ < 6 && List(symbol, spot).ok()) {
    // A node that trades the symbol has it in its map.
    SleepMs(200);
    const Host& node = spot.host();
    const int disks_lost = node.disks_lost();
    if (PlaceOrder(node.name(), kOperatorKey, symbol, true, 10).ok()) {
      world_.report.Count("listing");
      world_.told.listings.back().placement.disks[&node] = disks_lost;
    }
  } else {
    PostPrice();
  }
}

Reply OperatorDesk::Announce(ClusterSites& cluster) {
  Net().Point("custody", world_.home().host().name());
  const std::string& host = cluster.host().name();
  RestParameters parameters;
  parameters.Add("cluster", cluster.name());
  parameters.Add(
      "nodes",
      fmt::format(
          R"([{{"node":0,"rest":"http://{0}:80","webSocket":"ws://{0}:80","sbe":"{0}:90"}}])",
          host));
  return AskCoordinator(HttpMethod::kPut, "/coordinator/v1/cluster?" + parameters.text());
}

// The loss of a site must lose no deposit, so the operator looks up deposits only after a worse one.
CustodyRecord OperatorDesk::ReadCustodyRecord() const {
  CustodyRecord record;
  std::map<std::string, std::int64_t> holdings = {{"BTC", 0}, {"USDT", 0}};
  // The operator backs each manual credit, and leaves the funds of a debit that may be lost.
  for (const auto& adjustment : world_.told.adjustments) {
    holdings["USDT"] += std::max<std::int64_t>(adjustment.coins, 0);
  }
  for (const ChainPayment& paid : world_.ChainPayments()) {
    holdings[paid.asset] += paid.withdrawal != 0 ? -paid.coins : paid.coins;
    const std::string amount = std::to_string(paid.coins);
    if (paid.withdrawal != 0) {
      record.withdrawals.push_back({.id = paid.withdrawal,
                                    .account = paid.account,
                                    .asset = paid.asset,
                                    .amount = amount,
                                    .transaction = paid.transaction});
    } else if (world_.went_behind_offsite) {
      record.deposits.push_back({.id = paid.transaction,
                                 .asset = paid.asset,
                                 .network = "PLAY",
                                 .amount = amount,
                                 .address = paid.address,
                                 .account = paid.account});
    }
  }
  for (const auto& [asset, coins] : holdings) {
    record.holdings[asset] = std::to_string(coins);
  }
  return record;
}

Reply OperatorDesk::Reconcile(bool has_custody_record, std::int64_t max_requests) {
  // A person needs longer to repeat the command than its last request can be under way.
  SleepMs(std::max<std::int64_t>(0, (steps_arrive_ns_ - Sim().now_ns()) / kNsPerMs));
  const auto map = ReadMap(asks_second_coordinator_ ? "coordinator2" : "coordinator1");
  if (!map) {
    return {0, map.error().message()};
  }
  const auto call = [&](const std::string& cluster, HttpMethod method, std::string_view path,
                        const RestParameters& parameters) -> AdminResult<std::string> {
    if (--max_requests < 0) {
      return Error(StatusCode::kUnavailable, "killed");
    }
    const std::string target = fmt::format("{}?{}", path, parameters.text());
    const Reply reply = cluster.empty()
                            ? AskCoordinator(method, target)
                            : Signed(map->FindCluster(cluster)->nodes[0].rest, method, target);
    if (!reply.ok()) {
      if (!reply.IsRefusal() && method != HttpMethod::kGet) {
        steps_arrive_ns_ = Sim().now_ns() + 2 * kNsPerSecond;
      }
      return std::unexpected(AdminStatus(
          Status(reply.IsRefusal() ? StatusCode::kInvalidArgument : StatusCode::kUnavailable,
                 fmt::format("{} {} {}", path, ParameterOf(target, "step"), reply.body)),
          AdminResponse({.body = reply.body}).code));
    }
    return reply.body;
  };
  MoneyOptions options{.apply = true};
  if (has_custody_record) {
    options.custody = ReadCustodyRecord();
  }
  const auto result = ReconcileExchange(call, &*map, options);
  if (!result) {
    world_.report.Count("unfinished reconciliation");
    return {0, result.error().message()};
  }
  world_.report.Count("reconciliation");
  shortfalls_ = result->shortfalls;
  for (const std::string& difference : result->differences) {
    Sim().Trace("DIFFERENCE " + difference);
  }
  if (!result->unrepaired.empty()) {
    // No part may remember the account of a deposit.
    for (const auto& [address, account] : world_.told.addresses) {
      Signed("custody", HttpMethod::kPost, fmt::format("/admin/v1/account?accountId={}", account));
    }
    return {0, "unrepaired: " + result->unrepaired.front()};
  }
  for (const auto& deposit : options.custody.value_or(CustodyRecord()).deposits) {
    LOCKSTEP_ASSERT(world_.chain.MarkReported(deposit.id).ok());
  }
  return {kHttpOk, {}};
}

}  // namespace lockstep::continuity
