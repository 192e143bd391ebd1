// Parses one HTTP/1 response into its status, headers and body. Does no I/O.
//
// The result does not depend on how the bytes are split. The caller may consume the body while more
// of it arrives (an etcd watch never ends). Interim responses (1xx) other than 101 are skipped.
// Bounds: kMaxHeadBytes each for the head, a chunk's size line and the trailer; `max_body_bytes` for
// the buffered body. The parser fails at the first byte that exceeds a bound.
//
// This is not Beast's parser, because the SDK links this file: Beast's inline functions would clash
// with a client's own version of Boost. Beast 1.81 also rejects a status line without a reason.
//
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "net/http_request.h"

namespace lockstep {

class HttpResponseParser {
 public:
  enum class State : std::uint8_t { kNeedsMore, kComplete, kBad };

  static constexpr std::size_t kMaxHeadBytes = std::size_t{16} << 10U;
  static constexpr std::size_t kMaxBodyBytes = std::size_t{64} << 20U;

  // `is_head_request`: the request's method was HEAD, so no body follows the headers.
  explicit HttpResponseParser(bool is_head_request = false,
                              std::size_t max_body_bytes = kMaxBodyBytes)
      : max_body_bytes_(max_body_bytes), is_head_request_(is_head_request) {}

  // Returns the number of bytes consumed: all of them, unless the response ends or is invalid.
  std::size_t Feed(std::string_view bytes);
  // Call when the server closes the connection. Completes a response that has no length.
  void End();

  [[nodiscard]] State state() const;
  // In state kBad: a readable description of the error.
  [[nodiscard]] const std::string& error() const { return error_; }

  // Whether any part of the response has arrived.
  [[nodiscard]] bool has_begun() const { return has_begun_; }
  // Whether the status and all headers have arrived.
  [[nodiscard]] bool has_head() const { return part_ >= Part::kBody && part_ <= Part::kDone; }
  [[nodiscard]] unsigned status() const { return status_; }
  [[nodiscard]] HttpHeaders& headers() { return headers_; }
  // Returns the first header with this name, or an empty string.
  [[nodiscard]] std::string_view Header(std::string_view name) const;
  // The body received so far. The caller may erase what it has consumed.
  [[nodiscard]] std::string& body() { return body_; }
  // In state kComplete: whether the server accepts another request on this connection.
  [[nodiscard]] bool keeps_connection() const { return keeps_connection_; }

 private:
  // In wire order.
  enum class Part : std::uint8_t {
    kStatusLine,
    kHeaders,
    kBody,  // with a Content-Length
    kBodyToEnd,
    kChunkSize,
    kChunk,
    kChunkEnd,
    kTrailer,
    kDone,
    kBad,
  };

  [[nodiscard]] std::size_t ConsumeLine(std::string_view bytes);
  [[nodiscard]] std::size_t ConsumeBody(std::string_view bytes);
  void OnLine(std::string_view line);
  void OnStatusLine(std::string_view line);
  void OnHeader(std::string_view line);
  void OnHeadersEnd();
  void OnChunkSize(std::string_view line);
  void Fail(std::string why);

  const std::size_t max_body_bytes_;
  const bool is_head_request_;
  Part part_ = Part::kStatusLine;
  bool has_begun_ = false;
  bool keeps_connection_ = false;
  unsigned status_ = 0;
  HttpHeaders headers_;
  std::string body_;
  std::string line_;            // the incomplete current line
  std::size_t head_bytes_ = 0;  // see kMaxHeadBytes
  std::uint64_t left_ = 0;      // bytes left in the body or chunk
  std::string error_;
};

// Returns the first header with this name, or an empty string.
[[nodiscard]] std::string_view FindHeader(const HttpHeaders& headers, std::string_view name);

}  // namespace lockstep
