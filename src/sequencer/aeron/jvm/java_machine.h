// The JVM in this process. Its library is loaded only if a cluster is configured,
// and is never unloaded, because a process can create only one virtual machine.
//
// Threads: one thread calls Create. Any thread may call Env, which attaches it to the JVM until the
// thread exits.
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
  // The file from WriteClassArchive. If it is missing, or was built for another Java or other jars,
  // startup is merely slower.
  std::string class_archive;
  std::vector<std::string> extra_options;
};

class JavaMachine {
 public:
  // Creates the JVM. The process keeps its own signal handlers. kAlreadyExists: there is one
  // already. kNotFound: no libjvm was found; the message lists the paths searched. kIoError: the
  // JVM did not start.
  [[nodiscard]] static Status Create(const JavaMachineOptions& options);

  // Destroys the JVM, which must not be used afterwards.
  // Threads: the thread that called Create.
  static void Destroy();

  // The calling thread's JNI environment. Call Create first.
  [[nodiscard]] static JNIEnv* Env();

  // Returns the exception of the last call and its causes as one line, and clears it. Empty: there
  // was none.
  [[nodiscard]] static std::string TakeException(JNIEnv* env);
};

}  // namespace lockstep
