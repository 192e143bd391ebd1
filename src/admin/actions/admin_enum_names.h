// Converts statuses to and from their admin API names.
#pragma once

#include <optional>
#include <string_view>

#include "lockstep_sbe/AccountStatus.h"
#include "lockstep_sbe/TradingStatus.h"

namespace lockstep {

[[nodiscard]] std::string_view ToAdminName(sbe::TradingStatus::Value status);
[[nodiscard]] std::string_view ToAdminName(sbe::AccountStatus::Value status);

// Both return nullopt for an unknown name.
[[nodiscard]] std::optional<sbe::TradingStatus::Value> ParseTradingStatus(std::string_view text);
[[nodiscard]] std::optional<sbe::AccountStatus::Value> ParseAccountStatus(std::string_view text);

}  // namespace lockstep
