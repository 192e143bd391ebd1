// Reads and writes the records of a snapshot.
#pragma once

#include <cstddef>
#include <span>
#include <string>

#include "base/state_machine.h"
#include "base/status.h"

namespace lockstep {

template <class T>
std::span<const std::byte> BytesOf(const T& record) {
  return std::as_bytes(std::span<const T, 1>(&record, 1));
}

template <class T>
Status ReadRecord(SnapshotReader& reader, T& record) {
  return reader.Read(std::as_writable_bytes(std::span<T, 1>(&record, 1)));
}

inline Status Corrupt(const char* what) {
  return {StatusCode::kCorruption, std::string("engine snapshot: ") + what};
}

}  // namespace lockstep
