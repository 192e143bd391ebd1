# The Java part of the Aeron sequencer. Puts lockstep-aeron.jar (ours) and aeron-all.jar (which
# `./dev setup` downloads from Maven Central) next to the executables, and locates jni.h. Only
# cluster nodes load libjvm, at run time.
find_package(Java 25 REQUIRED COMPONENTS Runtime Development)
set(AERON_JAR "${CMAKE_SOURCE_DIR}/build/tools/aeron/aeron-all-1.51.0.jar" CACHE FILEPATH "Path of the aeron-all jar")

file(GLOB aeron_sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/sequencer/aeron/java/lockstep/aeron/*.java)
set(aeron_classes ${CMAKE_BINARY_DIR}/aeron-classes)
set(aeron_jar ${CMAKE_BINARY_DIR}/lockstep-aeron.jar)
# The classes also run on Java 17, because the Debian package uses the Java of Debian 12, as installations of earlier releases do.
add_custom_command(
  OUTPUT ${aeron_jar}
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${aeron_classes}
  COMMAND ${Java_JAVAC_EXECUTABLE} -J-XX:TieredStopAtLevel=1 --release 17 -Xlint:all $<$<BOOL:${LOCKSTEP_WERROR}>:-Werror>
          -cp ${AERON_JAR} -d ${aeron_classes} ${aeron_sources}
  COMMAND ${Java_JAR_EXECUTABLE} --create --file ${aeron_jar} -C ${aeron_classes} .
  COMMAND ${CMAKE_COMMAND} -E copy_if_different ${AERON_JAR} ${CMAKE_BINARY_DIR}/aeron-all.jar
  DEPENDS ${aeron_sources} ${AERON_JAR}
  COMMENT "Compiling the Aeron adapter" VERBATIM COMMAND_EXPAND_LISTS)
add_custom_target(lockstep_aeron_jar DEPENDS ${aeron_jar})

get_filename_component(java_bin ${Java_JAVAC_EXECUTABLE} REALPATH)
get_filename_component(java_bin ${java_bin} DIRECTORY)
find_path(JNI_DIRECTORY jni.h HINTS ${java_bin}/../include $ENV{JAVA_HOME}/include REQUIRED)
add_library(lockstep_aeron_java INTERFACE)
add_dependencies(lockstep_aeron_java lockstep_aeron_jar)
target_include_directories(lockstep_aeron_java SYSTEM INTERFACE ${JNI_DIRECTORY} ${JNI_DIRECTORY}/linux)
