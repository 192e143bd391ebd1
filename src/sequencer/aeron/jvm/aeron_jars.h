// The paths of the sequencer's Java files. They are in the folder of the running executable.
#pragma once

#include <string>
#include <vector>

namespace lockstep {

// lockstep-aeron.jar and aeron-all.jar. JavaMachine::Create reports a missing file.
[[nodiscard]] std::vector<std::string> AeronJars();

// lockstep-aeron.jsa (see class_archive.h). The file is optional.
[[nodiscard]] std::string AeronClassArchive();

}  // namespace lockstep
