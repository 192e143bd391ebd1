// Parses HTTP/1 requests. Wraps Boost.Beast's parser with reusable buffers, so that a typical
// request allocates nothing.
//
// Bounds: header and body sizes are checked before the bytes are stored.
// Threads: single-threaded.
#pragma once

#include <boost/beast/http/basic_parser.hpp>
#include <boost/version.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "net/web_handler.h"

namespace lockstep {

// One request. It owns a copy of its bytes.
//
// Handlers see a HEAD request as a GET, because only the response's body differs. If the target is
// a whole URL, they see its path and query, and its authority as the Host header.
class ParsedRequest final : public HttpRequest {
 public:
  [[nodiscard]] HttpMethod method() const override { return method_; }
  [[nodiscard]] std::string_view path() const override { return View(path_); }
  [[nodiscard]] std::string_view query() const override { return View(query_); }
  [[nodiscard]] std::string_view body() const override { return body_; }
  [[nodiscard]] std::string_view Header(std::string_view name) const override;
  // Returns all values of a repeated header, joined with commas.
  [[nodiscard]] std::string CombinedHeader(std::string_view name) const;
  [[nodiscard]] std::string_view peer_address() const override { return peer_address_; }
  [[nodiscard]] std::int64_t received_ns() const override { return received_ns_; }
  [[nodiscard]] std::size_t loop() const override { return loop_; }

  [[nodiscard]] bool is_head() const { return is_head_; }
  [[nodiscard]] bool is_http_1_1() const { return is_http_1_1_; }
  // Empty unless the target is a whole URL.
  [[nodiscard]] std::string_view scheme() const { return View(scheme_); }
  // False if the request has Host headers that differ.
  [[nodiscard]] bool has_valid_host() const { return has_valid_host_; }
  [[nodiscard]] bool keep_alive() const { return keep_alive_; }
  [[nodiscard]] bool asks_for_upgrade() const { return upgrade_; }

 private:
  friend class RequestParser;

  struct Part {
    std::uint32_t at = 0;
    std::uint32_t length = 0;
  };
  struct Field {
    Part name;
    Part value;
  };

  [[nodiscard]] bool IsNamed(const Field& field, std::string_view name) const;
  [[nodiscard]] std::string_view View(Part part) const {
    return std::string_view(text_).substr(part.at, part.length);
  }
  Part Store(std::string_view bytes);
  void Clear();

  HttpMethod method_ = HttpMethod::kOther;
  bool is_head_ = false;
  bool is_http_1_1_ = true;
  bool has_valid_host_ = false;
  bool keep_alive_ = false;
  bool upgrade_ = false;
  Part scheme_;
  Part authority_;
  Part path_;
  Part query_;
  std::vector<Field> fields_;
  std::string text_;  // the target's parts, then names and values
  std::string body_;
  std::string peer_address_;
  std::int64_t received_ns_ = 0;
  std::size_t loop_ = 0;
};

class RequestParser {
 public:
  enum class State : std::uint8_t { kNeedsMore, kComplete, kBad };

  // Prepares for the next request.
  void Begin(std::uint32_t max_header_bytes, std::size_t max_body_bytes);

  // Parses more input and returns the number of bytes consumed. A header line is consumed only once
  // it is complete, so pass the remainder again with the bytes that follow it.
  std::size_t Feed(std::string_view bytes);

  [[nodiscard]] State state() const { return state_; }
  // False while the input has had nothing but empty lines, which may precede a request.
  [[nodiscard]] bool has_begun() const { return has_begun_; }
  // Valid in state kBad: 400, 413, 414, 431, 501 or 505, and the cause, in static storage.
  [[nodiscard]] unsigned bad_status() const { return bad_status_; }
  [[nodiscard]] std::string_view bad_cause() const { return bad_cause_; }
  // Returns true once for a request whose client is waiting for 100 Continue.
  [[nodiscard]] bool ConsumeExpectContinue();

  // Valid in state kComplete. In state kBad, only is_head() is.
  [[nodiscard]] const ParsedRequest& request() const { return request_; }
  void SetOrigin(std::string_view peer_address, std::int64_t received_ns, std::size_t loop = 0);
  [[nodiscard]] ParsedRequest TakeRequest() { return std::move(request_); }

  // The memory held for an incomplete request.
  [[nodiscard]] std::size_t held_bytes() const;

 private:
  class Beast final : public boost::beast::http::basic_parser<true> {
   public:
    explicit Beast(RequestParser& owner) : owner_(owner) {}

   private:
    using verb = boost::beast::http::verb;
    using field = boost::beast::http::field;
    using view = boost::beast::string_view;
    using code = boost::beast::error_code;

    void on_request_impl(verb method, view method_text, view target, int version,
                         code& error) override;
    void on_response_impl(int status, view reason, int version, code& error) override;
    void on_field_impl(field name, view name_text, view value, code& error) override;
#if BOOST_VERSION >= 109000
    // Older versions pass trailers to on_field_impl, which distinguishes them from headers itself.
    void on_trailer_field_impl(field name, view name_text, view value, code& error) override {
      on_field_impl(name, name_text, value, error);
    }
#endif
    void on_header_impl(code& error) override;
    void on_body_init_impl(const boost::optional<std::uint64_t>& length, code& error) override;
    std::size_t on_body_impl(view body, code& error) override;
    void on_chunk_header_impl(std::uint64_t size, view extensions, code& error) override;
    std::size_t on_chunk_body_impl(std::uint64_t remain, view body, code& error) override;
    void on_finish_impl(code& error) override;

    RequestParser& owner_;
  };

  // A fast path: passes an ordinary request line to Beast without its query, and returns the line's
  // length. Returns 0 and does nothing if the line is unusual in any way.
  std::size_t PutUsualLine(std::string_view bytes, boost::beast::error_code& error);
  // Passes bytes to Beast, and returns the number that it consumed.
  std::size_t Put(std::string_view bytes, boost::beast::error_code& error);
  // `bytes`: the input that caused the error.
  void OnError(const boost::beast::error_code& error, std::string_view bytes);
  void Fail(unsigned status, std::string_view cause);
  void CheckHost();
  void CheckTransferCoding(bool is_chunked);

  std::optional<Beast> beast_;
  ParsedRequest request_;
  State state_ = State::kNeedsMore;
  unsigned bad_status_ = 0;
  std::string_view bad_cause_;
  std::uint32_t max_header_bytes_ = 0;
  bool has_begun_ = false;
  bool has_request_line_ = false;
  bool has_transfer_coding_ = false;
  bool expects_continue_ = false;
};

}  // namespace lockstep
