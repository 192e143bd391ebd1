#include "services/edge/balance_sums.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "protocol/decimal.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::int64_t kOne = PowerOfTen(kTextDecimals);

Int128 ParseSum(std::string_view text) {
  const std::size_t point = std::min(text.find('.'), text.size());
  std::int64_t whole = 0;
  std::int64_t fraction = 0;
  static_cast<void>(ParseDecimal(text.substr(0, point), 0, whole));
  static_cast<void>(ParseDecimal(text.substr(point), kTextDecimals, fraction));
  return Int128{whole} * kOne + (text.starts_with('-') ? -fraction : fraction);
}

}  // namespace

void AddBalances(const rapidjson::Value* rows, const BalanceMembers& members, BalanceSums& sums) {
  if (rows == nullptr || !rows->IsArray()) {
    return;
  }
  for (const rapidjson::Value& row : rows->GetArray()) {
    sums[std::string(FindJsonString(row, members.asset))] +=
        {.free = ParseSum(FindJsonString(row, members.free)),
         .locked = ParseSum(FindJsonString(row, members.locked))};
  }
}

std::string FormatSum(Int128 units) {
  const Int128 magnitude = units < 0 ? -units : units;
  return fmt::format("{}{}.{:08}", units < 0 ? "-" : "", magnitude / kOne,
                     static_cast<std::int64_t>(magnitude % kOne));
}

}  // namespace lockstep
