// The commands of transfers between clusters: docs/matching.md, "Transfers between clusters".
#include <algorithm>

#include "engine/engine_core.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kActive = 1;  // AccountStatus
constexpr std::uint8_t kDisabled = 2;

using State = sbe::TransferState;

}  // namespace

ShapeError MatchingEngine::Impl::CheckUnusualShape(std::span<const std::byte> command) const {
  const ShapeError shape = CheckShape(command, kCommandShapesById);
  const std::uint16_t id =
      command.size() < kMessageHeaderBytes ? 0 : ReadMessageHeader(command).template_id;
  return rules_ < FirstRulesOf(id) ? ShapeError::kUnknownTemplate : shape;
}

RejectReason MatchingEngine::Impl::DispatchTransfer(std::span<const std::byte> command) {
  RejectReason reason = RejectReason::NONE;
  switch (context_.template_id) {
    case sbe::TransferOut::sbeTemplateId():
      reason = TransferOut(command);
      break;
    case sbe::TransferIn::sbeTemplateId():
      reason = TransferIn(command);
      break;
    case sbe::TransferDone::sbeTemplateId(): {
      auto codec = Decode<sbe::TransferDone>(command);
      EndTransfer(codec.getTargetAsStringView(), codec.number(), true);
      break;
    }
    default: {
      auto codec = Decode<sbe::TransferBack>(command);
      EndTransfer(codec.getTargetAsStringView(), codec.number(), false);
      break;
    }
  }
  if (reason != RejectReason::NONE) {
    events_.WriteReject(0, reason, 0, {});
  }
  return reason;
}

// Changes the free balance because of a transfer, with the event for the account.
void MatchingEngine::Impl::MoveTransferred(std::uint32_t account, std::uint32_t asset,
                                           std::int64_t change, std::uint64_t number) {
  ledger_.AddFree(account, asset, change);
  ++accounts_[account].private_sequence;
  digest_ += accounts_[account].sequence_key;
  events_.WriteBalanceUpdate(accounts_[account].id, accounts_[account].private_sequence, 0, number,
                             assets_[asset].id, change, ledger_.Of(account, asset), false);
}

// The amount stays in the asset's totals until the transfer has ended. So it can always return.
RejectReason MatchingEngine::Impl::TransferOut(std::span<const std::byte> command) {
  auto codec = Decode<sbe::TransferOut>(command);
  const std::string_view target = codec.getTargetAsStringView();
  const std::uint32_t account = FindAccount(context_.account);
  if (account == 0) {
    return RejectReason::UNKNOWN_ACCOUNT;
  }
  if (accounts_[account].status != kActive) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  const std::uint32_t asset = FindAsset(codec.asset());
  if (asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  if (!IsClusterName(target)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (codec.amount() <= 0) {
    return RejectReason::INVALID_AMOUNT;
  }
  const std::int64_t free = ledger_.Of(account, asset).free;
  if (free < codec.amount() && (free == 0 || codec.mayBeLess() == 0)) {
    return RejectReason::INSUFFICIENT_BALANCE;
  }
  std::uint32_t pair = transfers_.FindPair(target);
  if (pair == 0 && transfers_.pair_count() >= SizeOf(Pool::kSources)) {
    return RejectReason::TOO_MANY_SOURCES;
  }
  if (transfers_.open_count() >= SizeOf(Pool::kAccounts)) {
    return RejectReason::EXCHANGE_FULL;
  }
  pair = pair == 0 ? transfers_.AddPair(target) : pair;
  const std::int64_t amount = std::min(free, codec.amount());
  const std::uint64_t number = transfers_.Send({.number = 0,
                                                .account = context_.account,
                                                .amount = amount,
                                                .sent_position = position_,
                                                .sent_ns = now_ns_,
                                                .asset = codec.asset(),
                                                .pair = pair,
                                                .older = 0,
                                                .newer = 0,
                                                .reason = 0,
                                                .reserved = 0,
                                                .reserved2 = 0});
  MoveTransferred(account, asset, -amount, number);
  events_.WriteTransferReport({.state = State::SENT,
                               .number = number,
                               .account = context_.account,
                               .amount = amount,
                               .sent_position = position_,
                               .sent_ns = now_ns_,
                               .asset = codec.asset(),
                               .cluster = target});
  outcome_.order_id = number;
  outcome_.cumulative_lots = amount;
  return RejectReason::NONE;
}

// Why the next transfer of a source cannot be credited; NONE: it can.
RejectReason MatchingEngine::Impl::CheckCredit(const sbe::TransferIn& codec,
                                               std::uint32_t account) const {
  const std::uint32_t asset = FindAsset(codec.asset());
  if (asset == 0 || assets_[asset].scale != codec.assetScale() ||
      std::memcmp(assets_[asset].name, codec.assetName(), sizeof(Asset::name)) != 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  const std::uint8_t status = account == 0 ? codec.accountStatusRaw() : accounts_[account].status;
  if (status != kActive) {
    return RejectReason::ACCOUNT_DISABLED;
  }
  if (account == 0 && accounts_.in_use() >= SizeOf(Pool::kAccounts)) {
    return RejectReason::EXCHANGE_FULL;
  }
  return codec.amount() > limits::kMaxAmount - ledger_.Totals(asset).net_deposits
             ? RejectReason::INVALID_AMOUNT
             : RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::TransferIn(std::span<const std::byte> command) {
  auto codec = Decode<sbe::TransferIn>(command);
  const std::string_view source = codec.getSourceAsStringView();
  const std::uint64_t number = codec.number();
  const std::uint8_t status = codec.accountStatusRaw();
  if (!IsClusterName(source) || codec.targetAccount() == 0 || number == 0 ||
      codec.settled() >= number || (status != kActive && status != kDisabled)) {
    return RejectReason::INVALID_DEFINITION;
  }
  if (codec.amount() <= 0) {
    return RejectReason::INVALID_AMOUNT;
  }
  std::uint32_t pair = transfers_.FindPair(source);
  if (pair == 0) {
    if (transfers_.pair_count() >= SizeOf(Pool::kSources)) {
      return RejectReason::TOO_MANY_SOURCES;
    }
    pair = transfers_.AddPair(source);
  }
  transfers_.Settle(pair, codec.settled());
  const std::uint64_t next = transfers_.PairAt(pair).last_received + 1;
  TransferResponse response{.state = State::CREDITED,
                            .number = number,
                            .next_number = next,
                            .account = codec.targetAccount(),
                            .amount = codec.amount(),
                            .asset = codec.asset(),
                            .cluster = source};
  if (number <= transfers_.PairAt(pair).settled) {
    response.state = State::SETTLED;
  } else if (number > next) {
    response.state = State::NOT_NEXT;
  } else if (number < next) {
    const std::uint32_t refused = transfers_.FindRefused(pair, number);
    response.state = refused == 0 ? State::CREDITED : State::REFUSED;
    response.reason = transfers_[refused].reason;
  } else {
    Credit(codec, pair, response);
  }
  events_.WriteTransferReport(response);
  return RejectReason::NONE;
}

// Credits or refuses the next transfer of a source. NOT_NEXT: there is no room to remember a
// refusal, so this number stays the next one.
void MatchingEngine::Impl::Credit(const sbe::TransferIn& codec, std::uint32_t pair,
                                  TransferResponse& response) {
  std::uint32_t account = FindAccount(response.account);
  const RejectReason reason = CheckCredit(codec, account);
  if (reason == RejectReason::NONE) {
    const std::uint32_t asset = FindAsset(response.asset);
    account = account == 0 ? AddAccount(response.account, kActive) : account;
    transfers_.Receive(pair);
    ledger_.AddDeposit(asset, response.amount);
    MoveTransferred(account, asset, response.amount, response.number);
  } else if (transfers_.refused_count() < SizeOf(Pool::kAccounts)) {
    transfers_.Refuse({.number = 0,
                       .account = response.account,
                       .amount = response.amount,
                       .sent_position = 0,
                       .sent_ns = 0,
                       .asset = response.asset,
                       .pair = pair,
                       .older = 0,
                       .newer = 0,
                       .reason = static_cast<std::uint16_t>(reason),
                       .reserved = 0,
                       .reserved2 = 0});
    response.state = State::REFUSED;
    response.reason = reason;
  } else {
    response.state = State::NOT_NEXT;
    return;
  }
  ++response.next_number;
}

// TransferDone and TransferBack.
void MatchingEngine::Impl::EndTransfer(std::string_view target, std::uint64_t number,
                                       bool is_credited) {
  const std::uint32_t slot = transfers_.FindOpen(transfers_.FindPair(target), number);
  if (slot == 0) {
    events_.WriteTransferReport({.state = State::NOT_OPEN,
                                 .number = number,
                                 .account = context_.account,
                                 .cluster = target});
    return;
  }
  const Transfer transfer = transfers_[slot];
  const std::uint32_t asset = FindAsset(transfer.asset);
  transfers_.Finish(slot);
  if (is_credited) {
    ledger_.AddDeposit(asset, -transfer.amount);
  } else {
    MoveTransferred(FindAccount(transfer.account), asset, transfer.amount, number);
  }
  events_.WriteTransferReport({.state = is_credited ? State::FINISHED : State::RETURNED,
                               .number = number,
                               .account = transfer.account,
                               .amount = transfer.amount,
                               .sent_position = transfer.sent_position,
                               .sent_ns = transfer.sent_ns,
                               .asset = transfer.asset,
                               .cluster = target});
}

// ---- an order for which the account may have money elsewhere ----

RejectReason MatchingEngine::Impl::AskForFunds(const OrderRequest& request) {
  const Symbol& symbol = symbols_[symbol_];
  const std::uint32_t asset = symbol.LockedAsset(request.side);
  const Int128 missing =
      FundsFor(account_, symbol, request) - static_cast<Int128>(ledger_.Of(account_, asset).free);
  if (missing > limits::kMaxAmount) {
    return Refuse(RejectReason::INSUFFICIENT_BALANCE, request.client_id);
  }
  events_.WriteFundsMissing(assets_[asset].id, static_cast<std::int64_t>(missing));
  return Refuse(RejectReason::FUNDS_MISSING, request.client_id);
}

// ---- the query ----

MatchingEngine::Impl::Answer MatchingEngine::Impl::QueryTransfers(std::string_view cluster,
                                                                  std::uint64_t after,
                                                                  std::uint32_t max_rows) {
  Answer response;
  for (std::uint32_t pair = 1; pair <= transfers_.pair_count(); ++pair) {
    if (cluster.empty() || cluster == transfers_.PairAt(pair).Name()) {
      events_.WriteTransferPair(transfers_.PairAt(pair), transfers_.all());
      ++response.rows;
    }
  }
  std::uint32_t count = 0;
  for (std::uint32_t slot = 1; slot <= transfers_.pair_count(); ++slot) {
    const Transfers::Pair& pair = transfers_.PairAt(slot);
    if (!cluster.empty() && cluster != pair.Name()) {
      continue;
    }
    for (const std::uint32_t oldest : {pair.open.oldest, pair.refused.oldest}) {
      for (std::uint32_t at = oldest; at != 0; at = transfers_[at].newer) {
        const Transfer& transfer = transfers_[at];
        if (transfer.number <= after ||
            (context_.account != 0 && context_.account != transfer.account)) {
          continue;
        }
        if (count == max_rows) {
          response.more = true;
          return response;
        }
        const std::uint32_t account = FindAccount(transfer.account);
        const std::uint32_t asset = FindAsset(transfer.asset);
        events_.WriteTransferRow(transfer, pair.Name(), assets_[asset],
                                 account == 0 ? std::uint8_t{0} : accounts_[account].status);
        ++count;
        ++response.rows;
      }
    }
  }
  return response;
}

}  // namespace lockstep
