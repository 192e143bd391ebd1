// docs/reference/matching.md §21.
#include "testing/model/durable_sessions.h"

#include <algorithm>
#include <cstring>
#include <string>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "base/time_units.h"
#include "lockstep_sbe/Query.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/report_copy.h"
#include "protocol/trailing_record.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

constexpr std::uint32_t kSessionsOfRole = 16;
constexpr std::uint32_t kFirmPlace = 32;
constexpr std::uint32_t kSessionPlaces = 36;
constexpr std::int64_t kSessionIdleSeconds = 604'800;

std::string SessionNameOf(const SessionStep& step) {
  std::string name(SbeBuffer(step.payload.data()), step.payload.size());
  name.erase(name.find_last_not_of('\0') + 1);
  return name;
}

std::vector<std::uint64_t> AccountsIn(const SessionStep& step) {
  std::vector<std::uint64_t> ids(step.payload.size() / 8);
  for (std::size_t i = 0; i < ids.size(); ++i) {
    std::memcpy(&ids[i], &step.payload[8 * i], 8);
  }
  return ids;
}

SessionEvent NoteOf(const SessionStep& step, const DurableSession& session) {
  const bool names_account = session.place >= kFirmPlace && step.payload.size() >= 8;
  return {.kind = SessionEventKind::NOTE,
          .note = step.note,
          .sub_account = names_account ? AccountsIn(step)[0] : 0};
}

OrderSummary SummarizeOrder(const Order& order, std::uint32_t rules) {
  OrderSummary summary{
      .order_id = order.id,
      .price_ticks = order.price,
      .stop_price_ticks = order.trigger,
      .quantity_lots = order.quantity,
      .display_lots = order.display,
      .leaves_lots = order.leaves,
      .cumulative_lots = order.cumulative_quantity,
      .cumulative_quote = order.cumulative_quote,
      .symbol = order.symbol,
      .status = static_cast<std::uint8_t>(order.OpenStatus()),
      .side = static_cast<std::uint8_t>(order.side),
      .type = static_cast<std::uint8_t>(order.type),
      .time_in_force = static_cast<std::uint8_t>(order.time_in_force),
      .reduce_only = static_cast<std::uint8_t>(order.in_contract && order.IsReducing()),
      .client_id_length = static_cast<std::uint8_t>(order.client_order_id.size())};
  order.client_order_id.copy(summary.client_id, sizeof(summary.client_id));
  summary.SetExpiry(rules >= 9 ? order.expires_s : 0);
  return summary;
}

Reason CompareRestated(const RestatedOrder& stated, const Order& order) {
  if (stated.type != 0 && stated.type != order.type) {
    return INVALID_ORDER_TYPE;
  }
  if (stated.self_trade_prevention != 0 && stated.self_trade_prevention - 1 != order.stp) {
    return INVALID_SELF_TRADE_PREVENTION;
  }
  if (stated.may_open != 0 && order.in_contract && order.IsReducing()) {
    return WRONG_HOLDING_SIDE;
  }
  if (stated.display_lots != 0 && stated.display_lots != order.display) {
    return INVALID_DISPLAY_QUANTITY;
  }
  if (stated.stop_price_ticks != 0 && stated.stop_price_ticks != order.trigger) {
    return INVALID_TRIGGER;
  }
  const bool has_expiry = stated.expires_s == (order.expires_s == 0 ? -1 : order.expires_s);
  return stated.expires_s == 0 || has_expiry ? NONE : INVALID_TIME_IN_FORCE;
}

template <class Detail>
std::span<const std::byte> BytesOfDetail(const Detail& detail) {
  return std::as_bytes(std::span(&detail, 1));
}

}  // namespace

void DurableSessions::BeginEntry(const EntryWriter& writer, std::int64_t before_ns) {
  if (writer != state_.writer) {
    state_.writer = writer;
    CloseAll();
  }
  const std::int64_t second = engine_.now_ns_ / kNsPerSecond;
  if (second / 3'600 == before_ns / kNsPerSecond / 3'600) {
    return;
  }
  for (std::size_t i = state_.sessions.size(); i-- > 0;) {
    DurableSession& session = state_.sessions[i];
    if (session.connection == 0 && second - session.closed_second >= kSessionIdleSeconds) {
      Write(session, {.kind = SessionEventKind::FORGOTTEN});
      session = state_.sessions.back();
      state_.sessions.pop_back();
    }
  }
}

bool DurableSessions::IsWellFormed() const {
  constexpr MessageShape kPayloads[] = {
      ShapeOf<sbe::NewOrder>(1),  ShapeOf<sbe::CancelOrder>(2),  ShapeOf<sbe::CancelOrderList>(2),
      ShapeOf<sbe::CancelAll>(0), ShapeOf<sbe::ReplaceOrder>(1), ShapeOf<sbe::Query>(1)};
  switch (step_.kind) {
    case sbe::SessionStepKind::NONE:
      return false;
    case sbe::SessionStepKind::CLOSE_ALL:
      return engine_.context_.account == 0;
    case sbe::SessionStepKind::LINK:
      return engine_.rules_ >= 9 && engine_.context_.account != 0 &&
             engine_.context_.account <= UINT32_MAX && step_.payload.size() % 8 == 0;
    case sbe::SessionStepKind::OPEN:
      return step_.number != 0 && !step_.payload.empty() && step_.payload.size() <= 32;
    case sbe::SessionStepKind::EXECUTE:
      return step_.note.size() <= 160 && CheckShape(step_.payload, kPayloads) == ShapeError::kNone;
    default:
      return true;
  }
}

void DurableSessions::Step(std::span<const std::byte> command) {
  step_ = DecodeSessionStep(command);
  if (!IsWellFormed()) {
    return Refuse(MALFORMED_COMMAND);
  }
  if (step_.kind == sbe::SessionStepKind::CLOSE_ALL) {
    return CloseAll();
  }
  if (step_.kind == sbe::SessionStepKind::OPEN) {
    return Open();
  }
  if (step_.kind == sbe::SessionStepKind::LINK) {
    for (const std::uint64_t id : AccountsIn(step_)) {
      Link(id, engine_.context_.account);
    }
    return;
  }
  DurableSession* session = FindConnection(step_.connection);
  if (session == nullptr || session->account != engine_.context_.account ||
      (step_.number != 0 && step_.number != session->next_in)) {
    return Refuse(SESSION_OUT_OF_STEP);
  }
  const std::uint64_t previous_next_in = session->next_in;
  session->next_in = std::max({session->next_in, step_.number + 1, step_.next_in});
  switch (step_.kind) {
    case sbe::SessionStepKind::SEND:
      return Send(*session, NoteOf(step_, *session));
    case sbe::SessionStepKind::BARRIER:
      return Write(*session, {.kind = SessionEventKind::STATE, .note = step_.note});
    case sbe::SessionStepKind::CLOSE:
      if (!step_.note.empty()) {
        Send(*session, NoteOf(step_, *session));
      }
      session->needs_reset = step_.options == kStepNeedsReset;
      return Close(*session);
    case sbe::SessionStepKind::EXECUTE:
      if (ReadMessageHeader(step_.payload).template_id == sbe::Query::SBE_TEMPLATE_ID) {
        return QueryOrders(*session, previous_next_in);
      }
      Execute(*session);
      if (engine_.outcome_.reason == FUNDS_MISSING && engine_.rules_ >= 9) {
        session->next_in = previous_next_in;
      }
      return;
    default:
      return;
  }
}

bool DurableSessions::OpensFirmDropCopy() const {
  return engine_.rules_ >= 9 && (step_.options & kSessionIsDropCopy) != 0 &&
         (step_.options & kSessionIncludesSubAccounts) != 0;
}

std::vector<DurableSession*> DurableSessions::Peers() {
  std::vector<DurableSession*> peers;
  for (DurableSession& other : state_.sessions) {
    if (other.account == engine_.context_.account &&
        (other.place >= kFirmPlace) == OpensFirmDropCopy() &&
        (other.options & kSessionIsDropCopy) == (step_.options & kSessionIsDropCopy)) {
      peers.push_back(&other);
    }
  }
  std::ranges::sort(peers, {}, &DurableSession::place);
  return peers;
}

DurableSession* DurableSessions::Place() {
  const bool is_firm = OpensFirmDropCopy();
  DurableSession fresh{.account = engine_.context_.account,
                       .name = SessionNameOf(step_),
                       .place = is_firm ? kFirmPlace : 0};
  while (FindAt(fresh.account, fresh.place) != nullptr) {
    ++fresh.place;
  }
  std::vector<DurableSession*> peers = Peers();
  const bool is_full = engine_.rules_ < 9 ? fresh.place == kSessionsOfRole
                                          : peers.size() == (is_firm ? 4 : kSessionsOfRole);
  const bool needs_reset =
      is_firm || is_full || std::ranges::any_of(peers, &DurableSession::has_evicted);
  std::erase_if(peers, [](const DurableSession* peer) { return peer->connection != 0; });
  const bool may_evict =
      engine_.rules_ >= 9 && (step_.options & kSessionIsDropCopy) != 0 && !peers.empty();
  const Reason reason = is_full && !may_evict              ? TOO_MANY_SESSIONS
                        : step_.connection != 0            ? SESSION_OUT_OF_STEP
                        : needs_reset && step_.number != 1 ? SESSION_NEEDS_RESET
                                                           : NONE;
  if (reason != NONE) {
    Refuse(reason);
    return nullptr;
  }
  if (!is_full) {
    return Add(fresh);
  }
  DurableSession* evicted = std::ranges::min(peers, {}, &DurableSession::closed_second);
  Write(*evicted, {.kind = SessionEventKind::FORGOTTEN});
  fresh.place = evicted->place;
  fresh.has_evicted = true;
  *evicted = fresh;
  return evicted;
}

void DurableSessions::Open() {
  const std::vector<DurableSession*> peers = Peers();
  const auto known = std::ranges::find(peers, SessionNameOf(step_), &DurableSession::name);
  const bool is_known = known != peers.end();
  DurableSession* session = is_known ? *known : Place();
  if (session == nullptr) {
    return;
  }
  if (step_.connection != 0) {
    if (session->connection != step_.connection || step_.number != 1) {
      return Refuse(SESSION_OUT_OF_STEP);
    }
  } else if (session->connection != 0) {
    return Refuse(SESSION_CONNECTED);
  } else if (session->needs_reset && step_.number != 1) {
    return Refuse(SESSION_NEEDS_RESET);
  }

  if (is_known && step_.number == 1) {
    Write(*session, {.kind = SessionEventKind::FORGOTTEN});
  }
  if (!is_known || step_.number == 1) {
    session->stream = ++state_.last_stream;
    session->next_in = 1;
    session->own_messages = 0;
    session->earlier_sequence = engine_.accounts_.at(session->account).private_sequence;
  }
  session->needs_reset = step_.number < session->next_in;
  if (session->needs_reset) {
    return Send(*session, {.kind = SessionEventKind::NUMBER_TOO_LOW, .note = step_.note});
  }
  session->options = step_.options;
  session->next_in += step_.number == session->next_in ? 1U : 0U;
  if (session->connection == 0) {
    session->connection = ++state_.last_connection;
    state_.connections.push_back(session->connection);
  }
  Send(*session, {.kind = SessionEventKind::OPENED, .note = step_.note});
}

DurableSession* DurableSessions::Add(const DurableSession& session) {
  const bool lacks_row = engine_.LacksRow(session.account, engine_.context_.is_sender_registered);
  if (!engine_.HasRoomForSession((step_.options & kSessionIsDropCopy) != 0) ||
      (lacks_row && engine_.accounts_.size() >= engine_.limits_.max_accounts)) {
    Refuse(EXCHANGE_FULL);
    return nullptr;
  }
  if (lacks_row) {
    engine_.AddAccount(session.account);
  } else if (!engine_.accounts_.contains(session.account)) {
    Refuse(UNKNOWN_ACCOUNT);
    return nullptr;
  }
  return &state_.sessions.emplace_back(session);
}

template <class Codec>
const Order* DurableSessions::NamedOrder() {
  auto codec = Decode<Codec>(step_.payload);
  Symbol* symbol = engine_.FindSymbol(codec.symbol());
  return symbol == nullptr
             ? nullptr
             : engine_.LookUp(*symbol, codec.orderId(), codec.getOrigClientOrderIdAsString()).order;
}

const Order* DurableSessions::HolderOfClientId() {
  if (engine_.rules_ < 9 ||
      ReadMessageHeader(step_.payload).template_id != sbe::NewOrder::SBE_TEMPLATE_ID) {
    return nullptr;
  }
  auto codec = Decode<sbe::NewOrder>(step_.payload);
  Symbol* symbol = engine_.FindSymbol(codec.symbol());
  return symbol == nullptr ? nullptr
                           : engine_.LookUp(*symbol, 0, codec.getClientOrderIdAsString()).order;
}

bool DurableSessions::RejectsRestated(DurableSession& session) {
  if (engine_.rules_ < 9 ||
      ReadMessageHeader(step_.payload).template_id != sbe::ReplaceOrder::SBE_TEMPLATE_ID ||
      TrailingField(step_.payload, 1).empty()) {
    return false;
  }
  const Order* order = NamedOrder<sbe::ReplaceOrder>();
  const Reason reason =
      order == nullptr ? NONE
                       : CompareRestated(TrailingRecord<RestatedOrder>(step_.payload, 2), *order);
  if (reason == NONE) {
    return false;
  }
  const OrderSummary summary = SummarizeOrder(*order, engine_.rules_);
  Send(session, {.kind = SessionEventKind::REJECTED,
                 .reason = static_cast<std::uint16_t>(reason),
                 .note = step_.note,
                 .detail = BytesOfDetail(summary)});
  return true;
}

void DurableSessions::Execute(DurableSession& session) {
  if (RejectsRestated(session)) {
    return;
  }
  if (engine_.rules_ >= 9 && (session.options & (1 | 2 | 8)) == (1 | 8)) {
    state_.placer = {.port = Placer::kDurable, .id = session.connection};
  }
  engine_.DispatchPayload(step_.payload);
  const std::uint16_t kind = ReadMessageHeader(step_.payload).template_id;
  const Outcome& outcome = engine_.outcome_;
  if (outcome.reason == FUNDS_MISSING && engine_.rules_ >= 9) {
    return;
  }
  if (outcome.reason != NONE) {
    const Order* order = kind == sbe::CancelOrder::SBE_TEMPLATE_ID ? NamedOrder<sbe::CancelOrder>()
                         : kind == sbe::ReplaceOrder::SBE_TEMPLATE_ID
                             ? NamedOrder<sbe::ReplaceOrder>()
                             : HolderOfClientId();
    const OrderSummary summary =
        order == nullptr ? OrderSummary() : SummarizeOrder(*order, engine_.rules_);
    Send(session, {.kind = SessionEventKind::REJECTED,
                   .reason = static_cast<std::uint16_t>(outcome.reason),
                   .note = step_.note,
                   .detail = BytesOfDetail(summary).first(order == nullptr ? 0 : sizeof(summary))});
  } else if (kind == sbe::CancelAll::SBE_TEMPLATE_ID) {
    Send(session, {.kind = SessionEventKind::CANCELED_ALL,
                   .count = static_cast<std::uint32_t>(outcome.cumulative_quantity),
                   .note = step_.note});
  }
}

void DurableSessions::QueryOrders(DurableSession& session, std::uint64_t previous_next_in) {
  auto query = Decode<sbe::Query>(step_.payload);
  const bool is_single = query.kind() == 1;
  const auto reject = [&](Reason reason) {
    Send(session, {.kind = SessionEventKind::REJECTED,
                   .reason = static_cast<std::uint16_t>(reason),
                   .note = step_.note});
  };
  if (!is_single && query.kind() != 2) {
    return reject(UNKNOWN_COMMAND);
  }
  const bool is_firm = session.place >= kFirmPlace;
  const bool is_whole_firm = is_firm && query.header().account() == 0;
  const std::uint64_t account =
      is_firm && !is_whole_firm ? query.header().account() : session.account;
  if (account != session.account && OwnerOf(account) != session.account) {
    return reject(UNKNOWN_ACCOUNT);
  }
  if ((is_single || query.symbol() != 0) && engine_.FindSymbol(query.symbol()) == nullptr) {
    return reject(UNKNOWN_SYMBOL);
  }
  engine_.context_.account = account;
  const Order* named = NamedOrder<sbe::Query>();
  engine_.context_.account = session.account;
  if (is_single && named == nullptr && step_.options == 1) {
    session.next_in = previous_next_in;
    return Write(session, {.kind = SessionEventKind::STATE, .note = step_.note});
  }
  std::vector<std::pair<std::uint64_t, OrderSummary>> found;
  for (const auto& [symbol_id, symbol] : engine_.symbols_) {
    for (const auto& [id, order] : symbol.orders) {
      if ((order.account == account || (is_whole_firm && OwnerOf(order.account) == account)) &&
          (query.symbol() == 0 || query.symbol() == symbol_id) && (!is_single || &order == named)) {
        found.emplace_back(order.account, SummarizeOrder(order, engine_.rules_));
      }
    }
  }
  if (found.size() > engine_.MaxFills()) {
    return reject(TOO_MANY_OPEN_ORDERS);
  }
  const auto count = static_cast<std::uint32_t>(found.size());
  std::ranges::stable_sort(found, {}, [](const auto& row) { return row.first; });
  found.resize(std::max(count, 1U), {account, {}});
  found.back().second.is_last = 1;
  for (const auto& [holder, summary] : found) {
    Send(session, {.kind = SessionEventKind::STATUS,
                   .count = count,
                   .note = step_.note,
                   .detail = BytesOfDetail(summary),
                   .sub_account = holder == session.account ? 0 : holder});
  }
}

void DurableSessions::Close(DurableSession& session) {
  Write(session, {.kind = SessionEventKind::CLOSED});
  *std::ranges::find(state_.connections, session.connection) = state_.connections.back();
  state_.connections.pop_back();
  session.connection = 0;
  session.closed_second = engine_.now_ns_ / kNsPerSecond;
  if ((session.options & kSessionCancelsOnDisconnect) != 0 &&
      (session.options & kSessionIsDropCopy) == 0) {
    const bool was_unsolicited = engine_.events_.SetUnsolicited(true);
    engine_.EndConnection(session.account, engine_.rules_ >= 9 && (session.options & 8) != 0);
    engine_.events_.SetUnsolicited(was_unsolicited);
  }
}

void DurableSessions::CloseAll() {
  while (!state_.connections.empty()) {
    Close(*std::ranges::find(state_.sessions, state_.connections.back(),
                             &DurableSession::connection));
  }
}

void DurableSessions::ReportForcedFill(std::uint64_t account, const ForcedFill& fill) {
  for (std::uint32_t place = 0; place < kSessionPlaces; ++place) {
    if (DurableSession* session = FindAt(account, place); session != nullptr) {
      Send(*session, {.kind = SessionEventKind::POSITION_CHANGED, .detail = BytesOfDetail(fill)});
    }
  }
  for (DurableSession* session : FirmDropCopiesOf(OwnerOf(account))) {
    Send(*session, {.kind = SessionEventKind::POSITION_CHANGED,
                    .detail = BytesOfDetail(fill),
                    .sub_account = account});
  }
}

void DurableSessions::CopyReport(const EventAddress& address, const Order& order,
                                 const ReportDetails& details) {
  for (DurableSession* session : FirmDropCopiesOf(OwnerOf(order.account))) {
    EventWriter scratch;
    scratch.Report(address, order, details);
    Send(*session, ReportCopy().Pack(scratch.Take().front()));
  }
}

void DurableSessions::LinkSender() {
  if (!FirmDropCopiesOf(engine_.context_.main_account).empty()) {
    Link(engine_.context_.account, engine_.context_.main_account);
  }
}

void DurableSessions::Link(std::uint64_t account, std::uint64_t owner) {
  auto& accounts = engine_.accounts_;
  if (engine_.LacksRow(account, true) && engine_.HasRoomForLinkedAccount()) {
    engine_.AddAccount(account);
    if (accounts.contains(owner)) {
      accounts.at(account).status = accounts.at(owner).status;
      accounts.at(account).is_restricted = accounts.at(owner).is_restricted;
    }
  }
  engine_.LearnOwner(account, owner);
}

std::uint64_t DurableSessions::OwnerOf(std::uint64_t account) const {
  return engine_.owners_.contains(account) ? engine_.owners_.at(account) : 0;
}

std::vector<DurableSession*> DurableSessions::FirmDropCopiesOf(std::uint64_t owner) {
  std::vector<DurableSession*> found;
  for (std::uint32_t place = kFirmPlace; owner != 0 && place < kSessionPlaces; ++place) {
    if (DurableSession* session = FindAt(owner, place); session != nullptr) {
      found.push_back(session);
    }
  }
  return found;
}

void DurableSessions::WriteImage() {
  for (const DurableSession& session : state_.sessions) {
    Write(session, {.kind = SessionEventKind::STATE}, true);
  }
}

DurableSession* DurableSessions::FindAt(std::uint64_t account, std::uint32_t place) {
  const auto found = std::ranges::find_if(state_.sessions, [&](const DurableSession& session) {
    return session.account == account && session.place == place;
  });
  return found == state_.sessions.end() ? nullptr : &*found;
}

DurableSession* DurableSessions::FindConnection(std::uint64_t connection) {
  const auto found = std::ranges::find(state_.sessions, connection, &DurableSession::connection);
  return connection == 0 || found == state_.sessions.end() ? nullptr : &*found;
}

void DurableSessions::Refuse(Reason reason) {
  engine_.outcome_.reason = reason;
  engine_.events_.Session({.kind = SessionEventKind::REFUSED,
                           .reason = static_cast<std::uint16_t>(reason),
                           .account = engine_.context_.account,
                           .connection = step_.connection,
                           .note = step_.note},
                          false);
}

std::uint64_t DurableSessions::NextOut(const DurableSession& session) const {
  return 1 + session.own_messages + engine_.accounts_.at(session.account).private_sequence -
         session.earlier_sequence;
}

void DurableSessions::Send(DurableSession& session, SessionEvent event) {
  event.number = NextOut(session);
  ++session.own_messages;
  Write(session, event);
}

void DurableSessions::Write(const DurableSession& session, SessionEvent event, bool image) {
  event.account = session.account;
  event.stream = session.stream;
  event.connection = session.connection;
  event.next_in = session.next_in;
  event.next_out = NextOut(session);
  event.account_sequence = engine_.accounts_.at(session.account).private_sequence;
  engine_.events_.Session(event, image);
}

void EventWriter::Session(const SessionEvent& fields, bool image) {
  std::byte bytes[limits::kMaxEventBytes] = {};
  auto event = Encode<sbe::SessionEvent>(bytes, sizeof(bytes));
  Header(event, {fields.account}, image);
  if (fields.account == context_.account) {
    Reply(event, {});
  }
  event.stream(fields.stream).connection(fields.connection).number(fields.number);
  event.nextIn(fields.next_in).nextOut(fields.next_out).accountSequence(fields.account_sequence);
  event.count(fields.count).reason(static_cast<Reason>(fields.reason)).kind(fields.kind);
  event.putNote(SbeBuffer(fields.note.data()), static_cast<std::uint8_t>(fields.note.size()));
  Message detail(fields.detail.begin(), fields.detail.end());
  if (fields.sub_account != 0) {
    event.reserved(1);
    for (const std::byte byte : BytesOfDetail(fields.sub_account)) {
      detail.push_back(byte);
    }
  }
  event.putDetail(SbeBuffer(detail.data()), static_cast<std::uint8_t>(detail.size()));
  Add(bytes, event);
}

}  // namespace lockstep::model
