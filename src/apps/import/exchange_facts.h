// What the exchange already has, as far as an import needs to know.
//
// Errors: those of AdminClient; kUnavailable for a refusal; kCorruption for a malformed response.
// Threads: one.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "admin/api/admin_response.h"
#include "apps/import/import_job.h"
#include "base/status.h"
#include "protocol/custody.h"
#include "protocol/reference_data.h"
#include "services/auth/user_import.h"

namespace lockstep {

// The free rows of one cluster's pools and tables.
struct ClusterRoom {
  std::int64_t accounts = 0;
  std::int64_t receipts = 0;
  std::int64_t addresses = 0;
  std::int64_t assets = 0;
  std::int64_t symbols = 0;
};

struct ClusterListings {
  ClusterRoom room = {};
  std::set<std::string> assets = {};
  // By symbol: the members of its description, as text.
  std::map<std::string, std::map<std::string, std::string>> symbols = {};
};

// By account and asset.
using OpeningAmounts = std::map<std::pair<std::uint64_t, std::string>, std::int64_t>;
using KnownUsers = std::unordered_map<std::string, ListedUser>;

struct ExchangeFacts {
  std::map<std::string, ClusterListings> clusters = {};   // without a Coordinator, one empty name
  std::string home = {};                                  // the cluster that takes the balances
  std::map<std::string, AssetInfo> assets = {};           // of all clusters
  std::map<std::string, std::string> former_names = {};   // an asset's old name → its current name
  std::map<std::string, std::int64_t> deposit_room = {};  // units below each asset's ceiling

  KnownUsers users = {};
  std::optional<std::int64_t> user_room = {};
  OpeningAmounts credited = {};  // by this import
  OpeningAmounts credited_by_all = {};
  std::map<std::string, NetworkRules::OfAddresses> networks = {};
  std::unordered_map<std::string, std::uint64_t> address_owners = {};  // by KeyOfAddress; 0: unused
};

// Returns the same key for all spellings of an address.
[[nodiscard]] std::string KeyOfAddress(const PaymentAddress& address);

// Sets the members from `clusters` to `deposit_room`.
[[nodiscard]] Result<ExchangeFacts> ReadListings(const ImportVenue& venue);
// Sets the other members, if the options name a file that needs them.
[[nodiscard]] Status ReadCustomers(const ImportVenue& venue, const ImportOptions& options,
                                   ExchangeFacts& facts);
// An empty `name` stands for all imports.
[[nodiscard]] Result<OpeningAmounts> ReadCredited(const ImportVenue& venue, const std::string& name,
                                                  const ExchangeFacts& facts);
// Adds the users of a response from the Auth service. Returns the last name; empty: there is none.
[[nodiscard]] Result<std::string> TakeListedUsers(const AdminResponse& response,
                                                  ExchangeFacts& facts);

}  // namespace lockstep
