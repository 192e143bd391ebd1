// A sub-account's ExecutionReport as the COPY event of a firm's drop copy.
//
// The event's `count` holds the symbol id, and its `note` the report's variable-length fields. Its
// `detail` holds the fixed fields, except some that FIX does not show, so that the event fits.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <span>

#include "base/limits.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"

namespace lockstep {

class ReportCopy {
  using Report = sbe::ExecutionReport;
  struct Range {
    std::size_t begin;
    std::size_t end;
    [[nodiscard]] constexpr std::size_t size() const { return end - begin; }
  };
  static constexpr std::array<Range, 3> kCopied = {
      {{Report::orderIdEncodingOffset(), Report::counterOrderIdEncodingOffset()},
       {Report::priceEncodingOffset(), Report::baseFreeEncodingOffset()},
       {Report::feeAssetEncodingOffset(), Report::tradeGroupEncodingOffset()}}};
  static constexpr std::size_t kDataAt = kMessageHeaderBytes + Report::sbeBlockLength();

 public:
  static constexpr std::size_t kDetailBytes = 124;

  // The result points into `report` and into this object.
  [[nodiscard]] SessionEvent Pack(std::span<const std::byte> report) {
    static_assert(kCopied[0].size() + kCopied[1].size() + kCopied[2].size() == kDetailBytes);
    std::byte* to = bytes_.data();
    for (const Range& range : kCopied) {
      to = std::copy_n(&report[kMessageHeaderBytes + range.begin], range.size(), to);
    }
    auto codec = Decode<Report>(report);
    return {.kind = SessionEventKind::COPY,
            .count = codec.header().symbol(),
            .note = report.subspan(kDataAt),
            .detail = std::span(bytes_).first(kDetailBytes),
            .sub_account = codec.header().account()};
  }

  // Requires a COPY event. The result points into this object.
  [[nodiscard]] std::span<const std::byte> Unpack(const SessionEvent& copy) {
    bytes_ = {};
    auto codec = Encode<Report>(bytes_.data(), bytes_.size());
    codec.header().timestampNs(copy.timestamp_ns).account(copy.sub_account).symbol(copy.count);
    const std::byte* from = copy.detail.data();
    for (const Range& range : kCopied) {
      std::copy_n(from, range.size(), &bytes_[kMessageHeaderBytes + range.begin]);
      from += range.size();
    }
    std::ranges::copy(copy.note, &bytes_[kDataAt]);
    return std::span(bytes_).first(kDataAt + copy.note.size());
  }

 private:
  alignas(8) std::array<std::byte, limits::kMaxEventBytes> bytes_{};
};

}  // namespace lockstep
