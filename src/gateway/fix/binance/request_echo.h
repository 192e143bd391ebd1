// Keeps a request's fields while its command is in flight, and writes the responses that repeat
// them. The engine's Reject has too few fields for FIX.
//
// Cost: no allocation for a usual single order or cancel.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "gateway/api/api_error.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"

namespace lockstep::fix::binance {

class RequestEcho {
 public:
  // Call once, with a trading request that has passed Validate.
  void Keep(const Message& request);

  [[nodiscard]] MsgType type() const { return type_; }
  // The ClOrdID for the reports of the orders that the request cancels; empty if it has none.
  [[nodiscard]] std::string_view CancelId() const;

  // Each of these begins a message and writes its body. For an XCN, WriteRefusal refuses the new
  // order, and WriteCancelReject the cancel.
  void WriteRefusal(MessageWriter& writer, const ApiError& error, std::int64_t now_ns) const;
  void WriteCancelReject(MessageWriter& writer, const ApiError& error) const;
  void WriteMassCancelReport(MessageWriter& writer, std::uint64_t canceled) const;

 private:
  // Empty if the request has fewer than `index` + 1 fields with the tag.
  [[nodiscard]] std::string_view Text(Tag wanted, std::size_t index = 0) const;
  void Repeat(MessageWriter& writer, std::initializer_list<Tag> tags) const;
  void WriteListRefusal(MessageWriter& writer, const ApiError& error, std::int64_t now_ns) const;

  MsgType type_ = MsgType::kNone;
  boost::container::small_vector<Field, 24> fields_;
  boost::container::small_vector<char, 320> bytes_;
};

}  // namespace lockstep::fix::binance
