// docs/reference/matching.md, "Shares", since rules 9.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"
#include "testing/model/futures_state.h"
#include "testing/model/model_engine.h"
#include "testing/model/session_state.h"
#include "testing/model/state.h"

namespace lockstep::model {
namespace {

constexpr std::size_t kAlwaysAllowed = 64;
// Marks the holder of a result in the reserve for closing orders.
constexpr std::uint64_t kClosingHolder = std::uint64_t{1} << 63U;
constexpr std::uint64_t kOperatorsHolder = kClosingHolder;

std::size_t PartWithout(std::size_t size, std::size_t one_in) {
  return size <= kAlwaysAllowed ? size : std::max(kAlwaysAllowed, size - size / one_in);
}

bool FitsShare(std::size_t held, std::size_t used, std::size_t part) {
  if (used > part) {
    return false;
  }
  const std::size_t free = part - used;
  return part == 0 || held <= std::max(kAlwaysAllowed, 2 * free * free / part);
}

}  // namespace

void ModelEngine::LearnOwner(std::uint64_t account, std::uint64_t owner) {
  if (rules_ >= 9 && accounts_.contains(account) && owner != 0 && owner != account) {
    owners_.emplace(account, owner);
  }
}

bool ModelEngine::IsOfSender(std::uint64_t account) const {
  const auto customer = [this](std::uint64_t id) {
    return owners_.contains(id) ? owners_.at(id) : id;
  };
  return customer(account) == customer(context_.account);
}

bool ModelEngine::IsSenderFunded() const {
  const auto account = accounts_.find(context_.account);
  if (account == accounts_.end()) {
    return false;
  }
  bool is_funded = std::ranges::any_of(account->second.balances, [](const auto& entry) {
    return entry.second.free != 0 || entry.second.locked != 0;
  });
  if (const auto wallet = futures_.wallets.find(context_.account);
      wallet != futures_.wallets.end()) {
    is_funded = is_funded || wallet->second.balance > 0;
    for (const ContractAccount& held : wallet->second.contract_accounts) {
      is_funded = is_funded || held.positions[0].lots != 0 || held.positions[1].lots != 0;
    }
  }
  return is_funded;
}

bool ModelEngine::HasRoomForSession(bool is_drop_copy) const {
  const std::size_t used = sessions_.sessions.size() + 1;
  if (rules_ < 9) {
    return used <= limits_.max_accounts;
  }
  std::size_t held = 1;
  for (const DurableSession& session : sessions_.sessions) {
    const bool counts = is_drop_copy || (session.options & kSessionIsDropCopy) == 0;
    held += counts && IsOfSender(session.account) ? 1U : 0U;
  }
  return FitsShare(held, used, PartWithout(limits_.max_accounts, IsSenderFunded() ? 32 : 8));
}

bool ModelEngine::HasRoomForLinkedAccount() const {
  return accounts_.size() < PartWithout(limits_.max_accounts, 8);
}

bool ModelEngine::HasRoomForOrders(std::size_t wanted) const {
  const std::size_t used = AllOpenOrders() + wanted;
  if (rules_ < 9) {
    return used <= limits_.max_orders;
  }
  std::size_t held = wanted;
  for (const auto& [symbol_id, symbol] : symbols_) {
    for (const auto& [id, order] : symbol.orders) {
      held += IsOfSender(order.account) ? 1U : 0U;
    }
  }
  return FitsShare(held, used, PartWithout(limits_.max_orders, IsSenderFunded() ? 32 : 8));
}

bool ModelEngine::HasPlaceInQueue(std::size_t queued, std::uint8_t starter) const {
  std::size_t held = 0;
  for (const PeerCluster& cluster : clusters_) {
    for (const auto& [number, transfer] : cluster.open) {
      held += IsOfSender(transfer.account) ? 1U : 0U;
    }
  }
  return rules_ < 10 || starter == 1 ||
         (starter == 2 ? held < 64 || held + queued < 2'048 : held < 4 || held + queued < 1'024);
}

bool ModelEngine::IsOperatorsCommand(std::span<const std::byte> command) const {
  switch (context_.template_id) {
    case sbe::TransferIn::SBE_TEMPLATE_ID:
    case sbe::TransferDone::SBE_TEMPLATE_ID:
    case sbe::TransferBack::SBE_TEMPLATE_ID:
      return false;
    case sbe::AdvanceWithdrawal::SBE_TEMPLATE_ID:
      return Decode<sbe::AdvanceWithdrawal>(command).stateRaw() != sbe::PaymentState::CANCELED;
    case sbe::ListWithdrawalAddress::SBE_TEMPLATE_ID:
      return TargetAccountOf(command) != context_.account;
    default:
      return RowOf(context_.template_id).senders.customer == 0;
  }
}

std::optional<std::uint64_t> ModelEngine::FindHolder(std::size_t slots,
                                                     std::span<const std::byte> command) {
  if (rules_ < 9) {
    return FindCapacity(slots) ? std::optional(HolderOfRequest()) : std::nullopt;
  }
  std::size_t used = slots;
  std::size_t unfunded = slots;
  std::size_t held = slots;
  std::size_t closing = slots;
  const auto count = [&](std::uint64_t holder, std::size_t results) {
    used += results;
    unfunded += holder == 0 ? results : 0;
    held += IsOfSender(holder) ? results : 0;
    closing += IsOfSender(holder ^ kClosingHolder) ? results : 0;
  };
  for (const auto& [key, request] : requests_) {
    count(request.holder.value_or(kOperatorsHolder), 1);
  }
  for (const auto& [key, series] : series_) {
    for (const auto& [block, holder] : series.blocks) {
      count(holder, 8);
    }
  }
  const std::size_t size = limits_.max_requests;
  const std::size_t part = PartWithout(size, 32);
  const bool is_funded = IsSenderFunded();
  if (is_funded ? FitsShare(held, used, part)
                : used <= part && unfunded <= std::max(kAlwaysAllowed, size / 8)) {
    return is_funded ? context_.account : 0;
  }
  if (IsOperatorsCommand(command) && used <= size) {
    return kOperatorsHolder;
  }
  if (IsClosingOrder(command) &&
      FitsShare(closing, used > part ? used - part : 0, PartWithout(size, 64) - part)) {
    return context_.account | kClosingHolder;
  }
  return std::nullopt;
}

void ModelEngine::ApplyWithoutSlot(std::span<const std::byte> command) {
  constexpr std::uint16_t kRepeatable[] = {
      sbe::CancelOrder::SBE_TEMPLATE_ID, sbe::CancelOrderList::SBE_TEMPLATE_ID,
      sbe::CancelAll::SBE_TEMPLATE_ID,   sbe::CancelAllAfter::SBE_TEMPLATE_ID,
      sbe::PostPrice::SBE_TEMPLATE_ID,   sbe::AdvanceWithdrawal::SBE_TEMPLATE_ID,
      sbe::TransferIn::SBE_TEMPLATE_ID,  sbe::TransferDone::SBE_TEMPLATE_ID,
      sbe::TransferBack::SBE_TEMPLATE_ID};
  if (rules_ < 9 || IsOperatorsCommand(command) ||
      (IsSenderFunded() && std::ranges::count(kRepeatable, context_.template_id) == 0)) {
    return Reject(sbe::RejectReason::REQUEST_TABLE_FULL);
  }
  static_cast<void>(Execute(command));
}

}  // namespace lockstep::model
