// Reconciles the money of all clusters: puts them on hold, repairs differences, and reopens them.
//
// Every step can be repeated, so after a failure the clusters stay held and a new run continues.
// Threads: runs on the caller's thread, and blocks in `call`.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "admin/api/admin_response.h"
#include "base/status.h"
#include "client/rest/rest_request.h"
#include "net/http_request.h"
#include "recovery/reconcile/comparison.h"

namespace lockstep {

// The custody system's payments since before the loss. Assets are names; amounts are decimals.
struct CustodyRecord {
  // Paid, or certain to be paid.
  struct Withdrawal {
    std::uint64_t id = 0;
    std::uint64_t account = 0;
    std::string asset{};
    std::string amount{};  // without the fee
    std::string transaction{};
  };
  struct Deposit {
    std::string id{};
    std::string asset{};
    std::string network{};
    std::string amount{};
    std::string address{};
    std::string tag{};
    std::uint64_t account = 0;  // 0: the owner of the address
    std::int64_t time_ms = 0;   // 0: unknown
    bool is_pending = false;    // it has arrived, and the connector will report it
    bool is_reversed = false;   // the deposit's network has undone it
  };

  std::vector<Withdrawal> withdrawals{};
  std::vector<Deposit> deposits{};
  std::map<std::string, std::string> holdings{};  // by asset, after these payments
};

// Returns the body of a successful admin request. kInvalidArgument: the cluster has refused it.
using ClusterCall =
    std::function<AdminResult<std::string>(const std::string& cluster, HttpMethod method,
                                           std::string_view path, RestParameters parameters)>;

struct MoneyOptions {
  std::vector<std::string> clusters{};
  bool apply = false;
  bool accepts_gaps = false;      // go on although some amounts are unknown
  std::string custody_cluster{};  // empty: the first
  std::optional<CustodyRecord> custody{};
  bool finds_double_debits = false;             // needs the clusters' history
  std::vector<std::uint64_t> certain_debits{};  // the withdrawals that the operator has checked
  // Optional. Runs after the repairs, while the clusters are still held.
  std::function<Status(const std::vector<SymbolOwner>& owners)> before_reopening{};
};

struct MoneyReport {
  // What an account has received twice and no longer has: the operator's loss.
  struct Shortfall {
    std::uint64_t account = 0;
    std::uint32_t asset = 0;
    std::int64_t amount = 0;
    std::string text;
  };

  std::vector<std::string> waiting;      // the clusters that awaited reconciliation
  std::vector<std::string> differences;  // before the repairs
  std::vector<std::string> unrepaired;   // what the operator must book by hand
  std::vector<std::string> unlisted;  // markets that the map lacks, as arguments of `symbol place`
  std::vector<Shortfall> shortfalls;
  std::vector<SymbolOwner> owners;
};

// Changes nothing without `apply`. Returns the first error of `call`, or kInvalidArgument for a
// gap that was not accepted, a possible double debit, holdings below the books, a repair that
// awaits a second operator, and a repair on a cluster under older rules.
[[nodiscard]] Result<MoneyReport> ReconcileMoney(const ClusterCall& call,
                                                 const MoneyOptions& options);

}  // namespace lockstep
