# The libraries of src/, one for each folder.

# Sets `result` to the folder's sources, and notes its *_test.cc for tests.cmake.
function(lockstep_sources folder result)
  string(REPLACE "/" "_" name ${folder})
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/${folder}/*.cc)
  set(tests ${sources})
  list(FILTER sources EXCLUDE REGEX "_test\\.cc$")
  list(FILTER tests INCLUDE REGEX "_test\\.cc$")
  if(tests)
    set_property(GLOBAL APPEND PROPERTY LOCKSTEP_TESTED ${name})
    set_property(GLOBAL PROPERTY LOCKSTEP_TESTS_${name} ${tests})
  endif()
  set(${result} ${sources} PARENT_SCOPE)
endfunction()

function(lockstep_link_library target)
  target_link_libraries(${target} PUBLIC ${ARGN} PRIVATE lockstep_options)
  target_include_directories(${target} PUBLIC ${CMAKE_SOURCE_DIR}/src ${CMAKE_SOURCE_DIR}/include)
endfunction()

# lockstep_library(folder [COLD] DEPENDS targets…): defines the static library lockstep_<folder, with _ for /> of src/<folder>/*.cc.
function(lockstep_library folder)
  cmake_parse_arguments(ARG "COLD" "" "DEPENDS" ${ARGN})
  string(REPLACE "/" "_" name lockstep_${folder})
  lockstep_sources(${folder} sources)
  add_library(${name} STATIC ${sources})
  lockstep_link_library(${name} ${ARG_DEPENDS})
  if(ARG_COLD)
    lockstep_precompile(${name} COLD)
  else()
    lockstep_precompile(${name})
    set_property(GLOBAL APPEND PROPERTY LOCKSTEP_HOT_LIBRARIES ${name})
  endif()
  lockstep_unity(${name})
  set_property(GLOBAL APPEND PROPERTY LOCKSTEP_LIBRARIES ${name})
endfunction()

# lockstep_engine(DEPENDS targets…): defines the library lockstep_engine. It has no precompiled headers, so that it cannot include a clock by accident.
#
# A command passes through a dozen small files, so GCC optimises a release's engine as a whole, into one object. Programs and tests all link that
# object: the tests check the machine code that users run, and no other link has to optimise again.
function(lockstep_engine)
  cmake_parse_arguments(ARG "" "" "DEPENDS" ${ARGN})
  lockstep_sources(engine sources)
  lockstep_sources(engine/perpetual perpetual)
  list(APPEND sources ${perpetual})
  set(flags)
  if(CMAKE_BUILD_TYPE STREQUAL "Release")
    set(flags -O3)
    if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
      # These passes want more registers than there are, and the engine would move values to the stack and back.
      list(APPEND flags -fno-tree-pre -fno-tree-slp-vectorize)
    endif()
    # One object for each file, for tools/checks/purity_objects.py.
    add_library(lockstep_engine_files STATIC EXCLUDE_FROM_ALL ${sources})
    lockstep_link_library(lockstep_engine_files ${ARG_DEPENDS})
    target_compile_options(lockstep_engine_files PRIVATE ${flags})
  elseif(LOCKSTEP_SANITIZE MATCHES "address|thread")
    set(flags -O1)  # millions of commands in a test
  endif()
  if(LOCKSTEP_LTO AND CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    set(compiled lockstep_engine_parts)
    add_library(${compiled} OBJECT ${sources})
    lockstep_link_library(${compiled} ${ARG_DEPENDS})
    target_compile_options(${compiled} PRIVATE -flto)
    set(whole ${CMAKE_BINARY_DIR}/engine.o)
    add_custom_command(OUTPUT ${whole}
      COMMAND ${CMAKE_CXX_COMPILER} -r -nostdlib -flto=auto -flinker-output=nolto-rel ${flags} $<TARGET_OBJECTS:${compiled}> -o ${whole}
      DEPENDS ${compiled} $<TARGET_OBJECTS:${compiled}> COMMENT "Optimising the engine as a whole" VERBATIM COMMAND_EXPAND_LISTS)
    add_library(lockstep_engine STATIC ${whole})
    set_target_properties(lockstep_engine PROPERTIES LINKER_LANGUAGE CXX)
  else()
    set(compiled lockstep_engine)
    add_library(${compiled} STATIC ${sources})
  endif()
  lockstep_link_library(lockstep_engine ${ARG_DEPENDS})
  target_compile_options(${compiled} PRIVATE ${flags})
  lockstep_unity(${compiled})
  set_property(GLOBAL APPEND PROPERTY LOCKSTEP_LIBRARIES lockstep_engine)
endfunction()
