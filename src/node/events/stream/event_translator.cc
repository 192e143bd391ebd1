#include "node/events/stream/event_translator.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/strong_id.h"
#include "engine/book/records.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/Posting.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/rules.h"
#include "protocol/text/text.h"

namespace lockstep {
namespace {

constexpr int kFeeRateScale = 6;
constexpr std::uint32_t kFuturesWallet = 0;

// Whether the cluster has the symbol's orders and their funds.
bool OwnsSymbol(const sbe::MoveReport& report) {
  return report.role() != sbe::SymbolRole::AWAY && report.role() != sbe::SymbolRole::COMING;
}

}  // namespace

bool EventTranslator::Reads(std::uint16_t template_id) {
  switch (template_id) {
    case sbe::AccountDefinition::sbeTemplateId():
    case sbe::AssetDefinition::sbeTemplateId():
    case sbe::BalanceUpdate::sbeTemplateId():
    case sbe::ContractDefinition::sbeTemplateId():
    case sbe::ExecutionReport::sbeTemplateId():
    case sbe::HoldingUpdate::sbeTemplateId():
    case sbe::MoveReport::sbeTemplateId():
    case sbe::PaymentReport::sbeTemplateId():
    case sbe::Posting::sbeTemplateId():
    case sbe::RulesActivated::sbeTemplateId():
    case sbe::SymbolDefinition::sbeTemplateId():
      return true;
    default:
      return false;
  }
}

bool EventTranslator::IsAction(std::span<const std::byte> command) {
  if (command.size() < kMessageHeaderBytes + sbe::CommandHeader::encodedLength()) {
    return false;
  }
  const std::uint16_t id = ReadMessageHeader(command).template_id;
  const CommandRow& row = RowOf(id);
  // The others are orders, or copy data between clusters.
  return id == sbe::MoveSymbol::sbeTemplateId() ||
         (row.senders.operators != 0 && row.family != CommandFamily::kOrder &&
          row.family != CommandFamily::kTransfer && row.family != CommandFamily::kMigration &&
          id != sbe::CopyTerm::sbeTemplateId());
}

void EventTranslator::Learn(std::span<const std::byte> event) {
  reference_.Apply(event);
  if (ReadMessageHeader(event).template_id == sbe::MoveReport::sbeTemplateId()) {
    const auto report = Decode<sbe::MoveReport>(event);
    has_symbol_[report.symbol()] = OwnsSymbol(report);
  }
}

void EventTranslator::Begin(const EngineView& view, std::string& frames) {
  view_ = &view;
  frames_ = &frames;
  event_.position = view.log_position();
  event_.time_ns = view.time_ns();
}

void EventTranslator::Translate(std::span<const std::byte> event) {
  switch (ReadMessageHeader(event).template_id) {
    case sbe::ExecutionReport::sbeTemplateId():
      return OnReport(event);
    case sbe::HoldingUpdate::sbeTemplateId():
      return OnPosition(event);
    case sbe::PaymentReport::sbeTemplateId():
      return OnPayment(event);
    case sbe::Posting::sbeTemplateId():
      return OnPosting(event);
    case sbe::MoveReport::sbeTemplateId():
      return OnMigration(event);
    case sbe::BalanceUpdate::sbeTemplateId():
      if (auto update = Decode<sbe::BalanceUpdate>(event); update.alreadyApplied() == 0) {
        touched_.push_back({update.header().account(), update.asset()});
      }
      return;
    case sbe::AccountDefinition::sbeTemplateId(): {
      const auto account = Decode<sbe::AccountDefinition>(event);
      return Write(
          sdk::events::Account{.account = account.targetAccount(),
                               .is_frozen = account.status() != sbe::AccountStatus::ACTIVE});
    }
    case sbe::AssetDefinition::sbeTemplateId():
      reference_.Apply(event);
      return WriteAsset(AssetOf(Decode<sbe::AssetDefinition>(event).asset()));
    case sbe::SymbolDefinition::sbeTemplateId():
    case sbe::ContractDefinition::sbeTemplateId():
      reference_.Apply(event);
      if (const SymbolInfo* const symbol = reference_.FindSymbol(
              SymbolId(Decode<sbe::SymbolDefinition>(event).header().symbol()))) {
        WriteSymbol(*symbol);
      }
      return;
    default:
      reference_.Apply(event);
  }
}

void EventTranslator::OnReport(std::span<const std::byte> event) {
  auto report = Decode<sbe::ExecutionReport>(event);
  const SymbolInfo& symbol = *reference_.FindSymbol(SymbolId(report.header().symbol()));
  const std::uint64_t account = report.header().account();
  const OrderAttributes attributes = AttributesOf(event, 2);
  const auto change = static_cast<sdk::events::OrderChange>(report.execTypeRaw());
  const auto side = static_cast<sdk::Side>(report.sideRaw());
  Write(sdk::events::Order{
      .account = account,
      .customer = view_->CustomerOf(account),
      .order_id = report.orderId(),
      .version = report.executionId(),
      .list_id = attributes.list_id,
      .created_ns = report.createdNs(),
      .price = {IsMarketType(report.orderTypeRaw()) ? 0 : report.price(), symbol.price_scale},
      .stop_price = {attributes.stop_price, symbol.price_scale},
      .quantity = {report.quantity(), symbol.quantity_scale},
      .open_quantity = {report.leavesQuantity(), symbol.quantity_scale},
      .executed_quantity = {report.cumulativeQuantity(), symbol.quantity_scale},
      .executed_quote = {report.cumulativeQuote(), symbol.quote.scale},
      .change = change,
      .status = static_cast<sdk::OrderStatus>(report.orderStatusRaw()),
      .side = side,
      .order_type = static_cast<sdk::OrderType>(report.orderTypeRaw()),
      .time_in_force = attributes.expires_s != 0
                           ? sdk::TimeInForce::kGoodTillDate
                           : static_cast<sdk::TimeInForce>(report.timeInForceRaw()),
      .is_liquidation = attributes.is_forced != 0,
      .symbol = symbol.name,
      .client_order_id = std::string(report.getClientOrderIdAsStringView()),
      .reason = sbe::EndReason::c_str(report.endReason())});
  using enum sdk::events::OrderChange;
  if (change == kTrade) {
    OnFill(report, symbol);
  }
  if (symbol.perpetual || change == kStatus) {
    return;
  }
  // The orders of a list may share a lock.
  const bool moves_both = change == kTrade || change == kTradePrevention || attributes.list_id != 0;
  if (moves_both || side == sdk::Side::kSell) {
    touched_.push_back({account, symbol.base.id.value()});
  }
  if (moves_both || side == sdk::Side::kBuy) {
    touched_.push_back({account, symbol.quote.id.value()});
  }
}

void EventTranslator::OnFill(sbe::ExecutionReport& report, const SymbolInfo& symbol) {
  const std::uint64_t account = report.header().account();
  const AssetInfo& fee_asset = AssetOf(report.feeAsset());
  if (report.side() == sbe::Side::BUY) {
    trade_.buyer = account;
    trade_.buyer_customer = view_->CustomerOf(account);
    trade_.buy_order_id = report.orderId();
    trade_.buyer_fee = {report.fee(), fee_asset.scale};
    trade_.buyer_fee_asset = fee_asset.name;
    trade_.quote_quantity = {report.lastQuote(), symbol.quote.scale};
  } else {
    trade_.seller = account;
    trade_.seller_customer = view_->CustomerOf(account);
    trade_.sell_order_id = report.orderId();
    trade_.seller_fee = {report.fee(), fee_asset.scale};
    trade_.seller_fee_asset = fee_asset.name;
  }
  if (report.liquidity() == sbe::Liquidity::TAKER) {
    trade_.trade_id = report.tradeId();
    trade_.price = {report.lastPrice(), symbol.price_scale};
    trade_.quantity = {report.lastQuantity(), symbol.quantity_scale};
    trade_.taker_side = static_cast<sdk::Side>(report.sideRaw());
    trade_.symbol = symbol.name;
    Write(trade_);
  }
}

void EventTranslator::OnPosition(std::span<const std::byte> event) {
  auto update = Decode<sbe::HoldingUpdate>(event);
  const std::uint64_t account = update.header().account();
  if (update.change() != sbe::HoldingChange::NONE) {
    touched_.push_back({account, kFuturesWallet});
  }
  const SymbolInfo* const symbol = reference_.FindSymbol(SymbolId(update.header().symbol()));
  // The response to a setting repeats its command's side, which need not be that of a position.
  const bool is_short = update.side() == sbe::HoldingSide::SHORT;
  if (symbol == nullptr || (is_short && update.isHedged() == 0)) {
    return;
  }
  const int scale = symbol->quote.scale;
  using enum sdk::HoldingSide;
  const auto hedged_side = is_short ? kShort : kLong;
  Write(sdk::events::Position{.account = account,
                              .trade_id = update.tradeId(),
                              .leverage = update.leverage(),
                              .quantity = {update.quantity(), symbol->quantity_scale},
                              .cost = {update.cost(), scale},
                              .isolated_margin = {update.isolatedMargin(), scale},
                              .realised_pnl = {update.profit(), scale},
                              .funding = {update.funding(), scale},
                              .amount = {update.amount(), scale},
                              .side = update.isHedged() != 0 ? hedged_side : kBoth,
                              .is_isolated = update.isIsolated() != 0,
                              .symbol = symbol->name,
                              .change = sbe::HoldingChange::c_str(update.change())});
}

void EventTranslator::OnPayment(std::span<const std::byte> event) {
  auto report = Decode<sbe::PaymentReport>(event);
  if (report.isRepeat() != 0) {
    return;
  }
  const AssetInfo& asset = AssetOf(report.asset());
  sdk::events::Payment payment;
  payment.account = report.header().account();
  payment.payment_id = report.paymentId();
  payment.receiver = report.kind() == sbe::PaymentKind::INTERNAL ? report.counterparty() : 0;
  payment.amount = {report.amount(), asset.scale};
  payment.fee = {report.fee(), asset.scale};
  payment.asset = asset.name;
  payment.kind = sbe::PaymentKind::c_str(report.kind());
  payment.state = sbe::PaymentState::c_str(report.state());
  payment.network = report.getNetworkAsStringView();
  payment.address = report.getAddressAsStringView();
  payment.tag = report.getTagAsStringView();
  payment.client_id = report.getClientIdAsStringView();
  payment.external_id = report.getExternalIdAsStringView();
  Write(std::move(payment));
}

void EventTranslator::OnPosting(std::span<const std::byte> event) {
  auto posting = Decode<sbe::Posting>(event);
  const std::uint64_t account = posting.header().account();
  const AssetInfo& asset = AssetOf(posting.asset());
  if (posting.book() == sbe::LedgerBook::SPOT) {
    touched_.push_back({account, posting.asset()});
  } else if (posting.book() == sbe::LedgerBook::FUTURES) {
    touched_.push_back({account, kFuturesWallet});
  }
  Write(sdk::events::Posting{.account = account,
                             .reference = posting.reference(),
                             .amount = {posting.amount(), asset.scale},
                             .asset = asset.name,
                             .book = sbe::LedgerBook::c_str(posting.book()),
                             .counter_book = sbe::LedgerBook::c_str(posting.counterBook()),
                             .reason = sbe::LedgerReason::c_str(posting.reason()),
                             .note = std::string(posting.getNoteAsStringView())});
}

void EventTranslator::OnMigration(std::span<const std::byte> event) {
  auto report = Decode<sbe::MoveReport>(event);
  const bool has_symbol = OwnsSymbol(report);
  bool& known = has_symbol_.try_emplace(report.symbol(), has_symbol).first->second;
  const bool has_migrated = std::exchange(known, has_symbol) != has_symbol;
  const SymbolInfo* const symbol = reference_.FindSymbol(SymbolId(report.symbol()));
  if (symbol == nullptr) {
    return;
  }
  if (has_migrated) {
    Write(sdk::events::Migration{.number = report.number(),
                                 .has_left = !has_symbol,
                                 .symbol = symbol->name,
                                 .cluster = std::string(report.getClusterAsStringView())});
  }
  if (has_migrated && has_symbol) {
    arrivals_.push_back(report.symbol());
  }
  // Without postings, no event names the accounts whose locked funds migrate.
  if (reference_.rules() < kRulesOfCustody &&
      (has_migrated || report.role() == sbe::SymbolRole::AWAY)) {
    for (std::uint32_t index = 0; index < view_->account_count(); ++index) {
      touched_.push_back({view_->AccountAt(index).id, symbol->base.id.value()});
      touched_.push_back({view_->AccountAt(index).id, symbol->quote.id.value()});
    }
  }
}

void EventTranslator::WriteAction(std::span<const std::byte> command, std::string_view result) {
  const std::string text = ToText(command);
  Write(sdk::events::Action{
      .account = FieldAt<std::uint64_t>(command, sbe::CommandHeader::accountEncodingOffset()),
      .action = text.substr(0, text.find(' ')),
      .result = std::string(result),
      .command = text});
}

void EventTranslator::WriteDefinitions() {
  for (const auto& [id, asset] : reference_.assets()) {
    WriteAsset(asset);
  }
  for (const auto& [id, symbol] : reference_.symbols()) {
    WriteSymbol(symbol);
  }
}

void EventTranslator::WriteFunds(const EngineView::AccountRow& account) {
  Write(sdk::events::Account{.account = account.id, .is_frozen = account.is_frozen});
  WriteBalance({account.id, kFuturesWallet}, true);
  for (const auto& [id, asset] : reference_.assets()) {
    WriteBalance({account.id, id.value()}, true);
  }
}

void EventTranslator::Finish() {
  std::ranges::sort(touched_);
  touched_.erase(std::ranges::unique(touched_).begin(), touched_.end());
  for (const BalanceKey& key : touched_) {
    WriteBalance(key, false);
  }
  touched_.clear();
}

void EventTranslator::WriteAsset(const AssetInfo& asset) {
  Write(sdk::events::Asset{
      .asset_id = asset.id.value(), .decimals = asset.scale, .asset = asset.name});
}

void EventTranslator::WriteSymbol(const SymbolInfo& symbol) {
  Write(sdk::events::Symbol{.maker_fee = {symbol.maker_fee_ppm, kFeeRateScale},
                            .taker_fee = {symbol.taker_fee_ppm, kFeeRateScale},
                            .is_perpetual = symbol.perpetual.has_value(),
                            .symbol = symbol.name,
                            .base_asset = symbol.base.name,
                            .quote_asset = symbol.quote.name,
                            .status = sbe::TradingStatus::c_str(symbol.status)});
}

void EventTranslator::WriteBalance(const BalanceKey& key, bool omits_zero) {
  const bool is_futures = key.asset == kFuturesWallet;
  const EngineView::Funds funds =
      is_futures ? view_->FuturesFunds(key.account) : view_->SpotFunds(key.account, key.asset);
  if (omits_zero && (funds.free | funds.locked) == 0) {
    return;
  }
  const AssetInfo* const asset =
      is_futures ? reference_.FindMarginAsset() : reference_.FindAsset(AssetId(key.asset));
  if (asset != nullptr) {
    Write(sdk::events::Balance{
        .account = key.account,
        .asset_id = asset->id.value(),
        .free = {funds.free, asset->scale},
        .locked = {funds.locked, asset->scale},
        .wallet = is_futures ? sdk::events::Wallet::kFutures : sdk::events::Wallet::kSpot,
        .asset = asset->name});
  }
}

const AssetInfo& EventTranslator::AssetOf(std::uint32_t id) const {
  static const AssetInfo unknown;
  const AssetInfo* const asset = reference_.FindAsset(AssetId(id));
  return asset != nullptr ? *asset : unknown;
}

}  // namespace lockstep
