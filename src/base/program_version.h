// The program's version, which `lockstep --version` prints and cluster members report to each
// other. CMakeLists.txt repeats it for the packages.
#pragma once

namespace lockstep {

inline constexpr const char* kProgramVersion = "0.5.0";

}  // namespace lockstep
