#include "engine/commands/session_steps.h"

#include <algorithm>
#include <optional>
#include <string_view>

#include "engine/checks/account_checks.h"
#include "engine/checks/share_checks.h"
#include "engine/commands/connection_guards.h"
#include "engine/commands/firm_accounts.h"
#include "engine/events/reporter.h"
#include "engine/memory/hash.h"
#include "protocol/entry.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kSessionSweepSeconds = 3'600;

bool IsWellFormedStep(const SessionStep& step, std::uint64_t account, std::uint32_t rules) {
  switch (step.kind) {
    case StepKind::NONE:
      return false;
    case StepKind::OPEN:
      return step.number != 0 && !step.payload.empty() &&
             step.payload.size() <= kMaxSessionNameBytes;
    case StepKind::EXECUTE:
      return step.note.size() <= kMaxCommandNoteBytes && SessionOrders::CanExecute(step.payload);
    case StepKind::CLOSE_ALL:
      return account == 0;
    case StepKind::LINK:
      return rules >= kRulesOfFirmDropCopies && account != 0 && account <= UINT32_MAX &&
             step.payload.size() % sizeof(account) == 0;
    default:
      return true;
  }
}

}  // namespace

std::uint64_t SessionSteps::Writer() const {
  const auto header = EntryReader(entry_).Header();
  return Mix(header.bootId(), header.originNode(), header.reserved());
}

void SessionSteps::RunDueWork(std::uint32_t previous_second) {
  if (HasDeadConnections()) {
    CloseAll();
  }
  if (state_.sessions != nullptr &&
      previous_second / kSessionSweepSeconds != state_.clock.second / kSessionSweepSeconds) {
    ForgetExpired();
  }
}

RejectReason SessionSteps::Step(std::span<const std::byte> command) {
  const SessionStep step = DecodeSessionStep(command);
  const std::uint64_t account = current_.context.account;
  if (!IsWellFormedStep(step, account, state_.rules())) {
    return reporter_.Refuse(step, RejectReason::MALFORMED_COMMAND);
  }
  if (step.kind == StepKind::LINK) {
    return Link(step.payload);
  }
  // The dead connections must close first, and that work is suspended.
  if (state_.suspended == SuspendedWork::kAll && HasDeadConnections()) {
    return step.kind == StepKind::CLOSE_ALL ? RejectReason::NONE
                                            : reporter_.Refuse(step, RejectReason::MARKET_CLOSED);
  }
  if (step.kind == StepKind::OPEN) {
    return Open(step);
  }
  if (step.kind == StepKind::CLOSE_ALL) {
    CloseAll();
    return RejectReason::NONE;
  }

  SessionTable* const table = state_.sessions.get();
  const ConnectionRow* const connection =
      table == nullptr ? nullptr : table->connections.Find({account, step.connection});
  if (connection == nullptr || (step.number != 0 && step.number != connection->next_in)) {
    return reporter_.Refuse(step, RejectReason::SESSION_OUT_OF_STEP);
  }
  const TableKey session = {account, connection->place};
  if (step.options == kStepOnlyIfOpen && step.kind == StepKind::EXECUTE &&
      orders_.QueriesAbsentOrder(session, step.payload)) {
    reporter_.Report(session, {.kind = SessionEventKind::STATE, .note = step.note});
    return RejectReason::NONE;
  }
  const ConnectionRow before = *connection;
  table->connections.Update(
      connection, {.next_in = std::max({connection->next_in, step.number + 1, step.next_in}),
                   .place = connection->place});

  if (step.kind == StepKind::EXECUTE) {
    const RejectReason reason = orders_.Execute(session, step);
    if (reason == RejectReason::FUNDS_MISSING && state_.rules() >= kRulesOfFundedSessions) {
      table->connections.Update(connection, before);  // the gateway repeats the step
    }
    return reason;
  }
  if (step.kind == StepKind::SEND || (step.kind == StepKind::CLOSE && !step.note.empty())) {
    reporter_.Send(session,
                   {.kind = SessionEventKind::NOTE,
                    .note = step.note,
                    .sub_account = IsFirmDropCopy(session) ? FirstAccountIn(step.payload) : 0});
  }
  if (step.kind == StepKind::BARRIER) {
    reporter_.Report(session, {.kind = SessionEventKind::STATE, .note = step.note});
  } else if (step.kind == StepKind::CLOSE) {
    std::uint64_t budget = matcher_.mass_cancels().Budget();
    Close(session, budget, step.options == kStepNeedsReset);
  }
  return RejectReason::NONE;
}

// ---- opening ----

RejectReason SessionSteps::Open(const SessionStep& step) {
  const SessionName name(std::string_view(SbeBuffer(step.payload.data()), step.payload.size()));
  const std::optional<SessionPlace> place = FindSessionPlace(
      state_.sessions.get(), current_.context.account, name, step.options, state_.rules());
  if (!place) {
    return reporter_.Refuse(step, RejectReason::TOO_MANY_SESSIONS);
  }
  if (const RejectReason reason = CheckOpen(step, *place); reason != RejectReason::NONE) {
    return reporter_.Refuse(step, reason);
  }

  const TableKey& key = place->key;
  const SessionRow* const known = place->known;
  SessionTable& table = state_.OpenSessions();
  if (known == nullptr || step.number == 1) {
    if (known != nullptr || place->evicts) {
      reporter_.Report(key, {.kind = SessionEventKind::FORGOTTEN});
    }
    AccountSlot account = state_.accounts.Find(current_.context.account);
    state_.accounts.EnsureRow(current_.context.account, account);
    if (IsFirmDropCopy(key)) {
      ForEachFirmAccount(state_, account,
                         [&](AccountSlot slot) { state_.accounts.SetMayBeCopied(slot, true); });
    }
    Connect(key,
            {.name = name,
             .stream = ++table.last_stream,
             .next_in = 1,
             .offset = 0 - state_.accounts[account].private_sequence,
             .has_evicted =
                 known != nullptr ? known->has_evicted : static_cast<std::uint8_t>(place->evicts)},
            step);
  } else if (step.number >= known->next_in) {
    Connect(key, *known, step);
  } else {
    SessionRow locked = *known;
    locked.needs_reset = 1;
    table.sessions.Update(known, locked);
    reporter_.Send(key, {.kind = SessionEventKind::NUMBER_TOO_LOW, .note = step.note});
  }
  return RejectReason::NONE;
}

RejectReason SessionSteps::Link(std::span<const std::byte> ids) {
  const auto owner = static_cast<std::uint32_t>(current_.context.account);
  for (; !ids.empty(); ids = ids.subspan(sizeof(std::uint64_t))) {
    LinkSubAccount(state_, FirstAccountIn(ids), owner);
  }
  return RejectReason::NONE;
}

// A customer's drop copies do not count against its order entry sessions.
bool SessionSteps::HasShareOfSessions(AccountSlot account, std::uint8_t options) const {
  const SessionTable& table = *state_.sessions;
  const std::size_t size = decltype(table.sessions)::CapacityFor(state_.Capacity(Pool::kAccounts));
  return HasShare(state_, account, {FairLimit::kSessions, size, table.sessions.rows().size()},
                  [&](AccountSlot slot) {
                    return CountSessionsOf(table, state_.accounts[slot].id,
                                           (options & kSessionIsDropCopy) != 0);
                  });
}

RejectReason SessionSteps::CheckOpen(const SessionStep& step, const SessionPlace& place) const {
  const SessionRow* const known = place.known;
  if (step.connection != 0) {
    const bool resets =
        known != nullptr && known->connection == step.connection && step.number == 1;
    return resets ? RejectReason::NONE : RejectReason::SESSION_OUT_OF_STEP;
  }
  if (known != nullptr) {
    return known->connection != 0                        ? RejectReason::SESSION_CONNECTED
           : known->needs_reset != 0 && step.number != 1 ? RejectReason::SESSION_NEEDS_RESET
                                                         : RejectReason::NONE;
  }
  if (place.needs_reset && step.number != 1) {
    return RejectReason::SESSION_NEEDS_RESET;
  }
  const AccountSlot account = state_.accounts.Find(current_.context.account);
  if (state_.sessions != nullptr && !place.evicts && !HasShareOfSessions(account, step.options)) {
    return RejectReason::EXCHANGE_FULL;
  }
  if (account != kNoAccount) {
    return RejectReason::NONE;
  }
  if (!IsSenderRegistered(state_, current_.context)) {
    return RejectReason::UNKNOWN_ACCOUNT;
  }
  return MayAddAccount(state_, false) ? RejectReason::NONE : RejectReason::EXCHANGE_FULL;
}

void SessionSteps::Connect(const TableKey& key, SessionRow session, const SessionStep& step) {
  SessionTable& table = *state_.sessions;
  session.connection = step.connection != 0 ? step.connection : ++table.last_connection;
  session.options = step.options;
  session.next_in += step.number == session.next_in ? 1 : 0;
  table.writer = Writer();
  table.sessions.Put(key, session);
  table.connections.Put({key[0], session.connection},
                        {.next_in = session.next_in, .place = key[1]});
  reporter_.Send(key, {.kind = SessionEventKind::OPENED, .note = step.note});
}

// ---- closing ----

void SessionSteps::Close(TableKey key, std::uint64_t& budget, bool needs_reset) {
  reporter_.Report(key, {.kind = SessionEventKind::CLOSED});
  SessionTable& table = *state_.sessions;
  SessionRow session = *table.sessions.Find(key);
  const TableKey connection = {key[0], session.connection};
  session.next_in = table.connections.Find(connection)->next_in;
  session.connection = 0;
  session.needs_reset = needs_reset ? 1 : session.needs_reset;
  session.closed_second = state_.clock.second;
  table.connections.Erase(connection);
  table.sessions.Put(key, session);
  if (CancelsOnDisconnect(session.options)) {
    Reporter(state_, current_, events_).Unsolicited([&] {
      CancelAfterDisconnect(state_, matcher_, key[0], BindsOrders(state_, session.options), budget);
    });
  }
}

void SessionSteps::CloseAll() {
  std::uint64_t budget = matcher_.mass_cancels().Budget();
  while (state_.sessions != nullptr && !state_.sessions->connections.rows().empty()) {
    const auto& last = state_.sessions->connections.rows().back();
    Close({last.key[0], last.value.place}, budget);
  }
}

// From the last row to the first, because the last row fills the place of an erased one.
void SessionSteps::ForgetExpired() {
  auto& sessions = state_.sessions->sessions;
  for (std::size_t i = sessions.rows().size(); i-- != 0;) {
    const auto [key, session] = sessions.rows()[i];
    if (session.connection == 0 &&
        state_.clock.second - session.closed_second >= kSessionRetentionSeconds) {
      reporter_.Report(key, {.kind = SessionEventKind::FORGOTTEN});
      sessions.Erase(key);
    }
  }
}

}  // namespace lockstep
