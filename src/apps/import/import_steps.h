// The steps that change the exchange. Each can be repeated, and keeps `facts` up to date.
//
// Errors: those of exchange_facts.h. What the step has done until then stays.
// Threads: one.
#pragma once

#include <string>

#include "apps/import/code_file.h"
#include "apps/import/exchange_facts.h"
#include "apps/import/import_checks.h"
#include "apps/import/import_job.h"
#include "base/status.h"

namespace lockstep {

class ImportSteps {
 public:
  // The arguments must outlive this object.
  ImportSteps(const ImportOptions& options, const ImportVenue& venue, const ImportOutput& output,
              ExchangeFacts& facts)
      : options_(options), venue_(venue), output_(output), facts_(facts) {}

  [[nodiscard]] Status CreateListings(const PlannedListings& planned);
  [[nodiscard]] Status CreateUsers(const PlannedCustomers& planned, CodeFile& codes);
  // Must come before the balances and the addresses, so that no old deposit can be credited.
  [[nodiscard]] Status SetCutoffs();
  [[nodiscard]] Status AssignAddresses(const PlannedCustomers& planned);
  // Also fails while the plan waits for a second operator, or unless the exchange then has exactly
  // the file's balances.
  [[nodiscard]] Status CreditBalances(const PlannedCustomers& planned);

 private:
  [[nodiscard]] Status CreateAsset(const AssetInfo& asset);
  [[nodiscard]] Status CreateMarket(const PlannedListings::Market& market);
  [[nodiscard]] Status SendUsers(const std::string& users, bool renews_codes);
  [[nodiscard]] Status SendBatch(const char* path, const RestParameters& parameters);

  const ImportOptions& options_;
  const ImportVenue& venue_;
  const ImportOutput& output_;
  ExchangeFacts& facts_;
};

}  // namespace lockstep
