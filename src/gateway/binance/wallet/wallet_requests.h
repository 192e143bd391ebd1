// What the wallet endpoints share: parameters, Binance's errors, and the response to a payment.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "gateway/api/api_call.h"
#include "gateway/api/command_outcome.h"
#include "history/api/books.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/reference_data.h"

namespace lockstep {

[[nodiscard]] ApiError MakeWalletError(sbe::RejectReason::Value reason);
[[nodiscard]] ApiError MainAccountOnlyError();
[[nodiscard]] ApiError SecondFactorError();

// Returns the response to a rejected command, and nullopt if the command succeeded.
[[nodiscard]] std::optional<ApiResponse> WalletRejection(const CommandOutcome& outcome);

// Whether the asset has the ISO 4217 code of a currency that Binance's clients treat as fiat.
[[nodiscard]] bool IsFiat(const AssetInfo& asset);

// Returns an asset without a name after an error.
[[nodiscard]] AssetInfo ReadCoin(ParameterReader& reader, const ReferenceData& reference,
                                 std::string_view name);
// Reads the mandatory, positive `amount`.
[[nodiscard]] std::int64_t ReadWalletAmount(ParameterReader& reader, const AssetInfo& asset);
// Reads startTime, endTime and limit.
[[nodiscard]] PaymentQuery ReadPaymentQuery(ParameterReader& reader, AccountId account,
                                            sbe::PaymentKind::Value kind);
// Returns the part of `rows` on a page, which counts from 1.
template <class Row>
[[nodiscard]] std::span<const Row> PageOf(const std::vector<Row>& rows, std::size_t page,
                                          std::size_t size) {
  const std::span<const Row> rest =
      std::span(rows).subspan(std::min(rows.size(), (page - 1) * size));
  return rest.first(std::min(rest.size(), size));
}

}  // namespace lockstep
