// The requests of a LogStore and the responses of a node: docs/reference/formats/records.md.
//
// Both are sealed with a key derived from the members' secret. A response decrypts only with its
// request's challenge. To stop later replays, a request needs a recent ticket: the node's clock.
// Threads: pure functions.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "auth/crypto/master_key.h"
#include "engine/state/record_terms.h"

namespace lockstep {

inline constexpr char kRecordsPath[] = "/cluster/v1/records";
// The part of a batch in one request. The HTTP port takes bodies of 64 KiB.
inline constexpr std::size_t kUploadBytes = std::size_t{48} << 10U;

struct RecordRequest {
  enum class Kind : std::uint8_t {
    kPoint,    // checks `point`, and the funds of the uint64 account ids in `bytes`
    kRead,     // `name`, unless the client has its `point.version`
    kList,     // the prefix `name`, after the name in `bytes`
    kChanged,  // the prefix `name`, after `point.version`
    kCommit,   // `bytes` begin at `start` of the batch `point.commit`, which has `count` bytes
  };

  Kind kind = Kind::kPoint;
  RecordService service = RecordService::kAuth;
  std::array<std::byte, 16> challenge = {};
  std::uint64_t ticket = 0;
  std::uint64_t server = 0;  // for a commit, as in RecordWrite
  StorePoint point = {};
  std::uint32_t start = 0;
  std::uint32_t count = 0;  // for a list, the max number of records
  std::string name = {};
  std::string bytes = {};
};

struct RecordResponse {
  enum class Kind : std::uint8_t {
    kServed,
    kNotLeading,
    kOldRules,
    kRepeat,  // with this response's ticket
  };

  Kind kind = Kind::kServed;
  BatchOutcome outcome = BatchOutcome::kUnknown;
  bool was_at = false;
  bool has_forgotten = false;
  bool may_lack_revocations = false;
  std::uint64_t ticket = 0;
  std::uint64_t timeline = 0;
  std::uint64_t server = 0;
  StorePoint last = {};
  // For a list, the version of the last record examined, or 0 at the end. For a commit, how many
  // bytes of the batch the node has. For a point, RecordStore::Room.
  std::uint64_t next = 0;
  // Writes as in record_batch.h, with the records' versions. For a point, the id of the first
  // account that has funds; an older node leaves it empty.
  std::string records = {};
};

[[nodiscard]] MasterKey RecordSecret(const MasterKey& members_secret);

[[nodiscard]] std::string SealRecordRequest(const MasterKey& secret, const RecordRequest& request);
[[nodiscard]] std::string SealRecordResponse(const MasterKey& secret, const RecordRequest& request,
                                             const RecordResponse& response);
// Both return nullopt for bytes that are malformed or sealed otherwise.
[[nodiscard]] std::optional<RecordRequest> UnsealRecordRequest(const MasterKey& secret,
                                                               std::string_view sealed);
[[nodiscard]] std::optional<RecordResponse> UnsealRecordResponse(const MasterKey& secret,
                                                                 const RecordRequest& request,
                                                                 std::string_view sealed);

}  // namespace lockstep
