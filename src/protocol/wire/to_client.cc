#include "protocol/wire/to_client.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "base/limits.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe_v2/AccountTerms.h"
#include "lockstep_sbe_v2/ContractDefinition.h"
#include "lockstep_sbe_v2/ExecutionReport.h"
#include "lockstep_sbe_v2/HoldingSide.h"
#include "lockstep_sbe_v2/HoldingUpdate.h"
#include "lockstep_sbe_v2/PegType.h"
#include "lockstep_sbe_v2/SymbolDefinition.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/frame.h"
#include "protocol/order_attributes.h"
#include "protocol/position_totals.h"
#include "protocol/symbol_limits.h"
#include "protocol/trailing_record.h"
#include "protocol/wire/translation.h"
#include "protocol/wire/wire_version.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxTranslatedEventBytes = limits::kMaxEventBytes + kMaxFrameGrowthBytes;
static_assert(sbe::v2::ExecutionReport::sbeBlockLength() <=
              sbe::ExecutionReport::sbeBlockLength() + kMaxFrameGrowthBytes);

bool OmitsTrailingRecord(std::span<const std::byte> message) {
  const MessageHeaderView header = ReadMessageHeader(message);
  std::size_t end = kMessageHeaderBytes + header.block_length;
  switch (header.template_id) {
    case sbe::ExecutionReport::sbeTemplateId():
      for (int i = 0; i < 2 && end < message.size(); ++i) {
        end += 1 + std::to_integer<std::size_t>(message[end]);
      }
      return end == message.size();
    case sbe::SymbolDefinition::sbeTemplateId():
    case sbe::AccountTerms::sbeTemplateId():
    case sbe::HoldingUpdate::sbeTemplateId():
      return end == message.size();
    default:
      return false;
  }
}

std::size_t TranslateReport(std::span<const std::byte> message, std::span<std::byte> buffer) {
  static_assert(sizeof(OrderAttributes) == 120, "a new attribute needs a field in version 2");
  Translation<sbe::ExecutionReport, sbe::v2::ExecutionReport> report(message, buffer);
  const OrderAttributes attributes = AttributesOf(message, 2);
  report.to.stopPrice(attributes.stop_price)
      .displayQuantity(attributes.display_quantity)
      .expireTimeSeconds(attributes.expires_s)
      .strategyId(attributes.strategy.id)
      .strategyType(attributes.strategy.type)
      .trailingDelta(attributes.trailing_delta)
      .holdingSide(static_cast<sbe::v2::HoldingSide::Value>(attributes.holding_side))
      .reduceOnly(attributes.reduce_only)
      .triggerOnMark(attributes.on_mark)
      .postOnly(attributes.post_only)
      .priceProtect(attributes.price_protect)
      .endsWithPosition(attributes.ends_with_position)
      .isContract(attributes.in_contract)
      .isForced(attributes.is_forced)
      .orderListId(attributes.list_id)
      .workingNs(attributes.working_ns)
      .trailingNs(attributes.trailing_ns)
      .pegLimitPrice(attributes.named_price)
      .linkedOrderId(attributes.other_order_id)
      .profit(attributes.profit)
      .openBuys(attributes.open_buys)
      .openSells(attributes.open_sells);
  if (attributes.peg != 0) {
    const Peg peg = Peg::From(attributes.peg);
    report.to.pegType(peg.is_opposite ? sbe::v2::PegType::MARKET : sbe::v2::PegType::PRIMARY)
        .pegOffset(peg.offset);
  }
  report.CopyStrings(2);
  return report.size();
}

std::size_t TranslateDefinition(std::span<const std::byte> message, std::span<std::byte> buffer,
                                std::string_view trailing_record) {
  Translation<sbe::SymbolDefinition, sbe::v2::SymbolDefinition> definition(message, buffer);
  const auto trailer = TrailingRecord<DefinitionTrailer>(message, 0);
  definition.to.delistNs(trailer.delist_ns)
      .maxPosition(trailer.limits.max_position)
      .maxTriggerOrders(trailer.limits.max_trigger_orders)
      .maxIcebergs(trailer.limits.max_icebergs)
      .maxOrderLists(trailer.limits.max_order_lists)
      .putLimits(trailing_record);
  return definition.size();
}

std::size_t TranslateAccountTerms(std::span<const std::byte> message, std::span<std::byte> buffer) {
  Translation<sbe::AccountTerms, sbe::v2::AccountTerms> terms(message, buffer);
  const auto fees = TrailingRecord<FuturesFees>(message, 0);
  terms.to.futuresMakerFeePpm(static_cast<std::int32_t>(fees.maker_ppm))
      .futuresTakerFeePpm(static_cast<std::int32_t>(fees.taker_ppm))
      .hasOwnFuturesFees(static_cast<std::uint8_t>(fees.is_set));
  return terms.size();
}

std::size_t TranslatePosition(std::span<const std::byte> message, std::span<std::byte> buffer) {
  Translation<sbe::HoldingUpdate, sbe::v2::HoldingUpdate> update(message, buffer);
  update.to.totalProfit(TotalsOf(update.from).realised);
  return update.size();
}

// Returns the rows without the zeros that pad the table.
template <class Row, std::size_t kRows>
std::span<const Row> UsedRows(const std::array<Row, kRows>& rows) {
  std::size_t count = kRows;
  while (count > 0 && rows[count - 1] == Row{}) {
    --count;
  }
  return {rows.data(), count};
}

std::size_t TranslateContract(std::span<const std::byte> message, std::span<std::byte> buffer) {
  Translation<sbe::ContractDefinition, sbe::v2::ContractDefinition> contract(message, buffer);
  const auto tier_rows = RowsFrom<TierRows>(contract.from.tiers());
  auto& tiers = contract.to.tiersCount(static_cast<std::uint16_t>(UsedRows(tier_rows).size()));
  for (const TierRow& row : UsedRows(tier_rows)) {
    tiers.next().notionalFloor(row.floor).maxLeverage(row.max_leverage);
    tiers.maintenanceMarginPpm(row.maintenance_ppm);
  }
  const auto feed_rows = RowsFrom<FeedRows>(contract.from.feeds());
  auto& feeds = contract.to.feedsCount(static_cast<std::uint16_t>(UsedRows(feed_rows).size()));
  for (const FeedRow& row : UsedRows(feed_rows)) {
    feeds.next().account(row.account).weight(row.weight).isOwnMarket(row.is_own_market);
  }
  return contract.size();
}

// Returns `message` itself if both versions have the same layout.
std::span<const std::byte> InVersionTwo(std::span<const std::byte> message,
                                        std::span<std::byte> buffer) {
  switch (ReadMessageHeader(message).template_id) {
    case sbe::ExecutionReport::sbeTemplateId():
      return buffer.first(TranslateReport(message, buffer));
    case sbe::SymbolDefinition::sbeTemplateId():
      return buffer.first(TranslateDefinition(message, buffer, ""));
    case sbe::AccountTerms::sbeTemplateId():
      return buffer.first(TranslateAccountTerms(message, buffer));
    case sbe::HoldingUpdate::sbeTemplateId():
      return buffer.first(TranslatePosition(message, buffer));
    case sbe::ContractDefinition::sbeTemplateId():
      return buffer.first(TranslateContract(message, buffer));
    default:
      return message;
  }
}

void AppendInVersionTwo(std::span<const std::byte> message, std::vector<std::byte>& to) {
  std::array<std::byte, kMaxTranslatedEventBytes> buffer;
  const std::span<const std::byte> translated = InVersionTwo(message, buffer);
  to.resize(to.size() + kFrameHeaderBytes);
  WriteFrameHeader(&to[to.size() - kFrameHeaderBytes], translated.size());
  to.insert(to.end(), translated.begin(), translated.end());
  SetWireVersion(std::span(to).last(translated.size()), WireVersion::kTwo);
}

}  // namespace

void AppendForClient(WireVersion version, std::span<const std::byte> frame,
                     std::vector<std::byte>& to) {
  const std::span<const std::byte> message = frame.subspan(kFrameHeaderBytes);
  if (version == WireVersion::kTwo) {
    return AppendInVersionTwo(message, to);
  }
  const std::size_t start = to.size();
  to.insert(to.end(), frame.begin(), frame.end());
  if (OmitsTrailingRecord(message)) {
    to.push_back(std::byte{0});
    WriteFrameHeader(&to[start], message.size() + 1);
  }
}

std::vector<std::byte> DefinitionForBothVersions(std::span<const std::byte> message) {
  std::vector<std::byte> both(kMaxTranslatedEventBytes);
  both.resize(TranslateDefinition(message, both, TrailingField(message, 0)));
  return both;
}

}  // namespace lockstep
