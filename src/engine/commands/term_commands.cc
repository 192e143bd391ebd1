#include "engine/commands/term_commands.h"

#include <algorithm>

#include "base/limits.h"
#include "base/power_of_ten.h"
#include "engine/checks/account_checks.h"
#include "engine/memory/hash.h"
#include "lockstep_sbe/CopyTerm.h"
#include "lockstep_sbe/SetAccountTerms.h"
#include "lockstep_sbe/SetFeeTier.h"
#include "lockstep_sbe/TermRow.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {
namespace {

using sbe::TermKind;

constexpr std::uint32_t kLastFeeTier = AccountProfileTable::kTiers;
// The time of a term that was set before rules 9. It wins only against a term that was never set.
constexpr std::int64_t kUndatedNs = 1;
// A page ends with the account that reaches one of these.
constexpr std::uint32_t kTermRowsPerPage = 500;
constexpr std::uint32_t kTermAccountsPerPage = 4'096;

std::size_t LinkPartOf(TermKind::Value kind) {
  return kind == TermKind::FEES           ? ProfileLink::kFees
         : kind == TermKind::FUTURES_FEES ? ProfileLink::kFuturesFees
                                          : ProfileLink::kTradeGroup;
}

std::int64_t DateOfTerm(std::int64_t changed_ns, bool is_set) {
  return changed_ns == 0 && is_set ? kUndatedNs : changed_ns;
}

// Returns -1 for a kind that cannot be copied.
std::int64_t MaxTermAmount(std::uint8_t kind) {
  switch (kind) {
    case TermKind::FEES:
    case TermKind::FUTURES_FEES:
      return 1;
    case TermKind::TRADE_GROUP:
      return UINT32_MAX;
    case TermKind::TIER:
    case TermKind::OTHER_VOLUME:
      return limits::kMaxAmount;
    default:
      return -1;
  }
}

}  // namespace

// ---- the table ----

TermCommands::Term TermCommands::TierTerm(std::uint32_t tier) const {
  const FeeTier& fees = profiles_.Tier(tier);
  return {.kind = TermKind::TIER,
          .subject = tier,
          .changed_ns = DateOfTerm(profiles_.TierChangedNs(tier), fees.volume != 0),
          .amount = fees.volume,
          .rates = fees.rates,
          .asset = profiles_.currency().asset};
}

TermCommands::Term TermCommands::AccountTerm(AccountSlot account, TermKind::Value kind) const {
  const AccountProfile& profile = profiles_.Of(account);
  Term term{.kind = kind, .subject = state_.accounts[account].id};
  if (kind == TermKind::OTHER_VOLUME) {
    term.amount = profiles_.OtherVolume(account);
    term.asset = profiles_.currency().asset;
    return term;
  }
  if (kind == TermKind::TRADE_GROUP) {
    term.amount = profile.trade_group;
  } else {
    term.amount = kind == TermKind::FEES ? profile.has_own_fees : profile.has_futures_fees;
    term.rates = kind == TermKind::FEES ? profile.own : profile.futures;
  }
  term.changed_ns = DateOfTerm(profile.link.changed_ns[LinkPartOf(kind)], term.amount != 0);
  return term;
}

std::int64_t TermCommands::LastTierChangeNs() const {
  std::int64_t last_ns = 0;
  for (std::uint32_t tier = 1; tier <= kLastFeeTier; ++tier) {
    last_ns = std::max(last_ns, TierTerm(tier).changed_ns);
  }
  return last_ns;
}

std::int64_t TermCommands::TimeAfter(std::int64_t changed_ns) const {
  return state_.rules() < kRulesOfCommonTerms ? 0 : std::max(state_.clock.now_ns, changed_ns + 1);
}

void TermCommands::StoreTier(const Term& term) {
  const auto tier = static_cast<std::uint32_t>(term.subject);
  profiles_.SetCurrency(term.asset, PowerOfTen(state_.assets[term.asset].scale));
  profiles_.SetTier(tier, {.volume = term.amount, .rates = term.rates});
  profiles_.SetTierChangedNs(tier, term.changed_ns);
}

void TermCommands::Store(AccountSlot account, const Term& term) {
  ProfileLink link = profiles_.Of(account).link;
  if (term.kind == TermKind::OTHER_VOLUME) {
    link.other_volume = term.amount;
    link.other_series = profiles_.currency().series;
    return profiles_.SetLink(account, link);
  }
  const FeeRates* const rates = term.amount != 0 ? &term.rates : nullptr;
  if (term.kind == TermKind::FEES) {
    profiles_.SetFees(account, rates);
  } else if (term.kind == TermKind::FUTURES_FEES) {
    profiles_.SetFuturesFees(account, rates);
  } else {
    profiles_.SetTradeGroup(account, static_cast<std::uint32_t>(term.amount));
  }
  link.changed_ns[LinkPartOf(term.kind)] = term.changed_ns;
  profiles_.SetLink(account, link);
}

// ---- an operator's commands ----

RejectReason TermCommands::SetAccountTerms(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetAccountTerms>(command);
  const std::uint64_t id = codec.targetAccount();
  AccountSlot account = state_.accounts.Find(id);
  if (account == 0) {
    const RejectReason reason =
        CheckAccountWithoutRow(state_, IsTargetRegistered(state_, current_.context, id), true);
    if (reason != RejectReason::NONE) {
      return reason;
    }
  }
  using Change = sbe::AccountTerm;
  const std::uint8_t change = codec.termRaw();
  const FeeRates rates{codec.makerFeePpm(), codec.takerFeePpm()};
  const bool has_rates = change == Change::FEES || change == Change::FUTURES_FEES;
  const Change::Value last_change =
      state_.rules() >= kRulesOfFuturesFees ? Change::NO_FUTURES_FEES : Change::TRADE_GROUP;
  if (change == Change::NONE || change > last_change || (has_rates && !AreValid(rates))) {
    return RejectReason::INVALID_DEFINITION;
  }
  state_.accounts.EnsureRow(id, account);
  Term term{.kind = change <= Change::NO_FEES ? TermKind::FEES : TermKind::FUTURES_FEES,
            .amount = has_rates ? 1 : 0,
            .rates = rates};
  if (change == Change::TRADE_GROUP) {
    term = {.kind = TermKind::TRADE_GROUP, .amount = codec.tradeGroup()};
  }
  term.changed_ns = TimeAfter(AccountTerm(account, term.kind).changed_ns);
  Store(account, term);
  reporter_.ReportProfile(account);
  return RejectReason::NONE;
}

RejectReason TermCommands::SetFeeTier(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetFeeTier>(command);
  const std::uint32_t asset = state_.assets.Find(codec.asset());
  if (asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  const FeeTier tier{.volume = codec.volume(), .rates = {codec.makerFeePpm(), codec.takerFeePpm()}};
  if (codec.tier() == 0 || codec.tier() > kLastFeeTier || tier.volume < 0 ||
      tier.volume > limits::kMaxAmount || !AreValid(tier.rates)) {
    return RejectReason::INVALID_DEFINITION;
  }
  const std::int64_t changed_ns = TimeAfter(LastTierChangeNs());
  if (profiles_.currency().asset != 0 && profiles_.currency().asset != asset) {
    for (std::uint32_t removed = 1; removed <= kLastFeeTier; ++removed) {
      StoreTier({TermKind::TIER, removed, changed_ns, 0, {}, asset});
    }
  }
  StoreTier({TermKind::TIER, codec.tier(), changed_ns, tier.volume, tier.rates, asset});
  reporter_.events().WriteFeeTier(codec.tier(), tier, state_.assets[asset].id);
  return RejectReason::NONE;
}

// ---- copies ----

RejectReason TermCommands::CopyTerm(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::CopyTerm>(command);
  const FeeRates rates{codec.makerFeePpm(), codec.takerFeePpm()};
  if (codec.amount() < 0 || codec.amount() > MaxTermAmount(codec.kindRaw()) || !AreValid(rates) ||
      codec.changedNs() < 0 || codec.changedNs() > limits::kMaxAmount || codec.subject() == 0 ||
      (codec.kindRaw() == TermKind::TIER && codec.subject() > kLastFeeTier)) {
    return RejectReason::INVALID_DEFINITION;
  }
  const Term term{.kind = static_cast<TermKind::Value>(codec.kindRaw()),
                  .subject = codec.subject(),
                  .changed_ns = codec.changedNs(),
                  .amount = codec.amount(),
                  .rates = rates,
                  .asset = state_.assets.Find(codec.asset())};
  return term.kind == TermKind::TIER ? CopyTier(term) : CopyAccountTerm(term);
}

RejectReason TermCommands::CopyTier(const Term& term) {
  if (term.asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  const auto tier = static_cast<std::uint32_t>(term.subject);
  const Term own = TierTerm(tier);
  if (term.changed_ns > (term.asset == own.asset ? own.changed_ns : LastTierChangeNs())) {
    StoreTier(term);
    reporter_.events().WriteFeeTier(tier, profiles_.Tier(tier), state_.assets[term.asset].id);
  } else {
    Report(own);
  }
  return RejectReason::NONE;
}

RejectReason TermCommands::CopyAccountTerm(const Term& term) {
  const bool is_volume = term.kind == TermKind::OTHER_VOLUME;
  if (is_volume && (term.asset == 0 || term.asset != profiles_.currency().asset)) {
    return RejectReason::UNKNOWN_ASSET;
  }
  AccountSlot account = state_.accounts.Find(term.subject);
  if (account == 0) {
    if (!state_.HasRoomForAccount()) {
      return RejectReason::EXCHANGE_FULL;
    }
    account = state_.accounts.Add(term.subject, sbe::AccountStatus::ACTIVE);
    ProfileLink link{};
    link.is_placeholder = 1;
    profiles_.SetLink(account, link);
  }
  if (is_volume || term.changed_ns > AccountTerm(account, term.kind).changed_ns) {
    Store(account, term);
  }
  Report(AccountTerm(account, term.kind));
  return RejectReason::NONE;
}

// ---- the query ----

QuerySummary TermCommands::Query(std::uint64_t skip, std::uint64_t known_revision,
                                 std::uint32_t day) const {
  if (state_.rules() < kRulesOfCommonTerms) {
    return {.reason = RejectReason::UNKNOWN_COMMAND};
  }
  day = std::max(day, state_.clock.Today());
  if (skip == 0) {
    // Any JSON parser can hold 53 bits.
    const std::uint64_t mark = TimelineOf(state_).last_action;
    const std::uint64_t revision = Mix(profiles_.Revision(), day, mark) >> 11 | 1;
    Report({.kind = TermKind::REVISION,
            .subject = revision,
            .amount = static_cast<std::int64_t>(mark)});
    if (revision == known_revision) {
      return {};
    }
    for (std::uint32_t tier = 1; tier <= kLastFeeTier; ++tier) {
      if (const Term term = TierTerm(tier); term.changed_ns != 0) {
        Report(term);
      }
    }
  }
  QuerySummary summary;
  std::uint32_t written = 0;
  for (std::uint64_t at = skip; at < state_.accounts.count(); ++at, ++summary.rows) {
    if (written >= kTermRowsPerPage || summary.rows >= kTermAccountsPerPage) {
      summary.more = true;
      break;
    }
    written += ListAccount(static_cast<AccountSlot>(at + 1), day);
  }
  return summary;
}

std::uint32_t TermCommands::ListAccount(AccountSlot account, std::uint32_t day) const {
  std::uint32_t rows = 0;
  const auto list = [&](const Term& term) {
    if ((term.changed_ns | term.amount) != 0) {
      Report(term);
      ++rows;
    }
  };
  for (const TermKind::Value kind :
       {TermKind::FEES, TermKind::FUTURES_FEES, TermKind::TRADE_GROUP, TermKind::OTHER_VOLUME}) {
    list(AccountTerm(account, kind));
  }
  // The engine's own freezes are no operator's decision.
  if (const ProfileLink& link = profiles_.Of(account).link;
      link.status == state_.accounts[account].status) {
    list({.kind = TermKind::STATUS,
          .subject = state_.accounts[account].id,
          .changed_ns = link.changed_ns[ProfileLink::kStatus],
          .amount = link.status});
  }
  list({.kind = TermKind::VOLUME,
        .subject = state_.accounts[account].id,
        .amount = profiles_.OwnVolumeBefore(account, day),
        .asset = profiles_.currency().asset});
  return rows;
}

void TermCommands::Report(const Term& term) const {
  EventWriter& events = reporter_.events();
  auto event = events.Begin<sbe::TermRow>(current_.context.account, 0, 0);
  events.FillReply(event, 0, true);
  event.subject(term.subject).changedNs(term.changed_ns).amount(term.amount).kind(term.kind);
  event.makerFeePpm(term.rates.maker_ppm).takerFeePpm(term.rates.taker_ppm);
  event.asset(term.asset == 0 ? 0 : state_.assets[term.asset].id).reserved8(0).reserved16(0);
  events.Commit(event);
}

}  // namespace lockstep
