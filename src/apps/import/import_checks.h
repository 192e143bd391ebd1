// Compares an import's files with what the exchange has, and finds what is left to do.
//
// Each check adds its errors to the files, and goes on with the next row. The result may be applied
// only if no file has an error.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "apps/import/exchange_facts.h"
#include "apps/import/import_files.h"
#include "apps/import/import_job.h"
#include "client/rest/rest_request.h"
#include "protocol/custody.h"
#include "protocol/reference_data.h"
#include "services/auth/user_import.h"

namespace lockstep {

struct PlannedListings {
  struct Market {
    std::string symbol;
    std::string cluster;
    std::uint32_t id = 0;
    RestParameters parameters =
        {};  // of POST /admin/v1/symbol; empty: the symbol exists, but is not on the map
  };

  std::map<std::string, AssetInfo> assets = {};  // those of the exchange and of the file
  std::vector<AssetInfo> new_assets = {};
  std::vector<Market> new_markets = {};
  // The assets whose rows have an error. Rows that refer to them get no further error.
  std::vector<std::string> faulty_assets = {};
};

struct PlannedCustomers {
  struct Balance {
    std::string user;
    std::string asset;
    std::int64_t units = 0;  // above 0
  };
  struct Address {
    std::string user;
    PaymentAddress address;
  };
  struct Total {
    __extension__ __int128 units = 0;
    std::int64_t credited_units = 0;
    std::uint64_t rows = 0;
  };

  std::vector<std::string> users = {};  // all in the file
  std::uint64_t new_users = 0;
  std::map<std::string, ImportedLogin> logins = {};  // by user; none is empty
  std::vector<std::string> notices = {};             // warnings about the logins
  std::vector<Balance> balances = {};                // all in the file
  std::uint64_t new_balances = 0;
  std::map<std::string, Total> totals = {};  // by asset
  std::vector<Address> new_addresses = {};
};

[[nodiscard]] PlannedListings CheckListings(ImportFiles& files, const ExchangeFacts& facts,
                                            const ImportVenue& venue);
[[nodiscard]] PlannedCustomers CheckCustomers(ImportFiles& files, const ExchangeFacts& facts,
                                              const PlannedListings& listings,
                                              const std::string& import_name);
void CheckLogins(ImportFile& users, const ExchangeFacts& facts, PlannedCustomers& planned);
// Looks for data that an export or a spreadsheet may have lost, even though every row is valid.
void CheckForLosses(ImportFiles& files, const ExchangeFacts& facts, const PlannedListings& listings,
                    const PlannedCustomers& customers, const ImportOptions& options);

// Reads an amount from 0 to the asset's ceiling. Adds an error and returns nullopt otherwise.
[[nodiscard]] std::optional<std::int64_t> UnitsOf(ImportFile& file, const ImportFile::Row& row,
                                                  std::string_view column, const AssetInfo& asset);
// Returns empty if the address follows its network's patterns.
[[nodiscard]] std::string ProblemOfAddress(const NetworkRules::OfAddresses& rules,
                                           const PaymentAddress& address);
// Returns the current name of the asset in a field, in upper case.
[[nodiscard]] std::string AssetNameOf(const std::string& field, const ExchangeFacts& facts);
void CheckImportRoom(ImportFile& file, std::size_t needed, std::int64_t room,
                     const std::string& what, const std::string& setting);
// Records the line of `key` in `lines`. For a duplicate key, adds an error and returns false.
[[nodiscard]] bool CheckIsFirst(ImportFile& file, std::uint64_t line, const std::string& key,
                                const std::string& what,
                                std::unordered_map<std::string, std::uint64_t>& lines);
// Without needless zeros. The total of a file may exceed 64 bits.
[[nodiscard]] std::string AmountText(decltype(PlannedCustomers::Total::units) units, int scale);

}  // namespace lockstep
