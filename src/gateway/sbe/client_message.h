// Classifies a client message and reads its routing fields by template id and offset.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "base/strong_id.h"
#include "gateway/shares/demand.h"

namespace lockstep {

[[nodiscard]] bool IsOrderCommand(std::uint16_t template_id);
// Admin commands need kPermissionAdmin.
[[nodiscard]] bool IsAdminCommand(std::uint16_t template_id);

// Returns the request id of any message, even a malformed one; zero if it has none.
[[nodiscard]] RequestId RequestIdOf(std::span<const std::byte> message, std::uint16_t template_id);

// Returns the symbol of an order command, a Query or a Subscribe; 0: no symbol, or all symbols.
[[nodiscard]] std::uint32_t SymbolOf(std::span<const std::byte> message, std::uint16_t template_id);

// Requires only a message header.
[[nodiscard]] Demand DemandOf(std::span<const std::byte> message);

}  // namespace lockstep
