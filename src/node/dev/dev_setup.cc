#include "node/dev/dev_setup.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "base/logging.h"
#include "base/os/data_directory.h"
#include "node/cluster/cluster_survey.h"

namespace lockstep {

bool BeginsNewMarket(const ExchangeConfig& config) {
  const std::string& data = config.data_directory;
  const std::array parts = {data_part::kJournal.In(data), data_part::kSnapshots.In(data),
                            data_part::kArchive.In(data), data_part::kHistory.In(data),
                            data_part::kLogBase.In(data)};
  const auto holds_nothing = [](const std::string& path) {
    std::error_code error;
    return std::filesystem::status(path, error).type() == std::filesystem::file_type::not_found ||
           std::filesystem::is_empty(path, error);
  };
  const auto has_log = [](const MemberAddresses& member) {
    const SurveyedNode seen = QueryNode(member);
    return seen.status && (seen.status->committed > 0 || seen.status->log_base > 0);
  };
  return std::ranges::all_of(parts, holds_nothing) &&
         std::ranges::none_of(MembersOf(config, /*with_own=*/false), has_log);
}

DevSetup::DevSetup(const ExchangeConfig& config, const AccountNumbers& accounts,
                   IngressRing& queries, EnsureKeys ensure_keys)
    : symbols_(config.dev_symbols),
      wanted_(DevAccounts(config.dev_feeds)),
      accounts_(accounts),
      queries_(queries),
      ensure_keys_(std::move(ensure_keys)),
      is_settled_(!config.dev || accounts == wanted_) {}

void DevSetup::Respond(const MatchingEngine& engine, bool holds_lease) {
  Census census{.absent = wanted_, .holds_lease = holds_lease};
  std::erase_if(census.absent,
                [&](std::uint64_t account) { return engine.HasAccount(AccountId(account)); });
  const std::lock_guard lock(mutex_);
  response_ = std::move(census);
}

Status DevSetup::Step() {
  if (is_settled_) {
    return Status::Ok();
  }
  if (!is_query_pending_) {
    constexpr std::array<std::byte, kQueryBytes> kQuery{};
    is_query_pending_ = queries_.TryWrite(kQuery);
    return Status::Ok();
  }
  std::optional<Census> census;
  {
    const std::lock_guard lock(mutex_);
    census.swap(response_);
  }
  is_query_pending_ = !census;
  if (!census || census == last_census_) {
    return Status::Ok();
  }
  last_census_ = census;
  // This reloads the key store after the census: a node that creates a `--dev` account stores its
  // key first.
  if (Status made = ensure_keys_(census->holds_lease ? census->absent : AccountNumbers());
      !made.ok()) {
    is_settled_ = true;
    return made;
  }
  is_settled_ = census->holds_lease || std::ranges::includes(accounts_, census->absent);
  if (is_settled_) {
    ReportForeignAccounts(*census);
  }
  return Status::Ok();
}

void DevSetup::ReportForeignAccounts(const Census& census) const {
  for (const std::uint64_t account : wanted_) {
    if (accounts_.contains(account)) {
      continue;
    }
    LogWarning("dev", "account {} {}", account,
               census.absent.contains(account)
                   ? "is not created: maker, taker and admin are only created together"
                   : "already exists, so --dev gives it no key and no funds");
  }
}

}  // namespace lockstep
