// Refuses a standard market request for a tag that is unsupported, or contradicts the symbol.
#pragma once

#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {

// Begins the refusal and writes its body. Returns false, and writes nothing, if no tag is at fault.
[[nodiscard]] bool WriteTagRefusal(MessageWriter& writer, const Message& request,
                                   const ReferenceData& reference);

}  // namespace lockstep::fix
