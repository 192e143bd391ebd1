#include "sequencer/aeron/aeron_jars.h"

#include "base/program_folder.h"

namespace lockstep {

std::vector<std::string> AeronJars() {
  return {BesideProgram("lockstep-aeron.jar"), BesideProgram("aeron-all.jar")};
}

std::string AeronClassArchive() { return BesideProgram("lockstep-aeron.jsa"); }

}  // namespace lockstep
