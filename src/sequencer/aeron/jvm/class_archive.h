// A file with the classes that a node uses, after Java has read, checked and linked them. With this
// file, a start needs an eighth less processor time, and a quarter less from Java 24 on.
//
// The file is valid only for one installation of Java and for unchanged jars at the same paths;
// docs/operations.md.
#pragma once

#include <string>

#include "base/status.h"
#include "sequencer/aeron/jvm/java_machine.h"

namespace lockstep {

// Starts a Java virtual machine that leads a one-node cluster and then writes its classes to
// `path`. It runs in child processes, so the calling process must have only one thread and no Java.
// Takes some seconds. kIoError: nothing was written; the reason is on stderr.
[[nodiscard]] Status WriteClassArchive(JavaMachineOptions java, const std::string& path);

}  // namespace lockstep
