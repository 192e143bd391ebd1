// Reads the requests for lists of orders: which parameters they have, and what the gateway can check.
//
// As in order_request.h, errors are reported in the reader, and texts are owned.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/strong_id.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/order_request.h"

namespace lockstep {

enum class ListKind : std::uint8_t {
  kOldOco,  // order/oco
  kOco,
  kOto,
  kOtoco,
  kOpo,  // as the two before, but the others sell what the working order has bought
  kOpoco,
};

struct PlaceListRequest {
  const SymbolInfo* symbol = nullptr;
  std::optional<PlaceRequest> working;  // the others come in when it is filled
  std::vector<PlaceRequest> legs;       // of two, the first is the stop
  std::string client_id;                // of the list
  ResponseType response_type = ResponseType::kResult;
};

// A list, named by either id or by both.
struct ListName {
  std::uint64_t list_id = 0;
  std::string client_id;
};

struct CancelListRequest {
  const SymbolInfo* symbol = nullptr;
  ListName list;
  std::string client_order_id;  // of the cancel itself
};

[[nodiscard]] PlaceListRequest ReadPlaceList(ParameterReader& reader, ListKind kind,
                                             const RequestId& id);
[[nodiscard]] CancelListRequest ReadCancelList(ParameterReader& reader, const RequestId& id);
// orderListId or `client_id_name` or both; kOneOfParameters if neither is given.
[[nodiscard]] ListName ReadListName(ParameterReader& reader, std::string_view client_id_name);

}  // namespace lockstep
