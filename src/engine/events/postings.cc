#include "engine/events/postings.h"

#include <cstdint>

#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/Posting.h"
#include "protocol/custody.h"
#include "protocol/rules.h"

namespace lockstep {

void WritePosting(const EngineState& state, EventWriter& events, const PostedChange& change) {
  if (change.amount == 0 || state.rules() < kRulesOfCustody ||
      !state.engine_limits().writes_postings) {
    return;
  }
  const Balance& spot = state.ledger.Of(change.account, change.asset);
  auto event = events.Begin<sbe::Posting, 0, 1 + kMaxExternalIdBytes>(
      state.accounts[change.account].id, change.symbol_id, 0);
  events.ReuseEventIndex();
  events.FillReply(event, 0, false);
  event.amount(change.amount)
      .balance(change.book == sbe::LedgerBook::SPOT ? spot.free + spot.locked : change.balance)
      .reference(change.reference)
      .counterAccount(change.counter_account)
      .asset(state.assets[change.asset].id)
      .book(change.book)
      .counterBook(change.counter_book)
      .reason(change.reason)
      .reserved8(state.rules() >= kRulesOfNetworks ? 1 : 0);
  event.putNote(change.note.data(), static_cast<std::uint8_t>(change.note.size()));
  events.Commit(event);
}

}  // namespace lockstep
