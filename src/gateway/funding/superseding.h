// Decides whether a command that waits for funds may still execute after a later command.
#pragma once

#include <cstddef>
#include <span>

namespace lockstep {

// Whether `later` may cancel or change an order that `earlier` places or changes. If their ids cannot
// be compared, it may. Requires checked shapes.
[[nodiscard]] bool Supersedes(std::span<const std::byte> later, std::span<const std::byte> earlier);

}  // namespace lockstep
