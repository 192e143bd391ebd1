#include "gateway/funding/customer_transfers.h"

#include "lockstep_sbe/InternalTransfer.h"
#include "lockstep_sbe/TransferOut.h"
#include "protocol/entry.h"
#include "protocol/permissions.h"

namespace lockstep {
namespace {

std::string_view AdmitTransferOut(std::span<std::byte> command, const PartitionView* partition) {
  auto transfer = Decode<sbe::TransferOut>(command);
  transfer.reserved8(0);  // the operators' mark
  const std::string_view target = transfer.getTargetAsStringView();
  const auto state = partition == nullptr ? nullptr : partition->state();
  // No Coordinator would complete such a transfer.
  if (state == nullptr || target == partition->own() ||
      state->map().FindCluster(target) == nullptr) {
    return "the target is not another cluster of the partition map";
  }
  return {};
}

std::string_view AdmitInternalTransfer(std::span<std::byte> command, const TransferSender& sender) {
  auto transfer = Decode<sbe::InternalTransfer>(command);
  transfer.owner(sender.account.value());
  if (transfer.targetAccount() == 0) {
    transfer.targetAccount(sender.account.value());
  }
  for (const AccountId party :
       {sender.account, PayerOfInternalTransfer(command), AccountId(transfer.targetAccount())}) {
    if (sender.keys.MainAccountOf(party) != sender.account) {
      return "only a main account may transfer, between its own accounts";
    }
  }
  return {};
}

}  // namespace

std::string_view AdmitCustomerTransfer(std::span<std::byte> command, const TransferSender& sender) {
  if ((sender.permissions & kPermissionTransfer) == 0) {
    return "this key lacks the TRANSFER permission";
  }
  return ReadMessageHeader(command).template_id == sbe::TransferOut::sbeTemplateId()
             ? AdmitTransferOut(command, sender.partition)
             : AdmitInternalTransfer(command, sender);
}

AccountId PayerOfInternalTransfer(std::span<const std::byte> command) {
  const auto transfer = Decode<sbe::InternalTransfer>(command);
  return AccountId(transfer.reserved() != 0 ? transfer.reserved() : transfer.owner());
}

}  // namespace lockstep
