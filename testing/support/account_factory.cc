#include "testing/support/account_factory.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "auth/embedded_key_store.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/wire.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

constexpr std::int64_t kDepositUnits = 100'000'000;
constexpr std::int64_t kListingNs = 30'000'000'000;
// The exchange identifies a deposit by source and number. A source's numbers must increase.
constexpr std::uint64_t kSource = 2'000'000;

// An admin client that executes one command at a time.
class Operator {
 public:
  Operator(const std::vector<std::string>& addresses, const Credentials& admin)
      : client_({.nodes = {addresses.begin(), addresses.end()},
                 .credentials = admin,
                 .standby = false,
                 .deadline_ms = 30'000},
                {.on_event = nullptr,
                 .on_outcome =
                     [this](const RequestId&, Outcome outcome, std::span<const std::byte> message) {
                       HandleOutcome(outcome, message);
                     },
                 .last_private_sequence = nullptr,
                 .on_row = [this](const RequestId&,
                                  std::span<const std::byte> row) { reference_.Apply(row); }}) {}

  void Execute(std::span<const std::byte> command) {
    client_.Submit(commands.last_request_id(), command);
    while (client_.in_flight() > 0) {
      client_.Poll(20);
    }
  }
  [[nodiscard]] const ReferenceData& reference() const { return reference_; }
  [[nodiscard]] const Status& status() const { return status_; }

  CommandBuilder commands;

 private:
  void HandleOutcome(Outcome outcome, std::span<const std::byte> message) {
    if (auto reject = As<sbe::Reject, 1>(message)) {
      // An earlier run already created the account or used the deposit number.
      const bool is_repeated = reject->reasonRaw() == sbe::RejectReason::ALREADY_EXISTS ||
                               reject->reasonRaw() == sbe::RejectReason::NUMBER_PASSED ||
                               reject->reasonRaw() == sbe::RejectReason::NUMBER_FORGOTTEN;
      if (!is_repeated && status_.ok()) {
        status_ = {StatusCode::kInvalidArgument, NameOfReason(reject->reasonRaw())};
      }
    } else if (outcome != Outcome::kExecuted && outcome != Outcome::kReplayed && status_.ok()) {
      status_ = {StatusCode::kUnavailable,
                 "an operator's command was not executed; " + client_.refusal()};
    }
  }

  ReferenceData reference_;
  Status status_;
  ClusterClient client_;
};

}  // namespace

Result<std::vector<Credentials>> AccountFactory::CreateKeys(const std::string& key_directory,
                                                            int count) {
  if (Status created = MakeDirectories(key_directory); !created.ok()) {
    return std::unexpected(created);
  }
  const auto store = EmbeddedKeyStore::Open(key_directory);
  if (!store) {
    return std::unexpected(store.error());
  }
  std::vector<Credentials> keys;
  for (int i = 0; i < count; ++i) {
    const auto key = (*store)->Create(AccountId(kFirstAccount + static_cast<std::uint64_t>(i)),
                                      kPermissionRead | kPermissionTrade);
    if (!key) {
      return std::unexpected(key.error());
    }
    keys.push_back({.api_key = key->api_key, .api_secret = key->api_secret});
  }
  return keys;
}

Status AccountFactory::Fund(const std::vector<std::string>& sbe_addresses, const Credentials& admin,
                            int count, const std::vector<std::string>& symbols) {
  Operator admin_client(sbe_addresses, admin);
  const SystemClock clock;
  const std::int64_t until_ns = clock.MonotonicNs() + kListingNs;
  const auto is_listed = [&](const std::string& symbol) {
    return admin_client.reference().FindSymbol(symbol) != nullptr;
  };
  // The symbols appear when the first leader has listed them.
  while (admin_client.status().ok() && !std::ranges::all_of(symbols, is_listed)) {
    if (clock.MonotonicNs() > until_ns) {
      return {StatusCode::kUnavailable, "the symbols to trade are not listed"};
    }
    admin_client.Execute(admin_client.commands.Query(QueryKind::kReference));
  }
  std::map<std::uint32_t, int> scales;  // by asset id
  for (const std::string& name : symbols) {
    if (const SymbolInfo* symbol = admin_client.reference().FindSymbol(name)) {
      scales[symbol->base.id.value()] = symbol->base.scale;
      scales[symbol->quote.id.value()] = symbol->quote.scale;
    }
  }
  for (int i = 0; i < count && admin_client.status().ok(); ++i) {
    const std::uint64_t account = kFirstAccount + static_cast<std::uint64_t>(i);
    admin_client.Execute(admin_client.commands.CreateAccount(account));
    for (const auto& [asset, scale] : scales) {
      std::int64_t amount = kDepositUnits;
      for (int decimal = 0; decimal < scale; ++decimal) {
        amount *= 10;
      }
      admin_client.Execute(
          admin_client.commands.Deposit(account, asset, amount, kSource + account, asset));
    }
  }
  return admin_client.status();
}

}  // namespace lockstep
