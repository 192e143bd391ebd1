// Reads the parameters of spot orders and order lists, and checks what the gateway can check.
//
// Errors are reported in the reader; after an error, the request must not be used. A missing client
// order id is generated from the request id, so that a duplicate request names the same order.
#pragma once

#include <cstdint>
#include <string_view>

#include "base/strong_id.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/order_request.h"

namespace lockstep {

enum class ListKind : std::uint8_t {
  kOldOco,  // the deprecated endpoint order/oco
  kOco,
  kOto,
  kOtoco,
  kOpo,  // like kOto and kOtoco, but the pending orders sell what the working order bought
  kOpoco,
};

// The results of these four reuse the strings of `spare`, so a caller can avoid allocations.
[[nodiscard]] PlaceRequest ReadPlace(ParameterReader& reader, const RequestId& id,
                                     PlaceRequest spare = {});
[[nodiscard]] CancelRequest ReadCancel(ParameterReader& reader, const RequestId& id,
                                       CancelRequest spare = {});
[[nodiscard]] AmendRequest ReadAmend(ParameterReader& reader, const RequestId& id,
                                     AmendRequest spare = {});
[[nodiscard]] CancelReplaceRequest ReadCancelReplace(ParameterReader& reader, const RequestId& id,
                                                     CancelReplaceRequest spare = {});
[[nodiscard]] PlaceListRequest ReadPlaceList(ParameterReader& reader, ListKind kind,
                                             const RequestId& id);
[[nodiscard]] CancelListRequest ReadCancelList(ParameterReader& reader, const RequestId& id);
// Reads orderListId, `client_id_name` or both; kOneOfParameters if neither is present.
[[nodiscard]] OrderListIds ReadOrderListIds(ParameterReader& reader,
                                            std::string_view client_id_name);

}  // namespace lockstep
