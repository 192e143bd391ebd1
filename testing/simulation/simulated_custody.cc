#include "testing/simulation/simulated_custody.h"

#include <fmt/format.h>

#include <vector>

#include "base/time_units.h"
#include "lockstep_sbe/AddressReport.h"
#include "lockstep_sbe/AdvanceWithdrawal.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/CreditDeposit.h"
#include "protocol/rules.h"
#include "protocol/text/text.h"

namespace lockstep::simulation {
namespace {

constexpr std::uint64_t kFirstApprover = 71;
constexpr std::uint64_t kFirstConnector = 81;

}  // namespace

SimulatedCustody::SimulatedCustody(SimulatedCluster& cluster, std::uint64_t customers,
                                   Timeline& timeline, Verdict& verdict, Planted planted)
    : cluster_(cluster),
      customers_(customers),
      timeline_(timeline),
      planted_(planted),
      book_(verdict) {
  cluster.log_checker().Observe([this](auto command, auto event) {
    if (!command.empty()) {
      OnEvent(command, event);
    }
  });
  RunOnce();
}

std::string SimulatedCustody::Missing() const {
  return outcomes_.empty() ? book_.Missing() : "a response to " + outcomes_.begin()->second;
}

void SimulatedCustody::RunOnce() {
  timeline_.After(timeline_.Between(kNsPerMs, 80 * kNsPerMs), [this] { RunOnce(); });
  if (cluster_.log_checker().rules() < kRulesOfCustody) {
    return;
  }
  if (!is_finishing_) {
    RunCustomer(1 + timeline_.Below(customers_));
  }
  for (const auto& [amount, line] : deposits_) {
    Send(planted_ == Planted::kRenamesDeposits && timeline_.OneIn(50) ? line + "-retry" : line);
  }
  for (const auto& [claim, line] : outcomes_) {
    Send(planted_ == Planted::kReleasesOnTimeout ? StepOf(claim, "released") : line);
  }
  if (const MatchingEngine* const engine = cluster_.AnyEngine()) {
    const BalanceSheet sheet = engine->ReadBalanceSheet();
    for (const Payment& withdrawal : sheet.withdrawals) {
      Advance(withdrawal);
    }
  }
}

void SimulatedCustody::RunCustomer(std::uint64_t account) {
  if (!addresses_.contains(account)) {
    Send(fmt::format("create_asset asset={} name=CASH", kCustodyAsset));
    Send(
        fmt::format("set_custody_terms asset={} network=N withdrawal_fee={} daily_count=1000 "
                    "approval_above=3000 second_approval_above=9000 withdraw_enabled=1",
                    kCustodyAsset, kWithdrawalFee));
    Send(fmt::format("add_deposit_address network=N address=a{}", timeline_.Below(2 * customers_)));
    Send(fmt::format("assign_deposit_address account={} network=N", account));
    return;
  }
  const std::int64_t amount = ++last_amount_;
  const std::string funds = fmt::format("asset={} network=N amount={}", kCustodyAsset, amount);
  if (timeline_.OneIn(2)) {
    book_.OnArrival(account, amount);
    deposits_[amount] = fmt::format("credit_deposit {} address={} external_id=in{}", funds,
                                    addresses_[account], amount);
  } else {
    Send(fmt::format("list_withdrawal_address target={} network=N address=home", account));
    Send(fmt::format("request_withdrawal account={} {} address=home client_id=w{}", account, funds,
                     amount));
  }
}

// Cancels, rejections and claims are sent in every state, and race with each other.
void SimulatedCustody::Advance(const Payment& withdrawal) {
  const std::uint64_t id = withdrawal.id;
  if (timeline_.OneIn(10)) {
    Send(fmt::format("advance_withdrawal account={} id={} {}", withdrawal.account, id,
                     timeline_.OneIn(2) ? "canceled" : "rejected"));
  }
  if (withdrawal.state == sbe::PaymentState::HELD) {
    Send(fmt::format("advance_withdrawal id={} approved actor={}", id,
                     kFirstApprover + timeline_.Below(3)));
  }
  for (const Claim& claim : {Claim(kFirstConnector, id), Claim(kFirstConnector + 1, id)}) {
    if (timeline_.OneIn(2)) {
      Send(StepOf(claim, "claimed"));
    }
  }
}

void SimulatedCustody::OnEvent(std::span<const std::byte> command,
                               std::span<const std::byte> event) {
  const std::uint16_t template_id = ReadMessageHeader(event).template_id;
  if (template_id == sbe::BalanceUpdate::sbeTemplateId()) {
    if (const auto update = Decode<sbe::BalanceUpdate>(event); update.asset() == kCustodyAsset) {
      book_.OnBalanceChange(update.change());
    }
  } else if (template_id == sbe::AddressReport::sbeTemplateId()) {
    if (auto report = Decode<sbe::AddressReport>(event); report.listedNs() == 0) {
      addresses_[report.header().account()] = report.getAddressAsString();
    }
  } else if (template_id == sbe::PaymentReport::sbeTemplateId() && !timeline_.OneIn(4)) {
    timeline_.After(RandomDelayNs(),
                    [this, sent = std::vector(command.begin(), command.end()),
                     payment = DecodePayment(event)] { OnResponse(sent, payment); });
  }
}

void SimulatedCustody::OnResponse(std::span<const std::byte> command, const Payment& payment) {
  if (ReadMessageHeader(command).template_id == sbe::CreditDeposit::sbeTemplateId()) {
    deposits_.erase(Decode<sbe::CreditDeposit>(command).amount());
  }
  if (ReadMessageHeader(command).template_id != sbe::AdvanceWithdrawal::sbeTemplateId()) {
    return;
  }
  const Claim claim(Decode<sbe::AdvanceWithdrawal>(command).header().account(), payment.id);
  if (payment.state != sbe::PaymentState::CLAIMED) {
    outcomes_.erase(claim);
  } else if (decided_.insert(claim).second) {
    const bool is_paid = planted_ == Planted::kSharesClaimant || !timeline_.OneIn(5);
    if (is_paid) {
      book_.OnPayout(payment.account, payment.amount);
    }
    Send(outcomes_[claim] = StepOf(claim, is_paid ? "confirmed external_id=out" : "released"));
  }
}

std::string SimulatedCustody::StepOf(const Claim& claim, const std::string& state) const {
  return fmt::format("advance_withdrawal account={} actor={} id={} {}", claim.first,
                     planted_ == Planted::kSharesClaimant ? 1 : claim.first, claim.second, state);
}

std::int64_t SimulatedCustody::RandomDelayNs() {
  return timeline_.Between(kNsPerMs / 10, (timeline_.OneIn(5) ? 3'000 : 20) * kNsPerMs);
}

void SimulatedCustody::Send(const std::string& line) {
  const auto command = CommandFromText(line).value();
  for (std::uint64_t copies = timeline_.OneIn(3) ? timeline_.Below(4) : 1; copies > 0; --copies) {
    timeline_.After(RandomDelayNs(), [this, command] { cluster_.Submit(command); });
  }
}

}  // namespace lockstep::simulation
