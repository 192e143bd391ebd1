#include "sequencer/aeron/jvm/java_home.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "sequencer/aeron/jvm/java_machine.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

class JavaHomeTest : public testing::Test {
 protected:
  ~JavaHomeTest() override {
    unsetenv("JAVA_HOME");  // NOLINT(concurrency-mt-unsafe): no other thread
    SetPath(path_);
  }

  // Creates an installation and returns its directory.
  [[nodiscard]] std::string Install(const std::string& name, const std::string& version) const {
    const std::string home = directory_ + "/" + name;
    std::filesystem::create_directories(home);
    if (!version.empty()) {
      std::ofstream(home + "/release")
          << "IMPLEMENTOR=\"Somebody\"\nJAVA_VERSION=\"" << version << "\"\nOS_NAME=\"Linux\"\n";
    }
    return home;
  }
  static void SetJavaHome(const std::string& home) {
    setenv("JAVA_HOME", home.c_str(), 1);  // NOLINT(concurrency-mt-unsafe): no other thread
  }
  static void SetPath(const std::string& path) {
    setenv("PATH", path.c_str(), 1);  // NOLINT(concurrency-mt-unsafe): no other thread
  }
  // Creates a directory whose `java` is a link into `home`, as conda does, and returns it.
  [[nodiscard]] static std::string LinkTo(const std::string& home) {
    const std::string links = home + "-links";
    std::filesystem::create_directories(home + "/bin");
    std::filesystem::create_directories(links);
    std::ofstream(home + "/bin/java") << "\n";
    std::filesystem::create_symlink(home + "/bin/java", links + "/java");
    return links;
  }

  const std::string path_ = std::getenv("PATH");
  const TemporaryDirectory temporary_;
  const std::string directory_ = std::filesystem::canonical(temporary_.path()).string();
};

TEST_F(JavaHomeTest, NewestVersionComesFirstRegardlessOfDirectoryName) {
  static_cast<void>(Install("temurin-11-jdk-amd64", "11.0.27"));
  static_cast<void>(Install("zulu-8", "1.8.0_392"));
  const std::string oldest = Install("zulu-17", "17.0.9");
  const std::string newer = Install("java-17-openjdk-amd64", "17.0.15");
  const std::string newest = Install("jdk-21", "21");
  const std::string unversioned = Install("openjdk-17", "");
  std::filesystem::create_directory_symlink("java-17-openjdk-amd64",
                                            directory_ + "/java-1.17.0-openjdk-amd64");
  EXPECT_EQ(InstalledJavas(directory_), (std::vector{newest, newer, oldest, unversioned}));
  EXPECT_TRUE(InstalledJavas(directory_ + "/nowhere").empty());
}

TEST_F(JavaHomeTest, TestedVersionsComeBeforeNewerOnes) {
  const std::string oldest = Install("a", "17.0.9");
  const std::string far = Install("b", std::to_string(kNewestTestedJava + 4));
  const std::string next = Install("c", std::to_string(kNewestTestedJava + 1) + "-ea");
  const std::string tested = Install("d", std::to_string(kNewestTestedJava) + ".0.2");
  EXPECT_EQ(InstalledJavas(directory_), (std::vector{tested, oldest, next, far}));
  EXPECT_TRUE(CheckJavaIsTested(tested).ok());
  EXPECT_FALSE(CheckJavaIsTested(next).ok());
}

TEST_F(JavaHomeTest, UsesTheConfiguredInstallation) {
  const std::string first = Install("first", "17.0.1");
  const std::string second = Install("second", "21.0.1");
  SetJavaHome(first);
  EXPECT_EQ(JavaHomes("").value(), std::vector{first});
  EXPECT_EQ(JavaHomes(second).value(), std::vector{second});
}

TEST_F(JavaHomeTest, JavaOnThePathComesLastUnlessItIsTooOld) {
  const std::string home = Install("conda", "21.0.1");
  const std::string links = LinkTo(home);
  const std::vector<std::string> installed = InstalledJavas("/usr/lib/jvm");
  std::vector<std::string> all = installed;
  const bool has_tested =
      !all.empty() && !JavaVersionOf(all.front()).empty() && CheckJavaIsTested(all.front()).ok();
  all.insert(has_tested ? all.end() : all.begin(), home);
  SetJavaHome("");
  SetPath(directory_ + "/nowhere:" + links);
  EXPECT_EQ(JavaHomes("").value(), all);
  for (const std::string& path :
       {LinkTo(Install("old", "11.0.27")), std::filesystem::relative(links).string()}) {
    SetPath(path);
    EXPECT_EQ(JavaHomes("").value_or(std::vector<std::string>()), installed) << path;
  }
}

TEST_F(JavaHomeTest, TheErrorNamesAnUnusableInstallation) {
  const std::string old = Install("temurin-11-jdk-amd64", "11.0.27");
  const std::string empty = Install("empty", "17.0.1");
  SetJavaHome(old);
  const Status too_old = JavaMachine::Create({});
  EXPECT_EQ(too_old.code(), StatusCode::kNotFound);
  EXPECT_EQ(too_old.message(),
            "JAVA_HOME names " + old + ", which is Java 11: a node needs Java 17 or newer");
  SetJavaHome(empty);
  const Status no_library = JavaMachine::Create({});
  EXPECT_EQ(no_library.code(), StatusCode::kNotFound);
  EXPECT_TRUE(no_library.message().contains(empty)) << no_library.message();
}

}  // namespace
}  // namespace lockstep
