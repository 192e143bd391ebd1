# The C++ codecs, which sbe-tool generates from schema/lockstep.xml. `./dev setup` downloads the two
# jars from Maven Central.
find_package(Java 25 REQUIRED COMPONENTS Runtime)
set(SBE_TOOL_JARS "${PROJECT_SOURCE_DIR}/build/tools/*" CACHE STRING "Class path of sbe-tool and agrona")

set(codec_dir ${PROJECT_BINARY_DIR}/codecs)
set(codec_stamp ${codec_dir}/stamp)
set(sbe_tool ${Java_JAVA_EXECUTABLE} -XX:TieredStopAtLevel=1 --add-opens=java.base/jdk.internal.misc=ALL-UNNAMED
  -Dsbe.output.dir=${codec_dir} -Dsbe.target.language=cpp
  -Dsbe.validation.stop.on.error=true -Dsbe.validation.warnings.fatal=true
  -cp "${SBE_TOOL_JARS}" uk.co.real_logic.sbe.SbeTool)
add_custom_command(
  OUTPUT ${codec_stamp}
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${codec_dir}
  COMMAND ${sbe_tool} ${PROJECT_SOURCE_DIR}/schema/lockstep.xml
  COMMAND ${CMAKE_COMMAND} -E touch ${codec_stamp}
  DEPENDS ${PROJECT_SOURCE_DIR}/schema/lockstep.xml
  COMMENT "Generating SBE codecs" VERBATIM)

set(text_form_dir ${codec_dir}/lockstep_sbe/text_form)
set(text_form_inputs ${PROJECT_SOURCE_DIR}/cmake/text_form.py ${PROJECT_SOURCE_DIR}/schema/lockstep.xml ${PROJECT_SOURCE_DIR}/schema/text_form.txt)
add_custom_command(
  OUTPUT ${text_form_dir}/codecs.h ${text_form_dir}/command_ids.h ${text_form_dir}/tables.inc
  COMMAND ${Python3_EXECUTABLE} ${text_form_inputs} ${text_form_dir}
  DEPENDS ${codec_stamp} ${text_form_inputs}
  COMMENT "Generating the text form of messages" VERBATIM)

add_custom_target(lockstep_log_codecs_generated DEPENDS ${codec_stamp} ${text_form_dir}/tables.inc)
if(NOT PROJECT_IS_TOP_LEVEL)
  return()  # the engine needs no more
endif()

# The codecs of the client schema, which only src/protocol/wire includes.
set(client_codec_stamp ${codec_dir}/client_stamp)
add_custom_command(
  OUTPUT ${client_codec_stamp}
  COMMAND ${sbe_tool} ${PROJECT_SOURCE_DIR}/schema/lockstep-client.xml
  COMMAND ${CMAKE_COMMAND} -E touch ${client_codec_stamp}
  DEPENDS ${codec_stamp} ${PROJECT_SOURCE_DIR}/schema/lockstep-client.xml
  COMMENT "Generating the SBE codecs of the client schema" VERBATIM)
# Names the headers' source, so that the build that rewrites them also recompiles their users.
set_source_files_properties(${PROJECT_SOURCE_DIR}/src/protocol/wire/from_client.cc ${PROJECT_SOURCE_DIR}/src/protocol/wire/to_client.cc
  PROPERTIES OBJECT_DEPENDS ${client_codec_stamp} SKIP_UNITY_BUILD_INCLUSION ON)

# The validation tables of the FIX gateway.
set(fix_tables ${codec_dir}/fix_tables.inc)
set(fix_tables_inputs ${PROJECT_SOURCE_DIR}/cmake/fix_tables.py ${PROJECT_SOURCE_DIR}/schema/fix/fix44.txt
  ${PROJECT_SOURCE_DIR}/schema/fix/lockstep-fix44.xml ${PROJECT_SOURCE_DIR}/schema/fix/binance-requests.xml)
add_custom_command(
  OUTPUT ${fix_tables}
  COMMAND ${Python3_EXECUTABLE} ${fix_tables_inputs} ${fix_tables}
  DEPENDS ${codec_stamp} ${fix_tables_inputs}
  COMMENT "Generating the FIX tables" VERBATIM)
add_custom_target(lockstep_codecs_generated DEPENDS ${client_codec_stamp} ${fix_tables})
add_dependencies(lockstep_codecs_generated lockstep_log_codecs_generated)

# Our code checks lengths before it wraps a buffer, so the codecs need not check each access.
add_library(lockstep_codecs INTERFACE)
add_dependencies(lockstep_codecs lockstep_codecs_generated)
target_include_directories(lockstep_codecs SYSTEM INTERFACE ${codec_dir})
target_compile_definitions(lockstep_codecs INTERFACE SBE_NO_BOUNDS_CHECK)
