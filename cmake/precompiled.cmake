add_library(jindou_fmt STATIC EXCLUDE_FROM_ALL cmake/fmt.cpp)
target_link_libraries(jindou_fmt PUBLIC jindou_flags spdlog::spdlog)

# Precompiled headers, one set for each set of flags: the compiler refuses those
# of others.
function(jindou_precompile name)
  cmake_parse_arguments(SET "" "" "USES;OPTIONS;HEADERS" ${ARGN})
  add_library(jindou_${name} OBJECT EXCLUDE_FROM_ALL cmake/precompiled.cpp)
  target_link_libraries(jindou_${name} PUBLIC jindou_flags CAF::core jindou_fmt ${SET_USES})
  target_compile_options(jindou_${name} PRIVATE ${SET_OPTIONS})
  target_precompile_headers(jindou_${name} PRIVATE cmake/precompiled.hpp ${SET_HEADERS})
endfunction()

function(jindou_reads_ahead target name)
  get_property(libraries TARGET jindou_${name} PROPERTY LINK_LIBRARIES)
  get_property(options TARGET jindou_${name} PROPERTY COMPILE_OPTIONS)
  target_link_libraries(${target} PRIVATE ${libraries})
  target_compile_options(${target} PRIVATE ${options})
  target_precompile_headers(${target} REUSE_FROM jindou_${name})
endfunction()

jindou_precompile(headers)
# Tests spend their time in the rooms, which are optimised.
jindou_precompile(
  test_headers USES GTest::gtest jindou_asio OPTIONS -O0
  HEADERS <gtest/gtest.h> <random> <caf/actor_system_config.hpp> <caf/scoped_actor.hpp>
          <caf/scheduler/test_coordinator.hpp> <boost/asio/ip/tcp.hpp>
          <boost/beast/http.hpp>)
