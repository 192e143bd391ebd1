// Finds the bytes that a client has signed in the request as it was sent.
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
  // The signed text is these parts one after the other; they are views into the request.
  static constexpr std::size_t kMaxParts = 6;
  std::array<std::string_view, kMaxParts> parts;
  std::string_view signature;  // as sent, undecoded; empty: none
  std::string_view api_key;    // of the pair after the signature; empty: none
};

// Uses the first `signature` pair; one in the query is preferred to one in the body.
[[nodiscard]] SignedText FindSignedText(std::string_view query, std::string_view body);

// Writes the signed text of a WebSocket API request into `payload`, which must live as long as the
// result. Sorts `parameters`.
[[nodiscard]] SignedText MakeSignedText(Parameters& parameters, std::string& payload);

}  // namespace lockstep
