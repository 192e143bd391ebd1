#include "apps/admin/preview_text.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include <array>
#include <string>

#include "admin/actions/ceilings.h"
#include "apps/admin/json_table.h"
#include "protocol/contracts.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

struct CeilingLine {
  const char* member;
  const char* title;
};

constexpr std::array<CeilingLine, 9> kCeilingLines = {{
    {"minAmount", "smallest amount"},
    {"maxTotal", "max total of all accounts"},
    {"maxTotalUsd", "its value in USD"},
    {"minTickSize", "finest tick size"},
    {"minStepSize", "finest step size"},
    {"maxPrice", "max price"},
    {"maxQty", "max quantity of an order"},
    {"maxNotional", "max notional of an order"},
    {"maxVolume", "max volume of a candle"},
}};

std::string CeilingsText(const rapidjson::Value& preview) {
  const rapidjson::Value* const ceilings = FindJsonMember(preview, "ceilings");
  std::string text;
  for (const auto& [member, title] : kCeilingLines) {
    if (ceilings == nullptr || FindJsonMember(*ceilings, member) == nullptr) {
      continue;
    }
    text += fmt::format("  {:<26} {}", title, GroupedDecimal(MemberText(*ceilings, member)));
    const std::string filter = MemberText(preview, member);
    text += filter == "-" || filter == "0"
                ? "\n"
                : fmt::format(" (a filter lowers it to {})\n", GroupedDecimal(filter));
  }
  return text;
}

}  // namespace

std::string PreviewText(const rapidjson::Value& preview) {
  JsonReader reader(preview);
  if (FindJsonMember(preview, "symbol") != nullptr) {
    return fmt::format(
        "{} gets price scale {} and quantity scale {}, which can never be changed:\n{}{}",
        MemberText(preview, "symbol"), MemberText(preview, "priceScale"),
        MemberText(preview, "quantityScale"), CeilingsText(preview),
        reader.Flag("roundsNotional") ? "  A notional is rounded to the quote asset's scale.\n"
                                      : "");
  }
  return fmt::format(
      "{} {} scale {}, which can never be changed:\n{}{}", MemberText(preview, "asset"),
      reader.Flag("exists") ? "already exists, with" : "gets", MemberText(preview, "scale"),
      CeilingsText(preview),
      reader.Number("scale") == kContractScale ? "" : "  It cannot be a contract's quote asset.\n");
}

}  // namespace lockstep
