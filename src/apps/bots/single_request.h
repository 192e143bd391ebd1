// Sends one command or query at a time and waits for its response.
//
// Threads: one caller at a time.
// Errors: see SbeClient. Also kInvalidArgument if the exchange rejects the command.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>

#include "base/status.h"
#include "client/sbe_client.h"
#include "client/wire.h"

namespace lockstep {

// Sends `message` and passes each received message to `on_message` until it returns true. A reject
// also ends the wait. Spans are valid only during the callback. kUnavailable: no message arrived
// for `timeout_ms`.
[[nodiscard]] Status SendAndWait(SbeClient& client, std::span<const std::byte> message,
                                 const std::function<bool(std::span<const std::byte>)>& on_message,
                                 std::int64_t timeout_ms = 30'000);

// The same, for a single response of type Codec.
template <class Codec>
[[nodiscard]] Status Request(SbeClient& client, std::span<const std::byte> command) {
  return SendAndWait(client, command, [](std::span<const std::byte> message) {
    return TemplateIdOf(message) == Codec::sbeTemplateId();
  });
}

}  // namespace lockstep
