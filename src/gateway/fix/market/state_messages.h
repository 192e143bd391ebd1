// Writes SecurityStatus (f) and a contract's price entries. Both exist only in the standard dialect,
// and use only the fields of FIX 4.4: a figure without a field goes into Text (58) as name=value.
//
// Threads: any, each with its own writer.
#pragma once

#include <cstddef>
#include <span>
#include <string_view>

#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/market/market_request.h"
#include "gateway/fix/market/market_view.h"

namespace lockstep::fix {

// Begins the message for a kStatus subscription. `update`: a StatusUpdate.
void WriteSecurityStatus(MessageWriter& writer, const Subscription& subscription,
                         std::span<const std::byte> update, bool is_change);

// Begins the SecurityStatus of a symbol that is unknown, or trades on another cluster.
void WriteAbsentSecurity(MessageWriter& writer, std::string_view request_id,
                         std::string_view symbol, const MarketRefusal& refusal);

// Begins the W or X for a subscription to prices. `update`: a MarkPriceUpdate; empty: no entries.
void WriteContractPrices(MessageWriter& writer, const Subscription& subscription,
                         std::span<const std::byte> update);

}  // namespace lockstep::fix
