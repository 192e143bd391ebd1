// Checks a customer's transfer on the binary port. The engine knows neither the partition map nor
// who owns an account, so it relies on these checks.
//
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "auth/key_store.h"
#include "base/strong_id.h"
#include "client/routing/partition_view.h"

namespace lockstep {

struct TransferSender {
  AccountId account;
  std::uint32_t permissions;
  const KeyStore& keys;
  const PartitionView* partition;  // null: there are no other clusters
};

// Returns why the sender may not send this TransferOut or InternalTransfer. Otherwise fills in the
// fields that belong to the gateway, and returns an empty text. Requires a checked shape.
//
// If a transfer names a wrong cluster or another user's account, this clears its target. The engine
// then rejects the transfer, unless it is a duplicate of a request that was valid at the time.
[[nodiscard]] std::string_view AdmitCustomerTransfer(std::span<std::byte> command,
                                                     const TransferSender& sender);

// The account for the header of an admitted InternalTransfer.
[[nodiscard]] AccountId PayerOfInternalTransfer(std::span<const std::byte> command);

}  // namespace lockstep
