#include "sequencer/aeron/jvm/aeron_natives.h"

#include <jni.h>
#include <netinet/udp.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <bit>

#include "base/assert.h"
#include "base/os/linux_numbers.h"
#include "base/threads/thread_kind.h"
#include "sequencer/aeron/jvm/java_machine.h"

// Java reads and writes these structures as longs.
static_assert(sizeof(lockstep::AeronBlock) == 120 && sizeof(lockstep::AeronTurn) == 80);

namespace lockstep {
namespace {

constexpr const char* kNativesClass = "lockstep/aeron/Natives";
constexpr const char* kNodeClass = "lockstep/aeron/Node";

AeronHost host;
// See log_base.h.
std::int64_t log_base = 0;

struct NodeMethods {
  jclass node = nullptr;
  jmethodID start = nullptr;
  jmethodID duty = nullptr;
  jmethodID run_io = nullptr;
  jmethodID rest = nullptr;
  jmethodID append = nullptr;
  jmethodID snapshot = nullptr;
  jmethodID begin_own_snapshot = nullptr;
  jmethodID record_own_snapshot = nullptr;
  jmethodID abandon_own_snapshot = nullptr;
  jmethodID purge = nullptr;
  jmethodID forget = nullptr;
  jmethodID copy_log = nullptr;
  jmethodID leave = nullptr;
  jmethodID stop = nullptr;
};
NodeMethods methods;

// ---- called by Java ----

void JNICALL WaitForIo(JNIEnv* /*env*/, jclass /*type*/) { host.threads->WaitForIo(); }
void JNICALL WaitForCommits(JNIEnv* /*env*/, jclass /*type*/) { host.threads->WaitForCommits(); }
void JNICALL OnServiceThread(JNIEnv* /*env*/, jclass /*type*/) { host.threads->OnServiceThread(); }
void JNICALL OnIoThread(JNIEnv* /*env*/, jclass /*type*/) { host.threads->OnIoThread(); }
void JNICALL OnArchiveThread(JNIEnv* /*env*/, jclass /*type*/) {
  ConfigureThread("aeron-archive", ThreadKind::kUrgent);
}
void JNICALL WatchSocket(JNIEnv* /*env*/, jclass /*type*/, jint fd, jint port) {
  host.threads->WatchSocket(fd, static_cast<std::uint16_t>(port));
}
jboolean JNICALL SetSegmentBytes(JNIEnv* /*env*/, jclass /*type*/, jint fd, jint bytes) {
  return setsockopt(fd, SOL_UDP, UDP_SEGMENT, &bytes, sizeof(bytes)) == 0 ? JNI_TRUE : JNI_FALSE;
}
jlong JNICALL ReadablePorts(JNIEnv* /*env*/, jclass /*type*/) {
  return static_cast<jlong>(host.threads->ReadablePorts());
}
void JNICALL WakeIo(JNIEnv* /*env*/, jclass /*type*/) { host.threads->WakeIo(); }
void JNICALL WakeConsensus(JNIEnv* /*env*/, jclass /*type*/) { host.threads->WakeConsensus(); }

jboolean JNICALL HasSnapshot(JNIEnv* /*env*/, jclass /*type*/, jlong position) {
  return host.service->HasSnapshot(log_base + position) ? JNI_TRUE : JNI_FALSE;
}

jint JNICALL AwaitAdmission(JNIEnv* /*env*/, jclass /*type*/) {
  return static_cast<jint>(host.consensus->AwaitAdmission());
}

jboolean JNICALL LoadSnapshot(JNIEnv* /*env*/, jclass /*type*/, jlong position) {
  return host.service->LoadSnapshot(log_base + position) ? JNI_TRUE : JNI_FALSE;
}

void JNICALL OnEntry(JNIEnv* /*env*/, jclass /*type*/, jlong address, jint length, jlong position,
                     jlong timestamp_ns) {
  const auto* bytes = std::bit_cast<const std::byte*>(address);
  host.service->OnEntry({bytes, static_cast<std::size_t>(length)}, log_base + position,
                        timestamp_ns);
}

void JNICALL OnTerm(JNIEnv* /*env*/, jclass /*type*/, jlong term, jlong position, jint leader) {
  host.service->OnTerm(term, log_base + position, leader);
}

void JNICALL OnIngressClosed(JNIEnv* /*env*/, jclass /*type*/, jlong position) {
  host.service->OnIngressClosed(log_base + position);
}

jint JNICALL BackgroundWork(JNIEnv* /*env*/, jclass /*type*/) {
  return host.service->BackgroundWork();
}

jboolean JNICALL TakeSnapshot(JNIEnv* /*env*/, jclass /*type*/, jlong position) {
  return host.service->TakeSnapshotAt(log_base + position) ? JNI_TRUE : JNI_FALSE;
}

void JNICALL Report(JNIEnv* env, jclass /*type*/, jstring text, jboolean is_fatal) {
  const char* bytes = text == nullptr ? nullptr : env->GetStringUTFChars(text, nullptr);
  host.consensus->Report(bytes == nullptr ? "" : bytes, is_fatal == JNI_TRUE);
  if (bytes != nullptr) {
    env->ReleaseStringUTFChars(text, bytes);
  }
}

template <typename Function>
JNINativeMethod Native(const char* name, const char* signature, Function* function) {
  // JNI declares names as char*, but does not change them, and functions as void*.
  return {const_cast<char*>(name), const_cast<char*>(signature),  // NOLINT
          reinterpret_cast<void*>(function)};                     // NOLINT
}

Status BindNatives(JNIEnv* env) {
  jclass natives = env->FindClass(kNativesClass);
  if (natives == nullptr) {
    return {StatusCode::kNotFound, JavaMachine::TakeException(env)};
  }
  const std::array table = {
      Native("waitForIo", "()V", &WaitForIo),
      Native("waitForCommits", "()V", &WaitForCommits),
      Native("onServiceThread", "()V", &OnServiceThread),
      Native("onIoThread", "()V", &OnIoThread),
      Native("onArchiveThread", "()V", &OnArchiveThread),
      Native("watchSocket", "(II)V", &WatchSocket),
      Native("setSegmentBytes", "(II)Z", &SetSegmentBytes),
      Native("readablePorts", "()J", &ReadablePorts),
      Native("wakeIo", "()V", &WakeIo),
      Native("wakeConsensus", "()V", &WakeConsensus),
      Native("hasSnapshot", "(J)Z", &HasSnapshot),
      Native("awaitAdmission", "()I", &AwaitAdmission),
      Native("loadSnapshot", "(J)Z", &LoadSnapshot),
      Native("onEntry", "(JIJJ)V", &OnEntry),
      Native("onTerm", "(JJI)V", &OnTerm),
      Native("onIngressClosed", "(J)V", &OnIngressClosed),
      Native("backgroundWork", "()I", &BackgroundWork),
      Native("takeSnapshot", "(J)Z", &TakeSnapshot),
      Native("report", "(Ljava/lang/String;Z)V", &Report),
  };
  if (env->RegisterNatives(natives, table.data(), static_cast<jint>(table.size())) != JNI_OK) {
    return {StatusCode::kNotFound,
            "the Java adapter has a different version: " + JavaMachine::TakeException(env)};
  }
  return Status::Ok();
}

Status FindNode(JNIEnv* env) {
  jclass node = env->FindClass(kNodeClass);
  if (node == nullptr) {
    return {StatusCode::kNotFound, JavaMachine::TakeException(env)};
  }
  methods.node = static_cast<jclass>(env->NewGlobalRef(node));
  const auto find = [&](const char* name, const char* signature) {
    return env->GetStaticMethodID(methods.node, name, signature);
  };
  methods.start = find("start", "(Ljava/lang/String;)V");
  methods.duty = find("duty", "(JJ)I");
  methods.run_io = find("runIo", "()I");
  methods.rest = find("rest", "()V");
  methods.append = find("append", "(JI)J");
  methods.snapshot = find("snapshot", "()Z");
  methods.begin_own_snapshot = find("beginOwnSnapshot", "()V");
  methods.record_own_snapshot = find("recordOwnSnapshot", "()V");
  methods.abandon_own_snapshot = find("abandonOwnSnapshot", "()V");
  methods.purge = find("purge", "(J)J");
  methods.forget = find("forget", "(JZ)V");
  methods.copy_log = find("copyLog", "(Ljava/lang/String;JJ)J");
  methods.leave = find("leave", "()V");
  methods.stop = find("stop", "(J)V");
  if (env->ExceptionCheck()) {
    return {StatusCode::kNotFound,
            "the Java adapter has a different version: " + JavaMachine::TakeException(env)};
  }
  return Status::Ok();
}

// An exception that escapes a duty cycle is fatal: Java could not handle it.
void ReportIfThrown(JNIEnv* env) {
  if (env->ExceptionCheck()) {
    host.consensus->Report(JavaMachine::TakeException(env), true);
  }
}

}  // namespace

Status AeronNode::Bind(const AeronHost& the_host, std::int64_t the_log_base) {
  LOCKSTEP_ASSERT(host.threads == nullptr);
  JNIEnv* env = JavaMachine::Env();
  host = the_host;
  log_base = the_log_base;
  Status status = BindNatives(env);
  if (status.ok()) {
    status = FindNode(env);
  }
  return status;
}

Status AeronNode::Start(const std::string& settings) {
  JNIEnv* env = JavaMachine::Env();
  jstring text = env->NewStringUTF(settings.c_str());
  env->CallStaticVoidMethod(methods.node, methods.start, text);
  if (std::string thrown = JavaMachine::TakeException(env); !thrown.empty()) {
    return {StatusCode::kIoError, "the cluster node did not start: " + thrown};
  }
  return Status::Ok();
}

Status AeronNode::Rehearse(const std::string& settings) {
  JNIEnv* env = JavaMachine::Env();
  jclass rehearsal = env->FindClass("lockstep/aeron/Rehearsal");
  jmethodID run = rehearsal == nullptr
                      ? nullptr
                      : env->GetStaticMethodID(rehearsal, "run", "(Ljava/lang/String;)V");
  if (run != nullptr) {
    env->CallStaticVoidMethod(rehearsal, run, env->NewStringUTF(settings.c_str()));
  }
  if (std::string thrown = JavaMachine::TakeException(env); !thrown.empty()) {
    return {StatusCode::kUnavailable, thrown};
  }
  return Status::Ok();
}

int AeronNode::Duty(AeronBlock& block, AeronTurn turn) {
  JNIEnv* env = JavaMachine::Env();
  std::int64_t& floor = turn.vote_floor.end.position;
  floor = std::max<std::int64_t>(floor - log_base, 0);
  const int work = env->CallStaticIntMethod(
      methods.node, methods.duty, std::bit_cast<jlong>(&block), std::bit_cast<jlong>(&turn));
  ReportIfThrown(env);
  block.commit_position += log_base;
  block.log_position += log_base;
  return work;
}

int AeronNode::RunIo() {
  JNIEnv* env = JavaMachine::Env();
  const int work = env->CallStaticIntMethod(methods.node, methods.run_io);
  ReportIfThrown(env);
  return work;
}

void AeronNode::Rest() {
  JNIEnv* env = JavaMachine::Env();
  env->CallStaticVoidMethod(methods.node, methods.rest);
  ReportIfThrown(env);
}

std::int64_t AeronNode::Append(std::span<const std::byte> entry) {
  JNIEnv* env = JavaMachine::Env();
  const std::int64_t result =
      env->CallStaticLongMethod(methods.node, methods.append, std::bit_cast<jlong>(entry.data()),
                                static_cast<jint>(entry.size()));
  ReportIfThrown(env);
  return result;
}

bool AeronNode::RequestSnapshot() {
  JNIEnv* env = JavaMachine::Env();
  const bool taken = env->CallStaticBooleanMethod(methods.node, methods.snapshot) == JNI_TRUE;
  ReportIfThrown(env);
  return taken;
}

void AeronNode::BeginOwnSnapshot() {
  JNIEnv* env = JavaMachine::Env();
  env->CallStaticVoidMethod(methods.node, methods.begin_own_snapshot);
  ReportIfThrown(env);
}

Status AeronNode::RecordOwnSnapshot() {
  JNIEnv* env = JavaMachine::Env();
  env->CallStaticVoidMethod(methods.node, methods.record_own_snapshot);
  const std::string thrown = JavaMachine::TakeException(env);
  return thrown.empty()
             ? Status::Ok()
             : Status(StatusCode::kIoError, "the archive has not recorded it: " + thrown);
}

void AeronNode::AbandonOwnSnapshot() {
  JNIEnv* env = JavaMachine::Env();
  env->CallStaticVoidMethod(methods.node, methods.abandon_own_snapshot);
  ReportIfThrown(env);
}

Result<std::int64_t> AeronNode::Purge(std::int64_t position) {
  JNIEnv* env = JavaMachine::Env();
  const jlong start = env->CallStaticLongMethod(methods.node, methods.purge,
                                                static_cast<jlong>(position - log_base));
  if (std::string thrown = JavaMachine::TakeException(env); !thrown.empty()) {
    return Error(StatusCode::kIoError, "the log was not purged: " + thrown);
  }
  return log_base + start;
}

Status AeronNode::Forget(std::int64_t position, bool drops_terms) {
  JNIEnv* env = JavaMachine::Env();
  env->CallStaticVoidMethod(methods.node, methods.forget, static_cast<jlong>(position - log_base),
                            static_cast<jboolean>(drops_terms));
  if (const std::string thrown = JavaMachine::TakeException(env); !thrown.empty()) {
    return {StatusCode::kIoError, "the records of old snapshots were not removed: " + thrown};
  }
  return Status::Ok();
}

Result<std::int64_t> AeronNode::CopyLog(const std::string& directory, std::int64_t until,
                                        std::int64_t snapshot_until) {
  JNIEnv* env = JavaMachine::Env();
  jstring text = env->NewStringUTF(directory.c_str());
  const jlong snapshot = env->CallStaticLongMethod(methods.node, methods.copy_log, text,
                                                   static_cast<jlong>(until - log_base),
                                                   static_cast<jlong>(snapshot_until - log_base));
  std::string thrown = JavaMachine::TakeException(env);
  env->DeleteLocalRef(text);
  if (!thrown.empty()) {
    return Error(StatusCode::kUnavailable, "the log was not copied: " + thrown);
  }
  return log_base + snapshot;
}

void AeronNode::Leave() {
  JNIEnv* env = JavaMachine::Env();
  env->CallStaticVoidMethod(methods.node, methods.leave);
  ReportIfThrown(env);
}

void AeronNode::Stop(std::int64_t linger_ns) {
  JNIEnv* env = JavaMachine::Env();
  env->CallStaticVoidMethod(methods.node, methods.stop, static_cast<jlong>(linger_ns));
  ReportIfThrown(env);
}

}  // namespace lockstep
