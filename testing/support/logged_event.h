// Lets a checker compare an event from a gateway with the same event from another source.
#pragma once

#include <cstddef>
#include <span>

#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/entry.h"
#include "protocol/shape.h"
#include "protocol/trailing_record.h"

namespace lockstep::testing_support {

// Removes the length byte of a report's empty terms. The engine omits that byte, and so do the
// gateways of releases up to 0.3.
inline std::span<const std::byte> WithoutEmptyTerms(std::span<const std::byte> event) {
  const bool has_terms =
      ReadMessageHeader(event).template_id == sbe::ExecutionReport::sbeTemplateId() &&
      CheckShape(event, ShapeOf<sbe::ExecutionReport>(3)) == ShapeError::kNone;
  return has_terms && TrailingField(event, 2).empty() ? event.first(event.size() - 1) : event;
}

}  // namespace lockstep::testing_support
