// The checks of an incoming message that do not depend on its place in the sequence.
//
// Threads: any. Nothing allocates.
#pragma once

#include <cstdint>
#include <optional>

#include "base/time_units.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/logon.h"

namespace lockstep::fix {

// FIX engines resend whatever was sent during an outage, and old prices must not trade.
inline constexpr std::int64_t kMaxOrderDelayNs = 5 * kNsPerSecond;

// Finds a wrong CompID or time, which gets a Reject and a Logout. Skips missing or malformed ones.
[[nodiscard]] std::optional<Violation> FindFatalViolation(const Message& message,
                                                          const Logon& logon,
                                                          const Services& services);

// Finds a violation that gets only a Reject: those of Validate, and those that no dictionary states.
[[nodiscard]] std::optional<Violation> FindViolation(const Message& message);

// Whether a valid message's resend delay plus `waited_ns` behind a gap exceeds kMaxOrderDelayNs.
[[nodiscard]] bool IsStale(const Message& message, std::int64_t waited_ns);

// Reads a sequence number. Returns 0 if the field is missing, malformed or negative.
[[nodiscard]] std::uint64_t SequenceField(const Message& message, Tag field);

}  // namespace lockstep::fix
