// The commands for custody terms, addresses and internal transfers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/commands/payment_handler.h"

namespace lockstep {

class CustodyCommands : public PaymentHandler {
 public:
  using PaymentHandler::PaymentHandler;

  RejectReason SetTerms(std::span<const std::byte> command);
  RejectReason AddDepositAddress(std::span<const std::byte> command);
  RejectReason AssignDepositAddress(std::span<const std::byte> command);
  RejectReason ChangeDepositAddress(std::span<const std::byte> command);
  RejectReason ListWithdrawalAddress(std::span<const std::byte> command);
  RejectReason InternalTransfer(std::span<const std::byte> command);

 private:
  // Returns null for a network without terms.
  [[nodiscard]] const AddressPool* FindPool(const NetworkName& network) const;
};

}  // namespace lockstep
