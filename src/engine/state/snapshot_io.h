// Reads and writes the records of a snapshot.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <type_traits>

#include "base/state_machine.h"
#include "base/status.h"

namespace lockstep {

template <class T>
std::span<const std::byte> BytesOf(const T& record) {
  return std::as_bytes(std::span<const T, 1>(&record, 1));
}

template <class T>
[[nodiscard]] bool WriteRecord(SnapshotWriter& writer, const T& record) {
  static_assert(std::has_unique_object_representations_v<T>, "padding would reach the snapshot");
  return writer.Write(BytesOf(record));
}

template <class T>
Status ReadRecord(SnapshotReader& reader, T& record) {
  return reader.Read(std::as_writable_bytes(std::span<T, 1>(&record, 1)));
}

// Reads `count` records and passes each one to `load`, which returns a Status. Stops at an error.
template <class Record, class Load>
Status ReadEach(SnapshotReader& reader, std::uint64_t count, Load&& load) {
  for (std::uint64_t i = 0; i < count; ++i) {
    Record record{};
    LOCKSTEP_RETURN_IF_ERROR(ReadRecord(reader, record));
    LOCKSTEP_RETURN_IF_ERROR(load(record));
  }
  return Status::Ok();
}

// Reads a record that follows another one only if `is_present`.
template <class Record>
Status ReadOptional(SnapshotReader& reader, bool is_present, Record& record) {
  return is_present ? ReadRecord(reader, record) : Status::Ok();
}

inline Status Corrupt(const char* what) {
  return {StatusCode::kCorruption, std::string("engine snapshot: ") + what};
}

}  // namespace lockstep
