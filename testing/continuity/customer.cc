#include "testing/continuity/customer.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/assert.h"
#include "net/http_request.h"
#include "testing/continuity/cluster_sites.h"
#include "testing/continuity/host.h"
#include "testing/continuity/scheduler.h"

namespace lockstep::continuity {
namespace {

std::string NameAndPassword(const std::string& name) {
  return fmt::format(R"({{"name":"{}","password":"correct horse battery"}})", name);
}

}  // namespace

Reply LogIn(const std::string& name) {
  return AskAuth(HttpMethod::kPost, "login", NameAndPassword(name));
}

Reply Customer::Counted(const std::string& event, Reply reply) {
  if (reply.ok()) {
    world_.report.Count(event);
  }
  return reply;
}

void Customer::TryUnlessFrozen(const std::string& event, const std::function<Reply()>& request) {
  // A site that has been replaced gets no more freezes, and one without witnesses may lack some.
  const bool is_frozen = world_.told.freezes.contains(account_) &&
                         !world_.home().state().is_impatient &&
                         std::ranges::none_of(world_.clusters, &ClusterSites::old_site);
  if (Counted(event, request()).ok() && is_frozen && !world_.home().state().is_impatient) {
    world_.report.Require(!world_.told.freezes[account_].AnySurvives(),
                          fmt::format("2: the {} of frozen account {} passes", event, account_));
  }
}

Reply Customer::Join() {
  Reply reply = account_ == 0 ? Register() : Reply{kHttpOk, {}};
  reply = reply.ok() && key_.api_key.empty() ? CreateKey() : reply;
  reply = reply.ok() && address_.empty() ? AskForAddress() : reply;
  return reply.ok() && !may_withdraw_ ? AllowWithdrawals() : reply;
}

Reply Customer::Register() {
  registered_ns_ = Sim().now_ns();
  name_ += 'x';  // an attempt without a response may have taken the name
  Reply reply = Counted("registration", AskAuth(HttpMethod::kPost, "user", NameAndPassword(name_)));
  if (reply.ok()) {
    TakeAccount(reply);
  }
  return reply;
}

void Customer::TakeAccount(const Reply& reply) {
  account_ = static_cast<std::uint64_t>(NumberOf(reply["accountId"]));
  world_.report.Require(!world_.told.users.contains(account_),
                        fmt::format("1: account {} has a second owner", account_));
  world_.told.users[account_] = {name_, {.records = world_.home().LastEntry(registered_ns_)}};
  address_.clear();
  may_withdraw_ = false;
}

Reply Customer::CreateKey() {
  Reply reply = LogIn(name_);
  if (reply.ok()) {
    token_ = reply["accessToken"];
    reply = AskAuth(HttpMethod::kPost, "key",
                    R"({"permissions":["READ","TRADE","TRANSFER","WITHDRAW"],)"
                    R"("addresses":["127.0.0.1"],"password":"correct horse battery"})",
                    token_);
    key_ = {.api_key = reply["apiKey"], .api_secret = reply["secretKey"]};
    // A late copy of the request may have repeated a registration that was lost.
    if (reply.ok() && reply["accountId"] != std::to_string(account_)) {
      world_.report.Require(!world_.told.users[account_].knowers.AnySurvives(),
                            "1: a user has lost an account");
      TakeAccount(reply);
    }
  }
  return reply;
}

Reply Customer::AskForAddress() {
  Reply reply = Signed("edge", HttpMethod::kGet,
                       "/sapi/v1/capital/deposit/address?coin=USDT&network=PLAY", key_);
  if (reply.ok()) {
    address_ = reply["address"];
    world_.report.Require(world_.told.addresses.emplace(address_, account_).second,
                          "1: a deposit address has a second owner");
    world_.told.users[account_].has_address = world_.home().LastEntry(registered_ns_) != nullptr;
    Deposit("USDT");
    Deposit("BTC");
  }
  return reply;
}

Reply Customer::AllowWithdrawals() {
  Reply reply =
      Signed("custody", HttpMethod::kPost,
             fmt::format(
                 "/admin/v1/custody/withdrawal-address?accountId={0}&network=PLAY&address=play-{0}",
                 account_));
  may_withdraw_ = reply.ok();
  return reply;
}

void Customer::Deposit(const char* asset) {
  LOCKSTEP_ASSERT(world_.chain.Send(address_, asset, std::to_string(Sim().Between(200, 400))));
  world_.report.Count("deposit");
}

Reply Customer::Transfer(const std::string& from, const std::string& to, std::int64_t coins) {
  return Signed("edge", HttpMethod::kPost,
                fmt::format("/sapi/v1/asset/transfer?type=ISOLATEDMARGIN_ISOLATEDMARGIN&"
                            "fromSymbol={}&toSymbol={}&asset=USDT&amount={}",
                            from, to, coins),
                key_);
}

Reply Customer::Withdraw(std::int64_t coins) {
  Reply reply =
      Signed("edge", HttpMethod::kPost,
             fmt::format(
                 "/sapi/v1/capital/withdraw/apply?coin=USDT&network=PLAY&address=play-{}&amount={}",
                 account_, coins),
             key_);
  last_withdrawal_ = reply.ok() ? reply["id"] : last_withdrawal_;
  return reply;
}

void Customer::Trade() {
  const std::string symbol = AnyOf(world_.told.listings).symbol;
  const std::int64_t coins = Sim().Between(10, 120);
  const bool is_contract = symbol.ends_with(".P");
  if (is_contract) {
    Signed("edge", HttpMethod::kPost, "/sapi/v1/futures/transfer?asset=USDT&type=1&amount=100",
           key_);
  } else if (Sim().OneIn(6)) {
    Counted("cancel",
            Signed("edge", HttpMethod::kDelete, "/api/v3/openOrders?symbol=" + symbol, key_));
  }
  TryUnlessFrozen(is_contract ? "futures order" : "spot order",
                  [&] { return PlaceOrder("edge", key_, symbol, Sim().OneIn(2), coins); });
}

// A node that accepts the key before the revocation and refuses it afterwards knows of it.
void Customer::RevokeKey() {
  const Host& node = AnyOf(world_.clusters).host();
  const int disks_lost = node.disks_lost();
  const auto probe = [&] {
    return Signed(node.name(), HttpMethod::kGet, "/api/v3/account?", key_);
  };
  const bool was_accepted = probe().ok();
  const std::int64_t since_ns = Sim().now_ns();
  if (Counted("revocation", AskAuth(HttpMethod::kDelete, "key?apiKey=" + key_.api_key, {}, token_))
          .ok()) {
    Knowers knowers{.records = world_.home().LastEntry(since_ns)};
    SleepMs(300);
    if (was_accepted && probe().status == 401) {
      knowers.disks[&node] = disks_lost;
    }
    world_.told.revocations.push_back({key_, knowers});
  }
  key_ = {};
}

void Customer::Act() {
  if (!Join().ok()) {
    return;
  }
  const std::int64_t choice = Sim().Between(0, 19);
  const std::int64_t coins = Sim().Between(1, 150);
  if (choice < 6) {
    Trade();
  } else if (choice < 12) {
    const std::string other = Sim().OneIn(4) ? "F" : "B";
    TryUnlessFrozen("transfer", [&] {
      return choice < 10 ? Transfer("A", other, coins) : Transfer(other, "A", 1 + coins / 4);
    });
  } else if (choice < 15) {
    TryUnlessFrozen("withdrawal", [&] { return Withdraw(coins); });
  } else if (choice < 16) {
    Counted("cancelled withdrawal",
            Signed("edge", HttpMethod::kPost,
                   "/sapi/v1/capital/withdraw/cancel?id=" + last_withdrawal_, key_));
  } else if (choice < 19) {
    Deposit("USDT");
  } else {
    RevokeKey();
  }
}

void Customer::UseEverything() {
  world_.Insist("a new customer", [this] { return Join(); });
  world_.Insist("a withdrawal", [this] { return Withdraw(5); });
  world_.Insist("a transfer from A", [this] { return Transfer("A", "F", 50); });
  world_.Insist("an order", [this] { return PlaceOrder("edge", key_, "BBBUSDT", true, 10); });
  world_.Insist("a transfer from F", [this] { return Transfer("F", "B", 5); });
}

}  // namespace lockstep::continuity
