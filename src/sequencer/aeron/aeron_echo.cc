#include "sequencer/aeron/aeron_echo.h"

#include <fmt/format.h>
#include <jni.h>

#include <string>

#include "sequencer/aeron/jvm/aeron_settings.h"
#include "sequencer/aeron/jvm/java_machine.h"

namespace lockstep {

Status RunAeronEcho(const AeronOptions& options, const AeronEchoLoad& load) {
  JavaMachineOptions java = options.java;
  // This process runs long enough to benefit from Java's optimising compiler.
  java.extra_options.emplace_back("-XX:TieredStopAtLevel=4");
  LOCKSTEP_RETURN_IF_ERROR(JavaMachine::Create(java));
  const std::string settings =
      AeronSettingsText(options) +
      fmt::format(
          "command.bytes={}\nrate={:.0f}\nseconds={:.0f}\norders={}\nin.flight={}\nyields={}\n",
          load.command_bytes, load.rate, load.seconds, load.orders, load.in_flight, load.yields);
  JNIEnv* env = JavaMachine::Env();
  jclass echo = env->FindClass("lockstep/aeron/Echo");
  jmethodID run =
      echo == nullptr ? nullptr : env->GetStaticMethodID(echo, "run", "(Ljava/lang/String;)V");
  if (run != nullptr) {
    env->CallStaticVoidMethod(echo, run, env->NewStringUTF(settings.c_str()));
  }
  return {StatusCode::kIoError, "the echo service stopped: " + JavaMachine::TakeException(env)};
}

}  // namespace lockstep
