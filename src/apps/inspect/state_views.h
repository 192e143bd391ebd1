// Prints a book or an account of one cluster. kNotFound: it did not exist at the state's moment.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "apps/inspect/past_state.h"
#include "base/status.h"

namespace lockstep {

// `depth`: price levels per side.
[[nodiscard]] Status PrintPastBook(PastState& state, const std::string& symbol_name,
                                   std::size_t depth);
[[nodiscard]] Status PrintPastAccount(PastState& state, std::uint64_t account);

}  // namespace lockstep
