// The project's directories, for tests that read its files or run its executables.
//
// The paths are compiled into one small object file, so all other object files are identical in
// every clone and the compiler cache can reuse them.
#pragma once

#include <string>

namespace lockstep::testing_support {

// The root of the source tree, which contains README.md, docs/ and testing/.
std::string SourceDirectory();

// The build directory, which contains `lockstep` and the other executables.
std::string BuildDirectory();

}  // namespace lockstep::testing_support
