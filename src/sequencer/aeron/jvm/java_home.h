// Selects a node's Java installation: the configured one, or else the newest that is known to work.
#pragma once

#include <string>
#include <vector>

#include "base/status.h"

namespace lockstep {

// The oldest version that can run our classes.
inline constexpr int kOldestJava = 17;
// The newest version that is known to work. Later ones restrict writes to final fields, which the
// patches to Aeron need (Internals.java).
inline constexpr int kNewestTestedJava = 25;

// Reads the version of a JDK or JRE from its `release` file: {17, 0, 15}, or {8, …} for
// "1.8.0_392". Empty: the file does not contain a version.
[[nodiscard]] std::vector<int> JavaVersionOf(const std::string& home);

// kUnavailable: the version is newer than kNewestTestedJava. The message is advice for an operator.
[[nodiscard]] Status CheckJavaIsTested(const std::string& home);

// The installations below `directory` that are not too old: tested versions, newest first; then
// later versions, oldest first; then unknown ones. Links to other listed directories are omitted.
[[nodiscard]] std::vector<std::string> InstalledJavas(const std::string& directory);

// Where to search for Java. Returns the first that is present of `setting`, the release's runtime
// in the folder `java` beside the program, and JAVA_HOME. Otherwise returns the installed versions,
// then the `java` on the PATH (such as conda's), which comes first if it is closer to a tested
// version. kNotFound: the configured version is too old, or none is installed.
[[nodiscard]] Result<std::vector<std::string>> JavaHomes(const std::string& setting);

}  // namespace lockstep
