// The base of the system tests: a temporary directory, the path of the executable, and functions to
// run it.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/http_get.h"      // IWYU pragma: export
#include "testing/support/run_lockstep.h"  // IWYU pragma: export
#include "testing/support/temporary_directory.h"

namespace lockstep::testing_system {

// Opens a connection and logs on.
[[nodiscard]] Result<std::unique_ptr<SbeClient>> LogOn(const LocalExchange& exchange,
                                                       const Credentials& credentials,
                                                       const LogonOptions& options = {});

// Each test has its own directory.
class SystemTest : public ::testing::Test {
 protected:
  [[nodiscard]] const std::string& directory() const { return directory_.path(); }
  [[nodiscard]] std::string data() const { return directory_.Path("data"); }
  // Fails the test if the exchange does not become ready.
  [[nodiscard]] std::unique_ptr<LocalExchange> StartExchange(
      const std::vector<std::string>& more = {}) const;

 private:
  const TemporaryDirectory directory_;
};

}  // namespace lockstep::testing_system
