#include "testing/continuity/final_checks.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/time_units.h"
#include "client/routing/partition_map.h"
#include "net/http_request.h"
#include "testing/continuity/api_calls.h"
#include "testing/continuity/cluster_sites.h"
#include "testing/continuity/customer.h"
#include "testing/continuity/host.h"
#include "testing/continuity/http_network.h"
#include "testing/continuity/node_program.h"
#include "testing/continuity/scheduler.h"

namespace lockstep::continuity {
namespace {

Reply OkIf(bool holds, const std::string& otherwise = {}) {
  return {holds ? kHttpOk : 0, otherwise};
}

void AwaitRest(World& world) {
  world.Insist("a migration", [] {
    const auto map = ReadMap("coordinator2");
    return OkIf(map && std::ranges::all_of(map->migrations, [](const ListedMigration& one) {
                  return one.phase == MigrationPhase::kSettled;
                }));
  });
  world.Insist("a deposit", [&] { return OkIf(world.chain.UnreportedDeposits().value().empty()); });
  const auto await_empty = [&](ClusterSites& cluster, const std::string& target, const char* row) {
    world.Insist(target, [&] {
      const Reply list = Signed(cluster.host().name(), HttpMethod::kGet, target);
      // The withdrawal of a frozen account waits for the operator.
      if (list["state"] == "APPROVED" &&
          Signed("custody", HttpMethod::kGet,
                 "/admin/v1/account?accountId=" + list["accountId"])["status"] == "DISABLED") {
        Signed("custody", HttpMethod::kPost,
               "/admin/v1/custody/withdrawal/reject?id=" + list["id"]);
      }
      return OkIf(list.ok() && !list.body.contains(row), list.body);
    });
  };
  await_empty(world.home(), "/admin/v1/custody/withdrawals?", "accountId");
  for (ClusterSites& cluster : world.clusters) {
    await_empty(cluster, "/admin/v1/transfers?", R"("wasRefused":false)");
  }
}

}  // namespace

void CheckIdentities(World& world) {
  for (const auto& [account, user] : world.told.users) {
    if (user.knowers.AnySurvives() || (user.has_address && !world.went_behind_offsite)) {
      world.Insist("6: a login", [&name = user.name] { return LogIn(name); });
    }
  }
  for (ClusterSites& cluster : world.clusters) {
    const std::string& node = cluster.host().name();
    for (const auto& revoked : world.told.revocations) {
      world.Insist("2: a revoked key works", [&] {
        return OkIf(
            !revoked.knowers.AnySurvives() ||
                Signed(node, HttpMethod::kGet, "/api/v3/account?", revoked.key).status == 401,
            revoked.key.api_key);
      });
    }
    for (const auto& freeze : world.told.freezes) {
      world.Insist("2: a freeze is lost", [&] {
        const Reply shown = Signed(node, HttpMethod::kGet,
                                   fmt::format("/admin/v1/account?accountId={}", freeze.first));
        return OkIf(
            !freeze.second.AnySurvives() || shown["status"] == "DISABLED" || shown.IsRefusal(),
            node);
      });
    }
  }
}

void CheckBooks(World& world, const OperatorDesk& desk) {
  AwaitRest(world);
  std::map<std::string, std::int64_t> surplus;  // of each account and each asset
  const auto add = [&surplus](std::uint64_t account, std::uint32_t asset, std::int64_t units) {
    surplus[fmt::format("account {}", account)] += units;
    surplus[fmt::format("asset {}", asset)] += units;
  };
  for (ClusterSites& cluster : world.clusters) {
    const auto books = AuditedBooks(cluster.state().log);
    if (!books) {
      return world.report.Require(false, "4: the audit fails: " + books.error().message());
    }
    // An edge may still fund an order for which its customer has stopped waiting.
    if (world.report.violation.empty() && std::ranges::any_of(books->facts, [](const auto& fact) {
          return fact.kind == sbe::TimelineRowKind::OPEN;
        })) {
      return CheckBooks(world, desk);
    }
    for (const auto& line : books->lines) {
      add(line.account, line.asset, line.account == 0 ? 0 : line.amount);
    }
  }
  for (const ChainPayment& paid : world.ChainPayments()) {
    add(paid.account, paid.asset == "USDT" ? 1 : 2,
        (paid.withdrawal == 0 ? -kCoin : kCoin) * paid.coins);
  }
  for (const auto& adjustment : world.told.adjustments) {
    add(kHouseAccount, 1, -adjustment.coins * kCoin);
  }
  for (const auto& shortfall : desk.shortfalls()) {
    world.report.Count("reported loss");
    world.report.Require(world.went_behind_offsite,
                         "4: after the loss of a site, " + shortfall.text);
    add(shortfall.account, shortfall.asset, -shortfall.amount);
  }
  // Likewise a withdrawal, which has then left the account but has not reached the chain.
  if (world.report.violation.empty() &&
      std::ranges::any_of(surplus, [](const auto& one) { return one.second != 0; }) &&
      Signed(world.home().host().name(), HttpMethod::kGet, "/admin/v1/custody/withdrawals?")
          .body.contains("accountId")) {
    return CheckBooks(world, desk);
  }
  for (const auto& [name, units] : surplus) {
    world.report.Require(units == 0, fmt::format("4: {} is off by {}", name, units / kCoin));
  }
}

void CheckMarkets(World& world, OperatorDesk& desk) {
  const auto trade = [&](const std::string& symbol) {
    int owners = 0;
    std::string refusals;
    for (ClusterSites& cluster : world.clusters) {
      const std::int64_t until_ns = Sim().now_ns() + 10 * kNsPerMs;
      const Reply reply = PlaceOrder(cluster.host().name(), kOperatorKey, symbol, true, 10);
      owners += reply.ok() && Sim().now_ns() < until_ns ? 1 : 0;
      refusals += reply["msg"] + "; ";
    }
    world.report.Require(owners <= 1, "4: two clusters trade " + symbol);
    return OkIf(owners == 1, refusals);
  };
  desk.StartIndex();
  std::vector<std::string> symbols;
  for (const auto& listing : world.told.listings) {
    if (listing.market.AnySurvives() && listing.placement.AnySurvives()) {
      symbols.push_back(listing.symbol);
      world.Insist("the market " + listing.symbol, [&] { return trade(listing.symbol); });
    }
  }
  for (ClusterSites& cluster : world.clusters) {
    Net().Cut(cluster.state().second_site);
  }
  for (auto* const hosts : {&world.coordinators, &world.auth_services}) {
    std::ranges::for_each(*hosts, &Host::Kill);
  }
  for (const std::string& symbol : symbols) {
    world.report.Require(trade(symbol).ok(), "7: an order waits for a service or a second site");
  }
}

}  // namespace lockstep::continuity
