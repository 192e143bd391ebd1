// Normalises the addresses in a client's options, so that they can be compared with the addresses
// that the exchange sends.
#pragma once

#include <string>

#include "lockstep/client.h"

namespace lockstep {

// Accepts every form that ParseAddress accepts, and strips the path from an HTTP address. Returns
// an error message; empty: all addresses are valid.
[[nodiscard]] std::string NormaliseAddresses(sdk::ClientOptions& options);

}  // namespace lockstep
