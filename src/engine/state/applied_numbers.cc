#include "engine/state/applied_numbers.h"

#include <algorithm>
#include <span>

#include "engine/memory/hash.h"
#include "engine/state/snapshot_io.h"

namespace lockstep {
namespace {

// The entries of a ring that are in use.
template <class Ring>
auto UsedOf(Ring& ring) {
  return std::span(ring.applied)
      .first(std::min<std::uint64_t>(ring.counts.added, AppliedNumbers::kRemembered));
}

}  // namespace

void AppliedNumbers::Add(std::uint32_t source, std::uint64_t last_number,
                         const NumberedAmount& applied) {
  digest_ -= DigestOf(source);
  Ring& ring = rings_[source];
  NumberedAmount& place = ring.applied[ring.counts.added % kRemembered];
  if (ring.counts.added == 0) {
    ring.counts.forgotten = last_number;  // older rules recorded nothing
  } else if (ring.counts.added >= kRemembered) {
    ring.counts.forgotten = place.number;
  }
  place = applied;
  ++ring.counts.added;
  digest_ += DigestOf(source);
}

AppliedNumbers::Resolution AppliedNumbers::ResolutionOf(std::uint32_t source,
                                                        const NumberedAmount& asked) const {
  const Ring& ring = rings_[source];
  if (std::ranges::count(UsedOf(ring), asked) != 0) {
    return Resolution::kApplied;
  }
  return ring.counts.added == 0 || asked.number <= ring.counts.forgotten
             ? Resolution::kUnknown
             : Resolution::kNeverApplied;
}

std::uint64_t AppliedNumbers::DigestOf(std::uint32_t source) const {
  const Ring& ring = rings_[source];
  std::uint64_t digest = ring.counts.added == 0 ? 0 : Mix(source, ring.counts.forgotten);
  for (const NumberedAmount& one : UsedOf(ring)) {
    digest += Mix(Mix(source, one.number), std::uint64_t{one.account} << 32U | one.asset,
                  static_cast<std::uint64_t>(one.amount));
  }
  return digest;
}

bool AppliedNumbers::Write(SnapshotWriter& writer, std::uint32_t sources) const {
  return std::ranges::all_of(std::span(rings_, sources), [&](const Ring& ring) {
    return WriteRecord(writer, ring.counts) &&
           (ring.counts.added == 0 || writer.Write(std::as_bytes(UsedOf(ring))));
  });
}

Status AppliedNumbers::Read(SnapshotReader& reader, std::uint32_t sources) {
  for (std::uint32_t source = 0; source < sources; ++source) {
    Ring& ring = rings_[source];
    Status status = ReadRecord(reader, ring.counts);
    if (status.ok() && ring.counts.added != 0) {
      status = reader.Read(std::as_writable_bytes(UsedOf(ring)));
    }
    if (!status.ok()) {
      return status;
    }
    digest_ += DigestOf(source);
  }
  return Status::Ok();
}

}  // namespace lockstep
