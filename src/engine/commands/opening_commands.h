// The balances that customers bring from another system: "Opening balances" in
// docs/reference/matching.md.
//
// Their receipts share the custody's table of receipts, and never expire.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "engine/commands/payment_handler.h"
#include "lockstep_sbe/OpeningFact.h"
#include "protocol/query_kind.h"

namespace lockstep {

class OpeningCommands : public PaymentHandler {
 public:
  using PaymentHandler::PaymentHandler;

  RejectReason Approve(std::span<const std::byte> command);
  RejectReason Credit(std::span<const std::byte> command);
  RejectReason SetCutoff(std::span<const std::byte> command);

  [[nodiscard]] static bool Serves(QueryKind kind) {
    return kind >= QueryKind::kOpeningRoom && kind <= QueryKind::kDepositAddresses;
  }
  // The summary's `rows` counts the rows of the table that were examined.
  [[nodiscard]] QuerySummary Query(QueryKind kind, std::string_view name, std::uint64_t skip) const;

 private:
  void Report(sbe::OpeningFact::Value fact, std::int64_t amount = 0, std::uint32_t asset_id = 0,
              std::uint64_t account = 0) const;
  void ReportRoom() const;
};

}  // namespace lockstep
