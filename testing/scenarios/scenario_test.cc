// Plays every *.txt of this folder on the engine and on its model. Also checks that together they
// contain every pair of order type (or command) and reject reason that docs/reference/matching.md
// allows.
#include "testing/scenarios/scenario.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"
#include "protocol/shape.h"
#include "testing/support/directories.h"
#include "testing/support/machine.h"

namespace lockstep::testing {
namespace {

const std::string kDirectory = testing_support::SourceDirectory() + "/testing/scenarios";

std::vector<std::string> Files() {
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(kDirectory)) {
    if (entry.path().extension() == ".txt") {
      files.push_back(entry.path().filename().string());
    }
  }
  std::sort(files.begin(), files.end());
  return files;
}

class ScenarioTest : public ::testing::TestWithParam<std::string> {};

TEST_P(ScenarioTest, OnTheEngine) {
  const Status status = PlayScenario(kDirectory, GetParam(), MakeEngineMachine);
  EXPECT_TRUE(status.ok()) << status.message();
}

TEST_P(ScenarioTest, OnTheModel) {
  const Status status = PlayScenario(kDirectory, GetParam(), MakeModelMachine);
  EXPECT_TRUE(status.ok()) << status.message();
}

INSTANTIATE_TEST_SUITE_P(Files, ScenarioTest, ::testing::ValuesIn(Files()), [](const auto& file) {
  std::string name = file.param.substr(0, file.param.find('.'));
  std::replace(name.begin(), name.end(), '-', '_');
  return name;
});

// The model knows only one cluster.
TEST(ClusterScenarioTest, CopiedTerms) {
  const Status status = PlayScenario(kDirectory, "engine_only/copied-terms.txt", MakeEngineMachine);
  EXPECT_TRUE(status.ok()) << status.message();
}

// ---- coverage ----

using enum sbe::RejectReason::Value;
using Reason = sbe::RejectReason::Value;
using Pairs = std::set<std::pair<std::string, Reason>>;

template <class Codec>
std::string TypeName(const Message& command) {
  const auto order = Decode<Codec>(command);
  switch (order.orderTypeRaw()) {
    case sbe::OrderType::LIMIT:
      return "limit";
    case sbe::OrderType::LIMIT_MAKER:
      return "limit_maker";
    case sbe::OrderType::MARKET:
      return order.quoteQuantity() != 0 ? "market by quote" : "market by quantity";
    case sbe::OrderType::STOP_LOSS:
    case sbe::OrderType::STOP_LOSS_LIMIT:
    case sbe::OrderType::TAKE_PROFIT:
    case sbe::OrderType::TAKE_PROFIT_LIMIT:
      return "stop";
    default:
      return "no type";
  }
}

// The kind of a rejected command; for new orders, their type.
std::string KeyOf(const Message& command) {
  if (CheckShape(command, kCommandShapes) != ShapeError::kNone) {
    return "bytes";
  }
  switch (ReadMessageHeader(command).template_id) {
    case sbe::NewOrder::SBE_TEMPLATE_ID:
      return "new " + TypeName<sbe::NewOrder>(command);
    case sbe::SessionStep::SBE_TEMPLATE_ID: {
      const auto payload = DecodeSessionStep(command).payload;
      return KeyOf(Message(payload.begin(), payload.end()));
    }
    case sbe::CancelReplace::SBE_TEMPLATE_ID:
      return "cancel_replace " + TypeName<sbe::CancelReplace>(command);
    default:
      return "template " + std::to_string(ReadMessageHeader(command).template_id);
  }
}

template <class Codec>
std::string TemplateKey() {
  return "template " + std::to_string(Codec::sbeTemplateId());
}

std::map<std::string, std::vector<Reason>> CustodyReasons() {
  std::map<std::string, std::vector<Reason>> table;
  table[TemplateKey<sbe::SetCustodyTerms>()] = {UNKNOWN_ASSET, INVALID_DEFINITION, EXCHANGE_FULL,
                                                UNKNOWN_COMMAND};
  table[TemplateKey<sbe::AddDepositAddress>()] = {INVALID_ADDRESS, UNKNOWN_NETWORK, EXCHANGE_FULL,
                                                  UNKNOWN_COMMAND};
  table[TemplateKey<sbe::AssignDepositAddress>()] = {UNKNOWN_ACCOUNT,   ACCOUNT_DISABLED,
                                                     EXCHANGE_FULL,     UNKNOWN_NETWORK,
                                                     NO_UNUSED_ADDRESS, UNKNOWN_COMMAND};
  table[TemplateKey<sbe::ListWithdrawalAddress>()] = {
      UNKNOWN_ACCOUNT,  INVALID_ADDRESS,    UNKNOWN_NETWORK, UNKNOWN_ADDRESS,
      ACCOUNT_DISABLED, TOO_MANY_ADDRESSES, EXCHANGE_FULL,   UNKNOWN_COMMAND};
  table[TemplateKey<sbe::CreditDeposit>()] = {
      INVALID_ADDRESS, INVALID_DEFINITION, UNKNOWN_NETWORK, PAYMENT_ID_REUSED, UNKNOWN_ADDRESS,
      UNKNOWN_ACCOUNT, INVALID_AMOUNT,     EXCHANGE_FULL,   UNKNOWN_COMMAND,   NUMBER_FORGOTTEN};
  table[TemplateKey<sbe::RequestWithdrawal>()] = {
      UNKNOWN_ACCOUNT,      ACCOUNT_DISABLED,     INVALID_ADDRESS,   INVALID_CLIENT_ORDER_ID,
      UNKNOWN_NETWORK,      INVALID_AMOUNT,       PAYMENT_ID_REUSED, WITHDRAWALS_SUSPENDED,
      BELOW_MIN_WITHDRAWAL, UNKNOWN_ADDRESS,      ADDRESS_TOO_NEW,   DAILY_LIMIT_REACHED,
      EXCHANGE_FULL,        INSUFFICIENT_BALANCE, FUNDS_MISSING,     UNKNOWN_COMMAND,
      HAS_SHORTFALL,        WITHDRAWAL_STEP,      MEMO_REQUIRED};
  table[TemplateKey<sbe::AdvanceWithdrawal>()] = {
      INVALID_DEFINITION, UNKNOWN_WITHDRAWAL,    WRONG_WITHDRAWAL_STATE, NEEDS_OTHER_APPROVER,
      ACCOUNT_DISABLED,   WITHDRAWALS_SUSPENDED, UNKNOWN_COMMAND,        HAS_SHORTFALL,
      WITHDRAWAL_STEP,    MEMO_REQUIRED};
  table[TemplateKey<sbe::InternalTransfer>()] = {
      UNKNOWN_ACCOUNT, ACCOUNT_DISABLED,     EXCHANGE_FULL, INVALID_DEFINITION, UNKNOWN_ASSET,
      INVALID_AMOUNT,  INSUFFICIENT_BALANCE, FUNDS_MISSING, UNKNOWN_COMMAND};
  table[TemplateKey<sbe::CollectFunds>()] = {
      UNKNOWN_ACCOUNT, EXCHANGE_FULL,  ACCOUNT_DISABLED,     INVALID_DEFINITION, UNKNOWN_SYMBOL,
      UNKNOWN_ASSET,   INVALID_AMOUNT, INSUFFICIENT_BALANCE, UNKNOWN_COMMAND};
  table[TemplateKey<sbe::ClosePositions>()] = {UNKNOWN_ACCOUNT, UNKNOWN_COMMAND};
  table[TemplateKey<sbe::ApproveOpening>()] = {NEEDS_OTHER_APPROVER, EXCHANGE_FULL,
                                               UNKNOWN_COMMAND};
  table[TemplateKey<sbe::ApproveAction>()] = {NEEDS_OTHER_APPROVER, EXCHANGE_FULL, UNKNOWN_COMMAND};
  table[TemplateKey<sbe::CreditOpening>()] = {
      INVALID_DEFINITION, NEEDS_OTHER_APPROVER, PAYMENT_ID_REUSED, UNKNOWN_ACCOUNT,
      UNKNOWN_ASSET,      INVALID_AMOUNT,       EXCHANGE_FULL,     UNKNOWN_COMMAND};
  table[TemplateKey<sbe::SetDepositCutoff>()] = {INVALID_DEFINITION, UNKNOWN_ACCOUNT, EXCHANGE_FULL,
                                                 UNKNOWN_COMMAND};
  table[TemplateKey<sbe::SetNetworkRules>()] = {UNKNOWN_ASSET, INVALID_DEFINITION, EXCHANGE_FULL,
                                                UNKNOWN_COMMAND};
  table[TemplateKey<sbe::ChangeDepositAddress>()] = {
      UNKNOWN_ACCOUNT, INVALID_ADDRESS, UNKNOWN_NETWORK, UNKNOWN_ADDRESS,
      ADDRESS_TAKEN,   EXCHANGE_FULL,   UNKNOWN_COMMAND};
  // CreditDeposit covers the reasons that do not depend on the dust.
  table[TemplateKey<sbe::CreditExactDeposit>()] = {PAYMENT_ID_REUSED, INVALID_AMOUNT,
                                                   UNKNOWN_COMMAND};
  table[TemplateKey<sbe::ApproveDeposit>()] = {INVALID_DEFINITION, UNKNOWN_DEPOSIT, INVALID_AMOUNT,
                                               UNKNOWN_COMMAND};
  table[TemplateKey<sbe::ReverseDeposit>()] = {
      INVALID_ADDRESS,   INVALID_DEFINITION,   UNKNOWN_NETWORK, UNKNOWN_DEPOSIT,
      PAYMENT_ID_REUSED, NEEDS_OTHER_APPROVER, UNKNOWN_COMMAND};
  return table;
}

// Every pair that may occur.
Pairs Allowed() {
  std::map<std::string, std::vector<Reason>> table = CustodyReasons();
  const std::vector<Reason> every_order = {UNKNOWN_ACCOUNT,
                                           ACCOUNT_DISABLED,
                                           UNKNOWN_SYMBOL,
                                           MARKET_CLOSED,
                                           INVALID_SIDE,
                                           INVALID_TIME_IN_FORCE,
                                           INVALID_PRICE,
                                           INVALID_SELF_TRADE_PREVENTION,
                                           INVALID_CLIENT_ORDER_ID,
                                           INVALID_QUANTITY,
                                           NOTIONAL_TOO_SMALL,
                                           NOTIONAL_TOO_LARGE,
                                           DUPLICATE_CLIENT_ORDER_ID,
                                           INSUFFICIENT_BALANCE,
                                           EXCHANGE_FULL,
                                           REQUEST_ID_REUSED,
                                           REQUEST_TABLE_FULL,
                                           REQUEST_ID_TOO_OLD};
  const std::vector<Reason> priced = {PRICE_TOO_LOW, PRICE_TOO_HIGH, PRICE_NOT_ON_TICK,
                                      PRICE_OUTSIDE_BAND, TOO_MANY_OPEN_ORDERS};
  const std::vector<Reason> by_quantity = {QUANTITY_TOO_SMALL, QUANTITY_TOO_LARGE,
                                           QUANTITY_NOT_ON_LOT};
  // The other order types cover the reasons that do not depend on the type.
  table["new stop"] = {UNKNOWN_ACCOUNT,       ACCOUNT_DISABLED,
                       UNKNOWN_SYMBOL,        MARKET_CLOSED,
                       INVALID_SIDE,          INVALID_ORDER_TYPE,
                       INVALID_TIME_IN_FORCE, INVALID_SELF_TRADE_PREVENTION,
                       POST_ONLY_MARKET,      INVALID_CLIENT_ORDER_ID,
                       INVALID_PRICE,         INVALID_QUANTITY,
                       INVALID_TRIGGER,       PRICE_TOO_LOW,
                       PRICE_TOO_HIGH,        PRICE_NOT_ON_TICK,
                       QUANTITY_TOO_SMALL,    QUANTITY_TOO_LARGE,
                       QUANTITY_NOT_ON_LOT,   NOTIONAL_TOO_SMALL,
                       NOTIONAL_TOO_LARGE,    PRICE_OUTSIDE_BAND,
                       NOT_IN_THIS_PHASE,     TRIGGER_REACHED,
                       TOO_MANY_OPEN_ORDERS,  DUPLICATE_CLIENT_ORDER_ID,
                       INSUFFICIENT_BALANCE};
  for (const std::string command : {"new ", "cancel_replace "}) {
    for (const std::string type :
         {"limit", "limit_maker", "market by quantity", "market by quote"}) {
      auto& reasons = table[command + type];
      const auto add = [&reasons](const std::vector<Reason>& more) {
        reasons.insert(reasons.end(), more.begin(), more.end());
      };
      add(every_order);
      if (type.starts_with("limit")) {
        add(priced);
      }
      if (type != "market by quote") {
        add(by_quantity);
      }
      add({type == "limit_maker" ? WOULD_TAKE_LIQUIDITY : POST_ONLY_MARKET});
      add({command == "new " ? FUNDS_MISSING : UNKNOWN_ORDER});
      if (command == "cancel_replace ") {
        add({ORDER_ID_MISMATCH});
      }
    }
    table[command + "no type"] = {INVALID_ORDER_TYPE};
  }
  table[TemplateKey<sbe::CancelOrder>()] = {
      UNKNOWN_ACCOUNT,         UNKNOWN_SYMBOL,    MARKET_CLOSED,    UNKNOWN_ORDER,
      INVALID_CLIENT_ORDER_ID, ORDER_ID_MISMATCH, CANCEL_RESTRICTED};
  const auto add_to = [&table](const std::string& key, const std::vector<Reason>& more) {
    table[key].insert(table[key].end(), more.begin(), more.end());
  };
  add_to("new limit", {NOT_IN_THIS_PHASE, INVALID_DISPLAY_QUANTITY, TOO_MANY_PARTS,
                       TOO_MANY_ICEBERGS, POSITION_TOO_LARGE});
  add_to("new market by quantity", {NOT_IN_THIS_PHASE, POSITION_TOO_LARGE});
  add_to("new market by quote", {POSITION_TOO_LARGE});
  add_to("new stop", {TOO_MANY_TRIGGER_ORDERS, NO_HOLDING});
  add_to("new limit", {INVALID_PEG, NOTHING_TO_PEG_TO});
  add_to("new limit_maker", {INVALID_PEG});
  add_to("new market by quantity", {INVALID_PEG});
  add_to("new stop", {INVALID_PEG});
  add_to("cancel_replace limit", {POSITION_TOO_LARGE, CANCEL_RESTRICTED});
  add_to("cancel_replace stop", {UNKNOWN_ORDER, TOO_MANY_TRIGGER_ORDERS});
  table[TemplateKey<sbe::CancelAll>()] = {UNKNOWN_ACCOUNT, UNKNOWN_SYMBOL, MARKET_CLOSED,
                                          INVALID_SIDE};
  table[TemplateKey<sbe::CancelAllAfter>()] = {UNKNOWN_ACCOUNT, UNKNOWN_COMMAND};
  table[TemplateKey<sbe::AmendOrder>()] = {
      UNKNOWN_ACCOUNT,           ACCOUNT_DISABLED,   UNKNOWN_SYMBOL,      MARKET_CLOSED,
      INVALID_CLIENT_ORDER_ID,   UNKNOWN_ORDER,      ORDER_ID_MISMATCH,   INVALID_QUANTITY,
      AMEND_NOT_A_REDUCTION,     QUANTITY_TOO_SMALL, QUANTITY_NOT_ON_LOT, NOTIONAL_TOO_SMALL,
      DUPLICATE_CLIENT_ORDER_ID, FUNDS_MISSING};
  table[TemplateKey<sbe::ReplaceOrder>()] = {FUNDS_MISSING,           UNKNOWN_ACCOUNT,
                                             ACCOUNT_DISABLED,        UNKNOWN_SYMBOL,
                                             MARKET_CLOSED,           UNKNOWN_ORDER,
                                             ORDER_ID_MISMATCH,       INVALID_PRICE,
                                             INVALID_QUANTITY,        NOTHING_TO_CHANGE,
                                             PRICE_TOO_LOW,           PRICE_TOO_HIGH,
                                             PRICE_NOT_ON_TICK,       QUANTITY_TOO_SMALL,
                                             QUANTITY_TOO_LARGE,      QUANTITY_NOT_ON_LOT,
                                             NOTIONAL_TOO_SMALL,      NOTIONAL_TOO_LARGE,
                                             PRICE_OUTSIDE_BAND,      POST_ONLY_MARKET,
                                             WOULD_TAKE_LIQUIDITY,    INSUFFICIENT_BALANCE,
                                             INVALID_ORDER_TYPE,      POSITION_TOO_LARGE,
                                             TOO_MANY_PARTS,          DUPLICATE_CLIENT_ORDER_ID,
                                             INVALID_CLIENT_ORDER_ID, INVALID_SIDE,
                                             WRONG_HOLDING_SIDE,      AMEND_NOT_A_REDUCTION};
  table[TemplateKey<sbe::PlaceOrderList>()] = {UNKNOWN_ACCOUNT,       ACCOUNT_DISABLED,
                                               UNKNOWN_SYMBOL,        MARKET_CLOSED,
                                               INVALID_LIST,          INVALID_SIDE,
                                               INVALID_TIME_IN_FORCE, INVALID_SELF_TRADE_PREVENTION,
                                               POST_ONLY_MARKET,      INVALID_CLIENT_ORDER_ID,
                                               INVALID_PRICE,         INVALID_QUANTITY,
                                               INVALID_TRIGGER,       PRICE_TOO_LOW,
                                               PRICE_TOO_HIGH,        PRICE_NOT_ON_TICK,
                                               QUANTITY_TOO_SMALL,    QUANTITY_TOO_LARGE,
                                               QUANTITY_NOT_ON_LOT,   NOTIONAL_TOO_SMALL,
                                               NOTIONAL_TOO_LARGE,    PRICE_OUTSIDE_BAND,
                                               TRIGGER_REACHED,       INVALID_LIST_PRICES,
                                               TOO_MANY_OPEN_ORDERS,  DUPLICATE_CLIENT_ORDER_ID,
                                               WOULD_TAKE_LIQUIDITY,  INSUFFICIENT_BALANCE,
                                               EXCHANGE_FULL,         UNKNOWN_COMMAND,
                                               TOO_MANY_ORDER_LISTS,  TOO_MANY_TRIGGER_ORDERS,
                                               NOT_IN_THIS_PHASE};
  add_to(TemplateKey<sbe::PlaceOrderList>(), {FUNDS_MISSING});
  table[TemplateKey<sbe::CancelOrderList>()] = {
      UNKNOWN_ACCOUNT, UNKNOWN_SYMBOL,    MARKET_CLOSED,  INVALID_CLIENT_ORDER_ID,
      UNKNOWN_ORDER,   ORDER_ID_MISMATCH, UNKNOWN_COMMAND};
  table[TemplateKey<sbe::CreateAsset>()] = {INVALID_DEFINITION, ALREADY_EXISTS, EXCHANGE_FULL};
  table[TemplateKey<sbe::CreateSymbol>()] = {INVALID_DEFINITION, ALREADY_EXISTS, UNKNOWN_ASSET,
                                             EXCHANGE_FULL};
  table[TemplateKey<sbe::SetSymbolStatus>()] = {UNKNOWN_SYMBOL, INVALID_DEFINITION, MARKET_CLOSED};
  table[TemplateKey<sbe::RenameAsset>()] = {UNKNOWN_ASSET, INVALID_DEFINITION, ALREADY_EXISTS,
                                            EXCHANGE_FULL, UNKNOWN_COMMAND};
  table[TemplateKey<sbe::DelistSymbol>()] = {UNKNOWN_SYMBOL, INVALID_DEFINITION, MARKET_CLOSED,
                                             UNKNOWN_COMMAND};
  table[TemplateKey<sbe::SetSymbolRules>()] = {UNKNOWN_SYMBOL, INVALID_DEFINITION};
  table[TemplateKey<sbe::CreateAccount>()] = {INVALID_DEFINITION, ALREADY_EXISTS, EXCHANGE_FULL};
  table[TemplateKey<sbe::SetAccountStatus>()] = {UNKNOWN_ACCOUNT, INVALID_DEFINITION, EXCHANGE_FULL,
                                                 HAS_SHORTFALL};
  table[TemplateKey<sbe::Deposit>()] = {UNKNOWN_ACCOUNT, UNKNOWN_ASSET, INVALID_AMOUNT,
                                        TOO_MANY_SOURCES};
  table[TemplateKey<sbe::Withdraw>()] = {UNKNOWN_ACCOUNT, UNKNOWN_ASSET, INVALID_AMOUNT,
                                         INSUFFICIENT_BALANCE, TOO_MANY_SOURCES};
  for (const std::string& key :
       {TemplateKey<sbe::Deposit>(), TemplateKey<sbe::Withdraw>(),
        TemplateKey<sbe::CreditDeposit>(), TemplateKey<sbe::CollectFunds>()}) {
    table[key].push_back(NEEDS_OTHER_APPROVER);
  }
  table[TemplateKey<sbe::SetFeeTier>()] = {UNKNOWN_ASSET, INVALID_DEFINITION, UNKNOWN_COMMAND};
  table[TemplateKey<sbe::SetAccountTerms>()] = {UNKNOWN_ACCOUNT, INVALID_DEFINITION,
                                                UNKNOWN_COMMAND};
  table[TemplateKey<sbe::Tick>()] = {};
  table[TemplateKey<sbe::SetPoolSizes>()] = {INVALID_DEFINITION};
  table[TemplateKey<sbe::ActivateRules>()] = {UNKNOWN_RULES, OLDER_RULES};
  table[TemplateKey<sbe::TransferOut>()] = {
      UNKNOWN_ACCOUNT,      ACCOUNT_DISABLED, UNKNOWN_ASSET, INVALID_DEFINITION, INVALID_AMOUNT,
      INSUFFICIENT_BALANCE, TOO_MANY_SOURCES, EXCHANGE_FULL, UNKNOWN_COMMAND};
  table[TemplateKey<sbe::TransferIn>()] = {INVALID_DEFINITION, INVALID_AMOUNT, TOO_MANY_SOURCES,
                                           UNKNOWN_COMMAND};
  table[TemplateKey<sbe::TransferDone>()] = {UNKNOWN_COMMAND};
  table[TemplateKey<sbe::TransferBack>()] = {UNKNOWN_COMMAND};
  // A registered account without a row, while the pool of accounts is full.
  for (const std::string& key : {TemplateKey<sbe::AmendOrder>(), TemplateKey<sbe::ReplaceOrder>(),
                                 TemplateKey<sbe::CancelAllAfter>(), TemplateKey<sbe::Deposit>(),
                                 TemplateKey<sbe::SetAccountTerms>()}) {
    add_to(key, {EXCHANGE_FULL});
  }
  for (auto& [key, reasons] : table) {
    if (key.starts_with("template")) {
      reasons.push_back(REQUEST_ID_REUSED);
      reasons.push_back(REQUEST_TABLE_FULL);
      reasons.push_back(REQUEST_ID_TOO_OLD);
    }
  }
  table["bytes"] = {UNKNOWN_COMMAND, MALFORMED_COMMAND};
  Pairs pairs;
  for (const auto& [key, reasons] : table) {
    for (const Reason reason : reasons) {
      pairs.emplace(key, reason);
    }
  }
  return pairs;
}

Pairs PlayAll(const std::vector<std::string>& files) {
  Pairs covered;
  for (const std::string& file : files) {
    const Status status = PlayScenario(
        kDirectory, file, MakeModelMachine, [&](const Message& command, const Message& event) {
          if (ReadMessageHeader(event).template_id == sbe::Reject::SBE_TEMPLATE_ID) {
            covered.emplace(KeyOf(command), Decode<sbe::Reject>(event).reason());
          }
        });
    EXPECT_TRUE(status.ok()) << status.message();
  }
  return covered;
}

std::string Missing(const Pairs& from, const Pairs& wanted) {
  std::string missing;
  for (const auto& pair : wanted) {
    if (!from.contains(pair)) {
      missing += pair.first + " × " + sbe::RejectReason::c_str(pair.second) + "\n";
    }
  }
  return missing;
}

TEST(ScenarioCoverageTest, EveryOrderTypeCoversEveryReason) {
  const Pairs covered = PlayAll(Files());
  EXPECT_EQ(Missing(covered, Allowed()), "") << "no scenario covers these";
  // An order without a type may also fail the checks that precede the type check.
  Pairs allowed = Allowed();
  for (const std::string key : {"new no type", "cancel_replace no type"}) {
    for (const Reason reason :
         {UNKNOWN_ACCOUNT, ACCOUNT_DISABLED, UNKNOWN_SYMBOL, MARKET_CLOSED, INVALID_SIDE}) {
      allowed.emplace(key, reason);
    }
  }
  EXPECT_EQ(Missing(allowed, covered), "") << "the table of allowed pairs lacks these";
}

TEST(ScenarioCoverageTest, AMissingScenarioIsNoticed) {
  auto files = Files();
  std::erase(files, "reject-no-type.txt");
  EXPECT_EQ(Missing(PlayAll(files), Allowed()), "cancel_replace no type × INVALID_ORDER_TYPE\n");
}

std::string Play(const std::string& text, const MachineFactory& factory) {
  const auto directory =
      std::filesystem::temp_directory_path() / ("lockstep_scenarios_" + std::to_string(::getpid()));
  std::filesystem::create_directories(directory);
  std::ofstream(directory / "x.txt") << text;
  const std::string message = PlayScenario(directory.string(), "x.txt", factory).message();
  std::filesystem::remove_all(directory);
  return message;
}

// Order id 0 shares an index slot with real ids. So one of these orders is the first candidate for
// a command without an order id.
TEST(ManyOrdersTest, ACommandWithoutAnIdDoesNotFindAnOrderThatHasJustEnded) {
  std::string text =
      "limits orders=1\n> create_asset asset=1 name=A scale=2\n< asset\n"
      "> create_asset asset=2 name=B scale=2\n< asset\n"
      "> create_symbol symbol=1 name=AB base=1 quote_asset=2 price_scale=2 trading\n< symbol\n"
      "> create_account target=1\n< account\n"
      "> deposit target=1 asset=2 amount=1000000 source=1 number=1\n< balance\n";
  for (int order = 0; order < 200; ++order) {
    text +=
        "> new account=1 symbol=1 buy limit price=100 qty=5 gtc id=x\n< report new\n< book add\n"
        "> cancel account=1 symbol=1 orig=x\n& replace account=1 symbol=1 price=90 request=" +
        std::to_string(order + 1) + "\n< report canceled\n< book remove\n< reject unknown_order\n";
  }
  EXPECT_EQ(Play(text, MakeEngineMachine), "");
}

// The engine cancels these in batches.
TEST(ManyOrdersTest, AMarketThatReopensLosesAllFrozenOrdersInTheOrderOfTheirAccounts) {
  constexpr int kAccounts = 2'111;
  std::string text =
      "limits accounts=4096 orders=4096 account_symbols=4096 cancels_in_entry=4096\n"
      "> activate_rules rules=9 known_by_all=9\n< rules\n"
      "> create_asset asset=1 name=A scale=2\n< asset\n"
      "> create_asset asset=2 name=B scale=2\n< asset\n"
      "> create_symbol symbol=1 name=AB base=1 quote_asset=2 price_scale=2 trading\n< symbol\n";
  std::string freezes;
  std::string cancels;
  for (int i = 1; i <= kAccounts; ++i) {
    const std::string id = std::to_string(i * 1'000 % kAccounts + 1);
    text += "> deposit target=" + id + " asset=2 amount=9 flags=16 source=1 number=";
    text += std::to_string(i) + "\n< balance\n> new account=" + id;
    text += " symbol=1 buy limit price=1 qty=1 gtc\n< report new\n< book add\n";
    freezes += "> set_account_status disabled target=" + id + "\n< account\n";
    cancels += "< report canceled account=" + std::to_string(i) + "\n< book remove\n";
  }
  text += "> set_symbol_status symbol=1 closed\n< symbol\n" + freezes +
          "> set_symbol_status symbol=1 trading\n" + cancels + "< symbol\n";
  EXPECT_EQ(Play(text, MakeEngineMachine), "");
}

TEST(ScenarioRunnerTest, ErrorsGiveTheLineNumber) {
  const auto play = [](const std::string& text) { return Play(text, MakeModelMachine); };
  EXPECT_EQ(play("> tick\n"), "");
  EXPECT_EQ(play("\nbogus 1\n"), "x.txt:2: not understood: bogus 1");
  EXPECT_EQ(play("< reject\n"), "x.txt:1: an event without a command");
  EXPECT_EQ(play("> tick\n< reject\n"), "x.txt:1: expected 1 events, there were 0; events:");
  EXPECT_NE(play("> create_account target=1\n< account target=2\n").find("target should be 2"),
            std::string::npos);
}

}  // namespace
}  // namespace lockstep::testing
