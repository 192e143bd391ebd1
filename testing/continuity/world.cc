#include "testing/continuity/world.h"

#include <fmt/format.h>
#include <sqlite3.h>

#include <algorithm>

#include "base/assert.h"
#include "base/time_units.h"
#include "testing/continuity/scheduler.h"
#include "testing/continuity/service_programs.h"

namespace lockstep::continuity {
namespace {

PlayChain NewChain(const std::string& path) {
  sqlite3_test_control(SQLITE_TESTCTRL_PRNG_SEED, 1, nullptr);
  return PlayChain::Open(path, PlayChain::IfMissing::kCreate).value();
}

int AddChainPayment(void* payments, int /*count*/, char** row, char** /*names*/) {
  static_cast<std::vector<ChainPayment>*>(payments)->push_back(
      {.transaction = row[0],
       .address = row[1],
       .asset = row[2],
       .coins = NumberOf(row[3]),
       .withdrawal = static_cast<std::uint64_t>(NumberOf(row[4]))});
  return 0;
}

}  // namespace

bool Knowers::AnySurvives() const {
  return (records != nullptr && !records->are_records_lost) ||
         std::ranges::any_of(logs, [](const auto& entry) { return entry && !entry->is_lost; }) ||
         std::ranges::any_of(disks,
                             [](const auto& one) { return one.first->disks_lost() == one.second; });
}

World::World(RunReport& run_report, bool waits_for_copies)
    : report(run_report),
      chain(NewChain(chain_path)),
      clusters{{{"A", waits_for_copies}, {"B", waits_for_copies}, {"F", waits_for_copies}}},
      coordinators{{{"coordinator1", RunCoordinator}, {"coordinator2", RunCoordinator}}},
      auth_services{{{"auth1", RunAuthService}, {"auth2", RunAuthService}}},
      edge("edge", RunEdge),
      connector("connector", [this](Host&) { return RunConnector(chain_path); }) {
  // The wallet never lacks funds, so it would also pay what the exchange should not.
  for (const char* const asset : {"USDT", "BTC"}) {
    LOCKSTEP_ASSERT(chain.Send(kPlayReserve, asset, "1000000"));
  }
}

std::vector<Host*> World::Hosts() {
  return {&clusters[0].host(), &clusters[1].host(), &clusters[2].host(), &auth_services[0],
          &auth_services[1],   &coordinators[0],    &coordinators[1],    &edge,
          &connector};
}

std::vector<ChainPayment> World::ChainPayments() const {
  std::vector<ChainPayment> payments;
  sqlite3* database = nullptr;
  sqlite3_open(chain_path.c_str(), &database);
  const int code =
      sqlite3_exec(database,
                   "SELECT id, address, asset, amount, ifnull(withdrawal, 0) FROM "
                   "transfers LEFT JOIN payouts ON transfer = id WHERE address != 'play-reserve'",
                   AddChainPayment, &payments, nullptr);
  sqlite3_close(database);
  LOCKSTEP_ASSERT(code == SQLITE_OK);
  for (ChainPayment& payment : payments) {
    // A customer withdraws to play-ACCOUNT.
    payment.account = payment.withdrawal == 0
                          ? told.addresses.at(payment.address)
                          : static_cast<std::uint64_t>(NumberOf(payment.address.substr(5)));
  }
  return payments;
}

Reply World::Insist(const std::string& what, const std::function<Reply()>& step) {
  const std::int64_t until_ns = Sim().now_ns() + patience_ms * kNsPerMs;
  Reply reply;
  for (std::int64_t pause_ms = 30; report.violation.empty(); pause_ms += 20) {
    reply = step();
    if (reply.ok()) {
      break;
    }
    report.Require(Sim().now_ns() < until_ns,
                   fmt::format("stuck: {}: {} {}", what, reply.status, reply.body));
    SleepMs(pause_ms);
  }
  return reply;
}

}  // namespace lockstep::continuity
