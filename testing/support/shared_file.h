// Files stored next to the checkout, such as recorded data and released binaries.
#pragma once

#include <string>

namespace lockstep::testing_system {

// The path of a file under ../shared, or under LOCKSTEP_SHARED_DIR if that is set. Empty if the
// file does not exist; the caller must then skip the test.
[[nodiscard]] std::string SharedFile(const std::string& relative_path);

}  // namespace lockstep::testing_system
