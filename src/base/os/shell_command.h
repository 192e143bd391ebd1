// The parts of a command that a message tells the operator to run. Such a command must work when it
// is pasted into the shell that started this process.
//
// Threads: any.
#pragma once

#include <string>
#include <string_view>

namespace lockstep {

// Quotes `text` if a POSIX shell would not read it as one literal word.
[[nodiscard]] std::string ShellWord(std::string_view text);

// Repeats an option of this process with a leading space, such as " --keys operator.json". Empty:
// the process was started without the option.
[[nodiscard]] std::string SameOption(std::string_view name);

// The executable as it was started, with this process's --ca option. A plain `lockstep` would not
// do: during an upgrade, the one on the PATH may be another version.
[[nodiscard]] std::string ProgramCommand();

}  // namespace lockstep
