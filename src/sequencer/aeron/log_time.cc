#include "sequencer/aeron/log_time.h"

#include <jni.h>

#include "sequencer/aeron/jvm/java_machine.h"
#include "sequencer/aeron/recording/entry_packing.h"

namespace lockstep {
namespace {

const Clock* log_clock = nullptr;

jlong JNICALL NowNs(JNIEnv* /*env*/, jclass /*type*/) { return CheckedTime(log_clock->WallNs()); }

}  // namespace

Status BindLogTime(const Clock& clock) {
  log_clock = &clock;
  JNIEnv* env = JavaMachine::Env();
  jclass type = env->FindClass("lockstep/aeron/LogTime");
  // JNI declares names as char*, but does not change them, and functions as void*.
  const JNINativeMethod method = {const_cast<char*>("nowNs"), const_cast<char*>("()J"),  // NOLINT
                                  reinterpret_cast<void*>(&NowNs)};                      // NOLINT
  if (type == nullptr || env->RegisterNatives(type, &method, 1) != JNI_OK) {
    return {StatusCode::kNotFound,
            "the Java adapter has a different version: " + JavaMachine::TakeException(env)};
  }
  return Status::Ok();
}

}  // namespace lockstep
