# The executables: `lockstep` from src/apps, and `lockstep-tools` from bench. The target `programs` builds both.

function(lockstep_programs)
  set(CMAKE_BUILD_RPATH $ORIGIN)  # the Debian package puts the C++ runtime beside the programs
  get_property(libraries GLOBAL PROPERTY LOCKSTEP_LIBRARIES)
  set(all lockstep_commit ${libraries} lockstep_options CLI11::CLI11 tomlplusplus::tomlplusplus fmt::fmt ZLIB::ZLIB PkgConfig::ZSTD)

  lockstep_sources(apps apps sources)
  set(processor_check ${CMAKE_SOURCE_DIR}/src/apps/processor_check.cc)  # unreferenced, so the linker would drop it from a library
  list(REMOVE_ITEM sources ${processor_check})
  add_library(lockstep_commands STATIC ${sources})
  target_link_libraries(lockstep_commands PUBLIC ${all})
  lockstep_precompile(lockstep_commands COLD)
  lockstep_unity(lockstep_commands)
  add_executable(lockstep ${processor_check})
  # The linker keeps the first copy of an inline function that it sees, so the optimised libraries must come first.
  get_property(hot GLOBAL PROPERTY LOCKSTEP_HOT_LIBRARIES)
  target_link_libraries(lockstep PRIVATE lockstep_engine_for_programs ${hot} lockstep_commands)
  add_custom_target(programs DEPENDS lockstep)

  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/testing/launch/*.cc)
  list(FILTER sources EXCLUDE REGEX "_test\\.cc$")
  add_library(lockstep_launch STATIC ${sources})
  target_include_directories(lockstep_launch PUBLIC ${CMAKE_SOURCE_DIR})
  target_link_libraries(lockstep_launch PUBLIC lockstep_client PRIVATE lockstep_options fmt::fmt)
  lockstep_precompile(lockstep_launch COLD)
  lockstep_unity(lockstep_launch)
  # Sanitizer builds start no clusters, and their measurements would be meaningless.
  if(NOT LOCKSTEP_SANITIZE STREQUAL "")
    return()
  endif()

  set(library_bench ${CMAKE_SOURCE_DIR}/bench/engine/library_bench.cc)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/bench/*.cc)
  list(REMOVE_ITEM sources ${library_bench})
  add_executable(lockstep-tools ${sources} ${CMAKE_SOURCE_DIR}/src/apps/common/command_line.cc ${processor_check})
  target_link_libraries(lockstep-tools PRIVATE lockstep_engine_for_programs ${hot} lockstep_launch ${all})
  # The load generator must not be the bottleneck of a benchmark, so it is not compiled as cold code.
  target_compile_options(lockstep-tools PRIVATE $<$<CONFIG:Release>:-O1>)
  lockstep_unity(lockstep-tools)
  add_dependencies(programs lockstep-tools)

  # Measures the library as its users link it.
  add_executable(library_bench EXCLUDE_FROM_ALL ${library_bench} ${CMAKE_SOURCE_DIR}/bench/engine/standard_flow.cc)
  target_compile_options(library_bench PRIVATE -iquote ${CMAKE_SOURCE_DIR})
  target_link_libraries(library_bench PRIVATE Lockstep::engine lockstep_protocol lockstep_options PkgConfig::ZSTD)

  # The class archive speeds up node start-up. It is optional, so a failure must not stop the build.
  add_custom_command(
    OUTPUT ${CMAKE_BINARY_DIR}/lockstep-aeron.jsa
    COMMAND sh -c "./lockstep cluster class-archive || true"
    DEPENDS ${CMAKE_BINARY_DIR}/lockstep-aeron.jar $<TARGET_FILE:lockstep_sequencer_aeron> WORKING_DIRECTORY ${CMAKE_BINARY_DIR}
    COMMENT "Creating the Java class archive for nodes" VERBATIM)
  add_custom_target(lockstep_class_archive ALL DEPENDS ${CMAKE_BINARY_DIR}/lockstep-aeron.jsa)
  add_dependencies(lockstep_class_archive lockstep)
endfunction()
