// The row that holds a single number.
#include <array>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/status.h"
#include "history/records/history_records.h"
#include "history/records/record_bytes.h"

namespace lockstep {
namespace {

struct NumberRecord {
  std::uint8_t version;
  std::array<std::uint8_t, 7> reserved;
  std::uint64_t number;
};
static_assert(sizeof(NumberRecord) == 16);

}  // namespace

void EncodeNumber(std::uint64_t number, std::string& out) {
  PutRecord(NumberRecord{.version = kHistoryRecordVersion, .reserved = {}, .number = number}, out);
}

Status DecodeNumber(std::string_view bytes, std::uint64_t& number) {
  NumberRecord record{};
  Status status = ReadRecord(bytes, record);
  if (status.ok()) {
    number = record.number;
  }
  return status;
}

}  // namespace lockstep
