#include "sequencer/aeron/jvm/java_machine.h"

#include <dlfcn.h>
#include <sys/resource.h>

#include <filesystem>

#include "base/assert.h"
#include "base/logging.h"
#include "base/threads/thread_kind.h"
#include "sequencer/aeron/jvm/class_archive.h"
#include "sequencer/aeron/jvm/java_home.h"

namespace lockstep {
namespace {

JavaVM* machine = nullptr;

constexpr const char* kLibrary = "/lib/server/libjvm.so";

// From this version on, a write to a final field needs an option that older ones reject (JEP 500).
constexpr int kJavaWithFinalFieldOption = 26;

struct JavaLibrary {
  void* handle = nullptr;
  std::string home;
};

Result<JavaLibrary> OpenLibrary(const std::string& java_home) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto homes, JavaHomes(java_home));
  std::string errors;
  for (const std::string& home : homes) {
    const std::string path = home + kLibrary;
    if (void* library = dlopen(path.c_str(), RTLD_NOW | RTLD_GLOBAL); library != nullptr) {
      return JavaLibrary{.handle = library, .home = home};
    }
    const char* why = dlerror();
    errors += (errors.empty() ? "" : "; ") + std::string(why != nullptr ? why : path);
  }
  return Error(
      StatusCode::kNotFound,
      "no Java virtual machine was found (set JAVA_HOME or [cluster] java_home): " + errors);
}

std::vector<std::string> MachineOptions(const JavaMachineOptions& options,
                                        const std::string& home) {
  std::string class_path;
  for (const std::string& jar : options.jars) {
    class_path += (class_path.empty() ? "" : ":") + jar;
  }
  const std::string heap = std::to_string(options.heap_bytes >> 20U) + "m";
  std::vector<std::string> all = {
      "-Djava.class.path=" + class_path,
      "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
      "--add-opens=java.base/java.util.zip=ALL-UNNAMED",
      "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
      // The process has its own signal handlers.
      "-Xrs",
      "-Xms" + heap,
      "-Xmx" + heap,
      "-XX:+UseSerialGC",
      "-XX:TieredStopAtLevel=1",
      "-XX:-UsePerfData",
      // No periodic safepoints, because they pause the consensus module.
      "-XX:+UnlockDiagnosticVMOptions",
      "-XX:GuaranteedSafepointInterval=0",
      "-XX:-CreateCoredumpOnCrash",
      // Java ignores a mismatched class archive; do not log that.
      "-Xlog:cds*=off",
      "-Dagrona.disable.bounds.checks=true",
      "-Daeron.print.configuration=false",
  };
  if (const std::vector<int> version = JavaVersionOf(home);
      !version.empty() && version.front() >= kJavaWithFinalFieldOption) {
    all.emplace_back("--enable-final-field-mutation=ALL-UNNAMED");
  }
  if (HasCurrentClassArchive(options)) {
    all.push_back("-XX:SharedArchiveFile=" + options.class_archive);
  }
  all.insert(all.end(), options.extra_options.begin(), options.extra_options.end());
  return all;
}

// Releases all local references created during its lifetime. The JVM does that automatically only
// in calls from Java.
class LocalFrame {
 public:
  explicit LocalFrame(JNIEnv* env)
      : env_(env), is_pushed_(env->PushLocalFrame(kReferences) == JNI_OK) {}
  ~LocalFrame() {
    if (is_pushed_) {
      env_->PopLocalFrame(nullptr);
    }
  }
  LocalFrame(const LocalFrame&) = delete;
  LocalFrame& operator=(const LocalFrame&) = delete;

 private:
  static constexpr jint kReferences = 32;
  JNIEnv* env_;
  bool is_pushed_;
};

std::string TextOf(JNIEnv* env, jobject object) {
  jclass type = env->GetObjectClass(object);
  jmethodID to_string = env->GetMethodID(type, "toString", "()Ljava/lang/String;");
  auto* text = static_cast<jstring>(env->CallObjectMethod(object, to_string));
  if (env->ExceptionCheck() || text == nullptr) {
    env->ExceptionClear();
    return "an exception without a description";
  }
  const char* bytes = env->GetStringUTFChars(text, nullptr);
  std::string result = bytes != nullptr ? bytes : "";
  env->ReleaseStringUTFChars(text, bytes);
  return result;
}

// While this object exists, threads that the calling thread creates get a higher priority, if the
// process is permitted to raise it.
class UrgentChildren {
 public:
  UrgentChildren() : nice_(getpriority(PRIO_PROCESS, 0)) {
    setpriority(PRIO_PROCESS, 0, nice_ + kUrgentNice);
  }
  ~UrgentChildren() { setpriority(PRIO_PROCESS, 0, nice_); }
  UrgentChildren(const UrgentChildren&) = delete;
  UrgentChildren& operator=(const UrgentChildren&) = delete;

 private:
  int nice_;
};

}  // namespace

Status JavaMachine::Create(const JavaMachineOptions& options) {
  if (machine != nullptr) {
    return {StatusCode::kAlreadyExists, "this process has a Java virtual machine already"};
  }
  for (const std::string& jar : options.jars) {
    if (!std::filesystem::exists(jar)) {
      return {StatusCode::kNotFound, jar + " is missing"};
    }
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto library, OpenLibrary(options.java_home));
  using CreateFunction = jint (*)(JavaVM**, void**, void*);
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): dlsym returns void*
  const auto create = reinterpret_cast<CreateFunction>(dlsym(library.handle, "JNI_CreateJavaVM"));
  if (create == nullptr) {
    return {StatusCode::kIoError, "libjvm does not have JNI_CreateJavaVM"};
  }
  if (const Status tested = CheckJavaIsTested(library.home); !tested.ok()) {
    LogWarning("cluster", "{}", tested.message());
  }
  std::vector<std::string> texts = MachineOptions(options, library.home);
  std::vector<JavaVMOption> entries;
  entries.reserve(texts.size());
  for (std::string& text : texts) {
    entries.push_back({.optionString = text.data(), .extraInfo = nullptr});
  }
  JavaVMInitArgs arguments{};
  arguments.version = JNI_VERSION_10;
  arguments.nOptions = static_cast<jint>(entries.size());
  arguments.options = entries.data();
  arguments.ignoreUnrecognized = JNI_FALSE;
  void* env = nullptr;
  // At a safepoint all Java threads, including the heartbeat senders, wait for the JVM's own
  // threads.
  const UrgentChildren urgent;
  if (const jint code = create(&machine, &env, &arguments); code != JNI_OK) {
    machine = nullptr;
    return {StatusCode::kIoError,
            "the Java virtual machine did not start: code " + std::to_string(code)};
  }
  return Status::Ok();
}

void JavaMachine::Destroy() {
  LOCKSTEP_ASSERT(machine != nullptr);
  machine->DestroyJavaVM();
}

JNIEnv* JavaMachine::Env() {
  LOCKSTEP_ASSERT(machine != nullptr);
  thread_local JNIEnv* env = nullptr;
  if (env == nullptr) {
    void* attached = nullptr;
    if (machine->GetEnv(&attached, JNI_VERSION_10) != JNI_OK) {
      const jint code = machine->AttachCurrentThreadAsDaemon(&attached, nullptr);
      LOCKSTEP_ASSERT(code == JNI_OK);
    }
    env = static_cast<JNIEnv*>(attached);
  }
  return env;
}

std::string JavaMachine::TakeException(JNIEnv* env) {
  constexpr int kCauses = 5;
  const LocalFrame frame(env);
  jthrowable thrown = env->ExceptionOccurred();
  if (thrown == nullptr) {
    return {};
  }
  env->ExceptionClear();
  std::string text = TextOf(env, thrown);
  jmethodID get_cause = env->GetMethodID(env->FindClass("java/lang/Throwable"), "getCause",
                                         "()Ljava/lang/Throwable;");
  for (int i = 0; i < kCauses; ++i) {
    thrown = static_cast<jthrowable>(env->CallObjectMethod(thrown, get_cause));
    if (env->ExceptionCheck() || thrown == nullptr) {
      env->ExceptionClear();
      break;
    }
    text += "; because of " + TextOf(env, thrown);
  }
  return text;
}

}  // namespace lockstep
