// Scenarios are text: one line for each command and each expected event, and a sentence at the top
// that says why.
//
//   # why this matters
//   use basic                        the commands of setup/basic.txt; none may be rejected
//   limits orders=2 requests=1       pool sizes; before the first command
//   time 5000000000                  timestamp of the following entries in ns; initially 1000000000
//   > new account=1 …                a command, in its own log entry
//   & new account=1 …                one more command in the same entry
//   ? query account=1 kind=3         a query
//   reload                           audit and snapshot; continues with the engine that loaded it
//   < report new order=1             the next expected event; only the named fields are compared
//
// A command must cause exactly the expected events, no more and no fewer.
#pragma once

#include <functional>
#include <string>

#include "base/status.h"
#include "testing/support/machine.h"

namespace lockstep::testing {

// Called for each event, with the command that caused it. `command` is empty for queries, and for
// events that precede an entry's commands.
using ScenarioObserver = std::function<void(const Message& command, const Message& event)>;

// Plays the file on a machine that `factory` creates. `directory` contains the folder setup/.
// Returns kInvalidArgument for a malformed file, and kCorruption for unexpected events. Both errors
// give the file and line.
[[nodiscard]] Status PlayScenario(const std::string& directory, const std::string& file,
                                  const MachineFactory& factory,
                                  const ScenarioObserver& observer = {});

}  // namespace lockstep::testing
