#include "gateway/binance/spot/cancel_all_response.h"

#include <cstddef>
#include <map>
#include <new>
#include <utility>
#include <vector>

#include "gateway/binance/common/generated_order_id.h"
#include "gateway/binance/common/long_responses.h"
#include "gateway/binance/spot/order_json.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

ApiResponse CancelAllResponse::operator()(const CommandOutcome& part) {
  if (part.WasRejected()) {
    return ErrorResponse(MakeError(part.rejects.front(), RejectedAction::kCancel));
  }
  if (!part.cancelled.empty()) {
    Append(part);
  }
  if (!part.EndsCancelAll()) {
    return {};
  }
  // The list is too long, or an earlier attempt has received its first parts.
  if (part.cancelled_count && *part.cancelled_count != listed_) {
    return CancelledWithoutList(*part.cancelled_count);
  }
  if (part.replayed && std::cmp_not_equal(part.replayed->cumulative_quantity, listed_)) {
    return ErrorResponse(MakeError(ErrorKind::kUnexpectedResponse));  // history is incomplete
  }
  if (listed_ == 0) {
    return ErrorResponse(MakeError(sbe::RejectReason::NO_OPEN_ORDERS, RejectedAction::kCancel));
  }
  return {.body = std::move(list_)};
}

void CancelAllResponse::Append(const CommandOutcome& part) {
  std::string array = ToJsonArray(part);
  const std::size_t bytes = list_.size() + array.size();
  if (bytes > kMaxCancelListBytes) {
    return;
  }
  if (list_.empty()) {
    list_ = std::move(array);
  } else {
    if (bytes > kMaxCopiedResponseBytes) {
      try {
        list_.reserve(kMaxCancelListBytes);  // only address space, until it is written
      } catch (const std::bad_alloc&) {
        return;
      }
    }
    list_.back() = ',';
    list_.append(array, 1);
  }
  listed_ += part.cancelled.size();
}

std::string CancelAllResponse::ToJsonArray(const CommandOutcome& part) const {
  std::string array;
  JsonWriter json(array, style_.microseconds);
  const auto write = [&](const StoredOrder& order) {
    WriteCancelled(json, order, GenerateClientOrderId(id_, order.order_id.value()),
                   style_.reference);
  };
  std::map<std::uint64_t, std::vector<const StoredOrder*>> legs;  // by list id
  json.BeginArray();
  for (const StoredOrder& order : part.cancelled) {
    if (order.attributes.list_id == 0) {
      write(order);
    } else {
      legs[order.attributes.list_id].push_back(&order);
    }
  }
  for (const StoredOrderList& list : part.ended_lists) {
    WriteOrderList(json, list, style_.reference, [&] {
      for (const StoredOrder* const leg : legs[list.list_id]) {
        write(*leg);
      }
    });
  }
  json.EndArray();
  return array;
}

}  // namespace lockstep
