// An archive of the classes that a node uses, already parsed, verified and linked. It cuts the CPU
// time of startup by an eighth, and by a quarter from Java 24 on.
//
// The archive is valid only for one Java installation and for unchanged jars at the same paths; see
// docs/operate/operations.md. Java 25 does not notice a changed jar, and would run the archive's
// old classes. A file beside the archive therefore has the checksums of the jars.
#pragma once

#include <string>

#include "base/status.h"
#include "sequencer/aeron/jvm/java_machine.h"

namespace lockstep {

// Starts a JVM that runs a one-node cluster and then writes its classes to `path`. This forks, so
// the calling process must have only one thread and no JVM. Takes a few seconds. kIoError: nothing
// was written; the reason is on stderr.
[[nodiscard]] Status WriteClassArchive(JavaMachineOptions java, const std::string& path);

// Whether `java.class_archive` exists, and was written for these jars.
[[nodiscard]] bool HasCurrentClassArchive(const JavaMachineOptions& java);

}  // namespace lockstep
