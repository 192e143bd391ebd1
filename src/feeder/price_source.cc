#include "feeder/price_source.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <chrono>
#include <cstddef>
#include <thread>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "client/rest/stream_client.h"
#include "feeder/price_file.h"
#include "net/address.h"

namespace lockstep {
namespace {

constexpr std::string_view kFileScheme = "file:";
// OKX closes a connection after this much silence. At other venues it suggests a dead connection.
constexpr std::int64_t kMaxSilenceNs = 30 * kNsPerSecond;
// Venues rate-limit connections per address: Binance allows 300 in 5 minutes.
constexpr std::int64_t kReconnectDelayNs = 3 * kNsPerSecond;

// In path and request, % stands for the symbol.
struct VenueRow {
  std::string_view name;
  Venue venue;
  bool has_lower_symbols;
  std::string_view address;
  std::string_view path;
  std::string_view request;
};

constexpr std::array<VenueRow, 5> kVenueRows = {{
    {"binance", Venue::kBinance, true, "wss://stream.binance.com:9443", "/ws/%@bookTicker", ""},
    {"coinbase", Venue::kCoinbase, false, "wss://ws-feed.exchange.coinbase.com", "/",
     R"({"type":"subscribe","product_ids":["%"],"channels":["ticker"]})"},
    {"kraken", Venue::kKraken, false, "wss://ws.kraken.com", "/v2",
     R"({"method":"subscribe","params":{"channel":"ticker","symbol":["%"],"event_trigger":"bbo"}})"},
    {"bitstamp", Venue::kBitstamp, true, "wss://ws.bitstamp.net", "/",
     R"({"event":"bts:subscribe","data":{"channel":"live_trades_%"}})"},
    {"okx", Venue::kOkx, false, "wss://ws.okx.com", "/ws/v5/public",
     R"({"op":"subscribe","args":[{"channel":"tickers","instId":"%"}]})"},
}};

std::string InCase(std::string_view text, bool is_lower) {
  std::string changed(text);
  for (char& letter : changed) {
    const auto byte = static_cast<unsigned char>(letter);
    letter = static_cast<char>(is_lower ? std::tolower(byte) : std::toupper(byte));
  }
  return changed;
}

std::string WithSymbol(std::string_view pattern, std::string_view symbol) {
  std::string text(pattern);
  const std::size_t at = text.find('%');
  return at == std::string::npos ? text : text.replace(at, 1, symbol);
}

void SleepUntil(const Clock& clock, std::int64_t end_ns) {
  std::this_thread::sleep_for(std::chrono::nanoseconds(end_ns - clock.MonotonicNs()));
}

class VenueSource final : public PriceSource {
 public:
  VenueSource(Subscription subscription, const Clock& clock)
      : subscription_(std::move(subscription)), clock_(clock) {}

  Result<std::optional<VenuePrice>> NewestUntil(std::int64_t end_ns) override {
    std::optional<VenuePrice> newest;
    Status status =
        stream_ == nullptr && clock_.MonotonicNs() >= connect_ns_ ? Connect() : Status::Ok();
    while (status.ok() && stream_ != nullptr && clock_.MonotonicNs() < end_ns) {
      status = Read(end_ns, newest);
    }
    SleepUntil(clock_, end_ns);
    if (!status.ok()) {
      stream_.reset();
      return std::unexpected(status);
    }
    return newest;
  }

 private:
  Status Connect() {
    last_message_ns_ = clock_.MonotonicNs();
    connect_ns_ = last_message_ns_ + kReconnectDelayNs;
    auto stream = StreamClient::Open(subscription_.address, subscription_.path);
    if (!stream) {
      return stream.error();
    }
    stream_ = std::move(*stream);
    return subscription_.request.empty() ? Status::Ok() : stream_->Send(subscription_.request);
  }

  Status Read(std::int64_t end_ns, std::optional<VenuePrice>& newest) {
    const std::int64_t now_ns = clock_.MonotonicNs();
    const auto message =
        stream_->Receive(std::max<std::int64_t>(end_ns - now_ns, 0) / kNsPerMs + 1);
    if (!message) {
      if (message.error().code() != StatusCode::kUnavailable) {
        return message.error();
      }
      return now_ns - last_message_ns_ < kMaxSilenceNs
                 ? Status::Ok()
                 : Status(StatusCode::kUnavailable, "the venue has sent nothing for 30 s");
    }
    last_message_ns_ = now_ns;
    auto prices = ReadVenueMessage(subscription_.venue, *message);
    if (!prices) {
      return prices.error();
    }
    if (!prices->empty()) {
      newest = std::move(prices->back());
    }
    return Status::Ok();
  }

  const Subscription subscription_;
  const Clock& clock_;
  std::unique_ptr<StreamClient> stream_;
  std::int64_t connect_ns_ = 0;  // earliest time of the next connection attempt
  std::int64_t last_message_ns_ = 0;
};

class FileSource final : public PriceSource {
 public:
  struct Row {
    std::int64_t time_ns;
    std::int64_t price;
  };

  FileSource(std::vector<Row> rows, const Clock& clock)
      : rows_(std::move(rows)), clock_(clock), started_ns_(clock.MonotonicNs()) {}

  Result<std::optional<VenuePrice>> NewestUntil(std::int64_t end_ns) override {
    if (next_ == rows_.size()) {
      return Error(StatusCode::kNotFound, "end of file");
    }
    SleepUntil(clock_, end_ns);
    while (next_ < rows_.size() && rows_[next_].time_ns - rows_.front().time_ns <=
                                       std::max<std::int64_t>(end_ns - started_ns_, 0)) {
      ++next_;
    }
    return VenuePrice{.symbol = {}, .price = rows_[next_ - 1].price, .time_ns = 0};
  }

 private:
  const std::vector<Row> rows_;
  const Clock& clock_;
  const std::int64_t started_ns_;
  std::size_t next_ = 0;
};

Result<std::vector<FileSource::Row>> ReadRows(const std::string& path, std::string_view symbol) {
  const auto file = PriceFile::Open(path, symbol);
  if (!file) {
    return std::unexpected(file.error());
  }
  std::vector<FileSource::Row> rows;
  VenuePrice price{};
  Result<bool> has_row = (*file)->Next(price);
  for (; has_row && *has_row; has_row = (*file)->Next(price)) {
    if (!rows.empty() && price.time_ns < rows.back().time_ns) {
      return Error(StatusCode::kInvalidArgument,
                   fmt::format("{}: price {} is older than the one before; sort the rows by time",
                               path, rows.size() + 1));
    }
    rows.push_back({.time_ns = price.time_ns, .price = price.price});
  }
  if (!has_row) {
    return std::unexpected(has_row.error());
  }
  if (rows.empty()) {
    return Error(StatusCode::kInvalidArgument, fmt::format("{} has no price of {}", path, symbol));
  }
  return rows;
}

}  // namespace

Result<Subscription> ParseSubscription(std::string_view source) {
  const std::size_t colon = source.find(':');
  const auto* const row =
      std::ranges::find(kVenueRows, InCase(source.substr(0, colon), true), &VenueRow::name);
  if (colon == std::string_view::npos || row == kVenueRows.end()) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("'{}' is not a source such as binance:BTCUSDT, coinbase:BTC-USDT, "
                             "kraken:BTC/USDT, bitstamp:btcusdt, okx:BTC-USDT or file:prices.csv",
                             source));
  }
  const std::string_view rest = source.substr(colon + 1);
  const std::size_t at = rest.find('@');
  const std::string symbol = InCase(rest.substr(0, at), row->has_lower_symbols);
  const auto is_symbol_char = [](unsigned char letter) {
    return std::isalnum(letter) != 0 || letter == '-' || letter == '/' || letter == '_';
  };
  if (symbol.empty() || !std::ranges::all_of(symbol, is_symbol_char)) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("'{}': a symbol has letters, digits, '-', '/' and '_'", source));
  }
  const auto address =
      ParseAddress(at == std::string_view::npos ? row->address : rest.substr(at + 1));
  if (!address) {
    return std::unexpected(address.error());
  }
  return Subscription{.venue = row->venue,
                      .address = address->Url(),
                      .path = WithSymbol(row->path, symbol),
                      .request = WithSymbol(row->request, symbol)};
}

Result<std::unique_ptr<PriceSource>> OpenPriceSource(std::string_view source,
                                                     std::string_view symbol, const Clock& clock) {
  if (source.starts_with(kFileScheme)) {
    auto rows = ReadRows(std::string(source.substr(kFileScheme.size())), symbol);
    if (!rows) {
      return std::unexpected(rows.error());
    }
    return std::make_unique<FileSource>(std::move(*rows), clock);
  }
  auto subscription = ParseSubscription(source);
  if (!subscription) {
    return std::unexpected(subscription.error());
  }
  return std::make_unique<VenueSource>(std::move(*subscription), clock);
}

}  // namespace lockstep
