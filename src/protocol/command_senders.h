// Whether a sender's permissions allow a command. Every port asks these functions, which read the
// table in commands.h.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/TradingStatus.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/permissions.h"

namespace lockstep {

// Who may send this command. For three commands, that depends on a field. Requires a checked shape.
[[nodiscard]] inline Senders SendersOf(std::span<const std::byte> command) {
  const std::uint16_t template_id = ReadMessageHeader(command).template_id;
  std::uint32_t allowed = UINT32_MAX;
  if (template_id == sbe::ChangeHolding::sbeTemplateId()) {
    const std::uint8_t change = Decode<sbe::ChangeHolding>(command).changeRaw();
    const bool moves_funds =
        change == sbe::HoldingChange::WALLET || change == sbe::HoldingChange::FUND;
    allowed = kPermissionTrade | (moves_funds ? kPermissionTransfer : 0U);
  } else if (template_id == sbe::AdvanceWithdrawal::sbeTemplateId()) {
    using State = sbe::PaymentState;
    const std::uint8_t state = Decode<sbe::AdvanceWithdrawal>(command).stateRaw();
    const bool decides = state == State::APPROVED || state == State::REJECTED;
    allowed = state == State::CANCELED ? kPermissionWithdraw
              : decides                ? command_table::kFinance
                                       : command_table::kConnectors;
  } else if (template_id == sbe::SetSymbolStatus::sbeTemplateId()) {
    const std::uint8_t status = Decode<sbe::SetSymbolStatus>(command).statusRaw();
    const bool halts =
        status == sbe::TradingStatus::HALT || status == sbe::TradingStatus::CANCEL_ONLY;
    allowed = halts ? UINT32_MAX : ~kPermissionHalt;
  }
  const Senders& any_form = RowOf(template_id).senders;
  return {.customer = any_form.customer & allowed, .operators = any_form.operators & allowed};
}

[[nodiscard]] inline bool CustomerMaySend(std::span<const std::byte> command,
                                          std::uint32_t permissions) {
  return (SendersOf(command).customer & permissions) != 0;
}
[[nodiscard]] inline bool OperatorMaySend(std::span<const std::byte> command,
                                          std::uint32_t permissions) {
  return (SendersOf(command).operators & permissions) != 0;
}

// Checks commands that a session will cause later, such as the CancelAll of a cancel on disconnect.
template <class... Commands>
[[nodiscard]] constexpr bool CustomerMaySendAll(std::uint32_t permissions) {
  return (((RowOf(Commands::sbeTemplateId()).senders.customer & permissions) != 0) && ...);
}

}  // namespace lockstep
