// Builds the SBE commands of admin actions. The ingress adapter fills in the header, except for the
// request id. Numbers use the schema's units. The request parser and the engine validate the
// values; this file does not.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "base/limits.h"
#include "base/strong_id.h"
#include "lockstep_sbe/AccountStatus.h"
#include "lockstep_sbe/AccountTerm.h"
#include "lockstep_sbe/MoveStep.h"
#include "lockstep_sbe/TradingStatus.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/reference_data.h"
#include "protocol/text/transfer_list.h"

namespace lockstep {

struct SymbolRules {
  FilterInfo filters;
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
};

struct NewSymbol {
  SymbolId id;
  std::string name;
  const AssetInfo* base = nullptr;
  const AssetInfo* quote = nullptr;
  std::uint8_t price_scale = 0;
  std::uint8_t quantity_scale = 0;
  sbe::TradingStatus::Value status = sbe::TradingStatus::NONE;
  SymbolRules rules;
};

// One account's fee rates, in parts per million of the traded amount.
struct AccountFees {
  std::int32_t maker_ppm = 0;
  std::int32_t taker_ppm = 0;
  bool of_futures = false;
};

struct BalanceAdjustment {
  AccountId account;
  const AssetInfo* asset = nullptr;
  std::int64_t amount = 0;
  std::uint64_t source = 0;
  std::uint64_t number = 0;
};

struct MigrationStepRequest {
  std::uint32_t symbol = 0;
  std::uint64_t number = 0;
  sbe::MoveStep::Value step = sbe::MoveStep::NONE;
  std::string cluster;  // the other cluster
  std::uint32_t parts = 0;
  std::uint64_t hash = 0;
};

struct ImportRequest {
  std::uint32_t symbol = 0;
  std::uint64_t number = 0;  // the migration's number
  std::uint32_t copier = 0;
};

// The spec of a perpetual contract, in the units of SetContract.
struct ContractRequest {
  SymbolId symbol;
  std::int64_t first_mark = 0;
  std::uint64_t fund = 0;
  std::int64_t interest = 0;
  std::int64_t cap = 0;
  std::uint16_t hours = 0;
  std::int32_t liquidation_fee_ppm = 0;
  TierRows tiers{};
  FeedRows feeds{};
};

class AdminCommand {
 public:
  [[nodiscard]] std::span<std::byte> bytes() { return std::span(buffer_).first(size_); }
  [[nodiscard]] const RequestId& id() const { return id_; }
  // Adds a trailing record (protocol/trailing_record.h). Returns false if it does not fit.
  [[nodiscard]] bool AppendRecord(std::span<const std::byte> record);

  static AdminCommand CreateAsset(const AssetInfo& asset, const RequestId& id);
  static AdminCommand CreateSymbol(const NewSymbol& symbol, const RequestId& id);
  static AdminCommand SetSymbolStatus(SymbolId symbol, sbe::TradingStatus::Value status,
                                      const RequestId& id);
  static AdminCommand SetSymbolRules(SymbolId symbol, const SymbolRules& rules,
                                     const RequestId& id);
  static AdminCommand CreateAccount(AccountId account, const RequestId& id);
  static AdminCommand SetAccountStatus(AccountId account, sbe::AccountStatus::Value status,
                                       const RequestId& id);
  static AdminCommand SetFeeTier(const FeeTierInfo& tier, const RequestId& id);
  static AdminCommand SetAccountFees(AccountId account, const AccountFees& fees,
                                     const RequestId& id);
  // A `group` of 0 removes the account from its group.
  static AdminCommand SetTradeGroup(AccountId account, std::uint32_t group, const RequestId& id);
  // Sets an account profile entry that has no value.
  static AdminCommand SetAccountTerm(AccountId account, sbe::AccountTerm::Value term,
                                     const RequestId& id);
  static AdminCommand SetContract(const ContractRequest& contract, const RequestId& id);
  static AdminCommand Delist(SymbolId symbol, const RequestId& id);
  static AdminCommand Deposit(const BalanceAdjustment& adjustment, const RequestId& id);
  static AdminCommand Withdraw(const BalanceAdjustment& adjustment, const RequestId& id);
  // Debits the account on whose behalf the command is sent. `target` is a cluster.
  static AdminCommand TransferOut(const AssetInfo& asset, std::int64_t amount,
                                  const std::string& target, std::uint32_t rules,
                                  const RequestId& id);
  static AdminCommand TransferIn(const std::string& source, const ListedTransfer& transfer,
                                 std::uint64_t settled, const RequestId& id);
  // Builds TransferDone if the target has credited the transfer, otherwise TransferBack.
  static AdminCommand EndTransfer(const std::string& target, std::uint64_t number,
                                  bool was_credited, const RequestId& id);
  static AdminCommand MoveSymbol(const MigrationStepRequest& step, const RequestId& id);
  // `part` must be kSymbolPartBytes long.
  static AdminCommand ImportPart(const ImportRequest& import, std::span<const std::byte> part,
                                 const RequestId& id);
  // Cancels on every symbol, for the account on whose behalf the command is sent.
  static AdminCommand CancelAll(const RequestId& id);
  // Any other command. `fill(codec)` sets its fields, and must write all its data fields.
  template <class Codec>
  static AdminCommand Of(const RequestId& id, const auto& fill) {
    AdminCommand command;
    auto codec = command.Begin<Codec>(id);
    fill(codec);
    command.End(codec);
    return command;
  }

 private:
  template <class Codec>
  Codec Begin(const RequestId& id);
  template <class Codec>
  void End(const Codec& codec);
  template <class Codec>
  static AdminCommand End(const std::string& target, std::uint64_t number, const RequestId& id);
  template <class Codec>
  static AdminCommand AdjustBalance(const BalanceAdjustment& adjustment, const RequestId& id);

  std::array<std::byte, limits::kMaxCommandBytes> buffer_{};
  std::size_t size_ = 0;
  RequestId id_;
};

template <class Codec>
Codec AdminCommand::Begin(const RequestId& id) {
  // The buffer is zeroed, so reserved and unset fields are 0.
  Codec codec = Encode<Codec>(buffer_.data(), buffer_.size());
  codec.header().requestIdHigh(id.high).requestIdLow(id.low);
  id_ = id;
  return codec;
}

template <class Codec>
void AdminCommand::End(const Codec& codec) {
  size_ = kMessageHeaderBytes + static_cast<std::size_t>(codec.encodedLength());
}

}  // namespace lockstep
