#include "testing/simulation/simulated_reversals.h"

#include <fmt/format.h>

#include <algorithm>

#include "base/time_units.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/PaymentReport.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/text/text.h"

namespace lockstep::simulation {
namespace {

// Each reversal leaves two records in the table of payments, which is small in a simulation.
constexpr std::uint64_t kMaxReversals = 200;

}  // namespace

SimulatedReversals::SimulatedReversals(SimulatedCluster& cluster, std::uint64_t customers,
                                       Timeline& timeline)
    : cluster_(cluster), customers_(customers), timeline_(timeline) {
  cluster.log_checker().Observe([this](auto command, auto event) { OnEvent(command, event); });
  RunOnce();
}

std::string SimulatedReversals::Missing() const {
  return step_ == Step::kIdle ? "" : "a response to " + LineOfStep();
}

void SimulatedReversals::RunOnce() {
  timeline_.After(timeline_.Between(kNsPerMs, 600 * kNsPerMs), [this] { RunOnce(); });
  if (step_ == Step::kIdle && !is_finishing_ && number_ < kMaxReversals &&
      cluster_.log_checker().rules() >= kRulesOfRestrictions) {
    step_ = Step::kCredit;
    ++number_;
    account_ = 1 + timeline_.Below(customers_);
  }
  if (step_ == Step::kCredit) {
    cluster_.Submit(CommandFromText("create_asset asset=5 name=LOST").value());
    cluster_.Submit(CommandFromText("set_custody_terms asset=5 network=L").value());
  }
  if (step_ != Step::kIdle) {
    cluster_.Submit(CommandFromText(LineOfStep()).value());
  }
}

std::string SimulatedReversals::LineOfStep() const {
  const std::string funds = fmt::format("target={} asset=5 amount=7", account_);
  if (step_ == Step::kSpend) {
    return fmt::format("withdraw {} source=77 number={}", funds, number_);
  }
  return fmt::format("{}_deposit {} network=L external_id={}{}",
                     step_ == Step::kReverse ? "reverse" : "credit", funds,
                     step_ == Step::kPay ? "paid" : "lost", number_);
}

void SimulatedReversals::OnEvent(std::span<const std::byte> command,
                                 std::span<const std::byte> event) {
  const std::uint16_t response = step_ == Step::kSpend ? sbe::BalanceUpdate::sbeTemplateId()
                                                       : sbe::PaymentReport::sbeTemplateId();
  if (step_ != Step::kIdle && ReadMessageHeader(event).template_id == response &&
      std::ranges::equal(command, CommandFromText(LineOfStep()).value())) {
    step_ = step_ == Step::kPay ? Step::kIdle : static_cast<Step>(static_cast<int>(step_) + 1);
  }
}

}  // namespace lockstep::simulation
