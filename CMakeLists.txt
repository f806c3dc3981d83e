cmake_minimum_required(VERSION 4.4)
# A build without a preset is fully optimised.
if(NOT CMAKE_BUILD_TYPE AND NOT DEFINED ENV{CMAKE_BUILD_TYPE})
  set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
  set(CMAKE_UNITY_BUILD ON CACHE BOOL "")
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 64 CACHE STRING "")
  find_program(JINDOU_CLANG clang++-22)
  if(JINDOU_CLANG AND NOT DEFINED ENV{CXX})
    set(CMAKE_CXX_COMPILER "${JINDOU_CLANG}" CACHE FILEPATH "")
  endif()
endif()
project(jindou VERSION 0.12.0 LANGUAGES CXX)

if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "jindou needs clang 22 or GCC 16, but this is GCC ${CMAKE_CXX_COMPILER_VERSION}.")
endif()
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
# No source is a C++ module, and the scan for them would turn the batches off.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
list(APPEND CMAKE_MODULE_PATH "${PROJECT_SOURCE_DIR}/cmake")
include(toolchain) # flags, ccache, sanitizers, allocator
include(optimisation) # how much is optimised
include(declarations) # options and counters without their help texts
include(rooms)
include(embed)

if(JINDOU_THREAD_SANITIZER)
  include(thread_sanitizer)
else()
  find_package(CAF 0.17.6 EXACT REQUIRED)
endif()
find_package(OpenSSL 3 REQUIRED)
find_package(SQLite3 REQUIRED)
find_package(spdlog REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(yaml-cpp REQUIRED)
find_package(Boost 1.81 REQUIRED)
find_library(JINDOU_UTF8PROC utf8proc REQUIRED)
find_library(JINDOU_ZSTD zstd REQUIRED)
find_library(JINDOU_PUGIXML pugixml REQUIRED)
find_library(JINDOU_CCTZ cctz REQUIRED)
find_library(JINDOU_TOMLPLUSPLUS tomlplusplus REQUIRED)

find_package(prometheus-cpp REQUIRED COMPONENTS core)
find_package(CURL 7.87 REQUIRED)
find_package(GTest REQUIRED)
find_library(JINDOU_SYSTEMD systemd REQUIRED)
find_library(JINDOU_EDIT edit REQUIRED)
include(precompiled)
include(units) # which sources are compiled together

# Who may use what: rooms include only messages, apps see all.
jindou_room(messages MAY_USE CAF::core OpenSSL::SSL
                             nlohmann_json::nlohmann_json ${JINDOU_UTF8PROC} ${JINDOU_CCTZ})
jindou_room(storage MAY_USE jindou_messages SQLite3::SQLite3 spdlog::spdlog ${JINDOU_ZSTD})
jindou_room(cluster MAY_USE jindou_messages CAF::openssl spdlog::spdlog)
jindou_room(actors MAY_USE jindou_messages CAF::openssl spdlog::spdlog jindou_asio
                           OpenSSL::SSL nlohmann_json::nlohmann_json
                           prometheus-cpp::core CURL::libcurl ${JINDOU_PUGIXML})
jindou_embed(jindou_actors actors/http/api/openapi.json HEADER actors/http/api/openapi.hpp
             FUNCTION jindou::actors::http::openapi_text)
jindou_room(configs MAY_USE jindou_messages CAF::core spdlog::spdlog yaml-cpp
                            ${JINDOU_TOMLPLUSPLUS})

jindou_program(jindou-node node MAY_USE jindou_storage jindou_cluster jindou_actors
                                        jindou_configs ${JINDOU_SYSTEMD})
jindou_program(jindou-client cli MAY_USE jindou_messages jindou_asio)
jindou_program(jindou-shell shell MAY_USE jindou_actors jindou_configs ${JINDOU_EDIT})
# The shell uses a small part of `actors`. Without these flags, each start would load
# libcurl and the 30 libraries that it needs.
target_link_options(jindou-shell PRIVATE LINKER:--gc-sections,--as-needed)
jindou_program(jindou-move move MAY_USE jindou_actors jindou_app_cli jindou_storage
                                        CURL::libcurl spdlog::spdlog)
# It uses only the sorted file of `storage`, and the checks of addresses of `actors`.
target_link_options(jindou-move PRIVATE LINKER:--gc-sections,--as-needed)
jindou_program(jindou-vectors vectors FROM tests/vectors MAY_USE jindou_messages)
# The in-process benchmarks are released commands of jindou-bench, so it links them.
jindou_program(jindou-bench bench FROM apps/bench tests/benchmarks
               MAY_USE jindou_app_cli jindou_app_node)

if(JINDOU_FUZZ) # the preset `fuzz` builds only the fuzzers
  add_subdirectory(tests/fuzz)
  return()
endif()
include(package) # make deb
enable_testing()
add_subdirectory(tests)
jindou_edited_sources_alone()
