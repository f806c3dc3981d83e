# One static library per room, one unit-test program per room. What a room may
# link stands in the root CMakeLists.txt, so that the table is read in one place.

# Sets `sources` to every .cpp in and below a folder, unless a sources.cmake there
# chooses (`set(sources a.cpp ../b.cpp)`).
macro(jindou_sources_of folder)
  set(here "${PROJECT_SOURCE_DIR}/${folder}")
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS RELATIVE "${here}" "${here}/*.cpp")
  include("${here}/sources.cmake" OPTIONAL)
  list(TRANSFORM sources PREPEND "${here}/")
endmacro()

# Makes the static library `name`. Tests can also link its objects, `<name>_objects`.
function(jindou_library name)
  cmake_parse_arguments(LIBRARY "" "" "SOURCES;MAY_USE" ${ARGN})
  add_library(${name}_objects OBJECT ${LIBRARY_SOURCES})
  target_link_libraries(${name}_objects PRIVATE ${LIBRARY_MAY_USE})
  jindou_reads_ahead(${name}_objects product_headers)
  jindou_units_by_folder(${name}_objects)
  add_library(${name} STATIC $<TARGET_OBJECTS:${name}_objects>)
  target_include_directories(${name} PUBLIC "${PROJECT_SOURCE_DIR}")
  # These also include the libraries that the precompiled header needs.
  get_target_property(libraries ${name}_objects LINK_LIBRARIES)
  target_link_libraries(${name} PUBLIC ${libraries})
endfunction()

function(jindou_room name)
  cmake_parse_arguments(ROOM "" "" "MAY_USE" ${ARGN})
  jindou_sources_of(${name})
  jindou_library(jindou_${name} SOURCES ${sources} MAY_USE ${ROOM_MAY_USE})
endfunction()

function(jindou_use_jemalloc name)
  if(JINDOU_JEMALLOC)
    target_link_libraries(
      ${name} PRIVATE -Wl,--push-state,--no-as-needed ${JINDOU_JEMALLOC}
                      -Wl,--pop-state)
  endif()
endfunction()

# A program of apps/<folder>, lands in bin/. All but its main.cpp is the library
# jindou_app_<folder>, which tests and other programs use too. FROM names
# the source folders instead of apps/<folder>. The first of them has main.cpp.
function(jindou_program name folder)
  cmake_parse_arguments(APP "" "" "FROM;MAY_USE" ${ARGN})
  if(NOT APP_FROM)
    set(APP_FROM apps/${folder})
  endif()
  foreach(source_folder IN LISTS APP_FROM)
    jindou_sources_of(${source_folder})
    list(APPEND app_sources ${sources})
  endforeach()
  list(GET APP_FROM 0 main_folder)
  set(main "${PROJECT_SOURCE_DIR}/${main_folder}/main.cpp")
  list(REMOVE_ITEM app_sources "${main}")
  jindou_library(jindou_app_${folder} SOURCES ${app_sources} MAY_USE ${APP_MAY_USE})
  add_executable(${name} "${main}")
  target_link_libraries(${name} PRIVATE jindou_app_${folder})
  jindou_reads_ahead(${name} product_headers)
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY
                                           "${CMAKE_BINARY_DIR}/bin")
  jindou_use_jemalloc(${name})
endfunction()

# A room again, for tests only: with JINDOU_MUTANTS (messages/basics/mutant.hpp). Its
# objects come before the libraries, so that nothing of the room is taken there.
function(jindou_mutant_room name)
  jindou_sources_of(${name})
  add_library(jindou_${name}_mutant OBJECT EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(jindou_${name}_mutant PRIVATE jindou_${name})
  jindou_reads_ahead(jindou_${name}_mutant test_headers)
  set_target_properties(jindou_${name}_mutant PROPERTIES EXPORT_COMPILE_COMMANDS OFF
                                                         UNITY_BUILD_BATCH_SIZE 0)
endfunction()

# A program again, with the mutant of a room.
function(jindou_mutant name program room)
  add_executable(${name} $<TARGET_OBJECTS:${program}>
                         $<TARGET_OBJECTS:jindou_${room}_mutant>)
  get_target_property(libraries ${program} LINK_LIBRARIES)
  target_link_libraries(${name} PRIVATE ${libraries})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY
                                           "${CMAKE_BINARY_DIR}/tests")
endfunction()

# Sources of tests/<folder> that several test programs link: compiled once.
function(jindou_test_support name folder)
  cmake_parse_arguments(SUPPORT "" "" "MAY_USE" ${ARGN})
  jindou_sources_of(tests/${folder})
  add_library(jindou_test_${name} STATIC EXCLUDE_FROM_ALL ${sources})
  target_link_libraries(jindou_test_${name} PUBLIC jindou_flags ${SUPPORT_MAY_USE}
                                                   GTest::gtest)
  jindou_reads_ahead(jindou_test_${name} product_headers)
endfunction()

# The only object that knows the folders of this checkout.
add_library(jindou_test_paths STATIC EXCLUDE_FROM_ALL tests/support/paths.cpp)
target_link_libraries(jindou_test_paths PRIVATE jindou_flags)
target_include_directories(jindou_test_paths PUBLIC "${PROJECT_SOURCE_DIR}")
target_compile_definitions(jindou_test_paths PRIVATE JINDOU_SOURCE_DIR="${PROJECT_SOURCE_DIR}"
                                                     JINDOU_BUILD_DIR="${CMAKE_BINARY_DIR}")

# Puts the sources of each folder into units of `size` files. The optimised
# simulations need this, because they repeat names.
function(jindou_test_batches size)
  foreach(source IN LISTS ARGN)
    file(RELATIVE_PATH folder "${PROJECT_SOURCE_DIR}/tests" "${source}/..")
    string(MAKE_C_IDENTIFIER "${folder}" folder)
    math(EXPR batch "0${files_of_${folder}} / ${size}")
    math(EXPR files_of_${folder} "0${files_of_${folder}} + 1")
    set_source_files_properties("${source}" PROPERTIES UNITY_GROUP
                                                       "${folder}_${batch}")
  endforeach()
endfunction()

# Tests are not optimised, and the linker keeps the first copy of an inline function.
# A test that spends its time in the product therefore links these modules first.
function(jindou_link_product_first test)
  foreach(module ${ARGN})
    target_sources(${test} PRIVATE $<TARGET_OBJECTS:jindou_${module}_objects>)
  endforeach()
  target_sources(${test} PRIVATE $<TARGET_OBJECTS:jindou_fmt>)
  if(actors IN_LIST ARGN)
    target_sources(${test} PRIVATE $<TARGET_OBJECTS:jindou_asio>)
  endif()
endfunction()

# The time limit of one ctest.
set(jindou_test_seconds 1800)
if(JINDOU_SANITIZE OR CMAKE_CROSSCOMPILING)
  set(jindou_test_seconds 3600)
endif()

# tests/<folder> becomes the program test_<name> and one ctest.
# It is compiled as one unit, because each further unit would instantiate the same
# templates again. APART names a subfolder that needs a unit of its own.
# OPTIMISED: it spends its time in its own code. LONG: it runs in two halves, side by side.
function(jindou_test name folder)
  cmake_parse_arguments(TEST "OPTIMISED;LONG" "APART" "MAY_USE;LABELS" ${ARGN})
  jindou_sources_of(tests/${folder})
  add_executable(test_${name} ${sources})
  target_link_libraries(test_${name} PRIVATE jindou_flags ${TEST_MAY_USE}
                                             jindou_test_paths GTest::gtest GTest::gtest_main)
  target_include_directories(test_${name} PRIVATE "${PROJECT_SOURCE_DIR}")
  if(TEST_OPTIMISED)
    # It cannot use `product_headers`, in which the mutant points are empty.
    jindou_test_batches(10 ${sources})
  else()
    jindou_reads_ahead(test_${name} test_headers)
    set_source_files_properties(${sources} PROPERTIES UNITY_GROUP all)
  endif()
  if(TEST_APART)
    jindou_sources_of(tests/${folder}/${TEST_APART})
    set_source_files_properties(${sources} PROPERTIES UNITY_GROUP ${TEST_APART})
  endif()
  set_target_properties(
    test_${name} PROPERTIES UNITY_BUILD_MODE GROUP
                            RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
  set(properties LABELS "${TEST_LABELS}" TIMEOUT ${jindou_test_seconds})
  if(NOT TEST_LONG)
    add_test(NAME ${name} COMMAND test_${name})
    set_tests_properties(${name} PROPERTIES ${properties})
    return()
  endif()
  foreach(half 0 1)
    add_test(NAME ${name}.${half} COMMAND test_${name})
    set_tests_properties(
      ${name}.${half} PROPERTIES ${properties} COST 1 ENVIRONMENT
                                 "GTEST_TOTAL_SHARDS=2;GTEST_SHARD_INDEX=${half}")
  endforeach()
endfunction()
