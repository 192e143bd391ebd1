#include "history/history_trail.h"

#include <array>

#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

template <class Codec, class... Fields>
std::uint64_t HashOfFields(Codec& event, Fields... fields) {
  const std::array values = {std::uint64_t{event.header().symbol()}, event.header().account(),
                             static_cast<std::uint64_t>(fields)...};
  return HashOfEntry(event.header().position(), event.header().timestampNs(),
                     std::as_bytes(std::span(values)));
}

}  // namespace

void HistoryTrail::Add(std::span<const std::byte> event) {
  switch (ReadMessageHeader(event).template_id) {
    case sbe::ExecutionReport::sbeTemplateId(): {
      auto report = Decode<sbe::ExecutionReport>(event);
      sum_ += HashOfFields(report, report.orderId(), report.price(), report.cumulativeQuantity(),
                           report.leavesQuantity());
      break;
    }
    case sbe::Trade::sbeTemplateId(): {
      auto trade = Decode<sbe::Trade>(event);
      sum_ += HashOfFields(trade, trade.tradeId(), trade.price(), trade.quantity());
      break;
    }
    case sbe::BatchEnd::sbeTemplateId():
      trail_.Record(Decode<sbe::BatchEnd>(event).position(), sum_);
      break;
    default:
      break;
  }
}

}  // namespace lockstep
