// Reads and writes the records of a snapshot.
#pragma once

#include <cstddef>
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

inline Status Corrupt(const char* what) {
  return {StatusCode::kCorruption, std::string("engine snapshot: ") + what};
}

}  // namespace lockstep
