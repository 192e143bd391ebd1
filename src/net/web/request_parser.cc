#include "net/web/request_parser.h"

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/field.hpp>
#include <boost/beast/http/verb.hpp>

#include "base/ascii.h"
#include "base/strings.h"
#include "net/http_request.h"
#include "net/web/request_target.h"

namespace lockstep {

namespace http = boost::beast::http;

namespace {

// Larger buffers are freed between requests, so that one large request does not pin memory.
constexpr std::size_t kMaxRetainedBytes = std::size_t{16} << 10U;

std::string_view ToStd(boost::beast::string_view text) { return {text.data(), text.size()}; }

HttpMethod ToHttpMethod(http::verb verb) {
  switch (verb) {
    case http::verb::get:
    case http::verb::head:
      return HttpMethod::kGet;
    case http::verb::post:
      return HttpMethod::kPost;
    case http::verb::put:
      return HttpMethod::kPut;
    case http::verb::delete_:
      return HttpMethod::kDelete;
    case http::verb::options:
      return HttpMethod::kOptions;
    default:
      return HttpMethod::kOther;
  }
}

// Beast 1.81 asserts if it is given such bytes twice. Waiting is safe: no body ends this early.
bool MayBePartialLastChunk(std::string_view bytes) {
  constexpr std::string_view kShortestEnd = "0\r\n\r\n";
  return bytes.size() < kShortestEnd.size() && bytes.starts_with('0');
}

// Returns the offset of the digits of "HTTP/1.1" in a request line, or nullopt if the line has no
// version of that form.
std::optional<std::size_t> FindVersionDigits(std::string_view line) {
  constexpr std::string_view kName = " HTTP/";
  const std::size_t space = line.find(' ', line.find(' ') + 1);
  if (space == std::string_view::npos || !line.substr(space).starts_with(kName)) {
    return std::nullopt;
  }
  const std::string_view digits = line.substr(space + kName.size(), 3);
  return digits.size() == 3 && IsDigit(digits[0]) && digits[1] == '.' && IsDigit(digits[2])
             ? std::optional(space + kName.size())
             : std::nullopt;
}

}  // namespace

// ---- ParsedRequest ----

bool ParsedRequest::IsNamed(const Field& field, std::string_view name) const {
  if (field.name.length != name.size()) {
    return false;
  }
  const std::string_view candidate = View(field.name);
  return candidate == name ||
         boost::beast::iequals({candidate.data(), candidate.size()}, {name.data(), name.size()});
}

[[gnu::flatten]] std::string_view ParsedRequest::Header(std::string_view name) const {
  if (authority_.length != 0 && EqualsIgnoringCase(name, "Host")) {
    return View(authority_);
  }
  for (const Field& field : fields_) {
    if (IsNamed(field, name)) {
      return View(field.value);
    }
  }
  return {};
}

std::string ParsedRequest::CombinedHeader(std::string_view name) const {
  std::string all;
  for (const Field& field : fields_) {
    if (IsNamed(field, name)) {
      all.append(all.empty() ? "" : ",").append(View(field.value));
    }
  }
  return all;
}

ParsedRequest::Part ParsedRequest::Store(std::string_view bytes) {
  const Part part{.at = static_cast<std::uint32_t>(text_.size()),
                  .length = static_cast<std::uint32_t>(bytes.size())};
  text_ += bytes;
  return part;
}

void ParsedRequest::Clear() {
  fields_.clear();
  text_.clear();
  body_.clear();
  if (text_.capacity() + body_.capacity() > kMaxRetainedBytes) {
    text_.shrink_to_fit();
    body_.shrink_to_fit();
  }
  scheme_ = authority_ = path_ = query_ = {};
  is_head_ = false;
  upgrade_ = false;
}

// ---- RequestParser ----

void RequestParser::Begin(std::uint32_t max_header_bytes, std::size_t max_body_bytes) {
  request_.Clear();
  state_ = State::kNeedsMore;
  max_header_bytes_ = max_header_bytes;
  has_begun_ = has_request_line_ = has_transfer_coding_ = expects_continue_ = false;
  beast_.emplace(*this);
  beast_->eager(true);
  beast_->header_limit(max_header_bytes);
  beast_->body_limit(max_body_bytes);
}

std::size_t RequestParser::Feed(std::string_view bytes) {
  std::size_t consumed = 0;
  if (!has_begun_) {
    // Some clients send a line break after a body.
    while (bytes.substr(consumed).starts_with("\r\n")) {
      consumed += 2;
    }
    has_begun_ = consumed < bytes.size() && bytes.substr(consumed) != "\r";
  }
  while (has_begun_ && state_ == State::kNeedsMore && consumed < bytes.size()) {
    const std::string_view rest = bytes.substr(consumed);
    if (beast_->is_header_done() && beast_->chunked() && MayBePartialLastChunk(rest)) {
      break;
    }
    boost::beast::error_code error;
    const std::size_t used = Put(rest, error);
    consumed += used;
    if (error == http::error::need_more) {
      break;
    }
    if (error) {
      OnError(error, rest);
    } else if (beast_->is_done()) {
      state_ = State::kComplete;
    } else if (used == 0) {
      break;
    }
  }
  return consumed;
}

// Beast checks a target byte by byte, and the query is half of a signed request.
std::size_t RequestParser::PutUsualLine(std::string_view bytes, boost::beast::error_code& error) {
  constexpr std::string_view kEnd = " HTTP/1.1\r\n";
  std::array<char, 128> rest;  // NOLINT: it is written before it is read
  const std::string_view line = bytes.substr(0, bytes.find('\n') + 1);
  const std::size_t mark = line.find('?');
  if (beast_->got_some() || bytes.size() > max_header_bytes_ || !line.ends_with(kEnd) ||
      mark >= rest.size() - kEnd.size()) {
    return 0;
  }
  const std::string_view query = line.substr(mark + 1, line.size() - kEnd.size() - mark - 1);
  if (HasByte(query, [](auto c) { return (c <= ' ') | (c == 0x7F); })) {
    return 0;
  }
  line.copy(rest.data(), mark + 1);
  kEnd.copy(&rest[mark + 1], kEnd.size());
  beast_->put(boost::asio::buffer(rest.data(), mark + 1 + kEnd.size()), error);
  if (has_request_line_ && (!error || error == http::error::need_more)) {
    error = {};
    request_.query_ = request_.Store(query);
  }
  return line.size();
}

std::size_t RequestParser::Put(std::string_view bytes, boost::beast::error_code& error) {
  if (const std::size_t line_bytes = PutUsualLine(bytes, error); line_bytes != 0) {
    return line_bytes;
  }
  const std::size_t used = beast_->put(boost::asio::buffer(bytes.data(), bytes.size()), error);
  const auto digits = error == http::error::bad_version ? FindVersionDigits(bytes) : std::nullopt;
  if (!digits || bytes[*digits] != '1' || bytes[*digits + 2] <= '1') {
    return used;
  }
  // A later minor version counts as 1.1 (RFC 9110 §2.5), but Beast rejects it.
  std::string changed(bytes);
  changed[*digits + 2] = '1';
  return beast_->put(boost::asio::buffer(changed), error);
}

void RequestParser::OnError(const boost::beast::error_code& error, std::string_view bytes) {
  if (state_ == State::kBad) {
    return;  // a callback has named the cause
  }
  const auto digits = error == http::error::bad_version ? FindVersionDigits(bytes) : std::nullopt;
  if (digits && bytes[*digits] != '1') {
    Fail(505, "Only HTTP/1.0 and HTTP/1.1 are supported.");
  } else if (error == http::error::body_limit) {
    Fail(413, "The body is too large.");
  } else if (error != http::error::header_limit) {
    Fail(400, "This is not HTTP.");
  } else if (has_request_line_ || bytes.substr(0, max_header_bytes_).contains('\n')) {
    Fail(431, "The header is too large.");
  } else {
    Fail(414, "The request's target is too long.");
  }
}

void RequestParser::Fail(unsigned status, std::string_view cause) {
  state_ = State::kBad;
  bad_status_ = status;
  bad_cause_ = cause;
}

// No route depends on the host, so a request may omit it. If it names two hosts, a proxy and the
// check of its origin could each believe another one.
void RequestParser::CheckHost() {
  std::optional<std::string_view> host;
  request_.has_valid_host_ = true;
  for (const ParsedRequest::Field& field : request_.fields_) {
    if (request_.IsNamed(field, "Host")) {
      const std::string_view value = request_.View(field.value);
      if (host && !EqualsIgnoringCase(*host, value)) {
        request_.has_valid_host_ = false;
      }
      host = value;
    }
  }
}

void RequestParser::CheckTransferCoding(bool is_chunked) {
  if (!has_transfer_coding_) {
    return;
  }
  // In both cases, a proxy may disagree about where the request ends (RFC 9112 §6.1, §6.3).
  if (!request_.is_http_1_1_) {
    return Fail(400, "HTTP/1.0 has no Transfer-Encoding.");
  }
  if (!is_chunked) {
    return Fail(400, "Transfer-Encoding must end with chunked.");
  }
  const std::string codings = request_.CombinedHeader("Transfer-Encoding");
  if (!EqualsIgnoringCase(Trimmed(codings, ", \t"), "chunked")) {
    Fail(501, "The only supported Transfer-Encoding is chunked.");
  }
}

bool RequestParser::ConsumeExpectContinue() {
  const bool waits = expects_continue_ && state_ == State::kNeedsMore && beast_->is_header_done() &&
                     request_.is_http_1_1() && request_.body_.empty();
  if (waits) {
    expects_continue_ = false;
  }
  return waits;
}

void RequestParser::SetOrigin(std::string_view peer_address, std::int64_t received_ns,
                              std::size_t loop) {
  request_.peer_address_ = peer_address;
  request_.received_ns_ = received_ns;
  request_.loop_ = loop;
}

std::size_t RequestParser::held_bytes() const {
  return request_.text_.capacity() + request_.body_.capacity();
}

void RequestParser::Beast::on_request_impl(verb method, view, view target, int version,
                                           code& error) {
  ParsedRequest& request = owner_.request_;
  owner_.has_request_line_ = true;
  request.method_ = ToHttpMethod(method);
  request.is_head_ = method == verb::head;
  request.is_http_1_1_ = version == 11;
  if (method == verb::connect) {
    return;  // the target is host:port, and the server rejects the method
  }
  const auto parts = ParseRequestTarget(ToStd(target));
  if (!parts || (parts->path == "*" && method != verb::options)) {
    owner_.Fail(400, "The request's target must be a path or a URL, without a user name or '#'.");
    error = http::error::bad_target;
    return;
  }
  request.scheme_ = request.Store(parts->scheme);
  request.authority_ = request.Store(parts->authority);
  request.path_ = request.Store(parts->path);
  request.query_ = request.Store(parts->query);
}

void RequestParser::Beast::on_response_impl(int, view, int, code&) {}

void RequestParser::Beast::on_field_impl(field name, view name_text, view value, code& error) {
  // No handler reads trailers, which follow a chunked body.
  if (is_header_done()) {
    return;
  }
  // Beast's limit covers only the lines that arrive together.
  if (owner_.request_.text_.size() + name_text.size() + value.size() > owner_.max_header_bytes_) {
    error = http::error::header_limit;
    return;
  }
  if (name == field::transfer_encoding) {
    owner_.has_transfer_coding_ = true;
  }
  if (name == field::expect && ListsToken(ToStd(value), "100-continue")) {
    owner_.expects_continue_ = true;
  }
  const auto stored_name = owner_.request_.Store(ToStd(name_text));
  owner_.request_.fields_.push_back({stored_name, owner_.request_.Store(ToStd(value))});
}

// Beast also applies trailers to its flags, so read the flags before any trailer arrives.
void RequestParser::Beast::on_header_impl(code& error) {
  owner_.request_.keep_alive_ = keep_alive();
  owner_.request_.upgrade_ = upgrade();
  owner_.CheckHost();
  owner_.CheckTransferCoding(chunked());
  if (owner_.state_ == State::kBad) {
    error = http::error::bad_transfer_encoding;
  }
}

void RequestParser::Beast::on_body_init_impl(const boost::optional<std::uint64_t>&, code&) {}

std::size_t RequestParser::Beast::on_body_impl(view body, code&) {
  owner_.request_.body_.append(body.data(), body.size());
  return body.size();
}

void RequestParser::Beast::on_chunk_header_impl(std::uint64_t, view, code&) {}

std::size_t RequestParser::Beast::on_chunk_body_impl(std::uint64_t, view body, code&) {
  owner_.request_.body_.append(body.data(), body.size());
  return body.size();
}

void RequestParser::Beast::on_finish_impl(code&) {}

}  // namespace lockstep
