// Tests one member with all real components: a JVM and Aeron's driver, archive and consensus
// module. A process can create only one JVM, so each run of a node uses a new child process.
#include "sequencer/aeron/aeron_sequencer.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>
#include <jni.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <functional>
#include <memory>
#include <random>
#include <string>
#include <thread>

#include "base/assert.h"
#include "base/clock.h"
#include "base/leadership.h"
#include "base/os/text_file.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "protocol/rules.h"
#include "sequencer/aeron/jvm/aeron_jars.h"
#include "sequencer/aeron/jvm/aeron_natives.h"
#include "sequencer/aeron/jvm/aeron_settings.h"
#include "sequencer/aeron/jvm/class_archive.h"
#include "sequencer/aeron/jvm/java_machine.h"
#include "sequencer/aeron/recording/torn_write_for_test.h"
#include "sequencer/batcher.h"
#include "sequencer/engine_thread.h"
#include "sequencer/sequencer_for_test.h"
#include "sequencer/sequencer_thread.h"
#include "sequencer/skip/fatal_entry.h"
#include "sequencer/state_machine_driver.h"
#include "testing/launch/local_port.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

constexpr auto kTimeout = std::chrono::seconds(60);

// Runs `body` in a child process and returns its exit code; 0: success.
int InChild(const std::function<int()>& body) {
  std::fflush(nullptr);
  const pid_t child = fork();
  if (child == 0) {
    _exit(body());
  }
  int outcome = 0;
  EXPECT_EQ(waitpid(child, &outcome, 0), child);
  return WIFEXITED(outcome) ? WEXITSTATUS(outcome) : 128 + WTERMSIG(outcome);
}

bool Await(const std::function<bool()>& condition) {
  const auto deadline = std::chrono::steady_clock::now() + kTimeout;
  while (!condition()) {
    if (std::chrono::steady_clock::now() > deadline) {
      return false;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  return true;
}

AeronOptions OneMember(const std::string& directory, std::uint16_t port, const Clock& clock,
                       std::int64_t skip_entry) {
  AeronOptions options;
  options.members = {{.id = 0, .host = "127.0.0.1", .base_port = port}};
  options.directory = directory;
  options.java.jars = AeronJars();
  options.clock = &clock;
  options.skip_entry = skip_entry;
  return options;
}

constexpr int kFatalExit = 4;

// Fails an assertion when it applies a certain command.
class CrashingStateMachine final : public StateMachine {
 public:
  explicit CrashingStateMachine(CommandRecorder& recorder) : recorder_(recorder) {}
  [[nodiscard]] Status LoadSnapshot(SnapshotReader& reader) override {
    return recorder_.LoadSnapshot(reader);
  }
  void Apply(std::int64_t position, std::int64_t timestamp_ns,
             std::span<const std::byte> entry) override {
    EntryReader reader(entry);
    for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
      LOCKSTEP_ASSERT(!std::ranges::equal(command, CommandBytes(kPoison)));
    }
    recorder_.Apply(position, timestamp_ns, entry);
  }
  void OnLeadership(std::int64_t term, std::int32_t leader) override {
    recorder_.OnLeadership(term, leader);
  }
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& writer) const override {
    return recorder_.WriteSnapshot(writer);
  }
  [[nodiscard]] std::uint64_t Digest() const override { return recorder_.Digest(); }
  [[nodiscard]] std::int64_t NextDeadlineNs() const override { return recorder_.NextDeadlineNs(); }

  static inline const std::string kPoison = "a poison command";

 private:
  CommandRecorder& recorder_;
};

// A node without gateways.
class Node {
 public:
  Node(const std::string& directory, std::uint16_t port, std::int64_t skip_entry = -1)
      : sequencer(
            [&] {
              AeronOptions options = OneMember(directory, port, clock, skip_entry);
              options.on_damaged_log = [this, directory](const std::string& why) {
                std::ofstream file(directory + "/damaged");
                file << why
                     << "; before it: " << fmt::format("{}", fmt::join(state.commands(), ", "));
              };
              return options;
            }(),
            leadership, [this] { driver.OnIngressClosed(); }),
        batcher({.origin_node = 1,
                 .boot_id = boot,
                 .batch_limit_bytes = limits::kMinBatchBytes,
                 .tick_interval_ns = 50'000'000,
                 .lease_ns = 120'000'000,
                 .leadership = &leadership},
                commands, sequencer, driver, clock),
        sequencer_thread({.idle_ns = 1'000'000}, batcher, sequencer, commands, clock),
        engine_thread({}, sequencer, driver, queries, [](std::span<const std::byte>) {}, clock) {
    sequencer.SetSequencerWaker(commands.waker());
    sequencer.SetRules(kNewestRules);
  }
  ~Node() { Stop(); }
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;

  bool Start() {
    reader_thread = std::thread([this] {
      while (!done.load()) {
        events_reader.Poll([](std::span<const std::byte>) {}, 1'000);
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
      }
    });
    const Status started = sequencer.Recover(driver);
    if (!started.ok()) {
      std::fprintf(stderr, "%s\n", started.message().c_str());
      return false;
    }
    sequencer_thread.Start();
    engine_thread.Start();
    return Await([this] { return leadership.ingress_epoch() != Leadership::kNoIngressEpoch; });
  }
  void Stop() {
    sequencer_thread.Stop();
    sequencer.Stop();
    if (!done.exchange(true)) {
      reader_thread.join();
    }
  }

  SystemClock clock;
  std::uint64_t boot = FatalEntry::BootId(static_cast<std::uint64_t>(clock.WallNs()));
  Leadership leadership;
  EventRing events{1 << 20, 10'000'000'000, [] {}};
  EventRing::Reader& events_reader{events.Attach()};
  IngressRing commands{1 << 20};
  IngressRing queries{1 << 16};
  CommandRecorder state;
  CrashingStateMachine crashing{state};
  StateMachineDriver driver{
      crashing, events, clock, {.node = 1, .boot_id = boot, .leadership = &leadership}};
  AeronSequencer sequencer;
  Batcher batcher;
  SequencerThread sequencer_thread;
  EngineThread engine_thread;
  std::atomic<bool> done{false};
  std::thread reader_thread;
};

JavaMachineOptions CheckedMachine() {
  JavaMachineOptions options;
  options.jars = AeronJars();
  options.extra_options = {"-Xcheck:jni"};
  return options;
}

// The JVM releases local references when a native method returns. On a thread that Java did not
// call into, the program must release them. Returns the output of the JVM's own check.
std::string ReferencesLeftByExceptions(const std::string& output_path) {
  EXPECT_EQ(InChild([&] {
              if (std::freopen(output_path.c_str(), "w", stdout) == nullptr ||
                  !JavaMachine::Create(CheckedMachine()).ok()) {
                return 1;
              }
              JNIEnv* env = JavaMachine::Env();
              jclass type = env->FindClass("java/lang/IllegalStateException");
              for (int i = 0; i < 100; ++i) {
                env->ThrowNew(type, "planted");
                if (JavaMachine::TakeException(env) != "java.lang.IllegalStateException: planted") {
                  return 2;
                }
              }
              std::fflush(stdout);
              return 0;
            }),
            0);
  std::ifstream file(output_path);
  std::string line;
  while (std::getline(file, line) && !line.contains("JNI local refs")) {
  }
  return line;
}

bool Contains(const std::vector<std::string>& all, const std::string& one) {
  return std::find(all.begin(), all.end(), one) != all.end();
}

class AeronSequencerTest : public testing::Test {
 protected:
  // A member needs several ports, so it gets the whole reserved block of ten.
  void SetUp() override {
    const auto ports = ChooseLocalPorts(1);
    ASSERT_TRUE(ports) << ports.error().message();
    port_ = static_cast<std::uint16_t>(ports->front() / 10 * 10);
  }

  // Starts a node in a child process, sends it a command and waits until the command is applied.
  // Returns the exit code.
  int RunNode(const std::string& command, std::int64_t skip_entry = -1) {
    return InChild([&] {
      if (std::freopen((directory_.Path("stderr")).c_str(), "w", stderr) == nullptr) {
        return 1;
      }
      Node node(directory_.path(), port_, skip_entry);
      if (!node.Start() || !node.commands.TryWrite(CommandBytes(command))) {
        return 2;
      }
      if (!Await([&] { return Contains(node.state.commands(), command); })) {
        return 3;
      }
      node.Stop();
      std::fflush(stderr);  // stderr is a file here, so it is buffered
      return 0;
    });
  }
  [[nodiscard]] std::string FileText(const std::string& name) const {
    return ReadWholeTextFile(directory_.Path(name)).value_or("");
  }

  const TemporaryDirectory directory_;
  std::uint16_t port_ = 0;
};

TEST_F(AeronSequencerTest, AnEntryThatCrashesTheNodeIsReportedAndCanBeSkipped) {
  constexpr int kAborted = 128 + SIGABRT;
  EXPECT_EQ(RunNode("a good one"), 0);
  EXPECT_EQ(RunNode(CrashingStateMachine::kPoison), kAborted);
  EXPECT_EQ(RunNode("another"), kAborted) << "the entry is still in the log";
  EXPECT_FALSE(FileText("stderr").contains("has stopped this process twice"));
  EXPECT_EQ(RunNode("another"), kAborted);
  const std::int64_t position = std::stoll(FileText("aborted-at"));
  EXPECT_TRUE(FileText("stderr").contains("the entry at position " + std::to_string(position) +
                                          " has stopped this process twice"))
      << FileText("stderr");
  EXPECT_EQ(RunNode("another", position), 0) << FileText("stderr");
  EXPECT_TRUE(FileText("stderr").contains(" is skipped")) << FileText("stderr");
}

// One bit of the recorded log has flipped, as after a disk error.
TEST_F(AeronSequencerTest, ADamagedEntryIsReportedAndNotExecuted) {
  EXPECT_EQ(RunNode("a good one"), 0);
  EXPECT_EQ(RunNode("one that will be damaged"), 0);
  EXPECT_EQ(RunNode("one after it"), 0);
  const std::string log = FileText("archive/0-0.rec");
  const std::size_t at = log.find("damaged");
  ASSERT_NE(at, std::string::npos);
  std::fstream file(directory_.Path("archive/0-0.rec"),
                    std::ios::in | std::ios::out | std::ios::binary);
  file.seekp(static_cast<std::streamoff>(at)).put('e');
  file.close();
  EXPECT_EQ(RunNode("another"), kFatalExit) << FileText("stderr");
  const std::string damaged = FileText("damaged");
  EXPECT_TRUE(damaged.contains("is not executed: its checksum is ")) << damaged;
  EXPECT_TRUE(damaged.contains("a good one")) << damaged;
  EXPECT_FALSE(damaged.contains("one that will be") || damaged.contains("one after it")) << damaged;
}

TEST_F(AeronSequencerTest, ATornWriteIsDiscardedWhereverTheLogEnds) {
  // Several MiB, because the frames that Aeron misjudges depend on the chunks in which it reads.
  constexpr std::size_t kCommands = 40'000;
  constexpr int kTears = 3;
  const auto command = [](std::size_t number) {
    std::mt19937 random(static_cast<std::uint32_t>(number));
    std::string text(100 + number % 90, ' ');
    std::ranges::generate(text, [&] { return static_cast<char>('a' + random() % 26); });
    return text;
  };
  ASSERT_EQ(InChild([&] {
              Node node(directory_.Path("killed"), port_);
              if (!node.Start()) {
                return 1;
              }
              for (std::size_t i = 0; i < kCommands;) {
                i += node.commands.TryWrite(CommandBytes(command(i))) ? 1U : 0U;
              }
              const bool all = Await([&] {
                return node.state.Digest() >= kCommands &&
                       Contains(node.state.commands(), command(kCommands - 1));
              });
              // Exit like a killed process, without closing anything.
              _exit(all ? 0 : 2);
            }),
            0);
  const std::string log = "/archive/0-0.rec";
  const auto frames = FramesThatAeronMisjudges(directory_.Path("killed") + log);
  RecordProperty("misjudged", static_cast<int>(frames.size()));
  ASSERT_GT(frames.size(), std::size_t{kTears});
  for (std::size_t i = 0; i < kTears; ++i) {
    const RecordedFrame& torn = frames[frames.size() * (i + 1) / kTears - 1];
    const std::string copy = fmt::format("{}/torn{}", directory_.path(), i);
    std::filesystem::copy(directory_.Path("killed"), copy,
                          std::filesystem::copy_options::recursive);
    EndWriteAt(copy + log, torn.PageBoundary());
    EXPECT_EQ(InChild([&] {
                Node node(copy, port_);
                if (!node.Start()) {
                  return 1;
                }
                auto commands = node.state.commands();
                // Ignore the batcher's own commands, which are short.
                std::erase_if(commands, [](const std::string& text) { return text.size() < 100; });
                for (std::size_t k = 0; k < commands.size(); ++k) {
                  if (commands[k] != command(k)) {
                    return 2;
                  }
                }
                node.Stop();
                return commands.empty() ? 3 : 0;
              }),
              0)
        << "torn at " << torn.PageBoundary();
  }
}

TEST_F(AeronSequencerTest, RehearsalRunsAndCleansUp) {
  EXPECT_EQ(InChild([&] {
              const SystemClock clock;
              AeronOptions options = OneMember(directory_.path(), port_, clock, -1);
              options.driver_directory = directory_.Path("driver");
              if (!JavaMachine::Create(options.java).ok()) {
                return 1;
              }
              const Status done = AeronNode::Rehearse(AeronSettingsText(options));
              std::fprintf(stderr, "%s\n", done.message().c_str());
              const bool has_leftovers =
                  std::filesystem::exists(options.driver_directory + "/rehearsal");
              return done.ok() && !has_leftovers ? 0 : 2;
            }),
            0);
}

// Java copies names in whole words and reads past their ends, which AddressSanitizer reports.
#if !defined(LOCKSTEP_SANITIZE_ADDRESS)
TEST_F(AeronSequencerTest, WritesAClassArchiveForTheNextStart) {
  JavaMachineOptions java;
  java.jars = AeronJars();
  const std::string path = directory_.Path("classes");
  ASSERT_EQ(InChild([&] { return WriteClassArchive(java, path).ok() ? 0 : 1; }), 0);
  java.class_archive = path;
  java.extra_options = {"-Xshare:on"};  // a mismatched archive is then fatal
  EXPECT_EQ(InChild([&] { return JavaMachine::Create(java).ok() ? 0 : 1; }), 0);
  EXPECT_TRUE(HasCurrentClassArchive(java));
  JavaMachineOptions upgraded = java;
  upgraded.jars.front() = directory_.Path("newer.jar");
  std::filesystem::copy_file(java.jars.front(), upgraded.jars.front());
  std::ofstream(upgraded.jars.front(), std::ios::app) << "a change";
  EXPECT_FALSE(HasCurrentClassArchive(upgraded));
  std::ofstream(path) << "not classes";
  EXPECT_NE(InChild([&] { return JavaMachine::Create(java).ok() ? 0 : 1; }), 0);
  java.extra_options.clear();
  EXPECT_EQ(InChild([&] { return JavaMachine::Create(java).ok() ? 0 : 1; }), 0);
}
#endif

TEST_F(AeronSequencerTest, AnExceptionLeaksNoLocalReferences) {
  EXPECT_EQ(ReferencesLeftByExceptions(directory_.Path("output")), "");
}

// Clients are notified of a new leader only once, and send their commands immediately.
TEST_F(AeronSequencerTest, ALeaderIsAnnouncedOnlyWhenItAcceptsCommands) {
  EXPECT_EQ(InChild([this] {
              Node node(directory_.path(), port_);
              const auto owner = std::make_shared<int>();
              std::atomic<bool> was_early{false};
              node.leadership.Listen(owner, [&] {
                if (node.leadership.leader() == 0 &&
                    node.leadership.ingress_epoch() == Leadership::kNoIngressEpoch) {
                  was_early.store(true);
                }
              });
              if (!node.Start() || !Await([&] { return node.leadership.leader() == 0; })) {
                return 1;
              }
              node.Stop();
              return was_early.load() ? 2 : 0;
            }),
            0);
}

TEST_F(AeronSequencerTest, AppendedEntriesAreAppliedAndSurviveARestart) {
  EXPECT_EQ(InChild([this] {
              Node node(directory_.path(), port_);
              if (!node.Start()) {
                return 1;
              }
              if (!node.commands.TryWrite(CommandBytes("the first message"))) {
                return 2;
              }
              if (!Await([&] { return Contains(node.state.commands(), "the first message"); })) {
                return 3;
              }
              if (!Await([&] { return node.leadership.HoldsLease(node.clock.MonotonicNs()); })) {
                return 4;
              }
              node.Stop();
              return 0;
            }),
            0);
  EXPECT_EQ(InChild([this] {
              Node node(directory_.path(), port_);
              if (!node.Start()) {
                return 1;
              }
              // The first commands are not lost, although the previous process's session is gone.
              const std::uint64_t ingress_epoch = node.leadership.ingress_epoch();
              if (!node.commands.TryWrite(CommandBytes("the second message"))) {
                return 2;
              }
              if (!Await([&] { return Contains(node.state.commands(), "the second message"); })) {
                return 3;
              }
              if (!Contains(node.state.commands(), "the first message")) {
                return 4;
              }
              if (node.leadership.ingress_epoch() != ingress_epoch) {
                return 5;
              }
              node.Stop();
              return 0;
            }),
            0);
}

}  // namespace
}  // namespace lockstep
