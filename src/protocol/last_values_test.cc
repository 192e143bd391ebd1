#include "protocol/last_values.h"

#include <gtest/gtest.h>

#include <stdexcept>

namespace lockstep {
namespace {

TEST(LastValuesTest, SchemaHasNoHigherValues) {
  EXPECT_THROW(sbe::RejectReason::get(kLastRejectReason + 1), std::runtime_error);
  EXPECT_THROW(sbe::EndReason::get(kLastEndReason + 1), std::runtime_error);
}

}  // namespace
}  // namespace lockstep
