// Encodes the responses to custody commands and queries.
#pragma once

#include <cstdint>

#include "engine/events/event_writer.h"
#include "engine/state/custody_tables.h"
#include "protocol/custody.h"

namespace lockstep {

void WriteCustodyTerms(EventWriter& events, const CustodyTables& custody,
                       const NetworkTerms& terms);
void WriteNetworkRules(EventWriter& events, const NetworkRules& rules,
                       std::uint64_t due_deposits = 0);
// Account 0 stands for the asset's totals.
void WriteCustodyBalance(EventWriter& events, std::uint64_t account, std::uint32_t asset_id,
                         const CustodyBalance& balance,
                         DebtorStatus status = DebtorStatus::kActive);
void WriteAddressReport(EventWriter& events, std::uint64_t account, const PaymentAddress& address,
                        std::int64_t listed_ns = 0);
void WritePaymentReport(EventWriter& events, const Payment& payment, bool is_repeat);

}  // namespace lockstep
