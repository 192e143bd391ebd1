// A command that a part of the world gives to a cluster without a client.
#pragma once

#include <cstddef>
#include <vector>

#include "base/limits.h"
#include "protocol/entry.h"

namespace lockstep::simulation {

using Command = std::vector<std::byte>;

// `fill` writes the fields that are not 0.
template <class Codec, class Fill>
Command Make(const Fill& fill) {
  Command command(limits::kMaxCommandBytes);
  Codec codec = Encode<Codec>(command.data(), command.size());
  fill(codec);
  command.resize(kMessageHeaderBytes + codec.encodedLength());
  return command;
}

}  // namespace lockstep::simulation
