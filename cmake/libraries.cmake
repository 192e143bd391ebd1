# The libraries of src/. A library contains a folder and its subfolders, except for subfolders that are libraries themselves.

file(STRINGS ${CMAKE_SOURCE_DIR}/CMakeLists.txt lockstep_library_folders REGEX "^lockstep_library\\(")
list(TRANSFORM lockstep_library_folders REPLACE "^lockstep_library\\(([a-z_/]+).*" "\\1")

# Sets `result` to the sources of the library `name`, and records its *_test.cc files for tests.cmake.
function(lockstep_sources folder name result)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/${folder}/*.cc)
  foreach(other ${lockstep_library_folders})
    if(other MATCHES "^${folder}/")
      list(FILTER sources EXCLUDE REGEX "/src/${other}/")
    endif()
  endforeach()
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

# lockstep_library(folder [NAME name] [COLD] DEPENDS targets…): defines the static library lockstep_<name>, whose tests become <name>_test.
# The default name is the folder, with _ for /.
function(lockstep_library folder)
  cmake_parse_arguments(ARG "COLD" "NAME" "DEPENDS" ${ARGN})
  if(NOT ARG_NAME)
    string(REPLACE "/" "_" ARG_NAME ${folder})
  endif()
  set(name lockstep_${ARG_NAME})
  lockstep_sources(${folder} ${ARG_NAME} sources)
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
  set_property(GLOBAL PROPERTY LOCKSTEP_LIBRARY_OF_${folder} ${name})
endfunction()

# Sets `result` to the sources that the engine's allowlist of symbols names.
function(lockstep_files_with_own_symbols sources result)
  set(allowlist ${CMAKE_SOURCE_DIR}/tools/checks/engine_symbols.txt)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${allowlist})
  file(READ ${allowlist} text)
  string(REGEX MATCHALL "[a-z_]+\\.cc" names "${text}")
  list(JOIN names "|" names)
  list(FILTER sources INCLUDE REGEX "/(${names})$")
  list(TRANSFORM sources REPLACE "^${CMAKE_SOURCE_DIR}/" "")
  set(${result} ${sources} PARENT_SCOPE)
endfunction()

# lockstep_engine(DEPENDS targets…): defines the library lockstep_engine. It has no precompiled headers, so that it cannot include a clock by accident.
#
# A command passes through a dozen small files, so in a release build GCC optimises the engine as a whole. An executable links one of two forms:
#   lockstep_engine_for_programs  is optimised at link time, which saves a fifth of the instructions but costs 20 s of CPU per link;
#   lockstep_engine_for_tests     is optimised once, into an object that links quickly.
function(lockstep_engine)
  cmake_parse_arguments(ARG "" "" "DEPENDS" ${ARGN})
  lockstep_sources(engine engine sources)
  set(flags)
  if(CMAKE_BUILD_TYPE STREQUAL "Release")
    set(flags ${LOCKSTEP_ENGINE_FLAGS})
    # For tools/checks/purity_objects.py. Each file that its allowlist names gets its own object.
    add_library(lockstep_engine_files STATIC EXCLUDE_FROM_ALL ${sources})
    lockstep_link_library(lockstep_engine_files ${ARG_DEPENDS})
    target_compile_options(lockstep_engine_files PRIVATE ${flags})
    lockstep_files_with_own_symbols("${sources}" alone)
    lockstep_unity(lockstep_engine_files ${alone})
  elseif(LOCKSTEP_SANITIZE MATCHES "address|thread")
    set(flags -O1)  # millions of commands in a test
  endif()
  add_library(lockstep_engine_for_programs INTERFACE)
  if(LOCKSTEP_LTO AND CMAKE_BUILD_TYPE STREQUAL "Release" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    set(compiled lockstep_engine_parts)
    add_library(${compiled} OBJECT ${sources})
    target_compile_options(${compiled} PRIVATE -flto)
    add_library(lockstep_engine INTERFACE)
    target_link_libraries(lockstep_engine INTERFACE ${ARG_DEPENDS})

    target_sources(lockstep_engine_for_programs INTERFACE $<TARGET_OBJECTS:${compiled}>)
    # lld cannot read GCC's intermediate code.
    target_link_options(lockstep_engine_for_programs INTERFACE -flto=auto -O3 ${LOCKSTEP_WRONG_WARNINGS} $<$<STREQUAL:${LOCKSTEP_LINKER},lld>:-fuse-ld=bfd>)

    set(whole ${CMAKE_BINARY_DIR}/engine.o)
    add_custom_command(OUTPUT ${whole}
      COMMAND ${CMAKE_CXX_COMPILER} -r -nostdlib -flto=auto -flinker-output=nolto-rel ${flags} ${LOCKSTEP_WRONG_WARNINGS}
              $<TARGET_OBJECTS:${compiled}> -o ${whole}
      DEPENDS ${compiled} $<TARGET_OBJECTS:${compiled}> COMMENT "Optimising the engine for tests" VERBATIM COMMAND_EXPAND_LISTS)
    add_custom_target(lockstep_engine_object DEPENDS ${whole})
    add_library(lockstep_engine_for_tests INTERFACE)
    add_dependencies(lockstep_engine_for_tests lockstep_engine_object)
    target_link_libraries(lockstep_engine_for_tests INTERFACE ${whole} lockstep_engine)
  else()
    set(compiled lockstep_engine)
    add_library(${compiled} STATIC ${sources})
    add_library(lockstep_engine_for_tests ALIAS lockstep_engine)
  endif()
  target_link_libraries(lockstep_engine_for_programs INTERFACE lockstep_engine)
  lockstep_link_library(${compiled} ${ARG_DEPENDS})
  target_compile_options(${compiled} PRIVATE ${flags})
  lockstep_unity(${compiled})
  set_property(GLOBAL APPEND PROPERTY LOCKSTEP_LIBRARIES lockstep_engine)
  set_property(GLOBAL PROPERTY LOCKSTEP_LIBRARY_OF_engine lockstep_engine)
endfunction()
