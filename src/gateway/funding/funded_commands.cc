#include "gateway/funding/funded_commands.h"

#include <algorithm>
#include <cstring>
#include <vector>

#include "gateway/event_headers.h"
#include "gateway/funding/superseding.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/FundsMissing.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

constexpr std::uint16_t kFirstAttemptFlags = kCommandMayTransfer | kCommandReplaysShortfall;

sbe::CommandHeader HeaderOfCopy(std::span<const std::byte> command) {
  return {SbeBuffer(command.data()), kMessageHeaderBytes, command.size(),
          sbe::CommandHeader::sbeSchemaVersion()};
}

RequestId IdOfCopy(std::span<const std::byte> command) {
  const sbe::CommandHeader header = HeaderOfCopy(command);
  return {.high = header.requestIdHigh(), .low = header.requestIdLow()};
}

std::uint16_t RejectReasonIn(const PrivateEvent& event) {
  switch (event.template_id) {
    case sbe::Reject::sbeTemplateId():
      return Decode<sbe::Reject>(event.message()).reasonRaw();
    case sbe::RequestReplayed::sbeTemplateId():
      return Decode<sbe::RequestReplayed>(event.message()).reasonRaw();
    default:
      return sbe::RejectReason::NONE;
  }
}

// Keeps only the header and the symbol. The command then has no effect, even if a full request table
// has kept the engine from storing its first result.
void Blank(std::span<std::byte> command) {
  const std::uint32_t symbol = SymbolNamedBy(command);
  std::ranges::fill(command.subspan(kMessageHeaderBytes + sbe::CommandHeader::encodedLength()),
                    std::byte{0});
  if (symbol != 0) {
    const std::size_t offset = RowOf(ReadMessageHeader(command).template_id).symbol_offset;
    std::memcpy(&command[kMessageHeaderBytes + offset], &symbol, sizeof(symbol));
  }
}

}  // namespace

struct FundedCommands::Waiter {
  Waiter(const Copy& first, ShortfallBoard& board, std::int64_t now_ns)
      : command(first.bytes),
        id(IdOfCopy(command)),
        origin(first.origin),
        epoch(first.epoch),
        first_stamp(first.stamp),
        funds(board, now_ns) {}

  [[nodiscard]] bool IsRepeat() const {
    return rejection.template_id == sbe::RequestReplayed::sbeTemplateId();
  }
  void NoteLater(std::span<const std::byte> later) {
    must_give_up =
        must_give_up || (Supersedes(later, command) && (id.IsNone() || IdOfCopy(later) != id));
  }

  std::vector<std::byte> command;
  const RequestId id;
  const Origin origin;
  const std::uint64_t epoch;
  const std::int64_t first_stamp;
  FundsWait funds;
  PrivateEvent rejection{};  // of the last attempt
  std::vector<std::byte> rejection_bytes;
  std::weak_ptr<Waiter> original;  // a repeat waits for the end of its original
  bool must_give_up = false;
  bool has_given_up = false;
};

// ---- commands ----

bool FundedCommands::SubmitAndCopy(std::span<std::byte> command, const Origin& origin,
                                   std::int64_t received_ns) {
  const bool may_lack_funds = MayLackFunds(command);
  const std::uint64_t epoch = parts_.in_flight.ingress_epoch();
  Origin from = origin;
  from.flags |= may_lack_funds ? kFirstAttemptFlags : std::uint16_t{0};
  if (!parts_.ingress.SubmitCommand(command, from, sent_.NextStamp(received_ns))) {
    return false;
  }
  // Any command may supersede an unanswered one.
  if (may_lack_funds || !sent_.empty()) {
    Copy& copy = sent_.Add(command);
    copy.origin = origin;
    copy.epoch = epoch;
  }
  if (ReadMessageHeader(command).template_id != sbe::NewOrder::sbeTemplateId()) {
    for (const auto& [stamp, waiter] : waiting_) {
      waiter->NoteLater(command);
    }
  }
  return true;
}

// ---- events ----

bool FundedCommands::OnEvent(const PrivateEvent& event) {
  Copy* const copy = sent_.SkipTo(CommandStampOf(event));
  if (copy == nullptr) {
    return false;
  }
  if (event.template_id == sbe::FundsMissing::sbeTemplateId()) {
    WaiterOf(*copy)->funds.Ask(event.message(), parts_.clock.WallNs());
    return true;
  }
  const std::uint16_t reason = RejectReasonIn(event);
  const bool lacks_funds = reason == sbe::RejectReason::FUNDS_MISSING;
  const std::shared_ptr<Waiter> waiter = lacks_funds ? WaiterOf(*copy) : copy->waiter;
  sent_.RemoveFirst();
  if (lacks_funds) {
    waiter->rejection_bytes.assign(event.framed.begin(), event.framed.end());
    waiter->rejection = event;
    waiter->rejection.framed = waiter->rejection_bytes;
    BeginWait(waiter);
    return true;
  }
  // Any other replayed result comes from another connection, which has completed the request.
  if (waiter != nullptr && waiter->has_given_up &&
      (reason == sbe::RejectReason::INSUFFICIENT_BALANCE ||
       event.template_id == sbe::Reject::sbeTemplateId())) {
    Reject(*waiter);
    return true;
  }
  return false;
}

std::shared_ptr<FundedCommands::Waiter> FundedCommands::WaiterOf(Copy& copy) const {
  if (copy.waiter == nullptr) {
    copy.waiter =
        std::make_shared<Waiter>(copy, parts_.partition->shortfalls(), parts_.clock.WallNs());
  }
  return copy.waiter;
}

void FundedCommands::BeginWait(const std::shared_ptr<Waiter>& waiter) {
  if (waiting_.size() + sent_.all().size() >= kMaxOutstanding) {
    waiter->must_give_up = true;
  } else if (waiter->IsRepeat()) {
    waiter->original = FindOriginal(*waiter);
    waiter->must_give_up |= waiter->original.expired();
  } else if (ReadMessageHeader(waiter->command).template_id == sbe::NewOrder::sbeTemplateId()) {
    // Other commands get a last attempt: a CancelReplace still cancels, and a list or an amendment
    // may lack only the reserve for its legs.
    waiter->must_give_up =
        waiter->funds.Check(parts_.clock.WallNs()) == FundsWait::Progress::kFailed;
  }
  for (auto later = sent_.all().begin(); later != sent_.all().end() && !waiter->must_give_up;
       ++later) {
    if (later->waiter == nullptr) {
      waiter->NoteLater(later->bytes);
    }
  }
  if (!Advance(waiter)) {
    waiting_.emplace(waiter->first_stamp, waiter);
  }
}

std::shared_ptr<FundedCommands::Waiter> FundedCommands::FindOriginal(const Waiter& repeat) const {
  const auto is_original = [&](const std::shared_ptr<Waiter>& other) {
    return other != nullptr && other->id == repeat.id && !other->IsRepeat();
  };
  for (const auto& [stamp, waiter] : waiting_) {
    if (is_original(waiter)) {
      return waiter;
    }
  }
  const auto sent = std::ranges::find_if(sent_.all(), is_original, &Copy::waiter);
  return sent == sent_.all().end() ? nullptr : sent->waiter;
}

// ---- the end of a wait ----

void FundedCommands::OnTick() {
  std::erase_if(waiting_, [this](const auto& entry) { return Advance(entry.second); });
}

bool FundedCommands::Advance(const std::shared_ptr<Waiter>& waiter) {
  if (waiter->epoch != parts_.in_flight.ingress_epoch()) {
    return true;
  }
  if (!waiter->original.expired()) {
    return false;
  }
  if (waiter->must_give_up || is_stopped_) {
    return GiveUp(waiter);
  }
  if (waiter->IsRepeat()) {
    return Resend(waiter, kFirstAttemptFlags);
  }
  const FundsWait::Progress progress = waiter->funds.Check(parts_.clock.WallNs());
  return progress != FundsWait::Progress::kUnderWay &&
         Resend(waiter, progress == FundsWait::Progress::kArrived ? kCommandMayTransfer : 0);
}

bool FundedCommands::IsRemembered(const Waiter& waiter) const {
  return parts_.has_client_ids && !waiter.id.IsNone();
}

bool FundedCommands::GiveUp(const std::shared_ptr<Waiter>& waiter) {
  waiter->must_give_up = true;
  waiter->has_given_up = true;
  if (IsRemembered(*waiter)) {
    // The log must have the rejection first, or a repeat of the request could still execute.
    Blank(waiter->command);
    return Resend(waiter, kCommandGivesUp);
  }
  if (user_.FindWaiting(waiter->id) != nullptr) {
    Reject(*waiter);
  }
  return true;
}

bool FundedCommands::Resend(const std::shared_ptr<Waiter>& waiter, std::uint16_t flags) {
  WrittenCommand* const record = user_.FindWaiting(waiter->id);
  if (record == nullptr) {
    return true;
  }
  Origin from = waiter->origin;
  from.flags |= flags;
  if (!IsRemembered(*waiter)) {
    HeaderOfCopy(waiter->command)
        .requestIdHigh(CommandPlace(waiter->rejection.position, waiter->rejection.command_index));
    from.flags |= kCommandHasWaited;
  }
  const std::int64_t stamp = sent_.NextStamp(parts_.clock.WallNs());
  // A used-up share of the disk must not withhold the response for long.
  from.is_operator = waiter->has_given_up && waiter->funds.IsOverdue(stamp);
  const auto written = parts_.in_flight.Send(
      *record, [&] { return parts_.ingress.SubmitCommand(waiter->command, from, stamp); },
      waiter->epoch);
  if (written == CommandsInFlight::Written::kYes) {
    sent_.Add(waiter->command).waiter = waiter;
  } else if (flags != kCommandMayTransfer) {
    waiter->must_give_up = true;
  }
  return written != CommandsInFlight::Written::kRingFull;
}

void FundedCommands::Reject(Waiter& waiter) {
  const std::span<const std::byte> message = waiter.rejection.message();
  ReplyHeaderOf(message).requestIdHigh(waiter.id.high).requestIdLow(waiter.id.low);
  if (waiter.IsRepeat()) {
    Decode<sbe::RequestReplayed>(message).reason(sbe::RejectReason::INSUFFICIENT_BALANCE);
  } else {
    Decode<sbe::Reject>(message).reason(sbe::RejectReason::INSUFFICIENT_BALANCE);
  }
  user_.OnGivenUp(waiter.rejection);
}

}  // namespace lockstep
