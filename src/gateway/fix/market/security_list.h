// Answers a SecurityListRequest (x) with the symbols that this cluster serves.
//
// Threads: the loop thread.
#pragma once

#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"

namespace lockstep::fix {

struct Services;

// Writes a SecurityList (y). Returns false if it has written a refusal: a list without symbols in
// the standard dialect, or a Reject in Binance's. `request` has passed Validate.
[[nodiscard]] bool WriteSecurityList(MessageWriter& writer, const Message& request,
                                     const Services& services);

}  // namespace lockstep::fix
