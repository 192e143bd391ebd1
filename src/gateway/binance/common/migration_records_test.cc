#include "gateway/binance/common/migration_records.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <set>

#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/SymbolRole.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

using Role = sbe::SymbolRole;

struct ReportedStep {
  std::uint64_t number;
  Role::Value role;
  std::uint32_t parts;
};

TEST(MigrationRecordsTest, EachStepHasItsOwnVersionAndOnlyLeftoverOrdersCount) {
  MigrationRecords records;
  std::set<std::uint64_t> versions = {records.version()};
  for (const ReportedStep& step : {ReportedStep{1, Role::LEAVING, 0},
                                   {1, Role::FROZEN, 5},
                                   {1, Role::OPEN, 0},
                                   {2, Role::FROZEN, 5},
                                   {2, Role::AWAY, 3},
                                   {2, Role::AWAY, 0},
                                   {3, Role::COMING, 1},
                                   {3, Role::OPEN, 0}}) {
    std::array<std::byte, 256> report{};
    Encode<sbe::MoveReport>(report.data(), report.size())
        .symbol(1)
        .number(step.number)
        .role(step.role)
        .parts(step.parts);
    records.OnMoveReport(report);
    EXPECT_TRUE(versions.insert(records.version()).second);
    records.OnMoveReport(report);  // as in the response to a query
    EXPECT_TRUE(versions.contains(records.version()));
    EXPECT_EQ(records.has_orders_to_drop(), step.role == Role::AWAY && step.parts != 0);
  }
}

}  // namespace
}  // namespace lockstep
