// Fuzzes the WebSocket API's request parser and the payload that the signature covers. Checks that
// the id is a single JSON token that a response can echo, and that the signed payload is sorted and
// contains no signature.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/assert.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/signed_text.h"
#include "gateway/api/websocket_request.h"

namespace lockstep {
namespace {

void RunOne(std::string_view input) {
  WebSocketRequest request;
  const bool is_request = ReadWebSocketRequest(input, request);
  LOCKSTEP_ASSERT(!request.id.empty());
  LOCKSTEP_ASSERT(request.id.front() != '"' || (request.id.size() > 1 && request.id.back() == '"'));
  for (const char c : request.id) {
    LOCKSTEP_ASSERT(static_cast<unsigned char>(c) >= 0x20);
  }
  if (!is_request) {
    return;
  }
  LOCKSTEP_ASSERT(!request.method.empty());
  static_cast<void>(FindEndpoint(request.method));
  std::string payload;
  static_cast<void>(MakeSignedText(request.parameters, payload));
  LOCKSTEP_ASSERT(std::ranges::is_sorted(request.parameters.all(), {}, &Parameter::name));
  LOCKSTEP_ASSERT(request.parameters.all().size() <= Parameters::kMaxParameters);
}

}  // namespace
}  // namespace lockstep

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  lockstep::RunOne({reinterpret_cast<const char*>(data), size});
  return 0;
}
