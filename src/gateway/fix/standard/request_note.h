// The note of an order request: all that a response needs from the request.
//
// Shape: a stored format, in the log and in history. Four bytes (type, side, scope, code) precede
// the seven strings in the order below. Each string has a length byte. A RequestTarget may follow.
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace lockstep::fix {

// Lower values belong to the notes of the session layer.
enum class RequestType : std::uint8_t {
  kNewOrder = 64,
  kCancel = 65,
  kReplace = 66,
  kMassCancel = 67,
  kStatus = 68,
  kMassStatus = 69,
};

// The values of OrdRejReason (103). The reasons of other responses derive from them.
enum class RefusalCode : std::uint8_t {
  kNone = 0,
  kUnknownSymbol = 1,
  kExchangeClosed = 2,
  kExceedsLimit = 3,
  kUnknownOrder = 5,
  kDuplicateOrder = 6,
  kStaleOrder = 8,
  kUnsupported = 11,
  kIncorrectQuantity = 13,
  kUnknownAccount = 15,
  kOther = 99,
};

// The ids with which history finds the order of a cancel, a replace or a status request.
struct RequestTarget {
  std::uint32_t symbol = 0;       // 0: this cluster has never had the symbol
  bool may_be_elsewhere = false;  // the order may be open where this request cannot see it
  std::uint64_t order_id = 0;     // from OrderID (37)
  std::string_view first_id{};  // from RequestChains; stored only without order_id, and if it fits
};

struct RequestNote {
  RequestType type = RequestType::kNewOrder;
  char side = 0;                          // Side (54); 0: none
  char scope = 0;                         // MassCancelRequestType (530)
  RefusalCode code = RefusalCode::kNone;  // set if the gateway refuses the request
  std::string_view id{};                  // ClOrdID (11) or MassStatusReqID (584)
  std::string_view other_id{};            // OrigClOrdID (41) or OrdStatusReqID (790)
  std::string_view symbol{};
  std::string_view quantity{};  // a new order's OrderQty (38) and Price (44), as sent
  std::string_view price{};
  std::string_view ended_order{};  // the bytes of an OrderSummary from history
  std::string_view text{};         // why the gateway refuses the request
  RequestTarget target{};
};

// Returns the size. `out` has 32 to 254 bytes; if too few, cuts the text and drops other strings.
std::size_t EncodeRequestNote(const RequestNote& note, std::span<std::byte> out);

// The strings point into `bytes`. Returns nothing for a note of another type, or a damaged one.
[[nodiscard]] std::optional<RequestNote> DecodeRequestNote(std::span<const std::byte> bytes);

}  // namespace lockstep::fix
