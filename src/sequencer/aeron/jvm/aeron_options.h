// Settings of the Aeron sequencer: one member of a cluster of 1, 3 or 5.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/threads/thread_kind.h"
#include "sequencer/aeron/jvm/admission.h"
#include "sequencer/aeron/jvm/java_machine.h"
#include "sequencer/snapshot_gate.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

// How many ports a member uses, starting at its base port. Only other members need to reach them.
inline constexpr std::uint16_t kAeronPortsPerMember = 6;

// Size of the frame header and session header that Aeron writes before an entry.
inline constexpr std::size_t kAeronHeaderBytes = 64;

struct AeronMember {
  std::int32_t id = 0;
  // Name or address at which the other members reach this one.
  std::string host;
  // The first of kAeronPortsPerMember UDP ports: archive, ingress (no other member uses it),
  // consensus, log, catch-up, spare.
  std::uint16_t base_port = 0;
};

// With the defaults, another node takes over within half a second.
struct AeronTimeouts {
  // A follower starts an election if it receives nothing from its leader for this long.
  std::int64_t heartbeat_timeout_ns = 150'000'000;
  std::int64_t heartbeat_interval_ns = 15'000'000;
  // If a member is missing, a candidate always waits this long.
  std::int64_t election_timeout_ns = 30'000'000;
  std::int64_t election_status_ns = 5'000'000;
  // Members become candidates one after another, this far apart, starting with the member after the
  // last leader in the list. The step must exceed the one-way network latency. The longer step
  // applies when all members start at the same time.
  std::int64_t nomination_step_ns = 40'000'000;
  std::int64_t nomination_step_at_start_ns = 400'000'000;
  // How long a starting node waits for missing members; at least twice the heartbeat timeout.
  std::int64_t canvass_timeout_ns = 2'000'000'000;
  std::int64_t session_timeout_ns = 10'000'000'000;
  std::int64_t driver_timer_ns = 10'000'000;
  std::int64_t driver_status_ns = 100'000'000;
  std::int64_t driver_receiver_ns = 2'000'000'000;
};

// The cores for the threads that process an order. A pinned thread never sleeps. Threads that are
// pinned to the same core take turns.
struct AeronCores {
  int driver = kNoCore;  // media driver and archive; kNoCore: on the consensus module's thread
  int consensus = kNoCore;
  int engine = kNoCore;
};

struct AeronOptions {
  std::int32_t member = 0;
  // All members, in the same order on every node. Their ids are 0, 1, 2….
  std::vector<AeronMember> members;
  // The data directory; `lock`, `archive/`, `cluster/` and `snapshots/` are created in it.
  std::string directory;
  // The directory for the media driver's shared memory, which is created at each start. Empty: a
  // directory below /dev/shm whose name is derived from the data directory.
  std::string driver_directory;
  AeronTimeouts timeouts;
  // Size of the datagrams between members; a multiple of 32. Before rules 10, the max entry is
  // kAeronHeaderBytes smaller, so that an entry is never fragmented.
  std::size_t mtu = 8'192;
  std::size_t log_term_bytes = std::size_t{16} << 20U;
  std::size_t segment_bytes = std::size_t{64} << 20U;
  std::size_t ipc_term_bytes = std::size_t{8} << 20U;
  // 0: an entry is acknowledged when a majority has recorded it, and survives kill -9 of all nodes
  // or the loss of a minority. 1: they also sync it, so it survives a power loss on all nodes.
  int file_sync_level = 0;
  // The leader requests a snapshot on all nodes when the log has grown by this size since the last
  // one, or has grown at all and this time has passed.
  std::int64_t snapshot_log_bytes = std::int64_t{1} << 30;
  std::int64_t snapshot_interval_ns = 600'000'000'000;
  // The position of an entry to skip; -1: none. An operator sets the same value on all nodes if an
  // entry crashes every node.
  std::int64_t skip_entry = -1;
  // Like skip_entry, but all markets halt in place of the entry.
  std::int64_t halt_at_entry = -1;
  // How long startup waits for the directory lock.
  std::int64_t lock_wait_ns = 3'000'000'000;
  bool caller_holds_lock = false;  // the sequencer then takes none
  AeronCores cores;
  // The max sleep of an idle thread that is not pinned to a core:
  std::int64_t idle_ns = 65'000'000;         // the consensus module
  std::int64_t io_idle_ns = 8'000'000;       // driver and archive, while starting or stopping
  std::int64_t engine_idle_ns = 60'000'000;  // the engine
  // The max sleep of all three during an election or a snapshot, which consist of many small steps.
  std::int64_t election_idle_ns = 500'000;
  // The max sleep during a process's first election, when other nodes that start on the same
  // machine need the cores.
  std::int64_t start_idle_ns = 2'000'000;
  // `jars` begins with lockstep-aeron.jar, then aeron-all.
  JavaMachineOptions java;
  // Must outlive the sequencer.
  const Clock* clock = nullptr;
  DurabilityGate snapshot_gate;
  // Called during Recover with the end of the recorded log. Returns when it is known whether this
  // node may take part in elections. Unset: it may take part immediately.
  std::function<Admission(std::int64_t recorded_position)> await_admission;
  // Whether this node may take part now. Called later, on the sequencer thread; must not block.
  // Unset: always.
  std::function<bool(std::int64_t recorded_position)> may_take_part;
  // Called when a log entry or one of Aeron's files on this node is damaged. Nothing damaged has
  // been executed, and the process exits when this function returns. `why` gives the location and
  // the kind of damage. Called on any thread.
  std::function<void(const std::string& why)> on_damaged_log;
  // Called on any thread when only a new process can continue. The process exits if this returns.
  std::function<void()> restart;
  // Unset: writes a line to stderr.
  WarningHandler warn;
};

}  // namespace lockstep
