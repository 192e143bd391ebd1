#include "testing/support/stream_checker.h"

#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "client/rest/spot_responses.h"
#include "client/rest/stream_client.h"
#include "testing/support/http_get.h"

namespace lockstep::testing_system {
namespace {

// The exchange writes eight decimals.
std::int64_t ParseAmount(const rapidjson::Value& decimal) {
  std::string digits = decimal.GetString();
  std::erase(digits, '.');
  return std::stoll(digits);
}

}  // namespace

StreamChecker::StreamChecker(std::string address)
    : address_(std::move(address)), thread_([this](const std::stop_token& stop) { Run(stop); }) {}

std::map<std::uint64_t, std::int64_t> StreamChecker::trades() const {
  const std::scoped_lock lock(mutex_);
  return trades_;
}

void StreamChecker::Run(const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    const auto client =
        StreamClient::Open(address_, "/stream?streams=btcusdt@trade/btcusdt@depth@100ms", 1'000);
    while (client && !stop.stop_requested()) {
      if (const auto message = (*client)->Receive(100)) {
        OnMessage(*message);
      } else if (message.error().code() != StatusCode::kUnavailable) {
        break;
      }
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
    const std::scoped_lock lock(mutex_);
    bids_.clear();
    asks_.clear();
    last_trade_ = last_update_ = 0;
  }
}

void StreamChecker::CheckSequence(std::uint64_t& last, std::uint64_t first, std::uint64_t newest,
                                  std::string_view message) {
  connections_ += last_trade_ == 0 && last_update_ == 0 ? 1 : 0;
  EXPECT_TRUE(last == 0 || first == last + 1)
      << address_ << " sent after number " << last << ": " << message.substr(0, 150);
  last = newest;
}

void StreamChecker::OnMessage(std::string_view message) {
  rapidjson::Document json;
  json.Parse(message.data(), message.size());
  ASSERT_TRUE(json.IsObject() && json.HasMember("data")) << message;
  const rapidjson::Value& data = json["data"];
  const std::scoped_lock lock(mutex_);
  if (data.HasMember("t")) {
    const std::uint64_t id = data["t"].GetUint64();
    CheckSequence(last_trade_, id, id, message);
    const std::int64_t quantity = ParseAmount(data["q"]);
    EXPECT_EQ(trades_.emplace(id, quantity).first->second, quantity) << message;
    return;
  }
  CheckSequence(last_update_, data["U"].GetUint64(), data["u"].GetUint64(), message);
  for (const auto& [key, levels] : {std::pair("b", &bids_), std::pair("a", &asks_)}) {
    for (const rapidjson::Value& level : data[key].GetArray()) {
      (*levels)[ParseAmount(level[0])] = ParseAmount(level[1]);
    }
  }
}

void StreamChecker::ExpectSameBookAsRest() const {
  // Poll sparingly, because the request weight could get this address banned.
  for (std::chrono::milliseconds pause(100); !AgreesWithDepth(); pause *= 2) {
    ASSERT_LT(pause, std::chrono::seconds(30)) << address_ << " streamed a different book";
    std::this_thread::sleep_for(pause);
  }
}

bool StreamChecker::AgreesWithDepth() const {
  const auto depth = ParseDepth(HttpGet(address_, "/api/v3/depth?symbol=BTCUSDT&limit=1000").body);
  const auto agrees = [](const Levels& streamed, const std::vector<SpotDepth::Level>& snapshot) {
    Levels book(snapshot.begin(), snapshot.end());
    return std::ranges::all_of(
        streamed, [&](const auto& level) { return book[level.first] == level.second; });
  };
  const std::scoped_lock lock(mutex_);
  return depth && agrees(bids_, depth->bids) && agrees(asks_, depth->asks);
}

}  // namespace lockstep::testing_system
