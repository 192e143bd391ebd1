// The calls between the Java adapter and C++. The Java side is in java/lockstep/aeron.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "base/log_state.h"
#include "base/status.h"
#include "sequencer/aeron/jvm/admission.h"

namespace lockstep {

// The consensus module's state after each duty cycle. Node.java writes the same fields.
struct AeronBlock {
  std::int64_t role = 0;          // io.aeron.cluster.service.Cluster.Role; 2: leader
  std::int64_t election = 0;      // ElectionState; 17: closed
  std::int64_t module_state = 0;  // ConsensusModule.State; 1: active, 3: snapshot
  std::int64_t term = -1;
  std::int64_t leader = -1;  // the leader's member id; -1: an election is running
  std::int64_t commit_position = 0;
  std::int64_t ready = 0;  // 1: is the leader, has seen all earlier entries, and can append
  std::int64_t snapshots = 0;
  std::int64_t log_term = -1;  // as in LogState
  std::int64_t log_position = 0;
  std::int64_t newest_term = -1;
  // The time since a leader sent its commit position, or a follower got it.
  std::int64_t heartbeat_age_ns = 0;
  std::int64_t naks = 0;       // how often other members have asked this one to resend lost packets
  std::int64_t is_outrun = 0;  // 1: a majority has recorded more than this leader
  std::int64_t resigned_term = -1;  // the newest term whose leader has said that its disk hangs
};
// The parameters of one duty cycle of the consensus module. Turn.java reads the same fields.
struct AeronTurn {
  std::int64_t uncounted_ns = 0;  // see listening_clock.h
  std::int64_t gives_up = 0;  // 1: start a new election, although this node has won the last one
  std::int64_t election_timeout_ns = 0;    // for a ballot
  std::int64_t step_timeout_ns = 0;        // for every other step of an election
  std::int64_t heartbeat_timeout_ns = 0;   // between elections
  LogState vote_floor{};                   // see sequencer/members/recovery_rule.h
  std::int64_t exited_leader = -1;         // the election does not wait for this member; -1: none
  std::int64_t heartbeat_interval_ns = 0;  // of this member's own heartbeats
};
inline constexpr std::int64_t kAeronLeaderRole = 2;
inline constexpr std::int64_t kAeronStateSnapshot = 3;
inline constexpr std::int64_t kAeronElectionInit = 0;
inline constexpr std::int64_t kAeronElectionCanvass = 1;
inline constexpr std::int64_t kAeronElectionCandidateBallot = 3;
inline constexpr std::int64_t kAeronElectionLeaderLogReplication = 5;
inline constexpr std::int64_t kAeronElectionLeaderReplay = 6;
inline constexpr std::int64_t kAeronElectionLeaderReady = 8;
inline constexpr std::int64_t kAeronElectionFollowerReplay = 10;
inline constexpr std::int64_t kAeronElectionClosed = 17;

class AeronThreadHost {
 public:
  virtual ~AeronThreadHost() = default;

  // ---- I/O thread: media driver and archive ----
  virtual void OnIoThread() = 0;
  virtual void WaitForIo() = 0;
  virtual void WatchSocket(int fd, std::uint16_t port) = 0;
  // The ports of the readable sockets, in the form of SocketWaiter::Ports.
  virtual std::uint64_t ReadablePorts() = 0;

  // ---- service thread, which runs the engine ----
  virtual void OnServiceThread() = 0;
  virtual void WaitForCommits() = 0;

  // ---- any thread ----
  virtual void WakeIo() = 0;
  virtual void WakeConsensus() = 0;
};

class AeronServiceHost {
 public:
  virtual ~AeronServiceHost() = default;

  // ---- service thread, which runs the engine ----
  // Loads the state at `position`; 0: the empty state.
  virtual bool LoadSnapshot(std::int64_t position) = 0;
  virtual void OnEntry(std::span<const std::byte> entry, std::int64_t position,
                       std::int64_t timestamp_ns) = 0;
  virtual void OnTerm(std::int64_t term, std::int64_t position, std::int32_t leader) = 0;
  virtual void OnIngressClosed(std::int64_t position) = 0;
  virtual int BackgroundWork() = 0;
  virtual bool TakeSnapshotAt(std::int64_t position) = 0;

  // ---- the thread that starts the node ----
  virtual bool HasSnapshot(std::int64_t position) = 0;
};

class AeronConsensusHost {
 public:
  virtual ~AeronConsensusHost() = default;

  // ---- the thread that starts the node ----
  // Blocks until it is known whether this node may take part in elections.
  virtual Admission AwaitAdmission() = 0;

  // ---- any thread ----
  virtual void Report(std::string_view text, bool is_fatal) = 0;
};

// The objects that Java calls. No call may throw.
// Threads: see the headings of the three interfaces.
struct AeronHost {
  AeronThreadHost* threads = nullptr;
  AeronServiceHost* service = nullptr;
  AeronConsensusHost* consensus = nullptr;
};

// Calls to Java. A process has only one node, because it has only one JVM.
// Threads: see Node.java.
class AeronNode {
 public:
  static constexpr std::int64_t kRefused = 0;
  static constexpr std::int64_t kBackPressured = -1;

  // Binds the JNI methods in both directions. The objects of `host` must outlive all Java threads
  // of the process. C++ positions are Aeron's positions plus `log_base`.
  [[nodiscard]] static Status Bind(const AeronHost& host, std::int64_t log_base);

  [[nodiscard]] static Status Start(const std::string& settings);
  // Runs through a leader takeover once, without affecting the real node (Rehearsal.java). Takes
  // about a second.
  // Threads: any; runs with the priority of the calling thread.
  [[nodiscard]] static Status Rehearse(const std::string& settings);
  // Runs one duty cycle of the consensus module. Returns its work count; -1: it has stopped.
  static int Duty(AeronBlock& block, AeronTurn turn);
  // Runs the media driver and the archive. Returns their work count.
  // Threads: the I/O thread.
  static int RunIo();
  // Call this instead of Duty while the consensus module must stay idle.
  static void Rest();
  // Returns a position in the ingress, or one of the constants.
  static std::int64_t Append(std::span<const std::byte> entry);
  static bool RequestSnapshot();
  // These three begin, record and abandon a member's own snapshot (OwnSnapshot.java).
  static void BeginOwnSnapshot();
  [[nodiscard]] static Status RecordOwnSnapshot();
  static void AbandonOwnSnapshot();
  // Removes the log's segments that end before `position`, and returns the log's new start. Blocks.
  // Threads: any.
  [[nodiscard]] static Result<std::int64_t> Purge(std::int64_t position);
  // Removes the records of snapshots before `position`, and compacts Aeron's lists. Blocks.
  // Threads: any, but never at the same time as Purge or CopyLog.
  [[nodiscard]] static Status Forget(std::int64_t position, bool drops_terms);
  // Copies the log up to `until` to `directory`/archive, and the record of the newest snapshot at
  // or before `snapshot_until` to `directory`/cluster. Returns that snapshot's position.
  // kUnavailable: try again later. Blocks.
  // Threads: any, but never at the same time as Purge.
  [[nodiscard]] static Result<std::int64_t> CopyLog(const std::string& directory,
                                                    std::int64_t until,
                                                    std::int64_t snapshot_until);
  // Stops the consensus module and the service. The driver keeps running to notify the others.
  static void Leave();
  // Call this after Leave. Stops the driver after `linger_ns`.
  static void Stop(std::int64_t linger_ns);
};

}  // namespace lockstep
