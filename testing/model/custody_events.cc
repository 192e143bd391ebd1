// The events of docs/reference/matching.md §20.
#include "base/limits.h"
#include "lockstep_sbe/AddressReport.h"
#include "lockstep_sbe/CustodyBalance.h"
#include "lockstep_sbe/CustodyTerms.h"
#include "lockstep_sbe/HouseFunds.h"
#include "lockstep_sbe/NetworkRules.h"
#include "lockstep_sbe/OpeningReport.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/PositionsClosed.h"
#include "testing/model/event_writer.h"

namespace lockstep::model {

void EventWriter::CustodyTerms(const NetworkTerms& terms, std::uint64_t unused, bool image) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::CustodyTerms>(bytes, sizeof(bytes));
  Header(event, {context_.account}, image);
  Reply(event, {});
  PutNetworkTerms(event, terms);
  event.unusedAddresses(unused);
  Add(bytes, event);
}

void EventWriter::NetworkRules(const lockstep::NetworkRules& rules, std::uint64_t due, bool image) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::NetworkRules>(bytes, sizeof(bytes));
  Header(event, {context_.account}, image);
  Reply(event, {});
  PutNetworkRules(event.dueDeposits(due), rules);
  Add(bytes, event);
}

void EventWriter::CustodyBalance(std::uint64_t account, std::uint32_t asset,
                                 const lockstep::CustodyBalance& balance, DebtorStatus status) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::CustodyBalance>(bytes, sizeof(bytes));
  Header(event, {account});
  Reply(event, {});
  PutCustodyBalance(event, asset, balance, status);
  Add(bytes, event);
}

void EventWriter::AddressReport(std::uint64_t account, const PaymentAddress& address,
                                std::int64_t listed_ns) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::AddressReport>(bytes, sizeof(bytes));
  Header(event, {account});
  Reply(event, {});
  event.listedNs(listed_ns);
  PutPaymentAddress(event, address);
  Add(bytes, event);
}

void EventWriter::PaymentReport(const Payment& payment) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::PaymentReport>(bytes, sizeof(bytes));
  Header(event, {payment.account});
  Reply(event, {});
  event.paymentId(payment.id).asset(payment.asset).amount(payment.amount).fee(payment.fee);
  event.createdNs(payment.created_ns).counterparty(payment.counterparty).owner(payment.owner);
  event.kind(sbe::PaymentKind::get(payment.kind)).state(sbe::PaymentState::get(payment.state));
  event.approvalsMissing(payment.approvals_missing).isRepeat(payment.is_repeat);
  PutPaymentAddress(event, payment.address);
  event.putClientId(payment.client_id.view()).putExternalId(payment.external_id.view());
  Add(bytes, event);
}

void EventWriter::HouseFunds(sbe::LedgerBook::Value book, std::uint32_t asset,
                             std::uint32_t contract, Wide balance, Wide collectable) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::HouseFunds>(bytes, sizeof(bytes));
  Header(event, {context_.account, contract});
  Reply(event, {});
  event.book(book).asset(asset).balance(Narrow(balance)).collectable(Narrow(collectable));
  Add(bytes, event);
}

void EventWriter::PositionsClosed(std::uint32_t remaining) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::PositionsClosed>(bytes, sizeof(bytes));
  Header(event, {context_.account});
  Reply(event, {});
  event.remainingCount(remaining);
  Add(bytes, event);
}

void EventWriter::OpeningReport(sbe::OpeningFact::Value fact, std::uint64_t account,
                                std::uint32_t asset, std::int64_t amount) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::OpeningReport>(bytes, sizeof(bytes));
  Header(event, {context_.account});
  Reply(event, {});
  event.targetAccount(account).amount(amount).asset(asset).fact(fact);
  Add(bytes, event);
}

}  // namespace lockstep::model
