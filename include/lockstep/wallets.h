// Transfers between the wallets of one user.
//
// Threads: any; these are values.
#pragma once

#include <cstdint>
#include <string>

#include "lockstep/decimal.h"
#include "lockstep/orders.h"

namespace lockstep::sdk {

// Members that do not apply to the kind must stay unset.
struct WalletTransfer {
  enum class Kind : std::uint8_t {
    // The response confirms the debit. The funds arrive shortly afterwards, or return if the target
    // cluster refuses them.
    kBetweenClusters,
    // Between a main account and its sub-accounts. Needs a key of the main account.
    kBetweenAccounts,
    kToFuturesWallet,
    kFromFuturesWallet,
  };

  Kind kind = Kind::kBetweenClusters;
  std::string asset = {};  // such as "USDT"
  Decimal amount = {};     // positive
  // For the first two kinds: the cluster that debits the amount, as in Balance::cluster. Empty: the
  // cluster of ClientOptions::nodes or, with a Coordinator, the custody cluster.
  std::string cluster = {};
  std::string to_cluster = {};  // for kBetweenClusters
  // For kBetweenAccounts. 0: the main account.
  std::uint64_t from_account = 0;
  std::uint64_t to_account = 0;
  RequestId request_id = {};  // like NewOrder::request_id
};

}  // namespace lockstep::sdk
