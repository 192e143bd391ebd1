// The parts of the exchange, the play chain, and what the exchange has told its clients.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "apps/demo/custody/play_chain.h"
#include "client/credentials.h"
#include "testing/continuity/api_calls.h"
#include "testing/continuity/cluster_sites.h"
#include "testing/continuity/host.h"
#include "testing/continuity/node_program.h"
#include "testing/continuity/run_report.h"
#include "testing/support/temporary_directory.h"

namespace lockstep::continuity {

// The parts that are known to have learned a fact.
struct Knowers {
  std::shared_ptr<const LogEntry> records{};  // in the home cluster
  std::vector<std::shared_ptr<const LogEntry>> logs{};
  std::map<const Host*, int> disks{};  // with Host::disks_lost at that time

  [[nodiscard]] bool AnySurvives() const;
};

struct ClientHistories {
  struct User {
    std::string name;
    Knowers knowers;
    bool has_address = false;  // for deposits, from the log that has the registration
  };
  struct Revocation {
    Credentials key;
    Knowers knowers;
  };
  struct Listing {
    std::string symbol;
    Knowers market;
    Knowers placement;
  };
  struct Adjustment {
    std::string request;
    std::int64_t coins;  // of USDT, for the house account
    bool is_confirmed = false;
  };

  std::map<std::uint64_t, User> users;             // by account
  std::map<std::string, std::uint64_t> addresses;  // the account that was given each
  std::vector<Revocation> revocations;
  std::map<std::uint64_t, Knowers> freezes;
  std::vector<Listing> listings;
  std::deque<Adjustment> adjustments;
};

struct ChainPayment {
  std::string transaction;
  std::string address;
  std::string asset;
  std::int64_t coins = 0;
  std::uint64_t withdrawal = 0;  // 0: a deposit
  std::uint64_t account = 0;     // of the customer who really paid or was paid
};

struct World {
  World(RunReport& run_report, bool waits_for_copies);

  [[nodiscard]] ClusterSites& home() { return clusters[0]; }
  [[nodiscard]] std::vector<Host*> Hosts();
  [[nodiscard]] std::vector<ChainPayment> ChainPayments() const;
  // Repeats a step until it succeeds. It is a violation if that takes longer than `patience_ms`.
  Reply Insist(const std::string& what, const std::function<Reply()>& step);

  RunReport& report;
  ClientHistories told;
  std::int64_t patience_ms = 15'000;
  // A cluster may have lost entries that it had confirmed to a connector or a Coordinator.
  bool went_behind_offsite = false;

  TemporaryDirectory chain_directory{TemporaryDirectory::InMemory()};
  std::string chain_path = chain_directory.Path("chain.db");
  PlayChain chain;
  std::array<ClusterSites, 3> clusters;  // A is the home and custody cluster, and F has futures
  std::array<Host, 2> coordinators;
  std::array<Host, 2> auth_services;
  Host edge;
  Host connector;
};

}  // namespace lockstep::continuity
