// The commit that the program was built from; cmake/commit.cmake writes the definition.
#pragma once

namespace lockstep {

// Such as "e835975b12f0", or "e835975b12f0 with changes" if files of the program had changed since.
// Empty: the sources were not in a git checkout.
extern const char* const kProgramCommit;

}  // namespace lockstep
