#include "services/edge/payment_merge.h"

#include <gtest/gtest.h>

#include <string>

namespace lockstep {
namespace {

TEST(PaymentMerge, TakesThePageFromTheRowsOfAllClusters) {
  EXPECT_EQ(MergePayments({R"({"skip":1,"limit":3,"depth":4,"times":[9,5,2],"rows":[1,3,6]})",
                           R"({"skip":1,"limit":3,"depth":4,"times":[7,5,3],"rows":[2,4,5]})"}),
            "[2,3,4]");
  EXPECT_EQ(MergePayments({R"({"skip":5,"limit":3,"depth":8,"times":[9],"rows":[1]})"}), "[]");
}

TEST(PaymentMerge, FiatOrdersEndAtTheDepthThatEveryClusterHasRead) {
  EXPECT_EQ(MergeFiatOrders({R"({"skip":2,"limit":2,"depth":3,"times":[9,8,7],"rows":[1,2,3]})",
                             R"({"skip":2,"limit":2,"depth":3,"times":[1],"rows":[9]})"}),
            R"({"code":"000000","message":"success","data":[3],"total":3,"success":true})");
}

TEST(PaymentMerge, AnEarlierReleaseSendsTheWholePage) {
  const std::string part = R"({"skip":0,"limit":3,"depth":3,"times":[9],"rows":[1]})";
  EXPECT_EQ(MergePayments({"[7]", part}), "[7]");
  EXPECT_EQ(MergePayments({part, "[7]"}), "[1]");
}

}  // namespace
}  // namespace lockstep
