// Copies a fixed record to and from the bytes of a row, and checks its version and size.
#pragma once

#include <bit>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>
#include <type_traits>

#include "base/status.h"
#include "history/records/history_records.h"

namespace lockstep {

static_assert(std::endian::native == std::endian::little);

inline constexpr std::uint8_t kBuyerFlag = 1;  // in a fill: this side; in a trade: the taker
inline constexpr std::uint8_t kMakerFlag = 2;

template <class Record>
void PutRecord(const Record& record, std::string& out) {
  static_assert(std::is_trivially_copyable_v<Record> &&
                std::has_unique_object_representations_v<Record>);
  out.assign(reinterpret_cast<const char*>(&record), sizeof(record));
}

// Reads the record at the start of `bytes`; does not check what follows it.
template <class Record>
Status ReadRecordStart(std::string_view bytes, Record& record) {
  if (bytes.empty()) {
    return {StatusCode::kCorruption, "history: an empty row"};
  }
  const auto version = static_cast<std::uint8_t>(bytes.front());
  if (version != kHistoryRecordVersion) {
    return {StatusCode::kUnimplemented, "history: a row of version " + std::to_string(version) +
                                            "; this build reads version " +
                                            std::to_string(kHistoryRecordVersion)};
  }
  if (bytes.size() < sizeof(Record)) {
    return {StatusCode::kCorruption, "history: a row of " + std::to_string(bytes.size()) +
                                         " bytes where " + std::to_string(sizeof(Record)) +
                                         " are needed"};
  }
  std::memcpy(&record, bytes.data(), sizeof(Record));
  return Status::Ok();
}

template <class Record>
Status ReadRecord(std::string_view bytes, Record& record) {
  Status status = ReadRecordStart(bytes, record);
  if (status.ok() && bytes.size() != sizeof(Record)) {
    return {StatusCode::kCorruption, "history: a row of " + std::to_string(bytes.size()) +
                                         " bytes where there should be " +
                                         std::to_string(sizeof(Record))};
  }
  return status;
}

}  // namespace lockstep
