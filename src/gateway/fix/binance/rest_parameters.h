// Presents the fields of a FIX request as the parameters of the equivalent REST request.
//
// Lifetime: the parameters point into the message, which must have passed Validate.
// Cost: no allocation for up to 16 valid parameters.
#pragma once

#include <string_view>

#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "protocol/reference_data.h"

namespace lockstep::fix::binance {

class RestParameters {
 public:
  // Adds the symbol and the client order id, which every request has.
  RestParameters(const Fields& fields, const ReferenceData& reference);
  RestParameters(const RestParameters&) = delete;
  RestParameters& operator=(const RestParameters&) = delete;

  // An empty value or a missing field adds nothing.
  void Add(std::string_view name, std::string_view value);
  void AddField(std::string_view name, Tag field) { Add(name, fields_.Text(field)); }
  // Adds the fields of a new order. Fields that contradict each other fail the reader.
  void AddOrder();
  void AddCancelRestrictions();

  [[nodiscard]] ParameterReader& reader() { return reader_; }

 private:
  [[nodiscard]] std::string_view OrderTypeName();
  [[nodiscard]] std::string_view StopTypeName(bool has_limit);
  void AddTimeInForce();
  void AddPeg();
  void Require(Tag field, std::string_view name);

  const Fields& fields_;
  Parameters parameters_;
  ParameterReader reader_;
};

}  // namespace lockstep::fix::binance
