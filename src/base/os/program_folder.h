// Finds the files that are installed in the same folder as the running executable.
//
// Threads: any.
#pragma once

#include <string>
#include <string_view>

namespace lockstep {

// The path of the running executable, after following links.
[[nodiscard]] std::string ProgramPath();

// Returns the path of `name` in that folder, after following links. The file need not exist.
[[nodiscard]] std::string BesideProgram(std::string_view name);

}  // namespace lockstep
