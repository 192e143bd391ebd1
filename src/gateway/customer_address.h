// Per-address limits treat one customer as one address: an IPv4 address, or the /64 network of an
// IPv6 address, since providers assign each customer a /64.
#pragma once

#include <string>
#include <string_view>

namespace lockstep {

// Returns the customer's look-up key. `address` is numeric.
[[nodiscard]] std::string CustomerKey(std::string_view address);

}  // namespace lockstep
