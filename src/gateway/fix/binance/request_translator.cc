#include "gateway/fix/binance/request_translator.h"

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "client/routing/partition_view.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/spot/order_parameters.h"
#include "gateway/fix/binance/list_request.h"
#include "gateway/fix/binance/rest_parameters.h"

namespace lockstep::fix::binance {
namespace {

constexpr int kAllowFailure = 2;  // OrderCancelRequestAndNewOrderSingleMode

std::optional<ApiError> CheckOwner(const PartitionView& partition, std::string_view symbol) {
  const PartitionView::Found found = partition.Find(symbol);
  switch (found.place) {
    case PartitionView::Place::kHere:
      return std::nullopt;
    case PartitionView::Place::kNowhere:
      return MakeError(ErrorKind::kInvalidSymbol);
    case PartitionView::Place::kNoMap:
      return MakeError(ErrorKind::kOwnerUnknown);
    case PartitionView::Place::kElsewhere:
      break;
  }
  // The partition map has no FIX addresses.
  std::string owner = "cluster " + found.cluster->name + " (REST:";
  for (const auto& node : found.cluster->nodes) {
    owner += " " + node.rest;
  }
  return MakeError(ErrorKind::kOtherCluster, symbol, owner + ")");
}

// A request must not be encoded after its reader has failed.
ApiResult<CommandBytes> UnlessFailed(const ParameterReader& reader, const auto& encode) {
  if (reader.failed()) {
    return std::unexpected(*reader.error());
  }
  return encode();
}

}  // namespace

bool IsTradingRequest(MsgType type) {
  return type == MsgType::kNewOrderSingle || type == MsgType::kOrderCancelRequest ||
         type == MsgType::kCancelAndNewOrder || type == MsgType::kOrderAmendRequest ||
         type == MsgType::kOrderMassCancelRequest || type == MsgType::kNewOrderList;
}

ApiResult<CommandBytes> RequestTranslator::Translate(const Message& message, const RequestId& id) {
  if (partition_ != nullptr) {
    if (auto error = CheckOwner(*partition_, message.Text(tag::kSymbol))) {
      return std::unexpected(std::move(*error));
    }
  }
  RestParameters parameters(message, reference_);
  ParameterReader& reader = parameters.reader();
  switch (message.type()) {
    case MsgType::kNewOrderSingle:
      parameters.AddOrder();
      last_.place = ReadPlace(reader, id, std::move(last_.place));
      return UnlessFailed(reader, [&] { return CommandBytes::Place(last_.place, id); });
    case MsgType::kOrderCancelRequest:
      return TranslateCancel(parameters, id);
    case MsgType::kCancelAndNewOrder:
      return TranslateCancelAndNew(message, parameters, id);
    case MsgType::kOrderAmendRequest:
      return TranslateAmend(parameters, id);
    case MsgType::kOrderMassCancelRequest: {
      const SymbolInfo* const symbol = reader.Symbol();
      reader.ClientOrderId("newClientOrderId");
      return UnlessFailed(reader,
                          [&] { return CommandBytes::CancelAll(symbol->id, sbe::Side::NONE, id); });
    }
    default: {
      const auto list = ReadListRequest(message, reference_);
      if (!list) {
        return std::unexpected(list.error());
      }
      return CommandBytes::PlaceList(*list, id);
    }
  }
}

ApiResult<CommandBytes> RequestTranslator::TranslateCancel(RestParameters& parameters,
                                                           const RequestId& id) {
  parameters.AddField("orderId", tag::kOrderId);
  parameters.AddField("origClientOrderId", tag::kOrigClOrdId);
  parameters.AddField("orderListId", tag::kListId);
  parameters.AddField("listClientOrderId", tag::kOrigClListId);
  parameters.AddCancelRestrictions();
  ParameterReader& reader = parameters.reader();
  if (reader.Has("orderListId") || reader.Has("listClientOrderId")) {
    const CancelListRequest request = ReadCancelList(reader, id);
    reader.Forbid("orderId");
    reader.Forbid("origClientOrderId");
    reader.Forbid("cancelRestrictions");
    return UnlessFailed(reader, [&] { return CommandBytes::CancelList(request, id); });
  }
  last_.cancel = ReadCancel(reader, id, std::move(last_.cancel));
  return UnlessFailed(reader, [&] { return CommandBytes::Cancel(last_.cancel, id); });
}

ApiResult<CommandBytes> RequestTranslator::TranslateAmend(RestParameters& parameters,
                                                          const RequestId& id) {
  parameters.AddField("orderId", tag::kOrderId);
  parameters.AddField("origClientOrderId", tag::kOrigClOrdId);
  parameters.AddField("newQty", tag::kOrderQty);
  amend_ = ReadAmend(parameters.reader(), id, std::move(amend_));
  return UnlessFailed(parameters.reader(), [&] { return CommandBytes::Amend(amend_, id); });
}

ApiResult<CommandBytes> RequestTranslator::TranslateCancelAndNew(const Message& message,
                                                                 RestParameters& parameters,
                                                                 const RequestId& id) {
  parameters.AddOrder();
  parameters.Add("cancelReplaceMode", message.Int(tag::kCancelReplaceMode) == kAllowFailure
                                          ? "ALLOW_FAILURE"
                                          : "STOP_ON_FAILURE");
  parameters.AddField("cancelOrderId", tag::kOrderId);
  parameters.AddField("cancelOrigClientOrderId", tag::kOrigClOrdId);
  parameters.AddField("cancelNewClientOrderId", tag::kCancelClOrdId);
  parameters.AddCancelRestrictions();
  last_ = ReadCancelReplace(parameters.reader(), id, std::move(last_));
  return UnlessFailed(parameters.reader(), [&] { return CommandBytes::CancelReplace(last_, id); });
}

}  // namespace lockstep::fix::binance
