# lockstep_commit: a one-file library that holds the commit hash of the build. Every build checks for a new commit, which recompiles
# only that file and relinks the programs. Tests do not link the library, so a commit does not rebuild them.
#
# This file doubles as the script that generates the source: cmake -D SOURCE_DIR=… -D OUTPUT=… -P commit.cmake
if(NOT CMAKE_SCRIPT_MODE_FILE)
  set(commit_source ${CMAKE_BINARY_DIR}/program_commit.cc)
  add_custom_target(lockstep_commit_source BYPRODUCTS ${commit_source}
    COMMAND ${CMAKE_COMMAND} -D SOURCE_DIR=${CMAKE_SOURCE_DIR} -D OUTPUT=${commit_source} -P ${CMAKE_CURRENT_LIST_FILE}
    COMMENT "Checking for a new commit" VERBATIM)
  add_library(lockstep_commit STATIC EXCLUDE_FROM_ALL ${commit_source})
  target_link_libraries(lockstep_commit PRIVATE lockstep_options)
  add_dependencies(lockstep_commit lockstep_commit_source)
  return()
endif()

# The result is empty if git or the checkout is missing.
function(run_git result)
  execute_process(COMMAND git -C ${SOURCE_DIR} ${ARGN} OUTPUT_VARIABLE output ERROR_QUIET RESULT_VARIABLE code OUTPUT_STRIP_TRAILING_WHITESPACE)
  set(${result} "${output}" PARENT_SCOPE)
  set(code "${code}" PARENT_SCOPE)
endfunction()

run_git(commit rev-parse --short=12 HEAD)
run_git(folder rev-parse --show-prefix)
if(NOT folder STREQUAL "")  # the sources are inside another project's checkout
  set(commit "")
endif()
if(NOT commit STREQUAL "")
  run_git(changes diff --quiet HEAD -- CMakeLists.txt cmake schema include src bench testing/launch web)
  if(NOT code STREQUAL "0")
    string(APPEND commit " with changes")
  endif()
endif()
set(text "#include \"apps/common/program_commit.h\"\n\nnamespace lockstep {\nconst char* const kProgramCommit = \"${commit}\";\n}\n")
set(before "")
if(EXISTS ${OUTPUT})
  file(READ ${OUTPUT} before)
endif()
if(NOT before STREQUAL text)
  file(WRITE ${OUTPUT} "${text}")
endif()
