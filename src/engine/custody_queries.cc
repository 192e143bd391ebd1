#include "engine/custody_queries.h"

#include <cstdint>

#include "engine/commands/house_commands.h"
#include "engine/events/custody_events.h"

namespace lockstep {
namespace {

std::uint32_t WriteAddressesOf(EventWriter& events, const CustodyTables& custody,
                               std::uint64_t account) {
  std::uint32_t rows = 0;
  for (const auto& pool : custody.pools.rows()) {
    if (const auto* const number =
            custody.address_numbers.Find({account, pool.key[1], pool.key[2]})) {
      WriteAddressReport(
          events, account,
          custody.deposit_addresses.Find({*number, pool.key[1], pool.key[2]})->address);
      ++rows;
    }
  }
  for (std::uint32_t place = 0; place < kMaxListedAddresses; ++place) {
    if (const ListedAddress* const listed = custody.allowlists.Find({account, place})) {
      WriteAddressReport(events, account, listed->address, listed->listed_ns);
      ++rows;
    }
  }
  return rows;
}

}  // namespace

QuerySummary QueryCustody(EngineParts& parts, QueryKind kind, std::uint64_t account,
                          std::uint64_t skip, std::uint32_t max_rows) {
  if (kind == QueryKind::kHouseFunds) {
    return HouseCommands(parts.state, parts.current, parts.events, parts.perpetuals).QueryFunds();
  }
  if (parts.state.custody == nullptr) {
    return {};
  }
  const CustodyTables& custody = *parts.state.custody;
  if (kind == QueryKind::kAddresses) {
    return {.rows = WriteAddressesOf(parts.events, custody, account)};
  }
  QuerySummary summary;
  if (kind == QueryKind::kCustodyTerms) {
    for (const auto& row : custody.terms.rows()) {
      WriteCustodyTerms(parts.events, custody, row.value);
      ++summary.rows;
    }
    return summary;
  }
  const auto open = custody.withdrawals.rows();
  for (; skip < open.size() && summary.rows < max_rows; ++skip, ++summary.rows) {
    WritePaymentReport(parts.events, open[skip].value, true);
  }
  summary.more = skip < open.size();
  return summary;
}

}  // namespace lockstep
