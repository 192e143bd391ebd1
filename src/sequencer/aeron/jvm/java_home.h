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

// The installations below `directory` that are not too old: tested versions from the newest down, then later versions from the oldest up, then unknown versions. Links to other listed directories are omitted.
[[nodiscard]] std::vector<std::string> InstalledJavas(const std::string& directory);

// The directories in which to search for Java, in order. `setting`, from the node's settings, comes
// first, then the release archive's runtime in the folder `java` beside the program, then JAVA_HOME,
// then the installed versions. The `java` on the PATH,
// such as conda's, comes last, unless no installed version is tested. kNotFound: the configured version is too old, or none is installed.
[[nodiscard]] Result<std::vector<std::string>> JavaHomes(const std::string& setting);

}  // namespace lockstep
