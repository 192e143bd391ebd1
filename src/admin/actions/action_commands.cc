#include "admin/actions/action_commands.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <utility>

#include "base/strong_id.h"
#include "protocol/commands.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"
#include "protocol/symbol_limits.h"
#include "protocol/symbol_parts.h"
#include "protocol/text/transfer_list.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

constexpr std::size_t kNameBytes = 16;

// The buffer is zeroed, so the name needs no padding.
void PutName(char* to, const std::string& name) {
  std::copy_n(name.data(), std::min(name.size(), kNameBytes), to);
}

template <class Codec>
void PutRules(Codec& codec, const SymbolRules& rules) {
  const FilterInfo& from = rules.filters;
  codec.makerFeePpm(rules.maker_fee_ppm).takerFeePpm(rules.taker_fee_ppm);
  codec.filters()
      .minPrice(from.min_price)
      .maxPrice(from.max_price)
      .tickMultiple(from.tick_multiple)
      .minQuantity(from.min_quantity)
      .maxQuantity(from.max_quantity)
      .lotMultiple(from.lot_multiple)
      .minNotional(from.min_notional)
      .maxNotional(from.max_notional)
      .bidMultiplierUpPpm(from.bid_multiplier_up_ppm)
      .bidMultiplierDownPpm(from.bid_multiplier_down_ppm)
      .askMultiplierUpPpm(from.ask_multiplier_up_ppm)
      .askMultiplierDownPpm(from.ask_multiplier_down_ppm)
      .maxOpenOrders(from.max_open_orders)
      .priceRangePpm(from.price_range_ppm);
}

}  // namespace

bool AdminCommand::AppendRecord(std::span<const std::byte> record) {
  if (size_ + 1 + record.size() > buffer_.size()) {
    return false;
  }
  buffer_[size_] = static_cast<std::byte>(record.size());
  std::ranges::copy(record, std::span(buffer_).subspan(size_ + 1).begin());
  size_ += 1 + record.size();
  return true;
}

AdminCommand AdminCommand::CreateAsset(const AssetInfo& asset, const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::CreateAsset>(id);
  codec.asset(asset.id.value()).scale(static_cast<std::uint8_t>(asset.scale));
  PutName(codec.name(), asset.name);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::CreateSymbol(const NewSymbol& symbol, const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::CreateSymbol>(id);
  codec.symbol(symbol.id.value());
  codec.baseAsset(symbol.base->id.value()).quoteAsset(symbol.quote->id.value());
  codec.priceScale(symbol.price_scale).quantityScale(symbol.quantity_scale);
  codec.status(symbol.status);
  PutRules(codec, symbol.rules);
  PutName(codec.name(), symbol.name);
  PutLimits(codec, symbol.rules.filters.limits);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::SetSymbolStatus(SymbolId symbol, sbe::TradingStatus::Value status,
                                           const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::SetSymbolStatus>(id);
  codec.symbol(symbol.value()).status(status);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::SetSymbolRules(SymbolId symbol, const SymbolRules& rules,
                                          const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::SetSymbolRules>(id);
  codec.symbol(symbol.value());
  PutRules(codec, rules);
  PutLimits(codec, rules.filters.limits);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::CreateAccount(AccountId account, const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::CreateAccount>(id);
  codec.newAccount(account.value());
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::SetAccountStatus(AccountId account, sbe::AccountStatus::Value status,
                                            const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::SetAccountStatus>(id);
  codec.targetAccount(account.value()).status(status);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::SetFeeTier(const FeeTierInfo& tier, const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::SetFeeTier>(id);
  codec.volume(tier.volume).asset(tier.asset.id.value()).tier(static_cast<std::uint8_t>(tier.tier));
  codec.makerFeePpm(tier.maker_fee_ppm).takerFeePpm(tier.taker_fee_ppm);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::SetAccountFees(AccountId account, const AccountFees& fees,
                                          const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::SetAccountTerms>(id);
  codec.targetAccount(account.value());
  codec.term(fees.of_futures ? sbe::AccountTerm::FUTURES_FEES : sbe::AccountTerm::FEES);
  codec.makerFeePpm(fees.maker_ppm).takerFeePpm(fees.taker_ppm);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::SetTradeGroup(AccountId account, std::uint32_t group,
                                         const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::SetAccountTerms>(id);
  codec.targetAccount(account.value()).tradeGroup(group).term(sbe::AccountTerm::TRADE_GROUP);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::SetAccountTerm(AccountId account, sbe::AccountTerm::Value term,
                                          const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::SetAccountTerms>(id);
  codec.targetAccount(account.value()).term(term);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::SetContract(const ContractRequest& contract, const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::SetContract>(id);
  codec.firstMark(contract.first_mark).fundAccount(contract.fund).symbol(contract.symbol.value());
  codec.fundingInterest(contract.interest).fundingCap(contract.cap).fundingHours(contract.hours);
  codec.liquidationFeePpm(contract.liquidation_fee_ppm);
  codec.putTiers(reinterpret_cast<const char*>(contract.tiers.data()));
  codec.putFeeds(reinterpret_cast<const char*>(contract.feeds.data()));
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::Delist(SymbolId symbol, const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::DelistContract>(id);
  codec.symbol(symbol.value());
  command.End(codec);
  return command;
}

template <class Codec>
AdminCommand AdminCommand::AdjustBalance(const BalanceAdjustment& adjustment, const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<Codec>(id);
  codec.targetAccount(adjustment.account.value()).amount(adjustment.amount);
  codec.source(adjustment.source).number(adjustment.number).asset(adjustment.asset->id.value());
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::Deposit(const BalanceAdjustment& adjustment, const RequestId& id) {
  return AdjustBalance<sbe::Deposit>(adjustment, id);
}

AdminCommand AdminCommand::Withdraw(const BalanceAdjustment& adjustment, const RequestId& id) {
  return AdjustBalance<sbe::Withdraw>(adjustment, id);
}

AdminCommand AdminCommand::TransferOut(const AssetInfo& asset, std::int64_t amount,
                                       const std::string& target, std::uint32_t rules,
                                       const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::TransferOut>(id);
  codec.amount(amount).asset(asset.id.value());
  if (rules >= kRulesOfTimelines) {
    codec.reserved8(std::to_underlying(TransferStarter::kOperator));
  }
  codec.putTarget(target);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::TransferIn(const std::string& source, const ListedTransfer& transfer,
                                      std::uint64_t settled, const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::TransferIn>(id);
  codec.targetAccount(transfer.account).amount(transfer.amount).number(transfer.number);
  codec.settled(settled).asset(transfer.asset);
  codec.assetScale(static_cast<std::uint8_t>(transfer.asset_scale));
  codec.accountStatus(transfer.is_disabled ? sbe::AccountStatus::DISABLED
                                           : sbe::AccountStatus::ACTIVE);
  PutName(codec.assetName(), transfer.asset_name);
  codec.putSource(source);
  command.End(codec);
  return command;
}

template <class Codec>
AdminCommand AdminCommand::End(const std::string& target, std::uint64_t number,
                               const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<Codec>(id);
  codec.number(number);
  codec.putTarget(target);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::EndTransfer(const std::string& target, std::uint64_t number,
                                       bool was_credited, const RequestId& id) {
  return was_credited ? End<sbe::TransferDone>(target, number, id)
                      : End<sbe::TransferBack>(target, number, id);
}

AdminCommand AdminCommand::MoveSymbol(const MigrationStepRequest& step, const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::MoveSymbol>(id);
  codec.number(step.number).hash(step.hash).parts(step.parts).symbol(step.symbol).step(step.step);
  codec.putCluster(step.cluster);
  command.End(codec);
  return command;
}

AdminCommand AdminCommand::ImportPart(const ImportRequest& import, std::span<const std::byte> part,
                                      const RequestId& id) {
  AdminCommand command;
  const auto* const bytes = reinterpret_cast<const char*>(part.data());
  const SymbolPartKind kind = KindOfPart(part);
  if (kind == SymbolPartKind::kRequest || kind == SymbolPartKind::kHistory) {
    auto codec = command.Begin<sbe::ImportAhead>(id);
    codec.symbol(import.symbol).copier(import.copier).putPart(bytes);
    command.End(codec);
  } else {
    auto codec = command.Begin<sbe::ImportChunk>(id);
    codec.number(import.number).symbol(import.symbol).copier(import.copier).putPart(bytes);
    command.End(codec);
  }
  return command;
}

AdminCommand AdminCommand::CancelAll(const RequestId& id) {
  AdminCommand command;
  auto codec = command.Begin<sbe::CancelAll>(id);
  codec.reason(sbe::EndReason::CANCEL_ALL);
  command.End(codec);
  return command;
}

}  // namespace lockstep
