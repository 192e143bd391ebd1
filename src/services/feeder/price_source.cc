#include "services/feeder/price_source.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "services/feeder/price_file.h"
#include "services/feeder/venue_source.h"
#include "services/feeder/venues.h"
#include "services/feeder/wide_decimal.h"

namespace lockstep {
namespace {

constexpr std::string_view kFileScheme = "file:";
constexpr std::string_view kMultiply = "multiply=";
constexpr std::string_view kDivide = "divide=";

class FileSource final : public PriceSource {
 public:
  FileSource(std::vector<VenuePrice> rows, const Clock& clock)
      : rows_(std::move(rows)), clock_(clock) {}

  Result<VenuePrice> Current() override {
    if (next_ == rows_.size()) {
      return Error(StatusCode::kNotFound, "end of file");
    }
    const std::int64_t now_ns = clock_.MonotonicNs();
    started_ns_ = next_ == 0 ? now_ns : started_ns_;
    while (next_ < rows_.size() &&
           rows_[next_].time_ns - rows_.front().time_ns <= now_ns - started_ns_) {
      ++next_;
    }
    return VenuePrice{.price = rows_[next_ - 1].price, .time_ns = clock_.WallNs()};
  }

 private:
  const std::vector<VenuePrice> rows_;
  const Clock& clock_;
  std::int64_t started_ns_ = 0;
  std::size_t next_ = 0;
};

// Multiplies or divides a source's price by a constant, or by the price of a second source.
class ConvertedSource final : public PriceSource {
 public:
  struct Conversion {
    bool divides = false;
    std::string name;
    WideDecimal constant = {};
    std::unique_ptr<PriceSource> source = {};  // null for a constant
  };

  ConvertedSource(std::unique_ptr<PriceSource> source, Conversion conversion)
      : source_(std::move(source)), conversion_(std::move(conversion)) {}

  Result<VenuePrice> Current() override {
    auto price = source_->Current();
    const Result<VenuePrice> rate =
        conversion_.source != nullptr
            ? conversion_.source->Current()
            : VenuePrice{.price = conversion_.constant, .time_ns = INT64_MAX};
    if (!price) {
      return price;
    }
    if (!rate) {
      return Error(rate.error().code(), conversion_.name + ": " + rate.error().message());
    }
    return VenuePrice{.price = conversion_.divides ? price->price.DividedBy(rate->price)
                                                   : price->price.Times(rate->price),
                      .time_ns = std::min(price->time_ns, rate->time_ns)};
  }

 private:
  const std::unique_ptr<PriceSource> source_;
  const Conversion conversion_;
};

// Splits at each comma that one of `keys` follows. Other commas may be part of a path.
template <class Keys>
std::vector<std::string_view> SplitBefore(std::string_view text, const Keys& keys) {
  std::vector<std::string_view> parts;
  std::size_t begin = 0;
  for (std::size_t at = text.find(','); at != std::string_view::npos; at = text.find(',', at + 1)) {
    const std::string_view rest = text.substr(at + 1);
    if (std::ranges::any_of(keys, [rest](std::string_view key) { return rest.starts_with(key); })) {
      parts.push_back(text.substr(begin, at - begin));
      begin = at + 1;
    }
  }
  parts.push_back(text.substr(begin));
  return parts;
}

std::string_view OptionValue(std::string_view option) {
  return option.substr(option.find('=') + 1);
}

Result<std::unique_ptr<PriceSource>> OpenFileSource(std::string_view text, std::string_view symbol,
                                                    const Clock& clock) {
  constexpr std::array<std::string_view, 4> kKeys = {"time=", "price=", "symbol=", "decimal="};
  const std::vector<std::string_view> parts = SplitBefore(text, kKeys);
  PriceFileOptions options = {.symbol = std::string(symbol)};
  for (std::size_t i = 1; i < parts.size(); ++i) {
    const std::string_view value = OptionValue(parts[i]);
    if (parts[i] == "decimal=point" || parts[i] == "decimal=comma") {
      options.decimal_sign = value == "point" ? '.' : ',';
    } else if (value.empty() || parts[i].starts_with("decimal=")) {
      return Error(StatusCode::kInvalidArgument,
                   fmt::format("'{}' is not an option such as time=1, price=close, symbol=BTCUSD, "
                               "decimal=point or decimal=comma",
                               parts[i]));
    } else if (parts[i].starts_with("symbol=")) {
      options.symbol = value;
    } else {
      (parts[i].starts_with("time=") ? options.time_column : options.price_column) = value;
    }
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto rows, ReadPriceFile(std::string(parts.front()), options));
  return std::make_unique<FileSource>(std::move(rows), clock);
}

Result<std::unique_ptr<PriceSource>> OpenVenueOrFile(std::string_view source,
                                                     std::string_view symbol, const Clock& clock) {
  if (source.starts_with(kFileScheme)) {
    return OpenFileSource(source.substr(kFileScheme.size()), symbol, clock);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto subscription, ParseSubscription(source));
  return std::make_unique<VenueSource>(std::move(subscription), clock);
}

}  // namespace

Result<std::unique_ptr<PriceSource>> OpenPriceSource(std::string_view source,
                                                     std::string_view symbol, const Clock& clock) {
  const std::vector<std::string_view> parts = SplitBefore(source, std::array{kMultiply, kDivide});
  auto opened = OpenVenueOrFile(parts.front(), symbol, clock);
  for (std::size_t i = 1; i < parts.size() && opened; ++i) {
    const std::string_view value = OptionValue(parts[i]);
    ConvertedSource::Conversion conversion = {.divides = parts[i].starts_with(kDivide),
                                              .name = std::string(value)};
    if (value.contains(':')) {
      // The contract's symbol is not the second pair's.
      auto rate = OpenVenueOrFile(value, {}, clock);
      if (!rate) {
        return rate;
      }
      conversion.source = std::move(*rate);
    } else {
      conversion.constant = WideDecimal::Parse(value).value_or(WideDecimal());
      if (conversion.constant.IsZero()) {
        return Error(StatusCode::kInvalidArgument,
                     fmt::format("'{}' needs a number above 0, or a source such as kraken:USDT/USD",
                                 parts[i]));
      }
    }
    opened = std::make_unique<ConvertedSource>(std::move(*opened), std::move(conversion));
  }
  return opened;
}

}  // namespace lockstep
