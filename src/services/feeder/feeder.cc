#include "services/feeder/feeder.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <memory>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/logging.h"
#include "base/os/plain_text.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "protocol/contracts.h"
#include "protocol/text/json_reader.h"
#include "services/feeder/json_fields.h"
#include "services/feeder/price_source.h"
#include "services/feeder/venue_price.h"

namespace lockstep {
namespace {

constexpr const char* kPostsPrices = "posts prices";
constexpr std::int64_t kResponseWaitMs = 1'000;
constexpr std::uint32_t kRecvWindowMs = 5'000;
// The exchange drops a price 10 s after its timestamp, so an older one would hardly count.
constexpr std::int64_t kMaxPriceAgeNs = 8 * kNsPerSecond;

Result<Credentials> ReadFeedKey(const std::string& path) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto text, ReadTextFile(path));
  rapidjson::Document document;
  if (ParseJsonObject(text, document).ok()) {
    const JsonFields fields(document);
    const std::string_view key = fields.Find("apiKey");
    const std::string_view secret =
        fields.Find(fields.Find("secretKey").empty() ? "apiSecret" : "secretKey");
    if (!key.empty() && !secret.empty()) {
      return Credentials{.api_key = std::string(key), .api_secret = std::string(secret)};
    }
  }
  return Error(StatusCode::kInvalidArgument,
               path + R"( does not hold a key: {"apiKey":"…","secretKey":"…"})");
}

class Feed {
 public:
  Feed(const FeederOptions& options, std::string name, Credentials key,
       std::unique_ptr<PriceSource> source, const Clock& clock)
      : options_(options),
        name_(std::move(name)),
        key_(std::move(key)),
        source_(std::move(source)),
        clock_(clock),
        rest_(std::make_unique<RestClient>(options.addresses.front())) {}

  void Run(const std::atomic<bool>& stop) {
    while (!stop.load()) {
      const std::int64_t next_ns = clock_.MonotonicNs() + options_.interval_ms * kNsPerMs;
      const auto price = source_->Current();
      if (!price && price.error().code() == StatusCode::kNotFound) {
        return ReportStatus(price.error().message());
      }
      const auto amount = price ? AmountToPost(*price) : std::unexpected(price.error());
      if (!amount) {
        ReportStatus("posts nothing: " + amount.error().message());
      } else if (std::pair(*amount, price->time_ns) != last_accepted_ &&
                 clock_.MonotonicNs() >= resume_ns_) {
        ReportStatus(Post(*amount, price->time_ns));
      }
      std::this_thread::sleep_for(std::chrono::nanoseconds(next_ns - clock_.MonotonicNs()));
    }
  }

  [[nodiscard]] std::uint64_t accepted() const { return accepted_; }

 private:
  // Returns the price in units of 1e-8, or why it is of no use to the index.
  [[nodiscard]] Result<std::int64_t> AmountToPost(const VenuePrice& price) const {
    if (clock_.WallNs() - price.time_ns > kMaxPriceAgeNs) {
      return Error(
          StatusCode::kUnavailable,
          "the venue's last price or heartbeat is more than 8 s old by this machine's clock");
    }
    const auto amount = price.price.ToAmount();
    if (!amount) {
      return Error(StatusCode::kInvalidArgument, "the price is too large for the index");
    }
    if (*amount == 0) {
      return Error(StatusCode::kInvalidArgument,
                   "the price rounds to 0 at 8 decimals; add ,multiply=1000 or more to the source");
    }
    return *amount;
  }

  // Returns the outcome as a status line.
  std::string Post(std::int64_t amount, std::int64_t time_ns) {
    const std::int64_t now_ns = clock_.WallNs();
    // Sequence numbers must increase, even across restarts.
    number_ = std::max(number_ + 1, static_cast<std::uint64_t>(now_ns));
    RestParameters parameters;
    parameters.Add("symbol", DisplayName(options_.symbol)).AddAmount("price", amount);
    parameters.Add("number", number_);
    parameters.Add("feedTime", static_cast<std::uint64_t>(time_ns / kNsPerMs));
    const RestRequest request =
        MakeSignedRequest(RestMethod::kPost, "/fapi/v1/feedPrice", parameters, key_,
                          now_ns / kNsPerUs, kRecvWindowMs);
    std::string failure;
    for (std::size_t tried = 0; tried < options_.addresses.size(); ++tried) {
      const auto response = rest_->Send(request, kResponseWaitMs);
      if (response && response->status == 200) {
        ++accepted_;
        last_accepted_ = {amount, time_ns};
        return kPostsPrices;
      }
      if (response && response->status / 100 == 4 &&
          FindJsonMember(ParseJson(response->body), "code") != nullptr) {
        // Ignoring a rate limit would get this address banned.
        resume_ns_ = clock_.MonotonicNs() + response->retry_after_s * kNsPerSecond;
        return "the exchange rejects the price: " + response->body;
      }
      // A follower redirects, and the leader is one of the other addresses.
      failure = options_.addresses[address_] + ": " +
                (response ? fmt::format("HTTP {}", response->status) : response.error().message());
      address_ = (address_ + 1) % options_.addresses.size();
      rest_ = std::make_unique<RestClient>(options_.addresses[address_]);
    }
    return "no address accepts the price; " + failure;
  }

  void ReportStatus(const std::string& state) {
    if (std::exchange(last_status_, state) != state) {
      WriteLog(state == kPostsPrices ? LogLevel::kInfo : LogLevel::kWarning, "feeder",
               name_ + ": " + state);
    }
  }

  const FeederOptions& options_;
  std::string name_;
  Credentials key_;
  std::unique_ptr<PriceSource> source_;
  const Clock& clock_;
  std::unique_ptr<RestClient> rest_;
  std::size_t address_ = 0;  // index of the address that `rest_` uses
  std::uint64_t number_ = 0;
  std::uint64_t accepted_ = 0;
  std::pair<std::int64_t, std::int64_t> last_accepted_;  // amount and time
  std::int64_t resume_ns_ = 0;  // on the monotonic clock: the end of a rate limit
  std::string last_status_;
};

}  // namespace

Result<std::uint64_t> RunFeeder(const FeederOptions& options, const std::atomic<bool>& stop) {
  const SystemClock clock;
  std::vector<Feed> feeds;
  for (const auto& [key_path, name] : options.feeds) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto key, ReadFeedKey(key_path));
    LOCKSTEP_ASSIGN_OR_RETURN(auto source,
                              OpenPriceSource(name, DisplayName(options.symbol), clock));
    feeds.emplace_back(options, name, std::move(key), std::move(source), clock);
  }
  std::vector<std::thread> threads;
  threads.reserve(feeds.size());
  for (Feed& feed : feeds) {
    threads.emplace_back([&feed, &stop] { feed.Run(stop); });
  }
  std::uint64_t accepted = 0;
  for (std::size_t i = 0; i < feeds.size(); ++i) {
    threads[i].join();
    accepted += feeds[i].accepted();
  }
  return accepted;
}

}  // namespace lockstep
