# Precompiles the headers that nearly every file includes; parsing them takes half the compile time
# of a small file. Each file must still include what it uses: tools/checks/standard_headers.py
# reports missing includes.
#
# A unity build also precompiles the codecs and more of the standard library. The dev preset does not, so the linter reports a missing include of those.
#
# lockstep_precompile(target [COLD|TEST]): for targets whose only options are lockstep_options. Also sets the flags for that kind of code.
#
# GCC optimises a file at the level of its precompiled headers, whatever the file's own flags are. So each kind of code has its own headers.
#
# With clang, this file replaces CMake's own support, whose absolute paths would stop other folders
# from sharing the compiler cache.
function(lockstep_precompile target)
  set(headers lockstep_headers)
  if(ARGN STREQUAL "TEST")
    set(headers lockstep_test_headers)
  elseif(ARGN STREQUAL "COLD" AND LOCKSTEP_COLD_FLAGS)
    set(headers lockstep_cold_headers)
  endif()
  target_compile_options(${target} PRIVATE ${LOCKSTEP_${ARGN}_FLAGS})
  if(lockstep_precompiles_codecs AND NOT LOCKSTEP_SANITIZE)
    target_link_libraries(${target} PRIVATE lockstep_codecs)  # GCC needs the macro with which the codecs were precompiled
  endif()
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    target_compile_options(${target} PRIVATE "SHELL:-include-pch CMakeFiles/${headers}.dir/${headers}.cc.o")
    add_dependencies(${target} ${headers}_ready)
  else()
    target_precompile_headers(${target} REUSE_FROM ${headers})
  endif()
endfunction()

# Compiling the same headers twice gives slightly different bytes, which would make every dependent
# object miss the compiler cache. So the cache hashes the header text instead (CCACHE_PCH_EXTSUM in
# options.cmake).
function(lockstep_precompiled_headers target flags)
  list(TRANSFORM ARGN REPLACE "(.+)" "#include \\1" OUTPUT_VARIABLE lines)
  list(JOIN lines "\n" text)
  set(source ${CMAKE_BINARY_DIR}/${target}.cc)
  set(headers ${ARGN})
  if(LOCKSTEP_SANITIZE)
    string(APPEND text "\n#include <fmt/format.h>")
  endif()
  if(lockstep_precompiles_codecs)
    # The codecs do not exist yet when the text is hashed, so the hashes of their sources stand for them. Only the real build defines the macro.
    foreach(input schema/lockstep.xml tools/dev/jars.sha256 cmake/text_form.py)
      file(SHA256 ${CMAKE_SOURCE_DIR}/${input} input_sum)
      string(APPEND codecs_sum ${input_sum})
      set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/${input})
    endforeach()
    list(APPEND headers <lockstep_sbe/text_form/codecs.h>)
    string(APPEND text "\n#ifdef SBE_NO_BOUNDS_CHECK\n#include <lockstep_sbe/text_form/codecs.h>\n#endif")
  endif()
  lockstep_write(${source} "${text}\n")
  separate_arguments(own_flags UNIX_COMMAND "${CMAKE_CXX_FLAGS}")
  execute_process(COMMAND ${CMAKE_CXX_COMPILER} ${own_flags} -std=c++23 ${gtest_includes} -E -P -x c++ ${source}
    OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
  string(SHA256 sum "${text}${flags}${codecs_sum}")
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${source})
  target_compile_options(${target} PRIVATE ${flags})
  target_link_libraries(${target} PRIVATE lockstep_options)
  if(lockstep_precompiles_codecs)
    target_link_libraries(${target} PRIVATE lockstep_codecs $<$<BOOL:${LOCKSTEP_SANITIZE}>:fmt::fmt>)
  endif()
  set(folder ${CMAKE_BINARY_DIR}/CMakeFiles/${target}.dir)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    target_compile_options(${target} PRIVATE -fpch-instantiate-templates "SHELL:-x c++-header")
    set_target_properties(${target} PROPERTIES CXX_COMPILER_LAUNCHER "")
    add_custom_target(${target}_ready DEPENDS $<TARGET_OBJECTS:${target}>)
    lockstep_write(${folder}/${target}.cc.o.sum ${sum})
  else()
    target_precompile_headers(${target} PRIVATE ${headers})
    lockstep_write(${folder}/cmake_pch.hxx.gch.sum ${sum})
  endif()
endfunction()

set(standard <algorithm> <array> <atomic> <chrono> <cstddef> <cstdint> <cstring> <expected> <functional> <map> <memory> <mutex> <optional> <span> <string>
  <string_view> <thread> <utility> <vector>)
if(LOCKSTEP_UNITY OR LOCKSTEP_SANITIZE)
  set(lockstep_precompiles_codecs ON)
  list(APPEND standard <charconv> <condition_variable> <deque> <list> <set> <unordered_map>)
endif()
if(LOCKSTEP_SANITIZE)
  list(APPEND standard <filesystem> <fstream> <future> <random>)
endif()
lockstep_precompiled_headers(lockstep_headers "" ${standard})
if(LOCKSTEP_COLD_FLAGS)
  lockstep_precompiled_headers(lockstep_cold_headers "${LOCKSTEP_COLD_FLAGS}" ${standard})
endif()
if(LOCKSTEP_TESTS)
  get_target_property(gtest_includes GTest::gmock INTERFACE_INCLUDE_DIRECTORIES)
  list(TRANSFORM gtest_includes PREPEND -I)  # the compiler ignores this for a folder that it searches anyway
  lockstep_precompiled_headers(lockstep_test_headers "${LOCKSTEP_TEST_FLAGS}" ${standard} <filesystem> <fstream> <gmock/gmock.h> <gtest/gtest.h>)
  target_link_libraries(lockstep_test_headers PRIVATE GTest::gtest GTest::gmock)
endif()
