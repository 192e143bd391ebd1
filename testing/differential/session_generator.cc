#include "testing/differential/session_generator.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <utility>

#include "base/limits.h"
#include "base/time_units.h"
#include "lockstep_sbe/Query.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/registered_accounts.h"
#include "protocol/transfers.h"
#include "testing/support/commands.h"

namespace lockstep::testing {

SessionGenerator::SessionGenerator(std::uint64_t seed, Market market)
    : random_(seed * 41),
      market_(std::move(market)),
      names_(random_.Pick<std::uint64_t>({1, 2, 20})) {}

Step SessionGenerator::Next(const model::ModelEngine& model) {
  Step step{random_.Chance(10) ? StepKind::kJoined : StepKind::kCommand, now_ns_, {}};
  if (crowd_left_ != 0 || (now_ns_ != 0 && names_ > 2 && Below(1'000) == 0)) {
    step.message = CrowdOpen();
  } else if (now_ns_ == 0 || random_.Chance(85)) {
    step = FromMarket(model);
  } else if (!model.futures().contracts.empty() && Below(100) == 0) {
    // The market's own delistings are too rare to close a position in a short test.
    step.message = Bytes(DelistContract{.symbol = static_cast<std::uint32_t>(2 + Below(3))});
  } else if (model.sessions().sessions.empty() || random_.Chance(50)) {
    step.message = RandomOpen(model.sessions());
  } else {
    step.message = RandomStep(model.sessions());
  }
  if (Below(700) == 0) {
    writer_ ^= random_.Pick<std::uint8_t>({1, 2, 4});
  }
  step.writer = writer_;
  return step;
}

Step SessionGenerator::FromMarket(const model::ModelEngine& model) {
  // Feeds quote the market's own time, so a run with contracts skips none.
  if (model.futures().contracts.empty() && Below(300) == 0) {
    skipped_ns_ +=
        (kSessionRetentionSeconds - random_.Pick<int>({0, 1, 30, 300'000})) * kNsPerSecond;
  }
  Step step = market_(model);
  now_ns_ = step.timestamp_ns += skipped_ns_;
  MaybeAddClientId(step.message);
  if (step.message.size() < kMessageHeaderBytes + sbe::CommandHeader::encodedLength() ||
      step.message.size() > kMaxNoteBytes) {
    return step;
  }
  sbe::CommandHeader header(SbeBuffer(step.message.data()), kMessageHeaderBytes,
                            step.message.size(), sbe::CommandHeader::sbeSchemaVersion());
  account_ = header.account();
  constexpr std::array kCarried = {
      sbe::NewOrder::sbeTemplateId(),        sbe::CancelOrder::sbeTemplateId(),
      sbe::CancelOrderList::sbeTemplateId(), sbe::CancelAll::sbeTemplateId(),
      sbe::ReplaceOrder::sbeTemplateId(),    sbe::Query::sbeTemplateId()};
  const bool is_carried =
      std::ranges::count(kCarried, ReadMessageHeader(step.message).template_id) != 0;
  for (const model::DurableSession& session : model.sessions().sessions) {
    if (session.account == account_ && session.connection != 0 &&
        random_.Chance(is_carried ? 60 : 1)) {
      header.account(Below(3));  // counts only in a query of a firm's drop copy
      step.message = StepOf(session, sbe::SessionStepKind::EXECUTE, step.message);
      step.kind = step.kind == StepKind::kQuery ? StepKind::kCommand : step.kind;
      return step;
    }
  }
  MaybeGuard(step);
  return step;
}

void SessionGenerator::MaybeGuard(Step& step) {
  if (step.kind == StepKind::kQuery || random_.Chance(50)) {
    return;
  }
  const std::uint64_t session = random_.Chance(5) ? 0 : 1 + Below(3);
  std::uint16_t flags = session == 0 ? kCommandGuardsAccount : kCommandGuardsOwnOrders;
  if (random_.Chance(3)) {
    step.message = Bytes(CancelAll{.account = account_, .reason = sbe::EndReason::DISCONNECT});
    flags |= kCommandEndsConnection;
  }
  sbe::CommandHeader header(SbeBuffer(step.message.data()), kMessageHeaderBytes,
                            step.message.size(), sbe::CommandHeader::sbeSchemaVersion());
  header.originSession(session).flags(header.flags() | flags);
}

void SessionGenerator::MaybeAddClientId(Message& command) {
  constexpr MessageShape kReplace[] = {ShapeOf<sbe::ReplaceOrder>(1)};
  if (CheckShape(command, kReplace) != ShapeError::kNone || random_.Chance(40)) {
    return;
  }
  if (random_.Chance(10)) {
    auto replace = Decode<sbe::ReplaceOrder>(command);
    replace.side(static_cast<sbe::Side::Value>(Below(3)));
    replace.reduceOnly(static_cast<std::uint8_t>(Below(2)));
  }
  const std::string id =
      random_.Chance(90)
          ? std::to_string(Below(8))
          : random_.Pick<std::string>({"", "!", std::string(36, 'x'), std::string(37, 'x')});
  command.push_back(static_cast<std::byte>(id.size()));
  for (const char letter : id) {
    command.push_back(static_cast<std::byte>(letter));
  }
  if (random_.Chance(30)) {
    const auto rarely = [&] {
      return static_cast<std::uint8_t>(random_.Chance(25) ? Below(4) : 0);
    };
    const RestatedOrder stated{rarely(), rarely(), rarely(), rarely(), rarely(), -rarely()};
    const auto bytes = std::as_bytes(std::span(&stated, 1));
    command.push_back(static_cast<std::byte>(bytes.size()));
    command.insert(command.end(), bytes.begin(), bytes.end());
  }
}

Message SessionGenerator::CrowdOpen() {
  if (crowd_left_ == 0) {
    crowd_left_ = 18;
    crowd_options_ = random_.Pick<std::uint8_t>(
        {0, kSessionIsDropCopy, kSessionIsDropCopy | kSessionIncludesSubAccounts});
  }
  const std::string name = std::to_string(--crowd_left_);
  return Finish(account_, {.kind = sbe::SessionStepKind::OPEN,
                           .options = crowd_options_,
                           .number = 1,
                           .payload = std::as_bytes(std::span(name))});
}

Message SessionGenerator::RandomOpen(const model::SessionState& state) {
  model::DurableSession session{.account = random_.Chance(95) ? account_ : Below(12),
                                .name = std::to_string(Below(names_)),
                                .options = static_cast<std::uint8_t>(Below(16))};
  if (random_.Chance(30)) {
    session.options |= kSessionIncludesSubAccounts;
  }
  if (!state.sessions.empty() && random_.Chance(60)) {
    session = random_.Pick(state.sessions);
    session.options ^= random_.Pick<std::uint8_t>({0, 0, 0, 1, 4, 128});
  }
  if (random_.Chance(3)) {
    session.name = random_.Pick<std::string>({"", std::string(1, '\0'), session.name + '\0',
                                              std::string(32, 'n'), std::string(33, 'n')});
  }
  return Finish(session.account,
                {.kind = sbe::SessionStepKind::OPEN,
                 .options = session.options,
                 .connection = random_.Chance(80) ? 0 : session.connection + Below(2),
                 .number = random_.Chance(30)
                               ? 1
                               : session.next_in + random_.Pick<std::uint64_t>({0, 1, 1, 1, 3}) - 1,
                 .next_in = Below(5),
                 .payload = std::as_bytes(std::span(session.name))});
}

Message SessionGenerator::RandomStep(const model::SessionState& state) {
  using Kind = sbe::SessionStepKind;
  if (random_.Chance(2)) {
    const auto kind = random_.Pick<Kind::Value>({Kind::CLOSE_ALL, Kind::NONE, Kind::NULL_VALUE});
    return Finish(Below(2), {.kind = kind});
  }
  if (random_.Chance(4)) {
    const std::array ids = {account_, Below(12)};
    const auto bytes = std::as_bytes(std::span(ids)).first(random_.Pick<std::size_t>({7, 8, 16}));
    return StepOf(random_.Pick(state.sessions), random_.Chance(50) ? Kind::LINK : Kind::SEND,
                  Message(bytes.begin(), bytes.end()));
  }
  const auto kind = random_.Pick<Kind::Value>(
      {Kind::SEND, Kind::SEND, Kind::SKIP, Kind::BARRIER, Kind::CLOSE, Kind::EXECUTE});
  const Message query = Bytes(Query{.kind = 2, .max_rows = 1});
  return StepOf(random_.Pick(state.sessions), kind, kind == Kind::EXECUTE ? query : Message());
}

Message SessionGenerator::StepOf(const model::DurableSession& session,
                                 sbe::SessionStepKind::Value kind, const Message& payload) {
  const SessionStep step{
      .kind = kind,
      .options = static_cast<std::uint8_t>(Below(4)),
      .connection = session.connection - (random_.Chance(2) ? 1U : 0U),
      .number = random_.Chance(10) ? 0 : session.next_in + (random_.Chance(3) ? Below(3) - 1 : 0),
      .next_in = random_.Chance(5) ? session.next_in + Below(6) - 1 : 0,
      .payload = payload};
  return Finish(session.account + (random_.Chance(1) ? 1U : 0U), step);
}

Message SessionGenerator::Finish(std::uint64_t account, SessionStep step) {
  const std::size_t note_bytes =
      random_.Chance(95) ? Below(4)
                         : random_.Pick<std::size_t>(
                               {kMaxCommandNoteBytes, kMaxCommandNoteBytes + 1, kMaxNoteBytes});
  const Message note(std::min(note_bytes, kMaxStepDataBytes - step.payload.size()), std::byte{'n'});
  step.note = note;
  std::array<std::byte, limits::kMaxCommandBytes> buffer{};
  const auto bytes = EncodeSessionStep(step, buffer);
  auto codec = Decode<sbe::SessionStep>(bytes);
  codec.header().account(account).originSession(Below(3));
  codec.header().reserved(static_cast<std::uint32_t>(random_.Chance(1) ? Below(4) : 0));
  codec.header().flags(random_.Pick<std::uint16_t>(
      {0, kCommandMayTransfer, kCommandSenderIsRegistered, kCommandHasWaited}));
  return {bytes.begin(), bytes.end()};
}

}  // namespace lockstep::testing
