// Extracts the bytes that a client signed from the raw request.
//
//   REST           query string, then body, raw, without the `signature` pair, and without an
//                  `apiKey` pair that follows it in the same text
//   WebSocket API  the parameters sorted by name, k=v joined with '&', raw UTF-8, no `signature`
#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "gateway/api/parameters.h"

namespace lockstep {

struct SignedText {
  // The signed text is the concatenation of these views into the request.
  static constexpr std::size_t kMaxParts = 6;
  std::array<std::string_view, kMaxParts> parts;
  std::string_view signature;  // as sent, undecoded; empty: none
  std::string_view api_key;    // from an `apiKey` pair after the signature; empty: none
};

// Uses the first `signature` pair. The query string takes precedence over the body.
[[nodiscard]] SignedText FindSignedText(std::string_view query, std::string_view body);

// Writes the signed text of a WebSocket API request into `payload`, which must outlive the result.
// Sorts `parameters`.
[[nodiscard]] SignedText MakeSignedText(Parameters& parameters, std::string& payload);

}  // namespace lockstep
