#include "gateway/fix/codec/instrument_tags.h"

#include <string>
#include <string_view>
#include <utility>

#include "gateway/fix/codec/dictionary.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {
namespace {

constexpr char kExchangeSymbol = '8';  // SecurityIDSource (22)
// The currency, and the instrument's types, ids, issuer and description.
constexpr Tag kSelectingTags[] = {15, 167, 762, 460, 461, 48, 455, 106, 349, 107, 351};

}  // namespace

std::string WhyOtherInstrument(const Fields& fields, const SymbolInfo* symbol) {
  if (symbol == nullptr) {
    for (const Tag selecting : kSelectingTags) {
      if (fields.Has(selecting)) {
        return NameAndTag(selecting) + " requires a Symbol (55)";
      }
    }
    return {};
  }
  // Currency is that of the price, or, as in foreign exchange, that of OrderQty.
  const bool names_base =
      fields.Text(tag::kCurrency) == symbol->base.name && !fields.Has(tag::kCashOrderQty);
  const bool has_our_id = fields.Char(tag::kSecurityIdSource) == kExchangeSymbol;
  const std::pair<Tag, std::string_view> facts[] = {
      {tag::kSecurityType, SecurityTypeOf(*symbol)},
      {tag::kCurrency, names_base ? symbol->base.name : symbol->quote.name},
      {tag::kSettlCurrency, symbol->quote.name},
      {tag::kSecurityId, has_our_id ? symbol->name : fields.Text(tag::kSecurityId)}};
  for (const auto& [number, value] : facts) {
    if (fields.Has(number) && fields.Text(number) != value) {
      return NameAndTag(number).append(" must be ").append(value);
    }
  }
  return {};
}

}  // namespace lockstep::fix
