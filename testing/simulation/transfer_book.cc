#include "testing/simulation/transfer_book.h"

#include <utility>

#include "client/wire.h"
#include "gateway/event_headers.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/TransferReport.h"

namespace lockstep::simulation {

void TransferBook::OnEvent(const std::string& cluster, std::span<const std::byte> event) {
  if (auto update = As<sbe::BalanceUpdate>(event)) {
    // Deposits and withdrawals have a non-zero source.
    changes_[cluster] = update->source() == 0 ? update->change() : 0;
  } else if (As<sbe::HoldingUpdate>(event) || As<sbe::PaymentReport, 4>(event)) {
    changes_[cluster] = 0;  // a futures wallet transfer, or a custody payment
  } else if (As<sbe::TransferReport>(event)) {
    OnReport(cluster, event, std::exchange(changes_[cluster], 0));
  }
}

void TransferBook::OnReport(const std::string& cluster, std::span<const std::byte> event,
                            std::int64_t change) {
  using Reported = sbe::TransferState;
  auto report = Decode<sbe::TransferReport>(event);
  const auto reported = report.state();
  const bool is_target = reported == Reported::CREDITED || reported == Reported::REFUSED;
  const std::string source = is_target ? report.getClusterAsString() : cluster;
  Transfer& transfer = transfers_[source][report.number()];
  const State before = transfer.state;
  bool is_valid = change == 0;
  switch (reported) {
    case Reported::SENT:
      is_valid = change == -report.amount() && transfer.amount == 0;
      transfer = {.number = report.number(),
                  .account = EventHeaderOf(event).account(),
                  .asset = report.asset(),
                  .amount = report.amount()};
      break;
    case Reported::CREDITED:
      // Without a balance change, this is the response to a duplicate.
      is_valid = change == 0 ? before == State::kCredited || before == State::kEnded
                             : before == State::kSent && change == transfer.amount;
      transfer.state = before == State::kSent ? State::kCredited : before;
      break;
    case Reported::REFUSED:
      is_valid = change == 0 && before != State::kCredited;
      transfer.state = before == State::kSent ? State::kRefused : before;
      break;
    case Reported::FINISHED:
      is_valid = change == 0 && before == State::kCredited;
      transfer.state = State::kEnded;
      break;
    case Reported::RETURNED:
      is_valid = change == transfer.amount && before == State::kRefused;
      transfer.state = State::kEnded;
      break;
    default:
      break;
  }
  if (!is_valid) {
    verdict_.Fail("transfer " + std::to_string(report.number()) + " of cluster " + source +
                  " has moved " + std::to_string(change) + " units in cluster " + cluster +
                  ", which reported " + Reported::c_str(reported));
  }
}

std::vector<TransferBook::Transfer> TransferBook::OpenFrom(const std::string& source) const {
  std::vector<Transfer> open;
  if (const auto sent = transfers_.find(source); sent != transfers_.end()) {
    for (const auto& [number, transfer] : sent->second) {
      if (transfer.amount != 0 && transfer.state != State::kEnded) {
        open.push_back(transfer);
      }
    }
  }
  return open;
}

std::uint64_t TransferBook::transfers() const {
  std::uint64_t count = 0;
  for (const auto& [source, sent] : transfers_) {
    count += sent.size();
  }
  return count;
}

}  // namespace lockstep::simulation
