# lockstep_commit: a library of one small file that names the commit of the build. Each build looks for a new commit; only this file
# is then compiled again, and the programs are linked again. Tests do not link it, so a commit does not touch them.
#
# The same file is the script that writes the source: cmake -D SOURCE_DIR=… -D OUTPUT=… -P commit.cmake
if(NOT CMAKE_SCRIPT_MODE_FILE)
  set(commit_source ${CMAKE_BINARY_DIR}/program_commit.cc)
  add_custom_target(lockstep_commit_source BYPRODUCTS ${commit_source}
    COMMAND ${CMAKE_COMMAND} -D SOURCE_DIR=${CMAKE_SOURCE_DIR} -D OUTPUT=${commit_source} -P ${CMAKE_CURRENT_LIST_FILE}
    COMMENT "Looking for a new commit" VERBATIM)
  add_library(lockstep_commit STATIC EXCLUDE_FROM_ALL ${commit_source})
  target_link_libraries(lockstep_commit PRIVATE lockstep_options)
  add_dependencies(lockstep_commit lockstep_commit_source)
  return()
endif()

# Prints nothing if git or the checkout is missing.
function(ask_git result)
  execute_process(COMMAND git -C ${SOURCE_DIR} ${ARGN} OUTPUT_VARIABLE said ERROR_QUIET RESULT_VARIABLE code OUTPUT_STRIP_TRAILING_WHITESPACE)
  set(${result} "${said}" PARENT_SCOPE)
  set(code "${code}" PARENT_SCOPE)
endfunction()

ask_git(commit rev-parse --short=12 HEAD)
ask_git(folder rev-parse --show-prefix)
if(NOT folder STREQUAL "")  # sources that lie in a checkout of something else
  set(commit "")
endif()
if(NOT commit STREQUAL "")
  ask_git(changes diff --quiet HEAD -- CMakeLists.txt cmake schema include src bench testing/launch web)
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
