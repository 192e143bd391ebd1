#include "net/web/request_parser.h"

#include <boost/asio/buffer.hpp>
#include <boost/beast/core/string.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/field.hpp>
#include <boost/beast/http/verb.hpp>

namespace lockstep {

namespace http = boost::beast::http;

namespace {

// Larger buffers are freed between requests, so that one large request does not pin memory.
constexpr std::size_t kMaxRetainedBytes = std::size_t{16} << 10U;

std::string_view ToStd(boost::beast::string_view text) { return {text.data(), text.size()}; }

HttpMethod ToHttpMethod(http::verb verb) {
  switch (verb) {
    case http::verb::get:
      return HttpMethod::kGet;
    case http::verb::head:
      return HttpMethod::kHead;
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

unsigned ToHttpStatus(const boost::beast::error_code& error) {
  if (error == http::error::header_limit) {
    return 431;
  }
  if (error == http::error::body_limit) {
    return 413;
  }
  return error == http::error::bad_version ? 505 : 400;
}

}  // namespace

// ---- ParsedRequest ----

std::string_view ParsedRequest::path() const {
  const std::string_view target = View(target_);
  return target.substr(0, target.find('?'));
}

std::string_view ParsedRequest::query() const {
  const std::string_view target = View(target_);
  const std::size_t mark = target.find('?');
  return mark == std::string_view::npos ? std::string_view() : target.substr(mark + 1);
}

bool ParsedRequest::IsNamed(const Field& field, std::string_view name) const {
  const std::string_view candidate = View(field.name);
  return candidate.size() == name.size() &&
         boost::beast::iequals({candidate.data(), candidate.size()}, {name.data(), name.size()});
}

std::string_view ParsedRequest::Header(std::string_view name) const {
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
  target_ = {};
  upgrade_ = false;
}

// ---- RequestParser ----

void RequestParser::Begin(std::uint32_t max_header_bytes, std::size_t max_body_bytes) {
  request_.Clear();
  state_ = State::kNeedsMore;
  expects_continue_ = false;
  beast_.emplace(*this);
  beast_->eager(true);
  beast_->header_limit(max_header_bytes);
  beast_->body_limit(max_body_bytes);
}

std::size_t RequestParser::Feed(std::string_view bytes) {
  std::size_t consumed = 0;
  while (state_ == State::kNeedsMore && consumed < bytes.size()) {
    if (beast_->is_header_done() && beast_->chunked() &&
        MayBePartialLastChunk(bytes.substr(consumed))) {
      break;
    }
    boost::beast::error_code error;
    const std::size_t used =
        beast_->put(boost::asio::buffer(bytes.data() + consumed, bytes.size() - consumed), error);
    consumed += used;
    if (error == http::error::need_more) {
      break;
    }
    if (error) {
      state_ = State::kBad;
      bad_status_ = ToHttpStatus(error);
    } else if (beast_->is_done()) {
      state_ = State::kComplete;
      request_.keep_alive_ = beast_->keep_alive();
      request_.upgrade_ = beast_->upgrade();
    } else if (used == 0) {
      break;
    }
  }
  return consumed;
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

void RequestParser::Beast::on_request_impl(verb method, view, view target, int version, code&) {
  owner_.request_.method_ = ToHttpMethod(method);
  owner_.request_.version_ = version;
  owner_.request_.target_ = owner_.request_.Store(ToStd(target));
}

void RequestParser::Beast::on_response_impl(int, view, int, code&) {}

void RequestParser::Beast::on_field_impl(field name, view name_text, view value, code& error) {
  // With an unknown transfer coding, the end of the request cannot be found.
  if (name == field::transfer_encoding && !boost::beast::iequals(value, "chunked")) {
    error = http::error::bad_transfer_encoding;
    return;
  }
  if (name == field::expect && boost::beast::iequals(value, "100-continue")) {
    owner_.expects_continue_ = true;
  }
  // No handler reads trailers, which follow a chunked body.
  if (is_header_done()) {
    return;
  }
  const auto stored_name = owner_.request_.Store(ToStd(name_text));
  owner_.request_.fields_.push_back({stored_name, owner_.request_.Store(ToStd(value))});
}

void RequestParser::Beast::on_header_impl(code&) {}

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
