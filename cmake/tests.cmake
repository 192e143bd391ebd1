# Defines a GoogleTest executable for each folder in src/ and testing/ that has *_test.cc files: src/gateway/sbe gets gateway_sbe_test.

# A test's label selects its lane in tools/test_runner. Executables that are not listed here use the `compute` lane.
set(LOCKSTEP_CLUSTER_TESTS three_nodes_test faults_test)
set(LOCKSTEP_PROCESS_TESTS system_test tools_program_test hostile_test sdk_package_test sequencer_aeron_test etcd_test store_test net_web_test binance_api_test)

# The files of testing/three_nodes that testing/faults uses too.
set(LOCKSTEP_CLUSTER_FIXTURES "cluster_fixture|cluster_trader|operations_fixture")

# These tests start `lockstep`.
set(LOCKSTEP_TESTS_OF_PROGRAM three_nodes_test faults_test system_test sdk_package_test)

# Gateway tests, which also run with several event loops (testing/support/test_loops.h).
set(LOCKSTEP_TESTS_WITH_LOOPS net_web_test binance_api_test gateway_sbe_test)

# These tests run millions of commands, so they are optimised like the product.
set(LOCKSTEP_OPTIMISED_TESTS simulation_test differential_test solvency_test)
if(LOCKSTEP_SANITIZE STREQUAL "address")
  list(APPEND LOCKSTEP_OPTIMISED_TESTS contracts_test sequencer_members_test)
endif()

# lockstep_<name>: the program with a bug planted in one file. A test runs it as a cluster node to demonstrate the resulting fault.
function(lockstep_planted tests name source definition)
  add_executable(lockstep_${name} ${CMAKE_SOURCE_DIR}/src/${source})
  target_compile_definitions(lockstep_${name} PRIVATE ${definition})
  target_link_libraries(lockstep_${name} PRIVATE lockstep_engine_for_tests lockstep_commands)
  add_dependencies(${tests} lockstep_${name})
endfunction()

function(lockstep_register_tests name)
  set(lane compute)
  if(name IN_LIST LOCKSTEP_CLUSTER_TESTS)
    set(lane cluster)
  elseif(name IN_LIST LOCKSTEP_PROCESS_TESTS)
    set(lane process)
  endif()
  set(properties TIMEOUT 900 LABELS ${lane})
  if(name STREQUAL "sequencer_aeron_test" AND LOCKSTEP_SANITIZE STREQUAL "address")
    # The JVM handles SIGSEGV itself and does not free its memory on exit.
    list(APPEND properties ENVIRONMENT "ASAN_OPTIONS=abort_on_error=1:handle_segv=0:detect_leaks=0:detect_stack_use_after_return=0")
  endif()
  # Disabled tests are helpers that other tests run in a child process.
  gtest_discover_tests(${name} DISCOVERY_MODE PRE_TEST DISCOVERY_TIMEOUT 120 TEST_FILTER "-*.DISABLED_*" PROPERTIES ${properties})
  if(name IN_LIST LOCKSTEP_TESTS_WITH_LOOPS AND NOT LOCKSTEP_SANITIZE STREQUAL "address")
    foreach(loops 2 3)
      add_test(NAME ${name}.${loops}_loops COMMAND ${name} --gtest_brief=1)
      set_tests_properties(${name}.${loops}_loops PROPERTIES ${properties} ENVIRONMENT LOCKSTEP_TEST_LOOPS=${loops})
    endforeach()
  endif()
endfunction()

function(lockstep_test_executable name sources)
  get_property(libraries GLOBAL PROPERTY LOCKSTEP_LIBRARIES)
  add_executable(${name} ${sources})
  target_include_directories(${name} PRIVATE ${CMAKE_SOURCE_DIR})
  target_link_libraries(${name} PRIVATE lockstep_engine_for_tests ${ARGN} lockstep_launch ${libraries} lockstep_test_directories lockstep_options
    GTest::gtest GTest::gmock GTest::gtest_main fmt::fmt ZLIB::ZLIB PkgConfig::ZSTD)
  if(NOT name IN_LIST LOCKSTEP_OPTIMISED_TESTS)
    lockstep_precompile(${name} TEST)
  elseif(LOCKSTEP_SANITIZE)
    target_compile_options(${name} PRIVATE -O1)
  endif()
  lockstep_unity(${name})
  if(name IN_LIST LOCKSTEP_TESTS_OF_PROGRAM)
    add_dependencies(${name} lockstep)
  endif()
  lockstep_register_tests(${name})
endfunction()

# Libraries that the folders of testing/ share: helpers and the reference model of the engine.
function(lockstep_test_libraries)
  # The only object that contains the path of this tree.
  add_library(lockstep_test_directories STATIC ${CMAKE_SOURCE_DIR}/testing/support/directories.cc)
  target_include_directories(lockstep_test_directories PUBLIC ${CMAKE_SOURCE_DIR})
  target_compile_definitions(lockstep_test_directories PRIVATE LOCKSTEP_SOURCE_DIR="${CMAKE_SOURCE_DIR}" LOCKSTEP_BINARY_DIR="${CMAKE_BINARY_DIR}")
  target_link_libraries(lockstep_test_directories PRIVATE lockstep_options)

  # Optimised, because it executes millions of commands.
  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/testing/model/*.cc)
  list(FILTER sources EXCLUDE REGEX "_test\\.cc$")
  add_library(lockstep_model STATIC ${sources})
  target_include_directories(lockstep_model PUBLIC ${CMAKE_SOURCE_DIR})
  target_link_libraries(lockstep_model PUBLIC lockstep_engine PRIVATE lockstep_options)
  if(LOCKSTEP_SANITIZE STREQUAL "address")
    target_compile_options(lockstep_model PRIVATE -O1)
  else()
    lockstep_precompile(lockstep_model)
  endif()
  lockstep_unity(lockstep_model)

  file(GLOB sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/testing/support/*.cc)
  list(FILTER sources EXCLUDE REGEX "(_test|/directories)\\.cc$")
  add_library(lockstep_testing STATIC ${sources})
  target_include_directories(lockstep_testing PUBLIC ${CMAKE_SOURCE_DIR})
  target_link_libraries(lockstep_testing PUBLIC lockstep_launch lockstep_model lockstep_client_sdk lockstep_traffic lockstep_auth_service lockstep_history
    lockstep_market_data lockstep_test_directories PRIVATE lockstep_options GTest::gtest)
  lockstep_precompile(lockstep_testing TEST)
  lockstep_unity(lockstep_testing)

  file(GLOB sources ${CMAKE_SOURCE_DIR}/testing/three_nodes/*.cc)
  list(FILTER sources INCLUDE REGEX "/(${LOCKSTEP_CLUSTER_FIXTURES})\\.cc$")
  add_library(lockstep_cluster_fixtures STATIC EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(lockstep_cluster_fixtures PUBLIC lockstep_testing lockstep_sequencer_members PRIVATE lockstep_options GTest::gtest)
  lockstep_precompile(lockstep_cluster_fixtures TEST)
  lockstep_unity(lockstep_cluster_fixtures)
endfunction()

function(lockstep_tests)
  include(GoogleTest)
  lockstep_test_libraries()
  get_property(libraries_under_test GLOBAL PROPERTY LOCKSTEP_TESTED)
  foreach(library ${libraries_under_test})
    get_property(sources GLOBAL PROPERTY LOCKSTEP_TESTS_${library})
    lockstep_test_executable(${library}_test "${sources}")
  endforeach()
  file(GLOB folders CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/testing/*)
  foreach(folder ${folders})
    get_filename_component(name ${folder} NAME)
    file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cc)
    set(tests ${sources})
    list(FILTER tests INCLUDE REGEX "_test\\.cc$")
    # Sanitizers are too slow for three JVMs that hold sub-second elections, and they replace malloc, so purity_test could not count allocations.
    # Packages and benchmarks are never built with a sanitizer.
    if(NOT tests OR (name MATCHES "^(three_nodes|faults|sdk_package|purity|tools_program)$" AND NOT LOCKSTEP_SANITIZE STREQUAL ""))
      continue()
    endif()
    if(name MATCHES "^(support|model|launch)$")
      set(sources ${tests})
    endif()
    if(name MATCHES "^(three_nodes|faults)$")
      list(FILTER sources EXCLUDE REGEX "/(${LOCKSTEP_CLUSTER_FIXTURES})\\.cc$")
      lockstep_test_executable(${name}_test "${sources}" lockstep_cluster_fixtures)
    else()
      lockstep_test_executable(${name}_test "${sources}" lockstep_testing)
    endif()
  endforeach()
  if(LOCKSTEP_SANITIZE STREQUAL "")
    add_dependencies(sdk_package_test lockstep_sdk)
    add_dependencies(tools_program_test programs)
    add_dependencies(three_nodes_test lockstep_class_archive)
    add_dependencies(faults_test lockstep_class_archive)
    # In order: a node that drops an order, admits every joining node immediately, has a clock 3 s fast, loses a trade from history, or trusts an empty disk.
    lockstep_planted(three_nodes_test divergent sequencer/state_machine_driver.cc LOCKSTEP_PLANTED_DIVERGENCE)
    lockstep_planted(three_nodes_test ungated sequencer/members/join_gate.cc LOCKSTEP_PLANTED_OPEN_GATE)
    lockstep_planted(three_nodes_test early base/clock.cc LOCKSTEP_PLANTED_WRONG_CLOCK)
    lockstep_planted(faults_test unrecorded history/event_tail.cc LOCKSTEP_PLANTED_LOST_TRADE)
    lockstep_planted(faults_test trusting sequencer/members/recovery_rule.cc LOCKSTEP_PLANTED_NO_DOUBT)
  endif()
endfunction()
