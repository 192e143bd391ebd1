// The commands for custody terms, addresses, deposits and internal transfers.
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
  RejectReason ListWithdrawalAddress(std::span<const std::byte> command);
  RejectReason CreditDeposit(std::span<const std::byte> command);
  RejectReason InternalTransfer(std::span<const std::byte> command);

 private:
  // Returns null for a network without terms.
  [[nodiscard]] const AddressPool* FindPool(const NetworkName& network) const;
  // The account to which a deposit address was assigned; 0: none.
  [[nodiscard]] std::uint64_t OwnerOf(const PaymentAddress& address) const;
};

}  // namespace lockstep
