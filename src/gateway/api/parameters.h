// The parameters of one request: a short list of names and values, from REST or the WebSocket API.
//
// Shape: names and values are views into the request's bytes, or into the list's own buffers if
// they were percent-decoded or came from JSON. So the list is valid for as long as the request, and
// moving it keeps the views valid. Bounds: at most kMaxParameters.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstddef>
#include <cstdint>
#include <list>
#include <optional>
#include <span>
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
  // An order's parameters fit inline, without an allocation.
  using List = boost::container::small_vector<Parameter, 16>;

  // More than any endpoint reads.
  static constexpr std::size_t kMaxParameters = 64;

  Parameters() = default;
  Parameters(Parameters&&) noexcept = default;
  Parameters& operator=(Parameters&&) = default;
  Parameters(const Parameters&) = delete;
  Parameters& operator=(const Parameters&) = delete;

  // Parses `a=1&b=%C3%A9`. Skips names that an earlier call added, so the query string takes
  // precedence over the body. Errors: kDuplicateParameter (a name occurs twice in `text`),
  // kIllegalEncoding (bad escapes or UTF-8), kTooManyParameters.
  [[nodiscard]] std::optional<ApiError> AddUrlEncoded(std::string_view text);
  // Parses a request's query string, then its body.
  [[nodiscard]] std::optional<ApiError> AddUrlEncoded(std::string_view query,
                                                      std::string_view body);

  // Adds a parameter whose text outlives the list. Requires a new name.
  void Add(std::string_view name, std::string_view value);
  void Rename(Parameter& parameter, std::string_view name);
  void RemoveEmpty();
  // Adds a copy of a JSON member. Returns false if the name exists or the list is full.
  [[nodiscard]] bool AddCopy(std::string_view name, std::string_view value);

  // Returns a deep copy, including which parameters have been read.
  [[nodiscard]] Parameters Copy() const;

  // Returns null if the parameter is missing.
  [[nodiscard]] Parameter* Find(std::string_view name);
  [[nodiscard]] bool Has(std::string_view name) const;

  [[nodiscard]] std::span<const Parameter> all() const { return {list_.data(), list_.size()}; }
  // Only Rename may change a name.
  [[nodiscard]] std::span<Parameter> all() { return {list_.data(), list_.size()}; }

 private:
  // Decodes percent escapes and '+'. Empty if an escape or the UTF-8 is invalid.
  [[nodiscard]] std::optional<std::string_view> Decode(std::string_view text);

  List list_;
  // Has a bit for each name. Most lookups are for parameters that the request omits.
  std::uint64_t names_ = 0;
  // A list, so that strings keep their addresses when others are added and when this object moves.
  std::list<std::string> buffers_;
};

}  // namespace lockstep
