// The steps that change the exchange. Each can be repeated, and keeps `facts` up to date.
//
// Errors: as in exchange_facts.h. A step that fails does not undo its changes.
// Threads: one.
#pragma once

#include <string>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "apps/import/code_file.h"
#include "apps/import/exchange_facts.h"
#include "apps/import/import_checks.h"
#include "apps/import/import_job.h"
#include "base/status.h"
#include "client/rest/rest_request.h"

namespace lockstep {

class ImportSteps {
 public:
  // The arguments must outlive this object.
  ImportSteps(const ImportOptions& options, const ImportVenue& venue, const ImportOutput& output,
              ExchangeFacts& facts)
      : options_(options), venue_(venue), output_(output), facts_(facts) {}

  [[nodiscard]] Status CreateListings(const PlannedListings& planned);
  [[nodiscard]] Status CreateUsers(const PlannedCustomers& planned, CodeFile& codes);
  // Sets the cutoffs, credits the balances and assigns the addresses. Also fails if a step awaits a
  // second operator, or if the credited balances then differ from the file's.
  [[nodiscard]] Status OpenWallets(const PlannedCustomers& planned);

 private:
  [[nodiscard]] Status CreateAsset(const AssetInfo& asset);
  [[nodiscard]] Status CreateMarket(const PlannedListings::Market& market);
  [[nodiscard]] Status SendUsers(const std::string& users, bool renews_codes);
  [[nodiscard]] AdminStatus SetCutoffs();
  [[nodiscard]] AdminStatus CreditBalances(const PlannedCustomers& planned);
  [[nodiscard]] AdminStatus AssignAddresses(const PlannedCustomers& planned);
  // Continues after a batch that awaits a second operator, so that one run proposes all batches.
  [[nodiscard]] AdminStatus SendRows(const char* what, AdminEndpointId row,
                                     const std::vector<std::string>& rows,
                                     const RestParameters& others);
  [[nodiscard]] AdminStatus SendBatch(AdminEndpointId row, const RestParameters& parameters);

  const ImportOptions& options_;
  const ImportVenue& venue_;
  const ImportOutput& output_;
  ExchangeFacts& facts_;
};

}  // namespace lockstep
