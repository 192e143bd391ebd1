# run.sh configures this project twice. For arm64 it compiles the engine, its tests and play_runs. For
# x86-64 it links record_runs and play_runs with the engine of the normal build.
cmake_minimum_required(VERSION 4.4)
project(lockstep_arm64 LANGUAGES CXX)

set(LOCKSTEP_BUILD "" CACHE PATH "A finished release build for x86-64: its codecs and libraries")
set(GOOGLETEST_SOURCES /usr/src/googletest CACHE PATH "The sources of GoogleTest")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
get_filename_component(root ${CMAKE_SOURCE_DIR}/../.. ABSOLUTE)
include_directories(${root} ${root}/src ${root}/include)
include_directories(SYSTEM ${LOCKSTEP_BUILD}/codecs)
add_compile_definitions(NDEBUG SBE_NO_BOUNDS_CHECK)
find_package(Python3 REQUIRED COMPONENTS Interpreter)
find_program(CMAKE_CXX_COMPILER_LAUNCHER ccache)
if(NOT CMAKE_CXX_COMPILER_LAUNCHER)
  set(CMAKE_CXX_COMPILER_LAUNCHER "")
endif()

# unity_sources(target files…): adds the files to the target, in the same unity groups as the normal build.
function(unity_sources target)
  list(JOIN ARGN "\n" text)
  file(WRITE ${CMAKE_BINARY_DIR}/${target}.txt "${text}\n")
  execute_process(COMMAND ${Python3_EXECUTABLE} ${root}/cmake/unity_groups.py INPUT_FILE ${CMAKE_BINARY_DIR}/${target}.txt
    OUTPUT_VARIABLE groups OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE "\n" ";" groups "${groups}")
  foreach(source group IN ZIP_LISTS ARGN groups)
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP group${group})
  endforeach()
  target_sources(${target} PRIVATE ${ARGN})
  target_compile_options(${target} PRIVATE -Wno-subobject-linkage)
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
endfunction()

add_executable(play_runs play_runs.cc)
target_compile_options(play_runs PRIVATE -O1)
target_link_libraries(play_runs PRIVATE engine)

if(NOT CMAKE_CROSSCOMPILING)
  add_library(engine INTERFACE)
  foreach(file engine.o liblockstep_protocol.a liblockstep_base.a)
    target_link_libraries(engine INTERFACE ${LOCKSTEP_BUILD}/${file})
  endforeach()

  file(GLOB generators ${root}/testing/differential/*.cc ${root}/testing/model/*.cc)
  list(FILTER generators EXCLUDE REGEX "_test\\.cc$")
  add_executable(record_runs)
  unity_sources(record_runs ${CMAKE_SOURCE_DIR}/record_runs.cc ${generators} ${root}/testing/support/commands.cc ${root}/testing/support/machine.cc)
  target_link_libraries(record_runs PRIVATE engine)
  return()
endif()

file(GLOB_RECURSE sources ${root}/src/engine/*.cc)
set(tests ${sources})
list(FILTER sources EXCLUDE REGEX "_test\\.cc$")
list(FILTER tests INCLUDE REGEX "_test\\.cc$")
list(FILTER tests EXCLUDE REGEX "/recorded_marks_test\\.cc$")  # it needs zlib
foreach(used base/assert base/crc32c base/os/large_buffer protocol/decimal)
  list(APPEND sources ${root}/src/${used}.cc)
endforeach()
set_source_files_properties(${root}/src/base/assert.cc PROPERTIES COMPILE_DEFINITIONS LOCKSTEP_ENGINE_LIBRARY)  # without the logger
add_library(engine STATIC)
unity_sources(engine ${sources})
target_compile_options(engine PRIVATE -O1 -march=armv8-a+crc)
target_link_options(engine INTERFACE -static)  # qemu then needs no arm64 libraries

set(gtest ${GOOGLETEST_SOURCES}/googletest)
add_library(gtest STATIC ${gtest}/src/gtest-all.cc ${gtest}/src/gtest_main.cc)
target_include_directories(gtest SYSTEM PUBLIC ${gtest}/include PRIVATE ${gtest})

add_executable(engine_test)
unity_sources(engine_test ${tests} ${root}/src/base/crc32c_test.cc ${root}/testing/support/directories.cc)
target_compile_definitions(engine_test PRIVATE LOCKSTEP_SOURCE_DIR="${root}" LOCKSTEP_BINARY_DIR="${CMAKE_BINARY_DIR}")
target_link_libraries(engine_test PRIVATE engine gtest)
