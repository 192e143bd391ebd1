// Brings the addresses in a client's options into one form, so that they can be compared with those
// that the exchange sends.
#pragma once

#include <string>

#include "lockstep/client.h"

namespace lockstep {

// Accepts every form that ParseAddress accepts; the path of an HTTP address is removed. Returns
// what is wrong with an address; empty: all are valid.
[[nodiscard]] std::string MakeAddressesPlain(sdk::ClientOptions& options);

}  // namespace lockstep
