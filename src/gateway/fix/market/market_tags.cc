#include "gateway/fix/market/market_tags.h"

#include <string>

#include "gateway/fix/codec/extra_tags.h"
#include "gateway/fix/codec/instrument_tags.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {
namespace {

constexpr int kOtherBusinessReason = 0;

// An unknown symbol gets its own refusal later.
std::string WhyOtherMarket(const Fields& instrument, const ReferenceData& reference) {
  const SymbolInfo* const symbol = reference.FindSymbol(instrument.Text(tag::kSymbol));
  return symbol == nullptr && instrument.Has(tag::kSymbol) ? std::string()
                                                           : WhyOtherInstrument(instrument, symbol);
}

}  // namespace

bool WriteTagRefusal(MessageWriter& writer, const Message& request,
                     const ReferenceData& reference) {
  // Only market requests have one of these tags. Other types are refused as types.
  const bool is_served =
      request.Has(tag::kSubscriptionRequestType) || request.Has(tag::kSecurityListRequestType);
  if (writer.dialect() != Dialect::kStandard || !is_served || !HasExtraTags(request)) {
    return false;
  }
  const bool is_data_request = request.type() == MsgType::kMarketDataRequest;
  std::string why = WhyUnsupported(request);
  if (why.empty() && !is_data_request) {
    why = WhyOtherMarket(request, reference);
  }
  for (const Fields entry : request.Group(tag::kNoRelatedSym)) {
    if (why.empty()) {
      why = WhyOtherMarket(entry, reference);
    }
  }
  if (why.empty()) {
    return false;
  }
  if (is_data_request) {
    writer.Begin(MsgType::kMarketDataRequestReject)
        .Text(tag::kMdReqId, request.Text(tag::kMdReqId));
  } else {
    writer.Begin(MsgType::kBusinessMessageReject)
        .Text(tag::kRefSeqNum, request.Text(tag::kMsgSeqNum))
        .Text(tag::kRefMsgType, request.Text(tag::kMsgType))
        .Int(tag::kBusinessRejectReason, kOtherBusinessReason);
  }
  writer.Text(tag::kText, why + ".");
  return true;
}

}  // namespace lockstep::fix
