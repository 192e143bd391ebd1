// Deposits, withdrawals and their terms, as the engine, history and the gateways share them.
// docs/operate/custody.md describes the protocol. Snapshots and history store these records byte
// for byte.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/ascii.h"
#include "base/limits.h"
#include "lockstep_sbe/PaymentReport.h"
#include "protocol/entry.h"

namespace lockstep {

inline constexpr std::size_t kMaxNetworkBytes = 16;
inline constexpr std::size_t kMaxPaymentAddressBytes = 128;
inline constexpr std::size_t kMaxAddressTagBytes = 48;
// Enough for a transaction id of 88 characters and an output index.
inline constexpr std::size_t kMaxExternalIdBytes = 100;
inline constexpr std::uint32_t kMaxListedAddresses = 20;  // per account
// Both patterns fit into one command.
inline constexpr std::size_t kMaxAddressPatternBytes = 200;
inline constexpr std::size_t kMaxMemoPatternBytes = 96;
// Dust is what a deposit has below the asset's smallest unit. It has this many further decimals.
inline constexpr int kDustDecimals = 18;
inline constexpr std::int64_t kDustPerUnit = 1'000'000'000'000'000'000;

// Whether `text` may be an address, a tag or an id: visible ASCII without quotes and separators.
constexpr bool IsPaymentText(std::string_view text, std::size_t max_bytes) {
  return text.size() <= max_bytes && std::ranges::all_of(text, [](char c) {
           return c > ' ' && c <= '~' && !std::string_view("\"'`\\,;<>").contains(c);
         });
}

// Text of at most kBytes, padded with zeros.
template <std::size_t kBytes>
struct FixedText {
  std::array<char, kBytes> bytes{};

  constexpr FixedText() = default;
  constexpr FixedText(std::string_view text) {
    std::ranges::copy(text.substr(0, kBytes), bytes.begin());
  }
  [[nodiscard]] constexpr std::string_view view() const {
    return {bytes.begin(), std::ranges::find(bytes, '\0')};
  }
  [[nodiscard]] constexpr std::uint8_t size() const {
    return static_cast<std::uint8_t>(view().size());
  }
  friend bool operator==(const FixedText&, const FixedText&) = default;
};

using NetworkName = FixedText<kMaxNetworkBytes>;

struct PaymentAddress {
  NetworkName network{};
  FixedText<kMaxPaymentAddressBytes> address{};
  FixedText<kMaxAddressTagBytes> tag{};

  friend bool operator==(const PaymentAddress&, const PaymentAddress&) = default;
};

// "0x" and 40 to 64 hexadecimal digits, as on Ethereum. Letter case is only a checksum there.
constexpr bool IsHexAddress(std::string_view lower) {
  return lower.size() >= 42 && lower.size() <= 66 && lower.starts_with("0x") &&
         lower.find_first_not_of("0123456789abcdef", 2) == std::string_view::npos;
}

// Whether the text ends with a checksum of BIP 173 (bech32) or BIP 350 (bech32m).
constexpr bool IsBech32Address(std::string_view lower) {
  constexpr std::string_view kDigits = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
  constexpr std::array<std::uint32_t, 5> kGenerator = {0x3b6a57b2, 0x26508e6d, 0x1ea119fa,
                                                       0x3d4233dd, 0x2a1462b3};
  const std::size_t separator = lower.rfind('1');
  if (separator == std::string_view::npos || separator == 0 || lower.size() - separator < 7 ||
      lower.find_first_not_of(kDigits, separator + 1) != std::string_view::npos) {
    return false;
  }
  std::uint32_t checksum = 1;
  const auto add = [&](std::size_t digit) {
    const std::uint32_t top = checksum >> 25U;
    checksum = (checksum & 0x1ff'ffffU) << 5U ^ static_cast<std::uint32_t>(digit);
    for (std::size_t bit = 0; bit < kGenerator.size(); ++bit) {
      checksum ^= (top >> bit & 1U) != 0 ? kGenerator[bit] : 0;
    }
  };
  for (const char c : lower.substr(0, separator)) {
    add(static_cast<unsigned char>(c) / 32U);
  }
  add(0);
  for (const char c : lower.substr(0, separator)) {
    add(static_cast<unsigned char>(c) % 32U);
  }
  for (const char c : lower.substr(separator + 1)) {
    add(kDigits.find(c));
  }
  return checksum == 1 || checksum == 0x2bc830a3;
}

// Lower-cases a hexadecimal or bech32 address, so that it has one spelling. Any other address, such
// as one in base58, and every tag keep their letter case.
constexpr PaymentAddress CanonicalAddress(const PaymentAddress& address) {
  PaymentAddress lower = address;
  for (char& c : lower.address.bytes) {
    c = LowerCase(c);
  }
  const std::string_view text = lower.address.view();
  return IsHexAddress(text) || IsBech32Address(text) ? lower : address;
}

// The terms of one asset on one network: see SetCustodyTerms in the schema.
struct NetworkTerms {
  std::int64_t min_withdrawal = 0;
  std::int64_t withdrawal_fee = 0;
  std::int64_t daily_limit = 0;
  std::int64_t approval_above = 0;
  std::int64_t second_approval_above = limits::kMaxAmount;
  std::uint32_t asset = 0;  // id
  std::uint32_t daily_count = 100;
  std::uint32_t address_delay_s = 86'400;
  std::uint32_t withdraw_enabled = 1;
  NetworkName network{};

  friend bool operator==(const NetworkTerms&, const NetworkTerms&) = default;
};

// Makes the limits and approval thresholds of `terms` at least as strict as those of `other`,
// because they apply to an asset on all its networks.
constexpr void TightenLimits(NetworkTerms& terms, const NetworkTerms& other) {
  if (other.daily_limit != 0 && (terms.daily_limit == 0 || other.daily_limit < terms.daily_limit)) {
    terms.daily_limit = other.daily_limit;
  }
  terms.daily_count = std::min(terms.daily_count, other.daily_count);
  terms.approval_above = std::min(terms.approval_above, other.approval_above);
  terms.second_approval_above = std::min(terms.second_approval_above, other.second_approval_above);
}

// See SetNetworkRules in the schema.
struct NetworkRules {
  struct OfAsset {
    std::int64_t min_deposit = 0;
    std::int64_t withdrawal_step = 1;
    std::uint32_t asset = 0;  // id
    std::uint32_t deposit_enabled = 1;
    NetworkName network{};

    friend bool operator==(const OfAsset&, const OfAsset&) = default;
  };
  // All assets on the network share these rules.
  struct OfAddresses {
    std::uint64_t memo_required = 0;
    FixedText<kMaxAddressPatternBytes> address_pattern{};
    FixedText<kMaxMemoPatternBytes> memo_pattern{};

    friend bool operator==(const OfAddresses&, const OfAddresses&) = default;
  };

  OfAsset funds{};
  OfAddresses addresses{};
};

// See CustodyBalance in the schema.
struct CustodyBalance {
  std::int64_t withdrawing = 0;
  std::int64_t held = 0;
  std::int64_t shortfall = 0;
  std::int64_t dust_units = 0;
  std::int64_t dust = 0;  // below kDustPerUnit

  friend bool operator==(const CustodyBalance&, const CustodyBalance&) = default;
};

// See PaymentReport in the schema.
struct Payment {
  std::uint64_t id = 0;
  std::uint64_t account = 0;
  std::uint64_t owner = 0;
  std::uint64_t counterparty = 0;
  std::int64_t amount = 0;
  std::int64_t fee = 0;
  std::int64_t created_ns = 0;
  std::int64_t updated_ns = 0;
  std::uint32_t asset = 0;  // id
  std::uint8_t kind = 0;    // PaymentKind
  std::uint8_t state = 0;   // PaymentState
  std::uint8_t approvals_missing = 0;
  std::uint8_t is_repeat = 0;
  PaymentAddress address{};
  FixedText<limits::kMaxClientOrderIdBytes> client_id{};
  FixedText<kMaxExternalIdBytes> external_id{};

  friend bool operator==(const Payment&, const Payment&) = default;
};
static_assert(sizeof(Payment) == 400);

// ---- codecs; SBE's data fields must be read and written in order, starting with the address ----

template <class Codec>
PaymentAddress TakePaymentAddress(Codec& codec) {
  return {.network = codec.getNetworkAsStringView(),
          .address = codec.getAddressAsStringView(),
          .tag = codec.getTagAsStringView()};
}

template <class Codec>
void PutPaymentAddress(Codec& codec, const PaymentAddress& address) {
  codec.putNetwork(address.network.bytes.data());
  codec.putAddress(address.address.bytes.data(), address.address.size());
  codec.putTag(address.tag.bytes.data(), address.tag.size());
}

template <class Codec>
NetworkTerms TakeNetworkTerms(const Codec& codec) {
  return {.min_withdrawal = codec.minWithdrawal(),
          .withdrawal_fee = codec.withdrawalFee(),
          .daily_limit = codec.dailyLimit(),
          .approval_above = codec.approvalAbove(),
          .second_approval_above = codec.secondApprovalAbove(),
          .asset = codec.asset(),
          .daily_count = codec.dailyCount(),
          .address_delay_s = codec.addressDelaySeconds(),
          .withdraw_enabled = codec.withdrawEnabled(),
          .network = codec.getNetworkAsStringView()};
}

template <class Codec>
void PutNetworkTerms(Codec& codec, const NetworkTerms& terms) {
  codec.minWithdrawal(terms.min_withdrawal).withdrawalFee(terms.withdrawal_fee);
  codec.dailyLimit(terms.daily_limit).dailyCount(terms.daily_count);
  codec.approvalAbove(terms.approval_above).secondApprovalAbove(terms.second_approval_above);
  codec.asset(terms.asset).addressDelaySeconds(terms.address_delay_s);
  codec.withdrawEnabled(terms.withdraw_enabled != 0 ? 1 : 0).reserved8(0).reserved16(0);
  codec.putNetwork(terms.network.bytes.data());
}

template <class Codec>
NetworkRules TakeNetworkRules(Codec codec) {
  return {.funds = {.min_deposit = codec.minDeposit(),
                    .withdrawal_step = codec.withdrawalStep(),
                    .asset = codec.asset(),
                    .deposit_enabled = codec.depositEnabled(),
                    .network = codec.getNetworkAsStringView()},
          .addresses = {.memo_required = codec.memoRequired(),
                        .address_pattern = codec.getAddressPatternAsStringView(),
                        .memo_pattern = codec.getMemoPatternAsStringView()}};
}

template <class Codec>
void PutNetworkRules(Codec& codec, const NetworkRules& rules) {
  const auto& [funds, addresses] = rules;
  codec.minDeposit(funds.min_deposit).withdrawalStep(funds.withdrawal_step).asset(funds.asset);
  codec.depositEnabled(funds.deposit_enabled != 0 ? 1 : 0);
  codec.memoRequired(addresses.memo_required != 0 ? 1 : 0).reserved16(0);
  codec.putNetwork(funds.network.bytes.data());
  codec.putAddressPattern(addresses.address_pattern.bytes.data(), addresses.address_pattern.size());
  codec.putMemoPattern(addresses.memo_pattern.bytes.data(), addresses.memo_pattern.size());
}

template <class Codec>
CustodyBalance TakeCustodyBalance(const Codec& codec) {
  return {.withdrawing = codec.withdrawing(),
          .held = codec.held(),
          .shortfall = codec.shortfall(),
          .dust_units = codec.dustUnits(),
          .dust = codec.dust()};
}

// What a shortfall means for the customer's accounts on other clusters. Events contain these values.
enum class DebtorStatus : std::uint8_t { kActive, kFrozen, kRestricted };

template <class Codec>
void PutCustodyBalance(Codec& codec, std::uint32_t asset_id, const CustodyBalance& balance,
                       DebtorStatus status) {
  codec.withdrawing(balance.withdrawing).held(balance.held).shortfall(balance.shortfall);
  codec.dustUnits(balance.dust_units).dust(balance.dust).asset(asset_id);
  codec.isFrozen(static_cast<std::uint8_t>(status)).reserved8(0).reserved16(0);
}

inline Payment DecodePayment(std::span<const std::byte> event) {
  auto report = Decode<sbe::PaymentReport>(event);
  return {.id = report.paymentId(),
          .account = report.header().account(),
          .owner = report.owner(),
          .counterparty = report.counterparty(),
          .amount = report.amount(),
          .fee = report.fee(),
          .created_ns = report.createdNs(),
          .updated_ns = report.header().timestampNs(),
          .asset = report.asset(),
          .kind = report.kindRaw(),
          .state = report.stateRaw(),
          .approvals_missing = report.approvalsMissing(),
          .is_repeat = report.isRepeat(),
          .address = TakePaymentAddress(report),
          .client_id = report.getClientIdAsStringView(),
          .external_id = report.getExternalIdAsStringView()};
}

}  // namespace lockstep
