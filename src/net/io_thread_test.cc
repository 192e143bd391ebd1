#include "net/io_thread.h"

#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <future>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "base/os/posix_file.h"
#include "base/threads/waker.h"

namespace lockstep {
namespace {

using std::chrono::milliseconds;

// A socket pair; the loop watches `ours`.
struct Pair {
  Pair() {
    std::array<int, 2> ends{};
    EXPECT_EQ(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()), 0);
    ours = FileDescriptor(ends[0]);
    theirs = FileDescriptor(ends[1]);
  }
  void Send(std::string_view text) const {
    ASSERT_EQ(write(theirs.get(), text.data(), text.size()), static_cast<ssize_t>(text.size()));
  }

  FileDescriptor ours;
  FileDescriptor theirs;
};

struct Recorder final : ReadyHandler {
  void OnReady(Readiness ready) override {
    events.push_back(ready);
    if (on_event) {
      on_event();
    }
  }
  std::vector<Readiness> events;
  std::function<void()> on_event;
};

void RunAll(IoThread& loop) {
  while (loop.Turn() != 0) {
  }
}

TEST(IoThreadTest, ReportsOnlyEdgesAndEof) {
  IoThread loop;
  Pair pair;
  Recorder recorder;
  pair.Send("there before");
  ASSERT_TRUE(loop.Add(pair.ours.get(), recorder));
  RunAll(loop);
  ASSERT_EQ(recorder.events.size(), 1U);
  EXPECT_TRUE(recorder.events[0].readable && recorder.events[0].writable &&
              !recorder.events[0].ended);
  EXPECT_EQ(loop.Turn(), 0U);  // nothing has been read, and nothing is new
  pair.Send("more");
  RunAll(loop);
  EXPECT_EQ(recorder.events.size(), 2U);
  pair.theirs.Close();
  RunAll(loop);
  ASSERT_EQ(recorder.events.size(), 3U);
  EXPECT_TRUE(recorder.events[2].readable && recorder.events[2].ended);
  loop.Remove(pair.ours.get(), recorder);
}

// Both are ready in the same iteration, and whichever runs first removes the other.
TEST(IoThreadTest, RemovedHandlerIsNotCalled) {
  IoThread loop;
  std::array<Pair, 2> pairs;
  std::array<Recorder, 2> recorders;
  for (std::size_t i = 0; i < 2; ++i) {
    const std::size_t other = 1 - i;
    recorders[i].on_event = [&, other] { loop.Remove(pairs[other].ours.get(), recorders[other]); };
    ASSERT_TRUE(loop.Add(pairs[i].ours.get(), recorders[i]));
  }
  RunAll(loop);
  EXPECT_EQ(recorders[0].events.size() + recorders[1].events.size(), 1U);
}

// Idle work runs after ready sockets and posted work.
TEST(IoThreadTest, IdleWorkRunsWhenNothingIsReady) {
  IoThread loop;
  Pair pair;
  Recorder recorder;
  std::string order;
  recorder.on_event = [&] {
    order += 's';
    loop.WhenIdle([&] { order += '.'; });
    loop.Post([&] { order += 'p'; });
  };
  ASSERT_TRUE(loop.Add(pair.ours.get(), recorder));
  const auto began = std::chrono::steady_clock::now();
  loop.Turn();
  pair.Send("x");
  RunAll(loop);
  // If this thread was preempted, the first idle task became overdue: see kMaxIdleDelayNs.
  const bool is_overdue =
      std::chrono::steady_clock::now() - began >= std::chrono::microseconds(300);
  EXPECT_TRUE(order == "spsp.." || (is_overdue && std::ranges::count(order, '.') == 2)) << order;
  loop.Remove(pair.ours.get(), recorder);
}

TEST(IoThreadTest, BusyLoopDoesNotStarveIdleWork) {
  IoThread loop;
  bool idle_ran = false;
  int posts = 0;
  loop.WhenIdle([&] { idle_ran = true; });
  const std::function<void()> repost = [&] {
    ++posts;
    if (!idle_ran) {
      loop.Post(repost);
    }
  };
  loop.Post(repost);
  RunAll(loop);  // would never return if idle work were starved
  EXPECT_TRUE(idle_ran);
  EXPECT_GT(posts, 1);
}

TEST(IoThreadTest, OneShotAndRepeatingTimersFireInOrder) {
  IoThread loop;
  std::string order;
  loop.After(milliseconds(8), [&] { order += 'b'; });
  loop.After(milliseconds(1), [&] { order += 'a'; });
  int ticks = 0;
  loop.Every(milliseconds(1), [&] { ++ticks; });
  while (order.size() < 2 || ticks < 3) {
    loop.Turn(true);
  }
  EXPECT_EQ(order, "ab");
}

// Each request outlasts the interval between two visits to the ring, and causes an event.
TEST(IoThreadTest, ReadsTheRingBetweenSlowRequests) {
  Waker waker;
  IoThread loop;
  int unread = 0;
  int requests = 0;
  loop.Watch(waker, [&] { unread = 0; }, [&] { return unread == 0; });
  const auto request = [&] {
    EXPECT_LE(++unread, 2);
    ++requests;
    std::this_thread::sleep_for(milliseconds(3));
  };
  std::array<Pair, 8> pairs;
  Recorder recorder;
  recorder.on_event = request;
  for (const Pair& pair : pairs) {
    ASSERT_TRUE(loop.Add(pair.ours.get(), recorder));
    loop.Post(request);
    loop.Defer(request);
  }
  RunAll(loop);
  EXPECT_EQ(requests, 24);
}

TEST(IoThreadTest, AReadySocketOvertakesDeferredJobs) {
  IoThread loop;
  Pair pair;
  Recorder recorder;
  ASSERT_TRUE(loop.Add(pair.ours.get(), recorder));
  RunAll(loop);
  std::string order;
  recorder.on_event = [&] { order += 's'; };
  for (const char job : {'1', '2', '3'}) {
    loop.Defer([&, job] {
      order += job;
      pair.Send("x");
      std::this_thread::sleep_for(milliseconds(3));
    });
  }
  RunAll(loop);
  EXPECT_EQ(order, "1s2s3s");
}

// Another thread fills a ring and posts work while the loop sleeps and wakes. Nothing is missed.
TEST(IoThreadTest, WakesForRingsAndPosts) {
  constexpr int kCount = 20'000;
  Waker waker;
  std::atomic<int> written{0};
  std::atomic<int> read{0};
  std::atomic<int> posted{0};
  IoThread loop;
  loop.Watch(
      waker, [&] { read.store(written.load()); }, [&] { return read.load() == written.load(); });
  loop.Start();
  for (int i = 1; i <= kCount; ++i) {
    written.store(i);
    waker.Notify();
    loop.Post([&] { ++posted; });
    while (i % 16 == 0 && (read.load() != i || posted.load() != i)) {
      std::this_thread::yield();
    }
  }
  std::promise<void> last;
  loop.Post([&] { last.set_value(); });
  last.get_future().wait();
  EXPECT_EQ(posted.load(), kCount);
  loop.Stop();
}

}  // namespace
}  // namespace lockstep
