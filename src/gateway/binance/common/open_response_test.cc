#include "gateway/binance/common/open_response.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <memory>
#include <string>
#include <utility>

namespace lockstep {
namespace {

class OpenResponseTest : public testing::Test {
 protected:
  struct KeptReply : ApiReply {
    void Send(ApiResponse response) override { body = std::move(response.body); }
    std::string body;
  };

  std::shared_ptr<OpenResponse> MakeResponse() {
    ApiCall call;
    call.reply = reply_;
    return std::make_shared<OpenResponse>(
        loop_, call,
        [this](JsonWriter& json, const OpenPiece& piece) {
          json.Value(piece.max_remaining);
          ++written_;
        },
        [this] { ++sent_; });
  }

  std::shared_ptr<KeptReply> reply_ = std::make_shared<KeptReply>();
  std::size_t written_ = 0;
  std::size_t sent_ = 0;
  IoThread loop_;
};

TEST_F(OpenResponseTest, SendsASinglePieceAtOnce) {
  MakeResponse()->Add({});
  EXPECT_EQ(reply_->body, "[0]");
  EXPECT_EQ(sent_, 1U);
}

TEST_F(OpenResponseTest, WritesOnePieceInEachIterationHoweverManyHaveArrived) {
  auto response = MakeResponse();
  for (const std::size_t remaining : {3U, 2U, 1U, 0U}) {
    response->Add({.max_remaining = remaining});
  }
  response.reset();
  for (std::size_t iterations = 1; iterations <= 4; ++iterations) {
    EXPECT_EQ(sent_, 0U);
    loop_.Turn();
    EXPECT_EQ(written_, iterations);
  }
  EXPECT_EQ(reply_->body, "[3,2,1,0]");
  EXPECT_EQ(sent_, 1U);
}

}  // namespace
}  // namespace lockstep
