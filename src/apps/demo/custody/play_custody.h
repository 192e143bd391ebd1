// Runs the play network's connector and its customer.
#pragma once

#include <atomic>
#include <functional>
#include <string>

#include "base/status.h"

namespace lockstep {

// `directory` holds dev-keys.json and the chain's file. Calls `on_ready` once customers can
// deposit, and returns when `stop` is set. Only the set-up can fail; later errors are printed.
[[nodiscard]] Status RunPlayCustody(const std::string& http_address, const std::string& directory,
                                    const std::function<void()>& on_ready,
                                    const std::atomic<bool>& stop);

}  // namespace lockstep
