// The Java virtual machine in this process. Its library is loaded only if a cluster is configured,
// and is never unloaded, because a process can create only one virtual machine.
//
// Threads: Create: one. Env: any; it attaches the calling thread to Java until the thread ends.
#pragma once

#include <jni.h>

#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct JavaMachineOptions {
  // Directory of a JDK or JRE 17 or newer; empty: see JavaHomes.
  std::string java_home;
  // Class path, in order.
  std::vector<std::string> jars;
  std::size_t heap_bytes = std::size_t{96} << 20U;
  // The file from WriteClassArchive. If it is missing, or belongs to another Java or other jars,
  // the start only takes longer.
  std::string class_archive;
  // Further options of the Java virtual machine.
  std::vector<std::string> extra_options;
};

class JavaMachine {
 public:
  // Creates the virtual machine. The process keeps its own signal handlers. kAlreadyExists: there
  // is one already. kNotFound: no libjvm was found; the message lists the searched places.
  // kIoError: it did not start.
  [[nodiscard]] static Status Create(const JavaMachineOptions& options);

  // Ends the virtual machine. Nothing of it may be used afterwards.
  // Threads: the one that called Create.
  static void Destroy();

  // The Java interface of the calling thread. Call Create first.
  [[nodiscard]] static JNIEnv* Env();

  // Returns the exception of the last call and its causes as one line, and clears it. Empty: there
  // was none.
  [[nodiscard]] static std::string TakeException(JNIEnv* env);
};

}  // namespace lockstep
