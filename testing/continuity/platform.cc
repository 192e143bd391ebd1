// Replaces, at link time, everything through which the product waits, reads the time, draws random
// numbers or reaches another process. The linker takes these definitions because it sees them first.

#include <pthread.h>
#include <sodium.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <functional>
#include <map>
#include <random>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/logging.h"
#include "base/status.h"
#include "base/threads/thread_kind.h"
#include "base/threads/waker.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "protocol/timeline/log_point.h"
#include "testing/continuity/http_network.h"
#include "testing/continuity/scheduler.h"

using lockstep::kNsPerSecond;
using lockstep::continuity::Net;
using lockstep::continuity::Scheduler;
using lockstep::continuity::Sim;

// ---- threads, clocks and random numbers ----

extern "C" {

int pthread_create(pthread_t* thread, const pthread_attr_t* /*attributes*/, void* (*start)(void*),
                   void* argument) noexcept {
  *thread = Sim().Spawn(Sim().process(), [start, argument] { start(argument); });
  return 0;
}

int pthread_join(pthread_t thread, void** /*result*/) {
  Sim().Join(thread);
  return 0;
}

int pthread_mutex_lock(pthread_mutex_t* mutex) noexcept {
  for (std::int64_t pause_ms = 1; pthread_mutex_trylock(mutex) != 0; ++pause_ms) {
    lockstep::continuity::SleepMs(std::min<std::int64_t>(pause_ms, 20));
  }
  return 0;
}

int pthread_cond_wait(pthread_cond_t* condition, pthread_mutex_t* mutex) {
  pthread_mutex_unlock(mutex);
  Sim().Wait(condition);
  return pthread_mutex_lock(mutex);
}

// The deadline is on the steady clock: see base/threads/condition.h.
int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                           const timespec* until) {
  const std::int64_t left_ns = until->tv_sec * kNsPerSecond + until->tv_nsec - Sim().now_ns();
  pthread_mutex_unlock(mutex);
  const bool is_notified = Sim().Wait(condition, left_ns + Sim().Lateness());
  pthread_mutex_lock(mutex);
  return is_notified ? 0 : ETIMEDOUT;
}

int pthread_cond_broadcast(pthread_cond_t* condition) noexcept {
  if (Scheduler::Current() != nullptr) {
    Sim().Notify(condition);
  }
  return 0;
}

int pthread_cond_signal(pthread_cond_t* condition) noexcept {
  return pthread_cond_broadcast(condition);
}

int nanosleep(const timespec* duration, timespec* /*left*/) {
  Sim().Wait(nullptr, duration->tv_sec * kNsPerSecond + duration->tv_nsec);
  return 0;
}

int clock_gettime(clockid_t clock, timespec* now) noexcept {
  if (Scheduler::Current() == nullptr) {
    return static_cast<int>(syscall(SYS_clock_gettime, clock, now));
  }
  const std::int64_t time_ns = clock == CLOCK_REALTIME ? Sim().wall_ns() : Sim().now_ns();
  *now = {.tv_sec = time_ns / kNsPerSecond, .tv_nsec = time_ns % kNsPerSecond};
  return 0;
}

}  // extern "C"

namespace {

std::uint32_t SeededWord() {
  return Scheduler::Current() == nullptr ? 0 : static_cast<std::uint32_t>(Sim().Entropy());
}

void FillSeeded(void* buffer, std::size_t size) {
  std::ranges::generate(std::span(static_cast<std::byte*>(buffer), size),
                        [] { return static_cast<std::byte>(SeededWord()); });
}

randombytes_implementation seeded_random = {.implementation_name = [] { return "seeded"; },
                                            .random = SeededWord,
                                            .stir = nullptr,
                                            .uniform = nullptr,
                                            .buf = FillSeeded,
                                            .close = nullptr};
[[maybe_unused]] const int kSeededRandomIsSet = randombytes_set_implementation(&seeded_random);

std::map<const lockstep::RestClient*, std::string> rest_addresses;

}  // namespace

std::random_device::result_type std::random_device::_M_getval() { return SeededWord(); }

namespace lockstep {

void ConfigureThread(const char* /*name*/, ThreadKind /*kind*/) {}

void WriteLog(LogLevel /*level*/, std::string_view component, std::string_view message,
              std::string_view /*kind*/) {
  Sim().Trace("LOG " + std::string(component) + ": " + std::string(message));
}

// ---- event loops: all loops of a process are one ----

IoThread::IoThread(const char* name) : name_(name), events_() {}
IoThread::~IoThread() = default;

void IoThread::Start() {
  Sim().process().has_loop = true;
  for (auto& work : std::exchange(Sim().process().early_work, {})) {
    Post(std::move(work));
  }
}

void IoThread::Stop() {}
void IoThread::Post(std::function<void()> work) { After({}, std::move(work)); }
void IoThread::WhenIdle(std::function<void()> work) { After({}, std::move(work)); }

void IoThread::After(std::chrono::milliseconds delay, std::function<void()> work) {
  continuity::Process& process = Sim().process();
  if (process.has_loop || !process.is_alive) {
    Sim().After(delay.count() * kNsPerMs, process, std::move(work));
  } else {
    process.early_work.emplace_back([this, delay, work = std::move(work)] { After(delay, work); });
  }
}

void IoThread::Every(std::chrono::milliseconds interval, std::function<void()> work) {
  // The product measures pauses in ticks of its short timers, so those stay punctual.
  const std::chrono::milliseconds lateness(interval.count() < 50 ? 0 : Sim().Lateness() / kNsPerMs);
  After(interval + lateness, [this, interval, work = std::move(work)]() mutable {
    work();
    Every(interval, std::move(work));
  });
}

void IoThread::Watch(Waker& /*waker*/, std::function<void()> drain,
                     std::function<bool()> is_empty) {
  Sim().process().rings.push_back({.drain = std::move(drain), .is_empty = std::move(is_empty)});
}

// ---- HTTP clients ----

class HttpClient::Impl {};
HttpClient::HttpClient(IoThread& /*loop*/) {}
HttpClient::~HttpClient() = default;
void HttpClient::Send(const HttpCall& call, Done done) { Net().Send(call, std::move(done)); }

class RestClient::Impl {};
RestClient::RestClient(std::string address) { rest_addresses[this] = std::move(address); }
RestClient::~RestClient() { rest_addresses.erase(this); }

Result<RestResponse> RestClient::Send(const RestRequest& request, std::int64_t timeout_ms) {
  HttpCall call{.address = rest_addresses.at(this),
                .method = request.method,
                .target = request.target,
                .headers = {{"X-MBX-APIKEY", request.api_key}},
                .body = request.body,
                .timeout = std::chrono::milliseconds(timeout_ms)};
  if (!request.body.empty()) {
    call.headers.emplace_back("Content-Type", "application/json");
  }
  if (!request.point.empty()) {
    call.headers.emplace_back(kPointHeader, request.point);
  }
  auto result = Net().SendAndWait(call);
  if (!result) {
    // The two clients swap the codes of a refused connection and a timeout.
    const Status& error = result.error();
    return Error(error.code() == StatusCode::kInvalidArgument ? error.code()
                 : error.message() == "timed out"             ? StatusCode::kUnavailable
                                                              : StatusCode::kIoError,
                 error.message());
  }
  return RestResponse{.status = result->status,
                      .body = std::move(result->body),
                      .location = std::string(result->Header("Location")),
                      .next_page = std::string(result->Header("X-Lockstep-Next")),
                      .point = std::string(result->Header(kPointHeader)),
                      .timeline = std::string(result->Header(kTimelineHeader))};
}

}  // namespace lockstep
