#include "engine/events/custody_events.h"

#include <cstddef>
#include <cstdint>

#include "engine/events/event_writer.h"
#include "engine/state/custody_tables.h"
#include "lockstep_sbe/AddressReport.h"
#include "lockstep_sbe/CustodyBalance.h"
#include "lockstep_sbe/CustodyTerms.h"
#include "lockstep_sbe/NetworkRules.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/custody.h"

namespace lockstep {
namespace {

constexpr std::size_t kAddressFieldBytes = 2 + kMaxPaymentAddressBytes + kMaxAddressTagBytes;

}  // namespace

void WriteCustodyTerms(EventWriter& events, const CustodyTables& custody,
                       const NetworkTerms& terms) {
  const AddressPool& pool = *custody.pools.Find(NetworkKey(0, terms.network));
  auto event = events.Begin<sbe::CustodyTerms>(events.context().account, 0, 0);
  events.FillReply(event, 0, true);
  PutNetworkTerms(event, terms);
  event.unusedAddresses(pool.supplied - pool.assigned);
  events.Commit(event);
}

void WriteNetworkRules(EventWriter& events, const NetworkRules& rules, std::uint64_t due_deposits) {
  constexpr std::size_t kPatternFieldBytes = 2 + kMaxAddressPatternBytes + kMaxMemoPatternBytes;
  auto event =
      events.Begin<sbe::NetworkRules, 0, kPatternFieldBytes>(events.context().account, 0, 0);
  events.FillReply(event, 0, true);
  event.dueDeposits(due_deposits);
  PutNetworkRules(event, rules);
  events.Commit(event);
}

void WriteCustodyBalance(EventWriter& events, std::uint64_t account, std::uint32_t asset_id,
                         const CustodyBalance& balance, DebtorStatus status) {
  auto event = events.Begin<sbe::CustodyBalance>(account, 0, 0);
  events.FillReply(event, 0, true);
  PutCustodyBalance(event, asset_id, balance, status);
  events.Commit(event);
}

void WriteAddressReport(EventWriter& events, std::uint64_t account, const PaymentAddress& address,
                        std::int64_t listed_ns) {
  auto event = events.Begin<sbe::AddressReport, 0, kAddressFieldBytes>(account, 0, 0);
  events.FillReply(event, 0, true);
  event.listedNs(listed_ns);
  PutPaymentAddress(event, address);
  events.Commit(event);
}

void WritePaymentReport(EventWriter& events, const Payment& payment, bool is_repeat) {
  auto event = events.Begin<sbe::PaymentReport, 1, kAddressFieldBytes + 1 + kMaxExternalIdBytes>(
      payment.account, 0, 0);
  events.FillReply(event, 0, true);
  event.paymentId(payment.id)
      .amount(payment.amount)
      .fee(payment.fee)
      .createdNs(payment.created_ns)
      .counterparty(payment.counterparty)
      .owner(payment.owner)
      .asset(payment.asset)
      .kind(static_cast<sbe::PaymentKind::Value>(payment.kind))
      .state(static_cast<sbe::PaymentState::Value>(payment.state))
      .approvalsMissing(payment.approvals_missing)
      .isRepeat(is_repeat ? 1 : 0);
  PutPaymentAddress(event, payment.address);
  event.putClientId(payment.client_id.bytes.data(), payment.client_id.size());
  event.putExternalId(payment.external_id.bytes.data(), payment.external_id.size());
  events.Commit(event);
}

}  // namespace lockstep
