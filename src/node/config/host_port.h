// Parses the listen addresses in settings and on command lines.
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

// Accepts the formats of ParseListenAddress and resolves host names. `has_certificate` says whether
// the port uses TLS; a scheme in `text` must agree. Errors: kInvalidArgument, or kUnavailable if no
// name server responds.
[[nodiscard]] Result<HostPort> ParseHostPort(const std::string& text,
                                             std::optional<bool> has_certificate = std::nullopt);

// Formats `text` for a `ready` line, with the actual port, which the system may have chosen.
[[nodiscard]] std::string WithPort(const std::string& text, std::uint16_t port);

}  // namespace lockstep
