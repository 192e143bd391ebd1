// What a client needs from its host: a clock, random numbers and connections. The simulation has
// its own implementation.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "base/clock.h"
#include "base/status.h"
#include "client/byte_stream.h"

namespace lockstep {

class ClientHost {
 public:
  virtual ~ClientHost() = default;

  [[nodiscard]] static const ClientHost& ThisMachine();

  [[nodiscard]] virtual const Clock& clock() const = 0;
  // Different for every client of an exchange.
  [[nodiscard]] virtual std::uint64_t RandomNumber() const = 0;
  // `address`: any form that ParseAddress accepts; tls:// for TLS, http:// or https:// for a
  // WebSocket. Blocks on the DNS lookup, but not on connecting.
  // kInvalidArgument: the address is invalid, or the host is unknown. kUnavailable: no name server
  // responds.
  [[nodiscard]] virtual Result<std::unique_ptr<ByteStream>> Connect(
      const std::string& address) const = 0;
};

}  // namespace lockstep
