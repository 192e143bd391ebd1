#include "net/client/http_response.h"

#include <algorithm>
#include <utility>

#include "base/ascii.h"
#include "base/strings.h"

namespace lockstep {
namespace {

constexpr std::string_view kVersion = "HTTP/1.";
constexpr std::string_view kLineEnd = "\r\n";
// A node sends fewer with the response to an order.
constexpr std::size_t kUsualHeaders = 16;

}  // namespace

std::string_view FindHeader(const HttpHeaders& headers, std::string_view name) {
  const auto found = std::ranges::find_if(
      headers, [name](const auto& header) { return EqualsIgnoringCase(header.first, name); });
  return found == headers.end() ? std::string_view() : std::string_view(found->second);
}

std::string_view HttpResponseParser::Header(std::string_view name) const {
  return FindHeader(headers_, name);
}

HttpResponseParser::State HttpResponseParser::state() const {
  if (part_ == Part::kBad) {
    return State::kBad;
  }
  return part_ == Part::kDone ? State::kComplete : State::kNeedsMore;
}

void HttpResponseParser::Fail(std::string why) {
  part_ = Part::kBad;
  error_ = std::move(why);
}

std::size_t HttpResponseParser::Feed(std::string_view bytes) {
  std::size_t consumed = 0;
  has_begun_ = has_begun_ || !bytes.empty();
  while (consumed < bytes.size() && state() == State::kNeedsMore) {
    const std::string_view rest = bytes.substr(consumed);
    const bool is_body = part_ == Part::kBody || part_ == Part::kBodyToEnd || part_ == Part::kChunk;
    consumed += is_body ? ConsumeBody(rest) : ConsumeLine(rest);
  }
  return consumed;
}

void HttpResponseParser::End() {
  if (part_ == Part::kBodyToEnd) {
    part_ = Part::kDone;
  }
}

std::size_t HttpResponseParser::ConsumeBody(std::string_view bytes) {
  const std::size_t size =
      part_ == Part::kBodyToEnd
          ? bytes.size()
          : static_cast<std::size_t>(std::min<std::uint64_t>(left_, bytes.size()));
  if (size > max_body_bytes_ - std::min(max_body_bytes_, body_.size())) {
    Fail("the response is too large");
    return size;
  }
  body_.append(bytes.substr(0, size));
  if (part_ == Part::kBodyToEnd) {
    return size;
  }
  left_ -= size;
  if (left_ == 0) {
    part_ = part_ == Part::kBody ? Part::kDone : Part::kChunkEnd;
  }
  return size;
}

std::size_t HttpResponseParser::ConsumeLine(std::string_view bytes) {
  const std::size_t end = bytes.find('\n');
  const std::string_view piece = bytes.substr(0, end == std::string_view::npos ? end : end + 1);
  head_bytes_ += piece.size();
  // Most lines arrive whole, and need no copy.
  const std::string_view line =
      line_.empty() && end != std::string_view::npos ? piece : line_.append(piece);
  // Checked before the line is complete: a server with another protocol may never end it.
  if (part_ == Part::kStatusLine && !line.starts_with(kVersion.substr(0, line.size()))) {
    Fail("the response is not HTTP/1");
  } else if (head_bytes_ > kMaxHeadBytes) {
    Fail("the response's headers are too large");
  } else if (end != std::string_view::npos) {
    if (line.ends_with(kLineEnd)) {
      OnLine(line.substr(0, line.size() - kLineEnd.size()));
    } else {
      Fail("a line of the response does not end with CR LF");
    }
    line_.clear();
  }
  return piece.size();
}

void HttpResponseParser::OnLine(std::string_view line) {
  switch (part_) {
    case Part::kStatusLine:
      return OnStatusLine(line);
    case Part::kHeaders:
      return line.empty() ? OnHeadersEnd() : OnHeader(line);
    case Part::kChunkSize:
      return OnChunkSize(line);
    case Part::kChunkEnd:
      if (!line.empty()) {
        return Fail("a chunk of the response is longer than its size");
      }
      head_bytes_ = 0;
      part_ = Part::kChunkSize;
      return;
    case Part::kTrailer:  // no caller needs trailers
      part_ = line.empty() ? Part::kDone : Part::kTrailer;
      return;
    default:
      return;
  }
}

// HTTP/1.1 200 OK
void HttpResponseParser::OnStatusLine(std::string_view line) {
  constexpr std::size_t kStatusAt = kVersion.size() + 2;
  constexpr std::size_t kEnd = kStatusAt + 3;
  const bool is_valid = line.size() >= kEnd && IsDigit(line[kVersion.size()]) &&
                        line[kStatusAt - 1] == ' ' && (line.size() == kEnd || line[kEnd] == ' ');
  if (!is_valid || !ParseExact(line.substr(kStatusAt, 3), status_) || status_ < 100) {
    return Fail("the response has no status");
  }
  keeps_connection_ = line[kVersion.size()] != '0';
  headers_.reserve(kUsualHeaders);
  part_ = Part::kHeaders;
}

void HttpResponseParser::OnHeader(std::string_view line) {
  const std::size_t colon = line.find(':');
  const std::string_view name = line.substr(0, colon);
  if (colon == std::string_view::npos || name.empty() || HasControlCharacter(line) ||
      name.contains(' ') || name.contains('\t')) {
    return Fail("a header of the response is malformed");
  }
  headers_.emplace_back(name, Trimmed(line.substr(colon + 1)));
}

void HttpResponseParser::OnHeadersEnd() {
  if (status_ < 200 && status_ != kHttpSwitchingProtocols) {
    headers_.clear();
    part_ = Part::kStatusLine;
    return;
  }
  bool is_chunked = false;
  std::string_view length;
  for (const auto& [name, value] : headers_) {
    if (EqualsIgnoringCase(name, "Connection")) {
      keeps_connection_ =
          (keeps_connection_ || ListsToken(value, "keep-alive")) && !ListsToken(value, "close");
    } else if (EqualsIgnoringCase(name, "Transfer-Encoding")) {
      if (is_chunked || !EqualsIgnoringCase(value, "chunked")) {
        return Fail("the response uses an encoding that was not requested");
      }
      is_chunked = true;
    } else if (EqualsIgnoringCase(name, "Content-Length")) {
      if (!ParseExact(value, left_) || (!length.empty() && length != value)) {
        return Fail("the response's length is malformed");
      }
      length = value;
    }
  }
  head_bytes_ = 0;
  if (is_head_request_ || status_ == kHttpSwitchingProtocols || status_ == kHttpNoContent ||
      status_ == kHttpNotModified) {
    part_ = Part::kDone;
  } else if (is_chunked && !length.empty()) {
    Fail("the response has two lengths");  // two readers could see two different ends
  } else if (is_chunked) {
    part_ = Part::kChunkSize;
  } else if (length.empty()) {
    keeps_connection_ = false;
    part_ = Part::kBodyToEnd;
  } else if (left_ > max_body_bytes_) {
    Fail("the response is too large");
  } else {
    part_ = left_ == 0 ? Part::kDone : Part::kBody;
  }
}

// 1a3f;name=value
void HttpResponseParser::OnChunkSize(std::string_view line) {
  const std::string_view size = line.substr(0, line.find_first_of("; \t"));
  if (!ParseExact(size, left_, 16)) {
    return Fail("the size of a chunk is malformed");
  }
  if (left_ > max_body_bytes_) {
    return Fail("the response is too large");
  }
  part_ = left_ == 0 ? Part::kTrailer : Part::kChunk;
}

}  // namespace lockstep
