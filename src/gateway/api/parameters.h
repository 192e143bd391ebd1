// The parameters of one request: a short list of names and values, from REST or the WebSocket API.
//
// Shape: views into the request's own bytes. Texts that had to be percent-decoded, or came out of
// JSON, lie in a buffer of the list. So the list is valid as long as the request, and moving it
// keeps the views valid. Bounds: at most kMaxParameters.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstddef>
#include <list>
#include <optional>
#include <string>
#include <string_view>

#include "gateway/api/api_error.h"

namespace lockstep {

struct Parameter {
  std::string_view name;
  std::string_view value;
  bool was_read = false;
};

class Parameters {
 public:
  // The parameters of an order fit into the list itself.
  using List = boost::container::small_vector<Parameter, 16>;

  // More than any endpoint reads.
  static constexpr std::size_t kMaxParameters = 64;

  Parameters() = default;
  Parameters(Parameters&&) noexcept = default;
  Parameters& operator=(Parameters&&) = default;
  Parameters(const Parameters&) = delete;
  Parameters& operator=(const Parameters&) = delete;

  // Reads `a=1&b=%C3%A9`. Names that an earlier text has already given are left out, so the query
  // is preferred to the body. Errors: kDuplicateParameter (a name twice in one text),
  // kIllegalEncoding (escapes, UTF-8), kTooManyParameters.
  [[nodiscard]] std::optional<ApiError> AddUrlEncoded(std::string_view text);
  // Those of a request: first its query, then its body.
  [[nodiscard]] std::optional<ApiError> AddUrlEncoded(std::string_view query,
                                                      std::string_view body);

  // Adds a copy of a JSON object's member. False: the name is there already, or there are too many.
  [[nodiscard]] bool AddCopy(std::string_view name, std::string_view value);

  // A copy that owns its texts. It also knows which parameters have been read.
  [[nodiscard]] Parameters Copy() const;

  // Null: it was not sent.
  [[nodiscard]] Parameter* Find(std::string_view name);
  [[nodiscard]] bool Has(std::string_view name) const;

  [[nodiscard]] const List& all() const { return list_; }
  [[nodiscard]] List& all() { return list_; }

 private:
  // Decodes percent escapes and '+'. Nothing: an invalid escape, or not UTF-8.
  [[nodiscard]] std::optional<std::string_view> Decode(std::string_view text);

  List list_;
  // A list, so that strings keep their addresses when others are added and when this object moves.
  std::list<std::string> buffers_;
};

}  // namespace lockstep
