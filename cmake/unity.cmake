# lockstep_unity(target): in all builds but the preset dev, several of the target's files are compiled as one, since reading the headers is most of
# what a small file costs. cmake/unity_groups.py decides which files fit together.
#
# CMake can do this too (UNITY_BUILD), but its files have absolute paths, so the compiler cache would not work in another folder.

# The interpreter itself, not a launcher such as pyenv's: it is started for each target.
execute_process(COMMAND ${Python3_EXECUTABLE} -c "import sys; print(sys.executable, end='')" OUTPUT_VARIABLE unity_python COMMAND_ERROR_IS_FATAL ANY)

# Each is compiled by itself: the first five replace a member of their libraries, which must not contain other files; the last one defines malloc.
set(lockstep_compiled_alone src/sequencer/state_machine_driver.cc src/sequencer/members/join_gate.cc src/sequencer/members/recovery_rule.cc
  src/history/event_tail.cc src/base/clock.cc testing/purity/memory_counter.cc)

function(lockstep_unity target)
  if(NOT LOCKSTEP_UNITY)
    return()
  endif()
  get_target_property(all ${target} SOURCES)
  set(sources ${all})
  list(FILTER sources INCLUDE REGEX "\\.cc$")
  list(TRANSFORM sources REPLACE "^${CMAKE_SOURCE_DIR}/" "")
  list(REMOVE_ITEM sources ${lockstep_compiled_alone})
  list(JOIN sources "\n" text)
  set(folder ${CMAKE_BINARY_DIR}/unity)
  lockstep_write(${folder}/${target} "${text}\n")
  execute_process(COMMAND ${unity_python} -I -S ${CMAKE_SOURCE_DIR}/cmake/unity_groups.py WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
    INPUT_FILE ${folder}/${target} OUTPUT_VARIABLE groups OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  string(REPLACE "\n" ";" groups "${groups}")
  foreach(source group IN ZIP_LISTS sources groups)
    string(APPEND text_${group} "#include \"${source}\"\n")
    list(REMOVE_ITEM all ${source} ${CMAKE_SOURCE_DIR}/${source})
  endforeach()
  list(REMOVE_DUPLICATES groups)
  foreach(group IN LISTS groups)
    lockstep_write(${folder}/${target}_${group}.cc "${text_${group}}")
    list(APPEND all ${folder}/${target}_${group}.cc)
  endforeach()
  set_target_properties(${target} PROPERTIES SOURCES "${all}")
  target_compile_options(${target} PRIVATE "SHELL:-iquote ${CMAKE_SOURCE_DIR}")
  # A name that is new in a file may change its group.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${sources})
endfunction()
