// Names every part of a data directory, and says which parts a restore replaces. A backup and a seed
// have the same layout. The names are a released format (docs/reference/formats).
#pragma once

#include <array>
#include <string>

namespace lockstep::data_part {

struct Part {
  const char* name;

  [[nodiscard]] std::string In(const std::string& directory) const {
    return directory + "/" + name;
  }
};

// ---- the log and what follows from it: a restore replaces all of these parts, or none ----

inline constexpr Part kArchive{"archive"};  // Aeron's recordings
inline constexpr Part kCluster{"cluster"};  // terms, votes, the cluster's id, a standby's log
inline constexpr Part kSnapshots{"snapshots"};
inline constexpr Part kHistory{"history"};
inline constexpr Part kLogBase{"log-base"};  // the position of the seed
inline constexpr Part kFirstRules{"first-rules"};
inline constexpr Part kSkippedEntries{"skipped-entries"};
inline constexpr Part kExecutedTo{"executed-to"};
inline constexpr Part kLossNote{"loss-note"};  // entries may be lost, so a timeline must begin

inline constexpr std::array kReplacedByRestore = {kArchive,        kCluster,    kSnapshots,
                                                  kHistory,        kLogBase,    kFirstRules,
                                                  kSkippedEntries, kExecutedTo, kLossNote};

// ---- the node's own parts, which a restore keeps ----

inline constexpr Part kJournal{"journal"};  // a standalone exchange's log; a restore refuses it
inline constexpr Part kLock{"lock"};
inline constexpr Part kContents{"contents"};  // the parts that must exist
inline constexpr Part kClock{"clock"};
inline constexpr Part kOriginal{"original"};  // tells the directory from its copies
inline constexpr Part kUnsynced{"unsynced"};  // the journal may not survive a power loss
inline constexpr Part kAbortedAt{"aborted-at"};
inline constexpr Part kAuditLog{"audit.log"};
inline constexpr Part kIncoming{"incoming"};  // a backup that is being installed
inline constexpr Part kOutgoing{"outgoing"};  // a backup that is being fetched
inline constexpr Part kHealRecord{"heal.json"};
inline constexpr Part kEvidence{"evidence"};  // a diverged node's old data
inline constexpr Part kOldSnapshots{"snapshots.old"};
inline constexpr Part kOldHistory{"history.old"};
inline constexpr Part kNewHistory{"history.new"};
inline constexpr Part kFence{"fence"};
inline constexpr Part kPredecessorFence{"predecessor-fence"};
inline constexpr Part kGrantedLease{"granted-lease"};
inline constexpr Part kLeaseWaived{"lease-waived"};
inline constexpr Part kOffsiteWaived{"offsite-waived"};
inline constexpr Part kStandbyStore{"standby-store"};  // the standby's `offsite_store`
inline constexpr Part kPromotion{"promotion.json"};
inline constexpr Part kPartitionMap{"partition-map"};
inline constexpr Part kCoordinatorStore{"coordinator.db"};
inline constexpr Part kAuth{"auth"};  // an embedded Auth service
inline constexpr Part kKeysCopy{"keys.copy"};
inline constexpr Part kRevokedKeys{"keys.revoked"};
inline constexpr Part kListenKeys{"listen-keys.sealed"};
// The settings may name another directory for these three.
inline constexpr Part kMasterKey{"master.key"};
inline constexpr Part kSealedKeys{"keys.sealed"};
inline constexpr Part kKeysLock{"keys.lock"};

}  // namespace lockstep::data_part
