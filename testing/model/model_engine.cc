#include "testing/model/model_engine.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/limits.h"
#include "protocol/commands.h"
#include "protocol/trailing_record.h"
#include "protocol/transfers.h"
#include "testing/model/contracts.h"
#include "testing/model/custody.h"
#include "testing/model/durable_sessions.h"

namespace lockstep::model {
namespace {

using enum sbe::RejectReason::Value;

// All commands start with the same header. If the message is too short for the header, the sender
// is unknown.
CommandContext ReadContext(std::span<const std::byte> command) {
  CommandContext context;
  if (command.size() >= kMessageHeaderBytes) {
    context.template_id = ReadMessageHeader(command).template_id;
  }
  if (command.size() >= kMessageHeaderBytes + sbe::CommandHeader::encodedLength()) {
    sbe::CommandHeader header;
    header.wrap(SbeBuffer(command.data()), kMessageHeaderBytes,
                sbe::EntryHeader::sbeSchemaVersion(), command.size());
    context.account = header.account();
    context.session = header.originSession();
    context.node = header.originNode();
    context.request_high = header.requestIdHigh();
    context.request_low = header.requestIdLow();
    context.is_sequenced = (header.flags() & 1) != 0;
    context.may_transfer = (header.flags() & 2) != 0;
    context.is_sender_registered = (header.flags() & 8) != 0;
    context.is_target_registered = (header.flags() & 16) != 0;
    context.main_account = header.reserved();
    context.received_ns = header.gatewayReceivedNs();
  }
  return context;
}

template <class Codec>
void ReadSymbol(std::span<const std::byte> command, CommandContext& context) {
  context.symbol = Decode<Codec>(command).symbol();
}

void KeepIfValid(std::string client_order_id, CommandContext& context) {
  if (IsClientOrderId(client_order_id)) {
    context.client_order_id = std::move(client_order_id);
  }
}

// Reads the fields that a Reject echoes. Variable-length fields must be read in schema order.
void ReadSymbolAndClientId(std::span<const std::byte> command, std::uint32_t rules,
                           CommandContext& context) {
  switch (context.template_id) {
    case sbe::NewOrder::SBE_TEMPLATE_ID: {
      ReadSymbol<sbe::NewOrder>(command, context);
      KeepIfValid(Decode<sbe::NewOrder>(command).getClientOrderIdAsString(), context);
      break;
    }
    case sbe::CancelOrder::SBE_TEMPLATE_ID: {
      ReadSymbol<sbe::CancelOrder>(command, context);
      auto codec = Decode<sbe::CancelOrder>(command);
      codec.skipOrigClientOrderId();
      KeepIfValid(codec.getClientOrderIdAsString(), context);
      break;
    }
    case sbe::AmendOrder::SBE_TEMPLATE_ID: {
      ReadSymbol<sbe::AmendOrder>(command, context);
      auto codec = Decode<sbe::AmendOrder>(command);
      codec.skipOrigClientOrderId();
      KeepIfValid(codec.getClientOrderIdAsString(), context);
      break;
    }
    case sbe::CancelReplace::SBE_TEMPLATE_ID: {
      ReadSymbol<sbe::CancelReplace>(command, context);
      auto codec = Decode<sbe::CancelReplace>(command);
      codec.skipCancelClientOrderId();
      KeepIfValid(codec.getClientOrderIdAsString(), context);
      break;
    }
    case sbe::PlaceOrderList::SBE_TEMPLATE_ID: {
      ReadSymbol<sbe::PlaceOrderList>(command, context);
      KeepIfValid(Decode<sbe::PlaceOrderList>(command).getListClientOrderIdAsString(), context);
      break;
    }
    case sbe::CancelOrderList::SBE_TEMPLATE_ID: {
      ReadSymbol<sbe::CancelOrderList>(command, context);
      auto codec = Decode<sbe::CancelOrderList>(command);
      codec.skipOrigListClientOrderId();
      KeepIfValid(codec.getClientOrderIdAsString(), context);
      break;
    }
    case sbe::CancelAll::SBE_TEMPLATE_ID:
      return ReadSymbol<sbe::CancelAll>(command, context);
    case sbe::ReplaceOrder::SBE_TEMPLATE_ID:
      KeepIfValid(std::string(rules >= 8 ? TrailingField(command, 1) : ""), context);
      return ReadSymbol<sbe::ReplaceOrder>(command, context);
    case sbe::CreateSymbol::SBE_TEMPLATE_ID:
      return ReadSymbol<sbe::CreateSymbol>(command, context);
    case sbe::SetSymbolStatus::SBE_TEMPLATE_ID:
      return ReadSymbol<sbe::SetSymbolStatus>(command, context);
    case sbe::SetSymbolRules::SBE_TEMPLATE_ID:
      return ReadSymbol<sbe::SetSymbolRules>(command, context);
    case sbe::DelistSymbol::SBE_TEMPLATE_ID:
      return ReadSymbol<sbe::DelistSymbol>(command, context);
    case sbe::SetContract::SBE_TEMPLATE_ID:
      return ReadSymbol<sbe::SetContract>(command, context);
    case sbe::PostPrice::SBE_TEMPLATE_ID:
      return ReadSymbol<sbe::PostPrice>(command, context);
    case sbe::ChangeHolding::SBE_TEMPLATE_ID:
      return ReadSymbol<sbe::ChangeHolding>(command, context);
    case sbe::DelistContract::SBE_TEMPLATE_ID:
      return ReadSymbol<sbe::DelistContract>(command, context);
    default:
      break;
  }
}

}  // namespace

std::vector<Message> ModelEngine::Apply(std::int64_t log_position, std::int64_t timestamp_ns,
                                        std::span<const std::byte> entry) {
  log_position_ = log_position;
  const std::int64_t before_ns = now_ns_;
  now_ns_ = std::max(now_ns_, timestamp_ns);
  EntryReader reader(entry);
  const sbe::EntryHeader header = reader.Header();
  BeginEntry({header.bootId(), header.originNode(), header.reserved()}, before_ns);
  std::uint16_t index = 0;
  for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
    context_ = ReadContext(command);
    context_.log_position = log_position;
    context_.command_index = index++;
    context_.now_ns = now_ns_;
    outcome_ = {};
    events_.BeginCommand(context_);
    ApplyCommand(command);
    events_.EndCommand();
  }
  limits_ = std::exchange(next_limits_, std::nullopt).value_or(limits_);
  if (rules_ < 8 && next_rules_ >= 9) {
    for (const auto& [key, ends_ns] : countdowns_) {
      legacy_countdowns_.insert(key.first);
    }
  }
  if (std::exchange(rules_, next_rules_) < 9 && rules_ >= 9) {
    Custody(*this).MergeSpellings();
  }
  futures_.counts_realised = rules_ >= 7;
  if (rules_ >= 9 && !std::exchange(futures_.is_fair, true)) {
    BeginOwnWork();
    Contracts(*this).ReplaceLegacyFees();
    events_.SetUnsolicited(false);
    events_.EndCommand();
  }
  if (rules_ >= 10 && !std::exchange(futures_.holds_gains, true)) {
    for (const auto& [id, contract] : futures_.contracts) {
      futures_.wallets[FundOf(id)].contract_accounts.front().fee_credit = 0;
    }
  }
  if (rules_ >= 8 && !futures_.has_safeguards) {
    Contracts(*this).BeginSafeguards();
  }
  return events_.Take();
}

// §3.
void ModelEngine::ApplyCommand(std::span<const std::byte> command) {
  std::erase_if(requests_, [this](const auto& entry) { return IsForgotten(entry.second); });
  std::erase_if(series_, [this](const auto& entry) { return IsPast(entry.second.used_second); });
  if (rules_ < 2 && context_.template_id >= sbe::TransferOut::SBE_TEMPLATE_ID &&
      context_.template_id <= sbe::TransferBack::SBE_TEMPLATE_ID) {
    return Reject(UNKNOWN_COMMAND);
  }
  const std::uint16_t id = context_.template_id;
  if (FamilyOf(id) == CommandFamily::kMigration ||  // the model does not implement §12
      id == sbe::CommitRecords::SBE_TEMPLATE_ID ||  // nor the records
      id == sbe::TimelineStep::SBE_TEMPLATE_ID ||   // nor timelines
      id == sbe::CopyTerm::SBE_TEMPLATE_ID ||       // nor other clusters' terms
      (rules_ < 9 &&
       (id == sbe::RenameAsset::SBE_TEMPLATE_ID || id == sbe::DelistSymbol::SBE_TEMPLATE_ID)) ||
      (rules_ < RowOf(id).first_rules && FamilyOf(id) == CommandFamily::kCustody) ||
      (rules_ < 8 && id == sbe::SessionStep::SBE_TEMPLATE_ID) ||
      (rules_ < 6 && FamilyOf(id) == CommandFamily::kContract) ||
      (rules_ < 4 && (id == sbe::PlaceOrderList::SBE_TEMPLATE_ID ||
                      id == sbe::CancelOrderList::SBE_TEMPLATE_ID)) ||
      (rules_ < 6 &&
       (id == sbe::SetFeeTier::SBE_TEMPLATE_ID || id == sbe::SetAccountTerms::SBE_TEMPLATE_ID)) ||
      (rules_ < 5 && id == sbe::CancelAllAfter::SBE_TEMPLATE_ID)) {
    return Reject(UNKNOWN_COMMAND);
  }
  switch (CheckShape(command, kCommandShapes)) {
    case ShapeError::kUnknownTemplate:
      return Reject(UNKNOWN_COMMAND);
    case ShapeError::kMalformed:
      return Reject(MALFORMED_COMMAND);
    case ShapeError::kNone:
      break;
  }
  ReadSymbolAndClientId(command, rules_, context_);
  InheritFreeze(command);
  if (TargetAccountOf(command) == 0) {
    DurableSessions(*this).LinkSender();
  }
  LearnOwner(TargetAccountOf(command) != 0 ? TargetAccountOf(command) : context_.account,
             context_.main_account);
  if (!BeginGuardedCommand(
          FieldAt<std::uint16_t>(command, sbe::CommandHeader::flagsEncodingOffset()))) {
    return;
  }
  if (rules_ >= 9 &&
      (FieldAt<std::uint16_t>(command, sbe::CommandHeader::flagsEncodingOffset()) & 128) != 0) {
    context_.shortfall_place = std::exchange(context_.request_high, 0);
  }
  // A command rejected because of its request id is not decoded further, so its Reject has no
  // client order id.
  CommandContext unread = context_;
  unread.client_order_id.clear();
  events_.BeginCommand(unread);
  const RequestKey key{context_.account, context_.request_high, context_.request_low};
  if (context_.shortfall_place || (key.high == 0 && key.low == 0)) {
    events_.BeginCommand(context_);
    return DispatchWithRow(command);
  }
  if (const auto known = requests_.find(key); known != requests_.end()) {
    return RespondToDuplicate(known->second, command);
  }
  if (rules_ == 0) {
    if (requests_.size() >= limits_.max_requests) {
      return Reject(REQUEST_TABLE_FULL);
    }
    requests_[key] = Execute(command);
    return;
  }
  const SeriesKey series{key.account, key.high};
  if (context_.is_sequenced || series_.contains(series)) {
    return ApplySequenced(command, series);
  }
  const std::optional<std::uint64_t> holder = FindHolder(1, command);
  if (!holder) {
    return ApplyWithoutSlot(command);
  }
  requests_[key] = Execute(command);
  requests_[key].holder = holder;
}

void ModelEngine::RespondToDuplicate(RememberedRequest& first, std::span<const std::byte> command) {
  if (first.template_id != context_.template_id) {
    return Reject(REQUEST_ID_REUSED);
  }
  const int flags =
      rules_ >= 9 ? FieldAt<std::uint16_t>(command, sbe::CommandHeader::flagsEncodingOffset()) : 0;
  if (first.outcome.reason == FUNDS_MISSING && (flags & 64) != 0) {
    first.outcome.reason = INSUFFICIENT_BALANCE;
    first.log_position = log_position_;
  }
  if (first.outcome.reason != FUNDS_MISSING || (flags & 32) != 0) {
    return events_.Replayed(ResponseAddress(), first);
  }
  if (rules_ >= 9) {
    context_.shortfall_place = CommandPlace(first.log_position, first.command_index);
  }
  RememberedRequest again = Execute(command);
  again.at_ns = first.at_ns;
  again.holder = first.holder;
  first = again;
}

RememberedRequest ModelEngine::Execute(std::span<const std::byte> command) {
  events_.BeginCommand(context_);
  DispatchWithRow(command);
  return {.at_ns = now_ns_,
          .holder = std::nullopt,
          .log_position = log_position_,
          .command_index = context_.command_index,
          .template_id = context_.template_id,
          .outcome = outcome_};
}

void ModelEngine::Dispatch(std::span<const std::byte> command) {
  if (FamilyOf(context_.template_id) == CommandFamily::kContract) {
    return Contracts(*this).Dispatch(command);
  }
  if (FamilyOf(context_.template_id) == CommandFamily::kCustody) {
    return Custody(*this).Dispatch(command);
  }
  switch (context_.template_id) {
    case sbe::NewOrder::SBE_TEMPLATE_ID:
      return NewOrder(command);
    case sbe::CancelOrder::SBE_TEMPLATE_ID:
      return CancelOrder(command);
    case sbe::CancelAll::SBE_TEMPLATE_ID:
      return CancelAll(command);
    case sbe::CancelAllAfter::SBE_TEMPLATE_ID:
      return CancelAllAfter(command);
    case sbe::AmendOrder::SBE_TEMPLATE_ID:
      return AmendOrder(command);
    case sbe::ReplaceOrder::SBE_TEMPLATE_ID:
      return ReplaceOrder(command);
    case sbe::CancelReplace::SBE_TEMPLATE_ID:
      return CancelReplace(command);
    case sbe::PlaceOrderList::SBE_TEMPLATE_ID:
      return PlaceOrderList(command);
    case sbe::CancelOrderList::SBE_TEMPLATE_ID:
      return CancelOrderList(command);
    case sbe::CreateAsset::SBE_TEMPLATE_ID:
      return CreateAsset(command);
    case sbe::CreateSymbol::SBE_TEMPLATE_ID:
      return CreateSymbol(command);
    case sbe::SetSymbolStatus::SBE_TEMPLATE_ID:
      return SetSymbolStatus(command);
    case sbe::SetSymbolRules::SBE_TEMPLATE_ID:
      return SetSymbolRules(command);
    case sbe::RenameAsset::SBE_TEMPLATE_ID:
      return RenameAsset(command);
    case sbe::DelistSymbol::SBE_TEMPLATE_ID:
      return DelistSymbol(command);
    case sbe::CreateAccount::SBE_TEMPLATE_ID:
      return CreateAccount(command);
    case sbe::SetAccountStatus::SBE_TEMPLATE_ID:
      return SetAccountStatus(command);
    case sbe::Deposit::SBE_TEMPLATE_ID:
      return Deposit(command);
    case sbe::Withdraw::SBE_TEMPLATE_ID:
      return Withdraw(command);
    case sbe::SetPoolSizes::SBE_TEMPLATE_ID:
      return SetPoolSizes(command);
    case sbe::ActivateRules::SBE_TEMPLATE_ID:
      return ActivateRules(command);
    case sbe::SetFeeTier::SBE_TEMPLATE_ID:
      return SetFeeTier(command);
    case sbe::SetAccountTerms::SBE_TEMPLATE_ID:
      return SetAccountProfile(command);
    case sbe::TransferOut::SBE_TEMPLATE_ID:
      return TransferOut(command);
    case sbe::TransferIn::SBE_TEMPLATE_ID:
      return TransferIn(command);
    case sbe::TransferDone::SBE_TEMPLATE_ID:
      return TransferDone(command);
    case sbe::TransferBack::SBE_TEMPLATE_ID:
      return TransferBack(command);
    case sbe::SessionStep::SBE_TEMPLATE_ID:
      return DurableSessions(*this).Step(command);
    default:  // Tick
      return;
  }
}

void ModelEngine::DispatchPayload(std::span<const std::byte> command) {
  const CommandContext step = context_;
  context_.template_id = ReadMessageHeader(command).template_id;
  ReadSymbolAndClientId(command, rules_, context_);
  events_.BeginCommand(context_);
  Dispatch(command);
  context_ = step;
}

bool ModelEngine::IsForgotten(const RememberedRequest& request) const {
  return now_ns_ - request.at_ns >= limits::kRequestMemoryNs;
}

void ModelEngine::Reject(Reason reason, std::uint64_t order_id) {
  outcome_.reason = reason;
  outcome_.order_id = order_id;
  events_.Reject(ResponseAddress(), reason, order_id);
}

EventAddress ModelEngine::AddressOf(std::uint64_t account, std::uint32_t symbol) const {
  const auto found = symbols_.find(symbol);
  return {account, symbol, found == symbols_.end() ? 0 : found->second.sequence, 0};
}

Symbol* ModelEngine::FindSymbol(std::uint32_t id) {
  const auto found = symbols_.find(id);
  return found == symbols_.end() ? nullptr : &found->second;
}

}  // namespace lockstep::model
