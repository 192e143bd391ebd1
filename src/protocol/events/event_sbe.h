// The SBE form of the event stream: each message in a frame, as on the binary port.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/status.h"
#include "lockstep/events.h"

namespace lockstep {

inline constexpr std::uint16_t kEventSchemaId = 7'100;

void AppendEventFrame(const sdk::events::Event& event, std::string& frames);

// The size of the first frame. Requires frames that AppendEventFrame has written.
[[nodiscard]] std::size_t FirstEventFrameBytes(std::string_view frames);

// Removes the first frame, and decodes it. Returns false for a type that this program does not know,
// and ignores fields that a later version has added. kCorruption: the bytes are malformed.
[[nodiscard]] Result<bool> TakeEventFrame(std::string_view& frames, sdk::events::Event& event);

}  // namespace lockstep
