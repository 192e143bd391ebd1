// The ports on which the processes of an exchange listen, as settings and command lines name them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/status.h"

namespace lockstep {

struct HostPort {
  std::string host;  // numeric
  std::uint16_t port = 0;
};

// Accepts the forms of ParseListenAddress and resolves names. `has_certificate`: whether the port
// uses TLS, which a scheme in `text` must match. kInvalidArgument; kUnavailable: no name server
// answers.
[[nodiscard]] Result<HostPort> ParseHostPort(const std::string& text,
                                             std::optional<bool> has_certificate = std::nullopt);

// For a `ready` line: the address `text` with the real port, which the system may have selected.
[[nodiscard]] std::string WithPort(const std::string& text, std::uint16_t port);

}  // namespace lockstep
