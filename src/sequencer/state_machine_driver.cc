#include "sequencer/state_machine_driver.h"

#include <time.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <ctime>
#include <optional>
#include <thread>
#include <utility>

#include "base/assert.h"
#include "base/time_units.h"
#ifdef LOCKSTEP_PLANTED_DIVERGENCE
#include <fcntl.h>

#include <cstdlib>

#include "base/os/posix_file.h"
#endif
#ifdef LOCKSTEP_PLANTED_POISON
#include <csignal>
#include <string_view>

#include "protocol/commands.h"
#endif
#include "base/exit_codes.h"
#include "base/logging.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/LeadershipTerm.h"
#include "lockstep_sbe/NewOrder.h"
#include "protocol/entry.h"

namespace lockstep {

namespace {

#ifdef LOCKSTEP_PLANTED_DIVERGENCE
// A test builds with this flag to prove that divergence is detected: the node skips one order, as
// it might after a memory fault. Two environment variables modify the fault:
// - LOCKSTEP_PLANTED_MARK: a file path. Only the process that creates the file skips the order.
// - LOCKSTEP_PLANTED_LOG: any value. The order's entry also appears to be missing from this node's
//   log.
bool IsDropped(std::span<const std::byte> entry, std::uint64_t commands_before) {
  constexpr std::uint64_t kFirst = 200;
  static bool done = false;
  EntryReader reader(entry);
  const auto command = reader.Next();
  if (done || commands_before < kFirst || command.empty() ||
      ReadMessageHeader(command).template_id != sbe::NewOrder::sbeTemplateId()) {
    return false;
  }
  done = true;
  const char* const mark = std::getenv("LOCKSTEP_PLANTED_MARK");
  return mark == nullptr || OpenFile(mark, O_CREAT | O_EXCL | O_WRONLY).has_value();
}
bool IsMissingInLog() { return std::getenv("LOCKSTEP_PLANTED_LOG") != nullptr; }
#else
constexpr bool IsDropped(std::span<const std::byte> /*entry*/, std::uint64_t /*commands_before*/) {
  return false;
}
constexpr bool IsMissingInLog() { return false; }
#endif

#ifdef LOCKSTEP_PLANTED_POISON
// A test builds with this flag to try the way out of an entry that crashes the engine. A client
// order id triggers the crash, after the entry has changed the state.
// With LOCKSTEP_PLANTED_TIMED in the environment, timed work crashes if it ends an order.
void CrashOnPoison(std::span<const std::byte> entry, const StateMachine& state) {
  constexpr std::size_t kOrderPool = 3;
  static std::uint32_t orders_before = 0;
  PoolFills pools{};
  state.ReadPools(pools);
  const std::uint32_t orders = pools[kOrderPool].used;
  bool is_explained = std::exchange(orders_before, orders) <= orders;
  EntryReader reader(entry);
  for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
    is_explained =
        is_explained || FamilyOf(ReadMessageHeader(command).template_id) == CommandFamily::kOrder;
  }
  LOCKSTEP_ASSERT(is_explained || std::getenv("LOCKSTEP_PLANTED_TIMED") == nullptr);
  const std::string_view text(reinterpret_cast<const char*>(entry.data()), entry.size());
  LOCKSTEP_ASSERT(!text.contains("poison-abort"));
  if (text.contains("poison-fault")) {
    std::raise(SIGSEGV);
  }
}
#else
constexpr void CrashOnPoison(std::span<const std::byte> /*entry*/, const StateMachine& /*state*/) {}
#endif

[[noreturn]] void ExitForNewerRules(std::int64_t position, std::uint32_t rules) {
  LogError("sequencer",
           "the entry at position {} activates rules {}, which this program does not know: use a "
           "newer program",
           position, rules);
  std::_Exit(kExitLogFailed);
}

// The part of `elapsed_ns` that this thread can have spent working. Its CPU time takes a system
// call to read, so only an entry that took long enough to have been preempted is checked.
std::int64_t WorkWithin(std::int64_t elapsed_ns) {
  constexpr std::int64_t kLongNs = 200'000;
  if (elapsed_ns < kLongNs) {
    return elapsed_ns;
  }
  thread_local std::int64_t last_cpu_ns = 0;
  timespec cpu{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &cpu);
  const std::int64_t cpu_ns = cpu.tv_sec * kNsPerSecond + cpu.tv_nsec;
  return std::min(elapsed_ns, cpu_ns - std::exchange(last_cpu_ns, cpu_ns));
}

}  // namespace

StateMachineDriver::StateMachineDriver(StateMachine& inner, EventRing& ring, const Clock& clock,
                                       const DriverOrigin& origin)
    : inner_(inner),
      ring_(ring),
      clock_(clock),
      origin_(origin),
      started_ns_(clock.WallNs()),
      replayed_up_to_(origin.replayed_up_to),
      replaying_(origin.replayed_up_to < 0) {
  Mirror();
}

void StateMachineDriver::Mirror() {
  digest_.store(inner_.Digest(), std::memory_order_release);
  next_deadline_ns_.store(inner_.NextDeadlineNs(), std::memory_order_release);
  rules_.store(inner_.Rules().number, std::memory_order_release);
  PoolFills pools{};
  inner_.ReadPools(pools);
  for (std::size_t pool = 0; pool < pools.size(); ++pool) {
    pools_[pool].store(pools[pool], std::memory_order_relaxed);
  }
}

PoolFills StateMachineDriver::pools() const {
  PoolFills pools{};
  for (std::size_t pool = 0; pool < pools.size(); ++pool) {
    pools[pool] = pools_[pool].load(std::memory_order_relaxed);
  }
  return pools;
}

StateMachineDriver::Applied StateMachineDriver::applied() const {
  for (;;) {
    const std::uint64_t version = version_.load(std::memory_order_acquire);
    const Applied state = {applied_position(), digest()};
    if (version % 2 == 0 && version_.load(std::memory_order_acquire) == version) {
      return state;
    }
    std::this_thread::yield();
  }
}

Status StateMachineDriver::LoadSnapshot(SnapshotReader& reader) {
  Status loaded = inner_.LoadSnapshot(reader);
  ring_.Publish();
  Mirror();
  return loaded;
}

void StateMachineDriver::BeginEntry(std::int64_t position, std::int64_t timestamp_ns) {
  if (position > silent_up_to_.load(std::memory_order_relaxed) || timestamp_ns >= started_ns_) {
    EndSilence();
  } else {
    ring_.SetSilent(true);
  }
}

void StateMachineDriver::EndSilence() {
  if (ring_.SetSilent(false)) {
    inner_.WriteImage();
    ring_.Publish();
  }
  silent_up_to_.store(0);
}

// Only a follower can measure its leader's clock. Any other node is applying old entries, however
// slowly. During a follower's catch-up, log time advances much faster than real time.
void StateMachineDriver::UpdateLag(std::int64_t timestamp_ns, std::int64_t now_ns) {
  constexpr std::int64_t kMaxSpeedRatio = 4;
  constexpr std::int64_t kSampleNs = 100 * kNsPerMs;
  if (const Leadership* leadership = origin_.leadership;
      leadership != nullptr && (leadership->leader() == Leadership::kNoLeader ||
                                leadership->ingress_epoch() != Leadership::kNoIngressEpoch)) {
    return;
  }
  const std::int64_t passed_ns = now_ns - earlier_applied_ns_;
  if (passed_ns < 0 || passed_ns >= kSampleNs) {
    is_live_ = earlier_ns_ != 0 && timestamp_ns - earlier_ns_ <= kMaxSpeedRatio * passed_ns;
    earlier_ns_ = timestamp_ns;
    earlier_applied_ns_ = now_ns;
  }
  lag_ns_.store(is_live_ ? std::max<std::int64_t>(now_ns - timestamp_ns, 0) : 0,
                std::memory_order_release);
}

void StateMachineDriver::Apply(std::int64_t position, std::int64_t timestamp_ns,
                               std::span<const std::byte> entry) {
  if (is_silent()) {
    BeginEntry(position, timestamp_ns);
  }
  begun_position_.store(position, std::memory_order_relaxed);  // the ring releases it
  const bool is_dropped = IsDropped(entry, commands_applied_.load(std::memory_order_relaxed));
  if (!is_dropped) {
    const std::int64_t began_ns = clock_.MonotonicNs();
    inner_.Apply(position, timestamp_ns, entry);
    CrashOnPoison(entry, inner_);
    applying_ns_ += WorkWithin(clock_.MonotonicNs() - began_ns);
    if (const RulesInForce rules = inner_.Rules(); !rules.is_known) [[unlikely]] {
      ExitForNewerRules(position, rules.number);
    }
  }
  if (!is_dropped || !IsMissingInLog()) {
    log_hash_ += HashOfEntry(position, timestamp_ns, entry);
  }
  std::uint64_t commands = 0;
  std::optional<std::uint64_t> own_batch;
  const EntryReader reader(entry);
  if (reader.IsEntry()) {
    auto header = reader.Header();
    commands = header.commandCount();
    const bool from_this_node = header.originNode() == origin_.node;
    const bool own = from_this_node && header.bootId() == origin_.boot_id;
    const bool replaying = replaying_ || position <= replayed_up_to_ ||
                           (from_this_node && !own && origin_.boot_id != 0);
    const std::int64_t now_ns = clock_.WallNs();
    if (from_this_node) {
      lag_ns_.store(0, std::memory_order_relaxed);
    } else {
      UpdateLag(timestamp_ns, now_ns);
    }
    constexpr std::size_t kBytes = kMessageHeaderBytes + sbe::BatchEnd::sbeBlockLength();
    auto batch_end = Encode<sbe::BatchEnd>(ring_.Claim(kBytes), kBytes);
    batch_end.position(position)
        .timestampNs(timestamp_ns)
        .matchedNs(now_ns)
        .bootId(header.bootId())
        .batchSequence(header.batchSequence())
        .commandCount(header.commandCount())
        .originNode(header.originNode())
        .replaying(replaying ? 1 : 0)
        .reserved(0);
    ring_.Commit(kBytes);
    if (own) {
      own_batch = header.batchSequence();
      own_batch_applied_.store(*own_batch, std::memory_order_release);
    }
  }
  if (timestamp_ns > time_ns_.load(std::memory_order_relaxed)) {
    time_ns_.store(timestamp_ns, std::memory_order_release);
  }
  // Update the mirrored values first: a thread that has seen the events must not find an older
  // position or deadline.
  const std::uint64_t version = version_.load(std::memory_order_relaxed);
  version_.store(version + 1, std::memory_order_relaxed);  // before the digest, which releases it
  Mirror();
  digest_trail_.Record(position, digest(), log_hash_);
  entries_applied_.fetch_add(1, std::memory_order_relaxed);
  applied_position_.store(position, std::memory_order_release);
  version_.store(version + 2, std::memory_order_release);
  // This admits queries, which then read the position above.
  if (own_batch && origin_.leadership != nullptr) {
    origin_.leadership->OnOwnBatchApplied(*own_batch);
  }
  ring_.Publish();
  // Comes last, so that a thread that waits for this count finds the events on the ring.
  commands_applied_.fetch_add(commands, std::memory_order_release);
}

void StateMachineDriver::OnLeadership(std::int64_t term, std::int32_t leader) {
  inner_.OnLeadership(term, leader);
  replaying_ = false;
  term_ = term;
  leader_ = leader;
  Mirror();
  if (origin_.leadership != nullptr) {
    WriteLeadershipTerm(origin_.leadership->LastBefore(term));
  }
  ring_.Publish();
}

void StateMachineDriver::OnIngressClosed() {
  LOCKSTEP_ASSERT(origin_.leadership != nullptr);
  WriteLeadershipTerm(origin_.leadership->LastClosed());
  ring_.Publish();
}

void StateMachineDriver::WriteLeadershipTerm(std::uint64_t ended_epoch) {
  constexpr std::size_t kBytes = kMessageHeaderBytes + sbe::LeadershipTerm::sbeBlockLength();
  Encode<sbe::LeadershipTerm>(ring_.Claim(kBytes), kBytes)
      .position(applied_position())
      .term(term_)
      .endedTenure(ended_epoch)
      .leader(leader_)
      .reserved(0);
  ring_.Commit(kBytes);
}

bool StateMachineDriver::WriteSnapshot(SnapshotWriter& writer) const {
  return inner_.WriteSnapshot(writer);
}

}  // namespace lockstep
