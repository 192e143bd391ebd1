# lockstep_unity(target [file…]): compiles groups of the target's files as single units, because parsing headers dominates the cost of a small file.
# The named files are compiled alone.
# The dev preset turns this off. cmake/unity_groups.py decides which files can share a group.
#
# CMake's own UNITY_BUILD writes absolute paths, which would stop other folders from sharing the compiler cache.

# Resolve the real interpreter: it starts once per target, and a launcher such as pyenv's is slow.
execute_process(COMMAND ${Python3_EXECUTABLE} -c "import sys; print(sys.executable, end='')" OUTPUT_VARIABLE unity_python COMMAND_ERROR_IS_FATAL ANY)

# Compiled separately. Planted bugs replace the objects of the first five files, which must therefore hold nothing else; the last file defines malloc.
# testing/continuity replaces the functions of rest_client.cc, so no caller may inline them.
set(lockstep_compiled_alone src/sequencer/state_machine_driver.cc src/sequencer/members/join_gate.cc src/sequencer/members/recovery_rule.cc
  src/history/event_tail.cc src/base/clock.cc src/client/rest/rest_client.cc testing/purity/memory_counter.cc)

# Sets `result` to each source's group. Every edit makes CMake run again, so the groups of unchanged sources are read from a file.
function(lockstep_unity_groups list_file sources result)
  set(script ${PROJECT_SOURCE_DIR}/cmake/unity_groups.py)
  list(JOIN sources "\n" text)
  lockstep_write(${list_file} "${text}\n")
  foreach(input IN LISTS script list_file sources)
    cmake_path(ABSOLUTE_PATH input BASE_DIRECTORY ${PROJECT_SOURCE_DIR})
    if(${input} IS_NEWER_THAN ${list_file}.groups)
      execute_process(COMMAND ${unity_python} -I -S ${script} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
        INPUT_FILE ${list_file} OUTPUT_VARIABLE groups COMMAND_ERROR_IS_FATAL ANY)
      file(WRITE ${list_file}.groups "${groups}")
      break()
    endif()
  endforeach()
  file(STRINGS ${list_file}.groups groups)
  set(${result} ${groups} PARENT_SCOPE)
endfunction()

function(lockstep_unity target)
  if(NOT LOCKSTEP_UNITY)
    return()
  endif()
  get_target_property(all ${target} SOURCES)
  set(sources ${all})
  list(FILTER sources INCLUDE REGEX "\\.cc$")
  list(TRANSFORM sources REPLACE "^${PROJECT_SOURCE_DIR}/" "")
  list(REMOVE_ITEM sources ${lockstep_compiled_alone} ${ARGN})
  set(folder ${PROJECT_BINARY_DIR}/unity)
  lockstep_unity_groups(${folder}/${target} "${sources}" groups)
  foreach(source group IN ZIP_LISTS sources groups)
    string(APPEND text_${group} "#include \"${source}\"\n")
    list(REMOVE_ITEM all ${source} ${PROJECT_SOURCE_DIR}/${source})
  endforeach()
  list(REMOVE_DUPLICATES groups)
  foreach(group IN LISTS groups)
    lockstep_write(${folder}/${target}_${group}.cc "${text_${group}}")
    list(APPEND all ${folder}/${target}_${group}.cc)
  endforeach()
  set_target_properties(${target} PROPERTIES SOURCES "${all}")
  target_compile_options(${target} PRIVATE "SHELL:-iquote ${PROJECT_SOURCE_DIR}")
  # Adding a name to a file may change the file's group.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources})
endfunction()
