// Builds commands that the simulation submits to a cluster directly, without a client.
#pragma once

#include <cstddef>
#include <vector>

#include "base/limits.h"
#include "protocol/entry.h"

namespace lockstep::simulation {

using Command = std::vector<std::byte>;

// `fill` sets the non-zero fields.
template <class Codec, class Fill>
Command Make(const Fill& fill) {
  Command command(limits::kMaxCommandBytes);
  Codec codec = Encode<Codec>(command.data(), command.size());
  fill(codec);
  command.resize(kMessageHeaderBytes + codec.encodedLength());
  return command;
}

}  // namespace lockstep::simulation
