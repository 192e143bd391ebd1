// The method of sdk::Client for transfers between wallets.
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "lockstep/sdk.h"
#include "protocol/reference_data.h"
#include "protocol/registered_accounts.h"
#include "protocol/transfers.h"
#include "sdk/client_impl.h"
#include "sdk/cluster_directory.h"
#include "sdk/cluster_session.h"
#include "sdk/cluster_view.h"
#include "sdk/order_messages.h"

namespace lockstep::sdk {
namespace {

using TransferKind = WalletTransfer::Kind;

bool UsesFuturesWallet(const WalletTransfer& transfer) {
  return transfer.kind == TransferKind::kToFuturesWallet ||
         transfer.kind == TransferKind::kFromFuturesWallet;
}

// Returns an empty text if the members fit the kind.
std::string_view WhyMalformed(const WalletTransfer& transfer) {
  if (transfer.kind == TransferKind::kBetweenClusters ? !IsClusterName(transfer.to_cluster)
                                                      : !transfer.to_cluster.empty()) {
    return "to_cluster must name a cluster for kBetweenClusters, and otherwise be empty";
  }
  if (transfer.kind != TransferKind::kBetweenAccounts &&
      (transfer.from_account | transfer.to_account) != 0) {
    return "from_account and to_account need kBetweenAccounts";
  }
  if (transfer.from_account > kLastRegisteredAccount) {
    return "from_account is not a sub-account";
  }
  return UsesFuturesWallet(transfer) && !transfer.cluster.empty()
             ? "the futures wallet needs no cluster"
             : "";
}

// Finds the cluster that executes the transfer. If there is none, the listing has the reason.
Listing FindPayingCluster(const WalletTransfer& transfer, ClusterDirectory& directory) {
  Listing listing;
  listing.reason = ClusterSession::IsInHandler() ? kInHandler : WhyMalformed(transfer);
  if (!listing.reason.empty()) {
    return listing;
  }
  if (!UsesFuturesWallet(transfer)) {
    listing.cluster = directory.FindCluster(transfer.cluster);
    listing.reason = "the client knows no cluster " + transfer.cluster;
    return listing;
  }
  listing = FindAnyContract(directory);
  if (listing.symbol == nullptr) {
    listing.cluster = nullptr;
  } else if (listing.symbol->quote.name != transfer.asset) {
    return {.symbol = nullptr,
            .reason = "the futures wallet holds only " + listing.symbol->quote.name};
  }
  return listing;
}

std::span<const std::byte> EncodeTransfer(const WalletTransfer& transfer, std::uint32_t asset,
                                          std::int64_t units, CommandBuilder& commands) {
  commands.UseOnce({transfer.request_id.high, transfer.request_id.low});
  if (UsesFuturesWallet(transfer)) {
    return commands.ChangeHolding(0, sbe::HoldingChange::WALLET,
                                  transfer.kind == TransferKind::kToFuturesWallet ? units : -units,
                                  sbe::HoldingSide::BOTH);
  }
  return transfer.kind == TransferKind::kBetweenClusters
             ? commands.TransferOut(asset, units, transfer.to_cluster)
             : commands.InternalTransfer(asset, units,
                                         static_cast<std::uint32_t>(transfer.from_account),
                                         transfer.to_account);
}

class TransferOperation final : public Operation {
 public:
  void OnOutcome(lockstep::Outcome outcome, std::span<const std::byte> message,
                 const std::string& refusal) override {
    ReadOutcome(outcome, message, {}, refusal, response);
  }

  OrderResponse response;
};

}  // namespace

OrderResponse Client::Transfer(const WalletTransfer& transfer) {
  TransferOperation operation;
  OrderResponse& response = operation.response;
  response.request_id = transfer.request_id;
  const auto fail = [&](Outcome outcome, const std::string& reason) {
    response.outcome = outcome;
    response.reason = reason;
    return response;
  };
  const Listing listing = FindPayingCluster(transfer, impl_->directory());
  if (listing.cluster == nullptr) {
    return fail(listing.outcome, listing.reason);
  }
  ClusterView& cluster = *listing.cluster;
  if (cluster.reference()->FindAsset(transfer.asset) == nullptr) {
    if (const std::string error = cluster.LoadReference(); !error.empty()) {
      return fail(Outcome::kNotExecuted, error);
    }
  }
  const std::shared_ptr<const ReferenceData> reference = cluster.reference();
  const AssetInfo* const asset = reference->FindAsset(transfer.asset);
  if (asset == nullptr) {
    return fail(Outcome::kInvalid, "the cluster has no asset " + transfer.asset);
  }
  std::string reason = "amount is not positive";
  const std::int64_t units = ToUnits(transfer.amount, asset->scale, "amount", reason).value_or(0);
  if (units <= 0) {
    return fail(Outcome::kInvalid, reason);
  }
  // FindPayingCluster has already rejected a call from a handler.
  static_cast<void>(cluster.session().Run(operation, [&](CommandBuilder& commands) {
    const auto message = EncodeTransfer(transfer, asset->id.value(), units, commands);
    response.request_id = {commands.last_request_id().high, commands.last_request_id().low};
    return message;
  }));
  return response;
}

}  // namespace lockstep::sdk
