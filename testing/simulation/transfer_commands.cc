#include "testing/simulation/transfer_commands.h"

#include <algorithm>
#include <string_view>

#include "lockstep_sbe/TransferBack.h"
#include "lockstep_sbe/TransferDone.h"
#include "lockstep_sbe/TransferIn.h"
#include "lockstep_sbe/TransferOut.h"

namespace lockstep::simulation {

Command MakeTransferOut(std::uint64_t account, std::uint32_t asset, std::int64_t amount,
                        const std::string& target) {
  return Make<sbe::TransferOut>([&](sbe::TransferOut& codec) {
    codec.header().account(account);
    codec.amount(amount).asset(asset).mayBeLess(1).putTarget(target);
  });
}

Command MakeTransferIn(const TransferBook::Transfer& transfer, const Asset& asset,
                       std::uint64_t settled, const std::string& source) {
  return Make<sbe::TransferIn>([&](sbe::TransferIn& codec) {
    codec.targetAccount(transfer.account).amount(transfer.amount).number(transfer.number);
    codec.settled(settled).asset(asset.id).assetScale(asset.scale);
    codec.accountStatus(sbe::AccountStatus::ACTIVE);
    std::ranges::copy(std::string_view(asset.name), codec.assetName());
    codec.putSource(source);
  });
}

Command MakeTransferDone(std::uint64_t number, const std::string& target) {
  return Make<sbe::TransferDone>(
      [&](sbe::TransferDone& codec) { codec.number(number).putTarget(target); });
}

Command MakeTransferBack(std::uint64_t number, const std::string& target) {
  return Make<sbe::TransferBack>(
      [&](sbe::TransferBack& codec) { codec.number(number).putTarget(target); });
}

}  // namespace lockstep::simulation
