// The bytes of one HTTP/1 response in, its status, headers and body out. No I/O.
//
// Bytes may be cut anywhere: the result is the same. A body may be used in parts while more of it
// arrives (etcd's watch never ends). Interim responses (1xx) are skipped, 101 excepted.
// Bounds: kMaxHeadBytes for the status line with the headers, for the line of a chunk, and for the
// trailer; `max_body_bytes` for the body that is held. A response that exceeds a bound is refused
// with the byte that exceeds it.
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

  // `responses_head`: the request's method was HEAD, so that no body follows the headers.
  explicit HttpResponseParser(bool responses_head = false,
                              std::size_t max_body_bytes = kMaxBodyBytes)
      : max_body_bytes_(max_body_bytes), responses_head_(responses_head) {}

  // Returns how many bytes belong to the response: all, unless it ends or is refused before.
  std::size_t Feed(std::string_view bytes);
  // The server has closed the connection. Completes a response whose end is the connection's end.
  void End();

  [[nodiscard]] State state() const;
  // kBad: why, for a person.
  [[nodiscard]] const std::string& error() const { return error_; }

  // A part of the response has arrived.
  [[nodiscard]] bool has_begun() const { return has_begun_; }
  // Status and headers have arrived.
  [[nodiscard]] bool has_head() const { return part_ >= Part::kBody && part_ <= Part::kDone; }
  [[nodiscard]] unsigned status() const { return status_; }
  [[nodiscard]] HttpHeaders& headers() { return headers_; }
  // The first value of that name; empty: none.
  [[nodiscard]] std::string_view Header(std::string_view name) const;
  // What has arrived of the body. The caller may erase what it has used.
  [[nodiscard]] std::string& body() { return body_; }
  // kComplete: the server accepts another request on this connection.
  [[nodiscard]] bool keeps_connection() const { return keeps_connection_; }

 private:
  // In the order in which they come.
  enum class Part : std::uint8_t {
    kStatusLine,
    kHeaders,
    kBody,  // of a known length
    kBodyToEnd,
    kChunkSize,
    kChunk,
    kChunkEnd,
    kTrailer,
    kDone,
    kBad,
  };

  [[nodiscard]] std::size_t TakeLine(std::string_view bytes);
  [[nodiscard]] std::size_t TakeBody(std::string_view bytes);
  void OnLine(std::string_view line);
  void OnStatusLine(std::string_view line);
  void OnHeader(std::string_view line);
  void OnHeadersEnd();
  void OnChunkSize(std::string_view line);
  void Fail(std::string why);

  const std::size_t max_body_bytes_;
  const bool responses_head_;
  Part part_ = Part::kStatusLine;
  bool has_begun_ = false;
  bool keeps_connection_ = false;
  unsigned status_ = 0;
  HttpHeaders headers_;
  std::string body_;
  std::string line_;            // of which the end has not arrived
  std::size_t head_bytes_ = 0;  // see kMaxHeadBytes
  std::uint64_t left_ = 0;      // of the body or the chunk
  std::string error_;
};

// The value of the first header of that name; empty: none.
[[nodiscard]] std::string_view FindHeader(const HttpHeaders& headers, std::string_view name);

}  // namespace lockstep
