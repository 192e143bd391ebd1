// The commands that transfer funds between clusters: "Transfers between clusters" in
// docs/reference/matching.md.
//
// Each handler takes a command of valid shape. A handler that returns a reason other than NONE has
// changed nothing and written nothing; the caller writes the Reject.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "engine/book/slots.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "lockstep_sbe/TransferIn.h"

namespace lockstep {

class TransferCommands {
 public:
  // The arguments must outlive this object.
  TransferCommands(EngineState& state, CurrentCommand& current, EventWriter& events)
      : state_(state), current_(current), reporter_(state, current, events) {}

  // On the source cluster: debits the account and opens a transfer.
  RejectReason TransferOut(std::span<const std::byte> command);
  // On the target cluster: credits or refuses a transfer, exactly once.
  RejectReason TransferIn(std::span<const std::byte> command);
  // On the source cluster: applies a TransferDone (`is_credited`) or a TransferBack.
  void EndTransfer(std::string_view target, std::uint64_t number, bool is_credited);

 private:
  // Why a transfer cannot be credited; NONE if it can. `account` is kNoAccount for a new account.
  [[nodiscard]] RejectReason CheckCredit(const sbe::TransferIn& codec, AccountSlot account) const;
  // Credits or refuses the source's next transfer. If there is no room to remember a refusal, the
  // response is NOT_NEXT and the number stays the next one.
  void Credit(const sbe::TransferIn& codec, std::uint32_t pair, TransferResponse& response);

  EngineState& state_;
  CurrentCommand& current_;
  Reporter reporter_;
};

}  // namespace lockstep
