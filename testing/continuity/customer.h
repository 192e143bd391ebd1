// A person who uses the exchange through its edge, and records what it promises. All methods block.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "client/credentials.h"
#include "testing/continuity/api_calls.h"
#include "testing/continuity/world.h"

namespace lockstep::continuity {

Reply LogIn(const std::string& name);

class Customer {
 public:
  Customer(World& world, std::string name) : world_(world), name_(std::move(name)) {}

  // Takes the remaining steps from the registration to the first deposits, until one fails.
  Reply Join();
  // Does one random thing, which may fail.
  void Act();
  void RevokeKey();
  // Insists on joining, trading, transferring and withdrawing.
  void UseEverything();

 private:
  Reply Register();
  void TakeAccount(const Reply& reply);
  Reply CreateKey();
  Reply AskForAddress();
  Reply AllowWithdrawals();
  void Deposit(const char* asset);
  Reply Transfer(const std::string& from, const std::string& to, std::int64_t coins);
  Reply Withdraw(std::int64_t coins);
  void Trade();

  // Sends a request that a frozen account must not get through.
  void TryUnlessFrozen(const std::string& event, const std::function<Reply()>& request);
  Reply Counted(const std::string& event, Reply reply);

  World& world_;
  std::string name_;
  std::uint64_t account_ = 0;
  std::int64_t registered_ns_ = 0;
  std::string token_;
  Credentials key_;
  std::string address_;
  bool may_withdraw_ = false;
  std::string last_withdrawal_ = "1";
};

}  // namespace lockstep::continuity
