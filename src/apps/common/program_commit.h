// The commit that the program was built from; cmake/commit.cmake writes the definition.
#pragma once

namespace lockstep {

// For example "e835975b12f0", or "e835975b12f0 with changes" if source files were modified. Empty
// if the sources were not in a git checkout.
extern const char* const kProgramCommit;

}  // namespace lockstep
