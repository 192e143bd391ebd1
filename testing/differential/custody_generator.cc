#include "testing/differential/custody_generator.h"

#include <initializer_list>
#include <stdexcept>
#include <utility>

#include "base/limits.h"
#include "base/time_units.h"
#include "protocol/text/text.h"

namespace lockstep::testing {
namespace {

// A word of a line, or a field with its value.
struct LineItem {
  LineItem(const char* word) : text(word) {}
  LineItem(std::string fields) : text(std::move(fields)) {}
  LineItem(const std::string& key, const std::string& value) : text(key + "=" + value) {}
  LineItem(const std::string& key, std::int64_t value) : LineItem(key, std::to_string(value)) {}

  std::string text;
};

// Braces fix the order of evaluation, so every compiler draws the same random numbers.
std::string LineOf(std::initializer_list<LineItem> items) {
  std::string line;
  for (const LineItem& item : items) {
    if (!item.text.ends_with('=')) {
      line += (line.empty() ? "" : " ") + item.text;
    }
  }
  return line;
}

Message MessageOfLine(const std::string& line) {
  auto message = CommandFromText(line);
  if (!message) {
    throw std::invalid_argument(message.error().message());
  }
  return std::move(*message);
}

}  // namespace

CustodyGenerator::CustodyGenerator(std::uint64_t seed, Market market)
    : random_(seed * 37), market_(std::move(market)) {}

Step CustodyGenerator::Next(const model::ModelEngine& model) {
  if (now_ns_ == 0 || random_.Chance(60)) {
    // Feeds quote the market's own time, so a run with contracts skips none.
    if (model.futures().contracts.empty() && random_.Between(0, 300) == 0) {
      skipped_ns_ += 40'000 * kNsPerSecond;
    }
    Step step = market_(model);
    now_ns_ = step.timestamp_ns += skipped_ns_;
    return step;
  }
  if (random_.Chance(8)) {
    const std::string query = LineOf({"query",
                                      {"account", random_.Chance(5) ? RandomAccount() : 0},
                                      {"kind", random_.Pick<int>({11, 12, 13, 14, 20, 21, 25})},
                                      {"order", RandomAccount()},
                                      {"after", random_.Between(0, 2)},
                                      {"rows", random_.Between(0, 3)}});
    return {StepKind::kQuery, now_ns_, MessageOfLine(query)};
  }
  if (!sent_.empty() && random_.Chance(15)) {
    sent_.push_back(random_.Chance(30) ? sent_.back() : random_.Pick(sent_));
  } else {
    sent_.push_back(LineOf({AnyCommand(model),
                            {"flags", random_.Pick<int>({0, 0, 2, 24, 26})},
                            {"main", random_.Chance(20) ? RandomAccount() : 0},
                            {"request", random_.Chance(10) ? random_.Between(1, 1'000) : 0}}));
  }
  return {random_.Chance(10) ? StepKind::kJoined : StepKind::kCommand, now_ns_,
          MessageOfLine(sent_.back())};
}

std::string CustodyGenerator::AnyCommand(const model::ModelEngine& model) {
  const std::int64_t choice = random_.Between(0, 99);
  const std::int64_t account = RandomAccount();
  if (choice < 1) {
    return LineOf({"activate_rules",
                   {"rules", random_.Chance(92) ? 8 : random_.Between(9, 10)},
                   {"known_by_all", 10}});
  }
  if (random_.Chance(12)) {
    return RandomNetworkCommand(model.custody());
  }
  if (choice < 5) {
    return RandomTerms();
  }
  if (choice < 8) {
    return LineOf({"add_deposit_address", RandomAddress(20)});
  }
  if (choice < 11) {
    return LineOf({"assign_deposit_address", {"account", account}, {"network", RandomNetwork()}});
  }
  if (choice < 20) {
    return LineOf({"list_withdrawal_address",
                   {"account", random_.Chance(50) ? account : 0},
                   {"target", account},
                   {"is_removal", random_.Chance(20) ? 1 : 0},
                   RandomAddress(account == 1 ? 25 : 2)});
  }
  if (choice < 32) {
    return LineOf({"credit_deposit",
                   {"target", random_.Chance(50) ? account : 0},
                   {"asset", RandomAsset()},
                   {"amount", RandomAmount()},
                   RandomAddress(20),
                   {"external_id", RandomText(2'000, 100)},
                   RandomStamp()});
  }
  if (choice < 57) {
    return LineOf({"request_withdrawal",
                   {"account", account},
                   {"asset", RandomAsset()},
                   {"amount", RandomAmount()},
                   RandomAddress(2),
                   {"client_id", random_.Chance(50) ? RandomText(200, 36) : ""}});
  }
  if (choice < 85) {
    return RandomAdvance(model.custody());
  }
  if (choice < 90) {
    return LineOf({"internal_transfer",
                   {"account", account},
                   {"target", RandomAccount()},
                   {"owner", RandomAccount()},
                   {"asset", RandomAsset()},
                   {"amount", RandomAmount()}});
  }
  if (choice == 99) {
    return RandomOpening();
  }
  return choice < 97 ? RandomCollection() : LineOf({"close_positions", {"account", account}});
}

std::string CustodyGenerator::RandomTerms() {
  return LineOf({"set_custody_terms",
                 {"asset", RandomAsset()},
                 {"network", RandomNetwork()},
                 {"min_withdrawal", random_.Between(0, 5)},
                 {"withdrawal_fee", random_.Chance(90) ? random_.Between(0, 3) : RandomAmount()},
                 {"daily_limit", random_.Pick<int>({0, 0, 60, 1'000})},
                 {"daily_count", random_.Pick<int>({2, 20, 1'000, 1'000})},
                 {"approval_above", RandomAmount()},
                 {"second_approval_above", random_.Pick<int>({20, 100, 10'000})},
                 {"address_delay_seconds", random_.Pick<int>({0, 0, 1, 60})},
                 {"withdraw_enabled", random_.Chance(80) ? 1 : random_.Between(0, 2)}});
}

std::string CustodyGenerator::RandomNetworkCommand(const model::CustodyState& custody) {
  const std::int64_t choice = random_.Between(0, 99);
  if (choice < 15) {
    return LineOf({"set_network_rules",
                   {"asset", RandomAsset()},
                   {"network", RandomNetwork()},
                   {"min_deposit", random_.Chance(50) ? 0 : RandomAmount()},
                   {"withdrawal_step", random_.Pick<int>({0, 1, 1, 1, 1, 1, 2})},
                   {"deposit_enabled", random_.Chance(60) ? 1 : random_.Between(0, 2)},
                   {"memo_required", random_.Chance(90) ? 0 : random_.Between(1, 2)},
                   {"address_pattern", RandomText(2, 200)},
                   {"memo_pattern", RandomText(2, 96)}});
  }
  if (choice < 30) {
    return LineOf({"change_deposit_address",
                   {"target", random_.Chance(70) ? RandomAccount() : 0},
                   RandomAddress(20)});
  }
  if (choice < 60 || custody.payments.empty()) {
    return LineOf({"credit_exact_deposit",
                   {"target", random_.Chance(50) ? RandomAccount() : 0},
                   {"asset", RandomAsset()},
                   {"amount", random_.Chance(20) ? 0 : RandomAmount()},
                   {"dust", random_.Chance(90) ? random_.Between(0, kDustPerUnit - 1)
                                               : random_.Pick<std::int64_t>({-1, 0, kDustPerUnit})},
                   RandomAddress(20),
                   {"external_id", RandomText(2'000, 100)},
                   RandomStamp()});
  }
  const Payment& payment = !custody.held.empty() && random_.Chance(30)
                               ? custody.payments[random_.Pick(custody.held) - 1]
                               : random_.Pick(custody.payments);
  const LineItem id("external_id", std::string(payment.external_id.view()));
  if (choice < 70) {
    return LineOf({"approve_deposit", id});
  }
  const auto dust = custody.dust_of.find(payment.id);
  return LineOf({"reverse_deposit",
                 {"target", random_.Chance(80) ? static_cast<std::int64_t>(payment.account) : 0},
                 {"asset", payment.asset},
                 {"amount", random_.Chance(95) ? payment.amount : RandomAmount()},
                 {"dust", dust != custody.dust_of.end() && random_.Chance(95) ? dust->second : 0},
                 {"network", std::string(payment.address.network.view())},
                 {"address", std::string(payment.address.address.view())},
                 {"tag", std::string(payment.address.tag.view())},
                 id,
                 RandomStamp()});
}

std::string CustodyGenerator::RandomAdvance(const model::CustodyState& custody) {
  using State = sbe::PaymentState;
  std::int64_t id = random_.Between(0, std::ssize(custody.payments) + 1);
  std::int64_t account = RandomAccount();
  std::int64_t state = random_.Between(0, 8);
  if (!custody.open.empty() && random_.Chance(80)) {
    const Payment& withdrawal = custody.payments[random_.Pick(custody.open) - 1];
    id = static_cast<std::int64_t>(withdrawal.id);
    account = random_.Chance(70) ? static_cast<std::int64_t>(withdrawal.account) : account;
    state = random_.Chance(60) ? withdrawal.state + 1 : state;
  }
  const bool has_actor =
      (state != State::CANCELED && state != State::REJECTED) != random_.Chance(3);
  const bool has_id = (state == State::CONFIRMED) != random_.Chance(3);
  return LineOf({"advance_withdrawal",
                 {"account", account},
                 {"id", id},
                 {"state", state},
                 {"actor", has_actor ? random_.Between(3, 5) : 0},
                 {"external_id", has_id ? RandomText(2, 100) : ""}});
}

std::string CustodyGenerator::RandomCollection() {
  return LineOf({"collect_funds",
                 {"target", RandomAccount()},
                 {"book", random_.Pick<std::string>(
                              {"spot_fees", "futures_fees", "insurance", "insurance", "custody"})},
                 {"asset", RandomAsset()},
                 {"symbol", random_.Between(0, 4)},
                 {"amount", RandomAmount()},
                 RandomStamp()});
}

std::string CustodyGenerator::RandomOpening() {
  const LineItem plan("plan_low", random_.Between(1, 2));
  if (random_.Chance(25)) {
    return LineOf({"approve_opening", plan, RandomStamp()});
  }
  if (random_.Chance(15)) {
    return LineOf({"approve_action", RandomStamp()});
  }
  if (random_.Chance(3)) {  // rare, because the account's undated deposits are then refused
    return LineOf({"set_deposit_cutoff",
                   {"target", RandomAccount()},
                   {"arrival", random_.Pick<std::int64_t>({0, 1, UINT32_MAX})}});
  }
  return LineOf({"credit_opening",
                 plan,
                 {"target", RandomAccount()},
                 {"asset", RandomAsset()},
                 {"amount", random_.Chance(70) ? 5 : RandomAmount()},
                 {"name", RandomNetwork()}});
}

std::string CustodyGenerator::RandomStamp() {
  // The actions 1 and 4097 share a place.
  return random_.Chance(70) ? ""
                            : LineOf({{"operator", random_.Between(1, 2)},
                                      {"threshold", random_.Pick<int>({0, 100, 10'000})},
                                      {"action", random_.Pick<int>({1, 2, 4'097})},
                                      {"action_high", random_.Pick<int>({0, 1, 1, 1, 2})}});
}

std::string CustodyGenerator::RandomAddress(std::int64_t choices) {
  // Each of these hexadecimal addresses has four spellings.
  if (random_.Chance(25)) {
    const auto prefix = random_.Pick<std::string>({"0xab", "0xAb", "0xaB", "0xAB"});
    const auto digit = static_cast<char>('0' + random_.Between(0, choices / 4));
    return "network=N address=" + prefix + std::string(38, digit);
  }
  return LineOf({{"network", RandomNetwork()},
                 {"address", RandomText(choices, 128)},
                 {"tag", random_.Chance(5) ? RandomText(1, 48) : ""}});
}

std::string CustodyGenerator::RandomNetwork() {
  return random_.Chance(80) ? "N" : random_.Pick<std::string>({"M", "M", "SIXTEEN-LETTERS!", "a;"});
}

std::string CustodyGenerator::RandomText(std::int64_t choices, std::size_t max_bytes) {
  return random_.Chance(95) ? std::to_string(random_.Between(1, choices))
                            : random_.Pick<std::string>({"", "a%20b", "a,b", "1%00", "%ff",
                                                         std::string(max_bytes, 'x'),
                                                         std::string(max_bytes + 1, 'x')});
}

std::int64_t CustodyGenerator::RandomAccount() {
  return random_.Chance(90) ? random_.Between(1, 4) : random_.Between(0, 30);
}

std::int64_t CustodyGenerator::RandomAsset() {
  return random_.Chance(70) ? 2 : random_.Between(0, 4);
}

std::int64_t CustodyGenerator::RandomAmount() {
  if (random_.Chance(5)) {
    return random_.Pick<std::int64_t>(
        {0, -1, limits::kMaxAmount, limits::kMaxAmount + 1, INT64_MAX});
  }
  return random_.Chance(85) ? random_.Between(1, 30) : std::int64_t{1} << random_.Between(5, 40);
}

}  // namespace lockstep::testing
