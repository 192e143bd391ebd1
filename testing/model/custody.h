// The model's custody commands and queries: docs/reference/matching.md §20.
//
// Where to look: terms, addresses and queries: custody.cc. Deposits: custody_deposits.cc.
// Withdrawals and internal transfers: custody_payments.cc. Collections and ClosePositions:
// custody_house.cc. Opening balances: custody_opening.cc.
// Lifetime: the model creates a temporary instance for each call.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "lockstep_sbe/LedgerBook.h"
#include "protocol/custody.h"
#include "testing/model/custody_state.h"
#include "testing/model/model_engine.h"

namespace lockstep::model {

class Custody {
 public:
  explicit Custody(ModelEngine& engine) : engine_(engine), state_(engine.custody_) {}

  // "A second operator". The stamp follows the command's `data_fields`.
  [[nodiscard]] Reason AdmitOperator(std::span<const std::byte> command, int data_fields,
                                     std::uint32_t asset, std::int64_t amount);
  void Dispatch(std::span<const std::byte> command);
  // Called when rules 9 are activated.
  void MergeSpellings();
  // The smallest pool of accounts that has room for the custody tables.
  [[nodiscard]] std::size_t NeededAccounts() const;

  // Each returns the number of rows.
  std::uint32_t QueryTerms(bool image);
  std::uint32_t QueryAddresses(std::uint64_t account);
  std::uint32_t QueryWithdrawals(std::uint64_t skip, std::uint32_t max_rows, bool& more);
  std::uint32_t QueryFunds();
  // Whether any account of this account's customer has a shortfall.
  [[nodiscard]] bool Owes(std::uint64_t account) const;
  std::uint32_t QueryUncredited(bool only_shortfalls, std::uint64_t skip, std::uint32_t max_rows,
                                bool& more);
  std::uint32_t QueryWithdrawing(std::uint64_t account);

 private:
  using Command = std::span<const std::byte>;
  // An address as a command has it, of any length.
  struct RawAddress {
    std::string network;
    std::string address;
    std::string tag;

    [[nodiscard]] bool IsValid() const { return IsText(address, 128) && IsText(tag, 48); }
    [[nodiscard]] PaymentAddress Stored() const { return {{network}, {address}, {tag}}; }
  };
  struct Rows {
    std::size_t listed = 0;
    std::size_t totals = 0;
    std::size_t receipts = 0;
  };
  struct Fund {
    sbe::LedgerBook::Value book;
    std::uint32_t asset;
    std::uint32_t contract = 0;
  };

  template <class Codec>
  static RawAddress AddressIn(Codec& codec) {
    return {codec.getNetworkAsString(), codec.getAddressAsString(), codec.getTagAsString()};
  }
  [[nodiscard]] static bool IsText(const std::string& text, std::size_t max_bytes);
  [[nodiscard]] Reason Execute(Command command);
  [[nodiscard]] Reason CheckSender(bool needs_row) const;
  [[nodiscard]] Reason CheckTarget(std::uint64_t account) const;
  [[nodiscard]] bool IsDisabled(std::uint64_t account) const;
  void EnsureRow(std::uint64_t account);
  [[nodiscard]] Rows CountRows() const;
  [[nodiscard]] std::size_t PoolOfAccounts() const { return engine_.limits_.max_accounts; }
  [[nodiscard]] NetworkTerms* FindTerms(std::uint32_t asset, const NetworkName& network) const;
  [[nodiscard]] bool HasNetwork(const NetworkName& network) const;
  // With account 0, finds the oldest unused address. Returns null if there is none.
  [[nodiscard]] CustodyState::Supplied* FindSupplied(std::uint64_t account,
                                                     const NetworkName& network) const;
  void ReportTerms(const NetworkTerms& terms, bool image);
  [[nodiscard]] Reason SetTerms(Command command);
  [[nodiscard]] Reason AddAddress(Command command);
  [[nodiscard]] Reason AssignAddress(Command command);
  [[nodiscard]] Reason ListAddress(Command command);
  [[nodiscard]] Reason ChangeAddress(Command command);
  [[nodiscard]] bool IsSameAddress(const PaymentAddress& a, const PaymentAddress& b) const;
  // Returns null for an unknown address.
  [[nodiscard]] CustodyState::Supplied* FindAddress(const PaymentAddress& address) const;
  [[nodiscard]] std::uint64_t OwnerOf(const PaymentAddress& address) const;
  // Returns the address in its new place.
  CustodyState::Supplied& TakeFromPool(CustodyState::Supplied& supplied);

  [[nodiscard]] NetworkRules RulesOf(std::uint32_t asset, const NetworkName& network) const;
  [[nodiscard]] Reason SetRules(Command command);
  // The checks that a deposit and its reversal share.
  template <class Codec>
  [[nodiscard]] Reason ReadDeposit(Codec codec, Payment& deposit) const;
  [[nodiscard]] Payment* FindDeposit(std::string_view external_id) const;
  [[nodiscard]] Reason Credit(Command command);
  [[nodiscard]] Reason Receive(Command command, Payment deposit, std::int64_t dust,
                               std::int64_t arrived_s);
  [[nodiscard]] Reason ApproveDeposit(Command command);
  [[nodiscard]] Reason Reverse(Command command);
  [[nodiscard]] bool FitsLedger(const Payment& deposit) const;
  [[nodiscard]] CustodyBalance TotalsOf(std::uint32_t asset) const;
  [[nodiscard]] std::int64_t ShortfallOf(const Payment& deposit) const;
  void AddDust(std::uint32_t asset, std::int64_t dust);
  // Gives a deposit its final state, and lets its receipt expire.
  void Settle(Payment& deposit, std::uint8_t state);
  void TakeBack(const Payment& deposit, std::int64_t more);
  void Seize(const Payment& deposit, std::int64_t more);
  void FreezeCustomer(std::uint64_t debtor);

  void ExpireReceipts();
  [[nodiscard]] bool HaveSameContent(const Payment& a, const Payment& b) const;
  [[nodiscard]] Reason CheckPayable(const Payment& withdrawal) const;
  [[nodiscard]] Reason Request(Command command);
  // Checks a new withdrawal against its terms, and holds its amount.
  [[nodiscard]] Reason Hold(Payment withdrawal, const NetworkTerms& terms);
  [[nodiscard]] Reason Advance(Command command);
  [[nodiscard]] Reason End(Payment& withdrawal, std::uint8_t state);
  [[nodiscard]] Reason TransferInternally(Command command);
  [[nodiscard]] Reason CheckFunds(std::uint32_t asset, std::int64_t amount);
  // Gives the payment its id and time, and stores it.
  const Payment& Record(Payment payment);
  Reason Respond(const Payment& payment);
  Reason RespondToRepeat(Payment payment);

  [[nodiscard]] Wide& BalanceOf(const Fund& fund) const;
  [[nodiscard]] Wide Collectable(const Fund& fund) const;
  void ReportFund(const Fund& fund);
  [[nodiscard]] Reason Collect(Command command);
  [[nodiscard]] Reason ClosePositions();
  [[nodiscard]] Reason ApproveAction(Command command);

  [[nodiscard]] Reason ApproveOpening(Command command);
  [[nodiscard]] Reason CreditOpening(Command command);
  [[nodiscard]] Reason SetCutoff(Command command);

  ModelEngine& engine_;
  CustodyState& state_;
};

}  // namespace lockstep::model
