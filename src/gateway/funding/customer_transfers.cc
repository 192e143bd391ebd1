#include "gateway/funding/customer_transfers.h"

#include "lockstep_sbe/InternalTransfer.h"
#include "lockstep_sbe/TransferOut.h"
#include "protocol/entry.h"
#include "protocol/permissions.h"

namespace lockstep {
namespace {

void CompleteTransferOut(std::span<std::byte> command, const PartitionView* partition) {
  Decode<sbe::TransferOut>(command).reserved8(0);  // the operators' mark
  const std::string_view target = Decode<sbe::TransferOut>(command).getTargetAsStringView();
  const auto state = partition == nullptr ? nullptr : partition->state();
  // No Coordinator would complete such a transfer.
  if (state == nullptr || target == partition->own() ||
      state->map().FindCluster(target) == nullptr) {
    Decode<sbe::TransferOut>(command).putTarget("", 0);
  }
}

void CompleteInternalTransfer(std::span<std::byte> command, const TransferSender& sender) {
  auto transfer = Decode<sbe::InternalTransfer>(command);
  const AccountId owner = sender.keys.MainAccountOf(sender.account);
  transfer.owner(owner.value());
  if (transfer.targetAccount() == 0) {
    transfer.targetAccount(owner.value());
  }
  if (owner != sender.account ||
      sender.keys.MainAccountOf(PayerOfInternalTransfer(command)) != owner ||
      sender.keys.MainAccountOf(AccountId(transfer.targetAccount())) != owner) {
    transfer.targetAccount(0).amount(0);
    transfer.reserved(owner == sender.account ? 0
                                              : static_cast<std::uint32_t>(sender.account.value()));
  }
}

}  // namespace

std::string_view AdmitCustomerTransfer(std::span<std::byte> command, const TransferSender& sender) {
  if ((sender.permissions & kPermissionTransfer) == 0) {
    return "this key lacks the TRANSFER permission";
  }
  if (ReadMessageHeader(command).template_id == sbe::TransferOut::sbeTemplateId()) {
    CompleteTransferOut(command, sender.partition);
  } else {
    CompleteInternalTransfer(command, sender);
  }
  return {};
}

AccountId PayerOfInternalTransfer(std::span<const std::byte> command) {
  const auto transfer = Decode<sbe::InternalTransfer>(command);
  return AccountId(transfer.reserved() != 0 ? transfer.reserved() : transfer.owner());
}

}  // namespace lockstep
