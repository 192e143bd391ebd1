// Writes the ledger's Posting events, since rules 8 (docs/operate/ledger.md).
//
// A posting takes no event index. Within a command, another event must follow it, so that a client
// still receives the command's last event.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/book/slots.h"
#include "engine/events/event_writer.h"
#include "engine/state/engine_state.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"

namespace lockstep {

// See Posting in the schema.
struct PostedChange {
  sbe::LedgerReason::Value reason;
  AccountSlot account = kNoAccount;
  sbe::LedgerBook::Value book = sbe::LedgerBook::SPOT;
  sbe::LedgerBook::Value counter_book = sbe::LedgerBook::CLEARING;
  std::uint32_t asset = 0;  // slot
  std::int64_t amount = 0;
  std::int64_t balance = 0;  // for FUTURES and INSURANCE
  std::uint32_t symbol_id = 0;
  std::uint64_t reference = 0;
  std::uint64_t counter_account = 0;
  std::string_view note{};
};

// Call it after the balance has changed. Writes nothing for an amount of 0.
[[gnu::noinline]] void WritePosting(const EngineState& state, EventWriter& events,
                                    const PostedChange& change);

}  // namespace lockstep
