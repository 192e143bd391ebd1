#include "sequencer/aeron/jvm/aeron_jars.h"

#include "base/os/program_folder.h"

namespace lockstep {

std::vector<std::string> AeronJars() {
  return {BesideProgram("lockstep-aeron.jar"), BesideProgram("aeron-all.jar")};
}

std::string AeronClassArchive() { return BesideProgram("lockstep-aeron.jsa"); }

}  // namespace lockstep
